// A round of requests and replies, reconstructed from the messages: who has replied, and why the others have not.
import type { Address, EventNumber, NodeId } from '../../../src/base/units.ts';
import type { Electorate, MessageRef, MissingReply, Round } from '../../../src/core/claims/parts.ts';
import type { AnyMessage } from '../../../src/core/sim/events.ts';
import { ensureLatestAttempt } from './attempts.ts';
import { ensure, ensureEqual, reject } from './ensure.ts';
import { electoratesOf, hasRole, hasSwitch, isAbove, isBoundByLease, isSameBallot, knownEntryOf } from './nodes.ts';
import type { Message, RunEvent } from './run-record.ts';
import { ballotOf, entriesIn, typeOf, type Scene } from './scene.ts';
import type { DiskRow } from '../../../src/core/sim/inputs.ts';
import { voteInRecord } from './choices.ts';
import { findErasure } from './disk-checks.ts';

/** The requests of `asker` and the replies that it waits for. */
export interface Exchange {
  readonly asker: Address;
  readonly requestType: MessageRef['type'];
  readonly replyTypes: readonly MessageRef['type'][];
  readonly isRequest: (m: AnyMessage) => boolean;
  /** Whether the message is a positive reply. */
  readonly isReply: (m: AnyMessage) => boolean;
  /** Whether the row is the vote that the requests ask for, if they ask for one. */
  readonly isVote?: (row: DiskRow) => boolean;
}

export function exchangeOf({ node: asker, ballot, slot }: Round, { isRaft }: Scene): Exchange {
  const isOwn = (m: AnyMessage, type: MessageRef['type']): boolean => typeOf(m) === type && isSameBallot(ballotOf(m), ballot);
  if (slot === null) {
    const [requestType, replyType] = isRaft ? (['RequestVote', 'Vote'] as const) : (['Prepare', 'Promise'] as const);
    const isReply = (m: AnyMessage): boolean => isOwn(m, replyType) && !isRefusal(m);
    return { asker, requestType, replyTypes: [replyType], isRequest: (m) => isOwn(m, requestType), isReply };
  }
  const requestType = isRaft ? 'AppendEntries' : 'Accept';
  return {
    asker,
    requestType,
    replyTypes: [isRaft ? 'AppendReply' : 'Accepted'],
    isVote({ record }) {
      const vote = voteInRecord(record);
      return vote?.slot === slot && isSameBallot(vote.ballot, ballot);
    },
    isRequest: (m) =>
      m.type === 'InstallSnapshot'
        ? isOwn(m, m.type) && m.snapshot.index >= slot
        : isOwn(m, requestType) && entriesIn(m).some((e) => e.slot === slot),
    isReply: (m) =>
      isSameBallot(ballotOf(m), ballot) &&
      ((m.type === 'Accepted' && m.slot === slot) ||
        (m.type === 'AppendReply' && m.match >= slot) ||
        (m.type === 'Appended' && m.index >= slot)),
  };
}

const isRefusal = (m: AnyMessage): boolean =>
  m.type === 'Reject' || ('granted' in m && !m.granted) || (m.type === 'AppendReply' && m.refused !== null);

/** Whether the node that handles a request in the scene's latest event refuses it. */
export function refusesRequest(scene: Scene): boolean {
  const { from, message } = scene.ensureHandled();
  const isOutdated = (m: AnyMessage): boolean => m.type === 'AppendReply' && 'term' in message && m.term > message.term;
  const isRemovalNotice = (m: AnyMessage): boolean => m.type === 'Members' && (message.type === 'Prepare' || message.type === 'PreVote');
  return scene.responsesTo(from).some((m) => isRefusal(m) || isOutdated(m) || isRemovalNotice(m));
}

/** The scenes in which the member, while it was running, has handled a request of the round. */
export function handlingsOf(round: Round, member: NodeId, scene: Scene): Scene[] {
  const { isRequest } = exchangeOf(round, scene);
  const requests = scene.sent(round.node, member).filter((m) => isRequest(m.message) && scene.fateOf(m) === 'handled');
  return requests.map((m) => scene.after(m.handledIn!)).filter(({ event }) => event.before[member - 1]!.status === 'up');
}

export function startsCampaign({ before, after }: RunEvent, node: NodeId): boolean {
  const [was, is] = [before[node - 1], after[node - 1]];
  return (
    was !== undefined && is !== undefined && is.role !== 'follower' && (was.role === 'follower' || !isSameBallot(was.ballot, is.ballot))
  );
}

