// In which order the options of a question are shown: shuffled, and for each question always the same, so that the place of an option tells
// nothing. In a lesson the right one is in each place equally often.
import { below, makeStream } from '../../../base/prng.ts';
import type { Lesson, Question } from './lesson.ts';

/** The options of the question at a stop in the order shown, each by its index in `options`. Answers are kept by that index. */
export function shownOrder(lesson: Lesson, stop: number): readonly number[] {
  const { id, question } = lesson.stops[stop]!;
  if (question === null) return [];
  const asked = lesson.stops.slice(0, stop).filter((s) => s.question !== null).length;
  return orderWith(question, `${lesson.id}/${id}`, placeOfRight(lesson.id, asked, question.options.length));
}

/** The same for one of the questions that are asked after later lessons. */
export function recallOrder(lesson: Lesson, asked: number): readonly number[] {
  const question = lesson.recall![asked]!;
  return orderWith(question, `${lesson.id}/${asked}`, placeOfRight(`${lesson.id} recall`, asked, question.options.length));
}

function orderWith({ options }: Question, name: string, place: number): readonly number[] {
  const order = [...shuffled(options.length, name)];
  const at = order.findIndex((option) => options[option]!.right);
  [order[at], order[place]] = [order[place]!, order[at]!];
  return order;
}

/** The questions of a lesson go through all places in a random order, and then again in another one. */
const placeOfRight = (lesson: string, asked: number, places: number): number =>
  shuffled(places, `${lesson} ${Math.floor(asked / places)}`)[asked % places]!;

function shuffled(length: number, name: string): readonly number[] {
  const order = Array.from({ length }, (_, i) => i);
  const stream = makeStream(SEED, name);
  for (let last = length - 1; last > 0; last--) {
    const other = below(stream, last + 1);
    [order[last], order[other]] = [order[other]!, order[last]!];
  }
  return order;
}

const SEED = 53;
