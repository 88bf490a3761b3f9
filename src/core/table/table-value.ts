// Converts between the values and ballots of a table and their text. Textbooks write a value as one word, such as `x`. A run stores that
// value as the command `v=x`.
import { withDefaultNotation } from '../../base/index.ts';
import {
  formatBallot,
  NO_BALLOT,
  spellEntry,
  spellOperation,
  NOOP,
  type Ballot,
  type Entry,
  type Operation,
  BARE_VALUE_KEY,
} from '../../consensus/index.ts';
import { NO_OP_KEYWORD, readOperation, TokenReader, tryParse } from '../syntax/token-reader.ts';
import type { TableEntry } from './log-table.ts';

const BARE_VALUE = /^[^\s=]{0,39}[^\s=,]$/;
/** Scenarios read only these as a no-op, so that a released `holds` line with the value `nop` keeps its run. */
const SCENARIO_NO_OPS = [NO_OP_KEYWORD, 'noop', spellEntry(NOOP)];

/** True for each spelling of the no-op in a table, in rows of messages or in a diagram. The caller decides what quotes mean. */
export const isNoOpSpelling = (text: string): boolean => /^(?:no[\p{Dash}\u00AD\s_]?op|nop|空操作|∅)$/iu.test(text);

/** Parses a value: a command, a single word, or a no-op (null). Returns undefined if the text is none of these. */
function parseOperation(text: string): Operation | null | undefined {
  if (SCENARIO_NO_OPS.includes(text.toLowerCase())) return null;
  const words = new TokenReader(text);
  const command = /[=?× ]/.test(text) ? tryParse('', () => readOperation(words)) : null;
  if (command?.ok === true && words.done) return command.value;
  return BARE_VALUE.test(text) ? { op: 'put', key: BARE_VALUE_KEY, value: text } : undefined;
}

/** Returns the shortest text of an operation, or of a no-op (null). */
export function operationToValue(operation: Operation | null): string {
  if (operation === null) return NO_OP_KEYWORD;
  const command = spellOperation(operation);
  if (operation.op !== 'put' || operation.key !== BARE_VALUE_KEY) return command;
  const bare = parseOperation(operation.value);
  return bare !== null && bare !== undefined && spellOperation(bare) === command ? operation.value : command;
}

/** Returns the one spelling that a table uses for a value, or null if the text is not a value. */
export function normalizeValue(text: string): string | null {
  const operation = parseOperation(text);
  return operation === undefined ? null : operationToValue(operation);
}

/** Joins the words of a value that is not a command, as in `set_x_1`. */
export const toOneWord = (value: string): string =>
  normalizeValue(value) ?? normalizeValue(value.replace(/ ?← ?/, '←').replace(/ ?:?= ?/, '=')) ?? value.replace(/\s+/g, '_');

/** Returns the text within quotation marks, or null if it has none. */
export const unquoteValue = (text: string): string | null => /^["“„'‘«「](.+)["”“'’»」]$/su.exec(text)?.[1] ?? null;

/**
 * Gives equal values one spelling: one word without quotation marks, with composed accents, and `no-op` for each spelling of the no-op.
 * A run cannot store an equals sign within a value, so a colon replaces it, unless the value is a command.
 */
export function unifyValueSpelling(written: string): string {
  const text = (unquoteValue(written) ?? written).normalize('NFC');
  if (isNoOpSpelling(text)) return NO_OP_KEYWORD;
  const word = toOneWord(text);
  return normalizeValue(word) ?? word.replace(/:?=/g, ':');
}

/** True for a value such as `x`, which is neither a command nor a no-op. */
export const isPlainValue = (value: string | null): boolean =>
  value !== null && parseOperation(value)?.key === BARE_VALUE_KEY && !/[= ]/.test(value);

/** Returns the operation that a run stores for an entry, or null for a no-op. An entry without a value stores its term, as in `x=3`. */
export function tableEntryToOperation({ ballot, value }: TableEntry): Operation | null {
  return value === null ? { op: 'put', key: 'x', value: String(ballot.round) } : (parseOperation(value) ?? null);
}

/** Returns an entry's command as scenario lines write it, for example after `expect chosen 1`. */
export function entryCommandText(entry: TableEntry): string {
  const operation = tableEntryToOperation(entry);
  return operation === null ? NO_OP_KEYWORD : spellOperation(operation);
}

/** Returns the value of a log entry. A batch has the value of its first command, and a configuration counts as a no-op. */
export const logEntryToValue = (entry: Entry): string => operationToValue(entry.type === 'commands' ? entry.commands[0]!.operation : null);

/** Parses `3.n1`, `3.1`, or `3` for a ballot whose owner is unknown. */
export function parseTableBallot(word: string): Ballot | null {
  const parts = /^([1-9]\d{0,8})(?:\.n?([1-9]\d?))?$/.exec(word);
  return parts === null ? null : { round: Number(parts[1]), node: Number(parts[2] ?? 0) };
}

/** Parses a term, written as `3` or `t3`. Term 0 is the term before the first election. */
export function parseTableTerm(word: string): Ballot | null {
  const digits = /^t?(0|[1-9]\d{0,8})$/.exec(word)?.[1];
  return digits === undefined ? null : digits === '0' ? NO_BALLOT : { round: Number(digits), node: 0 };
}

/** Formats a ballot as `3.n1`, or as `3` if it is a term or its owner is unknown. */
export const formatTableBallot = (ballot: Ballot): string => (ballot.node === 0 ? String(ballot.round) : formatBallot(ballot));

export const spellTableBallot = (ballot: Ballot): string => withDefaultNotation(() => formatTableBallot(ballot));
