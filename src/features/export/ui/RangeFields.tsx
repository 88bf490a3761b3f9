// Inputs for the range of events to export, with three presets, and for the range of slots of an exported log.
import { formatInteger, type EventNumber, type Slot } from '../../../base/index.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { NumberField } from '../../../ui/kit/Field.tsx';
import type { SlotRange } from '../../../core/print/figure-style.ts';
import type { EventRange } from '../job/export-types.ts';
import { useTerms } from '../../../ui/state/run-mode.ts';

/** Default range length, short enough to review by hand. */
const DEFAULT_RANGE_EVENTS = 120;

/** Returns the default range, which ends at the playhead. */
export const eventRangeEndingAt = (shown: EventNumber): EventRange => ({ from: Math.max(0, shown - DEFAULT_RANGE_EVENTS), to: shown });

/** Updates the range, clamped to the branch's events. If `from` would exceed `to`, the unchanged bound moves to match. */
function updateEventRange(range: EventRange, change: Partial<EventRange>, tip: EventNumber): EventRange {
  const from = clamp(change.from ?? range.from, 0, tip);
  const to = clamp(change.to ?? range.to, 0, tip);
  if (from <= to) return { from, to };
  return change.from === undefined ? { from: to, to } : { from, to: from };
}

interface EventRangeFieldsProps {
  readonly range: EventRange;
  readonly shown: number;
  readonly tip: number;
  readonly canEditStart: boolean;
  readonly onChange: (range: EventRange) => void;
}

export function EventRangeFields({ range, shown, tip, canEditStart, onChange }: EventRangeFieldsProps) {
  const set = (change: Partial<EventRange>): void => onChange(updateEventRange(range, change, tip));
  return (
    <fieldset className="kit-stack export-range">
      <legend className="unseen">Events</legend>
      <div className="export-range-fields">
        {canEditStart && <NumberField label="From event" value={range.from} min={0} max={tip} onCommit={(from) => set({ from })} />}
        <NumberField label={canEditStart ? 'To event' : 'Up to event'} value={range.to} min={0} max={tip} onCommit={(to) => set({ to })} />
      </div>
      <div className="kit-actions">
        <Button size="sm" onClick={() => onChange({ from: 0, to: tip })}>
          Whole run
        </Button>
        {canEditStart && (
          <Button size="sm" onClick={() => onChange(eventRangeEndingAt(shown))}>
            Recent events
          </Button>
        )}
        <Button size="sm" onClick={() => set({ to: shown })}>
          Up to the current moment
        </Button>
      </div>
      <p className="kit-sentence">
        {canEditStart
          ? `The current branch has ${formatInteger(tip)} events, and the page shows event ${formatInteger(shown)}.`
          : `This format always starts at the first event. The current branch has ${formatInteger(tip)} events.`}
      </p>
    </fieldset>
  );
}

interface SlotRangeFieldsProps {
  readonly range: SlotRange;
  /** The largest number of slots. */
  readonly limit: number;
  readonly onChange: (range: SlotRange) => void;
}

const MAX_SLOT = 999_999_999;

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(value, max));

/** The bound that the user did not change follows, so that the range stays valid. */
export function SlotRangeFields({ range, limit, onChange }: SlotRangeFieldsProps) {
  const { slot } = useTerms();
  const setFirst = (first: Slot): void => onChange({ first, last: clamp(range.last, first, first + limit - 1) });
  const setLast = (last: Slot): void => onChange({ first: clamp(range.first, last - limit + 1, last), last });
  return (
    <div className="export-range-fields">
      <NumberField label={`First ${slot.singular}`} value={range.first} min={1} max={MAX_SLOT} onCommit={setFirst} />
      <NumberField label={`Last ${slot.singular}`} value={range.last} min={1} max={MAX_SLOT} onCommit={setLast} />
    </div>
  );
}