/** The latest event in which the node started an election in this ballot. A rule switch lets a node use a ballot twice. */
export function startOf({ node, ballot }: Pick<Round, 'node' | 'ballot'>, { run, count }: Scene): EventNumber {
  for (let n = count - 1; n >= 0; n--) {
    const event = run.events[n]!;
    if (event.actor === node && startsCampaign(event, node) && isSameBallot(event.after[node - 1]!.ballot, ballot)) return n;
  }
  return reject(`n${node} has never campaigned in that ballot`);
}

/** The first reply of each node that the round's node has handled while it had its role in the round's ballot. */
export function countedReplies(round: Round, scene: Scene): Map<NodeId, Message> {
  const { node, ballot, slot } = round;
  const { isReply } = exchangeOf(round, scene);
  const start = startOf(round, scene);
  const countsOld = slot === null && hasSwitch(scene.config, 'count-old-promise');
  const counted = new Map<NodeId, Message>();
  for (const { handled, before } of scene.run.events.slice(start, scene.count)) {
    if (handled?.to !== node || counted.has(handled.from)) continue;
    const isCandidate = hasRole(before[node - 1], 'candidate', ballot);
    const isActive = hasRole(before[node - 1], 'leader', ballot) || (isCandidate && slot === null);
    const isOld = countsOld && isCandidate && handled.message.type === 'Promise';
    if (isActive && (isReply(handled.message) || isOld)) counted.set(handled.from, handled);
  }
  return counted;
}

/** The round's electorates before and after the latest event, which can change the node's configuration. */
export const electoratesOfRound = ({ node, slot }: Round, scene: Scene): Electorate[][] =>
  [scene, scene.previous].map((s) => electoratesOf(s.node(node), slot === null ? 'election' : 'proposal', slot));

/** Whether the node still waits for replies. */
export function isRunning({ node, ballot, slot }: Round, scene: Scene): boolean {
  const view = scene.node(node);
  if (slot === null) return hasRole(view, 'candidate', ballot);
  if (!hasRole(view, 'leader', ballot)) return false;
  if (view.paxos === null) return slot > view.commitIndex && slot <= view.state.log.last();
  return view.paxos.leadership!.proposals.has(slot) && slot > view.paxos.log.floor && knownEntryOf(view, slot) === undefined;
}

export const messagesOf = ({ asker, isRequest, isReply }: Exchange, member: NodeId, scene: Scene): Message[] => [
  ...scene.sent(asker, member).filter((m) => isRequest(m.message)),
  ...scene.sent(member, asker).filter((m) => isReply(m.message)),
];

export const waitsForSync = ({ asker, isReply }: Exchange, member: NodeId, scene: Scene): boolean =>
  scene.awaitingSync(member, asker).some(isReply);

/** Whether the message is in flight, and nothing that a viewer can see now will stop it. */
export function canArrive(m: Message, scene: Scene): boolean {
  const receiver = scene.world.nodes[m.to - 1];
  const isOnLink = scene.world.flights().some((f) => f.id === m.id);
  const isBlocked = isOnLink && (scene.world.isCut(m.from, m.to) || scene.drops(typeOf(m.message), m.from, m.to));
  return scene.fateOf(m) === 'in-flight' && !isBlocked && receiver?.status !== 'crashed' && receiver?.status !== 'damaged';
}

const CONNECTIVITY_INPUTS = 'crash restart pause resume power-failure partition isolate cut mend heal drop-every stop-dropping'.split(' ');

export const changesConnectivity = ({ input, worldNotes }: RunEvent): boolean =>
  CONNECTIVITY_INPUTS.includes(input?.kind ?? '') || worldNotes.some((note) => note.kind === 'crashed');

/** Whether the event sends, handles, loses or manipulates one of the exchange's messages, or can have stopped one. */
export function concernsExchange({ asker, isRequest, isReply }: Exchange, event: RunEvent): boolean {
  const dropped = event.worldNotes.flatMap((note) => (note.kind === 'dropped' ? [note.flight] : []));
  const flights = [...event.sent, ...dropped, ...('flight' in event.happening ? [event.happening.flight] : [])];
  return (
    changesConnectivity(event) || flights.some((m) => (m.from === asker && isRequest(m.message)) || (m.to === asker && isReply(m.message)))
  );
}

