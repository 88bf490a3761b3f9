// Eviction, export and import of runs, through the host and the IndexedDB stores.
import 'fake-indexeddb/auto';
import { readDivergingTrace } from '../../../old-runs/testing.ts';
import { IDBFactory } from 'fake-indexeddb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { BUILT_IN_SCENARIOS } from '../../../core/scenario/built-in-scenarios.ts';
import { openBrowserRunLibrary } from '../../storage/browser.ts';
import { exportRuns, parseRunRecord, writeRuns } from '../../storage/run-backup.ts';
import { putRawRecord } from '../../storage/testing/tampering.ts';
import { makeHost } from '../host.ts';
import { testConfig, FakeBrowserStorage, HostTestPage } from '../testing.ts';
import { loadRuleSandbox, makeWorld } from '../../../api/index.ts';
import { scenarioWithCode } from '../../sandbox/testing.ts';

const CALM = BUILT_IN_SCENARIOS.find((w) => w.id === 'calm')!;
const WORLD = { title: CALM.title, scenario: CALM.text };

const openTab = (): Promise<HostTestPage> =>
  HostTestPage.open(new FakeBrowserStorage(), { home: '/', fresh: true, fallback: WORLD }, (deps) =>
    makeHost({ ...deps, openLibrary: openBrowserRunLibrary }),
  );
const crash = (page: HostTestPage, node = 1): Promise<unknown> => page.request('input', { input: { kind: 'crash', node } });
const write = (page: HostTestPage, annotations: object): Promise<unknown> =>
  page.request('about', { title: page.run.title, author: '', notes: '', ...annotations });
const backUp = async (): Promise<unknown[]> =>
  JSON.parse(JSON.stringify((await exportRuns(openBrowserRunLibrary('/'))).records)) as unknown[];

/** Returns the IDs of the runs that remain after ten more scenarios are opened. */
async function triggerEviction(keep: readonly string[] = []): Promise<readonly string[]> {
  const page = await openTab();
  for (let i = 0; i < 10; i++) await page.request('open-scenario', WORLD);
  await page.request('evict-runs', { keep });
  return (await page.request('runs')).map((run) => run.id);
}

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
  // Without BroadcastChannel, every other tab is treated as closed.
  vi.stubGlobal('BroadcastChannel', undefined);
});
afterEach(() => void vi.unstubAllGlobals());

describe('eviction', () => {
  it('deletes only unchanged built-in scenarios, regardless of the run list entry', { tags: ['slow'] }, async () => {
    const changes: Record<string, (page: HostTestPage) => Promise<unknown>> = {
      watched: (page) => page.request('step', { unit: 'commit', direction: 1 }),
      'scripted world': (page) =>
        page.request('open-scenario', { title: BUILT_IN_SCENARIOS[0]!.title, scenario: BUILT_IN_SCENARIOS[0]!.text }),
      renamed: (page) => page.request('rename-run', { run: page.run.id, title: 'KEEP for exam' }),
      'renamed to another world': (page) => write(page, { title: BUILT_IN_SCENARIOS.at(-1)!.title }),
      action: crash,
      notes: (page) => write(page, { notes: 'For Monday' }),
      author: (page) => write(page, { author: 'Ada' }),
      bookmark: (page) => page.request('put-bookmark', { bookmark: { branch: 1, event: 0, title: 'Start', text: '' } }),
      'branch name': (page) => page.request('rename-branch', { branch: 1, name: 'Mine' }),
      settings: (page) => page.request('open-config', { title: CALM.title, config: testConfig() }),
      'edited scenario': (page) => page.request('open-trace', { name: 'a.txt', text: `${CALM.text}\ncrash n2\n` }),
      'earlier engine': (page) => page.request('open-trace', { name: 'a.synod', text: readDivergingTrace(3) }),
      damaged: (page) => putRawRecord({ name: page.run.id, table: 'meta', key: 'about' }),
    };
    const ids = new Map<string, string>();
    for (const [name, change] of Object.entries(changes)) {
      const page = await openTab();
      await change(page);
      ids.set(name, page.run.id);
      await openBrowserRunLibrary('/').note(page.run.id, { title: CALM.title, events: 0, at: 0, bytes: 0, touched: false });
    }
    const left = await triggerEviction();
    expect([...ids].filter(([, id]) => !left.includes(id)).map(([name]) => name)).toEqual(['watched', 'scripted world']);
    expect(left).toHaveLength(ids.size - 2 + 9);
    expect((await openBrowserRunLibrary('/').all()).map((run) => run.title)).toContain('KEEP for exam');
  });

  it('keeps the parts of lectures, and does not count them', { tags: ['slow'] }, async () => {
    const [part, other] = [(await openTab()).run.id, (await openTab()).run.id];
    const left = await triggerEviction([part]);
    expect([left.includes(part), left.includes(other), left.length]).toEqual([true, false, 10]);
  });

  it('neither evicts nor deletes a run that is open in another tab', { tags: ['slow'] }, async () => {
    vi.unstubAllGlobals();
    const { id } = (await openTab()).run;
    expect(await triggerEviction()).toContain(id);
    await expect((await openTab()).request('remove-run', { run: id })).rejects.toThrow('open in another tab');
  });
});

