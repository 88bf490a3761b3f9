// Checks of the claims about what happens in Paxos for one value. They read messages, disks and node states, and no node's notes.
import type { NodeId } from '../../../src/base/units.ts';
import { ONE_VALUE_SLOT, type Ballot, type Entry, type Vote } from '../../../src/consensus/index.ts';
import type { OneValueEventClaims } from '../../../src/core/claims/one-value-claims.ts';
import type { MessageRef } from '../../../src/core/claims/parts.ts';
import type { AnyMessage } from '../../../src/core/sim/events.ts';
import { ensureBallotEnds, ensureBallotStarts, ensureFirstChoice, ensureLearns, ensureRequest, forEachAction } from './action-checks.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, isEqual, reject } from './ensure.ts';
import { hasRole, isAbove, isSameBallot } from './nodes.ts';
import { countedReplies, decisionOf, firstChoiceOf, neededBy, pickVote, proposedEntryOf, wantedBy } from './one-value-facts.ts';
import { ballotOf, votesWrittenIn, type Checks, type Scene } from './scene.ts';

function ensureContent(message: AnyMessage, ballot: Ballot, entry: Entry | null): void {
  ensureEqual([ballot, entry], [ballotOf(message), 'entry' in message ? message.entry : null], 'ballot and value');
}

const reportIn = (message: AnyMessage | undefined): Vote | null => {
  ensure(message?.type === 'Promise', 'there is no such promise');
  return pickVote(message.votes[0]);
};

/** The claim must list exactly the messages of this type that its events receive from other nodes. */
function ensureArrivals(
  claim: Pick<OneValueEventClaims['votes-cast'], 'messages'> & { readonly events: readonly number[] },
  type: string,
  scene: Scene,
): void {
  const handled = claim.events.flatMap((n) => scene.run.events[n]!.handled ?? []).filter((m) => m.from !== m.to && m.message.type === type);
  ensureSameSet(
    claim.messages.map((ref) => scene.message(ref).id),
    handled.map(({ id }) => id),
    'messages',
  );
}

function ensureOneRoute(messages: readonly MessageRef[]): void {
  const share = (field: 'type' | 'from' | 'to'): boolean => messages.every((m) => m[field] === messages[0]![field]);
  ensure(share('type') && (share('from') || share('to')), 'one sentence cannot name these messages');
}

function findUnusedReason(then: Scene, node: NodeId, message: AnyMessage, from: NodeId): string | null {
  const { previous } = then;
  const before = previous.node(node);
  if (before.status === 'damaged') return 'damaged';
  const ballot = ballotOf(message)!;
  const isCounted = (type: 'Promise' | 'Accepted', inBallot: Ballot): boolean => countedReplies(previous, node, type, inBallot).has(from);
  switch (message.type) {
    case 'Prepare':
      return isSameBallot(before.promised, ballot) ? 'repeated' : null;
    case 'Accept':
      return then.responsesTo(from).some(({ type }) => type === 'Accepted') ? 'repeated' : null;
    case 'Decided':
      return decisionOf(before) === null ? null : 'repeated';
    case 'Reject':
      if (before.role === 'follower' || !isSameBallot(before.ballot, ballot)) return 'stale';
      return then.node(node).role === before.role ? 'directed' : null;
    case 'Promise':
      if (!hasRole(before, 'candidate', then.config.switches.includes('count-old-promise') ? undefined : ballot)) return 'stale';
      return isCounted('Promise', before.ballot) ? 'repeated' : null;
    default:
      if (!('entry' in message) && !hasRole(before, 'leader', ballot)) return 'stale';
      return isCounted('Accepted', ballot) ? 'repeated' : null;
  }
}

