// Tests opening runs of the newest legacy engine version when the current engine behaves differently.
import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { FROZEN_ENGINE_VERSIONS } from '../engines/load.ts';
import { KEYFRAME_SAVE_INTERVAL } from '../../core/history/keyframes.ts';
import { importWithMockNextEngine } from './future-engine-testing.ts';
import { FakeBrowserStorage, TEST_SCENARIO, type HostTestPage } from './testing.ts';
import { ENGINE_VERSION } from '../../core/sim/engines.ts';

const FROZEN = FROZEN_ENGINE_VERSIONS.at(-1)!;
const trace = readFileSync(new URL(`../../../compat/released/engine-${FROZEN}/world-leader-dies.synod`, import.meta.url), 'utf8');
const digestsIn = (text: string): string[] => [...text.matchAll(/"digest":"(\w+)"/g)].map((m) => m[1]!);
const versionIn = (text: string): number => Number(/"version":(\d+)/.exec(text)![1]);
const engineIn = (text: string): number => Number(/"engine":(\d+)/.exec(text)![1]);

const load = async () => ({
  Page: (await import('./testing.ts')).HostTestPage,
  makeRouter: (await import('./router.ts')).makeEngineRouter,
  rescued: (await import('../../features/runs/job/rescue-run.ts')).recoverRunAsTrace,
});
// If the current engine is the same as the latest frozen one, simulate a future release.
const isFrozen = FROZEN === ENGINE_VERSION;
const later = await (isFrozen ? importWithMockNextEngine(load) : load());
const ENGINE = isFrozen ? ENGINE_VERSION + 1 : ENGINE_VERSION;

const openLater = (device = new FakeBrowserStorage(), start = {}): Promise<HostTestPage> =>
  later.Page.open(device, start, later.makeRouter) as unknown as Promise<HostTestPage>;

it.each([
  ['the current engine', TEST_SCENARIO],
  ['an earlier engine', trace],
])('with %s, changes are sent before the reply, even if the page does not paint', { tags: ['slow'] }, async (_, text) => {
  const page = await openLater();
  page.paints = false;
  const before = page.run.id;
  await page.request('open-trace', { name: 'a.synod', text });
  expect(page.run.id).not.toBe(before);
  const { tipEvent } = page.run;
  for (const steps of [1, 2, 3]) {
    await page.request('step', { unit: 'event', direction: 1 });
    expect([page.frame.frame.event, page.run.tipEvent]).toEqual([tipEvent + steps, tipEvent + steps]);
  }
  await page.request('play', { speed: 1 });
  expect(page.frame.playing).toBe(true);
  await page.advance(300);
  await page.request('pause');
  expect([page.frame.playing, page.frame.frame.event]).toEqual([false, (await page.request('digest')).event]);
  await page.request('seek', { event: 2 });
  expect(page.frame.frame.event).toBe(2);
});

it.each([
  ['the recorded run, if no run was created since', 0, 'first'],
  ['the latest run, if it was created after the record', -1, 'second'],
] as const)('a new tab resumes %s', async (_, offset, expected) => {
  const page = await openLater();
  const first = page.run.id;
  await page.request('open-trace', { name: 'a.synod', text: TEST_SCENARIO });
  const second = page.run.id;
  const { begun } = (await page.request('runs')).find((run) => run.id === second)!;
  page.kill();
  const newTab = await openLater(page.device, { wanted: first, wantedAt: begun + offset });
  expect(newTab.run.id).toBe({ first, second }[expected]);
});

