// How the elections of different nodes interfere: candidates that compete, and a returning node that deposes a leader.
import type { NodeId } from '../../../base/index.ts';
import { compareBallots, sameBallot, type Ballot } from '../../../consensus/index.ts';
import type { ClaimFields } from '../../claims/claim.ts';
import { isQuorum, makeTally, isReplyStillExpected, type Round } from '../../claims/parts.ts';
import { canExchangeMessages, tallyReachableMembers } from '../delays/connectivity.ts';
import { ballotOf, claim, claimIdeaOnce, toMessageRef, type Claims, type StepContext } from '../step-context.ts';
import { findHandledRequests, findMissingReplies, tallyOpenRound, withExpectedReplies } from '../delays/waits.ts';

/** Whether the members that have supported the election, or still could, are a quorum. */
function canStillWin(c: StepContext, round: Round): boolean {
  const counted = tallyOpenRound(c, round);
  if (counted === null) return false;
  const replying = findMissingReplies(c, round, counted).flatMap(({ missing: m }) =>
    isReplyStillExpected(m) && (!('message' in m) || m.message.to === round.node) ? [m.node] : [],
  );
  const isUndecided = (member: NodeId): boolean =>
    findHandledRequests(c, round, member).length === 0 &&
    !c.protocol.wouldRefuse(c.world.node(member).node, round) &&
    canExchangeMessages(c.world, round.node, member, 'election');
  return isQuorum(makeTally(counted.electorates, (id) => counted.nodes.includes(id) || replying.includes(id) || isUndecided(id)));
}

/** Returns the running candidates, other than the acting node, that have not lost yet. */
export const findRivals = (c: StepContext): ClaimFields['rival']['rivals'] =>
  c.world.nodes
    .filter((n) => n.id !== c.record.actor && n.status === 'up' && n.node.role === 'candidate')
    .map((n) => ({ node: n.id, ballot: ballotOf(c.world, n.id) }))
    .filter((rival) => canStillWin(c, { ...rival, slot: null }));

/**
 * Explains that a cut link loses a reply, and thereby an election that had a step. A candidate without a quorum in reach needs no such
 * step, because the step of its campaign has said that it cannot win.
 */
export function explainDecisiveLoss(c: StepContext): Claims {
  const { happening } = c.record;
  if (happening.kind !== 'lose' || happening.why !== 'cut') return [];
  const round = c.protocol.roundOf(happening.flight);
  if (round?.slot !== null || round.node !== happening.flight.to || !c.memory.electionOf(round.node).showsOutcome) return [];
  const counted = tallyOpenRound(c, round);
  if (counted === null || !isQuorum(tallyReachableMembers(c, round.node))) return [];
  const tally = withExpectedReplies(c, round, counted);
  const isDecisive = !isQuorum(tally) && isQuorum({ ...tally, nodes: [...tally.nodes, happening.flight.from] });
  return isDecisive && c.memory.takeMilestone({ kind: 'decisive-loss', node: round.node, ballot: round.ballot })
    ? [claim(c, 'message-lost', { message: toMessageRef(happening.flight), why: 'cut' }), claim(c, 'prospect', { ...round, tally })]
    : [];
}

/** Call when the acting node starts an election without a quorum in reach. */
export function rememberIsolatedCampaign({ world, record, memory }: StepContext, ballot: Ballot): void {
  const cutFrom = world.nodes.map((n) => n.id).filter((id) => world.isCut(id, record.actor));
  const isTimeout = record.happening.kind === 'timer';
  memory.electionOf(record.actor).isolatedCampaign = { event: record.number, ballot, cutFrom, isTimeout };
}

/** Call when a node is elected. A leader that steps down after that has a successor, so earlier campaigns are not the cause. */
export function forgetIsolatedCampaigns({ world, memory }: StepContext, elected: Ballot): void {
  for (const { id } of world.nodes) {
    const election = memory.electionOf(id);
    if (election.isolatedCampaign !== null && compareBallots(election.isolatedCampaign.ballot, elected) <= 0)
      election.isolatedCampaign = null;
  }
}

/** Explains that the acting leader of `ballot` steps down only because a node that was cut off has come back with the ballot `seen`. */
export function explainDisruption(c: StepContext, ballot: Ballot, seen: Ballot): Claims {
  const { world, memory, record } = c;
  const leader = record.actor;
  const isOutranked = world.nodes.some((n) => n.node.role === 'leader' && compareBallots(ballotOf(world, n.id), ballot) > 0);
  if (isOutranked || !isQuorum(tallyReachableMembers(c, leader, 'write'))) return [];
  for (const { id: node } of world.nodes) {
    const campaign = memory.electionOf(node).isolatedCampaign;
    if (campaign === null || !campaign.cutFrom.includes(leader) || world.isCut(node, leader)) continue;
    // A Raft term names no owner, but its candidate keeps its role.
    const isOwner = seen.node === node || world.node(node).node.role === 'candidate';
    if (!isOwner || !sameBallot(ballotOf(world, node), seen) || compareBallots(campaign.ballot, ballot) <= 0) continue;
    const { preVote, election } = world.config;
    const isAvoidable = campaign.isTimeout && !preVote && election !== 'basic' && election !== 'ble';
    return [claim(c, 'disrupted', { node, leader }, [campaign.event, record.number]), ...claimIdeaOnce(c, 'no-pre-vote', isAvoidable)];
  }
  return [];
}
