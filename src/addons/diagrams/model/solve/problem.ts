// Prepares a sequence for the solver: splits its lines into statements, and adds the proposer and the ballots that a completion may need.
import type { SourceLine } from '../../../../core/syntax/source-line.ts';
import {
  mapBallots,
  type ActorIndex,
  type BallotIndex,
  type ChosenEvent,
  type FaultEvent,
  type MessageEvent,
  type Sequence,
  type SequenceMessage,
  type WantEvent,
} from '../sequence.ts';
import {
  envelopeKeyOf,
  isRequest,
  NO_BALLOT_INDEX,
  unusedName,
  type Envelope,
  type Example,
  type ExampleBallot,
  type MessageStep,
} from './example.ts';

export interface MessageStatement extends SourceLine {
  readonly kind: MessageStep['kind'];
  readonly envelope: Envelope;
  readonly message: SequenceMessage;
  /** True if nothing happens between the previous statement and this one. */
  readonly isImmediate: boolean;
  /** True if the sender of this request also handles it, although the text does not show that. */
  readonly reachesSender?: boolean;
  /** True if the solver may leave out this delivery. */
  readonly mayBeLost?: boolean;
}

export type Statement = MessageStatement | FaultEvent | WantEvent | ChosenEvent;

interface ProblemBallot extends Pick<ExampleBallot, 'label' | 'round' | 'proposer'> {
  /** The ballot's index in the sequence, or the kind of line that implies the ballot without naming it. */
  readonly origin: BallotIndex | 'vote' | 'reject';
}

/** The input of the search for a legal run that adds the messages which a diagram leaves out. */
export interface CompletionProblem {
  readonly actors: Example['actors'];
  readonly ballots: readonly ProblemBallot[];
  readonly statements: readonly Statement[];
  /** The keys of the messages that the text shows anywhere. A completion never adds one of them. */
  readonly shown: ReadonlySet<string>;
  /** True if the text draws each Accept of a server to itself. A text about a slot often draws only the server's own Prepare. */
  readonly drawsOwnAccepts: boolean;
  /** The keys of the promises that no proposer may use. */
  readonly excludedPromises?: ReadonlySet<string>;
  /** The values that the text mentions. */
  readonly values: readonly string[];
}

export const isMessageStatement = (statement: Statement): statement is MessageStatement => 'envelope' in statement;

export function toSolverProblem(sequence: Sequence): CompletionProblem {
  const names = sequence.actors.map(({ name }) => name);
  const otherProposer = {
    name: names.includes('Other') ? unusedName('Other', names) : 'Other',
    role: 'proposer',
    isInferred: true,
  } as const;
  const ballots = listBallots(sequence, names.length);
  const toStatement = (event: MessageEvent): MessageStatement => {
    const { line, text, from, to } = event;
    const message = mapBallots(event.message, (ballot) => ballots.findIndex(({ origin }) => origin === ballot));
    const ballot = message.type === 'Decided' ? NO_BALLOT_INDEX : message.ballot;
    const envelope = { type: message.type, ballot, from, to, ...(message.type === 'Reject' && { request: message.request }) };
    return { kind: 'send', line, text, message, envelope, isImmediate: false };
  };
  const statements = sequence.events.flatMap((event): Statement[] => {
    if (event.kind === 'arrival')
      return [{ ...toStatement(sequence.events[event.sent] as MessageEvent), kind: 'deliver', line: event.line, text: event.text }];
    if (event.kind !== 'message') return [event];
    const send = toStatement(event);
    return event.delivery === 'delayed'
      ? [send]
      : [send, { ...send, kind: event.delivery === 'lost' ? 'drop' : 'deliver', isImmediate: true }];
  });
  const ownRequests = statements.filter(isMessageStatement).filter(({ envelope }) => isRequest(envelope) && envelope.from === envelope.to);
  return {
    drawsOwnAccepts: ownRequests.some(({ envelope }) => envelope.type === 'Accept' || sequence.slot === undefined),
    actors: [...sequence.actors, otherProposer],
    ballots,
    statements,
    shown: new Set(statements.filter(isMessageStatement).map(({ envelope }) => envelopeKeyOf(envelope))),
    values: [...new Set(statements.flatMap((statement) => statedValueOf(statement) ?? []))],
  };
}

/** Drops a statement and all later ones. A later request between unexpected actors does not show its ballot's own request. */
export function endBefore(statement: Statement, problem: CompletionProblem): CompletionProblem {
  const isExpected = ({ envelope }: MessageStatement): boolean =>
    !isRequest(envelope) || envelope.from === problem.ballots[envelope.ballot]!.proposer;
  const shown = problem.statements.filter(isMessageStatement).filter(isExpected);
  return {
    ...problem,
    statements: problem.statements.slice(0, problem.statements.indexOf(statement)),
    shown: new Set(shown.map(({ envelope }) => envelopeKeyOf(envelope))),
  };
}

export function statedValueOf(statement: Statement): string | null {
  const content = isMessageStatement(statement) ? statement.message : statement;
  if ('vote' in content) return content.vote === 'none' ? null : (content.vote?.value ?? null);
  return 'value' in content ? content.value : null;
}

/** True for a Reject that names no promise, if no higher request of the text has reached its acceptor before the rejected one. */
function isUnexplainedReject(reject: MessageEvent, events: Sequence['events']): boolean {
  const { from: acceptor, message } = reject;
  if (message.type !== 'Reject' || message.promised !== null) return false;
  const ballots = events.slice(0, events.indexOf(reject)).flatMap((event) => {
    const sent = event.kind === 'arrival' ? events[event.sent]! : event;
    if (sent.kind !== 'message' || (sent.message.type !== 'Prepare' && sent.message.type !== 'Accept')) return [];
    const arrives = sent.to === acceptor && (event.kind === 'arrival' || sent.delivery === 'immediate');
    return arrives || sent.from === acceptor ? sent.message.ballot : [];
  });
  return ballots.slice(0, ballots.lastIndexOf(message.ballot) + 1).every((ballot) => ballot <= message.ballot);
}

/** A vote without a ballot may be older than the text. An unexplained Reject may be due to a ballot just above the rejected one. */
function listBallots({ actors, ballots, events }: Sequence, otherProposer: ActorIndex): ProblemBallot[] {
  const sent = events.filter((event) => event.kind === 'message');
  const oldValues = new Set(
    sent.flatMap(({ message }) =>
      message.type === 'Promise' && message.vote !== 'none' && message.vote?.ballot === null ? [message.vote.value] : [],
    ),
  );
  const oldBallots = [...oldValues].map((_, i): ProblemBallot => ({
    label: `old${i + 1}`,
    round: 1,
    proposer: otherProposer,
    origin: 'vote',
  }));
  const namedBallots = ballots.flatMap(({ label, round, proposer }, origin): ProblemBallot[] => {
    const own = sent.filter(({ message }) => message.type !== 'Decided' && message.ballot === origin);
    // Without a request, the replies show who the proposer is.
    const reply = own.find(({ message }) => message.type !== 'Accepted') ?? own.find(({ to }) => actors[to]!.role !== 'learner');
    const named = { label, round, proposer: proposer ?? reply?.to ?? otherProposer, origin };
    const hasOpenReject = own.some((event) => isUnexplainedReject(event, events));
    return hasOpenReject ? [named, { label: `${label}+`, round, proposer: otherProposer, origin: 'reject' }] : [named];
  });
  return [...oldBallots, ...namedBallots];
}
