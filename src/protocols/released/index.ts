// The node algorithms of engines 4 and 5. Saved runs replay on this code, so its behavior must never change. Rule numbers refer to the
// specifications of release 1549b79.
import type { Micros } from '../../base/units.ts';
import { sameBallot } from '../../consensus/ballot.ts';
import { OFFER_TICKS } from './paxos/checkpoint.ts';
import { isMember, isQuorum, mayLead } from './paxos/configuration.ts';
import { isPhase1Complete, responsiveNodesMask } from './paxos/leader.ts';
import { blockingLease, isBoundByLease, leaderLeaseExpiry } from './paxos/leases.ts';
import { cloneNode, type LeaderState, type MembershipChange, type PaxosNode } from './paxos/node.ts';
import { recoverNode, replayRecord } from './paxos/recovery.ts';
import { stepNodeAndReportFaults } from './paxos/detect-faults.ts';
import { isCandidateBehind } from './raft/election.ts';
import { resendTimeoutMicros } from './raft/leader.ts';
import { raftLeaseExpiry } from './raft/leases.ts';
import { MAX_CATCH_UP_ROUNDS } from './raft/membership.ts';
import { recoverServer, replayRaftRecord } from './raft/recovery.ts';
import { cloneServer, isMembershipSettled, mayCampaign } from './raft/server.ts';
import { stepServerAndReportFaults } from './raft/detect-faults.ts';

export const RELEASED_ALGORITHMS = {
  paxos: {
    recover: recoverNode,
    replayRecord,
    step: stepNodeAndReportFaults,
    clone: cloneNode,
    isMember,
    mayLead,
    isPhase1Complete,
    knowsRemoval: (node: PaxosNode): boolean => node.retired.includes(node.id) || node.removedBy > 0,
    hasUnappliedConfiguration: (node: PaxosNode, l: LeaderState): boolean =>
      [...l.unapplied.keys()].some((slot) => slot > node.appliedIndex),
    areNewMembersResponsive: (node: PaxosNode, l: LeaderState, change: MembershipChange, now: Micros): boolean =>
      isQuorum(node, change, responsiveNodesMask(node, l, now), 'both'),
    holdsBackCommands: (l: LeaderState): boolean => l.change?.draining === true,
    leaderLeaseExpiry,
    isFollowerLeaseUsable: (node: PaxosNode): boolean => sameBallot(node.followerLease.ballot, node.promised),
    isBoundByLease,
    blockingLease,
    offerTicks: OFFER_TICKS,
  },
  raft: {
    recover: recoverServer,
    replayRecord: replayRaftRecord,
    step: stepServerAndReportFaults,
    clone: cloneServer,
    mayCampaign,
    isCandidateBehind,
    isMembershipSettled,
    leaseExpiry: raftLeaseExpiry,
    resendTimeoutMicros,
    maxCatchUpRounds: MAX_CATCH_UP_ROUNDS,
  },
};
