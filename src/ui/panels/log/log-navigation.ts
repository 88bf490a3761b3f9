// The arithmetic of scrolling the log and of moving the focus between its cells.
import type { Slot } from '../../../base/index.ts';
import type { LogLayout } from '../../../core/view/board/log-layout.ts';

/** The visible slots, and the slots from `start` to `last` that scrolling can reach. */
export interface LogWindow {
  readonly first: Slot;
  readonly count: number;
  readonly start: Slot;
  readonly last: Slot;
}

export const logWindowOf = ({ slots, startSlot, log }: LogLayout): LogWindow => ({
  first: slots[0]!,
  count: slots.length,
  start: startSlot,
  last: log.last,
});

/** Returns the first visible slot when the log is scrolled to its end. */
export const maxFirstSlot = ({ start, last, count }: LogWindow): Slot => Math.max(start, last - count + 1);

export const clampFirstSlot = (window: LogWindow, first: Slot): Slot => Math.max(window.start, Math.min(first, maxFirstSlot(window)));

/** Returns the first visible slot that reveals `slot` with the smallest shift. */
export const firstSlotToReveal = ({ first, count }: LogWindow, slot: Slot): Slot => Math.min(slot, Math.max(first, slot - count + 1));

/** Rows count from 0: first the nodes, and then the global view. */
export interface CellPosition {
  readonly row: number;
  readonly slot: Slot;
}

/** Returns the cell to which a key moves the focus, which may be out of view, or null for any other key. */
export function moveCellFocus(
  { row, slot }: CellPosition,
  { key, ctrlKey }: Pick<KeyboardEvent, 'key' | 'ctrlKey'>,
  window: LogWindow,
  rowCount: number,
): CellPosition | null {
  const { first, count, start, last } = window;
  const moves: Readonly<Record<string, CellPosition>> = ctrlKey
    ? { Home: { row: 0, slot: start }, End: { row: rowCount - 1, slot: last } }
    : {
        ArrowLeft: { row, slot: slot - 1 },
        ArrowRight: { row, slot: slot + 1 },
        ArrowUp: { row: Math.max(0, row - 1), slot },
        ArrowDown: { row: Math.min(rowCount - 1, row + 1), slot },
        Home: { row, slot: first },
        End: { row, slot: first + count - 1 },
        PageUp: { row, slot: slot - count },
        PageDown: { row, slot: slot + count },
      };
  const to = moves[key];
  return to === undefined ? null : { row: to.row, slot: Math.max(start, Math.min(to.slot, Math.max(last, first + count - 1))) };
}
