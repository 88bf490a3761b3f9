// The steps of a Raft election that other protocols lack: comparing logs, split votes, and votes that only a rule switch allows.
import type { NodeId } from '../../../base/index.ts';
import type { LogEnd, VoteRefusal } from '../../../core/claims/election-claims.ts';
import { isQuorum, makeTally, membersOf } from '../../../core/claims/parts.ts';
import { isUnsafeConfig, localTime, type Flight } from '../../../core/sim/index.ts';
import { explainConnectivity, findNodeWithQuorum } from '../../../core/steps/delays/connectivity.ts';
import {
  closeCampaign,
  explainElectionBlockedByLease,
  explainElectionRequest,
  explainRefusal,
} from '../../../core/steps/consensus/election-steps.ts';
import { claim, claimIdeaOnce, type Claims, type NoteOfKind, type StepContext } from '../../../core/steps/step-context.ts';
import { raftTermToBallot } from '../../../consensus/index.ts';
import { isBoundByLease } from '../algorithm/leases.ts';
import type { RequestVote } from '../algorithm/messages.ts';
import { hasLeader, mayCampaign } from '../algorithm/server.ts';
import { findOutdatedVoteRequest, logComparisonOf } from '../presentation/describe-raft-election.ts';
import type { Raft } from '../simulation/raft.ts';

type Context = StepContext<Raft>;
type VoteNote = NoteOfKind<Raft, 'ballot'>;

const logEndOf = ({ lastIndex, lastTerm }: RequestVote): LogEnd => ({ index: lastIndex, term: lastTerm });

function ownLogEnd({ world, record }: Context): LogEnd {
  const { log } = world.node(record.actor).node;
  return { index: log.last(), term: log.lastTerm() };
}

const comparesLogs = ({ world }: Context): boolean => logComparisonOf(world.config) === 'up-to-date';

export function findElectionRequest(c: Context): Claims {
  const request = c.record.sent.find((f) => f.message.type === 'RequestVote' && !f.message.pre && f.sentBy === c.record.number)?.message;
  if (request?.type !== 'RequestVote') return [];
  const claims = explainElectionRequest(c, raftTermToBallot(request.term), { logEnd: logEndOf(request) });
  return claims.length === 0 ? [] : [...claims, ...claimIdeaOnce(c, 'log-check', comparesLogs(c))];
}

/** A server that is bound by a lease lets its election timer expire without a note (rule RR2). */
export function explainLeaseWait(c: Context): Claims {
  const { happening, worldNotes, actor } = c.record;
  const { status, node, clock } = c.world.node(actor);
  const hasTimedOut = happening.kind === 'timer' && happening.timer === 'election' && worldNotes.length === 0;
  if (!hasTimedOut || status !== 'up' || node.role === 'leader' || !mayCampaign(node)) return [];
  return isBoundByLease(node, localTime(clock, c.world.now)) ? explainElectionBlockedByLease(c) : [];
}

export function explainVoteDecision(c: Context, note: VoteNote): Claims[] {
  const split = note.pre ? [] : explainSplitVote(c, note.term);
  if (note.why === 'granted') return [note.pre || !isUnsafeConfig(c.world.config) ? [] : explainUnsafeVote(c, note), split];
  return [explainRefusal(c, note.candidate, note.pre, findRefusal(c, note.why)), split];
}

function findRefusal(c: Context, why: Exclude<VoteNote['why'], 'granted'>): VoteRefusal {
  const { world, record } = c;
  const { node, clock } = world.node(record.actor);
  const ballot = raftTermToBallot(node.term);
  const request = record.happening.kind === 'deliver' ? record.happening.flight.message : null;
  if (why === 'old-term') return { reason: 'higher-ballot', ballot };
  if (why === 'voted') return { reason: 'voted', votedFor: node.votedFor, ballot };
  if (why === 'log-behind' && request?.type === 'RequestVote') return { reason: 'log', own: ownLogEnd(c), candidates: logEndOf(request) };
  if (why === 'not-member') return { reason: 'not-member' };
  return { reason: node.role === 'leader' ? 'leads' : hasLeader(node, localTime(clock, world.now)) ? 'heard' : 'lease' };
}

