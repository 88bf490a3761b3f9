import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { contentItemsOfKind } from './content-items.ts';
import { ContentStore } from './content-store.ts';
import { resetBrowserProfile } from '../persistence/storage-testing.ts';

beforeEach(resetBrowserProfile);
afterEach(() => void vi.restoreAllMocks());

const synced = vi.fn();
async function openTab(persistent = true): Promise<ContentStore> {
  const store = new ContentStore({ changed: () => undefined, synced }, persistent);
  await store.sync();
  return store;
}

const KEY = 'lesson/own-1';
const lesson = (text: string): { name: string; text: string } => ({ name: 'quorums', text });
const textsIn = ({ items }: ContentStore): string[] =>
  contentItemsOfKind(items, 'lesson')
    .map(([, { text }]) => text)
    .sort();
const full = (): never => {
  throw new DOMException('Full', 'QuotaExceededError');
};

describe('concurrent changes', () => {
  const progress = (answers: object, stop = 1): object => ({ stop, answers, done: false });

  async function race(key: string, base: unknown, first: unknown, second: unknown): Promise<ContentStore> {
    const [a, b] = [await openTab(), await openTab()];
    a.edit(key, null, base);
    a.edit(key, base, first);
    await a.sync();
    b.edit(key, base, second);
    await b.sync();
    await a.sync();
    expect(a.items).toEqual(b.items);
    return a;
  }

  it.each([
    ['two new parts', 'Week 3:abc', 'Week 3:abd', 'Week 3:abdc'],
    ['a removal and a new part', 'Week 3:b', 'Week 3:abc', 'Week 3:bc'],
    ['a new part and a removal', 'Week 3:abc', 'Week 3:b', 'Week 3:bc'],
    ['a move and a new title', 'Week 3:ba', 'Failover:ab', 'Failover:ba'],
    ['a new title and a move', 'Failover:ab', 'Week 3:ba', 'Failover:ba'],
  ])('are merged in a lecture: %s', async (_, first, second, merged) => {
    const lecture = (text: string): object => ({ site: '/', created: 0, title: text.split(':')[0], parts: text.split(':')[1]!.split('') });
    const { items } = await race('lecture/1', lecture('Week 3:ab'), lecture(first), lecture(second));
    expect(items.get('lecture/1')).toEqual(lecture(merged));
  });

  it.each([
    ['two edits', lesson('a'), lesson('b'), ['a', 'b']],
    ['equal edits', lesson('a'), lesson('a'), ['a']],
    ['an edit, then a deletion', lesson('a'), null, ['a']],
    ['a deletion, then an edit', null, lesson('b'), ['b']],
  ])('keep every new text of a lesson: %s', async (_, first, second, texts) => {
    expect(textsIn(await race(KEY, lesson('base'), first, second))).toEqual(texts);
  });

  it('merge answers, and a restart clears only the answers that its tab had seen', async () => {
    const merged = await race('progress/a', progress({}), progress({ 2: 1 }, 3), progress({ 1: 0 }, 2));
    expect(merged.items.get('progress/a')).toEqual(progress({ 1: 0, 2: 1 }, 3));
    const restarted = await race('progress/b', progress({ 0: 1 }), progress({ 0: 1, 1: 2 }), progress({}, 0));
    expect(restarted.items.get('progress/b')).toEqual(progress({ 1: 2 }, 0));
  });

  it('count each attempt once, even when several tabs apply the log', async () => {
    const tabs = [await openTab(), await openTab(), await openTab()];
    for (const tab of tabs) tab.edit('practice/A1', null, { right: 1, wrong: 0 });
    await Promise.all(tabs.map((tab) => tab.sync()));
    expect((await openTab()).items.get('practice/A1')).toEqual({ right: 3, wrong: 0 });
    expect(Object.keys(localStorage)).toEqual(['synod.mirror.practice/A1']);
  });
});

