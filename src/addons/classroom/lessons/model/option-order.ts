// The order in which the player and every export show a question's options. It depends on nothing outside the question.
import { makeRandomStream, nextUint32 } from '../../../../base/index.ts';
import { inlineToPlainText } from '../../../../core/markdown/markup.ts';
import type { LessonAnswerOption, LessonQuestion } from './lesson.ts';

/** The values of the `Option order` field. Shuffling is the default, because authors often write the right option first. */
export const OPTION_ORDERS = ['as written', 'shuffled'] as const;

/** Changing the seed changes the key of every printed handout with shuffled options. */
const SEED = 96;

/**
 * Returns indexes into `options`. Shuffled options are sorted by a hash of their text, so that their order is independent of the written
 * order, of which option is right, and of the wording of the question and the explanations.
 */
export function optionDisplayOrder({ options, keepsOrder }: LessonQuestion): readonly number[] {
  const indexes = options.map((_, i) => i);
  if (keepsOrder === true) return indexes;
  const ranks = options.map(({ text }) => nextUint32(makeRandomStream(SEED, inlineToPlainText(text))));
  return indexes.sort((a, b) => ranks[a]! - ranks[b]!);
}

export const listDisplayedOptions = (question: LessonQuestion): readonly LessonAnswerOption[] =>
  optionDisplayOrder(question).map((i) => question.options[i]!);
