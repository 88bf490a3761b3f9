// Inputs for the range of steps to export, and for the range of slots of an exported log.
import type { Slot } from '../../../base/index.ts';
import type { SlotRange } from '../../../core/print/figure-style.ts';
import { isInRange, type StepRange } from '../../../core/view/board/shared-steps.ts';
import { compareStepPositions, type StepPosition } from '../../../core/view/board/step.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Select } from '../../../ui/kit/ChoiceControls.tsx';
import { NumberField } from '../../../ui/kit/Field.tsx';
import { useTerms } from '../../../ui/state/engine/run-mode.ts';
import { useConcealment, visibleCaptionOf } from '../../../ui/state/lecture/concealment.ts';
import { listRangeBounds, type RangeKind, type RangeSource } from '../model/step-range.ts';

interface StepRangeFieldsProps {
  readonly source: RangeSource;
  readonly kind: RangeKind;
  readonly range: StepRange;
  /** If set, the lists offer no later step. */
  readonly limit: StepPosition | null;
  readonly onChange: (range: StepRange) => void;
}

/** The bound that the user did not change follows, so that the range stays valid. */
export function StepRangeFields({ source, kind, range, limit, onChange }: StepRangeFieldsProps) {
  const bounds = listRangeBounds(source, kind).filter((bound) => limit === null || compareStepPositions(bound, limit) <= 0);
  const concealment = useConcealment(source.stops);
  const options = bounds.map((bound, i) => {
    const caption = visibleCaptionOf(concealment, bound);
    return { value: String(i), label: bound.number ? `${bound.number} · ${caption}` : caption };
  });
  const first = bounds.findIndex((bound) => compareStepPositions(bound, range.first) >= 0);
  const last = bounds.findLastIndex((bound) => compareStepPositions(bound, range.last) <= 0);
  const selectFirst = (i: number): void => onChange({ first: bounds[i]!, last: i > last ? bounds[i]! : range.last });
  const selectLast = (i: number): void => onChange({ first: i < first ? bounds[i]! : range.first, last: bounds[i]! });
  const isWhole = isInRange(range, source.extent.first) && isInRange(range, limit ?? source.extent.last);
  return (
    <fieldset className="kit-stack export-range">
      <legend className="unseen">Steps</legend>
      <div className="export-step-range">
        <Select
          label="First step"
          value={String(first)}
          options={options}
          disabled={kind === 'history'}
          onChange={(i) => selectFirst(Number(i))}
        />
        <Select label="Last step" value={String(last)} options={options} onChange={(i) => selectLast(Number(i))} />
      </div>
      {kind === 'history' && <p className="kit-sentence">This format always starts at the first step.</p>}
      {source.isPartial && <p className="kit-sentence">The run is long, so the lists have only the steps near the displayed one.</p>}
      {!isWhole && bounds.length > 0 && (
        <div className="kit-row">
          <p className="kit-sentence">This range leaves out some steps.</p>
          <Button size="sm" onClick={() => onChange({ first: bounds[0]!, last: bounds.at(-1)! })}>
            All steps
          </Button>
        </div>
      )}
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