describe('a replacement', () => {
  const rows = (text: string): Map<string, unknown> => new Map([KEY, 'lesson/own-2'].map((key) => [key, lesson(text)]));

  it('changes no row if another tab has changed one of them', async () => {
    const [a, b] = [await openTab(), await openTab()];
    b.edit(KEY, null, lesson('edited'));
    await b.sync();
    await a.runExclusively(async (replace) => void (await replace(a.items, rows('replaced'))));
    expect(textsIn(a)).toEqual(['edited']);
  });

  it('is shown while the storage is full, and is stored before the edits that follow it', async () => {
    const tab = await openTab();
    vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(full);
    expect(await tab.runExclusively(async (replace) => void (await replace(tab.items, rows('a'))))).toBe(false);
    tab.edit(KEY, lesson('a'), lesson('b'));
    expect([await tab.sync(), textsIn(tab)]).toEqual([false, ['a', 'b']]);
    vi.restoreAllMocks();
    expect([await tab.sync(), textsIn(await openTab())]).toEqual([true, ['a', 'b']]);
  });

  it('ends before a later sync does', async () => {
    const tab = await openTab();
    void tab.sync();
    void tab.runExclusively(async (replace) => void (await replace(tab.items, rows('a'))));
    await tab.sync();
    expect(textsIn(tab)).toEqual(['a', 'a']);
  });
});

describe('failing storage', () => {
  it('logs the edits that are made together as one entry, which another tab applies', async () => {
    const tab = await openTab();
    vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(full);
    tab.edit(KEY, null, lesson('a'));
    tab.edit('lesson/own-2', null, lesson('b'));
    expect([await tab.sync(), Object.keys(localStorage).length]).toEqual([false, 1]);
    vi.restoreAllMocks();
    expect(textsIn(await openTab())).toEqual(['a', 'b']);
    expect(Object.keys(localStorage).filter((key) => key.includes('pending'))).toEqual([]);
  });

  it('is reported, and the edits are stored once there is space', async () => {
    const tab = await openTab();
    vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(full);
    vi.spyOn(localStorage, 'setItem').mockImplementation(full);
    tab.edit(KEY, null, lesson('a'));
    expect([await tab.sync(), tab.hasUnsavedEdits, textsIn(tab)]).toEqual([false, true, ['a']]);
    expect(synced).toHaveBeenLastCalledWith(expect.objectContaining({ name: 'QuotaExceededError' }));
    vi.restoreAllMocks();
    expect([await tab.sync(), tab.hasUnsavedEdits, textsIn(await openTab())]).toEqual([true, false, ['a']]);
  });

  it('loses nothing when the browser discards IndexedDB', async () => {
    const tab = await openTab();
    tab.edit(KEY, null, lesson('deleted'));
    await tab.sync();
    tab.edit(KEY, tab.items.get(KEY), null);
    tab.edit('lesson/own-2', null, lesson('kept'));
    await tab.sync();
    vi.stubGlobal('indexedDB', new IDBFactory());
    expect(textsIn(await openTab())).toEqual(['kept']);
  });

  it('is not caused by mirroring large lessons', async () => {
    await (await openTab()).import([1, 2, 3].map((n) => [`lesson/own-${n}`, lesson('x'.repeat(700_000))]));
    expect([textsIn(await openTab()).length, Object.keys(localStorage).length]).toEqual([3, 2]);
  });

  it('keeps edits in the log while IndexedDB is missing', async () => {
    vi.stubGlobal('indexedDB', undefined);
    (await openTab()).edit(KEY, null, lesson('a'));
    expect(textsIn(await openTab())).toEqual(['a']);
  });

  it('does not affect a page that stores nothing', async () => {
    vi.stubGlobal('indexedDB', undefined);
    vi.stubGlobal('localStorage', undefined);
    const tab = await openTab(false);
    tab.edit(KEY, null, lesson('a'));
    expect([await tab.sync(), textsIn(tab)]).toEqual([true, ['a']]);
  });
});