describe('a legacy engine run', () => {
  it('resumes from storage unchanged, continues and resumes again', { tags: ['slow'] }, async () => {
    const page = await openLater();
    await page.request('open-trace', { name: 'a.synod', text: trace });
    await page.request('play', { speed: 1 });
    await page.advance(300);
    await page.request('pause');
    const digest = await page.request('digest');
    page.kill();
    const again = await openLater(page.device);
    expect(await again.request('digest')).toEqual(digest);
    expect(again.notices).toEqual([]);
    await again.request('input', { input: { kind: 'crash', node: 1 } });
    await again.request('play', { speed: 1 });
    await again.advance(300);
    await again.request('pause');
    const further = await again.request('digest');
    expect([further.disksMatchStore, further.event > digest.event]).toEqual([true, true]);
    again.kill();
    expect(await (await openLater(page.device)).request('digest')).toEqual(further);
  });

  it('reopens from its latest persisted keyframe', { tags: ['slow'] }, async () => {
    const page = await openLater();
    await page.request('open-trace', { name: 'a.synod', text: trace });
    await page.request('run-until', { condition: 'violation', speed: null });
    const digest = await page.request('digest');
    page.kill();
    const written = vi.spyOn(page.device.latest.moments, 'write');
    const warned = vi.spyOn(console, 'warn');
    expect(page.device.latest.moments.moments.size).toBe(1);
    expect(await (await openLater(page.device)).request('digest')).toEqual(digest);
    // No keyframe write shows that the run reopened from its stored keyframe: a full replay would have written it again.
    expect([written.mock.calls.length, warned.mock.calls]).toEqual([0, []]);
    vi.restoreAllMocks();
  });

  it(
    'opens fully from a file and saves with its own engine version, while new runs use the current engine',
    { tags: ['slow'] },
    async () => {
      const page = await openLater();
      expect(engineIn((await page.request('save')).text)).toBe(ENGINE);
      const { session } = page.run;
      await page.request('view', { firstSlot: null, slots: 5 });
      await page.request('speed', { speed: 0.25 });
      expect(await page.request('open-trace', { name: 'a.synod', text: trace })).toEqual({ note: null });
      expect(page.run.title).toBe('world leader-dies');
      expect([page.frame.speed, page.frame.frame.log.count]).toEqual([0.25, 5]);
      expect(page.run.session).not.toBe(session);
      const { text } = await page.request('save');
      expect(engineIn(text)).toBe(FROZEN);
      expect(digestsIn(text).at(-1)).toBe(digestsIn(trace).at(-1));
      // Play far enough that the current engine would persist a keyframe.
      await page.request('play', { speed: 1000 });
      while (page.run.tipEvent < KEYFRAME_SAVE_INTERVAL) await page.advance(50);
      await page.request('pause');
      expect((await page.request('digest')).disksMatchStore).toBe(true);
      await page.request('open-scenario', { title: 'New', scenario: TEST_SCENARIO });
      expect([page.run.title, engineIn((await page.request('save')).text)]).toEqual(['New', ENGINE]);
      expect((await page.request('digest')).disksMatchStore).toBe(true);
    },
  );

  it('is saved and reopened by its own engine while another run is open', { tags: ['slow'] }, async () => {
    const page = await openLater();
    await page.request('open-trace', { name: 'a.synod', text: trace });
    const [{ id, digest }, saved] = [{ id: page.run.id, digest: await page.request('digest') }, (await page.request('save')).text];
    await page.request('open-scenario', { title: 'New', scenario: TEST_SCENARIO });
    expect((await page.request('runs')).map((r) => r.title)).toEqual(['New', 'world leader-dies', 'A cluster']);
    expect((await page.request('save-run', { run: id })).text).toBe(saved);
    expect(page.run.title).toBe('New');
    await page.request('open-run', { run: id });
    expect([page.run.title, await page.request('digest')]).toEqual(['world leader-dies', digest]);
  });

  it('is rescued as a trace for its own engine', { tags: ['slow'] }, async () => {
    const page = await openLater();
    await page.request('open-trace', { name: 'a.synod', text: trace });
    const digest = await page.request('digest');
    page.kill();
    const file = await later.rescued(page.device.latest.platform());
    if (!file.ok) throw new Error(file.error);
    expect([engineIn(file.value.text), versionIn(file.value.text)]).toEqual([FROZEN, versionIn(trace)]);
    const again = await openLater();
    await again.request('open-trace', file.value);
    expect(await again.request('digest')).toEqual(digest);
  });

  it('migrates to the current engine as a new run, keeping the original', { tags: ['slow'] }, async () => {
    const page = await openLater();
    await page.request('open-trace', { name: 'a.synod', text: trace });
    const { id } = page.run;
    const { says } = await page.request('move-run');
    expect(says).toMatch(new RegExp(`^On engine ${ENGINE} `));
    expect([page.run.id === id, engineIn((await page.request('save')).text)]).toEqual([false, ENGINE]);
    expect((await page.request('runs')).map((r) => r.title)).toEqual(['world leader-dies', 'world leader-dies', 'A cluster']);
    await expect(page.request('move-run')).rejects.toThrow(/already uses the current engine/);
  });

  it('leaves the open run unchanged if it fails to open', async () => {
    const page = await openLater();
    const digest = await page.request('digest');
    const half = trace.slice(0, trace.length / 2);
    const opening = page.request('open-trace', { name: 'half.synod', text: half });
    const meanwhile = page.request('step', { unit: 'event', direction: 1 });
    await expect(opening).rejects.toThrow(/^Line \d+.*expected/);
    await meanwhile;
    const { event, disksMatchStore } = await page.request('digest');
    expect([event, disksMatchStore, page.run.title]).toEqual([digest.event + 1, true, 'A cluster']);
  });

  it('rejects requests that its engine does not support', async () => {
    const page = await openLater(new FakeBrowserStorage(), {
      fallback: { title: '', scenario: TEST_SCENARIO, trace: { name: 'a', text: trace, event: null } },
    });
    expect(engineIn((await page.request('save')).text)).toBe(FROZEN);
    await expect(page.request('fly' as 'pause')).rejects.toThrow(
      /uses engine \d+, which does not support that\. .*replay the run on the current engine/,
    );
  });
});
