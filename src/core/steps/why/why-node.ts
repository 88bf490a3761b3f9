// Why a node has its role, and what it is waiting for.
import type { NodeId } from '../../../base/index.ts';
import { compareBallots, sameBallot, type Ballot } from '../../../consensus/index.ts';
import type { Claim } from '../../claims/claim.ts';
import { isQuorum } from '../../claims/parts.ts';
import { findWait } from '../../view/project-node.ts';
import {
  claimOutranked,
  claimReach,
  explainConnectivity,
  findNodeWithQuorum,
  canExchangeMessages,
  tallyReachableMembers,
  runningLeaders,
} from '../delays/connectivity.ts';
import { claim, deliveredMessages, ballotOf, type StepContext } from '../step-context.ts';
import { explainWait, tallyOpenRound } from '../delays/waits.ts';
import { claimBlockedRepair } from '../faults/blocked-repair.ts';
import { findNodeStopCause, lastCauseIn, recentSteps, replay, type AnswerClaims, type Findings, type Inquiry } from './inquiry.ts';
import { nodeStateReaderOf } from '../../sim/index.ts';

/** Says what the node is waiting for. A wait for replies comes with the reason for each missing one. */
export function claimWait(c: StepContext, node: NodeId): AnswerClaims {
  const n = c.world.node(node);
  const wait = findWait(c.world, n);
  if (wait === null) return [];
  const round = { node, ballot: ballotOf(c.world, node), slot: wait.slot ?? null };
  const tally = wait.reason === 'election' || wait.reason === 'quorum' ? tallyOpenRound(c, round) : null;
  return tally === null || isQuorum(tally) ? [claim(c, 'waiting', { node, wait })] : explainWait(c, round, tally);
}

export const claimUnreached = (c: StepContext, node: NodeId, leader: NodeId | undefined): AnswerClaims =>
  leader !== undefined && c.world.node(leader).node.role === 'leader' && !canExchangeMessages(c.world, leader, node)
    ? [claim(c, 'waiting', { node, wait: { reason: 'unreached', nodes: [leader] } })]
    : [];

/** Says what keeps the cluster from proposing, if anything does. */
export function explainLeadership(c: StepContext): AnswerClaims {
  const [leader] = runningLeaders(c.world);
  if (leader === undefined) return [claim(c, 'leaderless', {}), ...(findNodeWithQuorum(c) === null ? explainConnectivity(c) : [])];
  const wait = findWait(c.world, c.world.node(leader));
  const holdsBack = wait !== null && /^(change|transfer|batch|queue|entries)/.test(wait.reason);
  return isQuorum(tallyReachableMembers(c, leader)) ? (holdsBack ? claimWait(c, leader) : []) : claimReach(c, leader);
}

export function explainNode(inquiry: Inquiry, node: NodeId): Findings {
  let promised: Ballot | undefined;
  const { c, found } = replay(inquiry, (past) => {
    if (node > past.world.nodes.length) return [];
    const [before, ballot] = [promised, nodeStateReaderOf(past.world).promised(past.world.node(node).node)];
    promised = ballot;
    const isRaised = before !== undefined && compareBallots(ballot, before) > 0 && past.record.happening.kind === 'deliver';
    // A node that stops on a full disk keeps the ballot that it could not write.
    return isRaised && past.world.node(node).status === 'up'
      ? deliveredMessages(past).map((message) => [claim(past, 'promise-raised', { message, ballot })])
      : [];
  });
  const { status, node: state } = c.world.node(node);
  const wait = claimWait(c, node);
  if (status !== 'up') return { claims: wait, causes: [findNodeStopCause(inquiry, node)] };
  const { role, leader } = state;
  const ballot = ballotOf(c.world, node);
  // A follower's problem is that its leader is gone or does not reach it. That of any other node is that it reaches no quorum.
  const isFollowing = role === 'follower' && leader !== 0 && leader !== node;
  const isLeaderUp = isFollowing && c.world.node(leader).status === 'up';
  const isCutOff = !isFollowing && !wait.some((w) => w.kind === 'missing') && !isQuorum(tallyReachableMembers(c, node));
  const obstacle =
    isFollowing && !isLeaderUp
      ? claimWait(c, leader)
      : claimUnreached(c, node, isFollowing ? leader : runningLeaders(c.world).find((id) => id !== node && role === 'follower'));
  const steps = recentSteps(inquiry);
  const changesRole = (x: Claim): boolean =>
    (x.kind === 'step-down' || x.kind === 'restart' || x.kind === 'campaign' || x.kind === 'election-failed') && x.node === node;
  const change = lastCauseIn(steps, changesRole);
  const [last] = change?.claims ?? [];
  const isCurrent = last?.kind === 'campaign' ? role !== 'follower' && sameBallot(last.ballot, ballot) : role === 'follower';
  const election = lastCauseIn(
    steps,
    (x) => x.kind === 'elected' && x.leader === (role === 'leader' ? node : leader) && sameBallot(x.ballot, ballot),
  );
  const promise = found.findLast(({ claims: [p] }) => role === 'follower' && p?.kind === 'promise-raised' && sameBallot(p.ballot, ballot));
  return {
    claims: [
      claim(c, 'role', { node, role, ballot, leader }),
      ...claimOutranked(c, isLeaderUp ? leader : node),
      ...wait,
      ...obstacle,
      ...(isLeaderUp ? claimBlockedRepair(c, leader, node) : []),
      ...(isCutOff ? claimReach(c, node) : []),
    ],
    causes: [isCurrent ? change : undefined, promise, election, isFollowing ? findNodeStopCause(inquiry, leader) : undefined],
  };
}
