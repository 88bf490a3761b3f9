// Lecture notes often put several cases side by side. Read as one table, their logs would run into each other.
import { groupBy, minOf } from '../../../../base/index.ts';
import { refuse } from '../../../../core/syntax/source-line.ts';
import { isBlankCell } from '../table-grid.ts';
import { isEntry, isName, parseHeading, plainName, type TextRow } from './table-source.ts';

/** A gap in a row of words that is wider than the narrowest one between its entries. */
interface Gutter {
  /** The offset of the first entry after the gap. */
  readonly end: number;
  /** True if a word such as “or” stands alone in the gap, or if the terms start again after it. */
  readonly startsCase: boolean;
}

function listGutters({ cells, spans = [] }: TextRow): Gutter[] {
  const entries = spans.flatMap(([start, end], i) =>
    isEntry(cells[i]!) || isBlankCell(cells[i]!) ? { i, text: cells[i]!, start, end } : [],
  );
  const gaps = entries.slice(1).map((right, k) => ({ left: entries[k]!, right, width: right.start - entries[k]!.end }));
  const narrowest = minOf(gaps.map(({ width }) => width));
  return gaps.flatMap(({ left, right, width }, k) => {
    const hasLoneWord = right.i > left.i + 1 && spans[left.i + 1]![0] - left.end > narrowest;
    const termFalls = /^\d+$/.test(left.text + right.text) && Number(right.text) < Number(left.text);
    // A single number before the gap may be the node's term or promise.
    return width > narrowest + 1 ? { end: right.start, startsCase: k > 0 && (hasLoneWord || termFalls) } : [];
  });
}

const isStateHeading = (cell: string): boolean => !['name', 'slot', 'log'].includes(parseHeading(cell)?.kind ?? 'name');

const repeatsName = ({ cells: [name = '', ...cells] }: TextRow): boolean =>
  isName(name) &&
  cells.some((cell, i) => plainName(cell) === plainName(name) && isEntry(cells[i - 1] ?? '') && isEntry(cells[i + 1] ?? ''));

/** Refuses rows that repeat their names, or that share a gutter after which a case starts. */
export function checkOneCase(rows: readonly TextRow[]): void {
  const logs = rows.filter(({ cells }) => cells.filter(isEntry).length > 2);
  const byOffset = groupBy(logs.flatMap(listGutters), ({ end }) => end);
  const sharesGutter = [...byOffset.values()].some(
    (gutters) => gutters.length === logs.length && gutters.some(({ startsCase }) => startsCase),
  );
  const hasStateColumns = rows.some(({ cells }) => cells.some(isStateHeading));
  const [first, second] = hasStateColumns ? [] : sharesGutter && logs.length > 1 ? logs : rows.filter(repeatsName);
  if (second !== undefined) refuse(first!.line, 'several cases side by side', 'one table at a time, with one log in each row');
}
