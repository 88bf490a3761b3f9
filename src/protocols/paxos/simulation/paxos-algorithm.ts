// Selects the Paxos algorithm by a run's engine. Adapters read every node through the current types, so the compiler checks here that the
// nodes, messages and notes of the released engines fit those types.
import type { Micros, NodeId } from '../../../base/units.ts';
import { usesReleasedAlgorithm } from '../../../core/sim/engines.ts';
import { releasedAlgorithms } from '../../released-algorithms.ts';
import { OFFER_TICKS } from '../algorithm/checkpoint.ts';
import { hasUnappliedConfiguration, isMember, isRemoved, mayLead } from '../algorithm/configuration.ts';
import type { NodeInput, PaxosNodeEffect } from '../algorithm/effects.ts';
import { isFollowerLeaseUsable } from '../algorithm/extensions/reads.ts';
import { isPhase1Complete } from '../algorithm/leader.ts';
import { areNewMembersResponsive } from '../algorithm/membership.ts';
import { blockingLease, isBoundByLease, leaderLeaseExpiry } from '../algorithm/extensions/leases.ts';
import { cloneNode, type LeaderState, type LeaseGranted, type MembershipChange, type PaxosNode } from '../algorithm/node.ts';
import type { DiskRecord } from '../algorithm/records.ts';
import { recoverNode, replayRecord, type DiskReplayState } from '../algorithm/recovery.ts';
import type { PaxosSettings } from '../algorithm/settings.ts';
import { stepPaxosNode } from '../algorithm/step.ts';

/** Everything that changes a node, and every query whose answer depends on the engine's rules. */
export interface PaxosAlgorithm<Node = PaxosNode, Leader = LeaderState, Change = MembershipChange> {
  recover(id: NodeId, settings: PaxosSettings, records: Iterable<DiskRecord>, damage: string | null): Node;
  replayRecord(replay: DiskReplayState, record: DiskRecord): void;
  step(node: Node, input: NodeInput, now: Micros): readonly PaxosNodeEffect[];
  clone(node: Node): Node;
  isMember(node: Node): boolean;
  mayLead(node: Node): boolean;
  isPhase1Complete(node: Node, leadership: Leader): boolean;
  /** Whether a node that is not a member knows that it has been removed. */
  knowsRemoval(node: Node): boolean;
  hasUnappliedConfiguration(node: Node, leadership: Leader): boolean;
  areNewMembersResponsive(node: Node, leadership: Leader, change: Change, now: Micros): boolean;
  /** Whether the leader holds back commands for a stop-the-world change. */
  holdsBackCommands(leadership: Leader): boolean;
  leaderLeaseExpiry(node: Node, leadership: Leader, now: Micros): Micros;
  /** Whether the node may use its follower lease, unless that has expired. */
  isFollowerLeaseUsable(node: Node): boolean;
  isBoundByLease(node: Node, candidate: NodeId, now: Micros): boolean;
  blockingLease(node: Node, now: Micros): LeaseGranted;
  /** The number of resend intervals before a node sends the same checkpoint again. */
  readonly offerTicks: number;
}

const CURRENT_ALGORITHM: PaxosAlgorithm = {
  recover: recoverNode,
  replayRecord,
  step: stepPaxosNode,
  clone: cloneNode,
  isMember,
  mayLead,
  isPhase1Complete,
  knowsRemoval: (node) => isRemoved(node, node.id),
  hasUnappliedConfiguration,
  areNewMembersResponsive,
  holdsBackCommands: (leadership) => leadership.resumeSlot !== null,
  leaderLeaseExpiry,
  isFollowerLeaseUsable,
  isBoundByLease,
  blockingLease,
  offerTicks: OFFER_TICKS,
};

// The fields that the nodes of every engine have. Adapters must read the others through `PaxosAlgorithm`.
type SharedChange = Omit<MembershipChange, 'round'>;
type SharedLeader = Omit<LeaderState, 'change' | 'resumeSlot'> & { change: SharedChange | null };
type SharedNode = Omit<PaxosNode, 'leadership'> & { leadership: SharedLeader | null };

export function paxosAlgorithmOf({ engine }: Pick<PaxosSettings, 'engine'>): PaxosAlgorithm {
  if (!usesReleasedAlgorithm(engine)) return CURRENT_ALGORITHM;
  const released: PaxosAlgorithm<SharedNode, SharedLeader, SharedChange> = releasedAlgorithms().paxos;
  return released as PaxosAlgorithm;
}
