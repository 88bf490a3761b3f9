// Finds where an answer depends on a part of the text that the reader has guessed or has not read.
import { majorityOf } from '../../../../base/index.ts';
import type { BallotIndex, ReadingCaveats, Sequence } from '../sequence.ts';
import type { BrokenLine, CompletionSearch } from './completion-search.ts';
import type { Completion } from './completion.ts';
import { isMessageStep, isRequest, envelopeKeyOf, listAcceptors, listGranted, phaseOf, replyTo, type MessageStep } from './example.ts';
import { isMessageStatement, type CompletionProblem } from './problem.ts';
import { describePossibleLoss, listNotesBefore, POSSIBLE_VIOLATION_MESSAGE } from './unread-notes.ts';
import { nameActors, nameLines, nameMessage } from './wording.ts';

/** Returns one sentence for each guess that may be the reason why a line breaks a rule. */
export function describeGuesses({ guesses }: ReadingCaveats, line: number): string[] {
  const relevant = guesses.filter(({ firstLine, lastLine }) => firstLine <= line && line <= lastLine);
  return [...new Set(relevant.map(({ description }) => description))];
}

export function describeCoverage({ uncheckedLines, skippedLines, lateLines }: ReadingCaveats): string[] {
  const sentences: string[] = [];
  if (lateLines.length > 0) sentences.push(`The replies show a late arrival for ${nameLines(lateLines)}.`);
  if (uncheckedLines.length > 0)
    sentences.push(`This answer covers the messages only, not the notes or remarks on ${nameLines(uncheckedLines)}.`);
  if (skippedLines.length > 0) sentences.push(`The alternatives on ${nameLines(skippedLines)} are not checked.`);
  return sentences;
}

/** Returns those of `lines` that may comment on a request: from its own line to the next request of another ballot. */
export function listLinesAbout(
  { statements }: CompletionProblem,
  { envelope, line = Infinity }: MessageStep,
  lines: readonly number[],
): number[] {
  const next = statements
    .filter(isMessageStatement)
    .find((other) => other.line > line && isRequest(other.envelope) && other.envelope.ballot !== envelope.ballot);
  return lines.filter((other) => other >= line && other < (next?.line ?? Infinity));
}

export interface DoubtfulLine {
  readonly line: number;
  readonly reason: string;
}

/** Finds a reply with a ballot that no request has, from an acceptor whose drawn request gets no other reply. It may be a mistake. */
export function findUnrequestedReply(problem: CompletionProblem, { ballots }: Sequence): DoubtfulLine | null {
  const messages = problem.statements.filter(isMessageStatement);
  for (const [i, { envelope: reply, line }] of messages.entries()) {
    if (reply.type !== 'Promise' && reply.type !== 'Accepted') continue;
    const { origin } = problem.ballots[reply.ballot]!;
    if (typeof origin !== 'number' || ballots[origin]!.proposer !== null) continue;
    const request = messages
      .slice(0, i)
      .findLast(
        ({ kind, envelope: { type, from, to } }) => kind === 'deliver' && type === phaseOf(reply) && from === reply.to && to === reply.from,
      );
    if (
      request === undefined ||
      [true, false].some((isRejected) => problem.shown.has(envelopeKeyOf(replyTo(request.envelope, isRejected))))
    )
      continue;
    const mismatch = `${nameActors(problem, reply.from)} receives ${nameMessage(problem, request.envelope)} at line ${request.line}, but replies with ${nameMessage(problem, reply)}`;
    return { line, reason: `${mismatch}. Correct the reply, or draw ${nameMessage(problem, { ...reply, type: phaseOf(reply) })}.` };
  }
  return null;
}

const NOTE_ADVICE = 'Draw the replies, or state the outcome as in “X is chosen”.';

