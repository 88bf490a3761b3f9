// Spaced repetition of questions about earlier lessons: missed questions first, then unasked ones, then those answered correctly long ago.
import type { Lesson, Question } from '../model/lesson.ts';
import { recallOrder } from '../model/order.ts';
import type { LessonProgress, Recalled } from '../state/content-items.ts';
import { NOTHING_YET, score } from './progress.ts';

export interface Card {
  /** Storage key of the answer, such as `phantom/0`. */
  readonly key: string;
  readonly lesson: Lesson;
  readonly question: Question;
  /** Option indexes in display order. */
  readonly order: readonly number[];
}

/** Number of other questions asked before a correctly answered question is repeated. */
const REST = 10;

interface Learnt {
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  readonly recalled: Recalled;
}

const cardsOf = (lesson: Lesson): readonly Card[] =>
  (lesson.recall ?? []).map((question, i) => ({ key: `${lesson.id}/${i}`, lesson, question, order: recallOrder(lesson, i) }));

/**
 * Picks up to `maxCards` questions for the end of lesson `after`, from completed lessons and from all prerequisites of `after`. A missed
 * question, or one about a lesson with wrong predictions, is first; a question about a prerequisite is second.
 */
export function dueCards(all: readonly Lesson[], { lessons, recalled }: Learnt, after: Lesson, most: number): readonly Card[] {
  const next = nextNumber(recalled);
  const base = baseOf(all, after);
  const isDone = ({ id }: Lesson): boolean => lessons[id]?.done === true;
  const wrong = ({ lesson }: Card): number => {
    const { right, of } = score(lesson, lessons[lesson.id] ?? NOTHING_YET);
    return of - right;
  };
  const lastAt = ({ key }: Card): number => recalled[key]?.at ?? 0;
  const distance = ({ lesson }: Card): number => base.get(lesson.id) ?? all.length;
  const due = all
    .filter((lesson) => lesson !== after && (base.has(lesson.id) || isDone(lesson)))
    .flatMap(cardsOf)
    .filter(({ key }) => recalled[key]?.right !== true || next - recalled[key].at > REST)
    .sort((a, b) => lastAt(a) - lastAt(b) || wrong(b) - wrong(a) || distance(a) - distance(b));
  const missed = due.filter(({ key }) => recalled[key]?.right === false);
  const weak = due.filter((card) => lastAt(card) === 0 && wrong(card) > 0);
  const [first, ...others] = [...missed, ...weak];
  const built = due.filter((card) => card !== first && base.has(card.lesson.id));
  return [...new Set([...(first === undefined ? [] : [first]), ...built.slice(0, 1), ...others, ...built, ...due])].slice(0, most);
}

/** Maps the ID of each direct or transitive prerequisite to its distance from the lesson. */
function baseOf(all: readonly Lesson[], lesson: Lesson): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  let layer: readonly Lesson[] = [lesson];
  for (let steps = 1; layer.length > 0; steps++) {
    const named = new Set(layer.flatMap(({ buildsOn = [] }) => buildsOn));
    layer = all.filter(({ id }) => named.has(id) && !found.has(id));
    for (const { id } of layer) found.set(id, steps);
  }
  return found;
}

/** Questions whose most recent answer was wrong. */
export const missedCards = (all: readonly Lesson[], recalled: Recalled): readonly Card[] =>
  all.flatMap(cardsOf).filter(({ key }) => recalled[key]?.right === false);

const nextNumber = (recalled: Recalled): number => 1 + Math.max(0, ...Object.values(recalled).map((r) => r.at));

export const withRecalled = (recalled: Recalled, { key }: Card, right: boolean): Recalled => ({
  ...recalled,
  [key]: { right, at: nextNumber(recalled) },
});
