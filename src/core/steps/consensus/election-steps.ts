// The steps of an election, as far as all protocols share them.
import type { NodeId } from '../../../base/index.ts';
import { NO_BALLOT, responsiveMicros, sameBallot, type Ballot } from '../../../consensus/index.ts';
import type { ClaimFields } from '../../claims/claim.ts';
import type { ElectionTrigger, ElectionEventCause, VoteRefusal } from '../../claims/election-claims.ts';
import { isQuorum, makeTally, membersOf, type Round } from '../../claims/parts.ts';
import { isConfiguredWitness, isUnsafeConfig, nodeStateReaderOf, localTime, type AnyInFlightMessage } from '../../sim/index.ts';
import { claimFenced, claimReach, claimUnawareOfRemoval, tallyReachableMembers, runningLeaders } from '../delays/connectivity.ts';
import {
  claim,
  deliveredMessages,
  claimIdeaOnce,
  oneFlightPerLink,
  sentMessages,
  toMessageRef,
  ballotOf,
  type Claims,
  type StepContext,
} from '../step-context.ts';
import { claimMissingReplies, electoratesOf, findMissingReplies, findReplies, messageTypesOf } from '../delays/waits.ts';
import { isCatchUpOf, isCommandTopic, isElectionTopic } from '../memory-keys.ts';
import { explainDisruption, findRivals, forgetIsolatedCampaigns, rememberIsolatedCampaign } from './rivalry.ts';
import { claimSlowReply } from '../delays/slow-reply.ts';
import { claimUnheardLeader, claimUnsentElection } from '../delays/delay-steps.ts';

function occasionOf({ record: { happening } }: StepContext): ElectionEventCause {
  if (happening.kind === 'timer') return 'timeout';
  if (happening.kind === 'deliver') return happening.flight.message.type === 'Request' ? 'request' : null;
  if (happening.kind !== 'input') return null;
  return happening.input.kind === 'election-timer' ? 'forced' : happening.input.kind === 'campaign' ? 'asked' : null;
}

/** Ends the steps about the node's current campaign. */
export function closeCampaign({ memory }: StepContext, node: NodeId): void {
  const election = memory.electionOf(node);
  election.showsOutcome = false;
  election.showsRefusal = false;
}

/** Marks the end of the acting node's campaign as shown. Returns whether it needs a step. */
function takeOutcome({ memory, record }: StepContext): boolean {
  const election = memory.electionOf(record.actor);
  const { showsOutcome } = election;
  election.showsOutcome = false;
  return showsOutcome;
}

const hasCountedOldPromise = ({ memory, record }: StepContext, ballot: Ballot): boolean =>
  sameBallot(memory.electionOf(record.actor).ballotWithOldPromise ?? NO_BALLOT, ballot);

/** Says why the node's election is futile, or that a lease no longer prevents it. */
function explainSituation(c: StepContext, node: NodeId): Claims {
  const removal = claimUnawareOfRemoval(c, node);
  const election = c.memory.electionOf(node);
  const blocked = election.blockedByLease;
  election.blockedByLease = null;
  if (removal.length > 0) return removal;
  if (!isQuorum(tallyReachableMembers(c, node))) return claimReach(c, node);
  return blocked === null || occasionOf(c) === null ? [] : [claim(c, 'lease-over', { node }, [blocked, c.record.number])];
}

export function explainPreVote(c: StepContext): Claims {
  const node = c.record.actor;
  const messages = sentMessages(c, (f) => toMessageRef(f).type === 'PreVote');
  const election = c.memory.electionOf(node);
  election.unshownPreVote = c.record.number;
  if (messages.length === 0 || !c.memory.takeTopic({ kind: 'pre-vote', node: isQuorum(tallyReachableMembers(c, node)) ? node : null }))
    return [];
  election.unshownPreVote = null;
  election.wasPreVoteRefused = false;
  election.showsRefusal = true;
  const situation = explainSituation(c, node);
  const unheard = claimUnheardLeader(c, node);
  return [
    claim(c, 'pre-vote', { node, occasion: occasionOf(c), messages }),
    ...(situation.length > 0 ? situation : [...unheard, ...claimIdeaOnce(c, 'pre-vote', unheard.length === 0)]),
    ...claimIdeaOnce(c, 'futile-pre-vote', situation[0]?.kind === 'reach'),
  ];
}

