// Selects the Raft algorithm by a run's engine. Adapters read every node through the current types, so the compiler checks here that the
// nodes, messages and notes of the released engines fit those types.
import type { Micros, NodeId } from '../../../base/units.ts';
import { usesReleasedAlgorithm } from '../../../core/sim/engines.ts';
import { releasedAlgorithms } from '../../released-algorithms.ts';
import type { RaftEffect, RaftInput } from '../algorithm/effects.ts';
import { isCandidateBehind } from '../algorithm/follower.ts';
import { resendTimeoutMicros } from '../algorithm/leader.ts';
import { raftLeaseExpiry } from '../algorithm/leases.ts';
import { MAX_CATCH_UP_ROUNDS } from '../algorithm/membership.ts';
import type { RaftMessage } from '../algorithm/messages.ts';
import type { RaftRecord } from '../algorithm/records.ts';
import { recoverServer, replayRaftRecord, type beginRaftReplay } from '../algorithm/recovery.ts';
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

/** Everything that changes a server, and every query whose answer depends on the engine's rules. */
export interface RaftAlgorithm {
  recover(id: NodeId, settings: RaftSettings, records: Iterable<RaftRecord>, damage: string | null): RaftServer;
  replayRecord(replay: ReturnType<typeof beginRaftReplay>, record: RaftRecord): void;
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

export const raftAlgorithmOf = ({ engine }: Pick<RaftSettings, 'engine'>): RaftAlgorithm =>
  usesReleasedAlgorithm(engine) ? releasedAlgorithms().raft : CURRENT_ALGORITHM;
