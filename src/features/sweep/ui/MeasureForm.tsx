// Sweep form: one-click preset questions, or a setting with its values, client load and durations.
import { useState } from 'react';
import { X } from 'lucide-react';
import { CONFIG_FIELDS, type ConfigFieldName, type WorldConfig } from '../../../core/sim/index.ts';
import type { SettingValue, ParameterSweep } from '../model/sweep.ts';
import { SWEEP_PRESETS, SWEEP_DURATION_BOUNDS, SWEEP_SEED_BOUNDS, SWEEPABLE_FIELDS, WARM_UP_BOUNDS } from '../model/sweep-options.ts';
import type { SweepPreset } from '../model/sweep-options.ts';
import { updateSweepRequest, type SweepRequest } from '../state/sweep-store.ts';
import { changedConfigFields } from '../../../core/scenario/config-change.ts';
import { describeSetting, formatFieldValue } from '../../../ui/panels/controls/field-values.ts';
import { NumberField, Segmented, Select, TextField } from '../../../ui/kit/Field.tsx';
import { protocolUiTextsOf, protocolUsesSetting, DEFAULT_PROTOCOL } from '../../../protocols/catalog.ts';
import { configFieldLabel } from '../../../core/narration/describe-input.ts';
import { parseSweepValues, sweepValuesHint, displayUnitOf, serializeSweepValues } from './values.ts';

interface MeasureFormProps {
  readonly ask: SweepRequest;
  readonly run: WorldConfig;
  readonly sweep: ParameterSweep;
  readonly busy: boolean;
  readonly onQuestion: (question: SweepPreset) => void;
  /** Called with whether the text entered as the list of sweep values is valid. */
  readonly onValidityChange: (valid: boolean) => void;
}

export function MeasureForm({ ask, run, sweep, busy, onQuestion, onValidityChange }: MeasureFormProps) {
  const protocol = sweep.base.protocol ?? DEFAULT_PROTOCOL;
  const t = protocolUiTextsOf(sweep.base);
  const fields = SWEEPABLE_FIELDS.filter((field) => field === ask.field || protocolUsesSetting({ protocol }, field));
  return (
    <div className="kit-sections">
      <section aria-label="Presets">
        <ul className="measure-questions">
          {SWEEP_PRESETS.map((q) => (
            <li key={q.id}>
              <button type="button" className="measure-question" onClick={() => onQuestion(q)}>
                <b>{q.title}</b>
                <span>{q.asks(t)}</span>
              </button>
            </li>
          ))}
        </ul>
      </section>
      <Select
        label="Setting to vary"
        value={ask.field}
        options={fields.map((field) => ({ value: field, label: configFieldLabel(field, t), sentence: describeSetting(field, protocol) }))}
        disabled={busy}
        onChange={(field) => updateSweepRequest({ field, values: null, also: {} })}
      />
      <ValuesField
        key={`${ask.field} ${serializeSweepValues(ask.field, sweep.values)}`}
        field={ask.field}
        values={sweep.values}
        disabled={busy}
        onValidityChange={onValidityChange}
      />
      <Segmented
        label="Clients"
        value={ask.busy ? 'busy' : 'run'}
        disabled={busy}
        options={{ run: 'Same as this run', busy: '16 busy clients' }}
        onChange={(of) => updateSweepRequest({ busy: of === 'busy' })}
      />
      <SettingOverrides also={ask.also} run={run} busy={busy} />
      <div className="measure-times">
        <DurationField
          label="Duration"
          value={ask.spanMicros}
          bounds={SWEEP_DURATION_BOUNDS}
          disabled={busy}
          onCommit={(spanMicros) => updateSweepRequest({ spanMicros })}
        />
        <DurationField
          label="Warm-up"
          value={ask.warmUpMicros}
          bounds={WARM_UP_BOUNDS}
          disabled={busy}
          onCommit={(warmUpMicros) => updateSweepRequest({ warmUpMicros })}
        />
        <NumberField
          label="Seeds"
          value={ask.seeds}
          {...SWEEP_SEED_BOUNDS}
          disabled={busy}
          onCommit={(seeds) => updateSweepRequest({ seeds })}
        />
      </div>
      <p className="kit-sentence">
        Each value and seed gets a new cluster with the settings of the current run, but without its faults and commands. Times are
        simulated. The warm-up lasts at least three election timeouts.
      </p>
    </div>
  );
}

