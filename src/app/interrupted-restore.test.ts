// @vitest-environment happy-dom
// @module-tag slow
// Lets each write of a restore fail, alone or together with all later ones, as if the browser were killed.
import { afterEach, expect, it, vi } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { quitBrowser, type Browser } from './browser-testing.ts';
import { answer, backUp, crash, listAnswers, listTitles, makeProfile, openByTitle, publish, START } from './restore-testing.ts';

afterEach(async () => {
  vi.restoreAllMocks();
  await quitBrowser();
});

/** Returns a function that ends the failures, and counts the writes until then. */
function failWrites(isFailing: (write: number) => boolean): () => number {
  let writes = 0;
  const transaction = Reflect.get(IDBDatabase.prototype, 'transaction');
  const spy = vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (this: IDBDatabase, ...args) {
    if (args[1] === 'readwrite' && isFailing(writes++)) throw new DOMException('The disk is full.', 'QuotaExceededError');
    return transaction.apply(this, args);
  });
  return () => (spy.mockRestore(), writes);
}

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

/** Resolves to whether the restore has reached that write. */
async function expectCompletion([first, second]: readonly [File, File], write: number, isKilled: boolean): Promise<boolean> {
  const profile = makeProfile('/b/');
  let browser = await profile();
  const { id: start } = browser.run();
  await browser.openTraceFile(first);
  for (const [title, notes] of Object.entries({ Contradicted: 'Ours', 'Week 3': 'Mine' })) {
    await openByTitle(browser, title);
    await browser.write(notes);
  }
  await browser.openStoredRun(start, '');
  await browser.contentStore.sync();
  const stopFailing = failWrites((each) => each === write || (isKilled && each > write));
  await browser.openTraceFile(second);
  const isReported = browser.notice()!.title !== 'The backup was restored';
  if (isKilled) await quitBrowser();
  if (stopFailing() <= write) return false;

  browser = await profile();
  if (isKilled && write > 0) await vi.waitFor(() => expect(browser.notice()?.title).toBe('Restoring the backup was interrupted'), 20_000);
  const runs = await browser.engine.request('runs');
  expect(runs.filter(({ id, title }) => title === '' || (id !== start && browser.findCopy(id) === null))).toEqual([]);
  if (isKilled || isReported) await browser.openTraceFile(second);
  await expectEverything(browser);
  return true;
}

eachByTier(it, { slow: 1 }, [
  ['a kill at some writes', true, 7],
  ['a kill at each write', true, 1],
  ['a failure of each write', false, 1],
])('a second restore completes the first after %s', async (_, isKilled, stride) => {
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  const backups = await makeBackups();
  let write = stride - 1;
  while (await expectCompletion(backups, write, isKilled).catch((cause: unknown) => Promise.reject(new Error(`Write ${write}`, { cause }))))
    write += stride;
  expect(write).toBeGreaterThan(14);
});
