// For tests of backups: several browser profiles, and the work that a user does in them.
import { expect, vi } from 'vitest';
import type { Bookmark } from '../core/history/run-annotations.ts';
import { withStamp } from '../core/trace/document-stamp.ts';
import { HostTestPage } from '../runtime/host/testing.ts';
import { openBrowserRunLibrary } from '../runtime/storage/browser.ts';
import { exportRuns } from '../runtime/storage/run-backup.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import { quitBrowser, restartBrowser, type Browser } from './browser-testing.ts';

export const START = 'cluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand x=1\nrun until applied 1 everywhere\n';

/** Returns a function that starts a new profile's browser at a path. It quits the browser of any other profile. */
export function makeProfile(defaultPath = '/'): (path?: string) => Promise<Browser> {
  let storage: Pick<typeof globalThis, 'indexedDB' | 'localStorage'> | undefined;
  return async (path = defaultPath) => {
    await quitBrowser();
    if (storage === undefined) resetBrowserProfile();
    storage ??= { indexedDB, localStorage };
    for (const [name, value] of Object.entries(storage)) vi.stubGlobal(name, value);
    // Without BroadcastChannel, every other tab is treated as closed.
    vi.stubGlobal('BroadcastChannel', undefined);
    history.replaceState(null, '', path);
    return restartBrowser();
  };
}

export async function backUp(): Promise<File> {
  const download = await import('../ui/state/sharing/download.ts');
  const downloadFile = vi.spyOn(download, 'downloadFile').mockImplementation(() => undefined);
  await (await import('../features/runs/state/backup.ts')).backUpEverything();
  return new File([downloadFile.mock.lastCall![1]], 'backup.json');
}

/** Lists everything that a restore may change. */
export async function readProfile(browser: Browser): Promise<unknown> {
  const { records } = await exportRuns(openBrowserRunLibrary(browser.currentSite()));
  const runs = (records as { id: string }[]).map((record) => ({ ...record, used: 0, bytes: 0 })).sort((a, b) => a.id.localeCompare(b.id));
  return { runs, items: Object.fromEntries([...browser.contentStore.items].filter(([key]) => !/^(applied|restoring)\//.test(key))) };
}

/** Restores twice, and checks that the second time changes nothing. Resolves to the text of the first notice. */
export async function restore(browser: Browser, backup: File): Promise<string> {
  await browser.openTraceFile(backup);
  const [{ title, text }, profile] = [browser.notice()!, await readProfile(browser)];
  expect(title, text).toBe('The backup was restored');
  await browser.openTraceFile(backup);
  expect(await readProfile(browser)).toEqual(profile);
  expect(browser.notice()!.text).toBe('This browser already has everything in the backup.');
  return text!;
}

export const listTitles = async (browser: Browser): Promise<string[]> => (await browser.titles()).sort();

export async function openByTitle(browser: Browser, title: string): Promise<void> {
  const { id } = (await browser.engine.request('runs')).find((run) => run.title === title)!;
  expect(await browser.openStoredRun(id, title)).toEqual({ ok: true });
}

export const crash = ({ engine }: Browser, node: number): Promise<unknown> => engine.request('input', { input: { kind: 'crash', node } });

const askAt = (event: number, explanation: string): Bookmark => {
  const answers = ['Yes', 'No'].map((text) => ({ text, right: text === 'Yes' }));
  return { branch: 1, event, title: `Step ${event}`, text: '', explanation, question: { ask: `Chosen at ${event}?`, answers, why: '' } };
};

/** Returns a lecture with two questions. Its explanations name the revision. */
export async function publish(revision: number, { title = 'Week 3', scenario = START } = {}): Promise<string> {
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'file', text: `title ${title}\n${scenario}` });
  for (const event of [3, 7]) await page.request('put-bookmark', { bookmark: askAt(event, `Revision ${revision}`) });
  await page.request('lecture', { lecture: 'steps' });
  return withStamp((await page.request('save')).text, { id: title.toLowerCase().replace(/\W/g, ''), editor: 'teacher', revision });
}

export async function answer(browser: Browser, question: number, option: number): Promise<void> {
  const before = browser.findCopy(browser.run().id);
  browser.respondToBookmark(browser.run().bookmarks[question]!, option);
  await vi.waitFor(() => expect(browser.findCopy(browser.run().id)).not.toBe(before));
}

/** Lists the stored answer to each question of the open run. */
export async function listAnswers({ run, findCopy }: Browser): Promise<(number | undefined)[]> {
  const { questionKeyOf } = await import('../core/documents/question-key.ts');
  return run()
    .bookmarks.filter(({ question }) => question !== undefined)
    .map((bookmark) => findCopy(run().id)?.answers[questionKeyOf(bookmark)]);
}
