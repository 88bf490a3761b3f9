// Removes the labels beside the nodes' names, as in `Server 1 Log: [red]` and `The old leader S1: 1 1`. Refuses one that names other state.
import { formatWordList } from '../../../../base/index.ts';
import { MAX_TABLE_NODES } from '../../../../core/table/log-table.ts';
import { isComment, isProse, mentionsStatus } from '../../../../core/table/prose.ts';
import { describeRefusal, quote, refuse } from '../../../../core/syntax/source-line.ts';
import { stateColumnsOf, type TableGrid } from '../table-grid.ts';
import { familyOf } from './node-rows.ts';
import type { NodeCells } from './table-numbering.ts';
import { NODE_NAME, parseHeading, plainName } from './table-source.ts';

/** `Server 1`, `Server A` or `Alice`. In a script without spaces, a label may follow the number directly. */
const NAME = String.raw`\p{L}[\p{L}_-]{0,20} ?\d{1,3}(?![\d\p{sc=Latin}])|\p{L}{2,20} \p{Lu}(?!\p{L})|\p{L}{1,20}(?![\p{L}\d])`;
const ROW_START = String.raw`^(?<pipe>\|?) {0,20}(?:[-•*] )?(?<name>${NAME})`;
const BEFORE_LABEL = String.raw`${ROW_START}(?<role> \(\p{L}{1,20}\))?(?:['’]s\b)?[ :(–—-]{0,20}`;
const LABEL_AND_COLON = new RegExp(
  String.raw`${BEFORE_LABEL}(?<label>\p{L}(?:[\p{L}\p{M} '’_-]{0,40}[\p{L}\p{M}])?)\)? ?(?<colon>:(?=[\s[]|$)|：)`,
  'u',
);
const LABEL_WORD = new RegExp(String.raw`${BEFORE_LABEL}(?<label>\p{L}[\p{L}\p{M}]{1,20})\)?(?: ?=(?= ?\[))?(?=[ []|$)`, 'u');
const NAMED_LINE = new RegExp(ROW_START, 'u');
/** Entries that all have brackets, that are terms, or that begin with a ballot. A word before them is not one of them. */
const DISTINCT_ENTRIES = /^ +(?:(?:\[[^[\]]*\][ ,]*)+(?![ ,]*[\p{L}[])|\d+(?:[ ,]+\d+)+ *$|\d[\w.]*:\S)/u;
const LEADING_LABEL =
  /^(?<pipe>\|?)[ *_•-]{0,20}(?<label>\p{L}{1,20}(?:[ -]\p{L}{1,20}){1,8})[*_:,]{0,3} [*`(]{0,3}(?<name>\p{L}{1,8}\d{1,2})[*_`)]{0,3}(?<end>(?::? *[|\t,;&]|:? +(?:[\d[(]|-(?!>))).*)$/u;
const MAX_LINE_CHARACTERS = 5_000;
/** The number of titles that may look like labeled rows. */
const MAX_TITLE_LINES = 20;

interface LabeledRow {
  /** Counts from 0. */
  readonly index: number;
  readonly name: string;
  readonly label: string;
  /** False if the label could also be the first value, as `put` is in `S1 put get`. */
  readonly isEvident: boolean;
  /** The line without the label. Its entries keep their offsets, and so stay under their headings. */
  readonly unlabeledText: string;
}

const splitLines = (text: string): string[] => text.replace(/^\uFEFF/, '').split(/\r\n|[\r\n]/);
const hasSameLabel = (a: LabeledRow, b: LabeledRow): boolean => plainName(a.label) === plainName(b.label);

/** Printed state assigns its log, has further variables such as `term: 3`, or continues the log in the next line. */
const isPrintedLog = (start: string, entries: string): boolean =>
  start.endsWith('=') ||
  /^\s*\[\s*$/.test(entries) ||
  (entries.match(/\b[a-z_]{2,30}(?= ?[:=])/gi) ?? []).some((name) => parseHeading(name) !== null);

function parseLabeledRow(text: string, index: number): LabeledRow[] {
  const match = text.length > MAX_LINE_CHARACTERS || isComment(text) ? null : (LABEL_AND_COLON.exec(text) ?? LABEL_WORD.exec(text));
  if (match === null) return [];
  const { pipe = '', name = '', role = '', label = '', colon } = match.groups!;
  const [entries, heading] = [text.slice(match[0].length), parseHeading(label)];
  const namesEntries = heading?.kind === 'log' || (heading?.kind === 'vote' && /^ *(?:\d[\w.]*:\S|\(\d[\w.]*, ?\w+\)$|-$)/.test(entries));
  if (heading !== null && (!namesEntries || isPrintedLog(match[0], entries))) return [];
  const isEvident = colon !== undefined || heading !== null || (!match[0].includes(':') && DISTINCT_ENTRIES.test(entries));
  const start = pipe + `${name}${role}:`.padStart(match[0].length - pipe.length);
  return [{ index, name, label, isEvident, unlabeledText: start + entries.replace(/^(?=[^\s[])/, ' ') }];
}

/** True if a line without the label starts with a name like those of the labeled rows, and is not a sentence. */
function hasOtherRow(lines: readonly string[], rows: readonly LabeledRow[]): boolean {
  const families = rows.flatMap(({ name }) => familyOf(name) ?? []);
  return lines.some((text, index) => {
    const family = familyOf(NAMED_LINE.exec(text)?.groups!['name'] ?? '');
    return family !== null && families.includes(family) && !rows.some((row) => row.index === index) && !isProse(text) && !isComment(text);
  });
}

export interface UnlabeledText {
  readonly text: string;
  /** The sentence that lists the removed labels. */
  readonly note: string;
  /** The lines that had a label. */
  readonly lines: readonly number[];
  /** The label that the rows repeat, unless it is known to name a log. */
  readonly unknownLabel: string | null;
}

/** Returns null if the text has no label to remove. */
export const removeRowLabels = (text: string): UnlabeledText | null => removeRepeatedLabel(text) ?? removeLeadingLabels(text);

/** Returns null if the rows share no label. A label such as `Committed:` stays, because the answers would ignore what it states. */
function removeRepeatedLabel(text: string): UnlabeledText | null {
  const lines = splitLines(text);
  const labeled = lines.flatMap(parseLabeledRow);
  const evident = labeled.filter(({ isEvident, label }) => isEvident && !mentionsStatus(label)).slice(0, MAX_TITLE_LINES);
  const [rows = []] = evident.map((row) => labeled.filter((other) => hasSameLabel(row, other))).sort((a, b) => b.length - a.length);
  if (rows.length < 2 || rows.length > MAX_TABLE_NODES || new Set(rows.map(({ name }) => name)).size < rows.length) return null;
  if (hasOtherRow(lines, rows)) return null;
  const { label } = rows[0]!;
  for (const { index, unlabeledText } of rows) lines[index] = unlabeledText;
  return {
    text: lines.join('\n'),
    note: `Ignored the label ${quote(label)} after each name.`,
    lines: rows.map(({ index }) => index + 1),
    unknownLabel: parseHeading(label)?.kind === 'log' ? null : label,
  };
}

/** Removes the words before a numbered name that entries follow. The entries keep their offsets. */
function removeLeadingLabels(text: string): UnlabeledText | null {
  const lines = splitLines(text.replaceAll('\u00a0', ' '));
  const rows = lines.flatMap((line, index) => {
    const { pipe = '', label = '', name = '', end = '' } = (isComment(line) ? null : LEADING_LABEL.exec(line))?.groups ?? {};
    const unlabeledText = pipe + name.padStart(line.length - end.length - pipe.length) + end;
    return NODE_NAME.test(name) && findStateName(label) === undefined ? { index, label, name, unlabeledText } : [];
  });
  for (const { index, unlabeledText } of rows) lines[index] = unlabeledText;
  const names = lines.map((line) => NAMED_LINE.exec(line.replace(/ +/, ' '))?.groups!['name'] ?? '');
  const isAnotherNode = ({ name }: { readonly name: string }): boolean =>
    names.indexOf(name) === names.lastIndexOf(name) && names.some((other) => other !== name && familyOf(other) === familyOf(name));
  if (rows.length === 0 || rows.length > MAX_TABLE_NODES || !rows.every(isAnotherNode)) return null;
  const labels = [...new Set(rows.map(({ label }) => label))];
  return {
    text: lines.join('\n'),
    note: `Ignored labels before the names: ${formatWordList(labels.map(quote))}.`,
    lines: rows.map(({ index }) => index + 1),
    unknownLabel: rows.length > 1 && labels.length === 1 ? labels[0]! : null,
  };
}

/** Names a label that `removeRowLabels` has left as the cause of a refusal. Returns null if no node's row has a label. */
export function describeRowLabelProblem(text: string): string | null {
  const rows = splitLines(text)
    .flatMap(parseLabeledRow)
    .filter(({ name, isEvident }) => isEvident && NODE_NAME.test(name));
  const row = rows.find((other) => !hasSameLabel(other, rows[0]!)) ?? rows[0];
  if (row === undefined) return null;
  const expected = mentionsStatus(row.label)
    ? 'only the name before the entries, because Synod works out their status'
    : 'one row for each node, with the same label in every row or in none';
  return describeRefusal(row.index + 1, `the label ${quote(row.label)} after ${quote(row.name)}`, expected);
}

const refuseStateLabel = (line: number, label: string): never =>
  refuse(
    line,
    `${quote(label)}, which may name other state than a log`,
    'only a name before the entries, as in “S1: 1 1 2”, or variables such as “S1: term=5 log=[1, 4]” and “A1: promised=3”',
  );

const isOneNumber = (log: readonly string[]): boolean => /^[\d.]+$/.test(log.join(' ').trim());
const splitWords = (name: string): string[] => name.match(/[\p{L}\d]+/gu) ?? [];

/** Finds a word such as `term`, or two such as `voted for`, that would head a column of a node's state. */
function findStateName(text: string): string | undefined {
  const words = splitWords(text);
  const phrases = words.flatMap((word, i) => (i === 0 ? [word] : [word, `${words[i - 1]!} ${word}`]));
  return phrases.find((phrase) => /^(promised|term|votedFor|ballot)$/.test(parseHeading(phrase)?.kind ?? ''));
}

/** One number after a label, as in `S1 epoch: 3`, is as likely to be a term, a ballot or a length as a log of one entry. */
export function checkLabelNamesLogs({ text, lines, unknownLabel }: UnlabeledText, grid: TableGrid): void {
  const logs = grid.cells.map((row) => row.slice(stateColumnsOf(grid).length));
  const hasOnlyNumbers = logs.some(isOneNumber) && logs.every((log) => isOneNumber(log) || log.join('') === '');
  if (unknownLabel !== null && hasOnlyNumbers && !text.includes('[')) refuseStateLabel(lines[0]!, unknownLabel);
}

/** A label can pass for a name or a part of one, as in `S1 term: 3`, which would make the node's state an entry of its log. */
export function checkNoStateInNames(rows: readonly NodeCells[]): void {
  const lastWords = new Set(rows.map(({ name }) => splitWords(name).slice(1).at(-1)));
  const repeatedWord = rows.length > 1 && lastWords.size === 1 && rows.every(({ log }) => isOneNumber(log)) ? [...lastWords][0] : undefined;
  for (const row of rows) {
    // Alone and before a log, a word such as `NA` is a name.
    const wholeName =
      isOneNumber(row.log) && (parseHeading(row.name)?.kind ?? 'name') !== 'name' && !/\d/.test(row.name) ? row.name : undefined;
    const label = (splitWords(row.name).length > 1 ? findStateName(row.name) : undefined) ?? wholeName ?? repeatedWord;
    if (label !== undefined) refuseStateLabel(row.line, label);
  }
}
