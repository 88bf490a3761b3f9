// Short labels for ballots, commands and answer options. Event descriptions are in core/narration/describe.ts.
import { formatBallot, type Ballot } from '../../protocols/common/ballot.ts';
import { formatCommandId, type Entry } from '../../protocols/common/entry.ts';
import type { BallotViewModel } from './frame.ts';

/** Number of colors that Raft terms cycle through, since a term has no owner. */
const TERM_COLOR_COUNT = 9;

/** Converts a ballot for display. Returns null for the zero ballot. */
export const toBallotViewModel = (b: Ballot): BallotViewModel | null =>
  b.round === 0 ? null : { round: b.round, node: b.node || ((b.round - 1) % TERM_COLOR_COUNT) + 1, text: formatBallot(b) };

/** Returns the ID of the log entry's command, such as `c1#7`, or '' unless the entry has exactly one command. */
export function entryCommandName(entry: Entry): string {
  const only = entry.type === 'commands' && entry.commands.length === 1 ? entry.commands[0]! : null;
  return only === null ? '' : formatCommandId(only.session, only.sequence);
}

/** Returns the letter of an answer option: A for index 0, B for 1, and so on. */
export const answerOptionLetter = (index: number): string => String.fromCharCode(65 + index);
