// Draws a table of logs as an exam prints it.
import { notate } from '../../base/index.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import { formatBallot, type Ballot } from '../../protocols/common/index.ts';
import type { LogTable, TableEntry, TableRow } from '../table/log-table.ts';
import { drawLogGridFigure } from './grid-figure.ts';
import type { VectorImage } from '../view/drawing/shapes.ts';

/** A term, or a ballot whose owner is unknown, is a bare number. */
const formatRound = (ballot: Ballot): string => (ballot.node === 0 && ballot.round > 0 ? String(ballot.round) : formatBallot(ballot));

/** A column of promises, terms or votes is omitted if every value in it is unknown. */
export function drawLogTableFigure(table: LogTable): VectorImage {
  const words = protocolUiTextsOf(table);
  const hasTerms = words.ballot === 'term';
  const hasValues = table.rows.some((row) => row.entries.some((entry) => entry !== null && entry.value !== null));
  const columns = [
    { heading: hasTerms ? 'Term' : 'Promised', read: ({ promised }: TableRow) => (promised === null ? '?' : formatRound(promised)) },
    {
      heading: 'Voted for',
      read: ({ votedFor }: TableRow) => (votedFor === undefined ? '?' : votedFor === null ? 'none' : `n${votedFor}`),
    },
  ].filter(({ read }) => table.rows.some((row) => read(row) !== '?'));
  const entryLines = ({ ballot, value }: TableEntry): { readonly text: string; readonly detail: string } =>
    hasValues
      ? { text: value ?? '?', detail: hasTerms ? formatBallot(ballot) : formatRound(ballot) }
      : { text: formatRound(ballot), detail: '' };
  const rows = table.rows.map((row, i) => ({
    labels: [`n${i + 1}`, ...columns.map(({ read }) => read(row))],
    cells: row.entries.map((entry) => entry && { ...entryLines(entry), marked: false }),
  }));
  const legend = `Columns: ${words.slot}. Cells: ${hasValues ? `value above ${words.ballot}` : words.ballot}.`;
  const labelHeadings = ['', ...columns.map(({ heading }) => heading)];
  const figure = drawLogGridFigure({ labelHeadings, slotName: words.slot, firstSlot: 1, rows, legend });
  return { ...figure, title: 'Table of logs', description: notate(figure.description) };
}
