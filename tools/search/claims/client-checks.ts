// Checks of the claims about a client's command.
import { USER_CLIENT_ID, type NodeId } from '../../../src/base/units.ts';
import type { Claim } from '../../../src/core/claims/claim.ts';
import type { ClientClaims, QueueReason, SentCommand } from '../../../src/core/claims/client-claims.ts';
import type { ClientCommand, SlotEntry } from '../../../src/core/claims/parts.ts';
import type { AnyMessage } from '../../../src/core/sim/events.ts';
import type { CommandId, Entry } from '../../../src/consensus/entry.ts';
import { ensure, ensureEqual, ensureSameSet, isEqual, range } from './ensure.ts';
import {
  clockOf,
  electoratesOf,
  hasRole,
  hasSwitch,
  isBoundByLease,
  isQuorum,
  isSameBallot,
  memberListsOf,
  voteOf,
  type NodeView,
} from './nodes.ts';
import { concernsExchange, ensureMissingReply, type Exchange } from './rounds.ts';
import type { Message } from './run-record.ts';
import { ballotOf, supportsChoice, typeOf, votesWrittenIn, type Checks, type Scene } from './scene.ts';
import { proposalsOf } from './takeover-checks.ts';
import { ensureStaleRead } from './missed-writes.ts';
import { ensureSegments } from './segment-checks.ts';
import { ensureChosenState } from './state-checks.ts';

export const isSameCommand = (a: CommandId, b: CommandId): boolean => a.session === b.session && a.sequence === b.sequence;
const isAbout = (m: AnyMessage, type: string, command: CommandId): boolean =>
  m.type === type && 'session' in m && isSameCommand(m, command);

export const hasCommand = (entry: Entry | undefined, command: CommandId): boolean =>
  entry?.type === 'commands' && entry.commands.some((c) => isSameCommand(c, command));

const exchangeOf = (command: ClientCommand): Exchange => ({
  asker: command.client,
  requestType: 'Request',
  replyTypes: ['Reply', 'Redirect'],
  isRequest: (m) => isAbout(m, 'Request', command),
  isReply: (m) => isAbout(m, 'Reply', command) || isAbout(m, 'Redirect', command),
});

function ensureRequests(claim: { commands: readonly SentCommand[]; events: readonly number[] }, isRetry: boolean, scene: Scene): void {
  const sent = claim.commands.map((ref) => {
    const { client, requests, timeouts } = scene.command(ref);
    const message = scene.message(ref.message);
    ensure(client === USER_CLIENT_ID && requests.includes(message), 'the message is not the user’s request for the command');
    ensure(isRetry ? timeouts.includes(message.sentIn) : message.sentIn === requests[0]!.sentIn, 'the request has another cause');
    const requested = 'mode' in message.message && message.message.mode;
    ensure((ref.mode ?? requested) === requested, `the mode of the request is ${requested}`);
    return message;
  });
  ensureSameSet(
    sent.map((m) => m.sentIn),
    claim.events,
    'events',
  );
  ensure(new Set(sent.map((m) => `${m.to} ${scene.run.events[m.sentIn]!.at}`)).size === 1, 'the requests differ in node or time');
}

/** Returns the scene after the claim's event, in which the node must handle a request for the command. */
function ensureHandlesRequest(claim: ClientCommand & { node: NodeId; events: readonly number[] }, scene: Scene): Scene {
  const now = scene.eventOf(claim, claim.node);
  ensure(now.command(claim).requests.includes(now.ensureHandled()), 'the event handles no request for the command');
  return now;
}

const hasApplied = ({ state }: NodeView, { session, sequence }: CommandId): boolean =>
  (state.machine.session(session)?.sequence ?? 0) >= sequence;

function isQueuedBecause(why: QueueReason, node: NodeView): boolean {
  const { paxos, raft, commitIndex, state } = node;
  const leadership = paxos?.leadership ?? null;
  switch (why) {
    case 'no-leader':
      return node.role !== 'leader';
    case 'window':
      return node.role === 'leader' && (leadership?.nextSlot ?? state.log.last() + 1) > commitIndex + state.settings.window;
    case 'learning':
      return leadership !== null && (commitIndex < leadership.chosenUpTo || leadership.nextSlot <= leadership.recoverTo);
    case 'batch':
      return leadership?.batchWaits === true && paxos!.queue.length < state.settings.batchSize;
    case 'basic':
      return node.config.election === 'basic' && leadership?.served === true;
    case 'transfer':
      return (leadership?.transfer ?? raft?.leadership?.transfer ?? null) !== null;
    case 'membership': {
      if (leadership === null) return false;
      const isProposed = [...leadership.proposals.values()].some((p) => p.entry.type === 'configuration');
      const isLeaving = !memberListsOf(node).at(-1)!.includes(node.id);
      return (
        isProposed ||
        (leadership.resumeSlot ?? null) !== null ||
        isLeaving ||
        memberListsOf(node).length > 1 ||
        paxos!.configurations.at(-1)!.slot > 0
      );
    }
  }
}