/** Finds a note that is not read, and that seems to contradict a legal completion. */
export function findNoteConflict(problem: CompletionProblem, completion: Completion, caveats: ReadingCaveats): DoubtfulLine | null {
  const accepts = completion.steps.filter(isMessageStep).filter(({ envelope, reaction }) => envelope.type === 'Accept' && reaction);
  for (const step of accepts) {
    const { ballot, to } = step.envelope;
    if (!step.reaction!.isRejected || showsReply(problem, ballot, to)) continue;
    if (listGranted(completion, 'Accept', ballot).length >= majorityOf(listAcceptors(completion).length)) continue;
    // Any other remark may describe the rejection.
    const lines = listLinesAbout(problem, step, caveats.uncheckedLines);
    const [line] = lines;
    if (line === undefined || !lines.every((each) => caveats.successLines.includes(each))) continue;
    const rejection = `${nameActors(problem, to)} must reject ${nameMessage(problem, step.envelope)}`;
    return { line, reason: `It may state a success, but ${rejection}. ${NOTE_ADVICE}` };
  }
  const [line] = caveats.violationLines;
  return line === undefined ? null : { line, reason: POSSIBLE_VIOLATION_MESSAGE };
}

const showsReply = ({ statements }: CompletionProblem, ballot: BallotIndex, acceptor: number): boolean =>
  statements
    .filter(isMessageStatement)
    .some(
      ({ envelope }) =>
        envelope.ballot === ballot && envelope.from === acceptor && (envelope.type === 'Accepted' || envelope.request === 'Accept'),
    );

/** Lists the unread lines that may say that an Accept without a drawn reply is lost or rejected. */
export function listLinesAgainstVote(problem: CompletionProblem, vote: MessageStep, caveats: ReadingCaveats): number[] {
  const decisions = problem.statements.filter(
    (each) => each.kind === 'chosen' || (isMessageStatement(each) && each.message.type === 'Decided'),
  );
  if (showsReply(problem, vote.envelope.ballot, vote.envelope.to)) return [];
  if (
    listLinesAbout(
      problem,
      vote,
      decisions.map(({ line }) => line),
    ).length > 0
  )
    return [];
  const notes = mayBeLost(problem, vote) ? listNotesBefore(caveats, vote.line ?? 0) : [];
  const later = listLinesAbout(problem, vote, caveats.uncheckedLines);
  if (later.length === 0) return [...notes, ...caveats.obstacleLines.filter((line) => line < (vote.line ?? 0))];
  return [...notes, ...later.filter((line) => !caveats.successLines.includes(line))];
}

/** True for an Accept to another actor if neither a reply nor a reported vote shows that it arrives. */
function mayBeLost(problem: CompletionProblem, { envelope: { type, ballot, from, to } }: Pick<MessageStep, 'envelope'>): boolean {
  const isReported = problem.statements
    .filter(isMessageStatement)
    .some(
      ({ envelope, message }) =>
        envelope.from === to && message.type === 'Promise' && message.vote !== 'none' && message.vote?.ballot === ballot,
    );
  return type === 'Accept' && from !== to && !isReported && !showsReply(problem, ballot, to);
}

/** Returns a sentence if the line is legal when some Accepts after an unread note are lost. */
export function describeExcusingNotes({ index, scopes }: BrokenLine, search: CompletionSearch, caveats: ReadingCaveats): string[] {
  const { problem } = search;
  const statements = problem.statements.slice(0, index + 1);
  const doubtful = statements
    .filter(isMessageStatement)
    .filter((each) => each.kind === 'deliver' && listNotesBefore(caveats, each.line).length > 0 && mayBeLost(problem, each));
  if (doubtful.length === 0) return [];
  const completion = search.complete(
    scopes,
    statements.map((each) => (isMessageStatement(each) && doubtful.includes(each) ? { ...each, mayBeLost: true } : each)),
  );
  if (completion === null) return [];
  const deliveries = completion.steps.filter(isMessageStep).filter(({ kind }) => kind === 'deliver');
  const lostLines = doubtful
    .filter(({ line, envelope }) => !deliveries.some((step) => step.line === line && step.envelope.to === envelope.to))
    .map(({ line }) => line);
  return lostLines.length === 0 ? [] : [describePossibleLoss(caveats, listNotesBefore(caveats, Math.max(...lostLines)), lostLines)];
}
