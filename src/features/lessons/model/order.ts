// Shuffles a question's options deterministically, so that an option's position gives no hint. Within a lesson, the right option appears in
// each position equally often.
import { below, makeStream } from '../../../base/prng.ts';
import type { Lesson, Question } from './lesson.ts';

/** Returns the display order for the question at a stop, as indexes into `options`. Answers are stored by those indexes. */
export function shownOrder(lesson: Lesson, stop: number): readonly number[] {
  const { id, question } = lesson.stops[stop]!;
  if (question === null) return [];
  const asked = lesson.stops.slice(0, stop).filter((s) => s.question !== null).length;
  return orderWith(question, `${lesson.id}/${id}`, placeOfRight(lesson.id, asked, question.options.length));
}

/** Returns the display order for one of a lesson's recall questions. */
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

/** Cycles through all positions in random order, and reshuffles for each cycle. */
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
