// Checks of the claims about elections.
import type { NodeId } from '../../../src/base/units.ts';
import type { Claim } from '../../../src/core/claims/claim.ts';
import type { ElectionClaims, ElectionTrigger, LogEnd, ElectionEventCause } from '../../../src/core/claims/election-claims.ts';
import type { AnyMessage } from '../../../src/core/sim/events.ts';
import type { Ballot } from '../../../src/consensus/ballot.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, range } from './ensure.ts';
import {
  clockOf,
  electoratesOf,
  hasRole,
  hasSwitch,
  isAbove,
  isAlive,
  isBoundByLease,
  isQuorum,
  isSameBallot,
  isWitness,
  memberListsOf,
  termBallot,
  type NodeView,
} from './nodes.ts';
import type { ReconnectionKind } from './reconnection-checks.ts';
import { countedReplies, electoratesOfRound, exchangeOf, refusesRequest, startsCampaign, restarts } from './rounds.ts';
import { ballotOf, ensureElectorates, ensureTally, typeOf, type Checks, type Scene } from './scene.ts';
import type { RivalryKind } from './rivalry-checks.ts';
import { localTime } from '../../../src/core/sim/cluster/clock.ts';

const handledTypeOf = ({ event: { handled } }: Scene): string | null => handled && typeOf(handled.message);
const isMember = (id: NodeId, inViewOf: NodeView): boolean => memberListsOf(inViewOf).some((members) => members.includes(id));
const logEndOf = ({ raft }: NodeView): LogEnd | null => raft && { index: raft.log.last(), term: raft.log.lastTerm() };
const isNewer = (a: LogEnd, b: LogEnd): boolean => a.term > b.term || (a.term === b.term && a.index > b.index);

/** The candidates for which the server has voted in the term, in order. */
const votesOf = (node: NodeId, ballot: Ballot, { past }: Scene): NodeId[] =>
  past.flatMap(({ before, after }) =>
    [before[node - 1], after[node - 1]].flatMap((n) =>
      n !== undefined && n.votedFor !== 0 && isSameBallot(n.ballot, ballot) ? [n.votedFor] : [],
    ),
  );

function hasPreVoteQuorum(node: NodeView, scene: Scene): boolean {
  const since = scene.previous.past.findLastIndex((event) => startsCampaign(event, node.id));
  const granted = scene.past.slice(since + 1).flatMap(({ handled: m }) => {
    return m?.to === node.id && typeOf(m.message) === 'PreVoteReply' && 'granted' in m.message && m.message.granted ? [m.from] : [];
  });
  return isQuorum({ nodes: [node.id, ...granted], electorates: electoratesOf(node, 'election') });
}

function isTriggeredBy(trigger: ElectionTrigger, node: NodeView, scene: Scene): boolean {
  const { timer, input } = scene.event;
  const type = handledTypeOf(scene);
  switch (trigger) {
    case 'forced':
      return input?.kind === 'election-timer';
    case 'timeout':
      return input === null && (timer === 'election' || timer === 'candidacy');
    case 'retry':
      return input === null && timer !== null && scene.previous.past.some((event) => startsCampaign(event, node.id));
    case 'request':
      return (type === 'Request' || (node.paxos?.queue.length ?? 0) > 0) && (node.state.leader === 0 || scene.config.election === 'basic');
    case 'basic':
      return scene.config.election === 'basic' && isTriggeredBy('request', node, scene);
    case 'asked':
      return input?.kind === 'campaign';
    case 'transfer':
      return type === 'TakeOver' || type === 'TimeoutNow';
    case 'elected':
      return timer === 'probe' && scene.config.election === 'ble';
    case 'pre-vote':
      return type === 'PreVoteReply' && hasPreVoteQuorum(node, scene);
  }
}

function ensureOccasion(occasion: ElectionEventCause, scene: Scene): void {
  const { input, timer } = scene.event;
  const type = handledTypeOf(scene);
  const holds = {
    timeout: input === null && (timer === 'election' || timer === 'candidacy'),
    forced: input?.kind === 'election-timer',
    asked: input?.kind === 'campaign' || type === 'TakeOver' || type === 'TimeoutNow',
    request: type === 'Request' && isTriggeredBy('request', scene.previous.node(scene.event.actor), scene),
  };
  ensure(occasion === null || holds[occasion], `the occasion is not “${occasion}”`);
}

