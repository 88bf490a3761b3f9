// Removes a label that every row repeats between the node's name and its entries, as in `Server 1 Log: [red] [blue]`.
import { MAX_TABLE_NODES } from '../../../../core/table/log-table.ts';
import { isComment, isProse, mentionsStatus } from '../../../../core/table/prose.ts';
import { describeRefusal, quote, refuse } from '../../../../core/syntax/source-line.ts';
import { familyOf } from './node-rows.ts';
import { NODE_NAME, parseHeading, plainName, VARIABLES_EXAMPLE } from './table-source.ts';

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
  if (heading !== null && (heading.kind !== 'log' || isPrintedLog(match[0], entries))) return [];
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
  readonly label: string;
  /** The lines that had the label. */
  readonly lines: readonly number[];
}

/** Returns null if the rows share no label. A label such as `Committed:` stays, because the answers would ignore what it states. */
export function removeRowLabel(text: string): UnlabeledText | null {
  const lines = splitLines(text);
  const labeled = lines.flatMap(parseLabeledRow);
  const evident = labeled.filter(({ isEvident, label }) => isEvident && !mentionsStatus(label)).slice(0, MAX_TITLE_LINES);
  const [rows = []] = evident.map((row) => labeled.filter((other) => hasSameLabel(row, other))).sort((a, b) => b.length - a.length);
  if (rows.length < 2 || rows.length > MAX_TABLE_NODES || new Set(rows.map(({ name }) => name)).size < rows.length) return null;
  if (hasOtherRow(lines, rows)) return null;
  for (const { index, unlabeledText } of rows) lines[index] = unlabeledText;
  return { text: lines.join('\n'), label: rows[0]!.label, lines: rows.map(({ index }) => index + 1) };
}

/** Names a label that `removeRowLabel` has left as the cause of a refusal. Returns null if no node's row has a label. */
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

/**
 * A label such as `term:` can pass for a part of the name, which makes the node's state its first entry. Refuses the row if a bracketed log
 * follows that entry. Otherwise the label may describe the entries, so this returns a note. Returns '' if no name has such a label.
 */
export function refuseOrNoteStateLabels(rows: readonly { readonly name: string; readonly line: number }[], text: string): string {
  const lines = splitLines(text);
  const labeled = rows.flatMap(({ name, line }) => {
    const match = LABEL_AND_COLON.exec(lines[line - 1]!);
    const label = match?.groups!['label'] ?? '';
    const kind = parseHeading(label)?.kind;
    const isState = kind === 'term' || kind === 'promised' || kind === 'votedFor';
    return isState && plainName(name).endsWith(plainName(label)) ? { line, label, entries: lines[line - 1]!.slice(match![0].length) } : [];
  });
  const beforeLog = labeled.find(({ entries }) => /^ *[^\s[]{1,40} *\[/.test(entries));
  if (beforeLog !== undefined)
    refuse(beforeLog.line, `${quote(beforeLog.label)} and then a list without “log=”`, `variables such as ${VARIABLES_EXAMPLE}`);
  const [first] = labeled;
  if (first === undefined) return '';
  return `What follows ${quote(first.label)} in line ${first.line} is read as the node’s log. Write other state as in ${VARIABLES_EXAMPLE}.`;
}
