// Names the rule that a line breaks. The facts come from the smallest completion of the lines before it.
import { formatWordList, groupBy, majorityOf, phrase } from '../../../../base/index.ts';
import type { BallotIndex, SequenceMessage } from '../sequence.ts';
import type { Completion } from './completion.ts';
import {
  isMessageStep,
  isReply,
  isRequest,
  envelopeKeyOf,
  listAcceptors,
  listGranted,
  NO_BALLOT_INDEX,
  phaseOf,
  replyTo,
  type Envelope,
  type MessageStep,
} from './example.ts';
import { isAssumable } from './pending-requests.ts';
import { isMessageStatement, statedValueOf, type MessageStatement, type CompletionProblem, type Statement } from './problem.ts';
import {
  describeBorrowedBallot,
  describeChoiceRule,
  describeProposalRule,
  nameActors,
  nameBallot,
  nameMessage,
  nameVote,
} from './wording.ts';

export interface Explanation {
  /** Null if the line follows a variant of Paxos that the solver does not model, so that the answer is undecided. */
  readonly rule: string | null;
  readonly reason: string;
}

/** Returns the smallest completion of these statements, or null if they have none. */
export type Completer = (statements: readonly Statement[]) => Completion | null;

/** Returns null unless the statement is a message between actors that the solver does not expect. */
export function explainWrongActor(problem: CompletionProblem, statement: Statement): Explanation | null {
  if (!isMessageStatement(statement) || statement.envelope.type === 'Decided') return null;
  const { envelope } = statement;
  const [proposer, acceptor] = isRequest(envelope) ? [envelope.from, envelope.to] : [envelope.to, envelope.from];
  if (problem.actors[acceptor]!.role !== 'acceptor') return { rule: null, reason: `${nameActors(problem, acceptor)} is not an acceptor.` };
  const owner = problem.ballots[envelope.ballot]!.proposer;
  if (proposer === owner || envelope.type === 'Accepted') return null;
  if (envelope.type === 'Accept' && hasLearnedBallot(problem, statement))
    return { rule: 'L1', reason: describeBorrowedBallot(problem, proposer, envelope.ballot) };
  const ownership = `${nameActors(problem, owner)} is the proposer of ${nameBallot(problem, envelope.ballot)}`;
  if (isReply(envelope)) return { rule: null, reason: `${ownership}, but this reply goes to ${nameActors(problem, proposer)}.` };
  const advice = `Each ${phrase('ballot')} must have one proposer. If the proposers’ IDs break the tie, write the numbers as 1.1 and 1.2.`;
  return { rule: null, reason: `${ownership}, but ${nameActors(problem, proposer)} uses it too. ${advice}` };
}

/** True if an earlier Promise has reported the ballot of this Accept to its sender. */
const hasLearnedBallot = ({ statements }: CompletionProblem, { envelope: accept, line }: MessageStatement): boolean =>
  statements
    .filter(isMessageStatement)
    .some(
      ({ envelope, message, ...promise }) =>
        promise.line < line &&
        envelope.to === accept.from &&
        message.type === 'Promise' &&
        message.vote !== 'none' &&
        message.vote?.ballot === accept.ballot,
    );

/** The statements before `index` have a completion, and those up to `index` have none. */
export function explainStatement(problem: CompletionProblem, index: number, complete: Completer): Explanation {
  const statement = problem.statements[index]!;
  const earlier = problem.statements.slice(0, index);
  if (!isMessageStatement(statement) || statement.message.type === 'Decided') return explainDecision(complete(earlier)!, statement);
  const conflict = explainSecondValue(problem, statement, earlier);
  if (conflict !== null) return conflict;
  const withoutContent = complete([...earlier, { ...statement, message: omitContent(statement.message) }]);
  if (withoutContent !== null) return explainContent(withoutContent, statement);
  const before = complete(earlier)!;
  return statement.message.type === 'Accept'
    ? explainMissingQuorum(problem, before, statement.envelope.ballot)
    : explainReply(problem, before, statement);
}

/** Leaves the message's value, reported vote or promised ballot unspecified. */
export function omitContent(message: SequenceMessage): SequenceMessage {
  if (message.type === 'Promise') return { ...message, vote: null };
  if (message.type === 'Reject') return { ...message, promised: null };
  return message.type === 'Prepare' ? message : { ...message, value: null };
}

function atLine({ line, isLate }: MessageStep): string {
  if (line === undefined) return '(inferred)';
  return isLate ? `(delayed from line ${line})` : `at line ${line}`;
}

/** Lists the requests that an acceptor has received. */
const listReceived = ({ steps }: Completion, acceptor: number): MessageStep[] =>
  steps.filter(isMessageStep).filter(({ envelope, reaction }) => reaction !== undefined && envelope.to === acceptor);

const requestOf = ({ ballots }: Completion, reply: Envelope): Envelope => ({
  type: phaseOf(reply),
  ballot: reply.ballot,
  from: ballots[reply.ballot]!.proposer,
  to: reply.from,
});