interface ValuesFieldProps {
  readonly field: ConfigFieldName;
  readonly values: readonly SettingValue[];
  readonly disabled: boolean;
  readonly onValidityChange: (valid: boolean) => void;
}

function ValuesField({ field, values, disabled, onValidityChange }: ValuesFieldProps) {
  const [text, setText] = useState(() => serializeSweepValues(field, values));
  const [errorMessage, setErrorMessage] = useState('');
  const { unit } = displayUnitOf(field);
  const commit = (): void => {
    const read = parseSweepValues(field, text);
    if (read.ok && read.value.join() !== values.join()) updateSweepRequest({ values: read.value });
  };
  return (
    <div className="kit-stack-tight">
      <TextField
        label={`Values${unit === '' ? '' : `, ${unit}`}`}
        className="measure-values-field"
        value={text}
        disabled={disabled}
        error={errorMessage}
        onChange={(e) => {
          const read = parseSweepValues(field, e.target.value);
          setText(e.target.value);
          setErrorMessage(read.ok ? '' : read.error);
          onValidityChange(read.ok);
        }}
        onBlur={commit}
        onKeyDown={(e) => {
          if (e.key === 'Enter') commit();
        }}
      />
      {errorMessage === '' && <p className="kit-sentence">{sweepValuesHint(field)}</p>}
    </div>
  );
}

function formatSetting(config: WorldConfig, name: keyof WorldConfig): string {
  if (name === 'engine') return String(config.engine);
  if (name === 'switches') return config.switches.join(', ') || 'none';
  if (name === 'nodeSyncMicros') return String(config.nodeSyncMicros.filter((micros) => micros !== null).length);
  return formatFieldValue(name, config[name] ?? CONFIG_FIELDS[name].initial);
}

const OTHER_SETTING_LABELS = { engine: 'Engine', switches: 'Rules off', nodeSyncMicros: 'Nodes with their own fsync latency' };

/** Lists settings that a preset question or link overrides, where they differ from the run. */
function SettingOverrides({ also, run, busy }: { readonly also: Partial<WorldConfig>; readonly run: WorldConfig; readonly busy: boolean }) {
  const overridden = changedConfigFields(run, also);
  const merged = { ...run, ...also };
  if (overridden.length === 0) return null;
  const t = protocolUiTextsOf(merged);
  const labelOf = (name: keyof WorldConfig): string =>
    name === 'engine' || name === 'switches' || name === 'nodeSyncMicros' ? OTHER_SETTING_LABELS[name] : configFieldLabel(name, t);
  return (
    <ul className="kit-actions" aria-label="Settings that differ from the run">
      {overridden.map((name) => (
        <li key={name}>
          <button
            type="button"
            className="kit-chip"
            disabled={busy}
            aria-label={`${labelOf(name)}: ${formatSetting(merged, name)}. Reset to the run’s value, ${formatSetting(run, name)}`}
            onClick={() => updateSweepRequest({ also: Object.fromEntries(Object.entries(also).filter(([n]) => n !== name)) })}
          >
            {labelOf(name)}: {formatSetting(merged, name)}
            <X className="kit-icon" aria-hidden />
          </button>
        </li>
      ))}
    </ul>
  );
}

interface DurationFieldProps {
  readonly label: string;
  readonly value: number;
  readonly bounds: { readonly min: number; readonly max: number };
  readonly disabled: boolean;
  readonly onCommit: (micros: number) => void;
}

const DurationField = ({ label, value, bounds, disabled, onCommit }: DurationFieldProps) => (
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
