// An unread note may mean that the later Accepts without a reply are lost, or that an acceptor has a vote which its Promise would
// report. This file words these doubts for both solvers.
import { phrase } from '../../../../base/index.ts';
import { quote } from '../../../../core/syntax/source-line.ts';
import { undecided } from '../../../../core/table/table-solver.ts';
import type { ActorIndex, ReadingCaveats, UnreadNote } from '../sequence.ts';
import { summarizeOutcomes, type MessageAnswer, type MessageFinding } from './message-answer.ts';
import { nameLines } from './wording.ts';

export const CHOSEN_IF_ACCEPTS_ARRIVE = 'Chosen if these Accepts arrive';

export const POSSIBLE_VIOLATION_MESSAGE =
  'It may state a violation, but the messages alone follow the rules. The next answer says what they choose. To have a claim checked, write it as in “X is chosen”.';

/** Lists the notes that may change an acceptor's Promise. A drawn Promise usually means no vote, so only a note that suggests one counts. */
export function listNotesOver(caveats: ReadingCaveats, acceptor: ActorIndex, beforeLine: number, isPromiseDrawn: boolean): UnreadNote[] {
  const notes = caveats.unreadNotes.filter(({ line, actors }) => line < beforeLine && actors.includes(acceptor));
  return isPromiseDrawn ? notes.filter(({ line }) => caveats.successLines.includes(line)) : notes;
}

/** `promise` is a phrase such as `Promise(2) from A1 and A2`. */
export function describeNotedPromise(notes: readonly UnreadNote[], promise: string): string {
  const [note, otherNote] = new Set(notes);
  const unread =
    otherNote === undefined
      ? `the note ${quote(note!.text)} on line ${note!.line}`
      : `the notes on ${nameLines(notes.map(({ line }) => line))}`;
  return `The text does not say what ${promise} reports, and Synod has not read ${unread}, which may describe ${phrase('a vote')} to report. Draw the promises of a majority with their votes or “none”, or remove the ${otherNote === undefined ? 'note' : 'notes'}.`;
}

/** Keeps what the messages do not choose, and calls nothing chosen. */
export function withholdChosen(answer: MessageAnswer): MessageAnswer {
  const findings = answer.findings.map((finding): MessageFinding => {
    if (finding.verdict === 'no') return finding;
    const decision = undecided(`${finding.reason} But an unread note may rule out the proposal.`, finding.quorum);
    return { ...finding, ...decision, outcome: 'Depends on an unread note', scenario: null };
  });
  return { ...answer, summary: summarizeOutcomes(findings), findings };
}

export const listNotesBefore = ({ unreadNotes }: ReadingCaveats, line: number): number[] =>
  unreadNotes.map((note) => note.line).filter((note) => note < line);

/** `unreadLines` are notes, or arrows with a remark. */
export function describePossibleLoss(caveats: ReadingCaveats, unreadLines: readonly number[], acceptLines: readonly number[]): string {
  const accepts = new Set(acceptLines).size === 1 ? `Accept on ${nameLines(acceptLines)} is` : `Accepts on ${nameLines(acceptLines)} are`;
  const [line, otherLine] = new Set(unreadLines);
  const note = otherLine === undefined ? caveats.unreadNotes.find((each) => each.line === line) : undefined;
  const unread = note === undefined ? `all of ${nameLines(unreadLines)}` : `the note ${quote(note.text)} on line ${note.line}`;
  return `Synod has not read ${unread}, which may mean that the ${accepts} lost. Draw a lost Accept with “-x”, and the reply to one that arrives.`;
}
