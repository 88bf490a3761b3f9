// A tab that does not own its run, and a branch that is deleted and restored.
import { describe, expect, it, vi } from 'vitest';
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

describe('a tab that does not own its run', () => {
  /** Both tabs show the run before the owner adds a branch, a lecture step and a note. */
  async function openOutdatedTab(kind: 'read-only' | 'asleep'): Promise<{ owner: HostTestPage; other: HostTestPage }> {
    const first = await HostTestPage.open();
    await first.request('run-until', { condition: 'leader', speed: null });
    first.device.ownsRun = kind === 'asleep';
    const second = await HostTestPage.open(first.device);
    const [owner, other] = kind === 'asleep' ? [second, first] : [first, second];
    await owner.request('seek', { event: 2 });
    await owner.request('input', { input: { kind: 'crash', node: 1 } });
    await owner.request('put-bookmark', { bookmark: BOOKMARK });
    await owner.request('about', { title: 'Later', author: 'Ada', notes: 'An answer' });
    return { owner, other };
  }

  const SAVES: readonly EngineRequest[] = [
    { type: 'save' },
    { type: 'link' },
    { type: 'save-run', run: 'run 1' },
    { type: 'shared-run', run: 'run 1' },
    { type: 'shared-trace', scope: 'lecture' },
    { type: 'shared-trace', scope: 'played', isForLink: true },
    { type: 'shared-extent', scope: 'lecture' },
    { type: 'shared-steps', scope: 'branch' },
  ];

  it.each(SAVES)('answers $type with the stored run, and shows that run', async ({ type, ...body }) => {
    const { owner, other } = await openOutdatedTab('read-only');
    expect(await other.request(type, body as never)).toEqual(await owner.request(type, body as never));
    expect(other.run).toMatchObject({ title: 'Later', readOnly: true, branches: owner.run.branches });
  });

  it('saves the stored run if it was asleep during the takeover, and leaves the run to its owner', async () => {
    const { owner, other } = await openOutdatedTab('asleep');
    expect(await other.request('save')).toEqual(await owner.request('save'));
    expect(other.run.readOnly).toBe(true);
    await owner.request('about', { title: 'Latest', author: '', notes: '' });
    expect((await other.request('save')).name).toBe('latest.synod.json');
  });

  it('lists the run, and identifies its work, as they are stored', async () => {
    const { owner, other } = await openOutdatedTab('read-only');
    expect(await other.request('runs')).toMatchObject([{ title: 'Later', events: owner.run.tipEvent }]);
    expect(await other.request('identify-work', { run: 'run 1' })).toEqual(await owner.request('identify-work', { run: 'run 1' }));
  });

  it('stays at the branch and the event that its user has chosen', async () => {
    const { owner, other } = await openOutdatedTab('read-only');
    await other.request('save');
    await other.request('switch-branch', { branch: 1 });
    await other.request('seek', { event: 5 });
    await owner.request('input', { input: { kind: 'crash', node: 2 } });
    expect((await other.request('save')).text).toContain('"kind":"crash","node":2');
    expect([other.run.branches.find(({ current }) => current)!.id, other.frame.frame.event]).toEqual([1, 5]);
  });

  it('does not replay a run that has not changed', async () => {
    const { other } = await openOutdatedTab('read-only');
    await other.request('save');
    const open = vi.spyOn(other.device.library, 'open');
    await other.request('save');
    expect(open).not.toHaveBeenCalled();
  });

  it('warns if the stored run cannot be read, and saves its own copy', async () => {
    const { other } = await openOutdatedTab('read-only');
    vi.spyOn(other.device.library, 'read').mockRejectedValue(new Error('The stored run is damaged.'));
    expect((await other.request('save')).name).toBe('a-cluster.synod.json');
    expect(other.messages).toContainEqual({ type: 'notice', notice: expect.objectContaining({ id: 'outdated-run' }) });
  });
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
