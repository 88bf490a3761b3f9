// A memoized cell of the log grid. The grid handles clicks and keys by event delegation.
import { memo } from 'react';
import type { Slot } from '../../../base/units.ts';
import type { Terms } from '../../../core/sim/terms.ts';
import type { CellFrame } from '../../../core/view/frame.ts';
import { isConfiguration, sayCell, sayTruth, shortEntry } from '../../../core/view/log-words.ts';

interface CellProps {
  readonly cell: CellFrame;
  readonly slot: Slot;
  readonly row: number;
  /** Node ID of the row, or null for the ground-truth ("In fact") row. */
  readonly node: number | null;
  /** Show the ballot as text, because another ballot in this slot has the same color. */
  readonly alike: boolean;
  /** Whether the cell holds the hovered command. */
  readonly lit: boolean;
  readonly selected: boolean;
  /** Whether the cell is the grid's tab stop. */
  readonly stop: boolean;
  readonly terms: Terms;
}

/** Text longer than this uses a smaller font. */
const LONG = 4;

export const Cell = memo(function Cell({ cell, slot, row, node, alike, lit, selected, stop, terms: t }: CellProps) {
  const text = cell.state === 'gap' ? 'none' : cell.noop ? '∅' : shortEntry(cell.text);
  return (
    <div
      role="gridcell"
      aria-colindex={slot + 1}
      className="log-cell"
      data-state={cell.state}
      data-node={cell.ballot?.node}
      data-noop={cell.noop || undefined}
      data-configuration={isConfiguration(cell.text) || undefined}
      data-long={text.length > LONG || undefined}
      data-lit={lit || undefined}
      data-slot={slot}
      data-row={row}
      aria-selected={selected}
      aria-label={node === null ? sayTruth(cell, slot, t) : sayCell(cell, slot, node, t)}
      tabIndex={stop ? 0 : -1}
    >
      {text}
      {alike && cell.ballot !== null && <small>{cell.ballot.text}</small>}
    </div>
  );
}, same);

function same(a: CellProps, b: CellProps): boolean {
  return (
    sameCell(a.cell, b.cell) &&
    a.slot === b.slot &&
    a.row === b.row &&
    a.node === b.node &&
    a.alike === b.alike &&
    a.lit === b.lit &&
    a.selected === b.selected &&
    a.stop === b.stop &&
    a.terms === b.terms
  );
}

/** Compares cells by value, since every frame has new objects. */
export function sameCell(a: CellFrame, b: CellFrame): boolean {
  return a.state === b.state && a.text === b.text && a.noop === b.noop && a.command === b.command && a.ballot?.text === b.ballot?.text;
}
