// Adds the requests that a Multi-Paxos diagram omits: elections, a server's requests to itself, and those that a reply proves.
import { phrase } from '../../../../../base/index.ts';
import type { ActorIndex, BallotIndex } from '../../sequence.ts';
import { nameActors, nameBallot } from '../../solve/wording.ts';
import { describeLogMessage, nameSlot } from '../describe-log-sequence.ts';
import {
  isMessage,
  isSameExchange,
  listAcceptorIndexes,
  listGrants,
  listMessages,
  usesBorrowedBallot,
  type LogEvent,
  type LogMessageEvent,
  type LogSequence,
  type RequestEvent,
  type SlotVote,
} from '../log-sequence.ts';
import type { MissingRequest } from './missing-requests.ts';

/** A vote from before the first line, which a Promise reports. Without a ballot, it is below all others. */
interface EarlierVote extends SlotVote {
  readonly acceptor: ActorIndex;
  readonly value: string;
  readonly line: number;
}

export interface CompletedLog extends LogSequence {
  readonly earlierVotes: readonly EarlierVote[];
  /** The added requests that only a reply implies, although others of their kind are drawn. A diagram with one is never possible. */
  readonly missingRequests: readonly MissingRequest[];
  /** What has been added to the text, as sentences. */
  readonly inferences: readonly string[];
}

export const completeLog = (sequence: LogSequence): CompletedLog => new LogCompleter(sequence).complete();

class LogCompleter {
  private readonly sequence: LogSequence;
  private readonly events: LogEvent[];
  private readonly earlierVotes: EarlierVote[] = [];
  private readonly missingRequests: MissingRequest[] = [];
  private readonly inferences = new Set<string>();

  constructor(sequence: LogSequence) {
    this.sequence = sequence;
    this.events = [...sequence.events];
  }

  complete(): CompletedLog {
    const { sequence, events, earlierVotes, missingRequests } = this;
    for (const ballot of sequence.ballots.keys()) this.addElection(ballot);
    for (const request of this.listRequests()) this.addOwnRequest(request);
    for (const reply of listMessages(events, 'Promise', 'Accepted')) {
      const copies = this.listRequests(reply).filter((request) => isSameExchange(request, reply));
      this.addArrival(copies, reply);
      if (isMessage(reply, 'Promise')) for (const vote of reply.message.votes) this.addReportedVote(reply, vote);
    }
    for (const reject of listMessages(events, 'Reject')) this.requireRejectedRequest(reject);
    return { ...sequence, events, earlierVotes, missingRequests, inferences: [...this.inferences] };
  }

  private listRequests(before?: LogEvent): RequestEvent[] {
    const requests = listMessages(this.events.slice(0, before && this.events.indexOf(before)), 'Prepare', 'Accept');
    return requests.filter((request) => !usesBorrowedBallot(this.sequence, request));
  }

  private insert(index: number, request: RequestEvent, to: ActorIndex): void {
    this.events.splice(index, 0, { ...request, to, delivery: 'immediate', isInferred: true });
  }

  private isUp(actor: ActorIndex, index: number): boolean {
    return this.events.slice(0, index).findLast((event) => 'actor' in event && event.actor === actor)?.kind !== 'crash';
  }

  /** The election comes as late as possible, and leaves out the acceptors that still serve a lower ballot. */
  private addElection(ballot: BallotIndex): void {
    const { sequence, events } = this;
    const requests = this.listRequests();
    const own = requests.filter(({ message }) => message.ballot === ballot);
    if (own.length === 0 || own.some(({ message }) => message.type === 'Prepare')) return;
    const index = events.indexOf(requests.find(({ message }) => message.ballot >= ballot)!);
    const lower = listMessages(events.slice(index), 'Prepare', 'Accept').filter(({ message }) => message.ballot < ballot);
    const acceptors = listAcceptorIndexes(sequence).filter(
      (actor) => this.isUp(actor, index) && !lower.some((request) => request.to === actor && listGrants(events, request).length > 0),
    );
    const prepare: RequestEvent = { ...own[0]!, message: { type: 'Prepare', ballot, firstSlot: null } };
    for (const acceptor of acceptors.toReversed()) this.insert(index, prepare, acceptor);
    this.inferences.add(
      `${nameActors(sequence, prepare.from)} has run Phase 1 for ${nameBallot(sequence, ballot)} before line ${prepare.line}.`,
    );
  }

  private addOwnRequest(request: RequestEvent): void {
    const { from } = request;
    if (this.sequence.actors[from]!.role !== 'acceptor') return;
    if (this.listRequests().some((other) => other.to === from && isSameExchange(other, request))) return;
    this.insert(this.events.indexOf(request), request, from);
    this.inferences.add(`${nameActors(this.sequence, from)} also receives its own requests.`);
  }

  /** `copies` are the earlier arrows of one request. If it is drawn as lost, it stays lost. */
  private addArrival(copies: readonly RequestEvent[], reply: LogMessageEvent): void {
    const { sequence, events } = this;
    const [request] = copies;
    const drawn = copies.filter(({ to }) => to === reply.from);
    if (request === undefined || drawn.some(({ delivery }) => delivery !== 'delayed')) return;
    if (drawn.length === 0) this.requireDrawn(copies, reply);
    const index = drawn.length > 0 ? events.indexOf(reply) : events.indexOf(copies.at(-1)!) + 1;
    if (!this.isUp(reply.from, index)) return;
    this.insert(index, request, reply.from);
    const message = describeLogMessage(sequence, request.message);
    this.inferences.add(`${message} reaches ${nameActors(sequence, reply.from)} before line ${reply.line}.`);
  }

  /** A Reject does not say which request of its ballot it answers, so any of them will do. */
  private requireRejectedRequest(reject: LogMessageEvent<'Reject'>): void {
    const requests = this.listRequests(reject).filter(({ message }) => message.ballot === reject.message.ballot);
    if (requests.every(({ to }) => to !== reject.from)) this.requireDrawn(requests, reject);
  }

  /** None of the `requests` goes to the sender of the reply. If the text draws one of them, it must also draw that copy. */
  private requireDrawn(requests: readonly RequestEvent[], { from, line }: LogMessageEvent): void {
    const request = requests.findLast(({ isInferred }) => isInferred !== true);
    if (request !== undefined) this.missingRequests.push({ request, receivers: [from], neededCount: 1, line });
  }

  private addReportedVote(promise: LogMessageEvent<'Promise'>, { slot, ballot, value }: SlotVote): void {
    const { sequence, earlierVotes } = this;
    const { from: acceptor, line } = promise;
    const accepts = listMessages(this.listRequests(promise), 'Accept').filter(
      ({ message }) => message.slot === slot && (ballot === null ? message.value === value : message.ballot === ballot),
    );
    if (accepts.length > 0) return this.addArrival(accepts, promise);
    const isEarlier = this.listRequests().every(({ message }) => message.ballot > (ballot ?? -1));
    if (!isEarlier || value === null || earlierVotes.some((vote) => vote.acceptor === acceptor && vote.slot === slot)) return;
    earlierVotes.push({ acceptor, slot, ballot, value, line });
    const entry = `${value} in ${nameSlot(sequence, slot)}`;
    this.inferences.add(`${nameActors(sequence, acceptor)} ${phrase('voted for')} ${entry} before the first line.`);
  }
}
