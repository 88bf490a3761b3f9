import { expect, it } from 'vitest';
import { getBuiltInLesson } from '../model/built-in-lessons.ts';
import { taskWithinStopOf } from '../model/lesson.ts';
import { EMPTY_LESSON_PROGRESS, isFinishPending } from './progress.ts';

it.each(['batching', 'sync-bottleneck', 'phase-one'])('leaves Finish pending after the last task of %s, until it is pressed', (id) => {
  const lesson = getBuiltInLesson(id);
  const stop = lesson.stops.length - 1;
  const answered = { ...EMPTY_LESSON_PROGRESS, stop, answers: { [stop]: 0 } };
  expect(taskWithinStopOf(lesson.stops[stop]!)).not.toBeNull();
  expect(isFinishPending(lesson, answered, stop, false)).toBe(true);
  expect(isFinishPending(lesson, { ...answered, done: true }, stop, true)).toBe(true);
  expect(isFinishPending(lesson, { ...answered, done: true }, stop, false)).toBe(false);
  expect(isFinishPending(lesson, answered, 0, false)).toBe(false);
});
