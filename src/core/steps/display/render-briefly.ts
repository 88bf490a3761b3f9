// Keeps a step's explanation short enough to read beside the board.
import type { Claim } from '../../claims/claim.ts';
import type { Vocabulary } from '../../claims/parts.ts';
import type { StepContent } from '../../view/board/step.ts';
import type { Claims, StepContext } from '../step-context.ts';
import { renderStep } from './render-step.ts';

/** A general statement waits for a later step if it would make the explanation longer than this. */
const MAX_SENTENCES_WITH_IDEA = 2;
/** A longer explanation leaves its details to the board. */
const MAX_SENTENCES = 3;
const DETAILS: ReadonlySet<Claim['kind']> = new Set([
  'acknowledged',
  'applied',
  'not-awaited',
  'connected',
  'reach',
  'behind',
  'records-kept',
  'still-chosen',
  'copies-under-way',
  'election-unsent',
  'promise-unheard',
  'leader-unheard',
  'battery-outcome',
  'checkpoints-loaded',
  'checkpoint-interrupted',
  'truncated-records-lost',
  'unfinished',
  'was-queued',
  'not-current',
  'agreed',
  'timeout-too-short',
  'slow-link',
  'remote-quorum',
  'quorum-sizes',
  'one-way-cut',
  'torn-record',
  'witness',
]);

/** A general statement that does not fit returns to `memory`. */
export function renderBriefly(claims: Claims, t: Vocabulary, memory: StepContext['memory']): StepContent {
  const content = renderStep(claims, t);
  const idea = content.sentences.length > MAX_SENTENCES_WITH_IDEA ? claims.findLast((c) => c.kind === 'idea') : undefined;
  if (idea !== undefined) {
    memory.returnIdea(idea.name);
    const others = claims.filter((c) => c !== idea);
    return renderBriefly(others, t, memory);
  }
  const detail =
    content.sentences.length > MAX_SENTENCES ? claims.findLast((c, i) => i > 0 && DETAILS.has(c.kind) && c.isImplied !== true) : undefined;
  if (detail === undefined) return content;
  const shortened = claims.map((c): Claim => (c === detail ? { ...c, isImplied: true } : c));
  return renderBriefly(shortened, t, memory);
}
