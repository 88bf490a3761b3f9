// Checks of the claims about timeouts, and about messages that can still arrive.
import type { DelayClaims } from '../../../src/core/claims/delay-claims.ts';
import type { Round } from '../../../src/core/claims/parts.ts';
import type { AnyMessage } from '../../../src/core/sim/events.ts';
import { ensureLatestAttempt, findLoss } from './attempts.ts';
import { ensure, ensureEqual, isEqual } from './ensure.ts';
import { checkpointIn } from './executions.ts';
import { hasRole, isAbove, isQuorum, knowsChosen, voteOf } from './nodes.ts';
import {
  countedReplies,
  electoratesOfRound,
  ensureMissingReply,
  exchangeOf,
  handlingsOf,
  refusesRequest,
  restarts,
  startOf,
} from './rounds.ts';
import type { Message } from './run-record.ts';
import { ballotOf, entriesIn, slotOf, typeOf, votesWrittenIn, type Checks, type Scene } from './scene.ts';

const isPositiveReply = (m: AnyMessage): boolean =>
  m.type === 'Promise' || m.type === 'Accepted' || (m.type === 'Vote' && m.granted && !m.pre) || (m.type === 'AppendReply' && m.match > 0);

/** Two positive replies have the same effect if they acknowledge the same thing. */
const effectOf = (m: AnyMessage): unknown => (isPositiveReply(m) ? [m.type, ballotOf(m), slotOf(m)] : m);

/** Returns the reply that the latest event handles, after checking that it completes the round's quorum. */
function ensureDecidingReply(round: Round, scene: Scene): Message {
  const reply = scene.ensureHandled();
  const counted = countedReplies(round, scene);
  ensure(counted.get(reply.from) === reply, 'the event counts no new reply of the round');
  const nodes = [...counted.keys()];
  const others = nodes.filter((node) => node !== reply.from);
  ensure(
    electoratesOfRound(round, scene).some((electorates) => isQuorum({ nodes, electorates }) && !isQuorum({ nodes: others, electorates })),
    'the reply does not complete the quorum',
  );
  return reply;
}

const departureOf = ({ id, sentIn }: Message, { run }: Scene): number => run.events[sentIn]!.sent.find((f) => f.id === id)!.sentAt;

