// @vitest-environment happy-dom
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { resetBrowserProfile } from '../persistence/storage-testing.ts';
import type { LessonProgress } from './content-items.ts';
import { ContentStore } from './content-store.ts';
import { contentStore } from './content.ts';
import { editItem, findItem, getItems, useItem, watchItems } from './item-access.ts';
import { selectItems, updateItemIndex } from './item-index.ts';
import { findUserLesson, useUserLessons } from './user-lessons.ts';
import { useContentItems } from './published-items.ts';

beforeAll(resetBrowserProfile);
afterEach(cleanup);

const progress = (answers: LessonProgress['answers']): LessonProgress => ({ stop: 0, answers, done: false });

it('adds, changes and deletes an item, and ignores an edit that changes nothing', () => {
  const seen: (string | undefined)[] = [];
  const stop = watchItems('code', (now) => seen.push(now['draft']));
  editItem('code', 'draft', () => 'a');
  editItem('code', 'draft', (source) => `${source}b`);
  const { items } = contentStore;
  editItem('code', 'draft', () => 'ab');
  expect(contentStore.items).toBe(items);
  editItem('recall', 'gaps/0', () => ({ right: true, at: 1 }));
  editItem('code', 'draft', () => null);
  stop();
  expect(seen).toEqual(['a', 'ab', undefined]);
  expect([findItem('code', 'draft'), findItem('code', 'constructor')]).toEqual([null, null]);
});

it('renders a component again only when its item changes, in this tab or in another', async () => {
  editItem('progress', 'gaps', () => progress({ 0: 1 }));
  const rendered = vi.fn();
  renderHook(() => rendered(useItem('progress', 'gaps')));
  const [lessons, positions] = [useUserLessons.getState().lessons, getItems('position')];
  act(() => editItem('progress', 'ballots', () => progress({})));
  await act(() => contentStore.sync());
  const other = new ContentStore({ changed: () => undefined, synced: () => undefined });
  other.edit('progress/gaps', null, progress({ 1: 2 }));
  await other.sync();
  await act(() => contentStore.sync());
  expect(rendered.mock.calls).toEqual([[progress({ 0: 1 })], [progress({ 0: 1, 1: 2 })]]);
  expect(useUserLessons.getState().lessons).toBe(lessons);
  expect(getItems('position')).toBe(positions);
});

it('lists a new lesson before it notifies a subscriber', () => {
  const seen: (string | undefined)[] = [];
  const stop = useContentItems.subscribe(() => seen.push(findUserLesson('own-1')?.text));
  editItem('lesson', 'own-1', () => ({ name: 'votes', text: '# Votes' }));
  stop();
  expect(seen).toEqual(['# Votes']);
});

it('indexes only valid items, and does not read an unchanged item again', () => {
  const read = vi.fn(() => 1);
  const score = Object.defineProperty({ wrong: 0 }, 'right', { get: read, enumerable: true });
  const before = new Map<string, unknown>(Object.entries({ 'practice/A1': score, 'practice/A2': 7, 'code/a': '', 'applied/b': 1 }));
  const index = updateItemIndex({}, new Map(), before);
  read.mockClear();
  const after = new Map<string, unknown>(Object.entries({ 'practice/A1': score, 'practice/A3': { right: 0, wrong: 1 } }));
  const next = updateItemIndex(index, before, after);
  expect(read).not.toHaveBeenCalled();
  expect([Object.keys(selectItems(next, 'practice')), Object.keys(selectItems(next, 'code'))]).toEqual([['A1', 'A3'], []]);
});
