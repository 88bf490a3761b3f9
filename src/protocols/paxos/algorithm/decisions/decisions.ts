// The decisions of Paxos. The roles ask for a decision, and carry it out. `built-in.ts` has the correct rules, `switched.ts` those of the
// rule switches, and `from-code.ts` asks rule code, whose calls it reports in `out`.
import type { NodeId, Slot } from '../../../../base/index.ts';
import type { Ballot, Entry, Vote } from '../../../../consensus/index.ts';
import type { PaxosNodeEffect } from '../effects.ts';
import type { Accept, Accepted, PromiseMessage, ReportedVote } from '../messages.ts';
import type { Candidacy, HighestReportedVote, PaxosNode, ReplyHistory } from '../node.ts';
import type { DiskRecord } from '../records.ts';

export interface AcceptorAnswer {
  /** `grant` sends Promise or Accepted. */
  readonly reply: 'grant' | 'reject' | 'none';
  /** The acceptor's promise from now on. */
  readonly promised: Ballot;
  readonly waitsForSync: boolean;
}

export interface PrepareAnswer extends AcceptorAnswer {
  readonly reported: readonly ReportedVote[];
}

export interface AcceptAnswer extends AcceptorAnswer {
  /** The vote to store, or null if the slot stays as it is. */
  readonly vote: Vote | null;
}

/** A `stale` or `repeated` promise is ignored. An `examined` one is of these kinds too, but rule code has received it. */
type PromiseStatus = 'counted' | 'stale' | 'repeated' | 'examined';

/** The number of different acceptors that have voted in a slot and ballot, and the size of a quorum. */
interface VoteCount {
  readonly slot: Slot;
  readonly ballot: Ballot;
  readonly count: number;
  readonly needed: number;
}

/** An entry to propose. Only an entry that a promise has reported has `adopted`. */
interface ProposedValue {
  readonly entry: Entry;
  readonly adopted?: HighestReportedVote;
}

type AcceptorState = Pick<PaxosNode, 'promised' | 'log'>;

type Effects = PaxosNodeEffect[];

export interface Decisions {
  /** `votes` are the acceptor's votes in the slots that the Prepare asks about. */
  answerPrepare(promised: Ballot, votes: readonly ReportedVote[], ballot: Ballot, out: Effects): PrepareAnswer;
  /** `vote` is the acceptor's vote in the slot of the Accept. */
  answerAccept(promised: Ballot, vote: Vote | undefined, m: Accept, out: Effects): AcceptAnswer;

  /** Records the promise in the candidacy, for `isElected`. */
  recordPromise(node: PaxosNode, c: Candidacy, from: NodeId, m: PromiseMessage, out: Effects): PromiseStatus;
  isElected(node: PaxosNode, c: Candidacy): boolean;

  /** Combines a reported vote with the slot's earlier reports, for `valueToPropose`. */
  mergeReport(reported: HighestReportedVote | undefined, by: NodeId, vote: Vote): HighestReportedVote;
  /** `wanted` is the entry for a slot without reports. It is null if a promise has reported the slot as chosen. */
  valueToPropose(slot: Slot, reported: HighestReportedVote | undefined, wanted: Entry | null, out: Effects): ProposedValue;

  /** Records an Accepted for `isChosen`. Without this method, the roles ignore those that are repeated or for another ballot. */
  recordAccepted?(history: ReplyHistory, from: NodeId, m: Accepted): void;
  isChosen(node: PaxosNode, votes: VoteCount, history: ReplyHistory, out: Effects): boolean;

  /** The leader of `leaderBallot` has announced that the slot is chosen. */
  isMyVoteChosen(slot: Slot, vote: Vote, leaderBallot: Ballot, out: Effects): boolean;
  /** Returns the node's next commit index. */
  applyThrough(node: PaxosNode, out: Effects): Slot;
  /** `lastSequence` belongs to the session's last executed command. */
  isDuplicate(sequence: number, lastSequence: number, out: Effects): boolean;
  /** Rebuilds the acceptor's promise and votes from its disk. */
  restore(acceptor: AcceptorState, records: readonly DiskRecord[], out: Effects): void;
}
