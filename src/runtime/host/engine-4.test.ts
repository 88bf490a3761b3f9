// The current host runs engine 4, and keeps that version in everything that it stores and exports.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { recoverRunAsTrace } from '../../features/runs/job/rescue-run.ts';
import { ENGINE_4_ONLY_SCENARIO, STALE_READ_SCENARIO } from '../engines/testing.ts';
import { detectTraceEngine } from '../engines/trace-engine.ts';
import { FakeBrowserStorage, HostTestPage } from './testing.ts';
import { ENGINE_VERSION } from '../../core/sim/engines.ts';
import { unwrapOrReject } from './rejected-error.ts';

const TRACE = readFileSync('compat/released/engine-4/world-leader-dies.synod', 'utf8');

const openPage = (device = new FakeBrowserStorage()): Promise<HostTestPage> => HostTestPage.open(device);
const engineOfRun = async (page: HostTestPage): Promise<number> => detectTraceEngine((await page.request('save')).text);

async function openFile(text: string): Promise<HostTestPage> {
  const page = await openPage();
  expect(await page.request('open-trace', { name: 'file', text })).toEqual({ note: null });
  return page;
}

describe('a run of engine 4', () => {
  it('is stored with one engine field, and resumes unchanged', { tags: ['slow'] }, async () => {
    const page = await openFile(TRACE);
    const digest = await page.request('digest');
    page.kill();
    expect(page.device.latest.tables.meta.get('header')!.text.match(/"engine":\d+/g)).toEqual(['"engine":4']);
    expect(detectTraceEngine(unwrapOrReject(await recoverRunAsTrace(page.device.latest.platform())).text)).toBe(4);
    const reloaded = await openPage(page.device);
    expect([await reloaded.request('digest'), reloaded.frame.frame.config.engine, reloaded.notices]).toEqual([digest, 4, []]);
  });

  it('keeps its engine in links and assignments', { tags: ['slow'] }, async () => {
    const page = await openFile(TRACE);
    const exported = [await page.request('link'), await page.request('assignment', { title: 'Task', text: 'goal leader' })];
    expect(exported.map(({ text }) => detectTraceEngine(text))).toEqual([4, 4]);
  });

  it.each(['engine 4\nfrom world:calm', `from below\n${ENGINE_4_ONLY_SCENARIO}`, `from below\n${TRACE}`])(
    'opens from a challenge, whose goals are checked (%#)',
    { tags: ['slow'] },
    async (start) => {
      const page = await openFile(`title Task\ngoal leader\n${start}`);
      expect([await engineOfRun(page), page.run.bookmarks.at(-1)?.title]).toEqual([4, 'Task']);
      await page.request('run-until', { condition: 'leader', speed: null });
      expect((await page.request('goals', { goals: ['leader'], from: 0, by: null })).goals[0]!.event).not.toBeNull();
    },
  );
});

describe('a known fault', () => {
  it.each([
    [4, 'known fault of engine 4, “keep-read-confirmed”'],
    [3, 'Earlier engines have known faults'],
  ])('explains a violation on engine %i, until the run is moved', { tags: ['slow'] }, async (engine, cause) => {
    const page = await openFile(`engine ${engine}\n${STALE_READ_SCENARIO}`);
    expect([page.frame.frame.violationCause, page.notices]).toEqual([expect.stringContaining(cause), []]);
    expect((await page.request('move-run')).says).toMatch(`On engine ${ENGINE_VERSION} `);
    expect([await engineOfRun(page), page.frame.frame.violation, page.frame.frame.violationCause]).toEqual([
      ENGINE_VERSION,
      null,
      undefined,
    ]);
    await expect(page.request('move-run')).rejects.toThrow('already uses the current engine');
  });

  it('that violates no invariant is announced once', async () => {
    const page = await openFile(`engine 4\n${ENGINE_4_ONLY_SCENARIO}`);
    const { tipEvent } = page.run;
    for (const event of [0, tipEvent]) await page.request('seek', { event });
    expect(page.notices).toEqual(['known-fault']);
  });
});
