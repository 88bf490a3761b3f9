import { expect, it } from 'vitest';
import { getBuiltInLesson } from './built-in-lessons.ts';
import { STEP_QUESTIONS } from './step-questions.ts';

it.each(Object.entries(STEP_QUESTIONS))('names only existing steps of %s', (lessonId, questions) => {
  expect(getBuiltInLesson(lessonId).stops.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(questions)));
});
