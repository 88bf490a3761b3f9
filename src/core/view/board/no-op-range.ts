// A membership change fills up to α − 1 slots with no-ops. If they are too many for the board, they share one column of its log.
import type { Slot } from '../../../base/index.ts';
import type { BoardLog, ColumnChoice } from './board-frame.ts';

type FoldedLog = Pick<BoardLog, 'noOpRange'>;

/** Returns the number that a slot's column has when the range counts as one slot. */
export function toColumnNumber({ noOpRange: range }: FoldedLog, slot: Slot): number {
  return range === undefined || slot <= range.first ? slot : Math.max(range.first, slot - (range.last - range.first));
}

/** Returns the first slot of a column. */
export function toColumnSlot({ noOpRange: range }: FoldedLog, column: number): Slot {
  return range === undefined || column <= range.first ? column : column + (range.last - range.first);
}

/** Returns the last slot of the column that begins at `slot`. */
export const lastSlotOfColumn = ({ noOpRange: range }: FoldedLog, slot: Slot): Slot => (slot === range?.first ? range.last : slot);

export const toColumnNumbers = (log: FoldedLog, choice: ColumnChoice): ColumnChoice => ({
  ...choice,
  last: toColumnNumber(log, choice.last),
  commitIndex: toColumnNumber(log, choice.commitIndex + 1) - 1,
  ...(choice.from !== undefined && { from: toColumnNumber(log, choice.from) }),
  slots: choice.slots.map((slot) => toColumnNumber(log, slot)),
});
