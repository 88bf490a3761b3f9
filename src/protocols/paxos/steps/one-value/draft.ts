// A draft is the step that one event would have alone. Consecutive drafts of one group are merged into one step.
import type { NodeId } from '../../../../base/index.ts';
import type { Claim, ClaimKind } from '../../../../core/claims/claim.ts';
import type { EventRecord } from '../../../../core/sim/types.ts';
import type { CommandHistory } from '../../../../core/steps/commands/command-history.ts';
import type { Claims } from '../../../../core/steps/step-context.ts';
import type { Candidacy } from '../../algorithm/node.ts';
import type { MultiPaxos } from '../../simulation/multi-paxos.ts';
import type { RunState } from './state-claims.ts';

export interface EventContext extends RunState {
  readonly record: EventRecord<MultiPaxos>;
  readonly history: CommandHistory;
  /** Each node's Phase 1 before the event. A node discards its promises in the event in which it selects a value. */
  readonly candidacies: ReadonlyMap<NodeId, Candidacy | null>;
  /** The input that has last changed the delivery of the event's message. */
  readonly delivery: 'deliver' | 'delay' | 'duplicate' | 'hold' | undefined;
}

export interface Draft {
  /** What happens. A merged step keeps these claims. */
  readonly actions: Claims;
  /** The resulting state. A merged step has only that of its last draft. */
  readonly state?: Claims;
  readonly group?: string;
  /** Next passes over a detail once another step follows it. A detail does not split a group. */
  readonly isDetail?: boolean;
}

/** Returns one claim for the actions of both, or null if they cannot share a sentence. They belong to one group. */
function mergeClaims(a: Claim, b: Claim): Claim | null {
  const events = [...a.events, ...b.events];
  if (a.kind === 'promises-made' && b.kind === a.kind)
    return { ...b, events, reports: [...a.reports, ...b.reports], messages: [...a.messages, ...b.messages] };
  if (a.kind === 'votes-cast' && b.kind === a.kind)
    return { ...b, events, nodes: [...a.nodes, ...b.nodes], messages: [...a.messages, ...b.messages] };
  if (a.kind === 'decision-learned' && b.kind === a.kind)
    return { ...b, events, learners: [...a.learners, ...b.learners], messages: [...a.messages, ...b.messages] };
  if (a.kind === 'requests-rejected' && b.kind === a.kind) return { ...b, events, rejections: [...a.rejections, ...b.rejections] };
  if (a.kind === 'messages-lost' && b.kind === a.kind) return { ...b, events, losses: [...a.losses, ...b.losses] };
  if (a.kind === 'deliveries-changed' && b.kind === a.kind) return { ...b, events, messages: [...a.messages, ...b.messages] };
  return null;
}

const SENTENCE_ORDER: readonly ClaimKind[] = [
  'requests-rejected',
  'promises-made',
  'votes-cast',
  'decision-learned',
  'broadcast',
  'attempt-ended',
  'messages-lost',
];

/** If the later event `isManual`, its action becomes the headline, so that the caption answers the user's click. */
export function mergeDrafts(earlier: Draft, later: Draft, isManual: boolean): Draft {
  const actions = [...earlier.actions];
  for (const action of later.actions) {
    const i = actions.findIndex(({ kind }) => kind === action.kind);
    const merged = i < 0 ? null : mergeClaims(actions[i]!, action);
    if (merged === null) actions.push(action);
    else actions[i] = merged;
  }
  const rankOf = ({ kind }: Claim): number => (isManual && kind === later.actions[0]!.kind ? -1 : SENTENCE_ORDER.indexOf(kind));
  return { ...later, actions: actions.sort((a, b) => rankOf(a) - rankOf(b)) };
}
