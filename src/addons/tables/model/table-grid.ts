// A table of logs as the text of its cells. The editor and the text formats share this form, because it can hold invalid cells.
import {
  capitalize,
  formatBallotIn,
  nodeNameIn,
  notateProse,
  parseNodeName,
  phrase,
  byVocabulary,
  spellNode,
  type NodeId,
  type Notation,
} from '../../../base/index.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { NO_BALLOT, type Ballot } from '../../../consensus/index.ts';
import { firstSlotOf, hasTerms, slotNumberOfColumn, type LogTable, type TableEntry, type TableRow } from '../../../core/table/log-table.ts';
import { displayNotationOf } from '../../../core/table/table-notation.ts';
import {
  spellTableBallot,
  isNoOpSpelling,
  normalizeValue,
  parseTableBallot,
  toOneWord,
  unifyValueSpelling,
  unquoteValue,
} from '../../../core/table/table-value.ts';
import type { HasProtocolName } from '../../../core/sim/protocol/protocol-registry.ts';

export const MAX_CELL_CHARACTERS = 100;

export interface TableGrid extends Omit<LogTable, 'rows'> {
  /** One row for each node, all of the same length. A row has the columns of `stateColumnsOf`, then one column for each slot from `firstSlotOf`. */
  readonly cells: readonly (readonly string[])[];
  /** The notation in which the table was typed. A cell may use its names. */
  readonly notation?: Notation;
}

export interface CellError {
  readonly row: number;
  readonly column: number;
  /** Names the cell, its text and the expected text. */
  readonly message: string;
}

type GridColumns = Pick<LogTable, 'protocol' | 'chosenPrefix' | 'countsFromZero'>;

type ParsedGrid = { readonly ok: true; readonly table: LogTable } | { readonly ok: false; readonly errors: readonly CellError[] };

/** The headings of the columns before the first slot. */
export const stateColumnsOf = (table: HasProtocolName): readonly string[] => (hasTerms(table) ? ['Term', 'Voted for'] : ['Promised']);

/** Returns a column's heading, such as `Promised`, `Slot 3` or `Index 3`. */
export function columnHeading(table: GridColumns, column: number): string {
  const state = stateColumnsOf(table);
  return state[column] ?? `${capitalize(termsOf(table).slot.singular)} ${slotNumberOfColumn(table, column - state.length)}`;
}

export const cellName = (table: GridColumns, row: number, column: number, notation: Notation): string =>
  `${nodeNameIn(notation, row + 1)}, ${columnHeading(table, column).toLowerCase()}`;

const NOTHING = /^(|[-–—−·.∅⊥]|--+|-1|none|nil|<nil>|null|empty|\(empty\)|n\/a)$/i;
const UNKNOWN = /^(|\?|unknown)$/i;

/** Also true for a vote without a ballot and a value, such as `(0, ⊥)`. */
export function isBlankCell(text: string): boolean {
  const [, ballot, value] = /^[(⟨<]([^,]*),([^,]*)[)⟩>]$/.exec(text.trim()) ?? [];
  if (ballot === undefined) return NOTHING.test(text.trim());
  return (ballot.trim() === '0' || NOTHING.test(ballot.trim())) && NOTHING.test(value!.trim());
}

/** A ballot or a term as a text writes it. The round may be 0, and the owner is a number, a name or ''. */
export interface WrittenBallot {
  readonly round: number;
  readonly owner: string;
}

export interface WrittenEntry extends WrittenBallot {
  readonly value: string | null;
}

