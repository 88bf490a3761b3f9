// Renders a config field as the control that `CONFIG_FIELDS` specifies. `LiveConfigField` also sends each change to the simulation.
import { useCallback, useEffect, useRef, useState } from 'react';
import { Dices, RotateCcw } from 'lucide-react';
import { CONFIG_FIELDS, DEFAULT_CONFIG, validateConfigField, type ConfigFieldName } from '../../../core/sim/index.ts';
import { setConfigField } from '../../state/controls/actions.ts';
import { useLockReason } from '../../state/controls/locks.ts';
import { useRunState, type Permissions } from '../../state/engine/run-state.ts';
import { IconButton } from '../../kit/Button.tsx';
import { Segmented, Select, ToggleSwitch } from '../../kit/ChoiceControls.tsx';
import { NumberField, TextField, type NumberFieldProps } from '../../kit/Field.tsx';
import { Slider } from '../../kit/Slider.tsx';
import { configFieldLabel } from '../../../core/narration/describe-input.ts';
import {
  isConfigOptionAvailable,
  describeSetting,
  fieldChoiceLabel,
  describeFieldChoice,
  formatFieldNumber,
  sliderRangeFor,
  type FieldValue,
} from './field-values.ts';
import './controls.css';
import { protocolUsesSetting, modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { describeLimitation, findSettingLimitation } from '../../../core/sim/config/setting-limitations.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { DEFAULT_PROTOCOL, type HasProtocolName, type ProtocolName } from '../../../core/sim/protocol/protocol-registry.ts';
import { useConfigDraft } from './world-draft.ts';
import { useMode } from '../../state/engine/run-mode.ts';

interface FieldControlProps {
  readonly name: ConfigFieldName;
  readonly value: FieldValue;
  /** The value that the Reset button restores, if it is not the setting's default. */
  readonly resetValue?: FieldValue;
  readonly note?: string | undefined;
  /** A sentence that precedes the description. */
  readonly warning?: string | undefined;
  readonly disabled?: boolean;
  readonly needs?: Permissions;
  /** Protocol of the simulation being configured; defaults to the running one. Fields that the protocol ignores are hidden. */
  readonly protocol?: ProtocolName | undefined;
  readonly onCommit: (value: FieldValue) => void;
}

/** Maximum label length at which four labels fit side by side. */
const MAX_SHORT_LABEL_LENGTH = 5;

/** `data-setting` lets the command palette find the control. */
export function FieldControl(props: FieldControlProps) {
  const lock = useLockReason(props.needs);
  return (
    <div className="controls-setting" data-setting={props.name} title={lock}>
      <FieldInput {...props} disabled={props.disabled === true || lock !== undefined} />
    </div>
  );
}

function FieldInput({
  name,
  value,
  resetValue = DEFAULT_CONFIG[name],
  note,
  warning,
  disabled = false,
  protocol: protocolProp,
  onCommit,
}: FieldControlProps) {
  const protocol = useRunState((s) => protocolProp ?? s.frame?.config.protocol ?? DEFAULT_PROTOCOL);
  const runningMode = useMode();
  const mode = useConfigDraft(({ fields }) =>
    modeOf({ ...runningMode.config, ...(CONFIG_FIELDS[name].live ? {} : (fields as HasProtocolName)), protocol }),
  );
  const hasProtocolChoice = runningMode.hasProtocolChoice || mode.hasProtocolChoice;
  const spec = CONFIG_FIELDS[name];
  if (!protocolUsesSetting(mode.config, name) || (!hasProtocolChoice && name === 'protocol')) return null;
  const withWarning = (sentence: string): string => (warning === undefined ? sentence : `${warning} ${sentence}`);
  const shared = {
    label: configFieldLabel(name, mode.terms),
    sentence: withWarning(describeSetting(name, mode.config)),
    note: note ?? (warning === undefined ? undefined : 'see warning'),
    disabled,
  };
  if (spec.type === 'flag') return <ToggleSwitch {...shared} checked={value === true} onChange={onCommit} />;
  if (spec.type === 'choice') {
    const options = spec.choices
      .filter((c) => isConfigOptionAvailable(c, String(value), protocol))
      .map((c) => ({ value: c, label: fieldChoiceLabel(name, c), sentence: describeFieldChoice(name, c, protocol) }));
    if (options.length > 3 && options.some((o) => o.label.length > MAX_SHORT_LABEL_LENGTH))
      return (
        <Select
          {...shared}
          sentence={withWarning(describeFieldChoice(name, String(value), protocol) || describeSetting(name, mode.config))}
          value={String(value)}
          options={options}
          onChange={onCommit}
        />
      );
    return <Segmented {...shared} value={String(value)} options={options} onChange={onCommit} />;
  }
  if (spec.type === 'text') return <TextSetting key={String(value)} name={name} value={value} disabled={disabled} onCommit={onCommit} />;
  if (name === 'seed')
    return <SeedField {...shared} value={Number(value)} initial={Number(resetValue)} min={0} max={spec.max} onCommit={onCommit} />;
  return (
    <Slider
      {...shared}
      {...sliderRangeFor(name)}
      value={Number(value)}
      defaultValue={Number(resetValue)}
      format={(v) => formatFieldNumber(name, v)}
      onCommit={onCommit}
    />
  );
}

/** Text setting, committed on Enter or blur. An empty value means the default. */
function TextSetting({ name, value, disabled, onCommit }: FieldControlProps) {
  const [error, setError] = useState('');
  const { label, description, initial } = CONFIG_FIELDS[name];
  const commit = (text: string): void => {
    const checked = validateConfigField(name, text.replace(/\s/g, '').toLowerCase() || initial);
    setError(checked.ok ? '' : checked.error);
    if (checked.ok && checked.value !== value) onCommit(checked.value);
  };
  return (
    <div>
      <TextField
        label={label}
        defaultValue={String(value)}
        disabled={disabled}
        error={error}
        onBlur={(e) => commit(e.currentTarget.value)}
        onKeyDown={(e) => e.key === 'Enter' && commit(e.currentTarget.value)}
      />
      <p className="kit-sentence">{description}</p>
    </div>
  );
}

/** Seeds use a number field instead of a slider, because they are copied and compared exactly. */
function SeedField({ value, initial, onCommit, disabled = false, ...rest }: NumberFieldProps & { readonly initial: number }) {
  return (
    <div className="controls-seed">
      <NumberField {...rest} value={value} disabled={disabled} onCommit={onCommit} />
      <IconButton icon={Dices} label="Random seed" disabled={disabled} onClick={() => onCommit(Math.floor(Math.random() * 100_000))} />
      <IconButton
        icon={RotateCcw}
        label={`Reset Seed to ${initial}`}
        variant="quiet"
        disabled={disabled || value === initial}
        onClick={() => onCommit(initial)}
      />
    </div>
  );
}

/** Debounce delay, so that holding a key on a slider sends only one input. */
const DEBOUNCE_MS = 220;
/** How long a sent value stays displayed while waiting for the worker's view data to reflect it. */
const OPTIMISTIC_HOLD_MS = 600;

/**
 * Debounces a control's changes and shows the new value optimistically, so the control does not jump back before the simulation updates.
 */
export function useOptimisticValue<T>(value: T): readonly [T, (chosen: T, send: () => Promise<unknown>) => void] {
  const [pending, setPending] = useState<{ readonly value: T; readonly sent: boolean } | null>(null);
  const waiting = useRef<{ readonly send: () => Promise<unknown>; readonly timer: ReturnType<typeof setTimeout> } | null>(null);
  useEffect(() => {
    if (pending === null || !pending.sent) return undefined;
    const timer = setTimeout(() => setPending(null), OPTIMISTIC_HOLD_MS);
    return () => clearTimeout(timer);
  }, [pending]);
  const flush = useCallback((): void => {
    const last = waiting.current;
    waiting.current = null;
    if (last === null) return;
    clearTimeout(last.timer);
    void last.send().then(() => setPending((p) => (p === null ? null : { ...p, sent: true })));
  }, []);
  // Send any pending change when the drawer closes.
  useEffect(() => flush, [flush]);
  const choose = (chosen: T, send: () => Promise<unknown>): void => {
    if (waiting.current !== null) clearTimeout(waiting.current.timer);
    waiting.current = { send, timer: setTimeout(flush, DEBOUNCE_MS) };
    setPending({ value: chosen, sent: false });
  };
  return [pending === null ? value : pending.value, choose];
}

/** Returns a warning if the user has changed the setting and the change has no effect, or a limited one. */
function findLiveWarning({ config, nodes, initialWindow = config.window }: Frame, name: ConfigFieldName): string | undefined {
  if (config[name] === DEFAULT_CONFIG[name]) return undefined;
  const limitation = findSettingLimitation({ ...config, initialWindow, nodeCount: nodes.length }, name);
  return limitation === null ? undefined : `Warning: this value ${describeLimitation(limitation)}.`;
}

/** A field that sends its change to the running simulation when the control is released. */
export function LiveConfigField({ name }: { readonly name: ConfigFieldName }) {
  const value = useRunState((s) => s.frame?.config[name]);
  const [shown, send] = useOptimisticValue(value ?? DEFAULT_CONFIG[name]);
  const warning = useRunState((s) => (s.frame === null ? undefined : findLiveWarning(s.frame, name)));
  return (
    <FieldControl
      name={name}
      value={shown}
      warning={warning}
      needs={name}
      disabled={value === undefined}
      onCommit={(v) => send(v as typeof shown, () => setConfigField(name, v))}
    />
  );
}