const holdsRead = ({ paxos, raft }: NodeView, read: CommandId, where: 'leader' | 'follower'): boolean =>
  (where === 'leader' ? ((paxos ?? raft)!.leadership?.reads ?? []) : (paxos?.reads ?? [])).some((r) => isSameCommand(r, read));

/** Whether, since it handled the request, a quorum has acknowledged heartbeats that the leader sent after that. */
function isConfirmedByQuorum(request: Message, scene: Scene): boolean {
  const node = scene.previous.node(request.to);
  const later = scene.past.slice(request.handledIn!);
  const sent = later.flatMap((event) => event.messages).filter((m) => m.from === node.id && typeOf(m.message) === 'Heartbeat');
  const round = Math.min(...sent.map((m) => ('round' in m.message ? m.message.round : Infinity)));
  const acknowledgers = later.flatMap(({ handled: m }) => {
    const isAcknowledgment = m?.to === node.id && (m.message.type === 'HeartbeatAck' || m.message.type === 'AppendReply');
    return isAcknowledgment && 'round' in m.message && m.message.round >= round && isSameBallot(ballotOf(m.message), node.ballot)
      ? [m.from]
      : [];
  });
  const views = [node, scene.node(node.id), scene.after(request.handledIn!).node(node.id)];
  return views.some((view) => isQuorum({ nodes: [node.id, ...acknowledgers], electorates: electoratesOf(view, 'proposal') }));
}

/** Whether the node had a lease when it handled the request, or as a follower has got one since. */
function isConfirmedByLease(request: Message, scene: Scene): boolean {
  const then = scene.after(request.handledIn!);
  const node = then.node(request.to);
  const now = clockOf(node, then.event.at);
  if (!hasRole(node, 'leader')) return (scene.node(node.id).paxos?.followerLease.until ?? 0) > now;
  const { leaseMicros } = node.state.settings;
  const granters = then.past.flatMap(({ handled: m }) => {
    const isAcknowledgment = m?.to === node.id && (m.message.type === 'HeartbeatAck' || m.message.type === 'AppendReply');
    const isRecent = isAcknowledgment && 'sentAt' in m.message && m.message.sentAt + leaseMicros > now;
    return isRecent && isSameBallot(ballotOf(m.message), node.ballot) ? [m.from] : [];
  });
  return leaseMicros > 0 && isQuorum({ nodes: [node.id, ...granters], electorates: electoratesOf(node, 'proposal') });
}

function ensureStoredReply(claim: Claim<'stored-reply'>, scene: Scene): void {
  const now = ensureHandlesRequest(claim, scene);
  ensure(hasApplied(now.previous.node(claim.node), claim), 'the node had not applied the command');
  now.ensureSent([claim.message], (m) => isAbout(m.message, 'Reply', claim));
}

/** Pairs each write with its event. One node must have sent all the replies to the user. */
function listJoinedReplies({ commands, events }: Claim<'stored-replies' | 'answered-together'>): (SentCommand & Pick<Claim, 'events'>)[] {
  ensure(commands.length > 1 && commands.length === events.length, 'the claim does not cite one event for each of several commands');
  for (const { client, operation, message } of commands)
    ensure(client === USER_CLIENT_ID && operation.op !== 'get' && message.from === commands[0]!.message.from, 'the replies are not alike');
  return commands.map((command, i) => ({ ...command, events: [events[i]!] }));
}