function ensureRefusalReason(claim: Claim<'vote-refused'>, request: AnyMessage, scene: Scene): void {
  const voter = scene.previous.node(claim.node);
  const { at } = scene.event;
  const { heardAt, settings } = voter.state;
  switch (claim.reason) {
    case 'leads':
      return ensure(hasRole(voter, 'leader') && hasRole(scene.node(voter.id), 'leader'), 'the node is not the leader');
    case 'heard':
      return ensure(heardAt !== null && clockOf(voter, at) - heardAt < settings.electionTimeoutMicros, 'the node has heard nobody in time');
    case 'lease':
      return ensure(isBoundByLease(voter, claim.candidate, at), 'no lease binds the node');
    case 'not-member':
      return ensure(!isMember(claim.candidate, voter), 'the candidate is a member');
    case 'higher-ballot':
      ensureEqual(claim.ballot, voter.promised, 'promise');
      return ensure(isAbove(claim.ballot, ballotOf(request)!), 'that ballot is not higher');
    case 'voted':
      ensureEqual([claim.votedFor, claim.ballot, claim.ballot], [voter.votedFor, voter.ballot, ballotOf(request)], 'vote');
      return ensure(claim.votedFor !== claim.candidate && claim.votedFor !== 0, 'the node has not voted for another candidate');
    case 'log': {
      ensureLogEnds(claim, voter, request);
      const byLength = hasSwitch(scene.config, 'longest-log-wins');
      return ensure(byLength ? claim.own.index > claim.candidates.index : isNewer(claim.own, claim.candidates), 'the log is no reason');
    }
    default:
      ensure(false, 'there is no such reason');
  }
}

/** A node assumes a lease for one lease period after a restart. It has granted one if it has heard a leader, or has led, since then. */
function ensureLeaseKnowledge({ node, reason, isLeaseAssumed }: Claim<'no-campaign' | 'vote-refused'>, scene: Scene): void {
  if (reason !== 'lease') return ensure(isLeaseAssumed === undefined, 'the reason is no lease');
  const { sim, state } = scene.node(node);
  const period = Math.ceil(state.settings.leaseMicros * (1 + state.settings.driftBoundPpm / 1e6));
  // Free space restarts only a node that its full disk has stopped.
  const restart = scene.past.findLast(
    ({ input, before }) => restarts(input, node) && (input?.kind !== 'free-disk' || before[node - 1]!.status === 'damaged'),
  );
  const readyAt = restart === undefined ? null : clockOf(scene.after(restart.number).node(node), restart.at);
  if (isLeaseAssumed === true)
    return ensure(readyAt !== null && localTime(sim.clock, scene.event.at) - readyAt <= period, 'the node has not restarted recently');
  const hasGranted = scene.past.slice(restart?.number ?? 0).some(({ handled: m, after }) => {
    const hearsLeader = m?.to === node && ['Heartbeat', 'AppendEntries', 'InstallSnapshot'].includes(m.message.type);
    return hearsLeader || hasRole(after[node - 1], 'leader');
  });
  ensure(hasGranted, 'the node has granted no lease since its start');
}

function ensureLogEnds({ own, candidates }: { own: LogEnd; candidates: LogEnd }, voter: NodeView, request: AnyMessage): void {
  ensure(request.type === 'RequestVote', 'the message is no RequestVote');
  ensureEqual([own, candidates], [logEndOf(voter), { index: request.lastIndex, term: request.lastTerm }], 'ends of the logs');
}

/** Returns the request, after checking that the latest event grants it. */
function ensureGrantsVote(candidate: NodeId, scene: Scene): AnyMessage {
  const { from, message } = scene.ensureHandled();
  ensure(from === candidate && typeOf(message) === 'RequestVote', `the event handles no RequestVote of n${candidate}`);
  ensure(!refusesRequest(scene) && scene.node(scene.event.actor).votedFor === candidate, 'the server does not vote');
  return message;
}

