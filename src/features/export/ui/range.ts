import type { EventNumber } from '../../../base/units.ts';

export interface EventRange {
  readonly from: EventNumber;
  readonly to: EventNumber;
}

/** Default range length, short enough to review by hand. */
const DEFAULT_RANGE_EVENTS = 120;

/** Returns the default range, which ends at the playhead. */
export const eventRangeEndingAt = (shown: EventNumber): EventRange => ({ from: Math.max(0, shown - DEFAULT_RANGE_EVENTS), to: shown });

export const fullEventRange = (tip: EventNumber): EventRange => ({ from: 0, to: tip });

/** Updates the range, clamped to the branch's events. If `from` would exceed `to`, the unchanged bound moves to match. */
export function updateEventRange(range: EventRange, change: Partial<EventRange>, tip: EventNumber): EventRange {
  const from = Math.max(0, Math.min(change.from ?? range.from, tip));
  const to = Math.max(0, Math.min(change.to ?? range.to, tip));
  if (from <= to) return { from, to };
  return change.from === undefined ? { from: to, to } : { from, to: from };
}
