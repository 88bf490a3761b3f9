// Adapts the Raft implementation in `algorithm/` to the simulator's `Protocol` interface.
import { addIntegerToDigest, type Digest, type Micros, type NodeId, type Slot } from '../../../base/index.ts';
import type { Protocol } from '../../../core/sim/types.ts';
import { clientMessageBytes, ENVELOPE_BYTES, bytesWithEnvelope } from '../../../core/sim/cluster/sizes.ts';
import type { RaftEffect, RaftInput, RaftDecision, RaftTimer } from '../algorithm/effects.ts';
import { isCandidateBehind } from '../algorithm/follower.ts';
import { resendTimeoutMicros } from '../algorithm/leader.ts';
import { raftLeaseExpiry } from '../algorithm/leases.ts';
import { MAX_CATCH_UP_ROUNDS } from '../algorithm/membership.ts';
import type { RaftMessage } from '../algorithm/messages.ts';
import type { RaftRecord } from '../algorithm/records.ts';
import { recoverServer, replayRaftRecord, type RaftReplayState } from '../algorithm/recovery.ts';
import {
  cloneServer,
  isMembershipSettled,
  mayCampaign,
  type FollowerProgress,
  type RaftLeaderState,
  type RaftServer,
} from '../algorithm/server.ts';
import type { RaftSettings } from '../algorithm/settings.ts';
import { stepRaftServer } from '../algorithm/step.ts';

export interface Raft {
  readonly node: RaftServer;
  readonly message: RaftMessage;
  readonly note: RaftDecision;
  readonly record: RaftRecord;
  readonly timer: RaftTimer;
}

declare module '../../../core/sim/protocol/protocol.ts' {
  interface ProtocolTypes {
    readonly raft: Raft;
  }
}

export class RaftProtocol implements Protocol<Raft> {
  readonly name = 'raft';

  recover(id: NodeId, settings: RaftSettings, records: Iterable<RaftRecord>, damage: string | null): RaftServer {
    return raftAlgorithmOf(settings).recover(id, settings, records, damage);
  }

  step(server: RaftServer, input: RaftInput, now: Micros): readonly RaftEffect[] {
    return raftAlgorithmOf(server.settings).step(server, input, now);
  }

  clone(server: RaftServer): RaftServer {
    return raftAlgorithmOf(server.settings).clone(server);
  }

  reign(server: RaftServer): number {
    return server.role === 'leader' ? server.term : 0;
  }

  membersBy(server: RaftServer): { readonly members: readonly NodeId[]; readonly slot: Slot } {
    const { members, index } = server.log.configurationAt(server.commitIndex);
    return { members, slot: index };
  }

  mixNode(d: Digest, server: RaftServer): void {
    addIntegerToDigest(d, server.term * 128 + server.votedFor);
    addIntegerToDigest(d, server.log.last() * 65_536 + server.commitIndex);
    addIntegerToDigest(d, server.machine.digest());
  }

  messageBytes(m: RaftMessage): number {
    if (m.type === 'AppendEntries') return bytesWithEnvelope(m.entries);
    if (m.type === 'InstallSnapshot') return ENVELOPE_BYTES + m.snapshot.bytes;
    return m.type === 'Request' || m.type === 'Reply' ? clientMessageBytes(m) : ENVELOPE_BYTES;
  }

  recordBytes(r: RaftRecord): number {
    if (r.type === 'snapshot') return ENVELOPE_BYTES + r.snapshot.bytes;
    return r.type === 'append' ? bytesWithEnvelope([r]) : ENVELOPE_BYTES;
  }

  isOwnCheckpoint(m: RaftMessage): boolean {
    return m.type === 'SnapshotSaved';
  }

  checkpointIn(r: RaftRecord): Slot {
    return r.type === 'snapshot' ? r.snapshot.index : 0;
  }

  // A snapshot supersedes entries up to its index, older snapshots, and term records (it includes the term and vote).
  isCovered(r: RaftRecord, index: Slot): boolean {
    return r.type === 'append' ? r.index <= index : r.type !== 'identity';
  }
}

export const RAFT = new RaftProtocol();

/** Everything that changes a server, and every query whose answer depends on the engine's rules. */
export interface RaftAlgorithm {
  recover(id: NodeId, settings: RaftSettings, records: Iterable<RaftRecord>, damage: string | null): RaftServer;
  replayRecord(replay: RaftReplayState, record: RaftRecord): void;
  step(server: RaftServer, input: RaftInput, now: Micros): readonly RaftEffect[];
  clone(server: RaftServer): RaftServer;
  mayCampaign(server: RaftServer): boolean;
  isCandidateBehind(server: RaftServer, request: Extract<RaftMessage, { type: 'RequestVote' }>): boolean;
  isMembershipSettled(server: RaftServer, leadership: RaftLeaderState): boolean;
  leaseExpiry(server: RaftServer, leadership: RaftLeaderState, now: Micros): Micros;
  resendTimeoutMicros(server: RaftServer, follower: FollowerProgress): Micros;
  readonly maxCatchUpRounds: number;
}

const CURRENT_ALGORITHM: RaftAlgorithm = {
  recover: recoverServer,
  replayRecord: replayRaftRecord,
  step: stepRaftServer,
  clone: cloneServer,
  mayCampaign,
  isCandidateBehind,
  isMembershipSettled,
  leaseExpiry: raftLeaseExpiry,
  resendTimeoutMicros,
  maxCatchUpRounds: MAX_CATCH_UP_ROUNDS,
};

/** The algorithms that replace the current one in runs of earlier engines, by engine version. `old-runs` adds them. */
export const OLD_RAFT_ALGORITHMS = new Map<number, RaftAlgorithm>();

export const raftAlgorithmOf = ({ engine }: Pick<RaftSettings, 'engine'>): RaftAlgorithm =>
  OLD_RAFT_ALGORITHMS.get(engine) ?? CURRENT_ALGORITHM;
