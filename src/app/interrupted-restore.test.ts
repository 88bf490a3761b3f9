// @vitest-environment happy-dom
// @module-tag slow
// Lets each write of a restore fail, alone or together with all later ones, as if the browser were killed.
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { quitBrowser, type Browser } from './browser-testing.ts';
import { answer, backUp, crash, listAnswers, listTitles, makeProfile, openByTitle, publish, START } from './restore-testing.ts';

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => undefined));

afterEach(async () => {
  vi.restoreAllMocks();
  await quitBrowser();
});

/** Returns a function that ends the failures, and counts the writes until then. */
function failWrites(isFailing: (write: number) => boolean, errorName = 'QuotaExceededError'): () => number {
  let writes = 0;
  const transaction = Reflect.get(IDBDatabase.prototype, 'transaction');
  const spy = vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (this: IDBDatabase, ...args) {
    if (args[1] === 'readwrite' && isFailing(writes++)) throw new DOMException('The write has failed.', errorName);
    return transaction.apply(this, args);
  });
  return () => (spy.mockRestore(), writes);
}

/** Lets all writes fail from the given one on, and keeps all databases. Returns a function that quits the browser, and counts the writes. */
function killAt(write: number): () => Promise<number> {
  const stopFailing = failWrites((each) => each >= write);
  const deletions = vi.spyOn(IDBFactory.prototype, 'deleteDatabase').mockImplementation(() => {
    throw new DOMException('The browser was killed.', 'UnknownError');
  });
  return async () => {
    await quitBrowser();
    deletions.mockRestore();
    return stopFailing();
  };
}

const hasKeptFile = async (): Promise<boolean> => (await indexedDB.databases()).some(({ name }) => name!.startsWith('synod.restore'));

async function waitForReport(browser: Browser): Promise<string> {
  const findReport = () => browser.useRunState.getState().notices.find(({ id }) => id === 'backup');
  await vi.waitFor(() => expect(findReport() && !browser.contentStore.items.get('restoring//b/')).toBe(true), 20_000);
  return findReport()!.title;
}

const [RESTORED, INCOMPLETE] = ['The backup was restored', 'The backup was not fully restored'];
/** The first two writes store the file's name and the file. */
const WRITES_BEFORE_CHANGES = 2;

/** The second backup has a later version of one run, later work in another, a run that contradicts the user's, and a new lecture. */
async function makeBackups(): Promise<readonly [File, File]> {
  const browser = await makeProfile('/a/')();
  await browser.openFile(await publish(1));
  for (const title of ['Continued', 'Contradicted']) await browser.openScenarioPaused(title, START);
  const first = await backUp();
  await browser.write('Theirs');
  await openByTitle(browser, 'Continued');
  await crash(browser, 2);
  await browser.write('Later', 'Renamed');
  await openByTitle(browser, 'Week 3');
  await answer(browser, 0, 0);
  await browser.openFile(await publish(2), 'update');
  await browser.openFile(await publish(1, { title: 'Part' }));
  await answer(browser, 1, 1);
  browser.addOpenRun(null);
  await browser.engine.request('seek', { event: 5 });
  return [first, await backUp()];
}

const TITLES = ['Contradicted', 'Contradicted (from backup)', 'Part', 'Renamed', 'Week 3'];

async function expectEverything(browser: Browser): Promise<void> {
  expect([await listTitles(browser), browser.listStoredLectures().length]).toEqual([TITLES, 1]);
  const notes: string[] = [];
  for (const title of TITLES) {
    await openByTitle(browser, title);
    notes.push(browser.run().notes);
    if (title === 'Part') expect([await listAnswers(browser), (await browser.workAndPlace()).event]).toEqual([[undefined, 1], 5]);
  }
  expect(notes).toEqual(['Ours', 'Theirs', '', 'Later', 'Mine']);
  await browser.openFile(await publish(2));
  expect([browser.run().bookmarks[0]!.explanation, await listAnswers(browser)]).toEqual(['Revision 2', [0, undefined]]);
  expect(await listTitles(browser)).toEqual(TITLES);
}

/** Starts a profile that has restored the first backup, and has work of its own. */
async function startLaptop(first: File): Promise<{ profile: () => Promise<Browser>; browser: Browser; start: string }> {
  const profile = makeProfile('/b/');
  const browser = await profile();
  const { id: start } = browser.run();
  await browser.openTraceFile(first);
  for (const [title, notes] of Object.entries({ Contradicted: 'Ours', 'Week 3': 'Mine' })) {
    await openByTitle(browser, title);
    await browser.write(notes);
  }
  await browser.openStoredRun(start, '');
  await browser.contentStore.sync();
  return { profile, browser, start };
}

