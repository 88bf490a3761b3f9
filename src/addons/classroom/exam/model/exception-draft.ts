// The parts that the “Which is impossible?” templates of both protocols share. Their distractors are the possible states.
import { itemsIn, type DraftItem, type QuestionDraft } from './question-template.ts';

/** Returns the options of a draft. The draft is discarded unless the solver agrees that only `impossible` is impossible. */
export function draftExceptionOptions<Option, Distractor extends Option, Id extends string>(
  impossible: Option,
  distractors: readonly Distractor[],
  toItem: (option: Option) => DraftItem,
  misconceptionOf: (distractor: Distractor) => Id | null,
): Omit<QuestionDraft<Id>, 'setup' | 'table' | 'prompt'> {
  const items = [impossible, ...distractors].map(toItem);
  const mistakes: Partial<Record<Id, number>> = {};
  for (const [index, id] of distractors.map(misconceptionOf).entries()) if (id !== null) mistakes[id] ??= 1 << (index + 1);
  return { items, mistakes, formatAnswer: (answer) => itemsIn(items, answer)[0]!.label, isUnambiguous: (answer) => answer === 1 };
}
