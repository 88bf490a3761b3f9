// A tab that does not own its run, and a branch that is deleted and restored.
import { expect, it } from 'vitest';
import type { EngineRequest } from '../protocol.ts';
import { FakeBrowserStorage, HostTestPage } from '../testing.ts';

const BOOKMARK = { branch: 2, event: 3, title: 'Here', text: 'A private note' };

/** The second branch has a lecture step. */
async function openWithBranch(): Promise<HostTestPage> {
  const page = await HostTestPage.open(new FakeBrowserStorage());
  await page.request('run-until', { condition: 'leader', speed: null });
  await page.request('seek', { event: 2 });
  await page.request('input', { input: { kind: 'crash', node: 1 } });
  await page.request('put-bookmark', { bookmark: BOOKMARK });
  return page;
}

const EDITS: readonly EngineRequest[] = [
  { type: 'rename-run', run: 'run 1', title: 'Mine' },
  { type: 'about', title: 'Mine', author: 'Ada', notes: 'An answer' },
  { type: 'notation', notation: 'names=S1' },
  { type: 'submit-code', submittedCode: 'code' },
  { type: 'move-lecture' },
  { type: 'put-bookmark', bookmark: { ...BOOKMARK, title: 'There' } },
  { type: 'remove-bookmark', branch: 2, event: 3 },
  { type: 'input', input: { kind: 'crash', node: 2 } },
  { type: 'input', input: { kind: 'crash', node: 2 }, splices: true },
  { type: 'run-script', script: 'send' },
  { type: 'undo' },
  { type: 'rename-branch', branch: 2, name: 'Mine' },
  { type: 'remove-branch', branch: 2 },
  { type: 'restore-branches' },
  { type: 'add-branch', branch: 1, event: 1, name: 'Mine', journal: [], tip: 2 },
];

it('refuses every edit in a read-only tab', async () => {
  const { device } = await openWithBranch();
  device.ownsRun = false;
  const page = await HostTestPage.open(device);
  const before = await page.request('save');
  for (const { type, ...body } of EDITS) await expect(page.request(type, body as never), type).rejects.toThrow(/open in another tab/);
  expect([await page.request('save'), (await device.library.all())[0]!.title]).toEqual([before, 'A cluster']);
});

it('restores a deleted branch with its lecture steps, also after later actions', async () => {
  const page = await openWithBranch();
  const { bookmarks } = page.run;
  await page.request('remove-branch', { branch: 2 });
  expect([page.run.deletedBranch, page.run.bookmarks]).toEqual([{ name: 'Crash n1', isLatest: true }, []]);
  await page.request('input', { input: { kind: 'crash', node: 2 } });
  expect(page.run.deletedBranch?.isLatest).toBe(false);
  await page.request('restore-branches');
  expect(page.run.deletedBranch).toBeUndefined();
  page.kill();
  expect((await HostTestPage.open(page.device)).run.bookmarks).toEqual(bookmarks);
});
