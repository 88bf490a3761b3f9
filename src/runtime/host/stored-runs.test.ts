// Eviction, export and import of runs, through the router and the IndexedDB stores.
import 'fake-indexeddb/auto';
import { readFileSync } from 'node:fs';
import { IDBFactory } from 'fake-indexeddb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { WORLDS } from '../../core/scenario/worlds.ts';
import { openLibrary } from '../storage/browser.ts';
import { exportRuns, importRuns } from '../storage/run-backup.ts';
import { putRaw } from '../storage/testing/tampering.ts';
import { makeRouter } from './router.ts';
import { config, Device, Page } from './testing.ts';

const CALM = WORLDS.find((w) => w.id === 'calm')!;
const WORLD = { title: CALM.title, scenario: CALM.text };
const released = (path: string): string => readFileSync(new URL(`../../../tools/released/${path}.synod`, import.meta.url), 'utf8');

const openTab = (): Promise<Page> =>
  Page.open(new Device(), { home: '/', fresh: true, fallback: WORLD }, (deps) => makeRouter({ ...deps, openLibrary }));
const crash = (page: Page, node = 1): Promise<unknown> => page.ask('input', { input: { kind: 'crash', node } });
const write = (page: Page, about: object): Promise<unknown> =>
  page.ask('about', { title: page.run.title, author: '', notes: '', ...about });
const backUp = async (): Promise<unknown[]> => JSON.parse(JSON.stringify((await exportRuns(openLibrary('/'))).records)) as unknown[];

/** Returns the IDs of the runs that remain after ten more scenarios are opened. */
async function watchWorlds(): Promise<readonly string[]> {
  const page = await openTab();
  for (let i = 0; i < 10; i++) await page.ask('open-scenario', WORLD);
  return (await page.ask('runs')).map((run) => run.id);
}

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
  // Without channels, every other tab counts as closed.
  vi.stubGlobal('BroadcastChannel', undefined);
});
afterEach(() => void vi.unstubAllGlobals());

describe('eviction', () => {
  it('deletes only unchanged built-in scenarios, regardless of the run list entry', async () => {
    const changes: Record<string, (page: Page) => Promise<unknown>> = {
      watched: (page) => page.ask('step', { unit: 'commit', direction: 1 }),
      'scripted world': (page) => page.ask('open-scenario', { title: WORLDS[0]!.title, scenario: WORLDS[0]!.text }),
      renamed: (page) => page.ask('rename-run', { run: page.run.id, title: 'KEEP for exam' }),
      'renamed to another world': (page) => write(page, { title: WORLDS.at(-1)!.title }),
      action: crash,
      notes: (page) => write(page, { notes: 'For Monday' }),
      author: (page) => write(page, { author: 'Ada' }),
      bookmark: (page) => page.ask('put-bookmark', { bookmark: { branch: 1, event: 0, title: 'Start', text: '' } }),
      'branch name': (page) => page.ask('rename-branch', { branch: 1, name: 'Mine' }),
      settings: (page) => page.ask('open-config', { title: CALM.title, config: config() }),
      'edited scenario': (page) => page.ask('open-trace', { name: 'a.txt', text: `${CALM.text}\ncrash n2\n` }),
      'earlier engine': (page) => page.ask('open-trace', { name: 'a.synod', text: released('engine-3/world-calm') }),
      damaged: (page) => putRaw({ name: page.run.id, table: 'meta', key: 'about' }),
    };
    const ids = new Map<string, string>();
    for (const [name, change] of Object.entries(changes)) {
      const page = await openTab();
      await change(page);
      ids.set(name, page.run.id);
      await openLibrary('/').note(page.run.id, { title: CALM.title, events: 0, at: 0, bytes: 0, touched: false });
    }
    const left = await watchWorlds();
    expect([...ids].filter(([, id]) => !left.includes(id)).map(([name]) => name)).toEqual(['watched', 'scripted world']);
    expect(left).toHaveLength(ids.size - 2 + 9);
    expect((await openLibrary('/').all()).map((run) => run.title)).toContain('KEEP for exam');
  });

  it('neither evicts nor deletes a run that is open in another tab', async () => {
    vi.unstubAllGlobals();
    const { id } = (await openTab()).run;
    expect(await watchWorlds()).toContain(id);
    await expect((await openTab()).ask('remove-run', { run: id })).rejects.toThrow('open in another tab');
  });
});

describe('a backup of runs', () => {
  it.each([
    ['Multi-Paxos', CALM.text],
    ['Raft', WORLDS.at(-1)!.text],
    ['engine 3', released('engine-3/world-calm')],
  ])('restores a run of %s to the same trace in another browser', async (_, text) => {
    const page = await openTab();
    await page.ask('open-trace', { name: 'a', text });
    for (let i = 0; i < 5; i++) await page.ask('step', { unit: 'event', direction: 1 });
    await page.ask('seek', { event: page.run.tipEvent - 2 });
    await page.ask('input', { input: { kind: 'power-failure' } });
    await write(page, { notes: '“Grüße”\n日本語' });
    expect(page.run.branches.length).toBeGreaterThan(1);
    const [trace, records] = [await page.ask('save'), await backUp()];

    globalThis.indexedDB = new IDBFactory();
    expect(await importRuns(openLibrary('/'), records)).toEqual({ added: 2, problems: [] });
    expect(await backUp()).toEqual(records);
    for (let visit = 0; visit < 2; visit++) {
      const other = await openTab();
      await other.ask('open-run', { run: page.run.id });
      expect(await other.ask('save')).toEqual(trace);
      expect((await other.ask('digest')).disksMatchStore).toBe(true);
    }
    expect(await importRuns(openLibrary('/'), records)).toEqual({ added: 0, problems: [] });
  });

  it('skips a run that was continued, and adds one copy of a run that was rewritten', async () => {
    const library = openLibrary('/');
    const page = await openTab();
    await write(page, { title: 'Exam', notes: 'first' });
    const records = await backUp();
    await crash(page);
    expect((await importRuns(library, records)).added).toBe(0);
    await write(page, { notes: 'second' });
    expect([(await importRuns(library, records)).added, (await importRuns(library, records)).added]).toEqual([1, 0]);
    const runs = await Promise.all((await library.all()).map(({ id }) => library.read(id)));
    expect(runs.map((run) => `${run!.title}: ${run!.notes}`).sort()).toEqual(['Exam (from backup): first', 'Exam: second']);
  });

  it('names each run that it cannot read or restore, and handles the others', async () => {
    await openTab();
    await putRaw({ name: (await openTab()).run.id, table: 'meta', key: 'header' });
    const { records, problems } = await exportRuns(openLibrary('/'));
    expect(problems).toEqual([`“${CALM.title}”: The stored run is damaged.`]);
    expect(await importRuns(openLibrary('/moved/'), [{ head: { engine: 999 } }, null, ...records])).toEqual({
      added: 1,
      problems: ['Run 1: The run needs a newer version of Synod.', expect.stringContaining('Run 2: ')],
    });
    expect((await openLibrary('/moved/').all())[0]!.id).toContain('moved');
  });
});
