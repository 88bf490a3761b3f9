// Selects the Paxos algorithm by a run's engine. Adapters read every node through the current types, so the compiler checks here that the
// nodes, messages and notes of the released engines fit those types.
import type { Micros, NodeId } from '../../../base/units.ts';
import { usesReleasedAlgorithm } from '../../../core/sim/engines.ts';
import { releasedAlgorithms } from '../../released-algorithms.ts';
import { OFFER_TICKS } from '../algorithm/checkpoint.ts';
import { isMember, mayLead } from '../algorithm/configuration.ts';
import type { NodeInput, PaxosNodeEffect } from '../algorithm/effects.ts';
import { isPhase1Complete, responsiveNodesMask } from '../algorithm/leader.ts';
import { blockingLease, isBoundByLease, leaderLeaseExpiry } from '../algorithm/leases.ts';
import { cloneNode, type LeaderState, type LeaseGranted, type PaxosNode } from '../algorithm/node.ts';
import type { DiskRecord } from '../algorithm/records.ts';
import { recoverNode, replayRecord, type DiskReplayState } from '../algorithm/recovery.ts';
import type { PaxosSettings } from '../algorithm/settings.ts';
import { stepPaxosNode } from '../algorithm/step.ts';

/** Everything that changes a node, and every query whose answer depends on the engine's rules. */
export interface PaxosAlgorithm {
  recover(id: NodeId, settings: PaxosSettings, records: Iterable<DiskRecord>, damage: string | null): PaxosNode;
  replayRecord(replay: DiskReplayState, record: DiskRecord): void;
  step(node: PaxosNode, input: NodeInput, now: Micros): readonly PaxosNodeEffect[];
  clone(node: PaxosNode): PaxosNode;
  isMember(node: PaxosNode): boolean;
  mayLead(node: PaxosNode): boolean;
  isPhase1Complete(node: PaxosNode, leadership: LeaderState): boolean;
  responsiveNodesMask(node: PaxosNode, leadership: LeaderState, now: Micros): number;
  leaderLeaseExpiry(node: PaxosNode, leadership: LeaderState, now: Micros): Micros;
  isBoundByLease(node: PaxosNode, candidate: NodeId, now: Micros): boolean;
  blockingLease(node: PaxosNode, now: Micros): LeaseGranted;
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
  responsiveNodesMask,
  leaderLeaseExpiry,
  isBoundByLease,
  blockingLease,
  offerTicks: OFFER_TICKS,
};

export const paxosAlgorithmOf = ({ engine }: Pick<PaxosSettings, 'engine'>): PaxosAlgorithm =>
  usesReleasedAlgorithm(engine) ? releasedAlgorithms().paxos : CURRENT_ALGORITHM;