function explainSplitVote(c: Context, term: number): Claims {
  const { world, memory } = c;
  const servers = world.nodes.map((n) => n.node);
  const rivals = [...new Set(servers.filter((s) => s.term === term && s.votedFor !== 0).map((s) => s.votedFor))].sort((a, b) => a - b);
  if (
    rivals.length < 2 ||
    rivals.some((id) => world.node(id).status !== 'up') ||
    isUnsafeConfig(world.config) ||
    world.nodes.some((n) => n.node.term > term || n.status === 'damaged')
  )
    return [];
  // A server that is down may lose an unsynced vote, so only the votes of running servers are final.
  const voteOf = (id: NodeId): NodeId => (world.node(id).status === 'up' && servers[id - 1]!.term === term ? servers[id - 1]!.votedFor : 0);
  const canWinWithout =
    (absent: readonly NodeId[]) =>
    (rival: NodeId): boolean =>
      isQuorum(
        makeTally(c.protocol.electorates(c, rival, 'phase1'), (id) => !absent.includes(id) && (voteOf(id) === 0 || voteOf(id) === rival)),
      );
  const crashed = world.nodes.filter((n) => n.status === 'crashed').map((n) => n.id);
  const areRunning = rivals.every((id) => world.node(id).status === 'up' && world.node(id).node.role === 'candidate');
  const down = rivals.some(canWinWithout([])) && areRunning ? crashed : [];
  const hasVoted = (id: NodeId): boolean => voteOf(id) === 0 && servers[id - 1]!.term === term && servers[id - 1]!.votedFor !== 0;
  if (rivals.some(canWinWithout(down)) || down.some(hasVoted)) return [];
  const candidates = rivals
    .map((node) => ({
      node,
      voters: membersOf(c.protocol.electorates(c, node, 'phase1')).filter((id) => voteOf(id) === node),
    }))
    .filter(({ voters }) => voters.length > 0);
  // A candidate that is no member has no vote that counts, so it splits nothing.
  if (candidates.length < 2 || !memory.takeMilestone({ kind: 'split-vote', term })) return [];
  for (const node of rivals) closeCampaign(c, node);
  return [
    claim(c, 'split-vote', { ballot: raftTermToBallot(term), down, candidates }),
    ...(findNodeWithQuorum(c) === null ? explainConnectivity(c) : claimIdeaOnce(c, 'split-vote')),
  ];
}

/** Returns the candidates to which the acting server has recently sent its vote in `term`. */
function earlierVotes({ record, world, memory }: Context, term: number): NodeId[] {
  const isVote = ({ from, message: m }: Flight<Raft>): boolean =>
    from === record.actor && m.type === 'Vote' && m.granted && !m.pre && m.election === term;
  return [...memory.messages.map((m) => m.flight), ...world.flights()].filter(isVote).map((f) => f.to);
}

function explainUnsafeVote(c: Context, { candidate, term }: VoteNote): Claims {
  const node = c.record.actor;
  const earlier = earlierVotes(c, term).find((other) => other !== candidate);
  if (earlier !== undefined) return [claim(c, 'second-vote', { node, candidate, earlier, ballot: raftTermToBallot(term) })];
  const request = findOutdatedVoteRequest(c.record, c.world);
  return request === null ? [] : [claim(c, 'vote-for-old-log', { node, candidate, own: ownLogEnd(c), candidates: logEndOf(request) })];
}

export function explainForgottenVote(c: Context): Claims {
  const { id, node } = c.world.node(c.record.actor);
  const candidate = node.votedFor === 0 && node.damage === null ? earlierVotes(c, node.term).at(-1) : undefined;
  return candidate === undefined ? [] : [claim(c, 'vote-forgotten', { node: id, candidate, ballot: raftTermToBallot(node.term) })];
}