/** `basics` is the idea that explains the protocol's ballots. */
export function explainCampaign(c: StepContext, ballot: Ballot, trigger: ElectionTrigger, basics: 'ballot' | 'term'): Claims {
  const { record, world, memory } = c;
  const node = record.actor;
  const canWin = isQuorum(tallyReachableMembers(c, node));
  closeCampaign(c, node);
  if (!canWin) rememberIsolatedCampaign(c, ballot);
  // A node can repeat its election forever if it has no quorum, or if the others follow a leader that it does not hear.
  const isFutile = !canWin || runningLeaders(world).some((leader) => isQuorum(tallyReachableMembers(c, leader)));
  if (isFutile && !memory.takeTopic({ kind: 'futile-election', node: canWin ? node : null }) && record.happening.kind !== 'input')
    return [];
  const election = memory.electionOf(node);
  election.shownBallots.push(ballot);
  election.unsentBallot = ballot;
  election.showsOutcome = true;
  election.showsRefusal = true;
  const isBasicRun = c.protocol.modes(world.config).isBasic;
  const isBasic = trigger === 'request' && isBasicRun;
  const campaign = claim(c, 'campaign', { node, ballot, trigger: occasionOf(c) === 'forced' ? 'forced' : isBasic ? 'basic' : trigger });
  const { unshownPreVote: asked, wasPreVoteRefused } = election;
  election.unshownPreVote = null;
  election.wasPreVoteRefused = false;
  const repeated = asked !== null && trigger === 'pre-vote' ? [claim(c, 'pre-vote-before', { node }, [asked])] : [];
  const wasRefused = wasPreVoteRefused && trigger === 'pre-vote' && asked === null;
  const granted = wasRefused ? deliveredMessages(c).map((message) => claim(c, 'pre-vote-granted', { message })) : [];
  const situation = [...repeated, ...granted, ...explainSituation(c, node)];
  if (situation.length > 0) return [campaign, ...situation];
  const rivals = findRivals(c);
  // Random timeouts do not explain a node that campaigns again, after another candidate, or against a running leader.
  const hasEarlierCandidate = world.nodes.some(({ id, status }) => status === 'up' && memory.roleBefore(id)?.role === 'candidate');
  const isFirstAttempt = !isFutile && !hasEarlierCandidate && memory.roleBefore(node) === undefined;
  const isTimeout = trigger === 'timeout' && occasionOf(c) === 'timeout' && (isBasicRun || isFirstAttempt);
  if (rivals.length === 0)
    return [
      campaign,
      ...claimUnheardLeader(c, node),
      ...claimIdeaOnce(c, isBasicRun ? 'basic-timeout' : 'timeout', isTimeout),
      ...claimIdeaOnce(c, basics),
    ];
  return [campaign, claim(c, 'rival', { rivals }), ...claimIdeaOnce(c, 'rivals', !isUnsafeConfig(world.config))];
}

/** Whether the acting node has restarted so recently that it must assume a lease which it does not remember. */
function assumesLease({ world, record }: StepContext): boolean {
  const { node, clock } = world.node(record.actor);
  return 'barredUntil' in node && localTime(clock, world.now) < node.barredUntil;
}

const explainLease = (c: StepContext): Claims => claimIdeaOnce(c, assumesLease(c) ? 'lease-restart' : 'lease-grant');

export function explainNoCampaign(c: StepContext, isBoundByLease = false): Claims {
  const { id, node } = c.world.node(c.record.actor);
  const isMember = membersOf(c.protocol.electorates(c, id, 'phase1')).includes(id);
  const others = !isMember ? 'not-member' : isConfiguredWitness(c.world.config, id) ? 'witness' : null;
  const reason = isBoundByLease ? 'lease' : node.role === 'leader' ? 'leader' : others;
  const lease = isBoundByLease && { isLeaseAssumed: assumesLease(c) };
  return [claim(c, 'no-campaign', { node: id, occasion: occasionOf(c), reason, ...lease }), ...(isBoundByLease ? explainLease(c) : [])];
}

/** Call when a lease keeps the acting node from starting an election. Only the first such node gets a step. */
export function explainElectionBlockedByLease(c: StepContext): Claims {
  c.memory.electionOf(c.record.actor).blockedByLease = c.record.number;
  return c.memory.takeTopic({ kind: 'election-blocked-by-lease' }) ? explainNoCampaign(c, true) : [];
}

/** Explains the first requests of a candidate whose campaign had a step, unless it has given up while they waited for fsync. */
export function explainElectionRequest(
  c: StepContext,
  ballot: Ballot,
  details: Pick<ClaimFields['election-request'], 'firstSlot' | 'logEnd'>,
): Claims {
  const node = c.record.actor;
  const round = { node, ballot, slot: null };
  const election = c.memory.electionOf(node);
  if (!sameBallot(election.unsentBallot ?? NO_BALLOT, ballot)) return [];
  election.unsentBallot = null;
  if (c.protocol.listCountedRepliers(c.world, round) === null) return [];
  const messages = sentMessages(c, (f) => c.protocol.messageRoleIn(round, f.message) === 'request');
  return [claim(c, 'election-request', { node, ballot, messages, ...details })];
}

