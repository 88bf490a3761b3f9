// Spaced repetition of questions about earlier lessons: missed questions first, then unasked ones, then those answered correctly long ago.
import type { Lesson, LessonQuestion } from '../model/lesson.ts';
import type { LessonProgress, RecallQuizResults } from '../../../../ui/state/content/content-items.ts';
import { countWrongAnswers, EMPTY_LESSON_PROGRESS } from './progress.ts';

export interface ReviewQuestionCard {
  /** Storage key of the student's answer: the lesson ID and question index, such as `phantom/0`. */
  readonly key: string;
  readonly lesson: Lesson;
  readonly question: LessonQuestion;
}

/** Number of other questions asked before a correctly answered question is repeated. */
const REPEAT_INTERVAL = 10;

interface LearningHistory {
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  readonly recalled: RecallQuizResults;
}

const cardsOf = (lesson: Lesson): readonly ReviewQuestionCard[] =>
  (lesson.reviewQuestions ?? []).map((question, i) => ({ key: `${lesson.id}/${i}`, lesson, question }));

/**
 * Picks up to `maxCards` questions for the end of lesson `after`, from completed lessons and from all prerequisites of `after`. A missed
 * question, or one about a lesson with wrong predictions, is first; a question about a prerequisite is second.
 */
export function selectReviewQuestions(
  all: readonly Lesson[],
  { lessons, recalled }: LearningHistory,
  after: Lesson,
  maxCards: number,
): readonly ReviewQuestionCard[] {
  const next = nextNumber(recalled);
  const prerequisites = findPrerequisites(all, after);
  const isDone = ({ id }: Lesson): boolean => lessons[id]?.done === true;
  const wrong = ({ lesson }: ReviewQuestionCard): number => countWrongAnswers(lesson, lessons[lesson.id] ?? EMPTY_LESSON_PROGRESS);
  const lastAt = ({ key }: ReviewQuestionCard): number => recalled[key]?.at ?? 0;
  const distance = ({ lesson }: ReviewQuestionCard): number => prerequisites.get(lesson.id) ?? all.length;
  const due = all
    .filter((lesson) => lesson !== after && (prerequisites.has(lesson.id) || isDone(lesson)))
    .flatMap(cardsOf)
    .filter(({ key }) => recalled[key]?.right !== true || next - recalled[key].at > REPEAT_INTERVAL)
    .sort((a, b) => lastAt(a) - lastAt(b) || wrong(b) - wrong(a) || distance(a) - distance(b));
  const missed = due.filter(({ key }) => recalled[key]?.right === false);
  const weak = due.filter((card) => lastAt(card) === 0 && wrong(card) > 0);
  const [first, ...others] = [...missed, ...weak];
  const prerequisiteCards = due.filter((card) => card !== first && prerequisites.has(card.lesson.id));
  return [
    ...new Set([...(first === undefined ? [] : [first]), ...prerequisiteCards.slice(0, 1), ...others, ...prerequisiteCards, ...due]),
  ].slice(0, maxCards);
}

/** Maps the ID of each direct or transitive prerequisite to its distance from the lesson. */
function findPrerequisites(all: readonly Lesson[], lesson: Lesson): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  let layer: readonly Lesson[] = [lesson];
  for (let steps = 1; layer.length > 0; steps++) {
    const named = new Set(layer.flatMap(({ buildsOn = [] }) => buildsOn));
    layer = all.filter(({ id }) => named.has(id) && !found.has(id));
    for (const { id } of layer) found.set(id, steps);
  }
  return found;
}

export const findMissedReviewQuestions = (all: readonly Lesson[], recalled: RecallQuizResults): readonly ReviewQuestionCard[] =>
  all.flatMap(cardsOf).filter(({ key }) => recalled[key]?.right === false);

const nextNumber = (recalled: RecallQuizResults): number => 1 + Math.max(0, ...Object.values(recalled).map((r) => r.at));

export const nextReviewResult = (recalled: RecallQuizResults, right: boolean): RecallQuizResults[string] => ({
  right,
  at: nextNumber(recalled),
});
