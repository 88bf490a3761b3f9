// Shuffles a question's options deterministically. Each question is shuffled independently, so the positions of earlier answers say
// nothing about the next one.
import { randomBelow, makeRandomStream } from '../../../base/prng.ts';
import type { Lesson } from './lesson.ts';

/** Returns the display order of a lesson step's options, as indexes into `options`. Answers are stored by those indexes. */
export function optionDisplayOrder(lesson: Lesson, stop: number): readonly number[] {
  const { id, question } = lesson.stops[stop]!;
  return shuffled(question?.options.length ?? 0, `${lesson.id}/${id}`);
}

export const reviewQuestionOptionOrder = (lesson: Lesson, questionIndex: number): readonly number[] =>
  shuffled(lesson.recall![questionIndex]!.options.length, `${lesson.id}/${questionIndex}`);

function shuffled(length: number, name: string): readonly number[] {
  const order = Array.from({ length }, (_, i) => i);
  const stream = makeRandomStream(SEED, name);
  for (let last = length - 1; last > 0; last--) {
    const other = randomBelow(stream, last + 1);
    [order[last], order[other]] = [order[other]!, order[last]!];
  }
  return order;
}

const SEED = 96;