export const ONE_VALUE_EVENT_CHECKS: Checks<keyof OneValueEventClaims> = {
  attempt(claim, scene) {
    const then = ensureBallotStarts(claim, scene);
    const { input, timer, written } = then.event;
    ensure(claim.isRetry ? timer !== null && decisionOf(then.node(claim.node)) === null : input?.kind === 'propose', 'the cause differs');
    ensure(
      written.some(({ record }) => record.type === 'promise' && isSameBallot(record.ballot, claim.ballot)),
      'the node does not write the ballot',
    );
    ensureEqual(claim.isAcceptor, claim.node <= scene.config.nodes, 'role');
  },
  broadcast(claim, scene) {
    ensureList(
      claim.messages.map(({ to }) => to),
      'receivers',
    );
    const { type } = claim.messages[0]!;
    const sent = scene
      .eventOf(claim)
      .ensureAllSent(claim.messages, ({ message }) => message.type === type && isSameBallot(ballotOf(message), claim.ballot));
    for (const { message } of sent) ensureContent(message, claim.ballot, claim.entry);
  },
  'promises-made'(claim, scene) {
    ensureArrivals(claim, 'Prepare', scene);
    forEachAction(claim, claim.reports, scene, ({ node, vote }, then) => {
      const prepare = claim.messages.find(({ id }) => id === then.event.handled?.id) ?? reject('no Prepare arrives');
      ensureEqual(node, prepare.to, 'acceptor');
      ensure(isAbove(claim.ballot, then.previous.node(node).promised), 'the promise is not new');
      ensureEqual(vote, reportIn(ensureRequest(prepare, claim.ballot, null, then)), 'reported vote');
    });
  },
  'requests-rejected'(claim, scene) {
    forEachAction(claim, claim.rejections, scene, ({ message: ref, promised }, then) => {
      const reply = ensureRequest(ref, claim.ballot, claim.entry, then);
      ensureEqual(promised, then.node(ref.to).promised, 'promise');
      ensure(isAbove(promised, claim.ballot) && reply?.type === 'Reject', 'the node does not reject');
    });
  },
  'value-selected'(claim, scene) {
    const { node, ballot, entry, reports } = claim;
    const then = scene.eventOf(claim, node);
    ensure(!hasRole(then.previous.node(node), 'leader', ballot), 'the value was already fixed');
    ensureEqual([ballot, entry], [then.node(node).paxos!.ballot, proposedEntryOf(then.node(node))], 'proposal');
    ensureEqual(claim.wanted, wantedBy(then, node), 'wanted value');
    const promises = countedReplies(then, node, 'Promise', ballot);
    ensureSameSet(
      reports.map((report) => report.node),
      promises.keys(),
      'promises',
    );
    for (const report of reports) ensureEqual(report.vote, reportIn(promises.get(report.node)), 'reported vote');
    const votes = reports.flatMap(({ vote }) => vote ?? []);
    const isHighest = votes.some((vote) => isEqual(vote.entry, entry) && votes.every((other) => !isAbove(other.ballot, vote.ballot)));
    ensureEqual(claim.basis, votes.length === 0 ? 'free' : isHighest ? 'highest' : 'broken-rule', 'basis');
    ensure(claim.basis !== 'free' || isEqual(entry, claim.wanted), 'the value is not its own');
  },
  'votes-cast'(claim, scene) {
    ensureArrivals(claim, 'Accept', scene);
    ensureList(claim.nodes, 'voters');
    forEachAction(claim, claim.nodes, scene, (node, { event }) =>
      ensureEqual([node, pickVote(claim)], [event.actor, pickVote(votesWrittenIn(event)[0])], 'voter and vote'),
    );
  },
  'reply-sync'(claim, scene) {
    const { reply, waits } = claim;
    const holdsReply = (node: number): boolean =>
      scene.nodes.some(({ id }) => scene.awaitingSync(node, id).some(({ type }) => type === reply));
    const released = claim.writers.flatMap(({ node }) => (waits && !holdsReply(node) ? node : []));
    ensureSameSet(claim.released ?? [], released, 'nodes that no longer wait');
    forEachAction(claim, claim.writers, scene, ({ node, micros }, then) => {
      const { from, to, message } = then.ensureHandled();
      const { written, messages, at } = then.event;
      const [request, record] = reply === 'Promise' ? ['Prepare', 'promise'] : ['Accept', 'vote'];
      ensureEqual([node, request], [to, message.type], 'acceptor and request');
      ensure(
        written.some((row) => row.record.type === record),
        'the node writes no such record',
      );
      ensure(
        then.responsesTo(from).some(({ type }) => type === reply),
        'the node has no such reply',
      );
      const isReply = (sent: { readonly to: number; readonly message: AnyMessage }): boolean =>
        sent.to === from && sent.message.type === reply;
      ensureEqual(waits, !messages.some(isReply), 'waits');
      const { sync, held } = then.node(node).sim.disk;
      const isReleased = waits && sync !== null && sync.covers >= held.findLast(({ sends }) => sends.some(isReply))!.afterRows;
      ensureEqual(micros, isReleased ? sync.dueAt - at : null, 'end of the running sync');
    });
  },
  'value-chosen'(claim, scene) {
    ensureFirstChoice(claim, ONE_VALUE_SLOT, scene);
    ensureEqual(claim.acceptors, scene.config.nodes, 'acceptors');
  },
  'decision-learned'(claim, scene) {
    ensureArrivals(claim, claim.source, scene);
    ensureEqual(claim.isChosen, isEqual(firstChoiceOf(scene)?.entry, claim.entry), 'really chosen');
    forEachAction(claim, claim.learners, scene, ({ node, senders }, then) => {
      const { from, to, message } = then.ensureHandled();
      ensureEqual([node, claim.source, claim.ballot], [to, message.type, ballotOf(message)], 'learner and source');
      ensureLearns(node, { slot: ONE_VALUE_SLOT, entry: claim.entry }, then);
      ensureSameSet(senders, message.type === 'Decided' ? [from] : countedReplies(then, node, 'Accepted', claim.ballot).keys(), 'senders');
    });
  },
  'attempt-ended'(claim, scene) {
    const { node, preemption } = claim;
    const then = ensureBallotEnds(claim, preemption?.seen ?? null, scene);
    const after = then.node(node);
    ensureEqual([claim.phase, 'follower'], [then.previous.node(node).role === 'candidate' ? 1 : 2, after.role], 'phase and new role');
    if (preemption === null) ensure(then.event.timer !== null, 'no timer fires');
    else {
      const { message } = then.ensureHandled([preemption.message]);
      ensureEqual(preemption.seen, message.type === 'Reject' ? message.promised : ballotOf(message), 'higher ballot');
    }
    const [timer] = after.sim.timers.values();
    ensureEqual(claim.retry, timer ? { micros: timer.dueAt - then.event.at, isBackoff: then.config.backoff } : null, 'retry');
  },
  'reply-counted'(claim, scene) {
    const then = scene.eventOf(claim);
    const { from, to, message } = then.ensureHandled([claim.message]);
    ensure(message.type === 'Promise' || message.type === 'Accepted', 'the message is no reply');
    ensure(!countedReplies(then.previous, to, message.type, claim.ballot).has(from), 'the sender was already counted');
    const counted = countedReplies(then, to, message.type, claim.ballot);
    ensure(counted.has(from), 'the reply does not count');
    ensureEqual([claim.count, claim.needed], [counted.size, neededBy(then.node(to), message.type)], 'count and quorum');
  },
  'message-unused'(claim, scene) {
    const then = scene.eventOf(claim);
    const { id, from, to, message } = then.message(claim.message);
    const { happening, written } = then.event;
    ensure(happening.kind === 'deliver' && happening.flight.id === id && written.length === 0, 'the message does not arrive unused');
    ensureEqual(claim.reason, then.node(to).status === 'paused' ? 'queued' : findUnusedReason(then, to, message, from), 'reason');
  },
  'deliveries-changed'(claim, scene) {
    ensureOneRoute(claim.messages);
    forEachAction(claim, claim.messages, scene, (ref, then) => {
      const { input, sent } = then.event;
      ensureEqual([claim.action, claim.micros], [input?.kind, input?.kind === 'delay' ? input.byMicros : 0], 'action');
      ensureEqual(then.message(ref).id, sent.at(-1)?.id, 'message');
    });
  },
  'messages-lost'(claim, scene) {
    ensureOneRoute(claim.losses.map(({ message }) => message));
    forEachAction(claim, claim.losses, scene, ({ message, why }, then) =>
      ensureEqual({ event: then.event.number, why }, then.message(message).loss, 'loss'),
    );
  },
};
