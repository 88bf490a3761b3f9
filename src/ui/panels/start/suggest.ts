// Suggests the user's next action, based on the cluster's state and the run's history. `StatusStrip` renders it as a button.
import { formatAddress, type NodeId } from '../../../base/index.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { protocolUiTextsOf } from '../../../core/sim/protocol-catalog.ts';
import { getActiveMembership } from './describe-status.ts';
import type { CommandId } from '../../state/feature-registry.ts';
import { hasNetworkFault } from '../../../core/view/describe-cluster.ts';

export type SuggestedAction =
  | { readonly kind: 'crash' | 'campaign' | 'restart' | 'free-disk' | 'resume' | 'isolate'; readonly node: NodeId }
  | { readonly kind: 'deliver'; readonly flight: number }
  | { readonly kind: 'heal' | 'hurry' | 'command' | 'disks' | 'cluster' | 'checks' | 'worlds' | 'tip' };

export interface NextActionSuggestion {
  readonly act: SuggestedAction;
  readonly label: string;
  /** One sentence on why the action is worth trying. */
  readonly reason: string;
  readonly keys?: CommandId;
}

type RunHistory = Pick<RunViewModel, 'marks' | 'readOnly' | 'canUndo'>;

export function suggestNextAction(frame: Frame, run: RunHistory, live: boolean): NextActionSuggestion | null {
  if (run.readOnly) return null;
  if (frame.violation !== null) return INSPECT_VIOLATION;
  return suggestRepair(frame) ?? (live ? suggestUntried(frame, run) : suggestForPast(frame));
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
      label: `Deliver ${waiting.label}`,
      reason: `This message is waiting at ${formatAddress(waiting.to)}. You can deliver messages in any order.`,
    };
  // Rules E3, E4: lazy and basic election modes never start on a timeout. Suggest a node that can exceed all promised ballots.
  const electable = members
    .filter((n) => n.status === 'up' && n.witness !== true)
    .reduce<NodeViewModel | undefined>((best, n) => (hasHigherBallot(n, best) ? n : best), undefined);
  const canElect = frame.leader === null && up >= quorum;
  if (canElect && ['lazy', 'basic'].includes(frame.config.election) && frame.config.clients === 0 && electable !== undefined)
    return {
      act: { kind: 'campaign', node: electable.id },
      label: `Start an election on n${electable.id}`,
      reason: protocolUiTextsOf(frame.config).electionHint,
    };
  if (canElect)
    return {
      act: { kind: 'hurry' },
      label: 'Skip to the election',
      reason: 'The first follower to time out starts an election.',
      keys: 'hurry',
    };
  if (hasNetworkFault(frame)) {
    const reason = frame.cuts.length > 0 ? 'Watch the isolated nodes catch up.' : 'Messages of every type arrive again.';
    return { act: { kind: 'heal' }, label: 'Heal the network', reason, keys: 'heal' };
  }
  // Check cluster members first, because a removed node does not need to be restarted.
  const out = [...members, ...frame.nodes].find((n) => n.status === 'crashed' || n.status === 'damaged');
  if (out !== undefined) return suggestRecovery(out);
  const paused = frame.nodes.find((n) => n.status === 'paused');
  if (paused !== undefined)
    return {
      act: { kind: 'resume', node: paused.id },
      label: `Resume n${paused.id}`,
      reason: 'The node handles the messages that arrived during the pause.',
    };
  return null;
}

const hasHigherBallot = ({ ballot: a }: NodeViewModel, best: NodeViewModel | undefined): boolean => {
  const b = best?.ballot ?? null;
  return best === undefined || (a !== null && (b === null || a.round > b.round || (a.round === b.round && a.node > b.node)));
};

function suggestRecovery(node: NodeViewModel): NextActionSuggestion {
  const { id, status, disk } = node;
  if (disk.full === true)
    return {
      act: { kind: 'free-disk', node: id },
      label: `Free n${id}’s disk`,
      reason: 'The node can write again, and recovers from its disk.',
    };
  if (status === 'damaged')
    return {
      act: { kind: 'cluster' },
      label: `Replace n${id}`,
      reason: `The node’s disk cannot be trusted (rule ${protocolUiTextsOf(node).rules.lostDisk}). Replace the node under Members.`,
    };
  return {
    act: { kind: 'restart', node: id },
    label: `Restart n${id}`,
    reason: 'The node recovers its synced records and catches up.',
  };
}

/** For a healthy cluster, suggests the first action that the user has not yet tried in this run. */
function suggestUntried(frame: Frame, run: RunHistory): NextActionSuggestion {
  const t = protocolUiTextsOf(frame.config);
  const { leader } = frame;
  const seen = (kind: RunHistory['marks'][number]['kind']): boolean => run.marks.some((m) => m.kind === kind);
  if (leader !== null && !seen('crash'))
    return {
      act: { kind: 'crash', node: leader.node },
      label: 'Crash the leader',
      reason:
        getActiveMembership(frame).members.length > getActiveMembership(frame).quorum
          ? 'Another node takes over and completes the unfinished entries.'
          : 'The other nodes are not a quorum, so the cluster stalls until the leader restarts.',
      keys: 'crashLeader',
    };
  if (leader !== null && !seen('cut'))
    return {
      act: { kind: 'isolate', node: leader.node },
      label: 'Isolate the leader',
      reason: `The node still acts as the leader, but its new entries cannot be ${t.chosen}.`,
    };
  if (!seen('input') && frame.config.nodeSyncMicros.every((m) => m === null))
    return {
      act: { kind: 'disks' },
      label: 'Slow down a disk',
      reason: 'Nodes reply only after the fsync. See how that affects the commit latency.',
    };
  if (frame.clients.every((c) => c.name !== 'you' || c.sequence === 0))
    return { act: { kind: 'command' }, label: 'Send a command', reason: 'Follow your own command from request to reply.', keys: 'command' };
  return {
    act: { kind: 'worlds' },
    label: 'Open another scenario',
    reason: 'Each scenario starts just before an interesting event.',
    keys: 'worlds',
  };
}

function suggestForPast(frame: Frame): NextActionSuggestion {
  const { leader } = frame;
  if (leader === null)
    return {
      act: { kind: 'tip' },
      label: 'Return to now',
      reason: 'You are viewing the past. An action here starts a new branch.',
      keys: 'tip',
    };
  return {
    act: { kind: 'crash', node: leader.node },
    label: 'Crash the leader here',
    reason: 'This starts a new branch and keeps the original history.',
    keys: 'crashLeader',
  };
}