export const CLIENT_CHECKS: Checks<keyof ClientClaims> = {
  request: (claim, scene) => ensureRequests(claim, false, scene),
  retry: (claim, scene) => ensureRequests(claim, true, scene),
  'retry-at-leader'(claim, scene) {
    const now = scene.eventOf(claim, USER_CLIENT_ID);
    const { requests } = now.command(claim);
    const { to } = now.ensureSent([claim.message], (m) => requests.includes(m) && m.sentIn > requests[0]!.sentIn)[0]!;
    ensure(now.node(to).status === 'up' && hasRole(now.node(to), 'leader'), `n${to} is no running leader`);
  },
  'from-retry'(claim, scene) {
    const { event } = scene.eventOf(claim, USER_CLIENT_ID);
    const { requests } = scene.command(claim);
    const isSent = event.messages.some((m) => requests.includes(m) && m.to === claim.node);
    ensure(isSent && event.number > requests[0]!.sentIn, 'the event sends no retry to the node');
  },
  'retry-arrives'(claim, scene) {
    const { requests } = scene.command(claim);
    const request = scene.eventOf(claim).ensureHandled([claim.message]);
    ensure(requests.includes(request) && request.sentIn > requests[0]!.sentIn, 'the message is no retry of the command');
  },
  'duplicate-request'(claim, scene) {
    const now = ensureHandlesRequest(claim, scene);
    const { client } = now.command(claim);
    now.ensureHandled([claim.message]);
    ensure(!now.responsesTo(client).some((m) => 'session' in m && isSameCommand(m, claim)), 'the node answers');
    ensure(!votesWrittenIn(now.event).some(({ entry }) => hasCommand(entry, claim)), 'the node proposes the command');
    const node = now.previous.node(claim.node);
    ensureEqual(claim.isOutdated, hasApplied(node, { ...claim, sequence: claim.sequence + 1 }), 'has applied a later command');
    const isQueued = (node.paxos?.queue ?? node.raft?.leadership?.queue ?? []).some((q) => isSameCommand(q, claim));
    const isProposed = now.run.choices.all().some((p) => p.proposedIn < now.count && hasCommand(p.entry, claim));
    ensure(claim.isOutdated || isQueued || isProposed, 'the command is not in progress');
  },
  logged(claim, scene) {
    scene.command(claim);
    const chosen = scene.run.choices.chosen(claim.slot, scene.count).filter((p) => hasCommand(p.entry, claim));
    ensure(chosen.length > 0, 'no chosen entry in the slot has the command');
    scene.ensureSupport(claim, (event) => chosen.some((p) => supportsChoice(event, p)));
  },
  'early-read'(claim, scene) {
    const { answer, operation } = scene.command(claim);
    scene.ensureSupport(claim);
    ensure(operation.op === 'get' && answer?.reply.from === claim.node, 'the node has answered no such read');
    ensureEqual(scene.run.events[answer.reply.sentIn]!.after[claim.node - 1]!.appliedIndex, claim.slot - 1, 'applied index');
    const chosen = scene.run.choices.chosen(claim.slot, scene.count);
    ensure(
      chosen.some(({ entry }) => entry.type === 'commands' && isSameCommand(entry.commands[0]!, claim)),
      'the read is not first in that slot',
    );
  },
  'unapplied-write'(claim, scene) {
    const { slot, operation } = claim;
    const isWrite = (entry: Entry): boolean => entry.type === 'commands' && entry.commands.some((c) => isEqual(c.operation, operation));
    const chosen = scene.run.choices.chosen(slot, scene.count).filter((p) => isWrite(p.entry));
    ensure(operation.op !== 'get' && chosen.length > 0, 'no chosen entry in the slot has that write');
    scene.ensureSupport(claim, (event) => chosen.some((p) => supportsChoice(event, p)));
    ensure(scene.node(claim.node).appliedIndex < slot, 'the node has applied the slot');
    const isRead = (read: Claim<'local-read'>): boolean => read.node === claim.node && read.operation.key === operation.key;
    ensure(scene.siblings('local-read').some(isRead), 'the node answers no read of that key');
  },
  'not-leader'(claim, scene) {
    const node = scene.node(claim.node);
    scene.ensureSupport(claim, ({ messages }) => messages.some((m) => m.to === node.id && m.message.type === 'Request'));
    ensure(node.status === 'up' && node.role !== 'leader' && node.role === claim.role, `the node is a ${node.role} and is ${node.status}`);
    ensure(scene.isRaft || scene.config.election !== 'basic', 'Basic Paxos has no stable leader');
  },
  unanswered(claim, scene) {
    const command = scene.command(claim);
    const exchange = exchangeOf(command);
    scene.ensureSupport(claim, (event) => concernsExchange(exchange, event));
    ensure(!scene.isAnswered(command), 'the command is answered');
    ensure(
      command.requests.some((m) => m.to === claim.missing.node && m.sentIn < scene.count),
      'the node has not been asked',
    );
    if (claim.missing.reason !== 'lease') return ensureMissingReply(claim.missing, exchange, scene);
    const node = scene.node(claim.missing.node);
    const isQueued = node.paxos?.queue.some((q) => isSameCommand(q, claim)) === true;
    ensure(isQueued && isBoundByLease(node, node.id, scene.event.at), 'no lease keeps the node from campaigning for the command');
  },
  'will-retry'(claim, scene) {
    const command = scene.command(claim);
    scene.ensureSupport(claim, (event) => concernsExchange(exchangeOf(command), event));
    ensure(!scene.isAnswered(command), 'the command is answered');
    const latest = command.requests.findLast((m) => m.sentIn < scene.count && m.copyOf === undefined)!;
    const sending = scene.after(latest.sentIn);
    const redirect = scene.past
      .slice(latest.sentIn + 1)
      .findLast(({ handled }) => handled !== null && isAbout(handled.message, 'Redirect', command));
    const { config, event } = redirect === undefined ? sending : scene.after(redirect.number);
    const dueAt = event.at + (redirect === undefined ? config.clientTimeoutMicros : Math.floor(config.clientTimeoutMicros / 4));
    ensureEqual(claim.micros, dueAt - scene.event.at, 'time until the next attempt');
  },
  redirect(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    now.command(claim);
    now.ensureSent([claim.message], ({ message: m }) => isAbout(m, 'Redirect', claim) && 'leader' in m && m.leader === claim.leader);
  },
  queued(claim, scene) {
    const node = ensureHandlesRequest(claim, scene).node(claim.node);
    const queue = node.paxos?.queue ?? node.raft?.leadership?.queue ?? [];
    ensure(
      queue.some((q) => isSameCommand(q, claim)),
      'the command is not in the queue',
    );
    ensure(isQueuedBecause(claim.why, node), `the reason is not “${claim.why}”`);
  },
  'stored-reply': ensureStoredReply,
  'stored-replies'(claim, scene) {
    for (const reply of listJoinedReplies(claim)) ensureStoredReply({ ...reply, kind: 'stored-reply', node: reply.message.from }, scene);
  },
  'answered-together'(claim, scene) {
    for (const reply of listJoinedReplies(claim)) {
      const { answer } = scene.command(reply);
      ensure(answer !== null && answer.event === reply.events[0], 'the client gets no first reply in that event');
      ensure(answer.reply === scene.message(reply.message) && answer.result.ok !== false, 'that message reports no success');
    }
  },
  'late-reply'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    now.command(claim);
    ensure(!hasRole(now.node(claim.node), 'leader'), 'the node leads');
    ensure(!hasApplied(now.previous.node(claim.node), claim) && hasApplied(now.node(claim.node), claim), 'the node does not apply it now');
    now.ensureSent([claim.message], (m) => isAbout(m.message, 'Reply', claim));
  },
  'proposed-again'(claim, scene) {
    const { leader, slot } = claim;
    const now = scene.eventOf({ events: claim.events.slice(-1) }, leader);
    const isEarlier = (p: SlotEntry): boolean => p.slot === slot && hasCommand(p.entry, claim);
    now.command(claim);
    now.ensureSupport(claim, ({ number }) => proposalsOf(leader, now.after(number)).some(isEarlier));
    ensure(
      proposalsOf(leader, now).some((p) => p.slot > slot && hasCommand(p.entry, claim)),
      'the leader does not propose the command in a later slot',
    );
    const node = now.node(leader);
    ensure(hasCommand(voteOf(node, slot)?.entry, claim) && node.appliedIndex < slot, 'the slot has no unapplied copy of the command');
  },
  'duplicate-skipped'(claim, scene) {
    const { slot } = claim;
    const now = scene.eventOf(claim, claim.node);
    const { before, after } = now.event;
    now.command(claim);
    ensure(before[claim.node - 1]!.appliedIndex < slot && slot <= after[claim.node - 1]!.appliedIndex, 'the node does not apply the slot');
    const isIn = (s: number): boolean =>
      now.run.choices.inSlot(s).some((p) => hasCommand(p.entry, claim) && (!now.isSafe || now.isChosen(p)));
    ensure(isIn(slot) && range(1, slot - 1).some(isIn), 'the log does not have the command there and in an earlier slot');
    const outcomes = now.event.notes.flatMap((note) => (note.kind === 'apply' && note.slot === slot ? note.results : []));
    ensure(
      outcomes.some((outcome) => isSameCommand(outcome, claim) && outcome.repeated),
      'the node executes the command again',
    );
  },
  'routine-write'(claim, scene) {
    const { answer, requests, timeouts } = scene.command(claim);
    const { event } = scene.eventOf(claim);
    ensure(claim.operation.op !== 'get' && answer?.event === event.number && answer.result.ok !== false, 'no write succeeds in this event');
    ensure(timeouts.length === 0 && requests.every(({ to }) => to === claim.leader), 'the write did not go straight to that node');
    ensure(
      scene.run.choices.chosen(claim.slot, scene.count).some((p) => hasCommand(p.entry, claim)),
      'the write is not chosen in the slot',
    );
    ensureEqual(claim.micros, event.at - scene.run.events[requests[0]!.sentIn]!.at, 'duration');
  },
  answered(claim, scene) {
    const { answer, requests, timeouts } = scene.command(claim);
    const { event } = scene.eventOf(claim);
    ensure(answer?.event === event.number && answer.reply === scene.message(claim.message), 'the client gets no first reply in this event');
    ensureEqual(claim.result, answer.result, 'result');
    ensureEqual(claim.micros, event.at - scene.run.events[requests[0]!.sentIn]!.at, 'duration');
    ensureEqual(claim.timeouts, timeouts.length, 'timeouts');
    if (claim.segments !== undefined) ensureSegments(claim.segments, scene.command(claim), scene.run);
    if (claim.isStale) ensureStaleRead(scene.command(claim), scene);
  },
  'state-current'(claim, scene) {
    const { appliedIndex, status } = scene.node(claim.node);
    scene.ensureSupport(claim);
    const later = scene.run.choices.all().find((p) => p.slot > appliedIndex && (p.chosenIn ?? Infinity) < scene.count);
    ensure(status === 'up' && later === undefined, `the node has not applied the chosen slot ${later?.slot}`);
    ensureChosenState(scene.node(claim.node), scene);
  },
  'read-check'(claim, scene) {
    const now = ensureHandlesRequest(claim, scene);
    const isQuorumRead = claim.needs === 'quorum';
    ensure(holdsRead(now.node(claim.node), claim, isQuorumRead ? 'leader' : 'follower'), 'the node does not hold the read for that');
    const { message } = now.ensureHandled();
    ensureEqual(claim.mode, 'mode' in message && message.mode, 'mode');
    now.ensureAllSent(claim.messages, (m) => typeOf(m.message) === (isQuorumRead ? 'Heartbeat' : 'LeaseRequest'));
  },
  'local-read'(claim, scene) {
    const { node, by } = claim;
    const now = scene.eventOf({ events: claim.events.slice(-1) }, node);
    const confirmations = ['HeartbeatAck', 'AppendReply', 'LeaseGrant'];
    now.ensureSupport(claim, ({ handled: m, before, after }) => {
      if (m?.to !== node) return false;
      // When a leader applies a membership change, it confirms its waiting reads again (rule Q2).
      const hasChange = scene.run.choices.all().some(({ entry }) => entry.type === 'configuration');
      const mayApplyChange = hasChange && after[node - 1]!.appliedIndex > before[node - 1]!.appliedIndex;
      return isAbout(m.message, 'Request', claim) || confirmations.includes(m.message.type) || mayApplyChange;
    });
    const { message } = now.ensureSent([claim.message], (m) => isAbout(m.message, 'Reply', claim))[0]!;
    ensure(message.type === 'Reply' && message.mode !== 'log', 'the read went through the log');
    ensureEqual(claim.isStale, message.mode === 'stale', 'stale');
    const requests = now.command(claim).requests.filter((m) => m.to === node && now.fateOf(m) === 'handled');
    if (by === null) return;
    ensure(!claim.isStale, 'nothing confirms a stale read');
    const isConfirmed = {
      quorum: (request: Message) => hasRole(now.previous.node(node), 'leader') && isConfirmedByQuorum(request, now),
      lease: (request: Message) => message.mode !== 'quorum' && isConfirmedByLease(request, now),
      nothing: () => hasSwitch(now.config, 'read-without-quorum'),
    }[by];
    ensure(requests.some(isConfirmed), `the read is not confirmed by “${by}”`);
  },
};
