// Lists what a question can test. This module loads the templates but not the solvers, so the exam form can import it.
import { paxosTemplates } from './paxos/templates.ts';
import type { QuestionTemplate } from './question-template.ts';
import type { QuestionKind, ByTopic } from './question.ts';
import { RAFT_TEMPLATES } from './raft/templates.ts';
import { countWhere } from './sampling.ts';
import type { ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';
import { perNotation } from '../../../../base/index.ts';

const templatesByProtocol = perNotation((): Readonly<Record<ProtocolName, ByTopic<readonly QuestionTemplate[]>>> => ({
  'multi-paxos': paxosTemplates(),
  raft: RAFT_TEMPLATES,
}));

/** What all variants of a question have in common. */
export interface QuestionRecipe {
  readonly kind: QuestionKind;
  readonly template: QuestionTemplate;
  /** The ID of the misconception whose answer is always an option. */
  readonly target: string;
  /** The IDs of all misconceptions that give a wrong answer. */
  readonly exposed: readonly string[];
}

export const listRecipes = ({ protocol, topic, difficulty }: QuestionKind): QuestionRecipe[] =>
  (templatesByProtocol()[protocol][topic] ?? []).flatMap((template) =>
    (template.recipes[difficulty] ?? []).map((exposed) => ({
      kind: { protocol, topic, difficulty },
      template,
      target: exposed[0]!,
      exposed,
    })),
  );

/** Puts the recipes first whose target the fewest of `questions` have. */
export function sortByUse(recipes: readonly QuestionRecipe[], questions: readonly { readonly target?: string }[]): QuestionRecipe[] {
  const countUses = ({ target }: QuestionRecipe): number => countWhere(questions, (question) => question.target === target);
  return [...recipes].sort((a, b) => countUses(a) - countUses(b));
}

export const beliefOf = ({ template, target }: QuestionRecipe): string => template.misconceptions[target]!.belief;
