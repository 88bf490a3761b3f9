// An unread note may mean that the later Accepts without a reply are lost. This file words that doubt for both solvers.
import { quote } from '../../../../core/syntax/source-line.ts';
import type { ReadingCaveats } from '../sequence.ts';
import { nameLines } from './wording.ts';

export const CHOSEN_IF_ACCEPTS_ARRIVE = 'Chosen if these Accepts arrive';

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
