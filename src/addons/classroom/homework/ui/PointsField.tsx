import { useRef, useState } from 'react';
import { MAX_POINTS, parsePoints } from '../../../../core/scenario/points.ts';
import { TextField } from '../../../../ui/kit/Field.tsx';
import './points-field.css';

interface PointsFieldProps {
  readonly label: string;
  readonly value: number | null;
  readonly max?: number;
  /** Puts the label next to the input. */
  readonly inline?: boolean;
  /** Called with null for an empty field, and with the previous value if the text is invalid. */
  readonly onChange: (points: number | null) => void;
}

/** An input for points with up to two decimals. Invalid text is not saved. It stays visible with an error, as does a `value` above `max`. */
export function PointsField({ label, value, max = MAX_POINTS, inline = false, onChange }: PointsFieldProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const valueAtFocus = useRef(value);
  const isValid = (text: string): boolean => text.trim() === '' || (parsePoints(text) ?? Infinity) <= max;
  const isInvalid = typed !== null && !isValid(typed);
  return (
    <TextField
      label={label}
      className={inline ? 'points-field points-inline' : 'points-field'}
      inputMode="decimal"
      value={typed ?? String(value ?? '')}
      error={isInvalid || (value ?? 0) > max ? `Enter a number from 0 to ${max}.` : ''}
      onFocus={() => void (isInvalid || (valueAtFocus.current = value))}
      onBlur={() => isInvalid || setTyped(null)}
      onChange={({ target }) => {
        setTyped(target.value);
        // Typing 25 passes through 2, which must not remain as the value if 25 is invalid.
        onChange(isValid(target.value) ? parsePoints(target.value) : valueAtFocus.current);
      }}
    />
  );
}
