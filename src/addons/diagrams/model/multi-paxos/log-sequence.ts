// Multi-Paxos messages in time order, as a text states them. docs/reference/diagrams.md has the syntax.
import type { Slot } from '../../../../base/index.ts';
import type { SourceLine } from '../../../../core/syntax/source-line.ts';
import type { ActorIndex, BallotIndex, FaultEvent, MessageEvent, Sequence } from '../sequence.ts';

/** In every type of this file, a null field is one that the text leaves open. */
export interface SlotValue {
  readonly slot: Slot;
  readonly value: string | null;
}

export interface SlotVote extends SlotValue {
  readonly ballot: BallotIndex | null;
}

interface PromiseReport {
  readonly votes: readonly SlotVote[];
  /** The slots in which the Promise states that the acceptor has no vote. `others` means every slot that `votes` omits. */
  readonly emptySlots: readonly Slot[] | 'others';
}

export type LogMessage =
  | { readonly type: 'Prepare'; readonly ballot: BallotIndex; readonly firstSlot: Slot | null }
  | ({ readonly type: 'Promise'; readonly ballot: BallotIndex } & PromiseReport)
  | ({ readonly type: 'Accept'; readonly ballot: BallotIndex } & SlotValue)
  | ({ readonly type: 'Accepted'; readonly ballot: BallotIndex } & SlotValue)
  /** `slots` is absent unless the text says which Accepts are rejected. */
  | { readonly type: 'Reject'; readonly ballot: BallotIndex; readonly slots?: readonly Slot[] }
  | ({ readonly type: 'Decided' } & SlotValue);

type MessageType = LogMessage['type'];

interface Transmission<Message> extends SourceLine {
  readonly kind: 'message';
  readonly from: ActorIndex;
  readonly to: ActorIndex;
  readonly message: Message;
  /** A delayed message is only sent here. Its arrival is another event. */
  readonly delivery: MessageEvent['delivery'];
  /** True for a request that the text omits. Its line is the one that needs it. */
  readonly isInferred?: boolean;
}

export type LogMessageEvent<Type extends MessageType = MessageType> = Transmission<LogMessage & { readonly type: Type }>;

export type RequestEvent = LogMessageEvent<'Prepare' | 'Accept'>;

export type LogEvent = LogMessageEvent | FaultEvent | (SourceLine & SlotValue & { readonly kind: 'chosen' });

/** A line that may change the verdict, and that Synod cannot check. */
export interface Doubt {
  readonly line: number;
  readonly reason: string;
}

export interface LogSequence extends Omit<Sequence, 'events' | 'slot'> {
  readonly events: readonly LogEvent[];
  /** The written names of symbolic slots, such as `i+1`, by the numbers that stand for them. */
  readonly slotLabels: Readonly<Record<Slot, string>>;
  readonly doubts: readonly Doubt[];
}

export const isLogSequence = (subject: object): subject is LogSequence => 'slotLabels' in subject;

export function isMessage<Type extends MessageType>(event: LogEvent, ...types: Type[]): event is LogEvent & LogMessageEvent<Type> {
  return event.kind === 'message' && types.some((type) => type === event.message.type);
}

export function listMessages<Type extends MessageType>(events: readonly LogEvent[], ...types: Type[]): LogMessageEvent<Type>[] {
  return events.filter((event) => isMessage(event, ...types));
}

type Exchanged = LogMessageEvent<'Prepare' | 'Promise' | 'Accept' | 'Accepted'>;

const slotOf = ({ message }: Exchanged): Slot | null => ('slot' in message ? message.slot : null);

/** True if both messages belong to Phase 1 of one ballot, or to Phase 2 of one ballot and slot. */
export const isSameExchange = (a: Exchanged, b: Exchanged): boolean => a.message.ballot === b.message.ballot && slotOf(a) === slotOf(b);

/** Lists the Promises or Accepted messages that answer a request. */
export const listGrants = (events: readonly LogEvent[], request: RequestEvent): LogMessageEvent<'Promise' | 'Accepted'>[] =>
  listMessages(events, 'Promise', 'Accepted').filter((reply) => reply.from === request.to && isSameExchange(reply, request));

export const listAcceptorIndexes = ({ actors }: LogSequence): ActorIndex[] =>
  actors.flatMap(({ role }, actor) => (role === 'acceptor' ? actor : []));

/** True for an Accept in another proposer's ballot that a Promise has reported to its sender. */
export const usesBorrowedBallot = ({ ballots, events }: LogSequence, { from, message, line }: RequestEvent): boolean =>
  message.type === 'Accept' &&
  ballots[message.ballot]!.proposer !== from &&
  listMessages(events, 'Promise').some(
    (promise) => promise.to === from && promise.line < line && promise.message.votes.some(({ ballot }) => ballot === message.ballot),
  );
