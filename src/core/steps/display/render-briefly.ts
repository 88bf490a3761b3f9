// Keeps a step's explanation short enough to read beside the board.
import { rowOf, type CoreClaim, type RunVocabulary } from '../../claims/claim.ts';
import type { StepContent } from '../../view/board/step.ts';
import type { Claims, StepContext } from '../step-context.ts';
import { renderStep } from './render-step.ts';
import { roleTraitsOf } from '../../claims/claim-roles.ts';

/** A general statement waits for a later step if it would make the explanation longer than this. */
const MAX_SENTENCES_WITH_IDEA = 2;
/** A longer explanation leaves its details to the board. */
const MAX_SENTENCES = 3;

/** A general statement that does not fit returns to `memory`. */
export function renderBriefly(claims: Claims, t: RunVocabulary, memory: StepContext['memory']): StepContent {
  const content = renderStep(claims, t);
  const idea = content.sentences.length > MAX_SENTENCES_WITH_IDEA ? claims.findLast((c) => c.kind === 'idea') : undefined;
  if (idea !== undefined) {
    memory.returnIdea(idea.name);
    const others = claims.filter((c) => c !== idea);
    return renderBriefly(others, t, memory);
  }
  const isOmissible = (c: CoreClaim, i: number): boolean =>
    i > 0 && c.isImplied !== true && roleTraitsOf(rowOf(c, t)).importance === 'minor';
  const detail = content.sentences.length > MAX_SENTENCES ? claims.findLast(isOmissible) : undefined;
  if (detail === undefined) return content;
  const shortened = claims.map((c): CoreClaim => (c === detail ? { ...c, isImplied: true } : c));
  return renderBriefly(shortened, t, memory);
}
