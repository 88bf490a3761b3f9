// The text of a question's table, for the HTML tables in the page and in Moodle.
import { capitalize, nodeName } from '../../../../base/index.ts';
import { listTableSlots, writtenSlotOf, type LogTable, type TableRow } from '../../../../core/table/log-table.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { formatBallot, type Ballot } from '../../../../consensus/index.ts';

interface TableGrid {
  readonly stateHeadings: readonly string[];
  readonly slotHeading: string;
  readonly slots: readonly number[];
  readonly rows: readonly GridRow[];
}

interface GridRow {
  readonly node: string;
  readonly state: readonly string[];
  readonly cells: readonly ({ readonly value: string | null; readonly ballot: string } | null)[];
}

/** A column of promises, terms or votes is omitted if every value in it is unknown. An empty slot's cell is null. */
export function toTableGrid(table: LogTable): TableGrid {
  const words = termsOf(table);
  const hasTerms = words.ballot.singular === 'term';
  const format = (ballot: Ballot): string =>
    ballot.node === 0 && (hasTerms || ballot.round > 0) ? String(ballot.round) : formatBallot(ballot);
  const slots = listTableSlots(table);
  const stateColumns = [
    { heading: hasTerms ? 'Current term' : 'Promised', read: ({ promised }: TableRow) => promised && format(promised) },
    {
      heading: 'Voted for',
      read: ({ votedFor }: TableRow) => (votedFor === undefined ? null : votedFor === null ? 'none' : nodeName(votedFor)),
    },
  ].filter(({ read }) => table.rows.some((row) => read(row) !== null));
  return {
    stateHeadings: stateColumns.map(({ heading }) => heading),
    slotHeading: capitalize(words.slot.singular),
    slots: slots.map((slot) => writtenSlotOf(table, slot)),
    rows: table.rows.map((row, index) => ({
      node: nodeName(index + 1),
      state: stateColumns.map(({ read }) => read(row) ?? '?'),
      cells: slots.map((slot) => {
        const entry = row.entries[slot - 1] ?? null;
        return entry === null ? null : { value: entry.value, ballot: format(entry.ballot) };
      }),
    })),
  };
}
