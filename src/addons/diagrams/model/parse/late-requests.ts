// Authors draw a request where it is sent. This file finds the requests that arrive later, as their acceptors' drawn replies show.
import { groupBy, type Slot } from '../../../../base/index.ts';
import type { LogEvent, LogMessage } from '../multi-paxos/log-sequence.ts';
import type { ActorIndex, MessageEvent, SequenceEvent, SequenceMessage } from '../sequence.ts';
import type { ReadingLog } from './reading-log.ts';

type Message = SequenceMessage | LogMessage;
type MessageOf<Type extends Message['type']> = Message & { readonly type: Type };
type Request = MessageOf<'Prepare' | 'Accept'>;

/** An event of either kind of diagram that sends or delivers a message. */
interface Transfer<Content = Message> extends Pick<MessageEvent, 'from' | 'to' | 'delivery'> {
  /** The index of the event. */
  readonly index: number;
  readonly message: Content;
  /** True if the text has sent the message earlier, and states that it arrives here. */
  readonly isArrival: boolean;
}

/** A request that an acceptor handles, with the first reply that the text draws for it. */
interface Receipt {
  readonly request: Transfer<Request>;
  /** False for a server's own request, and for a drawn arrival. */
  readonly isMovable: boolean;
  reply?: Transfer<MessageOf<'Promise' | 'Accepted' | 'Reject'>>;
}

const slotOf = (message: Message): Slot | null => ('slot' in message ? message.slot : null);

const isReply = ({ message: { type } }: Transfer): boolean => type === 'Promise' || type === 'Accepted' || type === 'Reject';

const isSameRequest = (a: Message, b: Request): boolean => a.type === b.type && a.ballot === b.ballot && slotOf(a) === slotOf(b);

/** Whether a Promise reports the vote for an Accept. Null if it leaves that open. */
function reportsVote(promise: Message | undefined, accept: Request): boolean | null {
  if (promise?.type !== 'Promise' || accept.type !== 'Accept') return null;
  const slot = slotOf(accept);
  const vote = 'vote' in promise ? promise.vote : promise.votes.find((each) => each.slot === slot);
  if (vote === undefined)
    return 'emptySlots' in promise && (promise.emptySlots === 'others' || promise.emptySlots.includes(slot!)) ? false : null;
  if (vote === null) return null;
  if (vote === 'none') return false;
  if (vote.ballot !== null) return vote.ballot > accept.ballot ? null : vote.ballot === accept.ballot;
  return vote.value !== null && vote.value === accept.value && accept.ballot < promise.ballot ? true : null;
}

function mayAnswer(reply: Message, request: Request): boolean {
  if (reply.type === 'Promise') return request.type === 'Prepare' && reply.ballot === request.ballot;
  if (reply.type === 'Accepted') return isSameRequest({ ...reply, type: 'Accept' }, request);
  if (reply.type !== 'Reject' || reply.ballot !== request.ballot) return false;
  return 'request' in reply ? reply.request === request.type : (reply.slots?.includes(slotOf(request)!) ?? true);
}

/** The order in which one acceptor handles its requests. */
class ArrivalOrder {
  /** In the order of the text. */
  private readonly drawn: Receipt[] = [];
  private readonly arrived: Receipt[];
  private readonly late = new Set<Receipt>();
  private readonly replies: readonly Transfer[];

  constructor(acceptor: ActorIndex, transfers: readonly Transfer[]) {
    this.replies = transfers.filter(isReply);
    const promises = this.replies.filter(({ from, message }) => from === acceptor && message.type === 'Promise');
    const isReported = ({ request }: Receipt): boolean => promises.some(({ message }) => reportsVote(message, request.message) === true);
    for (const transfer of transfers) {
      const { from, to, message, delivery, isArrival } = transfer;
      if (message.type === 'Prepare' || message.type === 'Accept') {
        const isFirstOwn = from === acceptor && !this.drawn.some(({ request }) => isSameRequest(request.message, message));
        if (isFirstOwn || (to === acceptor && delivery === 'immediate'))
          this.drawn.push({ request: { ...transfer, message }, isMovable: from !== acceptor && !isArrival });
      } else if (from === acceptor && message.type !== 'Decided' && !isArrival)
        for (const receipt of this.listAnswered(message))
          if (message.type !== 'Reject' || !isReported(receipt)) receipt.reply ??= { ...transfer, message };
    }
    this.arrived = [...this.drawn];
    // A rejected request changes no state, so the granted ones can be placed first.
    for (const receipt of this.drawn.toReversed()) this.moveAfter(receipt, this.findPredecessor(receipt));
    for (const receipt of this.drawn.toReversed()) this.moveAfter(receipt, this.findRejectCause(receipt));
  }

