// Released JSON has two kinds of claim for most actions: one with the built-in reason, and one for rule code. Episodes, general
// explanations and "Why?" read both as the same action.
import type { NodeId } from '../../../../base/index.ts';
import { NO_BALLOT, ONE_VALUE_SLOT, type Ballot } from '../../../../consensus/index.ts';
import type { Claim } from '../../../../core/claims/claim.ts';
import type { SlotEntry } from '../../../../core/claims/parts.ts';

type AnswerType = 'promise' | 'vote' | 'reject' | 'no-reply';

export type ActionType = AnswerType | 'start' | 'end-phase-1' | 'propose' | 'abandon' | 'choose' | 'learn' | 'apply';

export interface Action {
  readonly type: ActionType;
  /** Null for a choice, which no single node makes. */
  readonly node: NodeId | null;
  /** `NO_BALLOT` if the claim names none. */
  readonly ballot: Ballot;
  readonly entries: readonly SlotEntry[];
}

const ANSWER_TYPES = { Promise: 'promise', Accepted: 'vote', Reject: 'reject' } as const;

export const isAnswer = ({ type }: Action): boolean => type === 'promise' || type === 'vote' || type === 'reject' || type === 'no-reply';

function entriesOf(claim: Claim): readonly SlotEntry[] {
  if (claim.kind === 'request-answered') return claim.proposal === null ? [] : [claim.proposal];
  if (claim.kind === 'entry-chosen') return [claim];
  if ('entries' in claim) return claim.entries;
  return 'entry' in claim && claim.entry !== null ? [{ slot: ONE_VALUE_SLOT, entry: claim.entry }] : [];
}

/** Returns one action for each node that acts in the claim. */
export function actionsOf(claim: Claim): Action[] {
  const ballot = ('ballot' in claim ? claim.ballot : null) ?? NO_BALLOT;
  const action = (type: ActionType, node: NodeId | null): Action => ({ type, node, ballot, entries: entriesOf(claim) });
  switch (claim.kind) {
    case 'attempt':
    case 'ballot-started':
      return [action('start', claim.node)];
    case 'phase-1-ended':
      return [action('end-phase-1', claim.node)];
    case 'value-selected':
    case 'entries-proposed':
      return [action('propose', claim.node)];
    case 'attempt-ended':
    case 'ballot-abandoned':
      return [action('abandon', claim.node)];
    case 'promises-made':
      return claim.reports.map(({ node }) => action('promise', node));
    case 'votes-cast':
      return claim.nodes.map((node) => action('vote', node));
    case 'requests-rejected':
      return claim.rejections.map(({ message }) => action('reject', message.to));
    case 'request-answered':
      return claim.answers.map(({ reply, message }) => action(reply === null ? 'no-reply' : ANSWER_TYPES[reply], message.to));
    case 'value-chosen':
    case 'entry-chosen':
      return [action('choose', null)];
    case 'decision-learned':
      return claim.learners.map(({ node }) => action('learn', node));
    case 'treated-as-chosen':
      return claim.nodes.map((node) => action('learn', node));
    case 'entries-applied':
      return [action('apply', claim.node)];
    default:
      return [];
  }
}
