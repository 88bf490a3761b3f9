// A draft is the step that one action would have alone. Consecutive drafts of one group are merged into one step.
import type { Slot } from '../../../../base/index.ts';
import { formatBallot, type Ballot } from '../../../../consensus/index.ts';
import type { RuleFunctionName } from '../../../../consensus/rule-code.ts';
import type { Claim } from '../../../../core/claims/claim.ts';
import type { Claims, StepContext } from '../../../../core/steps/step-context.ts';
import type { PaxosDecision, PaxosDecisionKind, PaxosDecisionOfKind } from '../../algorithm/effects.ts';
import type { MultiPaxos } from '../../simulation/multi-paxos.ts';
import type { RunState } from '../one-value/state-claims.ts';

export interface EventContext extends StepContext<MultiPaxos>, RunState {
  /** The rounds that a step has shown and that their node has not completed, by `roundKey`. Phase 1 has slot 0. */
  readonly openRounds: Map<string, Slot>;
  /** Whether an input has changed the delivery of the event's message. */
  readonly isWatched: boolean;
}

export interface Draft {
  readonly claims: Claims;
  readonly group?: string;
  /** Of the drafts with one topic, only the first becomes a step, and those that set `repeatsTopic`. */
  readonly topic?: string;
  readonly repeatsTopic?: boolean;
  /** The functions whose calls in the event belong to the step. */
  readonly functions?: readonly RuleFunctionName[];
  /** Whether the step's text includes the first of those calls, if it is to this function. */
  readonly quotedFunction?: RuleFunctionName;
  /** The note that reports the action. A wrong call that precedes it gets its step first. */
  readonly note?: PaxosDecision;
}

export const roundKey = (ballot: Ballot, slot: Slot): string => `${formatBallot(ballot)} ${slot}`;

export const notesOf = <K extends PaxosDecisionKind>({ record }: Pick<EventContext, 'record'>, kind: K): PaxosDecisionOfKind<K>[] =>
  record.notes.filter((note): note is PaxosDecisionOfKind<K> => note.kind === kind);

/** Returns one claim for two of the same group, or null if they cannot share a sentence. */
function mergePair(a: Claim, b: Claim): Claim | null {
  const events = [...a.events, ...b.events];
  if (a.kind === 'request-answered' && b.kind === a.kind) return { ...b, events, answers: [...a.answers, ...b.answers] };
  if (a.kind === 'treated-as-chosen' && b.kind === a.kind) return { ...b, events, nodes: [...a.nodes, ...b.nodes] };
  if (a.kind === 'dropped' && b.kind === a.kind) return { ...b, events, messages: [...a.messages, ...b.messages] };
  return a.kind === 'rule-broken-again' && b.kind === a.kind ? a : null;
}

export function mergeClaims(earlier: Claims, later: Claims): Claims {
  const claims = [...earlier];
  for (const claim of later) {
    const i = claims.findIndex(({ kind }) => kind === claim.kind);
    const merged = i < 0 ? null : mergePair(claims[i]!, claim);
    if (merged === null) claims.push(claim);
    else claims[i] = merged;
  }
  return claims;
}
