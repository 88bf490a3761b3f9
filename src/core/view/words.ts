// Short words that every picture shares: ballots, commands, counts. No sentence of an event is made here (core/narration/describe.ts does that).
import { printBallot, type Ballot } from '../../protocols/paxos/algorithm/ballot.ts';
import { commandName, type Entry } from '../../protocols/common/entry.ts';
import type { BallotFrame } from './frame.ts';

/** So many colours take turns where a ballot has no owner. */
const TERM_COLOURS = 9;

/** Null for no ballot. */
export const ballotFrame = (b: Ballot): BallotFrame | null =>
  b.round === 0 ? null : { round: b.round, node: b.node || ((b.round - 1) % TERM_COLOURS) + 1, text: printBallot(b) };

/** The command of an entry with exactly one; otherwise ''. */
export function commandOf(entry: Entry): string {
  const only = entry.type === 'commands' && entry.commands.length === 1 ? entry.commands[0]! : null;
  return only === null ? '' : commandName(only.session, only.sequence);
}

/** A, B, C: how answers are named, from place 0. */
export const letterOf = (place: number): string => String.fromCharCode(65 + place);

export const isTerm = (text: string): boolean => text.startsWith('t');

/** `ballot 3.n2`, `term 3`. */
export const ballotName = (text: string): string => (isTerm(text) ? `term ${text.slice(1)}` : `ballot ${text}`);