export const DELAY_CHECKS: Checks<keyof DelayClaims> = {
  'copies-under-way'(claim, scene) {
    const { world } = scene;
    const dropped = scene.message(claim.message);
    const { from, to, message } = dropped;
    scene.ensureSupport(claim);
    ensureEqual(scene.fateOf(dropped), 'lost', 'fate');
    ensure(
      !world.isCut(from, to) && !scene.drops(typeOf(message), from, to) && world.nodes[to - 1]?.status !== 'crashed',
      'no copy can arrive',
    );
    const inFlight = world.flights().filter((f) => f.from === from && f.to === to && f.fate === 'arrive');
    const others = [...inFlight.map((f) => f.message), ...(from <= world.nodes.length ? scene.awaitingSync(from, to) : [])];
    ensureEqual(claim.copies, others.filter((other) => isEqual(effectOf(other), effectOf(message))).length, 'copies');
  },
  'request-orphaned'(claim, scene) {
    const command = scene.command(claim);
    const node = scene.node(claim.node);
    const { event } = scene.eventOf(claim);
    const requests = command.requests.filter(({ to }) => to === node.id);
    ensure(node.status === 'up' && !scene.isAnswered(command), 'the node is not up, or the command is answered');
    if (claim.cause === 'restarted') {
      ensure(restarts(event.input, node.id) && requests.some(({ sentIn }) => sentIn < event.number), 'no restart follows a request');
      return ensure(!requests.some((m) => scene.fateOf(m) === 'handled' && m.handledIn! > event.number), 'the node has the request again');
    }
    if (claim.cause === 'read-unconfirmed') {
      const before = scene.after(event.number).previous.node(node.id);
      const isHandled = requests.some(({ handledIn }) => handledIn === event.number);
      ensure(isHandled && claim.operation.op === 'get' && before.role === 'leader', 'the node does not handle the read as a leader');
      const replies = scene.sent(node.id, claim.client).filter(({ sentIn }) => sentIn >= event.number);
      ensure(!replies.some(({ message }) => message.type === 'Reply' && scene.run.command(message) === command), 'the node has answered');
      return ensure(!hasRole(node, 'leader', before.ballot), 'the node still leads in that ballot');
    }
    const proposed = [...votesWrittenIn(event), ...event.messages.flatMap(({ message }) => entriesIn(message))];
    const hasCommand = proposed.some(
      ({ entry }) => entry.type === 'commands' && entry.commands.some((x) => scene.run.command(x) === command),
    );
    ensure(event.actor === node.id && hasCommand, 'the node does not propose the command in that event');
    ensure(!hasRole(node, 'leader', event.after[node.id - 1]!.ballot), 'the node still leads in that ballot');
  },
  'leader-unheard'(claim, scene) {
    const message = scene.message(claim.message);
    const { from, to, loss } = message;
    ensure(scene.event.actor === to && scene.event.timer === 'election', 'the receiver does not time out');
    ensure(scene.node(from).status === 'up' && hasRole(scene.node(from), 'leader'), 'the sender is no running leader');
    ensure('commitIndex' in message.message, 'the message has no commit index');
    scene.ensureSupport(claim, ({ number }) => number === loss?.event);
    ensure((claim.isLost ? ['lost'] : ['in-flight', 'held']).includes(scene.fateOf(message)), 'the message has another fate');
    ensure(claim.wasCut !== true || (claim.isLost && loss?.why === 'cut'), 'no cut link has caused the loss');
    const heard = scene.sent(from, to).filter((m) => 'commitIndex' in m.message && scene.fateOf(m) === 'handled');
    ensure(!claim.isLost || heard.every((m) => m.handledIn! < claim.events[0]!), 'the receiver has heard from the leader since');
  },
  'one-way-cut'(claim, scene) {
    const { world } = scene.eventOf(claim);
    ensure(world.isCut(claim.from, claim.to) && !world.isCut(claim.to, claim.from), 'the link is not cut in that direction alone');
  },
  'election-unsent'(claim, scene) {
    const { isRequest } = exchangeOf({ ...claim, slot: null }, scene);
    const others = scene.nodes.filter(({ id }) => id !== claim.node);
    const start = startOf(claim, scene);
    scene.ensureSupport(claim);
    ensure(
      others.some(({ id }) => scene.awaitingSync(claim.node, id).some(isRequest)),
      'no request waits for fsync',
    );
    ensure(
      !others.some(({ id }) => scene.sent(claim.node, id).some((m) => m.sentIn >= start && isRequest(m.message))),
      'a request has left',
    );
  },
  'caught-up-after-pause'({ node, slot, events }, scene) {
    const then = scene.after(events[0]!);
    scene.ensureSupport({ events: events.slice(1) });
    ensureEqual(then.event.input, { kind: 'resume', node }, 'input');
    ensure(
      then.nodes.some((n) => hasRole(n, 'leader') && n.appliedIndex === slot),
      'no leader had that applied index',
    );
    ensure(scene.previous.node(node).appliedIndex < slot && scene.node(node).appliedIndex >= slot, 'the node does not reach the slot now');
  },
  'awaited-fsync'(claim, scene) {
    ensure(claim.events.length === 2, 'the claim must cite the start of the wait and the reply');
    const [then, now] = [scene.after(claim.events[0]!), scene.after(claim.events[1]!)];
    const reply = ensureDecidingReply(claim, now);
    ensure(now.message(claim.reply) === reply, 'the event handles another reply');
    const { from, to, message } = reply;
    const original = reply.copyOf === undefined ? reply : scene.run.messages.get(reply.copyOf)!;
    const isHeld = then.event.actor === from && then.event.held > 0 && then.responsesTo(to).some((m) => isEqual(m, message));
    ensure(isHeld, 'the reply does not begin to wait in the first event');
    ensure(scene.run.events[original.sentIn]!.happening.kind === 'sync', 'no sync has released the reply');
    const during = scene.run.events.slice(then.count, original.sentIn);
    ensure(
      during.every(({ after }) => after[from - 1]!.status === 'up'),
      'the sender has not run all the time',
    );
    ensureEqual(claim.micros, scene.run.events[original.sentIn]!.at - then.event.at, 'wait');
  },
  'awaited-message'(claim, scene) {
    const now = scene.eventOf(claim);
    const reply = ensureDecidingReply(claim, now);
    const slow = now.message(claim.message);
    const granted = handlingsOf(claim, reply.from, now).filter((then) => !refusesRequest(then));
    ensure(
      slow === reply || slow.handledIn === Math.min(...granted.map(({ event }) => event.number)),
      'the reply did not wait for the message',
    );
    ensureEqual(claim.micros, slow.schedules.at(-1)!.arrivesAt - departureOf(slow, scene), 'time in the network');
  },
  'promise-unheard'(claim, scene) {
    const { missing, vote } = claim;
    const now = scene.eventOf(claim, claim.node);
    const isElected = hasRole(now.node(claim.node), 'leader', claim.ballot) && hasRole(now.previous.node(claim.node), 'candidate');
    ensure(isElected && claim.slot === null, 'the event wins no election');
    const counted = countedReplies(claim, now);
    ensure(!counted.has(missing.node), 'the Promise was counted');
    ensureMissingReply(missing, exchangeOf(claim, now), now);
    const hadVote = (then: Scene): boolean =>
      isEqual(voteOf(then.node(missing.node), vote.slot), { ballot: vote.ballot, entry: vote.entry });
    ensure(
      handlingsOf(claim, missing.node, now).some((then) => !refusesRequest(then) && hadVote(then)),
      'the node has not promised with that vote',
    );
    const reports = [...counted.values()].flatMap(({ message }) => (message.type === 'Promise' ? message.votes : []));
    ensure(
      !reports.some(({ slot, ballot, entry }) => slot === vote.slot && (isEqual(entry, vote.entry) || isAbove(ballot, vote.ballot))),
      'the vote would change nothing',
    );
  },
  'entry-under-way'(claim, scene) {
    const late = scene.message(claim.message);
    const receiver = scene.node(late.to);
    scene.ensureSupport(claim);
    ensure(
      entriesIn(late.message).some(({ slot }) => slot === claim.slot),
      'the message has no entry for the slot',
    );
    ensure(voteOf(receiver, claim.slot) === undefined && !knowsChosen(receiver, claim.slot), 'the receiver has the entry');
    ensureEqual(claim.isHeld ? 'held' : 'in-flight', scene.fateOf(late), 'fate');
    ensure(!claim.isDelayed || scene.actionsOn(late).includes('delay'), 'the user has not delayed the message');
  },
  'previous-attempt'(claim, scene) {
    const attempt = scene.message(claim.message);
    const { id, from, to, message } = attempt;
    const loss = findLoss(attempt, scene);
    scene.ensureSupport(claim, ({ number }) => number === loss?.event);
    const isQueued = scene.fateOf(attempt) === 'in-flight' && scene.world.flights().every((flight) => flight.id !== id);
    ensureEqual(claim.fate === 'delayed' ? 'in-flight' : claim.fate, loss?.why ?? (isQueued ? 'queued' : scene.fateOf(attempt)), 'fate');
    ensure(claim.fate !== 'delayed' || scene.actionsOn(attempt).includes('delay'), 'the user has not delayed the message');
    const isSameKind = ({ message: m }: Message): boolean =>
      m.type === message.type && (checkpointIn(m) !== undefined || slotOf(m) === slotOf(message));
    ensureLatestAttempt(attempt, scene.sent(from, to).filter(isSameKind), scene);
  },
};
