// Inputs for the first and the last slot of an exported log.
import type { Slot } from '../../../base/index.ts';
import { NumberField } from '../../../ui/kit/Field.tsx';
import { useProtocolTexts } from '../../../ui/state/run-state.ts';

export interface SlotRange {
  readonly first: Slot;
  readonly last: Slot;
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
  const { slot } = useProtocolTexts();
  const setFirst = (first: Slot): void => onChange({ first, last: clamp(range.last, first, first + limit - 1) });
  const setLast = (last: Slot): void => onChange({ first: clamp(range.first, last - limit + 1, last), last });
  return (
    <div className="export-range-fields">
      <NumberField label={`First ${slot}`} value={range.first} min={1} max={MAX_SLOT} onCommit={setFirst} />
      <NumberField label={`Last ${slot}`} value={range.last} min={1} max={MAX_SLOT} onCommit={setLast} />
    </div>
  );
}
