// Shuffles a question's options deterministically, so that their positions give no hint. Within a lesson, the correct option appears in
// each position equally often.
import { randomBelow, makeRandomStream } from '../../../base/prng.ts';
import type { Lesson, LessonQuestion } from './lesson.ts';

/** Returns the display order of a lesson stop's options, as indexes into `options`. Answers are stored by those indexes. */
export function optionDisplayOrder(lesson: Lesson, stop: number): readonly number[] {
  const { id, question } = lesson.stops[stop]!;
  if (question === null) return [];
  const questionIndex = lesson.stops.slice(0, stop).filter((s) => s.question !== null).length;
  return orderWith(question, `${lesson.id}/${id}`, rightOptionPosition(lesson.id, questionIndex, question.options.length));
}

export function reviewQuestionOptionOrder(lesson: Lesson, questionIndex: number): readonly number[] {
  const question = lesson.recall![questionIndex]!;
  const position = rightOptionPosition(`${lesson.id} recall`, questionIndex, question.options.length);
  return orderWith(question, `${lesson.id}/${questionIndex}`, position);
}

function orderWith({ options }: LessonQuestion, name: string, position: number): readonly number[] {
  const order = [...shuffled(options.length, name)];
  const at = order.findIndex((option) => options[option]!.right);
  [order[at], order[position]] = [order[position]!, order[at]!];
  return order;
}

/** Picks the correct option's position. Successive questions cycle through all positions, reshuffled for each cycle. */
const rightOptionPosition = (lesson: string, questionIndex: number, positionCount: number): number =>
  shuffled(positionCount, `${lesson} ${Math.floor(questionIndex / positionCount)}`)[questionIndex % positionCount]!;

function shuffled(length: number, name: string): readonly number[] {
  const order = Array.from({ length }, (_, i) => i);
  const stream = makeRandomStream(SEED, name);
  for (let last = length - 1; last > 0; last--) {
    const other = randomBelow(stream, last + 1);
    [order[last], order[other]] = [order[other]!, order[last]!];
  }
  return order;
}

const SEED = 53;
