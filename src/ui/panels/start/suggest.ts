// Suggests the user's next action, based on the cluster's state and the run's history. `StatusStrip` renders it as a button.
// The actions of the action bar are never suggested.
import { formatAddress, nodeName, type NodeId } from '../../../base/index.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { modeOf, termsOf, protocolHelpOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { getActiveMembership } from './describe-status.ts';
import type { CommandId } from '../../state/feature-registry.ts';
import { hasNetworkFault } from '../../../core/view/describe-cluster.ts';

export type SuggestedAction =
  | { readonly kind: 'campaign' | 'free-disk' | 'resume' | 'isolate'; readonly node: NodeId }
  | { readonly kind: 'deliver'; readonly flight: number }
  | { readonly kind: 'hurry' | 'disks' | 'cluster' | 'checks' | 'worlds' };

export interface NextActionSuggestion {
  readonly act: SuggestedAction;
  readonly label: string;
  /** One sentence on why the action is worth trying. */
  readonly reason: string;
  readonly keys?: CommandId;
}

type RunHistory = Pick<RunViewModel, 'marks' | 'readOnly' | 'oldEngine' | 'canUndo'>;

export function suggestNextAction(frame: Frame, run: RunHistory, live: boolean): NextActionSuggestion | null {
  if (run.readOnly || run.oldEngine !== undefined) return null;
  if (frame.violation?.event === frame.event - 1) return INSPECT_VIOLATION;
  const isHealthy = !hasNetworkFault(frame) && frame.nodes.every(({ status }) => status === 'up');
  return suggestRepair(frame) ?? (live && isHealthy && modeOf(frame.config).hasLeader ? suggestUntried(frame, run) : null);
}

const INSPECT_VIOLATION: NextActionSuggestion = {
  act: { kind: 'checks' },
  label: 'Inspect the violation',
  reason: 'See which invariant is violated, and on which nodes.',
};

/** If the cluster has a fault, suggests watching the consequences and then repairing the fault. */
function suggestRepair(frame: Frame): NextActionSuggestion | null {
  const { members, quorum } = getActiveMembership(frame);
  const up = members.filter((n) => n.status === 'up').length;
  const waiting = frame.flights.find((f) => f.waits !== undefined);
  if (waiting !== undefined)
    return {
      act: { kind: 'deliver', flight: waiting.id },
      label: modeOf(frame.config).hasProposers
        ? `Deliver ${waiting.type} from ${nodeName(waiting.from)} to ${nodeName(waiting.to)}`
        : `Deliver ${waiting.label}`,
      reason: `This message is waiting at ${formatAddress(waiting.to)}. You can deliver messages in any order.`,
    };
  if (!modeOf(frame.config).hasLeader) return null;
  // Rules E3, E4: lazy and basic election modes never start on a timeout. Suggest a node that can exceed all promised ballots.
  const electable = members
    .filter((n) => n.status === 'up' && n.witness !== true)
    .reduce<NodeViewModel | undefined>((best, n) => (hasHigherBallot(n, best) ? n : best), undefined);
  const canElect = frame.leader === null && up >= quorum;
  if (canElect && ['lazy', 'basic'].includes(frame.config.election) && frame.config.clients === 0 && electable !== undefined)
    return {
      act: { kind: 'campaign', node: electable.id },
      label: `Start an election on ${nodeName(electable.id)}`,
      reason: protocolHelpOf(frame.config).electionHint,
    };
  if (canElect)
    return {
      act: { kind: 'hurry' },
      label: 'Skip to the election',
      reason: 'The first follower to time out starts an election.',
      keys: 'hurry',
    };
  // Check cluster members first, because a removed node does not need to be repaired.
  const out = [...members, ...frame.nodes].find((n) => n.status === 'damaged');
  if (out !== undefined) return suggestRecovery(out);
  const paused = frame.nodes.find((n) => n.status === 'paused');
  if (paused !== undefined)
    return {
      act: { kind: 'resume', node: paused.id },
      label: `Resume ${nodeName(paused.id)}`,
      reason: 'The node handles the messages that arrived during the pause.',
    };
  return null;
}

const hasHigherBallot = ({ ballot: a }: NodeViewModel, best: NodeViewModel | undefined): boolean => {
  const b = best?.ballot ?? null;
  return best === undefined || (a !== null && (b === null || a.round > b.round || (a.round === b.round && a.node > b.node)));
};

function suggestRecovery(node: NodeViewModel): NextActionSuggestion {
  const { id, disk } = node;
  if (disk.full === true)
    return {
      act: { kind: 'free-disk', node: id },
      label: `Free ${nodeName(id)}’s disk`,
      reason: 'The node can write again, and recovers from its disk.',
    };
  return {
    act: { kind: 'cluster' },
    label: `Replace ${nodeName(id)}`,
    reason: `The node’s disk cannot be trusted (rule ${termsOf(node).rules.lostDisk}). Replace the node under Members.`,
  };
}

/** For a healthy cluster, suggests the first action that the user has not yet tried in this run. */
function suggestUntried(frame: Frame, run: RunHistory): NextActionSuggestion {
  const t = termsOf(frame.config);
  const { leader } = frame;
  const seen = (kind: RunHistory['marks'][number]['kind']): boolean => run.marks.some((m) => m.kind === kind);
  if (leader !== null && !seen('cut'))
    return {
      act: { kind: 'isolate', node: leader.node },
      label: 'Isolate the leader',
      reason: `The node still acts as the leader, but its new entries cannot be ${t.choose.participle}.`,
    };
  if (!seen('input') && frame.config.nodeSyncMicros.every((m) => m === null))
    return {
      act: { kind: 'disks' },
      label: 'Slow down a disk',
      reason: 'Nodes reply only after the fsync. See how that affects the commit latency.',
    };
  return {
    act: { kind: 'worlds' },
    label: 'Open another scenario',
    reason: 'Each scenario starts just before an interesting event.',
    keys: 'worlds',
  };
}
