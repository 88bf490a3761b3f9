// @module-tag slow
// The worker upgrades a run of an earlier engine when it opens it, or else keeps it read-only.
import { describe, expect, it } from 'vitest';
import { parseAssignment } from '../../../core/scenario/assignment.ts';
import { ENGINE_VERSION } from '../../../core/sim/engines.ts';
import { recoverRunAsTrace } from '../../../features/runs/job/rescue-run.ts';
import {
  ENGINE_3_ONLY_SCENARIO,
  ENGINE_4_ONLY_SCENARIO,
  OLD_ENGINE_VERSIONS,
  readDivergingTrace,
  readOldTrace,
  STALE_READ_SCENARIO,
} from '../../../old-runs/testing.ts';
import { detectTraceEngine } from '../../engines/trace-engine.ts';
import { withEngine } from '../../storage/recover.ts';
import type { LoadedRun } from '../../storage/run-database.ts';
import { readTraceOrThrow } from '../../traces/open-source.ts';
import { unwrapOrReject } from '../rejected-error.ts';
import { FakeBrowserStorage, HostTestPage } from '../testing.ts';

const CRASH = { input: { kind: 'crash', node: 1 } } as const;

const save = async (page: HostTestPage): Promise<string> => (await page.request('save')).text;
const contentOf = (text: string) => {
  const { header: _, ...content } = readTraceOrThrow({ name: '', text }).run;
  return content;
};
const storedEngineOf = (device: FakeBrowserStorage): number => JSON.parse(device.tables.meta.get('header')!.text).engine;

async function openFile(text: string): Promise<HostTestPage> {
  const page = await HostTestPage.open();
  expect(await page.request('open-trace', { name: 'file', text })).toEqual({ note: null });
  return page;
}

function reload(page: HostTestPage, start = {}): Promise<HostTestPage> {
  page.kill();
  return HostTestPage.open(page.device, start);
}

describe.each(OLD_ENGINE_VERSIONS)('a run of engine %i', (engine) => {
  it('becomes an ordinary run if its events are the same', async () => {
    const text = readOldTrace(engine, 'world-leader-dies');
    const page = await openFile(text);
    const saved = await save(page);
    expect([page.run.oldEngine, detectTraceEngine(saved), contentOf(saved)]).toEqual([undefined, ENGINE_VERSION, contentOf(text)]);
    await page.request('input', CRASH);
    expect(await (await reload(page)).request('digest')).toMatchObject({ disksMatchStore: true });
  });

  it('otherwise opens whole and read-only, also after a reload, and continues as a new run', async () => {
    const text = readDivergingTrace(engine);
    const first = await openFile(text);
    const digest = await first.request('digest');
    const page = await reload(first);
    expect([page.run.oldEngine, page.notices, await page.request('digest')]).toEqual([engine, [], digest]);
    await expect(page.request('input', CRASH)).rejects.toThrow('read-only');
    const saved = await save(page);
    expect([detectTraceEngine(saved), contentOf(saved)]).toEqual([engine, contentOf(text)]);

    const { id } = page.run;
    expect((await page.request('move-run')).says).toContain('diverges');
    expect([page.run.id === id, page.run.oldEngine]).toEqual([false, undefined]);
    await page.request('step', { unit: 'event', direction: -1 });
    await page.request('input', { input: { kind: 'heal' } });
    await expect(page.request('move-run')).rejects.toThrow('already uses the current engine');
    expect((await page.request('save-run', { run: id })).text).toBe(saved);
  });
});

it('a run with the switch that the current engine lacks opens from its file and from storage', async () => {
  const page = await HostTestPage.open();
  await page.request('open-scenario', { title: '', scenario: 'engine 5\ncluster 3 break=adopt-stale-stop\nrun 1s' });
  const text = await save(page);
  const reloaded = await reload(await openFile(text));
  expect([reloaded.run.oldEngine, reloaded.notices, await save(reloaded)]).toEqual([5, [], text]);
});

describe('a read-only run', () => {
  it('has steps, and ends at its stored tip', async () => {
    const page = await openFile(readDivergingTrace(3));
    const { tipEvent } = page.run;
    await page.request('board', { view: 'cluster' });
    await page.request('seek', { event: 0 });
    let steps = 0;
    while ((await page.request('show-step', { to: 'next' })).moved) steps++;
    await page.request('play', { speed: 100, mayStand: true });
    await page.advance(300);
    await page.request('run-until', { condition: 'chosen 9999', speed: null }).catch(() => null);
    expect([steps > 5, page.run.tipEvent, page.frame.playing]).toEqual([true, tipEvent, false]);
  });

  it('refuses every change of its events', async () => {
    const page = await openFile(readDivergingTrace(4));
    const branch = page.run.branches.at(-1)!.id;
    const changes = [
      page.request('undo'),
      page.request('run-script', { script: 'crash-leader' }),
      page.request('remove-branch', { branch }),
      page.request('add-branch', { branch, event: 1, name: 'New', journal: [], tip: 2 }),
    ];
    await Promise.all(changes.map((change) => expect(change).rejects.toThrow('read-only')));
  });

  it('stores new notes and bookmarks, and keeps its engine in a link and a rescued trace', async () => {
    const page = await openFile(readDivergingTrace(5));
    await page.request('about', { title: 'Week 3', author: 'Ada', notes: 'Look at n1.' });
    await page.request('put-bookmark', { bookmark: { branch: page.run.branches[0]!.id, event: 3, title: 'Third', text: '' } });
    const reloaded = await reload(page);
    expect(reloaded.run).toMatchObject({
      title: 'Week 3',
      notes: 'Look at n1.',
      bookmarks: expect.arrayContaining([expect.objectContaining({ title: 'Third' })]),
    });
    const link = await reloaded.request('link');
    reloaded.kill();
    const rescued = unwrapOrReject(await recoverRunAsTrace(page.device.latest.platform()));
    expect([link.text, rescued.text].map(detectTraceEngine)).toEqual([5, 5]);
  });

  it('reports a bug of its engine as a violation, and goes on to its end', async () => {
    const page = await openFile(`engine 4\n${STALE_READ_SCENARIO}`);
    const { violation, event } = page.frame.frame;
    expect([violation!.invariant, event > violation!.event + 1]).toEqual(['I10', true]);
    await page.request('move-run');
    expect(page.frame.frame.violation).toBeNull();
  });
});

