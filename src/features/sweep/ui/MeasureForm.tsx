// Sweep form: one-click preset questions, or a setting with its values, client load and durations.
import { useState } from 'react';
import { X } from 'lucide-react';
import type { Config, FieldName } from '../../../core/sim/config.ts';
import { FIELDS } from '../../../core/sim/fields.ts';
import type { SettingValue, Sweep } from '../model/sweep.ts';
import { QUESTIONS, SPAN_BOUNDS, VARIED, WARM_UP_BOUNDS, type Question } from '../model/varied.ts';
import { changeMeasure, type MeasureAsk } from '../state/measuring.ts';
import { changedFields } from '../../what-if/model/change.ts';
import { formatValue, isReadBy } from '../../../ui/panels/controls/field-values.ts';
import { Select } from '../../../ui/kit/Choose.tsx';
import { NumberField, TextField } from '../../../ui/kit/Field.tsx';
import { Segmented } from '../../../ui/kit/Segmented.tsx';
import { readValues, sayExpected, unitOf, writeValues } from './values.ts';

interface MeasureFormProps {
  readonly ask: MeasureAsk;
  readonly run: Config;
  readonly sweep: Sweep;
  readonly busy: boolean;
  readonly onQuestion: (question: Question) => void;
  /** Reports whether the text in the values field is valid. */
  readonly onFit: (fit: boolean) => void;
}

const OPTIONS = VARIED.map((field) => ({ value: field, label: FIELDS[field].label, sentence: FIELDS[field].does }));

export function MeasureForm({ ask, run, sweep, busy, onQuestion, onFit }: MeasureFormProps) {
  return (
    <div className="measure-form">
      <section aria-label="Questions">
        <ul className="measure-questions">
          {QUESTIONS.map((q) => (
            <li key={q.id}>
              <button type="button" className="measure-question" onClick={() => onQuestion(q)}>
                <b>{q.title}</b>
                <span>{q.asks}</span>
              </button>
            </li>
          ))}
        </ul>
      </section>
      <Select
        label="Setting varied"
        value={ask.field}
        options={OPTIONS.filter(({ value }) => value === ask.field || isReadBy(value, sweep.base.protocol ?? 'multi-paxos'))}
        disabled={busy}
        onChange={(field) => changeMeasure({ field: field, values: null, also: {} })}
      />
      <ValuesField
        key={`${ask.field} ${writeValues(ask.field, sweep.values)}`}
        field={ask.field}
        values={sweep.values}
        disabled={busy}
        onFit={onFit}
      />
      <Segmented
        label="Clients"
        value={ask.busy ? 'busy' : 'run'}
        disabled={busy}
        options={[
          { value: 'run', label: 'as in the run' },
          { value: 'busy', label: '16, never idle' },
        ]}
        onChange={(of) => changeMeasure({ busy: of === 'busy' })}
      />
      <Also also={ask.also} run={run} busy={busy} />
      <div className="measure-times">
        <Seconds
          label="Measured"
          value={ask.spanMicros}
          bounds={SPAN_BOUNDS}
          disabled={busy}
          onCommit={(spanMicros) => changeMeasure({ spanMicros })}
        />
        <Seconds
          label="Left out before"
          value={ask.warmUpMicros}
          bounds={WARM_UP_BOUNDS}
          disabled={busy}
          onCommit={(warmUpMicros) => changeMeasure({ warmUpMicros })}
        />
      </div>
      <p className="kit-sentence">
        Each value gets a new cluster with the settings of the run shown; crashes, cuts and commands of the run are left out. Times are
        virtual; before measuring, three election time-outs pass at least.
      </p>
    </div>
  );
}

interface ValuesFieldProps {
  readonly field: FieldName;
  readonly values: readonly SettingValue[];
  readonly disabled: boolean;
  readonly onFit: (fit: boolean) => void;
}

function ValuesField({ field, values, disabled, onFit }: ValuesFieldProps) {
  const [text, setText] = useState(() => writeValues(field, values));
  const [refusal, setRefusal] = useState('');
  const { unit } = unitOf(field);
  const commit = (): void => {
    const read = readValues(field, text);
    if (read.ok && read.value.join() !== values.join()) changeMeasure({ values: read.value });
  };
  return (
    <div className="measure-values">
      <TextField
        label={`Values${unit === '' ? '' : `, ${unit}`}`}
        className="measure-values-field"
        value={text}
        disabled={disabled}
        refusal={refusal}
        onChange={(e) => {
          const read = readValues(field, e.target.value);
          setText(e.target.value);
          setRefusal(read.ok ? '' : read.error);
          onFit(read.ok);
        }}
        onBlur={commit}
        onKeyDown={(e) => {
          if (e.key === 'Enter') commit();
        }}
      />
      {refusal === '' && <p className="kit-sentence">{sayExpected(field)}</p>}
    </div>
  );
}

const labelOf = (name: keyof Config): string =>
  name === 'switches' ? 'Rules off' : name === 'nodeSyncMicros' ? 'Nodes with their own sync latency' : FIELDS[name].label;

function valueIn(config: Config, name: keyof Config): string {
  if (name === 'switches') return config.switches.join(', ') || 'none';
  if (name === 'nodeSyncMicros') return String(config.nodeSyncMicros.filter((micros) => micros !== null).length);
  return formatValue(name, config[name] ?? FIELDS[name].initial);
}

/** Lists settings that a preset question or link overrides, where they differ from the run. */
function Also({ also, run, busy }: { readonly also: Partial<Config>; readonly run: Config; readonly busy: boolean }) {
  const other = changedFields(run, also);
  const asked = { ...run, ...also };
  if (other.length === 0) return null;
  return (
    <ul className="measure-also" aria-label="Otherwise than in the run">
      {other.map((name) => (
        <li key={name}>
          <button
            type="button"
            className="kit-chip"
            disabled={busy}
            aria-label={`${labelOf(name)}: ${valueIn(asked, name)}. Leave it as in the run, ${valueIn(run, name)}`}
            onClick={() => changeMeasure({ also: Object.fromEntries(Object.entries(also).filter(([n]) => n !== name)) })}
          >
            {labelOf(name)}: {valueIn(asked, name)}
            <X className="kit-icon" aria-hidden />
          </button>
        </li>
      ))}
    </ul>
  );
}

interface SecondsProps {
  readonly label: string;
  readonly value: number;
  readonly bounds: { readonly min: number; readonly max: number };
  readonly disabled: boolean;
  readonly onCommit: (micros: number) => void;
}

const Seconds = ({ label, value, bounds, disabled, onCommit }: SecondsProps) => (
  <NumberField
    label={label}
    value={value / 1000}
    min={bounds.min / 1000}
    max={bounds.max / 1000}
    unit="ms"
    disabled={disabled}
    onCommit={(ms) => onCommit(ms * 1000)}
  />
);