function ensureStepDownReason({ node, why, seen, ballot }: Claim<'step-down'>, scene: Scene): void {
  const { handled, timer, at } = scene.event;
  const before = scene.previous.node(node);
  if (why === 'higher-ballot') {
    ensure(handled !== null, 'the event handles no message');
    const m = handled.message;
    const carried = m.type === 'Reject' ? m.promised : 'term' in m ? termBallot(m.term) : ballotOf(m);
    ensure(carried !== null && isAbove(carried, ballot), 'the message has no higher ballot');
    return ensureEqual(seen ?? carried, carried, 'seen ballot');
  }
  ensure(seen === null, 'the sentence names a higher ballot, which is not the reason');
  if (why === 'cannot-learn') {
    const lacksEntries = (before.paxos?.leadership?.chosenUpTo ?? 0) > before.commitIndex;
    return ensure((timer === 'learn' && lacksEntries) || handledTypeOf(scene) === 'InstallCheckpoint', 'the node waits for no entries');
  }
  if (why === 'overtaken') {
    const slots = range(
      before.commitIndex + 1,
      Math.max(before.commitIndex + 1, scene.node(node).commitIndex, before.state.log.last() + 1),
    );
    const isTaken = slots.some((slot) => scene.run.choices.chosen(slot, scene.count).some((p) => !isSameBallot(p.ballot, ballot)));
    return ensure(!scene.isRaft && timer !== 'heartbeat' && (isTaken || !scene.isSafe), 'no other ballot has chosen a slot that it needs');
  }
  ensure(why === 'no-quorum' && timer !== null && scene.config.checkQuorum, 'the node does not check its quorum in this event');
  const isRecent = (event: { readonly at: number }): boolean =>
    clockOf(before, at) - clockOf(before, event.at) < scene.config.electionTimeoutMicros;
  const heard = scene.past.filter(isRecent).flatMap(({ handled: m }) => {
    const isAnswer = m?.to === node && ['HeartbeatAck', 'Accepted', 'AppendReply'].includes(m.message.type);
    return isAnswer && m.message.type !== 'Accepted' && isSameBallot(ballotOf(m.message), ballot) ? [m.from] : [];
  });
  ensure(!isQuorum({ nodes: [node, ...heard], electorates: electoratesOf(before, 'both') }), 'a quorum has answered within the timeout');
}

