// The node algorithms of engines 3 to 5. Saved runs replay on this code, so its behavior must never change. Rule numbers refer to the
// specifications of release 1549b79.
import type { Micros } from '../base/units.ts';
import { sameBallot } from '../consensus/ballot.ts';
import type {
  LeaderState as CurrentLeader,
  MembershipChange as CurrentChange,
  PaxosNode as CurrentNode,
} from '../protocols/paxos/algorithm/node.ts';
import type { PaxosAlgorithm } from '../protocols/paxos/simulation/multi-paxos.ts';
import type { RaftAlgorithm } from '../protocols/raft/simulation/raft.ts';
import { OFFER_TICKS } from './paxos/checkpoint.ts';
import { isMember, isQuorum, mayLead } from './paxos/configuration.ts';
import type { NodeInput } from './paxos/effects.ts';
import { isPhase1Complete, responsiveNodesMask } from './paxos/leader.ts';
import { blockingLease, isBoundByLease, leaderLeaseExpiry } from './paxos/leases.ts';
import { cloneNode, type LeaderState, type MembershipChange, type PaxosNode } from './paxos/node.ts';
import { recoverNode, replayRecord } from './paxos/recovery.ts';
import { stepEngine3 } from './paxos/engine-3.ts';
import { stepPaxosNode } from './paxos/step.ts';
import { isCandidateBehind } from './raft/election.ts';
import { resendTimeoutMicros } from './raft/leader.ts';
import { raftLeaseExpiry } from './raft/leases.ts';
import { MAX_CATCH_UP_ROUNDS } from './raft/membership.ts';
import { recoverServer, replayRaftRecord } from './raft/recovery.ts';
import { cloneServer, isMembershipSettled, mayCampaign } from './raft/server.ts';
import { stepRaftServer } from './raft/step.ts';
import { isEngine3 } from './versions.ts';

const paxos = {
  recover: recoverNode,
  replayRecord,
  step: (node: PaxosNode, input: NodeInput, now: Micros) => (isEngine3(node) ? stepEngine3 : stepPaxosNode)(node, input, now),
  clone: cloneNode,
  isMember,
  mayLead,
  isPhase1Complete,
  knowsRemoval: (node: PaxosNode): boolean => node.retired.includes(node.id) || node.removedBy > 0,
  hasUnappliedConfiguration: (node: PaxosNode, l: LeaderState): boolean => [...l.unapplied.keys()].some((slot) => slot > node.appliedIndex),
  areNewMembersResponsive: (node: PaxosNode, l: LeaderState, change: MembershipChange, now: Micros): boolean =>
    isQuorum(node, change, responsiveNodesMask(node, l, now), 'both'),
  holdsBackCommands: (l: LeaderState): boolean => l.change?.draining === true,
  leaderLeaseExpiry,
  isFollowerLeaseUsable: (node: PaxosNode): boolean => sameBallot(node.followerLease.ballot, node.promised),
  isBoundByLease,
  blockingLease,
  offerTicks: OFFER_TICKS,
};

// Adapters read every node through the current types, so the compiler checks here that the old nodes, messages and notes fit them. These are
// the fields that the nodes of every engine have. Adapters read the others through `PaxosAlgorithm`.
type SharedChange = Omit<CurrentChange, 'round'>;
type SharedLeader = Omit<CurrentLeader, 'change' | 'resumeSlot'> & { change: SharedChange | null };
type SharedNode = Omit<CurrentNode, 'leadership' | 'settings'> & { leadership: SharedLeader | null };

const checkedPaxos: PaxosAlgorithm<SharedNode, SharedLeader, SharedChange> = paxos;

export const OLD_PAXOS = checkedPaxos as PaxosAlgorithm;

export const OLD_RAFT: RaftAlgorithm = {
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
