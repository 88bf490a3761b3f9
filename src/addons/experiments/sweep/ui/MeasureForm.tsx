// Sweep form: one-click preset questions, or a setting with its values, client load and durations.
import { X } from 'lucide-react';
import { CONFIG_FIELDS, type ConfigFieldName, type WorldConfig } from '../../../../core/sim/index.ts';
import {
  SWEEP_PRESETS,
  SWEEP_DURATION_BOUNDS,
  SWEEP_SEED_BOUNDS,
  SWEEPABLE_FIELDS,
  WARM_UP_BOUNDS,
  type SweepPreset,
} from '../model/sweep-options.ts';
import { toMeasurableConfig } from '../model/measurable-config.ts';
import { selectSweepField, sweepBaseOf, sweepValuesTextOf, updateSweepRequest, useSweepStore } from '../state/sweep-store.ts';
import { changedConfigFields } from '../../../../core/scenario/config-change.ts';
import { describeSetting, formatFieldValue, formatRuleName } from '../../../../ui/panels/controls/field-values.ts';
import { Select, Segmented } from '../../../../ui/kit/ChoiceControls.tsx';
import { NumberField, TextField } from '../../../../ui/kit/Field.tsx';
import { protocolUsesSetting, termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { configFieldLabel } from '../../../../core/narration/describe-input.ts';
import { BugWarning } from './BugWarning.tsx';
import { parseSweepValues, sweepValuesHint, displayUnitOf } from './values.ts';
import { DEFAULT_PROTOCOL } from '../../../../core/sim/protocol/protocol-registry.ts';

interface MeasureFormProps {
  readonly run: WorldConfig;
  readonly onPreset: (preset: SweepPreset) => void;
}

export function MeasureForm({ run, onPreset }: MeasureFormProps) {
  const { request, stage } = useSweepStore();
  const base = sweepBaseOf(request, run);
  const measurable = toMeasurableConfig(run);
  const busy = stage === 'working';
  const durationField = (label: string, name: 'spanMicros' | 'warmUpMicros', { min, max }: Record<'min' | 'max', number>) => (
    <NumberField
      label={label}
      value={request[name] / 1000}
      min={min / 1000}
      max={max / 1000}
      unit="ms"
      disabled={busy}
      onCommit={(ms) => updateSweepRequest({ [name]: ms * 1000 })}
    />
  );
  const protocol = base.protocol ?? DEFAULT_PROTOCOL;
  const t = termsOf(base);
  const fields = SWEEPABLE_FIELDS.filter((field) => field === request.field || protocolUsesSetting({ protocol }, field));
  return (
    <div className="kit-sections">
      <BugWarning config={base} />
      <section aria-label="Presets">
        <ul className="measure-questions">
          {SWEEP_PRESETS.map((preset) => (
            <li key={preset.id}>
              <button type="button" className="measure-question" onClick={() => onPreset(preset)}>
                <b>{preset.title}</b>
                <span>{preset.subtitle(t)}</span>
              </button>
            </li>
          ))}
        </ul>
      </section>
      <Select
        label="Setting to vary"
        value={request.field}
        options={fields.map((field) => ({
          value: field,
          label: configFieldLabel(field, t),
          sentence: describeSetting(field, { protocol }),
        }))}
        disabled={busy}
        onChange={selectSweepField}
      />
      <ValuesField field={request.field} text={sweepValuesTextOf(request, run)} disabled={busy} />
      <Segmented
        label="Clients"
        value={request.usesSaturatingWorkload ? 'busy' : 'run'}
        disabled={busy}
        options={{ run: run.clients > 0 ? 'Same as this run' : `${measurable.clients} clients`, busy: '16 busy clients' }}
        onChange={(of) => updateSweepRequest({ usesSaturatingWorkload: of === 'busy' })}
      />
      <SettingOverrides run={measurable} />
      <div className="measure-times">
        {durationField('Duration', 'spanMicros', SWEEP_DURATION_BOUNDS)}
        {durationField('Warm-up', 'warmUpMicros', WARM_UP_BOUNDS)}
        <NumberField
          label="Seeds"
          value={request.seeds}
          {...SWEEP_SEED_BOUNDS}
          disabled={busy}
          onCommit={(seeds) => updateSweepRequest({ seeds })}
        />
      </div>
      <p className="kit-sentence">
        Each value and seed gets a new cluster with the settings of the current run, but without its faults and commands.{' '}
        {run.byHand && 'Unlike in this run, messages arrive and nodes act by themselves. '}Times are simulated. The warm-up lasts at least
        three election timeouts.
      </p>
    </div>
  );
}

function ValuesField({ field, text, disabled }: { readonly field: ConfigFieldName; readonly text: string; readonly disabled: boolean }) {
  const read = parseSweepValues(field, text);
  const { unit } = displayUnitOf(field);
  return (
    <div className="kit-stack-tight">
      <TextField
        label={`Values${unit === '' ? '' : `, ${unit}`}`}
        className="measure-values-field"
        value={text}
        disabled={disabled}
        error={read.ok ? '' : read.error}
        onChange={(e) => updateSweepRequest({ valuesText: e.target.value })}
      />
      {read.ok && <p className="kit-sentence">{sweepValuesHint(field)}</p>}
    </div>
  );
}

function formatSetting(config: WorldConfig, name: Exclude<keyof WorldConfig, 'rules' | 'engine'>): string {
  if (name === 'switches') return config.switches.map(formatRuleName).join(', ') || 'none';
  if (name === 'nodeSyncMicros') return String(config.nodeSyncMicros.filter((micros) => micros !== null).length);
  return formatFieldValue(name, config[name] ?? CONFIG_FIELDS[name].initial);
}

const OTHER_SETTING_LABELS = { switches: 'Bugs', nodeSyncMicros: 'Nodes with their own fsync latency' };

/** Lists settings that a preset question or link overrides, where they differ from the run. */
function SettingOverrides({ run }: { readonly run: WorldConfig }) {
  const { overrides } = useSweepStore((s) => s.request);
  const busy = useSweepStore((s) => s.stage === 'working');
  const overridden = changedConfigFields(run, overrides);
  const merged = { ...run, ...overrides };
  if (overridden.length === 0) return null;
  const t = termsOf(merged);
  const labelOf = (name: Exclude<keyof WorldConfig, 'rules' | 'engine'>): string =>
    name === 'switches' || name === 'nodeSyncMicros' ? OTHER_SETTING_LABELS[name] : configFieldLabel(name, t);
  return (
    <ul className="kit-actions" aria-label="Settings that differ from the run">
      {overridden.map((name) => (
        <li key={name}>
          <button
            type="button"
            className="kit-chip"
            disabled={busy}
            aria-label={`${labelOf(name)}: ${formatSetting(merged, name)}. Reset to the run’s value, ${formatSetting(run, name)}`}
            onClick={() => updateSweepRequest({ overrides: Object.fromEntries(Object.entries(overrides).filter(([n]) => n !== name)) })}
          >
            {labelOf(name)}: {formatSetting(merged, name)}
            <X className="kit-icon" aria-hidden />
          </button>
        </li>
      ))}
    </ul>
  );
}