export const ELECTION_CHECKS: Checks<Exclude<keyof ElectionClaims, ReconnectionKind | RivalryKind>> = {
  'pre-vote'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    ensure(now.ensureAllSent(claim.messages, (m) => typeOf(m.message) === 'PreVote').length > 0, 'the node asks nobody');
    ensureOccasion(claim.occasion, now);
    ensure(now.event.timer !== 'resend', 'the node only repeats its requests');
  },
  'ballot-raised'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const [before, after] = [now.previous, now].map((at) => at.node(claim.node).paxos?.ble);
    ensure(now.event.timer === 'probe' && now.config.election === 'ble', 'no probe round ends');
    ensureEqual([claim.elected, claim.ballot], [before?.elected, after?.ballot], 'ballots');
    ensure(isAbove(claim.ballot, claim.elected) && isAbove(claim.ballot, before!.ballot), 'the node does not raise its ballot');
    ensure(before!.replies.get(claim.elected.node)?.connected !== true, 'the elected node has reported a quorum');
  },
  campaign(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    ensure(startsCampaign(now.event, claim.node), 'the node starts no election');
    ensureEqual(claim.ballot, now.node(claim.node).ballot, 'ballot');
    ensure(isTriggeredBy(claim.trigger, now.previous.node(claim.node), now), `the trigger is not “${claim.trigger}”`);
  },
  'no-campaign'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { event } = now;
    const node = now.previous.node(claim.node);
    ensureOccasion(claim.occasion, now);
    const asksFirst = event.messages.some((m) => typeOf(m.message) === 'PreVote');
    ensure(!startsCampaign(event, node.id) && !asksFirst, 'the node starts an election');
    const holds = {
      leader: hasRole(node, 'leader'),
      'not-member': !isMember(node.id, node) || (node.raft?.removedAt ?? null) !== null,
      witness: isWitness(node),
      lease: isBoundByLease(node, node.id, event.at),
    };
    ensure(claim.reason === null || holds[claim.reason], `the reason is not “${claim.reason}”`);
    ensureLeaseKnowledge(claim, now);
  },
  'election-request'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { isRequest } = exchangeOf({ ...claim, slot: null }, now);
    const sent = now.ensureAllSent(claim.messages, (m) => isRequest(m.message));
    ensureList(
      sent.map((m) => m.to),
      'receivers',
    );
    for (const { message: m } of sent) {
      const actual =
        m.type === 'RequestVote' ? [undefined, { index: m.lastIndex, term: m.lastTerm }] : ['firstSlot' in m && m.firstSlot, undefined];
      ensureEqual([claim.firstSlot, claim.logEnd], actual, 'content of the request');
    }
  },
  'vote-refused'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { from, message } = now.ensureHandled();
    const expected = claim.isPreVote ? 'PreVote' : now.isRaft ? 'RequestVote' : 'Prepare';
    ensureEqual([claim.candidate, expected], [from, typeOf(message)], 'request');
    ensure(refusesRequest(now), 'the node does not refuse');
    now.ensureAllSent(claim.messages, (m) => m.to === from && ['Reject', 'Vote', 'PreVoteReply', 'Members'].includes(m.message.type));
    ensureRefusalReason(claim, message, now);
    ensureLeaseKnowledge(claim, now);
  },
  'no-leader-now'(claim, scene) {
    scene.ensureSupport(claim);
    ensureEqual(claim.node, scene.event.actor, 'acting node');
    for (const { id, status, role } of scene.nodes) ensure(status !== 'up' || role === 'follower', `n${id} is a ${role}`);
  },
  leaderless(claim, scene) {
    scene.ensureSupport(claim);
    ensure(!scene.nodes.some((n) => n.status === 'up' && hasRole(n, 'leader')), 'a running node leads');
  },
  'old-promise'(claim, scene) {
    const now = scene.eventOf(claim);
    const { from, to, message } = now.ensureHandled([claim.message]);
    ensure(message.type === 'Promise' && isAbove(claim.ballot, message.ballot), 'the message is no promise for an earlier ballot');
    const before = now.previous.node(to);
    ensure(hasRole(before, 'candidate', claim.ballot), 'the receiver is no candidate in that ballot');
    const after = now.node(to);
    const isCounted =
      hasRole(after, 'leader') || after.paxos!.candidacy?.promises.get(from) !== before.paxos!.candidacy!.promises.get(from);
    ensureEqual(claim.isCounted, isCounted, 'counted');
  },
  'election-failed'(claim, scene) {
    const { node, ballot, tally } = claim;
    const now = scene.after(claim.events.at(-1)!);
    const { timer, actor } = now.event;
    ensure(actor === node && timer === (now.isRaft ? 'election' : timer === 'election' ? timer : 'candidacy'), 'the timer does not fire');
    ensure(hasRole(now.previous.node(node), 'candidate', ballot), 'the node was no candidate in that ballot');
    ensure(!hasRole(now.node(node), 'candidate', ballot), 'the election goes on');
    const round = { node, ballot, slot: null };
    const counted = countedReplies(round, now);
    now.ensureSupport(claim, ({ handled }) => handled !== null && counted.get(handled.from) === handled);
    ensureElectorates(tally.electorates, ...electoratesOfRound(round, now));
    ensureTally(tally, (m) => counted.has(m));
    ensure(!isQuorum(tally), 'the replies are a quorum');
  },
  'split-vote'(claim, scene) {
    const { ballot, candidates, down } = claim;
    ensure(scene.isRaft && candidates.length > 1, 'there are no two Raft candidates');
    scene.ensureSupport(claim, ({ actor, before, after }) => after[actor - 1]?.votedFor !== before[actor - 1]?.votedFor);
    // A crash can erase a vote before anyone has seen it. The server is then in an earlier term, or votes again.
    const votes = new Map(
      scene.nodes.map((n) => [n.id, isAbove(ballot, n.ballot) ? [] : votesOf(n.id, ballot, scene).slice(scene.isSafe ? -1 : 0)]),
    );
    const undecided = scene.nodes
      .filter((n) => votes.get(n.id)!.length === 0 && !isAbove(n.ballot, ballot) && !down.includes(n.id))
      .map((n) => n.id);
    for (const id of down) ensure(!isAlive(scene.node(id)), `n${id} is not down`);
    ensureSameSet(
      candidates.map((c) => c.node),
      [...votes.values()].flat(),
      'candidates',
    );
    for (const { node, voters } of candidates) {
      const actual = [...votes].flatMap(([voter, votedFor]) => (votedFor.includes(node) ? [voter] : []));
      ensureSameSet(voters, actual, `voters of n${node}`);
      ensure(!isQuorum({ nodes: [...voters, ...undecided], electorates: electoratesOf(scene.node(node), 'election') }), `n${node} can win`);
    }
    const win = (down.length === 0 ? scene.run.events.slice(0, scene.rulesLastUntil) : scene.undisturbedFuture).find(({ after }) =>
      after.some((n) => hasRole(n, 'leader', ballot)),
    );
    ensure(win === undefined, `the term gets a leader in event ${win?.number}`);
  },
  elected(claim, scene) {
    const { leader, ballot, tally } = claim;
    const now = scene.after(claim.events.at(-1)!);
    ensure(
      hasRole(now.node(leader), 'leader', ballot) && !hasRole(now.previous.node(leader), 'leader', ballot),
      'the node does not become the leader',
    );
    const round = { node: leader, ballot, slot: null };
    const counted = countedReplies(round, now);
    now.ensureSupport(claim, ({ handled }) => handled !== null && counted.get(handled.from) === handled);
    ensureElectorates(tally.electorates, ...electoratesOfRound(round, now));
    ensureTally(tally, (m) => counted.has(m) && isQuorum({ ...tally, nodes: [...counted.keys()] }));
    ensure(tally.nodes.length === 0 ? hasSwitch(now.config, 'skip-phase-1') : isQuorum(tally), 'the replies are no quorum');
    const { isReply } = exchangeOf(round, now);
    ensureEqual(
      claim.countsOldPromise,
      tally.nodes.some((m) => !isReply(counted.get(m)!.message)),
      'counts an old promise',
    );
    for (const m of claim.replies.map((ref) => now.message(ref)))
      ensure(m.to === leader && isReply(m.message) && now.fateOf(m) === 'handled', `message ${m.id} is no counted reply`);
    for (const m of claim.late.map((ref) => now.message(ref))) {
      const isLate = m.to === leader && isReply(m.message) && ['in-flight', 'held'].includes(now.fateOf(m));
      ensure(isLate && !tally.nodes.includes(m.from), `message ${m.id} is no reply that is still awaited`);
    }
  },
  'step-down'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    ensure(hasRole(now.previous.node(claim.node), claim.was, claim.ballot), `the node was no ${claim.was} in that ballot`);
    ensure(!hasRole(now.node(claim.node), claim.was, claim.ballot) && now.node(claim.node).role !== 'leader', 'the node keeps its role');
    if (claim.messages.length > 0) now.ensureHandled(claim.messages);
    ensureStepDownReason(claim, now);
  },
  'check-quorum'(claim, scene) {
    const { checkQuorum, electionTimeoutMicros } = scene.eventOf(claim, claim.node).config;
    const resigns = scene
      .siblings('step-down')
      .some(({ node, was, why }) => node === claim.node && was === 'leader' && why === 'no-quorum');
    ensure(checkQuorum && resigns, 'the node does not step down because of that setting');
    ensureEqual(claim.micros, 2 * electionTimeoutMicros, 'duration');
  },
  'just-resumed'(claim, scene) {
    const { input, at } = scene.run.events[claim.events[0]!]!;
    scene.ensureSupport({ events: claim.events.slice(1) });
    ensureEqual([{ kind: 'resume', node: claim.node }, scene.event.at], [input, at], 'first event');
    ensure(scene.event.timer !== null && scene.event.actor === claim.node, '“its timer is overdue”: no timer of the node fires');
  },
  'lease-over'(claim, scene) {
    const { node } = claim;
    const then = scene.after(claim.events[0]!);
    scene.ensureSupport({ events: claim.events.slice(1) });
    const wasHeldBack = then.event.actor === node && isBoundByLease(then.previous.node(node), node, then.event.at);
    ensure(wasHeldBack && !startsCampaign(then.event, node), 'no lease held the node back in the first event');
    const asksFirst = scene.event.actor === node && scene.event.messages.some((m) => typeOf(m.message) === 'PreVote');
    ensure(asksFirst || startsCampaign(scene.event, node), 'the node starts no election');
    ensure(!isBoundByLease(scene.previous.node(node), node, scene.event.at), 'a lease still binds the node');
  },
  abdicate(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const [before, after] = [now.previous.node(claim.node), now.node(claim.node)];
    ensure(now.config.election === 'basic' && isSameBallot(before.ballot, claim.ballot), 'the node has no such Basic Paxos ballot');
    ensure(before.role !== 'follower' && (after.role === 'follower' || startsCampaign(now.event, claim.node)), 'the node keeps its ballot');
    ensure(!isAbove(after.promised, claim.ballot) || after.promised.node === claim.node, 'a higher ballot makes it step down');
  },
  'second-vote'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    ensureEqual(claim.ballot, ballotOf(ensureGrantsVote(claim.candidate, now)), 'term');
    const isEarlier = claim.earlier !== claim.candidate && votesOf(claim.node, claim.ballot, now.previous).includes(claim.earlier);
    ensure(isEarlier, `the server has not voted for n${claim.earlier} before`);
  },
  'vote-for-old-log'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    ensureLogEnds(claim, now.previous.node(claim.node), ensureGrantsVote(claim.candidate, now));
    ensure(isNewer(claim.own, claim.candidates), 'its own log is not more up to date');
  },
  'vote-forgotten'(claim, scene) {
    const now = scene.eventOf(claim);
    const node = now.node(claim.node);
    ensure(['restart', 'free-disk', 'power-failure'].includes(now.event.input?.kind ?? ''), 'the event is no restart');
    ensure(
      node.status === 'up' && isSameBallot(node.ballot, claim.ballot) && node.votedFor === 0,
      'the server is in another term, or has a vote',
    );
    ensure(votesOf(node.id, claim.ballot, now.previous).includes(claim.candidate), `the server has not voted for n${claim.candidate}`);
  },
};
