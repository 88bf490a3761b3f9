import { expect, it } from 'vitest';
import { BUILT_IN_ASSIGNMENTS } from '../../homework/model/assignments.ts';
import { estimateLessonMinutes, listBuiltInLessons } from '../../lessons/model/index.ts';
import { turnOf, withoutOptionalStops } from '../../lessons/model/lesson.ts';
import { PRACTICE_LEVELS } from '../../practice/model/exercise.ts';
import { CORE_ITEMS, findUnfinishedItem, PATH_ITEMS, type PathItem } from './learning-path.ts';

const idsOf = (kind: PathItem['kind']): string[] => PATH_ITEMS.filter((item) => item.kind === kind).map(({ id }) => id);
const finished = (items: readonly PathItem[]) => Object.fromEntries(items.map(({ id }) => [id, { done: true }]));

it('contains each lesson, exercise level and assignment once, and keeps the order of levels', () => {
  expect(idsOf('Lesson').sort()).toEqual(
    listBuiltInLessons()
      .map(({ id }) => id)
      .sort(),
  );
  expect(idsOf('Exercise')).toEqual(PRACTICE_LEVELS.map(({ id }) => `exercise:${id}`));
  expect(idsOf('Assignment').sort()).toEqual(BUILT_IN_ASSIGNMENTS.map(({ id }) => `assignment:${id}`).sort());
});

it('lists each lesson after its prerequisites', () => {
  const ids = idsOf('Lesson');
  for (const { id, buildsOn = [] } of listBuiltInLessons())
    expect(ids.slice(0, ids.indexOf(id)), id).toEqual(expect.arrayContaining([...buildsOn]));
});

const CORE_LESSONS = CORE_ITEMS.filter((item) => item.kind === 'Lesson');

it.each(CORE_LESSONS)('$id is short', ({ lesson }) => {
  expect(estimateLessonMinutes(withoutOptionalStops(lesson))).toBeLessThanOrEqual(10);
});

// The lesson on gaps starts after its five messages are lost.
it.each(CORE_LESSONS.filter(({ id }) => id !== 'gaps'))('the student causes a fault in $id', ({ lesson }) => {
  expect(withoutOptionalStops(lesson).stops.some((stop) => turnOf(stop) !== null)).toBe(true);
});

it('offers gaps and checkpoints to a student who has finished the rest of the core path', () => {
  const progress = finished(CORE_ITEMS.filter(({ id }) => id !== 'gaps' && id !== 'checkpoints'));
  expect(findUnfinishedItem(progress)?.id).toBe('gaps');
  expect(findUnfinishedItem({ ...progress, gaps: { done: true } })?.id).toBe('checkpoints');
});

it('finds the first unfinished item, from the start or after an item', () => {
  expect(findUnfinishedItem({})?.id).toBe('one-log');
  expect(findUnfinishedItem({ 'one-log': { done: false }, majority: { done: true } })?.id).toBe('one-log');
  expect(findUnfinishedItem({ majority: { done: true } }, PATH_ITEMS[0])?.id).toBe('one-value');
  expect(findUnfinishedItem(finished(CORE_ITEMS.slice(0, -1)))?.kind).toBe('Ladder');
  expect(findUnfinishedItem(finished(CORE_ITEMS))?.id).toBe('assignment:first-leader');
  expect(findUnfinishedItem(finished(PATH_ITEMS))).toBeUndefined();
});
