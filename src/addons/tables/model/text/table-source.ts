// The rows, headings and node names of a table's text.
import type { SourceLine } from '../../../../core/syntax/source-line.ts';
import { isBlankCell, splitEntryCell, splitUnnumberedVote } from '../table-grid.ts';

export interface TextRow extends SourceLine {
  readonly cells: readonly string[];
  /** In a row of words, the start and the end of each cell within the line. */
  readonly spans?: readonly (readonly [number, number])[];
  /** In a row of words, the offsets of the words that follow a comma or an opening square bracket. */
  readonly itemStarts?: ReadonlySet<number>;
  /** The text of a cell that spans several rows or columns, which only a heading or a remark may do. */
  readonly mergedCell?: string | undefined;
}

export interface SplitText {
  readonly format: 'markdown' | 'spreadsheet' | 'words';
  readonly rows: readonly TextRow[];
  readonly ignored: readonly SourceLine[];
}

/** The cells of a text in any format, without its annotations. */
export interface CellGrid extends SplitText {
  /** The remarks that were removed from lines. */
  readonly remarks: readonly SourceLine[];
  /** The headings of the columns that were removed. */
  readonly ignoredColumns: readonly string[];
}

/** What the cells of a grid hold: log entries or messages. */
export interface CellSyntax {
  /** True if spaces and printed lists separate cells. Otherwise, a line without the table's separators is one cell. */
  readonly splitsWords: boolean;
  /** True for a text that must not be ignored as a remark. */
  readonly isData: (text: string) => boolean;
}

/** Shows in a message how one row can state both a node's term and its log. */
export const VARIABLES_EXAMPLE = '“S1: term=5 log=[1, 4]”';

export const countLineBreaks = (text: string): number => text.split('\n').length - 1;

// Recognizes the headings and the node names of a pasted table.

export interface Column {
  /**
   * `ballot` and `value` are the two halves of one slot's vote. `log` holds a whole log in one cell. `vote` is ambiguous by itself.
   * `ignored` is state that a node does not store, such as its role.
   */
  readonly kind: 'name' | 'promised' | 'term' | 'votedFor' | 'vote' | 'slot' | 'ballot' | 'value' | 'log' | 'ignored' | 'unused';
  /** The slot of a `slot` or `ballot` column, as the text numbers it. */
  readonly slot?: number;
  /** Absent if the text gives the column no heading. */
  readonly heading?: string;
  /** The line that holds the column, in a table with nodes as columns. */
  readonly line?: number | undefined;
}

export const REMARK_HEADING = /^(note|comment|remark|explanation|description|reason)s?$/i;

/** Heading patterns, matched without case, spaces and punctuation. They include the variable names of the best-known papers. */
const HEADINGS: readonly (readonly [RegExp, Column['kind']])[] = [
  [/^((node|server|acceptor|replica|peer|process)s?(id|name)?|name|id|me|slot|(log)?index|)$/, 'name'],
  [/^((highest|last|max)?promised?(ballot|proposal|round)?(id|n|number)?|minproposal|maxbal|np|rnd)$/, 'promised'],
  [/^(current)?term$/, 'term'],
  [/^votedfor$/, 'votedFor'],
  [/^((vote|accepted)?(ballot|proposal|round)(id|number)?|accepted(id|n|number)|maxvbal|na|vrnd)$/, 'ballot'],
  [/^((vote|accepted)?value|acceptedv|maxv?val|va|v?val|command|cmd)$/, 'value'],
  [/^(logs?|entries|terms)$/, 'log'],
  [/^(last|highest)?(vote|voted|accepted)$/, 'vote'],
  [/^(role|state|status|(commit|next|match|firstunchosen)index|lastapplied)$/, 'ignored'],
  [REMARK_HEADING, 'ignored'],
];

export function parseHeading(heading: string): Column | null {
  const number = /^(?:slot|(?:log ?)?index|entry|instance|#)?[ _]?(\d{1,9})(?:\.0+)?$/i.exec(heading)?.[1];
  if (number !== undefined) return { kind: 'slot', slot: Number(number), heading };
  // A remark in parentheses may follow the heading, as in `Accepted (n, v)`.
  const word = heading
    .toLowerCase()
    .replace(/(?<=\p{L}{2} ?)\([^()]{0,40}\)$/u, '')
    .replace(/[^\p{L}\d]/gu, '');
  const kind = HEADINGS.find(([pattern]) => pattern.test(word))?.[1];
  return kind === undefined ? null : { kind, heading };
}

export const NODE_NAME =
  /^(\(?[a-z]\)?|leader|([nspar]|node|server|acceptor|replica|follower|peer)[ _]?\d+|(node|server|acceptor|replica|follower) \(?[a-z]\)?):?$/i;

export const isVote = (text: string): boolean => splitEntryCell(text, false) !== null || splitUnnumberedVote(text) !== null;
export const isEntry = (text: string): boolean => splitEntryCell(text, true) !== null || isVote(text);

/** A long word before a number, as in `Machine 1`, is a name although it could also be a value and a ballot. */
export const isName = (text = ''): boolean =>
  NODE_NAME.test(text) || /^\p{Lu}\p{Ll}{3,} \d+$/u.test(text) || (/^\(?\p{L}/u.test(text) && !isBlankCell(text) && !isEntry(text));

/** Returns the spelling by which names are compared, such as `s1` for `S₁`, `S_1` and `S1*`. */
export const plainName = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s()_:*†‡]/g, '');

/** Splits a name such as `S1` into its prefix and its number. */
export function splitNumberedName(name: string): { readonly prefix: string; readonly number: number } | null {
  const parts = /^(|.*\D)(\d{1,9})$/.exec(plainName(name));
  return parts === null ? null : { prefix: parts[1]!, number: Number(parts[2]) };
}
