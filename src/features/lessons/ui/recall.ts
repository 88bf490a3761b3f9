// Which questions about earlier lessons are asked next: what was missed, what has not been asked, then what was right long ago. Plain data.
import type { Lesson, Question } from '../model/lesson.ts';
import { recallOrder } from '../model/order.ts';
import type { LessonProgress, Recalled } from '../state/content-items.ts';
import { NOTHING_YET, score } from './progress.ts';

export interface Card {
  /** `phantom/0`: under which its answer is kept. */
  readonly key: string;
  readonly lesson: Lesson;
  readonly question: Question;
  /** Its options by their index, in the order shown. */
  readonly order: readonly number[];
}

/** So many other questions come before one is asked again that was right. */
const REST = 10;

interface Learnt {
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  readonly recalled: Recalled;
}

const cardsOf = (lesson: Lesson): readonly Card[] =>
  (lesson.recall ?? []).map((question, i) => ({ key: `${lesson.id}/${i}`, lesson, question, order: recallOrder(lesson, i) }));

/**
 * At most `most` questions for the end of `after`: about lessons that are done, and about all that `after` builds on, done or not. First comes one
 * that was missed, or one about a lesson with wrong predictions; then one about what `after` builds on.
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

/** The lessons that it builds on, and those that these build on: each by its id, with the steps to it. */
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

/** Those whose last answer was wrong. */
export const missedCards = (all: readonly Lesson[], recalled: Recalled): readonly Card[] =>
  all.flatMap(cardsOf).filter(({ key }) => recalled[key]?.right === false);

const nextNumber = (recalled: Recalled): number => 1 + Math.max(0, ...Object.values(recalled).map((r) => r.at));

export const withRecalled = (recalled: Recalled, { key }: Card, right: boolean): Recalled => ({
  ...recalled,
  [key]: { right, at: nextNumber(recalled) },
});
