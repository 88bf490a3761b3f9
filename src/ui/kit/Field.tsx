// Labeled number and text inputs. Validation errors appear below the field.
import { useId, useState, type ComponentPropsWithRef } from 'react';
import { formatInteger } from '../../base/index.ts';
import './choose.css';
import './field.css';

export interface NumberFieldProps {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly unit?: string;
  readonly sentence?: string | undefined;
  readonly note?: string | undefined;
  readonly disabled?: boolean;
  /** Called with a valid value on Enter or blur. */
  readonly onCommit: (value: number) => void;
}

export function NumberField({ label, value, min, max, unit = '', sentence, note, disabled, onCommit }: NumberFieldProps) {
  const id = useId();
  const [text, setText] = useState(String(value));
  const [lastValue, setLastValue] = useState(value);
  // Reset the text when the `value` prop changes.
  if (lastValue !== value) {
    setLastValue(value);
    setText(String(value));
  }
  const error = validateIntegerInput(text, min, max, unit);
  const commit = (): void => {
    if (error === '' && Number(text) !== value) onCommit(Number(text));
  };
  return (
    <div className="kit-field">
      <label htmlFor={id} className="kit-choose-label">
        {label}
        {note !== undefined && <span className="kit-control-note">{note}</span>}
      </label>
      <div className="kit-row">
        <input
          id={id}
          className="kit-input mono"
          inputMode="numeric"
          autoComplete="off"
          value={text}
          disabled={disabled}
          aria-invalid={error !== ''}
          aria-describedby={`${id}-does`}
          onChange={(e) => setText(e.target.value)}
          onBlur={commit}
          onKeyDown={(e) => {
            if (e.key === 'Enter') commit();
            if (e.key === 'Escape') setText(String(value));
          }}
        />
        {unit !== '' && <span className="kit-field-unit">{unit}</span>}
      </div>
      <p id={`${id}-does`} className="kit-sentence" data-tone={error === '' ? undefined : 'bad'}>
        {error === '' ? sentence : error}
      </p>
    </div>
  );
}

/**
 * Focuses the first invalid field in a container, and returns whether there is one. Call it before an action that uses the fields,
 * because an invalid field keeps its last valid value.
 */
export function focusInvalidField(container = '[role="dialog"]'): boolean {
  const invalid = document.querySelector<HTMLElement>(`${container} [aria-invalid="true"]:not([disabled])`);
  invalid?.closest('details')?.setAttribute('open', '');
  invalid?.focus();
  return invalid !== null;
}

/** Returns an error message unless the text is an integer in the range, in which case it returns ''. */
export function validateIntegerInput(text: string, min: number, max: number, unit: string): string {
  const n = Number(text);
  if (text.trim() !== '' && Number.isSafeInteger(n) && n >= min && n <= max) return '';
  const range = `a whole number from ${formatInteger(min)} to ${formatInteger(max)}${unit === '' ? '' : ` ${unit}`}`;
  return `${text.trim() === '' ? '' : `“${text}” is not valid. `}Enter ${range}.`;
}

export interface TextFieldProps extends Omit<ComponentPropsWithRef<'input'>, 'type'> {
  readonly label: string;
  /** Hides the label visually, keeping it for screen readers. */
  readonly bare?: boolean;
  readonly error?: string | undefined;
}

export function TextField({ label, bare = false, error, className, ...rest }: TextFieldProps) {
  const id = useId();
  return (
    <div className={`kit-field${className === undefined ? '' : ` ${className}`}`}>
      <label htmlFor={id} className={bare ? 'unseen' : 'kit-choose-label'}>
        {label}
      </label>
      <input
        id={id}
        className="kit-input"
        autoComplete="off"
        aria-invalid={error !== undefined && error !== ''}
        aria-describedby={`${id}-refusal`}
        {...rest}
      />
      {error !== undefined && error !== '' && (
        <p id={`${id}-refusal`} className="kit-sentence" data-tone="bad" role="alert">
          {error}
        </p>
      )}
    </div>
  );
}

export interface TextAreaProps extends ComponentPropsWithRef<'textarea'> {
  readonly label: string;
}

export function TextArea({ label, ...rest }: TextAreaProps) {
  const id = useId();
  return (
    <div className="kit-field">
      <label htmlFor={id} className="kit-choose-label">
        {label}
      </label>
      <textarea id={id} className="kit-input kit-lines" {...rest} />
    </div>
  );
}