/** In the story, the first node that supports another one gets a step. */
export function explainFirstPromise(c: StepContext): Claims {
  const { record, world, memory } = c;
  if (record.written.length === 0 || record.happening.kind !== 'deliver') return [];
  const { flight } = record.happening;
  if (flight.from === flight.to || flight.message.type !== messageTypesOf(world, 'election').request) return [];
  const { notes } = nodeStateReaderOf(world).common(record);
  const isFirst = notes.some(({ kind }) => kind === 'supported') && memory.takeExpected({ kind: 'first-promise' }) !== null;
  return isFirst ? [claim(c, 'handled', { message: toMessageRef(flight), outcome: 'promised' })] : [];
}

/** Whether the request of another node's election is on its way to the node, and will end its pre-vote. */
const isAboutToBeOvertaken = ({ world, protocol }: StepContext, node: NodeId): boolean =>
  world.flights().some((flight) => {
    const round = flight.to === node && flight.fate === 'arrive' && flight.waits !== true ? protocol.roundOf(flight) : null;
    return round?.slot === null && round.node !== node && !protocol.wouldRefuse(world.node(node).node, round);
  });

/** Whether the event delivers a message of an election that its candidate still runs. */
export function isForOpenElection({ world, protocol, record: { happening } }: StepContext): boolean {
  const round = happening.kind === 'deliver' ? protocol.roundOf(happening.flight) : null;
  return round !== null && protocol.listCountedRepliers(world, round) !== null;
}

/** Only the first refusal that will reach a waiting candidate gets a step. */
export function explainRefusal(c: StepContext, candidate: NodeId, isPreVote: boolean, refusal: VoteRefusal): Claims {
  const arrives = c.record.sent.some((f) => f.to === candidate && f.fate === 'arrive');
  const { node: asker, status } = c.world.node(candidate);
  const isWaiting =
    status === 'up' && (isPreVote ? c.protocol.isPreVoting(asker) && !isAboutToBeOvertaken(c, candidate) : isForOpenElection(c));
  const election = c.memory.electionOf(candidate);
  if (!arrives || !isWaiting || !election.showsRefusal) return [];
  election.showsRefusal = false;
  const messages = sentMessages(c, (f) => f.to === candidate);
  const node = c.record.actor;
  if (isPreVote) election.wasPreVoteRefused = true;
  const isOutdated = refusal.reason === 'heard' && c.world.nodes.every((n) => n.status !== 'up' || n.node.role === 'follower');
  return [
    claim(c, 'vote-refused', {
      node,
      candidate,
      isPreVote,
      messages,
      ...refusal,
      ...(refusal.reason === 'lease' && { isLeaseAssumed: assumesLease(c) }),
    }),
    ...(isOutdated ? [claim(c, 'no-leader-now', { node })] : []),
    ...(refusal.reason === 'lease' ? explainLease(c) : []),
  ];
}

export function explainElected(c: StepContext, ballot: Ballot, quorum: readonly NodeId[]): Claims {
  const leader = c.record.actor;
  const round = { node: leader, ballot, slot: null };
  c.memory.forgetTopics((topic) => isElectionTopic(topic) || isCommandTopic(topic) || isCatchUpOf(topic, leader));
  c.memory.takeExpected({ kind: 'catch-up', node: leader });
  c.memory.electionOf(leader).awaitsSuccessor = false;
  if (c.protocol.modes(c.world.config).isBasic) c.memory.expect({ kind: 'next-command' });
  closeCampaign(c, leader);
  forgetIsolatedCampaigns(c, ballot);
  const { replies, events } = findReplies(c, round);
  const isLate = (from: NodeId): boolean => !quorum.includes(from) && !c.world.isCut(from, leader);
  const late = oneFlightPerLink(
    c.world.flights().filter((f) => f.to === leader && isLate(f.from) && c.protocol.messageRoleIn(round, f.message) === 'reply'),
  );
  const counted = makeTally(electoratesOf(c, round), (node) => quorum.includes(node));
  const tally = isQuorum(counted) ? counted : { ...counted, nodes: [] };
  const countsOldPromise = hasCountedOldPromise(c, ballot);
  const quorumReplies = replies.filter((m) => quorum.includes(m.from));
  const fields = { leader, ballot, tally, countsOldPromise, replies: quorumReplies, late: late.map(toMessageRef) };
  if (countsOldPromise) return [claim(c, 'elected', fields)];
  const resent = claimAskedAgain(c, round, quorum);
  const delay = resent.length === 0 && isQuorum(tally) ? claimSlowReply(c, round, tally) : resent;
  return [claim(c, 'elected', fields, [...events, c.record.number]), ...delay];
}