const findRequest = (completion: Completion, reply: Envelope): MessageStep | undefined =>
  listReceived(completion, reply.from).findLast(({ envelope }) => envelopeKeyOf(envelope) === envelopeKeyOf(requestOf(completion, reply)));

function explainSecondValue(problem: CompletionProblem, statement: MessageStatement, earlier: readonly Statement[]): Explanation | null {
  const { ballot, type } = statement.envelope;
  const value = statedValueOf(statement);
  if (value === null || type === 'Promise') return null;
  const other = earlier
    .filter(isMessageStatement)
    .find((s) => s.envelope.ballot === ballot && phaseOf(s.envelope) === 'Accept' && (statedValueOf(s) ?? value) !== value);
  if (other === undefined) return null;
  const values = `${statedValueOf(other)!} at line ${other.line}, and ${value} here`;
  return { rule: 'L5', reason: `The value of ${nameBallot(problem, ballot)} is ${values}. A ${phrase('ballot')} has only one value.` };
}

/** The message can be sent, but not with the stated value, vote or promise. */
function explainContent(completion: Completion, statement: MessageStatement): Explanation {
  const { envelope } = statement;
  if (envelope.type === 'Accept' || envelope.type === 'Accepted')
    return explainValue(completion, envelope.ballot, statedValueOf(statement)!);
  const request = findRequest(completion, envelope)!;
  const { promised, voted } = request.reaction!;
  const when = `When ${nameMessage(completion, request.envelope)} arrives ${atLine(request)}, ${nameActors(completion, envelope.from)}`;
  if (envelope.type === 'Reject')
    return {
      rule: acceptorRuleOf(envelope),
      reason: `${when} cannot have the stated promise. A Reject names the acceptor’s promise, such as ${nameBallot(completion, promised)}.`,
    };
  const state = voted === NO_BALLOT_INDEX ? `has no ${phrase('vote')}` : `has last ${phrase('voted for')} ${nameVote(completion, voted)}`;
  return { rule: 'A2', reason: `${when} ${state}. A Promise must report the acceptor’s last ${phrase('vote')}.` };
}

function explainValue(completion: Completion, ballot: BallotIndex, value: string): Explanation {
  const subject = `${nameActors(completion, completion.ballots[ballot]!.proposer)} cannot propose ${value} ${phrase('in:ballot')} ${nameBallot(completion, ballot)}`;
  const arrived = new Set(
    completion.steps.filter(isMessageStep).flatMap(({ kind, envelope }) => (kind === 'deliver' ? envelopeKeyOf(envelope) : [])),
  );
  const promises = listGranted(completion, 'Prepare', ballot).filter(
    ({ envelope, reaction }) => reaction!.deliversReply || arrived.has(envelopeKeyOf(replyTo(envelope, false))),
  );
  const groups = [...groupBy(promises, ({ reaction }) => reaction!.voted)].sort(([a], [b]) => b - a);
  const highest = groups[0]![0];
  if (highest === NO_BALLOT_INDEX || completion.ballots[highest]!.value === value)
    return { rule: 'L5', reason: `${subject}, because earlier lines need another value there. A ${phrase('ballot')} has only one value.` };
  const reports = groups.map(
    ([voted, group]) =>
      `${nameActors(completion, ...group.map(({ envelope }) => envelope.to))} ${group.length === 1 ? 'reports' : 'report'} ${nameVote(completion, voted)}`,
  );
  return { rule: 'L3', reason: `${subject}: ${formatWordList(reports)}. ${describeProposalRule()}` };
}

function explainMissingQuorum(problem: CompletionProblem, before: Completion, ballot: BallotIndex): Explanation {
  const { proposer } = problem.ballots[ballot]!;
  const acceptors = listAcceptors(problem);
  const obstacles = acceptors.flatMap((from) => {
    const promise = { type: 'Promise', ballot, from, to: proposer } as const;
    return describeObstacle(problem, before, promise) ?? describeUndelivered(problem, before, promise) ?? [];
  });
  const rule = `${nameActors(problem, proposer)} needs promises from a majority (${majorityOf(acceptors.length)} of ${acceptors.length}) before it sends ${nameMessage(problem, { type: 'Accept', ballot })}, and cannot have them.`;
  const prepares = acceptors.map((to): Envelope => ({ type: 'Prepare', ballot, from: proposer, to }));
  return { rule: 'L1', reason: [rule, ...obstacles, describeUndrawn(problem, before, prepares) ?? []].flat().join(' ') };
}

/** Returns a sentence if the text draws some copies of a request, but omits one of these, and the completion does not add it. */
function describeUndrawn(problem: CompletionProblem, before: Completion, copies: readonly Envelope[]): string | null {
  const undrawn = copies.filter(
    (copy) =>
      !problem.shown.has(envelopeKeyOf(copy)) && !isAssumable(problem, copy) && findRequest(before, replyTo(copy, false)) === undefined,
  );
  if (undrawn.length === 0) return null;
  return `The text does not draw ${nameMessage(problem, undrawn[0]!)} to ${nameActors(problem, ...undrawn.map(({ to }) => to))}.`;
}

