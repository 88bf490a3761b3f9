// Paxos messages for one value, in time order, as a text states them. docs/reference/diagrams.md has the syntax.
import type { SourceLine } from '../../../core/syntax/source-line.ts';
import type { GuessedCluster } from './cluster-choices.ts';

/** An index into `Sequence.actors`. */
export type ActorIndex = number;
/** An index into `Sequence.ballots`. A higher index is a higher ballot. */
export type BallotIndex = number;

export interface Actor {
  /** A short, unique name without spaces, such as `P1` or `Acceptor2`. It follows the label that the diagram displays. */
  readonly name: string;
  /** The name that follows the actor's ID in the arrows, if that is another one. */
  readonly idName?: string;
  /** An acceptor may also propose and learn. A proposer may also learn. Clients are not actors. */
  readonly role: 'acceptor' | 'proposer' | 'learner';
}

export interface SequenceBallot {
  /** As written, such as `5`, `3.1` or `n+1`. */
  readonly label: string;
  /** The written number, such as 3 for `3.1`, or one that fits the order of a symbolic ballot. Ballots such as 3.1 and 3.5 share a round. */
  readonly round: number;
  /** The first actor that sends a request with this ballot. Null if only replies mention it: its attempt is not shown. */
  readonly proposer: ActorIndex | null;
}

/** The vote that a Promise reports. A part is null if the text leaves it open. */
export interface ReportedVote {
  readonly ballot: BallotIndex | null;
  readonly value: string | null;
}

/** A null field is one that the text leaves open. A reply's `ballot` is that of the request that it answers, which may not be shown. */
export type SequenceMessage =
  | { readonly type: 'Prepare'; readonly ballot: BallotIndex }
  | { readonly type: 'Promise'; readonly ballot: BallotIndex; readonly vote: ReportedVote | 'none' | null }
  | { readonly type: 'Accept'; readonly ballot: BallotIndex; readonly value: string | null }
  /** Sent to the proposer, or to any actor that learns. */
  | { readonly type: 'Accepted'; readonly ballot: BallotIndex; readonly value: string | null }
  | { readonly type: 'Reject'; readonly ballot: BallotIndex; readonly request: 'Prepare' | 'Accept'; readonly promised: BallotIndex | null }
  | { readonly type: 'Decided'; readonly value: string | null };

export interface MessageEvent extends SourceLine {
  readonly kind: 'message';
  readonly from: ActorIndex;
  /** May equal `from`. A line with several receivers gives one event for each. */
  readonly to: ActorIndex;
  readonly message: SequenceMessage;
  /**
   * `immediate`: the message arrives at this line, unless it is a request that the solver must delay. A reply was produced when its
   * request arrived, which may be many lines earlier.
   * `delayed`: it is sent at this line, and arrives at each `ArrivalEvent` that refers to it, or never.
   */
  readonly delivery: 'immediate' | 'lost' | 'delayed';
}

/** An earlier message, or a duplicate of it, arrives. */
interface ArrivalEvent extends SourceLine {
  readonly kind: 'arrival';
  /** The index in `Sequence.events` of the event that sent the message. */
  readonly sent: number;
}

/** Each actor's crashes and restarts alternate. An actor sends and receives nothing while it is down. */
export interface FaultEvent extends SourceLine {
  readonly kind: 'crash' | 'restart';
  readonly actor: ActorIndex;
}

/** The value that a proposer wants from this line on, such as a client's request. */
export interface WantEvent extends SourceLine {
  readonly kind: 'want';
  readonly actor: ActorIndex;
  readonly value: string;
}

/** The text states that a value is chosen by this line. */
export interface ChosenEvent extends SourceLine {
  readonly kind: 'chosen';
  readonly value: string | null;
}

export type SequenceEvent = MessageEvent | ArrivalEvent | FaultEvent | WantEvent | ChosenEvent;

/** An interpretation of ambiguous text. If a line in its range breaks a rule, the interpretation may be the cause. */
export interface Guess {
  readonly description: string;
  readonly firstLine: number;
  readonly lastLine: number;
}

/** A note that is not read in full. Its `text` is its label. */
export interface UnreadNote extends SourceLine {
  /** The actors that it stands over or names. */
  readonly actors: readonly ActorIndex[];
}

/** What the reader has not established. */
export interface ReadingCaveats {
  /** The lines with a note or remark that is not read in full, and so may state an outcome. Phase headings are excluded. */
  readonly uncheckedLines: readonly number[];
  /** The unchecked lines that are notes, with their labels. In any language, each may mean that the later Accepts without a reply are lost. */
  readonly unreadNotes: readonly UnreadNote[];
  /** The unchecked lines whose words suggest a vote or a decision. */
  readonly successLines: readonly number[];
  /** The unchecked lines whose words suggest that later requests fail, such as a partition. */
  readonly obstacleLines: readonly number[];
  /** The unchecked lines whose words suggest a violation of safety. */
  readonly violationLines: readonly number[];
  /** The requests that are taken as lost because of words that may mean something else. */
  readonly assumedLossLines: readonly number[];
  /** The arrows of the alternatives that the run does not take. */
  readonly skippedLines: readonly number[];
  /** The requests that arrive later than their arrows, as the drawn replies show. */
  readonly lateLines: readonly number[];
  readonly guesses: readonly Guess[];
  /** Null if the actors do not come from lifelines. */
  readonly guessedCluster: GuessedCluster | null;
}

export const NO_CAVEATS: ReadingCaveats = {
  uncheckedLines: [],
  unreadNotes: [],
  successLines: [],
  obstacleLines: [],
  violationLines: [],
  assumedLossLines: [],
  skippedLines: [],
  lateLines: [],
  guesses: [],
  guessedCluster: null,
};

export interface Sequence extends ReadingCaveats {
  /** The acceptors, then the separate proposers, then the learners. It includes the acceptors that a note counts but no arrow names. */
  readonly actors: readonly Actor[];
  /** The slot that all messages are about, if the text names one. */
  readonly slot?: string;
  /** Lowest first. */
  readonly ballots: readonly SequenceBallot[];
  /** In time order. Values match `VALUE_PATTERN`. */
  readonly events: readonly SequenceEvent[];
  /** Notes and remarks that have no effect on the result. */
  readonly ignoredLines: readonly SourceLine[];
  /** One sentence for each interpretation that the text does not settle. */
  readonly assumptions: readonly string[];
}

export function mapBallots(message: SequenceMessage, toIndex: (ballot: number) => BallotIndex): SequenceMessage {
  if (message.type === 'Decided') return message;
  const ballot = toIndex(message.ballot);
  if (message.type === 'Reject' && message.promised !== null) return { ...message, ballot, promised: toIndex(message.promised) };
  if (message.type === 'Promise' && message.vote !== 'none' && message.vote !== null && message.vote.ballot !== null)
    return { ...message, ballot, vote: { ...message.vote, ballot: toIndex(message.vote.ballot) } };
  return { ...message, ballot };
}