/** Says so if the request to a supporter, or its reply, was lost before the request that has succeeded was sent. */
function claimAskedAgain(c: StepContext, round: Round, quorum: readonly NodeId[]): Claims {
  const roleOf = ({ message }: AnyInFlightMessage): 'request' | 'reply' | null => c.protocol.messageRoleIn(round, message);
  for (const node of quorum) {
    const exchanged = c.memory.messages.filter(({ flight: f }) =>
      roleOf(f) === 'request' ? f.from === round.node && f.to === node : roleOf(f) === 'reply' && f.from === node && f.to === round.node,
    );
    const missed = exchanged.find(({ flight, fate }) => {
      const first = exchanged.find((m) => m.fate !== 'lost' && roleOf(m.flight) === roleOf(flight))?.flight;
      return fate === 'lost' && first !== undefined && first.copyOf === undefined && first.sentBy > flight.sentBy;
    });
    if (missed === undefined) continue;
    const isReply = roleOf(missed.flight) === 'reply';
    return [claim(c, 'asked-again', { message: toMessageRef(missed.flight), ...(isReply && { isReply }) }, [missed.event])];
  }
  return [];
}

/** Explains that an earlier leader has not noticed the election of the acting node. */
export function explainTwoLeaders(c: StepContext, ballot: Ballot): Claims {
  const { world, record } = c;
  const old = world.nodes.find((n) => n.id !== record.actor && (n.status === 'up' || n.status === 'paused') && n.node.role === 'leader');
  if (old === undefined || world.node(record.actor).node.role !== 'leader') return [];
  const oldBallot = ballotOf(world, old.id);
  const isSafe = !isUnsafeConfig(world.config);
  return [
    claim(c, 'two-leaders', { leader: record.actor, ballot, old: old.id, oldBallot }),
    ...claimFenced(c, old.id, isSafe),
    ...claimIdeaOnce(c, 'old-lease', isSafe && world.config.leaseMicros > 0),
  ];
}

/** Explains an election that has timed out, if its campaign had a step. */
export function explainFailedElection(c: StepContext): Claims {
  const node = c.record.actor;
  const before = c.memory.roleBefore(node);
  if (before?.role !== 'candidate' || !takeOutcome(c)) return [];
  if (hasCountedOldPromise(c, before.ballot)) return [];
  const round = { node, ballot: before.ballot, slot: null };
  const { tally, events } = findReplies(c, round);
  return [
    claim(c, 'election-failed', { node, ballot: before.ballot, tally }, [...events, c.record.number]),
    ...claimUnsentElection(c, node),
    ...claimMissingReplies(c, 'missing', round, findMissingReplies(c, round, tally)),
  ];
}

/** Explains how a leader that stepped down by itself learns of its successor. */
export function explainFollowing(c: StepContext): Claims {
  const { actor } = c.record;
  const election = c.memory.electionOf(actor);
  if (!election.awaitsSuccessor) return [];
  const { status, node } = c.world.node(actor);
  if (status === 'paused' || (status === 'up' && node.leader === 0)) return [];
  election.awaitsSuccessor = false;
  return deliveredMessages(c).flatMap((message) =>
    status === 'up' && message.from === node.leader ? [claim(c, 'follows', { message })] : [],
  );
}

export function explainStepDown(c: StepContext, fields: Omit<ClaimFields['step-down'], 'node' | 'messages'>): Claims {
  const node = c.record.actor;
  if (fields.was === 'candidate' && !takeOutcome(c)) return [];
  c.memory.forgetTopics(isCommandTopic);
  c.memory.followedProposals = c.memory.followedProposals.filter((p) => p.leader !== node || !sameBallot(p.ballot, fields.ballot));
  if (fields.why === 'no-quorum') c.memory.electionOf(node).awaitsSuccessor = true;
  const resumed = fields.why === 'no-quorum' ? c.memory.takeExpected({ kind: 'resumed', node, at: c.record.at }) : null;
  const isReconnected =
    fields.why === 'no-quorum' &&
    resumed === null &&
    isQuorum(tallyReachableMembers(c, node, 'write')) &&
    runningLeaders(c.world).length === 0;
  return [
    claim(c, 'step-down', { node, ...fields, messages: fields.seen === null ? [] : deliveredMessages(c) }),
    ...(fields.was === 'leader' && fields.seen !== null ? explainDisruption(c, fields.ballot, fields.seen) : []),
    ...(fields.why === 'no-quorum' ? [claim(c, 'check-quorum', { node, micros: responsiveMicros(c.world.config) })] : []),
    ...(resumed === null ? [] : [claim(c, 'just-resumed', { node }, [resumed, c.record.number])]),
    ...(isReconnected ? [claim(c, 'reconnected', { node, tally: tallyReachableMembers(c, node, 'write') })] : []),
  ];
}
