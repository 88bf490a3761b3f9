// The text of a question's table, for the HTML tables in the page and in Moodle.
import { maxOf, capitalize } from '../../../base/index.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import { protocolUiTextsOf } from '../../../core/sim/protocol-catalog.ts';
import { formatBallot, type Ballot } from '../../../consensus/index.ts';
import { integersBetween } from './sampling.ts';

interface TableGrid {
  readonly promisedHeading: string | null;
  readonly slotHeading: string;
  readonly slots: readonly number[];
  readonly rows: readonly GridRow[];
}

interface GridRow {
  readonly node: string;
  readonly promised: string | null;
  readonly cells: readonly ({ readonly value: string | null; readonly ballot: string } | null)[];
}

/** `promisedHeading` and `promised` are null if the table has no column for promises or current terms. An empty slot's cell is null. */
export function toTableGrid(table: LogTable): TableGrid {
  const words = protocolUiTextsOf(table);
  const hasTerms = words.ballot === 'term';
  const format = (ballot: Ballot): string =>
    ballot.node === 0 && (hasTerms || ballot.round > 0) ? String(ballot.round) : formatBallot(ballot);
  const slots = integersBetween(1, maxOf(table.rows.map((row) => row.entries.length)));
  return {
    promisedHeading: table.rows.every((row) => row.promised === null) ? null : hasTerms ? 'Current term' : 'Promised',
    slotHeading: capitalize(words.slot),
    slots,
    rows: table.rows.map(({ promised, entries }, index) => ({
      node: `n${index + 1}`,
      promised: promised === null ? null : format(promised),
      cells: slots.map((slot) => {
        const entry = entries[slot - 1] ?? null;
        return entry === null ? null : { value: entry.value, ballot: format(entry.ballot) };
      }),
    })),
  };
}
