// Adapts the Multi-Paxos implementation in `algorithm/` to the simulator's `Protocol` interface.
import { addIntegerToDigest, type Digest, type Micros, type NodeId, type Slot } from '../../../base/index.ts';
import type { Protocol } from '../../../core/sim/types.ts';
import { clientMessageBytes, entryBytes, bytesWithEnvelope, ENVELOPE_BYTES } from '../../../core/sim/cluster/sizes.ts';
import type { Configuration } from '../../../consensus/index.ts';
import { OFFER_TICKS } from '../algorithm/checkpoint.ts';
import { hasUnappliedConfiguration, isMember, isRemoved, mayLead, newestConfiguration } from '../algorithm/configuration.ts';
import type { PaxosNodeEffect, NodeInput, PaxosDecision, TimerName } from '../algorithm/effects.ts';
import { blockingLease, isBoundByLease, leaderLeaseExpiry } from '../algorithm/extensions/leases.ts';
import { isFollowerLeaseUsable } from '../algorithm/extensions/reads.ts';
import { isPhase1Complete } from '../algorithm/leader.ts';
import { areNewMembersResponsive } from '../algorithm/membership.ts';
import type { Message } from '../algorithm/messages.ts';
import { cloneNode, type LeaderState, type LeaseGranted, type MembershipChange, type PaxosNode } from '../algorithm/node.ts';
import type { DiskRecord } from '../algorithm/records.ts';
import { recoverNode, replayRecord, type DiskReplayState } from '../algorithm/recovery.ts';
import type { PaxosSettings } from '../algorithm/settings.ts';
import { stepPaxosNode } from '../algorithm/step.ts';

export interface MultiPaxos {
  readonly node: PaxosNode;
  readonly message: Message;
  readonly note: PaxosDecision;
  readonly record: DiskRecord;
  readonly timer: TimerName;
}

declare module '../../../core/sim/protocol/protocol.ts' {
  interface ProtocolTypes {
    readonly multiPaxos: MultiPaxos;
  }
}

/** Multi-Paxos implementation of `Protocol`. It is a class because worlds are serialized, and plain functions cannot be. */
export class MultiPaxosProtocol implements Protocol<MultiPaxos> {
  readonly name = 'multi-paxos';

  recover(id: NodeId, settings: PaxosSettings, records: Iterable<DiskRecord>, damage: string | null): PaxosNode {
    return paxosAlgorithmOf(settings).recover(id, settings, records, damage);
  }

  step(node: PaxosNode, input: NodeInput, now: Micros): readonly PaxosNodeEffect[] {
    return paxosAlgorithmOf(node.settings).step(node, input, now);
  }

  clone(node: PaxosNode): PaxosNode {
    return paxosAlgorithmOf(node.settings).clone(node);
  }

  reign(node: PaxosNode): number {
    return node.role === 'leader' ? node.ballot.round : 0;
  }

  membersBy(node: PaxosNode): Configuration {
    return newestConfiguration(node);
  }

  // Changing this hash changes every digest in the golden test files.
  mixNode(d: Digest, node: PaxosNode): void {
    addIntegerToDigest(d, node.promised.round * 128 + node.promised.node);
    addIntegerToDigest(d, node.log.last() * 65_536 + node.commitIndex);
    addIntegerToDigest(d, node.machine.digest());
  }

  messageBytes(m: Message): number {
    if (m.type === 'Accept') return ENVELOPE_BYTES + entryBytes(m.entry);
    if (m.type === 'Promise') return bytesWithEnvelope(m.votes);
    if (m.type === 'CatchUpReply') return m.entries.reduce((sum, e) => sum + entryBytes(e), ENVELOPE_BYTES);
    if (m.type === 'InstallCheckpoint') return ENVELOPE_BYTES + m.checkpoint.bytes;
    return m.type === 'Request' || m.type === 'Reply' ? clientMessageBytes(m) : ENVELOPE_BYTES;
  }

  recordBytes(r: DiskRecord): number {
    if (r.type === 'checkpoint') return ENVELOPE_BYTES + r.checkpoint.bytes;
    return r.type === 'vote' || r.type === 'learned' ? ENVELOPE_BYTES + entryBytes(r.entry) : ENVELOPE_BYTES;
  }

  isOwnCheckpoint(message: Message): boolean {
    return message.type === 'CheckpointSaved';
  }

  checkpointIn(record: DiskRecord): Slot {
    return record.type === 'checkpoint' ? record.checkpoint.index : 0;
  }

  // A checkpoint supersedes votes and learned entries up to its index, older checkpoints, and promises (it includes the promise).
  isCovered(record: DiskRecord, index: Slot): boolean {
    return record.type === 'vote' || record.type === 'learned' ? record.slot <= index : record.type !== 'identity';
  }
}

export const MULTI_PAXOS = new MultiPaxosProtocol();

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

/** The algorithms that replace the current one in runs of earlier engines, by engine version. `old-runs` adds them. */
export const OLD_PAXOS_ALGORITHMS = new Map<number, PaxosAlgorithm>();

export const paxosAlgorithmOf = ({ engine }: Pick<PaxosSettings, 'engine'>): PaxosAlgorithm =>
  OLD_PAXOS_ALGORITHMS.get(engine) ?? CURRENT_ALGORITHM;