/** Makes one word of a quoted value of several words, such as `"set x 1"`. */
const joinQuotedWords = (text: string): string =>
  text.replace(/(?<![^\s,:(⟨<])["“'‘]([^\s"”'’]+(?: [^\s"”'’]+)+)["”'’](?![^\s,@)⟩>])/, (_, words: string) => toOneWord(words));

/** The numbers of `(5, 3, x)` could be a promise and a ballot, a round and an owner, or a term and an index. */
const isTriple = (text: string): boolean =>
  /^[(⟨<] ?(\d[\d.]*, ?\d[\d.]*,[^,]+|[^,(]+, ?\d[\d.]*, ?\d[\d.]*|\d[\d.]*,[^,(]+, ?\d[\d.]*)[)⟩>]$/.test(text);

/** A vote whose ballot is `?` if it is unknown, or `∞` if the node knows that the value is chosen. */
export interface UnnumberedVote {
  readonly isChosen: boolean;
  readonly value: string | null;
}

/** Splits `?:x`, `∞`, or any spelling of an entry with `∞` as its ballot. */
export function splitUnnumberedVote(text: string): UnnumberedVote | null {
  if (text.length > MAX_CELL_CHARACTERS || !/^\?:|∞|inf/i.test(text)) return null;
  if (text === '∞') return { isChosen: true, value: null };
  if (splitEntryCell(text, false) !== null) return null;
  const numbered = text.replace(/^\?(?=:)|∞|\binf(inity)?\b/i, '1');
  const entry = numbered === '1' ? { value: null } : splitEntryCell(numbered, false);
  return entry && { isChosen: !text.startsWith('?:'), value: entry.value };
}

/**
 * Splits an entry such as `3.1 x`, `3:x`, `(3, x)`, `x@3`, `x in 3` or `x (3.1)`. With terms, the value is optional. Returns null if the
 * text is not an entry.
 */
export function splitEntryCell(text: string, terms: boolean): WrittenEntry | null {
  if (text.length > MAX_CELL_CHARACTERS) return null;
  if (isTriple(text)) return null;
  const inner = joinQuotedWords(text)
    .trim()
    .replace(/^[(⟨<](.*)[)⟩>]$/s, '$1')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^term ?(?=\d)/i, (word) => (terms ? '' : word))
    .replace(/^[(⟨<](\d+), ?(\w+)[)⟩>]/, '$1.$2');
  const ballotFirst = /^([^ ,:;]+)(?:(?:[,:;] ?| [,:;] | )(.+))?$/.exec(inner);
  const valueFirst = /^(.+?)(?: in | ?[@,] ?| | ?(?=\())\(?([^ ,@()]+)\)?$/.exec(inner);
  // The number in `put(x,1)` or `x ← 1` is not a ballot.
  const isOperand = /\([^)]*$| (←|:?=)$/.test(valueFirst?.[1] ?? '');
  return toEntry(ballotFirst?.[1], ballotFirst?.[2], terms) ?? (isOperand ? null : toEntry(valueFirst?.[2], valueFirst?.[1], terms));
}

function toEntry(ballotText: string | undefined, valueText: string | undefined, terms: boolean): WrittenEntry | null {
  const ballot = splitBallotCell(ballotText ?? '', terms);
  if (ballot === null) return null;
  if (valueText === undefined) return terms ? { ...ballot, value: null } : null;
  const value = parseCellValue(valueText);
  return value === null ? null : { ...ballot, value };
}

/** Such as `ключ=1`, which is not a command. A printed record such as `Entry(term=1)` is not one value. */
const ASSIGNMENT = /^\p{L}[\p{L}\p{M}\p{N}_+:-]*=[\p{L}\p{M}\p{N}_.+-]+$/u;

/** A value of one word keeps its spelling, which `gridToTable` unifies. */
function parseCellValue(text: string): string | null {
  // Slides write an assignment as `x ← 3`, `x := 3` or `x = 3`.
  const word = normalizeValue(text) ?? normalizeValue(text.replace(/ ?← ?/, '←').replace(/ ?:?= ?/, '='));
  if (word !== null) return word;
  const isWholeValue = isNoOpSpelling(text) || unquoteValue(text) !== null || ASSIGNMENT.test(text);
  return isWholeValue ? normalizeValue(unifyValueSpelling(text)) : null;
}

// A spreadsheet may write the ballot 3.1 as 3,1, and the number 3 as 3.0. Courses also write (3, 1), 3.S1, b3 and t3.
export function splitBallotCell(text: string, terms: boolean): WrittenBallot | null {
  const pattern = terms ? /^t?(0|[1-9]\d{0,8})(?:[.,]0+)?$/i : /^b?(0|[1-9]\d{0,8})(?:(?:\.|, ?)(\d+|\p{L}[\p{L}\p{N}_]*))?$/iu;
  const parts = pattern.exec(text.replace(/^[(⟨<](.*)[)⟩>]$/, '$1'));
  return parts === null ? null : { round: Number(parts[1]), owner: parts[2]?.replace(/^0+$/, '0') ?? '' };
}

/** Reads a node by its name in the notation, or else as `n2`, `S2` or `2`. Returns the number as text, which the caller validates. */
const toNodeNumber = (word: string, notation: Notation): string =>
  String(parseNodeName(word, notation) ?? word.replace(/^[ns](?=\d)/i, ''));

const toBallot = (written: WrittenBallot | null, notation: Notation): Ballot | null =>
  written && parseTableBallot(`${written.round}${/^0?$/.test(written.owner) ? '' : `.${toNodeNumber(written.owner, notation)}`}`);

/** Returns null if the text is not an entry, or if it needs renumbering first. */
export function parseEntryCell(text: string, terms: boolean, notation: Notation = {}): TableEntry | null {
  const entry = splitEntryCell(text, terms);
  const ballot = toBallot(entry, notation);
  return ballot && { ballot, value: entry!.value };
}

const withUnifiedValue = (entry: TableEntry): TableEntry => ({ ...entry, value: entry.value && unifyValueSpelling(entry.value) });

/** Parses every cell, and returns the table or the invalid cells. */
export function gridToTable(grid: TableGrid): ParsedGrid {
  const { cells, notation: _, ...settings } = grid;
  const notation = displayNotationOf(grid);
  const errors: CellError[] = [];
  const terms = hasTerms(settings);
  const firstSlotColumn = stateColumnsOf(settings).length;
  const rows = cells.map((untrimmed, row): TableRow => {
    const texts = untrimmed.map((text) => text.trim().slice(0, MAX_CELL_CHARACTERS));
    const reject = (column: number, expected: string): null => {
      const found = texts[column] === '' ? 'nothing' : `“${texts[column]}”`;
      errors.push({ row, column, message: `${cellName(settings, row, column, notation)}: found ${found}; expected ${expected}.` });
      return null;
    };
    const promised = parsePromiseCell(texts[0]!, terms, notation);
    if (promised === undefined)
      reject(
        0,
        terms ? 'a term, such as 3' : `a ${phrase('ballot')}, such as 3 or ${formatBallotIn(toEditableNotation(notation), 3, 1)}, or none`,
      );
    const hasVote = terms && !UNKNOWN.test(texts[1]!);
    const votedFor =
      hasVote && !isBlankCell(texts[1]!)
        ? (parseVoteCell(texts[1]!, row + 1, cells.length, notation) ??
          reject(1, `a node from ${nodeNameIn(notation, 1)} to ${nodeNameIn(notation, cells.length)}, or none`))
        : null;
    const end = texts.findLastIndex((text) => !isBlankCell(text)) + 1;
    const entries = texts.slice(firstSlotColumn, end).map((text, i) => {
      const column = firstSlotColumn + i;
      if (isBlankCell(text)) return terms ? reject(column, 'a term, because a log has no gaps') : null;
      const entry = parseEntryCell(text, terms, notation);
      if (entry === null) return reject(column, describeExpectedEntry(text, terms));
      return withUnifiedValue(entry);
    });
    const omitted = Array<null>(entries.length === 0 ? 0 : (grid.chosenPrefix ?? 0)).fill(null);
    return { promised: promised ?? null, ...(hasVote ? { votedFor } : {}), entries: [...omitted, ...entries] };
  });
  return errors.length === 0 ? { ok: true, table: { ...settings, rows } } : { ok: false, errors };
}

function describeExpectedEntry(found: string, terms: boolean): string {
  if (/^\(?0\b/.test(found)) return `${terms ? 'a term' : `a ${phrase('ballot')}`} of at least 1`;
  // Some lectures write ∞ as the ballot of a vote that the node knows to be chosen.
  if (!terms && /^\(?∞/.test(found))
    return `the ${phrase('ballot')} ${byVocabulary('in which', 'with which')} the value was chosen in place of ∞, such as 3:x`;
  if (isTriple(found)) return 'a heading that names the three parts, such as (promised, ballot, value), or an entry such as 3:x';
  const value = found.split(' ').length > 2 ? 'one-word value' : 'value';
  return terms ? `a term and an optional ${value}, such as 3 or 3:x` : `a ${phrase('ballot')} and a ${value}, such as 3:x or 3.1:x`;
}

/** Returns null if the promise is unknown, and undefined if the text is invalid. */
export function parsePromiseCell(text: string, terms: boolean, notation: Notation): Ballot | null | undefined {
  if (UNKNOWN.test(text)) return null;
  if (isBlankCell(text)) return terms ? null : NO_BALLOT;
  const written = splitBallotCell(text, terms);
  return written?.round === 0 && /^0?$/.test(written.owner) ? NO_BALLOT : (toBallot(written, notation) ?? undefined);
}

function parseVoteCell(text: string, voter: NodeId, nodes: number, notation: Notation): NodeId | null {
  if (/^(it)?self$/i.test(text)) return voter;
  const node = Number(/^[1-9]\d?$/.exec(toNodeNumber(text, notation))?.[0]);
  return node <= nodes ? node : null;
}

const formatEntryCell = ({ ballot, value }: TableEntry): string => `${spellTableBallot(ballot)}${value === null ? '' : ` ${value}`}`;

/** The notation for cells that are read again. A ballot as one number would lose its owner, so the owner stays apart. */
export const toEditableNotation = (notation: Notation): Notation =>
  notation.ballots === '25' ? { ...notation, ballots: '2.5' } : notation;

/** Writes the ballots and votes of the cells in a notation. */
export function notateCells(grid: TableGrid, notation: Notation): TableGrid {
  return {
    ...grid,
    cells: grid.cells.map((row) => row.map((cell) => cell.replace(/^(\d+\.)?n\d+(?= |$)/, (text) => notateProse(text, notation)))),
  };
}

export function tableToGrid({ rows, ...settings }: LogTable): TableGrid {
  const terms = hasTerms(settings);
  const slots = Math.max(firstSlotOf(settings), ...rows.map((row) => row.entries.length));
  const cells = rows.map(({ promised, votedFor, entries }) => [
    promised === null ? '' : promised.round === 0 && !terms ? 'none' : spellTableBallot(promised),
    ...(terms ? [votedFor === undefined ? '' : votedFor === null ? 'none' : spellNode(votedFor)] : []),
    ...Array.from({ length: slots }, (_, i) => (entries[i] ? formatEntryCell(entries[i]) : '')).slice(settings.chosenPrefix),
  ]);
  return { ...settings, cells };
}
