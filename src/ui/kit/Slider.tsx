// Labeled slider with help text and a reset button. `onChange` fires while dragging. `onCommit` fires on release or key press; use it to
// apply the value to the simulation.
import { useId, useMemo, useState } from 'react';
import { RotateCcw } from 'lucide-react';
import { Slider as Radix } from 'radix-ui';
import { useLockReason } from '../state/controls/locks.ts';
import type { Permissions } from '../state/engine/run-state.ts';
import { ToolButton } from './Button.tsx';
import './slider.css';

export interface SliderProps {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step?: number;
  /** Unit shown after the value if `format` is not given. */
  readonly unit?: string;
  /** Formats a value, for example as `5.0 ms`. */
  readonly format?: (value: number) => string;
  /** Words a value for screen readers, if `format` abbreviates it. */
  readonly describe?: (value: number) => string;
  /** With 'log', moving the thumb a fixed distance multiplies the value by a fixed factor. A `min` of 0 is the lowest position. */
  readonly scale?: 'linear' | 'log';
  /** Enables a reset button when the value differs from this default. */
  readonly defaultValue?: number;
  /** One sentence of help text. */
  readonly sentence?: string;
  /** Secondary text shown next to the label, such as a node name. */
  readonly note?: string | undefined;
  readonly disabled?: boolean;
  readonly needs?: Permissions | undefined;
  readonly node?: number | undefined;
  readonly onChange?: (value: number) => void;
  readonly onCommit: (value: number) => void;
}

const POSITIONS = 400;

export function Slider(props: SliderProps) {
  const { label, value, min, max, unit = '', sentence, note, node, onChange, onCommit, defaultValue } = props;
  const lock = useLockReason(props.needs);
  const disabled = props.disabled === true || lock !== undefined;
  const [drag, setDrag] = useState<number | null>(null);
  const id = useId();
  const { step = 1, scale = 'linear' } = props;
  const track = useMemo(() => makeSliderScale({ min, max, step, scale }), [min, max, step, scale]);
  const shown = drag ?? value;
  const position = track.toPosition(shown);
  const formatValue = (v: number): string => props.format?.(v) ?? `${v}${unit === '' ? '' : ` ${unit}`}`;
  const canReset = defaultValue !== undefined && defaultValue !== value && !disabled;
  return (
    <div className="kit-slider" data-node={node} data-disabled={disabled || undefined} title={lock}>
      <div className="kit-slider-head">
        <span id={id} className="kit-slider-label">
          {label}
        </span>
        {note !== undefined && <span className="kit-control-note">{note}</span>}
        <span className="kit-slider-space" />
        {defaultValue !== undefined && (
          <ToolButton
            className="kit-slider-reset"
            icon={RotateCcw}
            label={`Reset ${label} to ${formatValue(defaultValue)}`}
            disabled={!canReset}
            onClick={() => onCommit(defaultValue)}
          />
        )}
        <span className="kit-slider-value">{formatValue(shown)}</span>
      </div>
      <Radix.Root
        className="kit-slider-root"
        min={0}
        max={track.last}
        step={1}
        value={[position]}
        disabled={disabled}
        onValueChange={([at]) => {
          const next = track.toValue(at!);
          setDrag(next);
          onChange?.(next);
        }}
        onValueCommit={([at]) => {
          setDrag(null);
          onCommit(track.toValue(at!));
        }}
        // For a key, Radix commits before it reports the change. Afterwards the slider must show `value`, which may have been refused.
        onKeyUp={() => setDrag(null)}
      >
        <Radix.Track className="kit-slider-track">
          <Radix.Range className="kit-slider-range" />
        </Radix.Track>
        <Radix.Thumb
          className="kit-slider-thumb"
          style={{ '--fraction': position / Math.max(1, track.last) }}
          aria-labelledby={id}
          aria-describedby={sentence === undefined ? undefined : `${id}-does`}
          aria-valuetext={(props.describe ?? formatValue)(shown)}
        />
      </Radix.Root>
      <div className="kit-slider-ends" aria-hidden>
        <span>{formatValue(min)}</span>
        <span>{formatValue(max)}</span>
      </div>
      {sentence !== undefined && (
        <p id={`${id}-does`} className="kit-sentence">
          {sentence}
        </p>
      )}
    </div>
  );
}

type SliderRange = Pick<SliderProps, 'min' | 'max' | 'step' | 'scale'>;

interface SliderScale {
  readonly last: number;
  readonly toPosition: (value: number) => number;
  readonly toValue: (position: number) => number;
}

/** Maps between integer thumb positions and values, which are rounded to the step and to readable figures. */
export function makeSliderScale({ min, max, step = 1, scale = 'linear' }: SliderRange): SliderScale {
  const clamp = (v: number): number => Math.min(max, Math.max(min, v));
  if (scale === 'linear')
    return {
      last: Math.round((max - min) / step),
      toPosition: (v) => Math.round((clamp(v) - min) / step),
      toValue: (p) => clamp(Number((min + p * step).toPrecision(12))),
    };
  const values = logValues(min, max, step);
  return {
    last: values.length - 1,
    toPosition: (v) => {
      const i = values.findIndex((known) => known >= v);
      if (i <= 0) return i === 0 ? 0 : values.length - 1;
      return v - values[i - 1]! < values[i]! - v ? i - 1 : i;
    },
    toValue: (p) => values[Math.min(values.length - 1, Math.max(0, p))]!,
  };
}

// Removes duplicates after rounding, so that every arrow key press changes the value.
function logValues(min: number, max: number, step: number): readonly number[] {
  const low = Math.max(min, step);
  const ratio = Math.log(max / low);
  const between = Array.from({ length: POSITIONS - 1 }, (_, p) => roundTo(low * Math.exp(((p + 1) / POSITIONS) * ratio), step));
  return [...new Set([min, ...between.filter((v) => v > min && v < max), max])];
}

/** Rounds to two significant digits, then to a multiple of the step. */
function roundTo(value: number, step: number): number {
  return Number((Math.round(Number(value.toPrecision(2)) / step) * step).toPrecision(12));
}
