// Phrases that the solver's reasons share.
import type { Slot } from '../../../base/index.ts';
import { lastTerm, type TermLog } from './table-logs.ts';

/** Explains why a server refuses its vote (rule RE4). */
export const VOTING_RULE_MESSAGE =
  'A server refuses to vote for a candidate whose log is less up to date than its own: the later last term wins, and then the longer log.';

/** Numbers the index as the log's table does. */
export const formatIndex = ({ firstNumber }: TermLog, index: Slot): string => `index ${index - 1 + firstNumber}`;

/** Formats the position of the last entry as `index 3 (term 2)`. */
export const formatLogEnd = (log: TermLog): string => `${formatIndex(log, log.length)} (term ${lastTerm(log)})`;

/** Describes a log as it was at an earlier time. */
export const describeLogEnd = (log: TermLog): string => (log.length === 0 ? 'an empty log' : `a log that ended at ${formatLogEnd(log)}`);

/** An entry is identified by the prefix of a log that ends with it. */
export const formatEntry = (entry: TermLog): string => `the entry of term ${lastTerm(entry)} at ${formatIndex(entry, entry.length)}`;
