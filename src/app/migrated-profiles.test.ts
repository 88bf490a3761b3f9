// @vitest-environment happy-dom
// @module-tag slow
// The browser storage of a release is migrated once, whatever interrupts the migration. released-copies.test.ts opens its files and links.
import { readFileSync } from 'node:fs';
import { deleteDB, openDB } from 'idb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Copy } from '../core/documents/copy.ts';
import { questionKeyOf } from '../core/documents/question-key.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import type { ContentStore } from '../ui/state/content/content-store.ts';
import { LATEST_MIGRATION } from '../ui/state/documents/migrations/migration.ts';
import { quitBrowser, restartBrowser } from './browser-testing.ts';
import { loadReleasedProfile } from './released-profile-testing.ts';

const RELEASE = '0.6.0';
const SITE = '/#ds-2027/';
const CONTENT = 'synod.content';
const read = (name: string): string => readFileSync(`e2e/releases/testdata/${RELEASE}/${name}`, 'utf8');

beforeEach(() => {
  resetBrowserProfile();
  document.head.innerHTML = '<meta name="synod-course" content="Course" data-id="ds-2027">';
  vi.stubGlobal('fetch', async () => new Response(read('course.json')));
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
});

afterEach(async () => {
  await quitBrowser();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

type Rows = Record<string, unknown>;

/** Omits the sequence numbers of the tabs. */
async function readRows(): Promise<Rows> {
  const db = await openDB(CONTENT);
  const rows = (await db.getAll('items').finally(() => db.close())) as { key: string; value: unknown }[];
  return Object.fromEntries(rows.filter(({ key }) => !key.startsWith('applied/')).map(({ key, value }) => [key, value]));
}

const numberIn = (rows: Rows): unknown => rows[`migrated/site ${SITE}`];

/** Loads the page's modules, without an engine. Each call of `start` is a new tab. */
async function loadPage(): Promise<{
  readonly start: (mayHaveStoredRuns?: boolean) => Promise<ContentStore>;
  readonly retry: (store: ContentStore) => Promise<boolean>;
  readonly convertRuns: ReturnType<typeof vi.fn>;
}> {
  vi.resetModules();
  await import('../protocols/register/all.ts');
  await import('./features.ts');
  const [{ STORAGE_JOB_LOADERS }, { ContentStore }, { migrateProfile, syncAndMigrate }] = [
    await import('./jobs.ts'),
    await import('../ui/state/content/content-store.ts'),
    await import('../ui/state/documents/migrations/migrate-profile.ts'),
  ];
  const convertRuns = vi.fn(await STORAGE_JOB_LOADERS.convertRuns());
  (await import('../runtime/jobs/testing.ts')).serveJobsInProcess({ ...STORAGE_JOB_LOADERS, convertRuns: async () => convertRuns });
  async function start(mayHaveStoredRuns = true): Promise<ContentStore> {
    const store = new ContentStore({ changed: () => undefined, synced: () => undefined });
    await migrateProfile(store, Promise.resolve(mayHaveStoredRuns));
    return store;
  }
  return { start, retry: syncAndMigrate, convertRuns };
}

/** From the write with this index on, nothing is stored. Returns a function that ends this, and tells whether that write was reached. */
function failWritesFrom(index: number): () => boolean {
  let writes = 0;
  const failing = <Args extends unknown[], Result>(write: (...args: Args) => Result) =>
    function (this: unknown, ...args: Args): Result {
      if (writes++ >= index) throw new DOMException('Full', 'QuotaExceededError');
      return write.apply(this, args);
    };
  const [put, setItem] = [IDBObjectStore.prototype, localStorage].map((each, i) => Reflect.get(each, i === 0 ? 'put' : 'setItem') as never);
  const spies = [
    vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(failing(put!)),
    vi.spyOn(localStorage, 'setItem').mockImplementation(failing(setItem!)),
  ];
  return () => {
    for (const spy of spies) spy.mockRestore();
    return writes > index;
  };
}

it('numbers the migrations without a gap', async () => {
  await loadPage();
  const migrations = await (await import('../ui/state/documents/migrations/run-migrations.ts')).listMigrations();
  expect(migrations.map(({ number }) => number)).toEqual(Array.from({ length: LATEST_MIGRATION }, (_, i) => i + 1));
});

it('gives a new profile the latest number without a migration', async () => {
  const { start, convertRuns } = await loadPage();
  await start(false);
  await start();
  expect(await readRows()).toEqual({ [`migrated/site ${SITE}`]: LATEST_MIGRATION });
  expect(convertRuns).not.toHaveBeenCalled();
});

describe(`the profile of release ${RELEASE}`, () => {
  beforeEach(() => loadReleasedProfile(RELEASE));

  async function resetContent(): Promise<void> {
    await deleteDB(CONTENT);
    for (const key of Object.keys(localStorage)) localStorage.removeItem(key);
    await loadReleasedProfile(RELEASE, (name) => name === CONTENT);
  }

  it('loses nothing if the migration is interrupted at any write', { timeout: 60_000 }, async () => {
    const [released, releasedLocal] = [await readRows(), { ...(localStorage as object) }];
    const { start, convertRuns } = await loadPage();
    await start();
    const migrated = await readRows();
    expect(migrated).toMatchObject(released);
    expect(numberIn(migrated)).toBe(LATEST_MIGRATION);
    // The runs are only read, so one result of the job serves all rounds.
    convertRuns.mockReturnValue(convertRuns.mock.results[0]!.value);
    const numbers = new Set<unknown>();
    for (let write = 0, wasReached = true; wasReached; write++) {
      await resetContent();
      const end = failWritesFrom(write);
      await start();
      wasReached = end();
      const left = await readRows();
      numbers.add(numberIn(left));
      const hasRunCopies = Object.keys(left).some((key) => key.startsWith('copy/synod'));
      expect(hasRunCopies, `write ${write}`).toBe(numberIn(left) === LATEST_MIGRATION);
      await start();
      expect(await readRows(), `write ${write}`).toEqual(migrated);
      expect({ ...(localStorage as object) }).toMatchObject(releasedLocal);
    }
    expect(numbers.size).toBe(LATEST_MIGRATION + 1);
  });

  it('has its answers, marks, attempts and places after interrupted starts', async () => {
    const released = await readRows();
    const { start } = await loadPage();
    for (const write of [0, 3, 8, 20]) {
      const end = failWritesFrom(write);
      await start();
      end();
    }
    expect(numberIn(await readRows())).toBe(LATEST_MIGRATION - 1);
    const browser = await restartBrowser();
    const runs = await browser.engine.request('runs');
    const work = await Promise.all(
      runs
        .filter(({ id }) => browser.findCopy(id)?.purpose === 'received')
        .map(async ({ id, title }) => [title, await browser.readWork(id)]),
    );
    expect(work.map(([title, kinds]) => `${String(title)}: ${String(kinds)}`).sort()).toMatchInlineSnapshot(`
      [
        "A new leader: actions,notes,name",
        "Another node leads: ",
        "Another node leads: ",
        "My scenario: ",
        "Published in parts 1: notes,answers",
        "Sent as a file: notes,answers",
        "Sent as a link: notes,answers",
        "Sent in parts 1: answers",
        "Sent in parts 2: ",
        "Sent with variants: ",
        "Sent with variants: actions,notes,name",
        "Sent with variants: actions,notes,name",
        "Sent with variants: notes",
        "Why one phase is not enough: steps,answers",
      ]
    `);
    const marks = Object.entries(released).filter(([key]) => /^(mark|gradebook|position)\//.test(key));
    expect([...browser.contentStore.items]).toEqual(expect.arrayContaining(marks));

    await browser.follow('course=lecture');
    const question = browser.run().bookmarks.find((each) => each.question !== undefined)!;
    expect(browser.getBookmarkResponses()[questionKeyOf(question)]).toBe(0);
    expect((await browser.workAndPlace()).event).toBe(browser.run().bookmarks.find(({ title }) => title === 'My experiment')!.event);
    await browser.openFile(read('received/file-run.synod'));
    expect(browser.run().notes).toBe('My note on “Sent as a file”.');
    await browser.follow(read('received/assignment-link.txt').trim());
    expect(browser.run().notes).toBe('The answer of Ben.');
    await browser.openFile(read('received/lecture.synod-lecture.json'));
    expect(Object.values(browser.getBookmarkResponses())).toEqual([0]);
    expect(await browser.engine.request('runs')).toHaveLength(runs.length);
  });

  it('is migrated alike by two tabs at once, and by a repetition', async () => {
    const { start, convertRuns } = await loadPage();
    await start();
    const migrated = await readRows();
    await resetContent();
    await Promise.all([start(), start()]);
    expect(await readRows()).toEqual(migrated);

    convertRuns.mockClear();
    const tab = await start();
    expect(convertRuns).not.toHaveBeenCalled();
    const [key, copy] = Object.entries(migrated).find(([name]) => name.startsWith('copy/synod'))!;
    const answered = { ...(copy as object), answers: { later: 1 } };
    await tab.runExclusively(async (replace) => {
      await replace(tab.items, new Map(Object.entries({ [key]: answered, [`migrated/site ${SITE}`]: 0 })));
    });
    await start();
    expect(await readRows()).toEqual({ ...migrated, [key]: answered });
  });

  it('shows its converted records while the storage is full, and stores them later', async () => {
    const { start } = await loadPage();
    const end = failWritesFrom(0);
    const tab = await start();
    const shown = Object.fromEntries([...tab.items].filter(([key]) => !key.startsWith('applied/')));
    end();
    expect(numberIn(shown)).toBe(LATEST_MIGRATION);
    expect([await tab.sync(), await readRows()]).toEqual([true, shown]);
  });

  it('repeats a migration whose job has failed', async () => {
    const { start, retry, convertRuns } = await loadPage();
    convertRuns.mockRejectedValueOnce(new Error('The worker could not be loaded.'));
    const tab = await start();
    expect([await tab.sync(), numberIn(await readRows())]).toEqual([true, LATEST_MIGRATION - 1]);
    expect([await retry(tab), numberIn(await readRows())]).toEqual([true, LATEST_MIGRATION]);
  });

  it.each([
    ['cannot be read', (): never => expect.unreachable('The stored run is damaged.')],
    ['has no branch', (run: object): object => ({ ...run, branches: [] })],
  ])('converts the other runs if one %s, and that run at the next start', async (_, damage) => {
    const { start } = await loadPage();
    await start();
    const migrated = await readRows();
    await resetContent();
    const key = Object.keys(migrated).find((name) => (migrated[name] as Partial<Copy>).item?.id === 'homework')!;
    const { RunLibrary } = await import('../runtime/storage/library.ts');
    const readRun = Reflect.get(RunLibrary.prototype, 'read');
    const reads = vi.spyOn(RunLibrary.prototype, 'read').mockImplementation(function (this: unknown, id) {
      return readRun.call(this, id).then((run) => (key === `copy/${id}` ? (damage(run!) as typeof run) : run));
    });
    await start();
    const partial = await readRows();
    expect(Object.keys(migrated).filter((name) => !(name in partial))).toEqual([key]);
    expect(numberIn(partial)).toBe(LATEST_MIGRATION - 1);
    reads.mockReset();
    await start();
    expect(reads).toHaveBeenCalledOnce();
    expect(await readRows()).toMatchObject(migrated);
  });
});