/** Returns a sentence if the text shows the message, but has not delivered it. */
function describeUndelivered(problem: CompletionProblem, before: Completion, envelope: Envelope): string | null {
  const key = envelopeKeyOf(envelope);
  const steps = before.steps.filter(isMessageStep).filter((step) => envelopeKeyOf(step.envelope) === key);
  if (!problem.shown.has(key) || steps.some(({ kind }) => kind === 'deliver')) return null;
  const loss = steps.find(({ kind }) => kind === 'drop');
  const subject = `${nameMessage(problem, envelope)} from ${nameActors(problem, envelope.from)} to ${nameActors(problem, envelope.to)}`;
  return `${subject} ${loss === undefined ? 'has not arrived yet' : `is lost ${atLine(loss)}`}.`;
}

/** Returns a sentence if the acceptor has rejected the request of this reply, or the text keeps the request from arriving. */
function describeObstacle(problem: CompletionProblem, before: Completion, reply: Envelope): string | null {
  const request = findRequest(before, reply);
  if (request === undefined) return describeUndelivered(problem, before, requestOf(before, reply));
  const { isRejected, promised } = request.reaction!;
  if (
    !isRejected ||
    listGranted(before, request.envelope.type === 'Prepare' ? 'Prepare' : 'Accept', reply.ballot).some((s) => s.envelope.to === reply.from)
  )
    return null;
  const cause = listReceived(before, reply.from).find(({ reaction }) => reaction!.promised === promised)!;
  return `${nameActors(problem, reply.from)} must reject ${nameMessage(problem, request.envelope)}, because ${nameMessage(problem, cause.envelope)} ${atLine(cause)} has raised its promise.`;
}

const acceptorRuleOf = (reply: Envelope): string => (phaseOf(reply) === 'Prepare' ? 'A1' : 'A3');

function explainReply(problem: CompletionProblem, before: Completion, { envelope, message }: MessageStatement): Explanation {
  const rule = acceptorRuleOf(envelope);
  const acceptor = nameActors(problem, envelope.from);
  const requestName = nameMessage(problem, requestOf(before, envelope));
  const request = findRequest(before, envelope);
  if (envelope.type !== 'Reject' || request === undefined) {
    const noTime = `The earlier lines leave no time at which ${acceptor} can have received ${requestName} and given this reply.`;
    return {
      rule,
      reason: describeObstacle(problem, before, envelope) ?? describeUndrawn(problem, before, [requestOf(before, envelope)]) ?? noTime,
    };
  }
  const received = listReceived(before, envelope.from);
  const isSecondReply = before.steps
    .filter(isMessageStep)
    .some((step) => envelopeKeyOf(step.envelope) === envelopeKeyOf(replyTo(request.envelope, false)));
  const statedPromise = message.type === 'Reject' ? message.promised : null;
  const hasCause = received.some(({ envelope: { ballot } }) => ballot > envelope.ballot && (statedPromise ?? ballot) === ballot);
  if (isSecondReply && hasCause)
    return {
      rule: null,
      reason: `${acceptor} has already answered ${requestName}. Some variants of Paxos notify a preempted proposer, but Synod’s acceptor replies once to each request. If this Reject answers a duplicate, draw the request again.`,
    };
  if (envelope.request === 'Prepare' && received[received.indexOf(request) - 1]?.reaction!.promised === envelope.ballot)
    return {
      rule: null,
      reason: `${acceptor} rejects ${requestName}, which equals its promise. Some variants of Paxos do that, but Synod’s acceptor repeats its Promise.`,
    };
  return {
    rule,
    reason: `${acceptor} cannot send this Reject. When ${requestName} arrives ${atLine(request)}, it has promised no higher ${phrase('ballot')}.`,
  };
}

function explainDecision(before: Completion, statement: Statement): Explanation {
  const value = statedValueOf(statement);
  const majority = majorityOf(listAcceptors(before).length);
  const chosen = before.ballots.findIndex((_, ballot) => listGranted(before, 'Accept', ballot).length >= majority);
  const subject = value === null ? 'No value can' : `The value ${value} cannot`;
  if (chosen >= 0 && value !== null && !before.openBallots.includes(chosen) && before.ballots[chosen]!.value !== value)
    return { rule: 'R1', reason: `${subject} be chosen, because a majority has ${phrase('voted for')} ${nameVote(before, chosen)}.` };
  if (!isMessageStatement(statement)) return { rule: 'R1', reason: `${subject} be chosen by this line. ${describeChoiceRule()}` };
  const sender = nameActors(before, statement.envelope.from);
  return {
    rule: 'R1',
    reason: `${sender} cannot know that ${value ?? 'a value'} is chosen. It needs Accepted for that value from a majority, ${phrase('in:ballot')} one ${phrase('ballot')}.`,
  };
}