  /** Lists each late request in order of arrival, with the last event before its arrival. */
  listLateRequests(): LateRequest[] {
    let after = 0;
    return this.arrived.flatMap((receipt) => {
      if (this.late.has(receipt)) return { sent: receipt.request.index, after };
      after = receipt.request.index;
      return [];
    });
  }

  /** A reply answers the latest request that fits. A Reject of Multi-Paxos without a slot stands for all open Accepts of its ballot. */
  private listAnswered(reply: Message): Receipt[] {
    const fitting = this.drawn.filter(({ request }) => mayAnswer(reply, request.message));
    const type = fitting.at(-1)?.request.message.type;
    const latestCopies = new Map(fitting.map((receipt) => [slotOf(receipt.request.message), receipt]));
    return [...latestCopies.values()].filter(({ request }) => request.message.type === type);
  }

  /** Finds the last request that the acceptor must have handled before it granted this one. */
  private findPredecessor(receipt: Receipt): Receipt | undefined {
    const { request, reply } = receipt;
    if (reply === undefined) return this.findPredecessorOfUnanswered(receipt);
    if (reply.message.type === 'Reject') return undefined;
    const earlier = this.drawn.slice(0, this.drawn.indexOf(receipt)).map((each) => each.request.message);
    const isVoteExplained = (accept: Request): boolean =>
      earlier.some((other) => slotOf(other) === slotOf(accept) && reportsVote(reply.message, other) === true);
    const precedes = ({ request: { message: other }, reply: otherReply }: Receipt): boolean => {
      if (earlier.some((each) => isSameRequest(each, other))) return false;
      const isReported = reportsVote(reply.message, other);
      if (otherReply?.message.type === 'Reject') {
        const promised = 'promised' in otherReply.message ? otherReply.message.promised : null;
        return promised !== null && promised < request.message.ballot && otherReply.index < reply.index;
      }
      if (isReported !== null) return isReported && !isVoteExplained(other);
      return other.ballot < request.message.ballot && otherReply !== undefined && otherReply.index < reply.index;
    };
    return this.listOvertakers(receipt, reply.index).findLast(precedes);
  }

  /** If the text draws only the other acceptors' replies to a request, this one has not received it while it grants lower ballots. */
  private findPredecessorOfUnanswered(receipt: Receipt): Receipt | undefined {
    const { index, to, message } = receipt.request;
    const answers = this.replies.filter((reply) => mayAnswer(reply.message, message));
    if (answers.length === 0 || answers.some(({ from }) => from === to)) return undefined;
    const isLowerGrant = (reply: Message): boolean =>
      (reply.type === 'Promise' || reply.type === 'Accepted') && reply.ballot < message.ballot;
    const deadline =
      this.replies.find((reply) => reply.index > index && reply.from === to && !isLowerGrant(reply.message))?.index ?? Infinity;
    return this.listOvertakers(receipt, deadline).findLast(
      ({ request, reply }) =>
        reply !== undefined &&
        reply.index < deadline &&
        isLowerGrant(reply.message) &&
        !this.drawn.some((other) => other.request.index < index && isSameRequest(other.request.message, request.message)),
    );
  }

  /** Finds the request that raises the acceptor's promise as its Reject says, unless one has arrived already. */
  private findRejectCause(receipt: Receipt): Receipt | undefined {
    const reject = receipt.reply?.message;
    if (reject?.type !== 'Reject') return undefined;
    const promised = 'promised' in reject ? reject.promised : null;
    const raisesPromise = ({ request: { message }, reply }: Receipt): boolean =>
      reply?.message.type !== 'Reject' && message.ballot > reject.ballot && message.ballot === (promised ?? message.ballot);
    const latest = this.drawn.findLast(({ reply }) => reply?.index === receipt.reply!.index)!;
    const cause = this.arrived.find(raisesPromise);
    const isExplained = cause !== undefined && !this.late.has(latest) && this.arrived.indexOf(cause) < this.arrived.indexOf(latest);
    return isExplained ? undefined : this.listOvertakers(receipt, receipt.reply!.index).find((each) => each === cause);
  }

