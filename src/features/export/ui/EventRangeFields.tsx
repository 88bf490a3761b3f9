// Inputs for the range of events to export, with three presets.
import { useEffect, useState } from 'react';
import { engine } from '../../../ui/state/engine-client.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { NumberField } from '../../../ui/kit/Field.tsx';
import { formatInteger, formatTime, type Micros } from '../../../base/units.ts';
import { updateEventRange, eventRangeEndingAt, fullEventRange, type EventRange } from './range.ts';

interface EventRangeFieldsProps {
  readonly range: EventRange;
  readonly shown: number;
  readonly tip: number;
  /** Whether the start of the range is editable. */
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
        <Button size="sm" onClick={() => onChange(fullEventRange(tip))}>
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

/** Returns the virtual times of the range's ends, or null while they are loading. */
export function useEventRangeTimes({ from, to }: EventRange): { readonly from: Micros; readonly to: Micros } | null {
  const [times, setTimes] = useState<{ readonly range: string; readonly from: Micros; readonly to: Micros } | null>(null);
  const range = `${from} ${to}`;
  useEffect(() => {
    const state = { canceled: false };
    Promise.all([timeOf(from), timeOf(to)])
      .then(([a, b]) => {
        if (!state.canceled) setTimes({ range: `${from} ${to}`, from: a, to: b });
      })
      // On failure there is no estimate. The export itself will report the error.
      .catch(() => undefined);
    return () => {
      state.canceled = true;
    };
  }, [from, to]);
  return times?.range === range ? times : null;
}

/** Returns the virtual time after `event` events. */
async function timeOf(event: number): Promise<Micros> {
  if (event === 0) return 0;
  const [last] = await engine.request('events', { from: event - 1, count: 1 });
  return last?.at ?? 0;
}

/** Example: `402.730 to 745.918 ms`. */
export const formatExportTimeRange = (times: { readonly from: Micros; readonly to: Micros }): string =>
  `${formatTime(times.from)} to ${formatTime(times.to)} ms`;
