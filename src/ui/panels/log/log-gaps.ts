// Finds the gaps that the log panel's button steps through.
import type { NodeId, Slot } from '../../../base/index.ts';
import type { LogViewModel } from '../../../core/view/frame.ts';

/** Slots that the leader lacks below a chosen slot, plus slots where any node has a gap, in ascending order. */
export const listLogGapSlots = ({ gaps, lacking }: Pick<LogViewModel, 'gaps' | 'lacking'>): readonly Slot[] =>
  [...new Set([...gaps, ...lacking])].sort((a, b) => a - b);

/** The first node whose log is shown as missing the entry at `slot`, or null if there is none in the visible cells. */
export function findNodeWithGap({ rows, first }: Pick<LogViewModel, 'rows' | 'first'>, slot: Slot): NodeId | null {
  return rows.find((r) => r.cells[slot - first]?.state === 'gap')?.node ?? null;
}

/** The next slot with a missing log entry after `selected`, wrapping around. `gaps` must be ascending and non-empty. */
export function nextLogGapSlot(gaps: readonly Slot[], selected: Slot | null): Slot {
  return gaps.find((g) => selected !== null && g > selected) ?? gaps[0]!;
}