/** Resolves to whether the restore has reached that write. */
async function expectCompletionAfterKill([first, second]: readonly [File, File], write: number): Promise<boolean> {
  const { profile, browser: killed, start } = await startLaptop(first);
  const kill = killAt(write);
  await killed.openTraceFile(second);
  if ((await kill()) <= write) return false;

  const browser = await profile();
  if (write > 0) expect(await waitForReport(browser)).toBe(write < WRITES_BEFORE_CHANGES ? INCOMPLETE : RESTORED);
  const runs = await browser.engine.request('runs');
  expect(runs.filter(({ id, title }) => title === '' || (id !== start && browser.findCopy(id) === null))).toEqual([]);
  if (write < WRITES_BEFORE_CHANGES) await browser.openTraceFile(second);
  await expectEverything(browser);
  expect(await hasKeptFile()).toBe(false);
  return true;
}

async function expectCompletionAfterFailure([first, second]: readonly [File, File], write: number): Promise<boolean> {
  const { profile, browser: failed } = await startLaptop(first);
  const stopFailing = failWrites((each) => each === write);
  await failed.openTraceFile(second);
  const isReported = failed.notice()!.title !== RESTORED;
  if (stopFailing() <= write) return false;
  const browser = await profile();
  if (isReported && (await waitForReport(browser)) === INCOMPLETE) await browser.openTraceFile(second);
  await expectEverything(browser);
  return true;
}

eachByTier(it, { slow: 1 }, [
  ['at the next start after a kill at some writes', expectCompletionAfterKill, 7],
  ['at the next start after a kill at each write', expectCompletionAfterKill, 1],
  ['after a failure of each write', expectCompletionAfterFailure, 1],
])('a restore completes %s', async (_, expectCompletion, stride) => {
  const backups = await makeBackups();
  let write = stride - 1;
  while (await expectCompletion(backups, write).catch((cause: unknown) => Promise.reject(new Error(`Write ${write}`, { cause }))))
    write += stride;
  expect(write).toBeGreaterThan(14);
});

async function makeSmallBackup(): Promise<File> {
  await (await makeProfile('/a/')()).openScenarioPaused('Only run', START);
  return backUp();
}

it('repeats a restore only once, and then asks for the file', async () => {
  const [backup, profile] = [await makeSmallBackup(), makeProfile('/b/')];
  const killed = await profile();
  const kill = killAt(WRITES_BEFORE_CHANGES);
  await killed.openTraceFile(backup);
  await kill();
  // The repeated restore never gets past reading the file.
  const reading = vi.spyOn(Blob.prototype, 'arrayBuffer').mockReturnValue(new Promise(() => undefined));
  await profile();
  await vi.waitFor(() => expect(reading).toHaveBeenCalled(), 20_000);
  reading.mockRestore();
  expect(await waitForReport(await profile())).toBe(INCOMPLETE);
  expect(await hasKeptFile()).toBe(false);
});

it.each([0, 1])('gives up the kept file if the restore needs its space after %i more writes', async (writes) => {
  const [backup, browser] = [await makeSmallBackup(), await makeProfile('/b/')()];
  await browser.contentStore.sync();
  const deletions = vi.spyOn(IDBFactory.prototype, 'deleteDatabase');
  const isFreed = (): boolean => deletions.mock.calls.some(([name]) => name.startsWith('synod.restore'));
  failWrites((write) => write >= WRITES_BEFORE_CHANGES + writes && !isFreed());
  await browser.openTraceFile(backup);
  expect([browser.notice()!.title, await listTitles(browser)]).toEqual([RESTORED, ['Only run']]);
});

it.each([0, 1])('keeps the file if a closing page aborts the restore after %i more writes', async (writes) => {
  const [backup, profile] = [await makeSmallBackup(), makeProfile('/b/')];
  const closing = await profile();
  await closing.contentStore.sync();
  const stopFailing = failWrites((write) => write >= WRITES_BEFORE_CHANGES + writes, 'AbortError');
  await closing.openTraceFile(backup);
  stopFailing();
  const browser = await profile();
  expect([await waitForReport(browser), await listTitles(browser)]).toEqual([RESTORED, ['Only run']]);
});
