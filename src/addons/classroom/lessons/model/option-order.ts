// The order in which the player and every export show a question's options. It depends on nothing outside the question.
import { makeRandomStream, nextUint32 } from '../../../../base/index.ts';
import { inlineToPlainText } from '../../../../core/markdown/markup.ts';
import type { LessonAnswerOption, LessonQuestion } from './lesson.ts';

/** The values of the `Option order` field. The written order is the default, because an option may refer to the ones above it. */
export const OPTION_ORDERS = ['as written', 'shuffled'] as const;

/** Changing the seed changes the key of every printed handout with shuffled options. */
const SEED = 96;

/**
 * Returns indexes into `options`. Shuffled options are sorted by a hash of their text, so that their order is independent of the written
 * order, of which option is right, and of the wording of the question and the explanations.
 */
export function optionDisplayOrder({ options, isShuffled }: LessonQuestion): readonly number[] {
  const indexes = options.map((_, i) => i);
  if (isShuffled !== true) return indexes;
  const ranks = options.map(({ text }) => nextUint32(makeRandomStream(SEED, inlineToPlainText(text))));
  return indexes.sort((a, b) => ranks[a]! - ranks[b]!);
}

export const listDisplayedOptions = (question: LessonQuestion): readonly LessonAnswerOption[] =>
  optionDisplayOrder(question).map((i) => question.options[i]!);

/** With fewer questions, right options often share a position by chance. */
const MIN_QUESTIONS_FOR_PATTERN = 3;

/** Whether the author has written the right option first in every question, so that the written order gives the answers away. */
export const isRightOptionAlwaysFirst = (questions: readonly Pick<LessonQuestion, 'options'>[]): boolean =>
  questions.length >= MIN_QUESTIONS_FOR_PATTERN && questions.every(({ options }) => options[0]?.right === true);