  /** Lists the requests that arrive after a request, and before the event at `endIndex`. */
  private listOvertakers(receipt: Receipt, endIndex: number): Receipt[] {
    const later = this.arrived.slice(this.arrived.indexOf(receipt) + 1);
    const end = later.findIndex((each) => !this.late.has(each) && each.request.index > endIndex);
    return end < 0 ? later : later.slice(0, end);
  }

  private moveAfter(receipt: Receipt, overtaker: Receipt | undefined): void {
    if (overtaker === undefined || !receipt.isMovable) return;
    this.arrived.splice(this.arrived.indexOf(receipt), 1);
    this.arrived.splice(this.arrived.indexOf(overtaker) + 1, 0, receipt);
    this.late.add(receipt);
  }
}

/** Both fields are indexes of events. */
interface LateRequest {
  readonly sent: number;
  readonly after: number;
}

/** Returns the late requests by the event after which they arrive. */
function findLateRequests(
  events: readonly (SequenceEvent | LogEvent)[],
  transfers: readonly Transfer[],
  log: ReadingLog,
): Map<number, LateRequest[]> {
  const repliers = new Set(transfers.filter(isReply).map(({ from }) => from));
  const late = [...repliers].flatMap((acceptor) => new ArrivalOrder(acceptor, transfers).listLateRequests());
  for (const { sent, after } of late) log.markLate(events[sent]!, events[after]!);
  return groupBy(late, ({ after }) => after);
}

const listSentIndexes = (late: ReadonlyMap<number, readonly LateRequest[]>): Set<number> =>
  new Set([...late.values()].flat().map(({ sent }) => sent));

/** Delays each request that the replies show to be late, and adds its arrival. The ballots must be sorted. */
export function withLateArrivals(events: readonly SequenceEvent[], log: ReadingLog): SequenceEvent[] {
  const transfers = events.flatMap((event, index): Transfer[] => {
    if (event.kind === 'arrival') return [{ ...(events[event.sent] as MessageEvent), index, delivery: 'immediate', isArrival: true }];
    return event.kind === 'message' ? [{ ...event, index, isArrival: false }] : [];
  });
  const late = findLateRequests(events, transfers, log);
  const delayed = listSentIndexes(late);
  const reordered: SequenceEvent[] = [];
  const newIndexes: number[] = [];
  for (const [index, event] of events.entries()) {
    newIndexes.push(reordered.length);
    if (event.kind === 'arrival') reordered.push({ ...event, sent: newIndexes[event.sent]! });
    else reordered.push(event.kind === 'message' && delayed.has(index) ? { ...event, delivery: 'delayed' } : event);
    for (const { sent } of late.get(index) ?? [])
      reordered.push({ line: event.line, text: event.text, kind: 'arrival', sent: newIndexes[sent]! });
  }
  return reordered;
}

/** The same for Multi-Paxos, where a copy of a delayed message is its arrival. */
export function withLateLogArrivals(events: readonly LogEvent[], log: ReadingLog): LogEvent[] {
  const transfers: Transfer[] = [];
  for (const [index, event] of events.entries()) {
    if (event.kind !== 'message') continue;
    const { to, message } = event;
    const isRequest = message.type === 'Prepare' || message.type === 'Accept';
    const previous = isRequest ? transfers.findLast((other) => other.to === to && isSameRequest(other.message, message)) : undefined;
    transfers.push({ ...event, index, isArrival: previous?.delivery === 'delayed' });
  }
  const late = findLateRequests(events, transfers, log);
  const delayed = listSentIndexes(late);
  return events.flatMap((event, index): LogEvent[] => [
    event.kind === 'message' && delayed.has(index) ? { ...event, delivery: 'delayed' } : event,
    ...(late.get(index) ?? []).map(({ sent }) => ({ ...events[sent]!, line: event.line })),
  ]);
}