describe('a text', () => {
  it.each([ENGINE_3_ONLY_SCENARIO, ENGINE_4_ONLY_SCENARIO])('that names no engine never runs on an earlier one (%#)', async (text) => {
    await expect(openFile(text)).rejects.toThrow(/did not come|does not hold/);
    await expect(openFile(`goal leader\nfrom below\n${text}`)).rejects.toThrow(/did not come|does not hold/);
  });

  it.each([
    [`from below\nengine 4\n${ENGINE_4_ONLY_SCENARIO}`, 4],
    [`engine 4\nfrom below\n${ENGINE_4_ONLY_SCENARIO}`, 4],
    [`from below\n${readDivergingTrace(5)}`, 5],
    ['engine 4\nfrom world:calm', undefined],
  ])('of a challenge opens on the engine that it names, and continues with its goals (%#)', async (start, oldEngine) => {
    const page = await openFile(`title Task\ngoal leader n2\n${start}`);
    expect(page.run.oldEngine).toBe(oldEngine);
    if (oldEngine !== undefined) await page.request('move-run');
    const { event, text } = page.run.bookmarks.find(({ title }) => title === 'Task')!;
    expect([event, parseAssignment(text)?.goals]).toEqual([page.run.tipEvent, ['leader n2']]);
  });

  it.each([2, 99])('with the unknown engine %i leaves the open run as it is', async (engine) => {
    const page = await HostTestPage.open();
    const { id } = page.run;
    await expect(page.request('open-trace', { name: 'a.txt', text: `engine ${engine}` })).rejects.toThrow(
      `found engine ${engine}; expected 3 to 7`,
    );
    expect(page.run.id).toBe(id);
  });
});

describe('the upgrade of a stored run', () => {
  const text = readOldTrace(4, 'world-leader-dies');

  /** Stores the run as its release did. Its disks are the same on both engines. */
  async function storeOldRun() {
    const page = await HostTestPage.open(undefined, { fallback: { title: '', scenario: '', trace: { name: '', text, event: null } } });
    const digest = await page.request('digest');
    page.kill();
    const { run } = (await (await page.device.platform().durable()).load()) as LoadedRun;
    const device = new FakeBrowserStorage();
    const { store, id } = await device.library.create({ replay: () => Promise.reject(new Error('The store is empty.')) });
    await store.begin({ ...run, header: withEngine(run.header, 4) });
    await store.close();
    await device.library.note(id, { title: run.title, events: 0, at: 0, bytes: 0, touched: true });
    expect(storedEngineOf(device)).toBe(4);
    return { device, digest };
  }

  async function expectWholeRun(device: FakeBrowserStorage, digest: unknown): Promise<HostTestPage> {
    const page = await HostTestPage.open(device);
    expect([await page.request('digest'), contentOf(await save(page))]).toEqual([digest, contentOf(text)]);
    expect([page.run.oldEngine, storedEngineOf(device)]).toEqual([undefined, ENGINE_VERSION]);
    return page;
  }

  it('is silent, and keeps later events', async () => {
    const { device, digest } = await storeOldRun();
    const page = await expectWholeRun(device, digest);
    await page.request('input', CRASH);
    const later = await page.request('digest');
    const reloaded = await reload(page);
    expect([await reloaded.request('digest'), page.notices, reloaded.notices]).toEqual([later, [], []]);
  });

  it.each([
    ['before the database is rewritten', false],
    ['before the backup journal is rewritten', true],
  ])('loses nothing in a crash %s', async (_, isWritten) => {
    const { device, digest } = await storeOldRun();
    await new Promise<void>((crash) => {
      device.wrap = (database) => ({
        ...database,
        reset: async (run, progress) => {
          if (isWritten) await database.reset(run, progress);
          crash();
          return new Promise(() => undefined);
        },
      });
      void HostTestPage.open(device);
    });
    device.wrap = (database) => database;
    expect((await expectWholeRun(device, digest)).notices).toEqual([]);
  });

  it('loses nothing if storage is full', async () => {
    const { device, digest } = await storeOldRun();
    device.wrap = (database) => ({ ...database, reset: () => Promise.reject(new DOMException('Full', 'QuotaExceededError')) });
    const page = await HostTestPage.open(device);
    expect([await page.request('digest'), page.run.storage.kind]).toEqual([digest, 'memory']);
    page.kill();
    device.wrap = (database) => database;
    await expectWholeRun(device, digest);
  });
});
