// Ballot leader election from Omni-Paxos (rules E7–E9). In each round, every node probes which peers it can reach. Among the nodes that
// reach a quorum, the node with the highest ballot runs Phase 1. This only decides who tries to lead; safety does not depend on it.
import type { Address, Micros, NodeId } from '../../base/units.ts';
import { replyToRemovedNode } from './acceptor.ts';
import { compareBallots, higherBallot, NO_BALLOT, type Ballot } from '../../consensus/ballot.ts';
import { startPhase1 } from './candidate.ts';
import { nodeBit, nodeBitmask } from '../../consensus/members.ts';
import { isMember, isQuorumOfAllConfigs, isRemoved, mayLead, activeMembers } from './configuration.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { isBoundByLease } from './leases.ts';
import type { ProbeReply } from './messages.ts';
import type { BallotElection, PaxosNode } from './node.ts';
import { fixedTimerEffect } from '../../consensus/effects.ts';

/** Rule E9: leaderless probe rounds to wait before retrying. News of another leader can take two rounds to arrive. */
const ROUNDS_BEFORE_RETRY = 3;

const firstBallot = (node: NodeId): Ballot => ({ round: 1, node });

/** The election state is not persisted, so a restarted node begins with its lowest ballot. */
export function startBallotElection(node: PaxosNode, out: PaxosNodeEffect[]): void {
  node.ble = {
    ballot: firstBallot(node.id),
    elected: NO_BALLOT,
    connected: nodeBit(node.id),
    leaderless: 0,
    restRounds: 0,
    failures: 0,
    replies: new Map(),
  };
  startRound(node, out);
}

function startRound(node: PaxosNode, out: PaxosNodeEffect[]): void {
  if (isMember(node)) sendProbes(node, out);
  out.push(fixedTimerEffect('probe', node.settings.electionTimeoutMicros));
}

export function sendProbes(node: PaxosNode, out: PaxosNodeEffect[]): void {
  for (const to of activeMembers(node)) if (to !== node.id) out.push({ kind: 'send', to, message: { type: 'Probe' } });
}

/**
 * Rule E7: replies with this node's own ballot, never the leader's. In other election modes, the reply only shows reachability (rule H3).
 */
export function onProbe(node: PaxosNode, from: Address, out: PaxosNodeEffect[]): void {
  if (isRemoved(node, from)) return replyToRemovedNode(node, from, 'Probe', out);
  out.push({ kind: 'send', to: from, message: makeProbeReply(node, from) });
}

function makeProbeReply(node: PaxosNode, requester: Address): ProbeReply {
  const isConnected = (n: NodeId): boolean => ((node.ble?.connected ?? 0) & nodeBit(n)) !== 0;
  return {
    type: 'ProbeReply',
    ballot: node.ble === null ? NO_BALLOT : higherBallot(node.ble.ballot, node.ballot),
    connected: isConnected(node.id) && mayLead(node) && node.ble?.restRounds === 0,
    hasLeader: node.leader !== requester && isConnected(node.leader),
  };
}

/** Rule E7: ends the current probe round. A leader needs only a Phase 2 quorum (rule F2). */
export function onProbeTimer(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const ble = node.ble!;
  const wasQuorumConnected = (ble.connected & nodeBit(node.id)) !== 0;
  const isQuorumConnected = isQuorumOfAllConfigs(
    node,
    nodeBitmask([node.id, ...ble.replies.keys()]),
    node.role === 'leader' ? 'phase2' : 'both',
  );
  ble.connected = isQuorumConnected ? nodeBit(node.id) : 0;
  for (const [n, reply] of ble.replies) if (reply.connected) ble.connected |= nodeBit(n);
  ble.ballot = higherBallot(ble.ballot, node.ballot);
  if (isQuorumConnected !== wasQuorumConnected && mayLead(node))
    out.push({ kind: 'ble', stage: isQuorumConnected ? 'connected' : 'disconnected', ballot: ble.ballot });
  if (node.role === 'leader') ble.failures = 0;
  if (ble.restRounds > 0) ble.restRounds--;
  else if (isQuorumConnected && mayLead(node)) elect(node, ble, now, out);
  ble.replies.clear();
  startRound(node, out);
}

// Rule E8: elects the highest ballot among nodes that reach a quorum. If it is lower than before, the previous winner is gone.
function elect(node: PaxosNode, ble: BallotElection, now: Micros, out: PaxosNodeEffect[]): void {
  const replies = [makeProbeReply(node, node.id), ...ble.replies.values()];
  const top = replies.reduce((high, r) => (r.connected ? higherBallot(high, r.ballot) : high), NO_BALLOT);
  ble.leaderless = node.role !== 'follower' || replies.some((r) => r.hasLeader) ? 0 : ble.leaderless + 1;
  const order = compareBallots(top, ble.elected);
  if (order < 0) {
    ble.ballot = { round: ble.elected.round + 1, node: node.id };
    out.push({ kind: 'ble', stage: 'raised', ballot: ble.ballot });
    return;
  }
  if (order > 0) out.push({ kind: 'ble', stage: 'elected', ballot: top });
  ble.elected = top;
  if (top.node !== node.id || node.role !== 'follower' || isBoundByLease(node, node.id, now)) return;
  // Rule E9: if this ballot was already used or superseded, start a new election only when no reachable peer has a leader.
  if (compareBallots(top, higherBallot(node.promised, node.leaderBallot)) <= 0 && ble.leaderless < ROUNDS_BEFORE_RETRY) return;
  node.roundSeen = Math.max(node.roundSeen, top.round - 1);
  ble.leaderless = 0;
  startPhase1(node, 'elected', now, out);
}
