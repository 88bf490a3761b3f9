// Segmented radio control. Separate from ChoiceControls.tsx, which loads lazily.
import { useId, type ReactNode } from 'react';
import { RadioGroup } from 'radix-ui';
import './choose.css';

export interface ChoiceOption<T extends string> {
  readonly value: T;
  readonly label: ReactNode;
  /** Help text for the option, shown in a `Select` list. */
  readonly sentence?: string;
  readonly disabled?: boolean;
}

export interface ChoiceControlProps<T extends string> {
  readonly label: string;
  readonly value: T;
  readonly options: readonly ChoiceOption<T>[];
  readonly onChange: (value: T) => void;
  readonly sentence?: string | undefined;
  readonly note?: string | undefined;
  readonly disabled?: boolean;
  /** Hides the label visually, keeping it for screen readers. */
  readonly bare?: boolean;
}

export function Segmented<T extends string>({
  label,
  value,
  options,
  onChange,
  sentence,
  note,
  disabled,
  bare = false,
}: ChoiceControlProps<T>) {
  const id = useId();
  return (
    <div className="kit-choose">
      <ChoiceLabel id={id} label={label} note={note} bare={bare} />
      <RadioGroup.Root
        className="kit-segmented"
        orientation="horizontal"
        value={value}
        aria-labelledby={id}
        disabled={disabled ?? false}
        onValueChange={(v) => onChange(v as T)}
      >
        {options.map((o) => (
          <RadioGroup.Item key={o.value} value={o.value} className="kit-segment" disabled={o.disabled ?? false}>
            {o.label}
          </RadioGroup.Item>
        ))}
      </RadioGroup.Root>
      {sentence !== undefined && <p className="kit-sentence">{sentence}</p>}
    </div>
  );
}

export function ChoiceLabel({
  id,
  label,
  note,
  bare,
}: {
  readonly id: string;
  readonly label: string;
  readonly note?: string | undefined;
  readonly bare: boolean;
}) {
  return (
    <div id={id} className={bare ? 'unseen' : 'kit-choose-label'}>
      {label}
      {note !== undefined && <span className="kit-control-note">{note}</span>}
    </div>
  );
}