describe('a backup of runs', () => {
  const addRuns = (records: readonly unknown[]): Promise<unknown> =>
    writeRuns(
      openBrowserRunLibrary('/'),
      records.map((record, i) => ({ ...parseRunRecord(record, i), replaces: null })),
    );

  eachByTier(it, { quick: 1, slow: 'all' }, [
    ['Multi-Paxos', CALM.text],
    ['Raft', BUILT_IN_SCENARIOS.at(-1)!.text],
    ['engine 3', readDivergingTrace(3)],
    ['engine 4', readDivergingTrace(4)],
  ])('restores a run of %s to the same trace in another browser', async (_, text) => {
    const page = await openTab();
    await page.request('open-trace', { name: 'a', text });
    if (page.run.oldEngine === undefined) {
      for (let i = 0; i < 5; i++) await page.request('step', { unit: 'event', direction: 1 });
      await page.request('seek', { event: page.run.tipEvent - 2 });
      await page.request('input', { input: { kind: 'power-failure' } });
    }
    await write(page, { notes: '“Grüße”\n日本語' });
    expect(page.run.branches.length).toBeGreaterThan(1);
    const [trace, records] = [await page.request('save'), await backUp()];

    globalThis.indexedDB = new IDBFactory();
    expect(await addRuns(records)).toEqual([]);
    expect(await backUp()).toEqual(records);
    for (let visit = 0; visit < 2; visit++) {
      const other = await openTab();
      await other.request('open-run', { run: page.run.id });
      expect(await other.request('save')).toEqual(trace);
      expect((await other.request('digest')).disksMatchStore).toBe(true);
    }
  });

  it('restores a run with rule code', { tags: ['slow'] }, async () => {
    const page = await openTab();
    await loadRuleSandbox();
    await page.request('open-trace', { name: 'a', text: makeWorld(scenarioWithCode()).trace() });
    const [trace, records] = [await page.request('save'), await backUp()];
    expect(trace.text).toContain('function onPrepare');

    globalThis.indexedDB = new IDBFactory();
    await addRuns(records);
    const other = await openTab();
    await other.request('open-run', { run: page.run.id });
    expect(await other.request('save')).toEqual(trace);
  });

  it('names each run that it cannot read, and exports the others', async () => {
    await openTab();
    await putRawRecord({ name: (await openTab()).run.id, table: 'meta', key: 'header' });
    const { records, problems } = await exportRuns(openBrowserRunLibrary('/'));
    expect(problems).toEqual([`“${CALM.title}”: The stored run is damaged.`]);
    expect(records).toHaveLength(1);
  });
});
