import { beforeEach, expect, it, vi } from 'vitest';
import { jsonChecksum } from '../../../../base/index.ts';
import { contentItemsOfKind } from '../../content/content-items.ts';
import { ContentStore } from '../../content/content-store.ts';
import { resetBrowserProfile } from '../../persistence/storage-testing.ts';
import { importLocalContent } from './local-content.ts';

beforeEach(resetBrowserProfile);

/** Each tab is on another site, and so runs the migration. */
async function openTab(): Promise<ContentStore> {
  const store = new ContentStore({ changed: () => undefined, synced: () => undefined });
  await store.sync();
  await store.runExclusively(async (replace) => {
    const { items } = store;
    await replace(items, (await importLocalContent({ site: '/', items })).items);
  });
  return store;
}

const KEY = 'lesson/own-1';
const lesson = (text: string): { name: string; text: string } => ({ name: 'quorums', text });
const textsIn = ({ items }: ContentStore): string[] => contentItemsOfKind(items, 'lesson').map(([, { text }]) => text);
const storeLegacy = (key: string, state: object): void => localStorage.setItem(key, JSON.stringify({ state, version: 0 }));
const onEngine4 = (text: string): string => `---\nEngine: 4\n---\n\n${text}`;

it('imports every valid item, regardless of its size or invalid neighbors', async () => {
  const lessons = Array.from({ length: 60 }, (_, i) => ({ id: `own-${i}`, ...lesson('x'.repeat(i === 0 ? 1_100_000 : i)) }));
  storeLegacy('synod.lessons', { lessons: [null, { id: 'own-99' }, ...lessons], writing: '' });
  const progress = { stop: 2, answers: { 0: 1 }, done: false };
  const position = { run: 'r', at: { stop: 2, place: null, left: null } };
  const [recall, practice] = [
    { right: false, at: 1 },
    { right: 2, wrong: 1 },
  ];
  storeLegacy('synod.choices', {
    lessons: { gaps: progress, bad: 7 },
    lessonRuns: { gaps: position },
    recalled: { 'gaps/0': recall },
    practised: { A1: practice },
  });
  await openTab();
  for (const key of Object.keys(localStorage)) localStorage.removeItem(key);
  const tab = await openTab();
  expect(textsIn(tab)).toHaveLength(60);
  const keys = ['progress/gaps', 'position/gaps', 'recall/gaps/0', 'practice/A1', 'progress/bad'];
  expect(keys.map((key) => tab.items.get(key))).toEqual([progress, position, recall, practice, undefined]);
});

it('does not bring back a deleted lesson, on this site or on another', async () => {
  storeLegacy('synod.lessons', { lessons: [{ id: 'own-1', ...lesson('old') }] });
  const [tab] = await Promise.all([openTab(), openTab()]);
  expect(textsIn(tab)).toEqual([onEngine4('old')]);
  tab.edit(KEY, tab.items.get(KEY), null);
  expect(textsIn(await openTab())).toEqual([]);
  vi.stubGlobal('indexedDB', new IDBFactory());
  expect(textsIn(await openTab())).toEqual([]);
});

it('names the engine in the unedited lessons that a later release has imported, and keeps their progress', async () => {
  const legacy = { 'own-1': lesson('unedited'), 'own-2': lesson('edited'), 'own-3': lesson('deleted'), 'own-4': lesson('copied') };
  const progress = { stop: 1, answers: { 0: 1 }, done: false };
  // The rows that releases up to 0.5.0 leave behind.
  await (
    await openTab()
  ).import([
    [KEY, lesson('unedited')],
    ['progress/own-1', progress],
    ['lesson/own-2', lesson('edited later')],
    ['lesson/own-a', { ...lesson('copied'), copy: 'backup' }],
    ...Object.entries(legacy).map(([id, item]) => [`applied/legacy-${jsonChecksum([`lesson/${id}`, item])}`, 1] as const),
  ]);
  storeLegacy('synod.lessons', { lessons: Object.entries(legacy).map(([id, item]) => ({ id, ...item })) });
  const { items } = await openTab();
  expect(Object.fromEntries(contentItemsOfKind(items, 'lesson'))).toEqual({
    'own-1': lesson(onEngine4('unedited')),
    'own-2': lesson('edited later'),
    'own-a': { ...lesson(onEngine4('copied')), copy: 'backup' },
  });
  expect(items.get('progress/own-1')).toEqual(progress);
});

it('makes the answers to a lecture an item, which backups include', async () => {
  localStorage.setItem('synod.answers./ds/failover', '{"a question":1}');
  expect(contentItemsOfKind((await openTab()).items, 'progress')).toEqual([
    ['lecture:/ds/failover', { stop: 0, answers: { 'a question': 1 }, done: false }],
  ]);
});

it('does not name the engine again after the user has removed it', async () => {
  storeLegacy('synod.lessons', { lessons: [{ id: 'own-1', ...lesson('old') }] });
  const tab = await openTab();
  tab.edit(KEY, tab.items.get(KEY), lesson('old'));
  await tab.sync();
  expect(textsIn(await openTab())).toEqual(['old']);
});

it('applies the logged edits of items that are no longer valid, once', async () => {
  const log = (sequence: number, key: string, before: unknown, after: unknown): void =>
    localStorage.setItem(`synod.pending.w.${sequence}`, JSON.stringify({ type: 'edit', writer: 'w', sequence, key, before, after }));
  const [earlier, edited] = ['a', 'b'].map((text) => ({ ...lesson(text), copy: 'correction' }));
  log(9, KEY, null, earlier);
  log(10, KEY, earlier, edited);
  const tab = await openTab();
  expect(tab.items.get(KEY)).toEqual(edited);
  tab.edit(KEY, edited, null);
  await tab.sync();
  expect((await openTab()).items.get(KEY)).toBeNull();
});