export function ensureMissingReply(missing: MissingReply, exchange: Exchange, scene: Scene): void {
  const { node } = missing;
  const { asker } = exchange;
  const view = scene.node(node);
  const messages = messagesOf(exchange, node, scene);
  if ('message' in missing) {
    const message = scene.message(missing.message);
    ensure(messages.includes(message), `message ${message.id} is no request to n${node} or reply from it`);
    if (missing.reason === 'was-down') {
      // A node that is still replaying its log is down too.
      const arrival = message.handledIn ?? message.loss?.event ?? Infinity;
      const wasDown =
        message.loss?.why === 'down' || ['crashed', 'damaged'].includes(scene.run.events[arrival]?.before[node - 1]?.status ?? '');
      ensure(message.to === node && arrival < scene.count && wasDown, `n${node} was not down when message ${message.id} arrived`);
    } else ensureEqual(missing.reason, scene.fateOf(message), `fate of message ${message.id}`);
    ensure(missing.isQueued !== true || !scene.world.flights().some(({ id }) => id === message.id), 'the message has not arrived');
    const isRepetition = scene.claims[0]?.kind === 'resend' || scene.claims[0]?.kind === 'retry';
    if (isRepetition && message.from === asker && missing.isQueued !== true)
      ensureLatestAttempt(
        message,
        messages.filter((m) => m.from === asker && scene.fateOf(m) !== 'handled'),
        scene,
      );
    if (missing.reason === 'in-flight' || missing.reason === 'held') return;
    const isResent = (m: Message): boolean => m.from === asker && m.sentIn === scene.count - 1;
    const other = messages.find((m) => m.id > message.id && !isResent(m) && (canArrive(m, scene) || scene.fateOf(m) === 'held'));
    ensure(other === undefined, `message ${other?.id} is still on its way`);
    return ensure(!waitsForSync(exchange, node, scene), `a reply of n${node} waits for fsync`);
  }
  if (missing.reason === 'fsync') return ensure(waitsForSync(exchange, node, scene), `no reply of n${node} waits for fsync`);
  const reply = messages.find((m) => m.to === asker && canArrive(m, scene) && m.fate === 'arrive');
  ensure(reply === undefined, `the reason is not “${missing.reason}”: the reply ${reply?.id} of n${node} is in flight`);
  if (missing.reason === 'standing-loss') {
    const isRequest = missing.type === exchange.requestType;
    ensure(isRequest || exchange.replyTypes.includes(missing.type), `${missing.type} is not a message of this exchange`);
    return ensure(isRequest ? scene.drops(missing.type, asker, node) : scene.drops(missing.type, node, asker), 'there is no such loss');
  }
  if (missing.reason === 'down') return ensure(view.status === 'crashed', `n${node} is ${view.status}`);
  if (missing.reason === 'damaged') return ensure(view.status === 'damaged', `n${node} is ${view.status}`);
  if (missing.reason === 'paused') return ensure(view.status === 'paused', `n${node} is ${view.status}`);
  if (missing.reason === 'cut') return ensure(scene.world.isCut(asker, node), `the link to n${node} is not cut`);
  if (missing.reason === 'cut-back')
    return ensure(scene.world.isCut(node, asker) && !scene.world.isCut(asker, node), 'another link is cut');
  if (missing.reason === 'erased') {
    const { causes } = findErasure(node, (row) => exchange.isVote?.(row) === true, scene);
    return ensure(causes.includes('unsynced') || causes.includes('false-sync'), `n${node} lost the entry in another way`);
  }
  ensureRefused(missing.reason, messages, node, scene);
}

function ensureRefused(reason: MissingReply['reason'], messages: readonly Message[], node: NodeId, scene: Scene): void {
  const isRunning = (m: Message): boolean => scene.after(m.handledIn!).node(node).status !== 'damaged';
  const handled = messages.filter((m) => m.to === node && scene.fateOf(m) === 'handled' && isRunning(m));
  ensure(handled.length > 0, `n${node} has handled no request`);
  const then = scene.after(Math.max(...handled.map((m) => m.handledIn!)));
  ensure(refusesRequest(then), `n${node} did not refuse the last request that it handled`);
  const { from, message } = then.ensureHandled();
  const voter = then.previous.node(node);
  const isElection = message.type === 'Prepare' || message.type === 'RequestVote';
  const isLease = isElection && isBoundByLease(voter, from, then.event.at);
  if (reason === 'refusal-lost')
    ensure(
      then.event.messages.some((m) => m.to === from && scene.fateOf(m) === 'lost'),
      'no refusal was lost',
    );
  else if (reason === 'lease') ensure(isLease, `no lease bound n${node}`);
  else
    ensure(
      reason === 'refused' && (!isLease || voter.raft !== null || isAbove(voter.promised, ballotOf(message)!)),
      `a lease bound n${node}`,
    );
}

export const restarts = (input: Scene['event']['input'], node: number): boolean =>
  input?.kind === 'power-failure' || ((input?.kind === 'restart' || input?.kind === 'free-disk') && input.node === node);
