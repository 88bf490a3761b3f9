// Applies the requests of a diagram to the specification, and remembers which line caused each promise and vote.
import { majorityOf, type Slot } from '../../../../../base/index.ts';
import { highestOf, PaxosVoting, type Proposal } from '../../../../verification/model/specification/paxos-voting.ts';
import type { ActorIndex, BallotIndex } from '../../sequence.ts';
import { listNotesBefore } from '../../solve/unread-notes.ts';
import {
  isSameExchange,
  listAcceptorIndexes,
  listGrants,
  listMessages,
  type Doubt,
  type LogMessageEvent,
  type RequestEvent,
} from '../log-sequence.ts';
import type { CompletedLog } from './complete-log.ts';

export interface SlotProposal {
  /** Null for a vote from before the first line whose ballot is not stated. */
  readonly ballot: BallotIndex | null;
  readonly slot: Slot;
  readonly value: string;
  readonly line: number;
}

export interface CastVote extends SlotProposal {
  readonly acceptor: ActorIndex;
  /** Null for a vote from before the first line. */
  readonly request: RequestEvent | null;
}

/** A request that has reached an acceptor. */
export interface Arrival {
  readonly request: RequestEvent;
  /** The request with a higher ballot because of which the acceptor rejects this one, if it does. */
  readonly obstacle: RequestEvent | null;
  /** For a Prepare: the acceptor's last vote in each slot. */
  readonly lastVotes: ReadonlyMap<Slot, CastVote>;
}

/** The specification's ballots start at 1, which is left for unstated ones. */
const toBallot = (ballot: BallotIndex | null): string => String((ballot ?? -1) + 2);
const toProposal = ({ ballot, slot, value }: SlotProposal): Proposal => ({ ballot: toBallot(ballot), slot, entry: { value } });

export class VotingHistory {
  readonly log: CompletedLog;
  readonly acceptors: readonly ActorIndex[];
  readonly majority: number;
  readonly arrivals: Arrival[] = [];
  readonly proposals: SlotProposal[] = [];
  readonly votes: CastVote[] = [];
  /** The proposals that are legal only with a promise whose report an unread note may change. */
  readonly notedPromises: Doubt[] = [];
  private readonly voting: PaxosVoting;

  constructor(log: CompletedLog) {
    this.log = log;
    this.acceptors = listAcceptorIndexes(log);
    this.majority = majorityOf(this.acceptors.length);
    this.voting = new PaxosVoting({ members: this.acceptors.map(String), alpha: Infinity });
  }

  findProposal(ballot: BallotIndex | null, slot: Slot): SlotProposal | undefined {
    return this.proposals.find((proposal) => proposal.ballot === ballot && proposal.slot === slot);
  }

  /** Makes the proposal, if the specification allows it with all `required` promises and any of the `optional` ones. */
  tryToPropose(proposal: SlotProposal, required: readonly ActorIndex[], optional: readonly ActorIndex[]): boolean {
    const subsets = optional.reduce((sets, actor) => [...sets.map((set) => [...set, actor]), ...sets], [required]);
    const isLegal = subsets.some(
      (heard) => this.voting.apply({ kind: 'propose', ...toProposal(proposal), heard: heard.map(String) }) === null,
    );
    if (isLegal && this.findProposal(proposal.ballot, proposal.slot) === undefined) this.proposals.push(proposal);
    return isLegal;
  }

  tryToPromise(acceptor: ActorIndex, ballot: BallotIndex | null): boolean {
    const votes = new Map([...this.lastVotesOf(acceptor)].map(([slot, vote]) => [slot, toProposal(vote)]));
    return this.voting.apply({ kind: 'promise', node: String(acceptor), ballot: toBallot(ballot), firstSlot: 0, votes }) === null;
  }

  tryToVote(vote: CastVote): boolean {
    if (this.voting.apply({ kind: 'vote', node: String(vote.acceptor), ...toProposal(vote) }) !== null) return false;
    this.votes.push(vote);
    this.voting.apply({ kind: 'choose', ...toProposal(vote) });
    return true;
  }

  /** An Accept must have been proposed. */
  receive(request: RequestEvent): void {
    const { to: acceptor, message, line } = request;
    const isGranted =
      message.type === 'Prepare'
        ? this.tryToPromise(acceptor, message.ballot)
        : this.tryToVote({ ...this.findProposal(message.ballot, message.slot)!, acceptor, request, line });
    const higher = this.arrivals.map((each) => each.request).filter((each) => each.to === acceptor && each.message.ballot > message.ballot);
    const obstacle = isGranted ? null : (higher.find((each) => this.isCertain(each)) ?? higher[0]!);
    this.arrivals.push({ request, obstacle, lastVotes: message.type === 'Prepare' ? this.lastVotesOf(acceptor) : new Map() });
  }

  listArrivals(exchange: Parameters<typeof isSameExchange>[0]): Arrival[] {
    return this.arrivals.filter(({ request }) => isSameExchange(request, exchange));
  }

  findHighestReport(ballot: BallotIndex, slot: Slot, acceptors: readonly ActorIndex[]): CastVote | undefined {
    const highest = highestOf(acceptors.map((acceptor) => this.voting.reportedVote(toBallot(ballot), String(acceptor), slot)));
    const votes = this.votes.filter(
      (vote) => vote.slot === slot && toBallot(vote.ballot) === highest?.ballot && acceptors.includes(vote.acceptor),
    );
    return votes.find(({ request }) => this.isCertain(request)) ?? votes[0];
  }

  /** Lists one vote of each acceptor. */
  listVotes({ ballot, slot }: SlotProposal): CastVote[] {
    return this.acceptors.flatMap(
      (actor) => this.votes.find((vote) => vote.acceptor === actor && vote.ballot === ballot && vote.slot === slot) ?? [],
    );
  }

  chosenValueOf(slot: Slot): string | undefined {
    return this.voting.chosen.get(slot)?.value;
  }

  /** False if the request is only inferred, or if an unread line may say that it fails. */
  isCertain(request: RequestEvent | null): boolean {
    return request === null || this.isAnswered(request) || (request.isInferred !== true && this.listLinesAgainst(request).length === 0);
  }

  /** Lists the unread lines that may say that a drawn request without a reply fails. */
  listLinesAgainst(request: RequestEvent): number[] {
    const { uncheckedLines, successLines, obstacleLines } = this.log;
    if (request.isInferred === true || this.isAnswered(request)) return [];
    const mayBeLost = request.message.type === 'Accept' && request.from !== request.to;
    const later = uncheckedLines.filter((line) => line >= request.line && !successLines.includes(line));
    return [...obstacleLines, ...(mayBeLost ? listNotesBefore(this.log, request.line) : []), ...later];
  }

  /** True if a reply, or a Promise that reports the vote, shows that the request succeeds. */
  private isAnswered(request: RequestEvent): boolean {
    const { to, message } = request;
    const reportsVote = (promise: LogMessageEvent<'Promise'>): boolean =>
      message.type === 'Accept' &&
      promise.from === to &&
      promise.message.votes.some(
        ({ slot, ballot, value }) => slot === message.slot && (ballot === null ? value === message.value : ballot === message.ballot),
      );
    return listGrants(this.log.events, request).length > 0 || listMessages(this.log.events, 'Promise').some(reportsVote);
  }

  private lastVotesOf(acceptor: ActorIndex): Map<Slot, CastVote> {
    return new Map(this.votes.filter((vote) => vote.acceptor === acceptor).map((vote) => [vote.slot, vote]));
  }
}
