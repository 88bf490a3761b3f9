// What-if setup form: the changed settings (common ones first), a rule to disable, when the change starts, and the actions to replay with
// their conditions.
import { useState } from 'react';
import { ChevronRight, Pencil, Undo2 } from 'lucide-react';
import { formatTime, currentNotation } from '../../../../base/index.ts';
import {
  CONFIG_FIELDS,
  DEFAULT_CONFIG,
  describeRuleSwitch,
  ruleSwitchesOf,
  type ConfigFieldName,
  type WorldConfig,
} from '../../../../core/sim/index.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { startEventOf, updateWhatIfOptions, useWhatIf } from '../state/what-if.ts';
import { canApplyWithoutRestart, type ConfigChange } from '../../../../core/scenario/config-change.ts';
import { FieldControl } from '../../../../ui/panels/controls/FieldControl.tsx';
import {
  configFieldsInGroup,
  formatFieldValue,
  formatRuleName,
  nameBugs,
  type ConfigFieldGroup,
  type FieldValue,
} from '../../../../ui/panels/controls/field-values.ts';
import { Segmented, Select } from '../../../../ui/kit/ChoiceControls.tsx';
import { TextField } from '../../../../ui/kit/Field.tsx';
import { formatConditionText, parseCondition } from '../../../../core/scenario/condition.ts';
import type { WhatIfActionDescription } from '../job/what-if.ts';
import { IconButton } from '../../../../ui/kit/Button.tsx';
import type { AnyRuleSwitch } from '../../../../core/sim/protocol/protocol-registry.ts';

const COMMON_FIELDS: readonly ConfigFieldName[] = ['protocol', 'syncMicros', 'delayMicros', 'window', 'nodes'];
const GROUP_TITLES: Record<ConfigFieldGroup, string> = { cluster: 'Cluster', network: 'Network', disks: 'Disks', clients: 'Clients' };

export function WhatIfForm() {
  const run = useRunState((s) => s.frame?.config) ?? DEFAULT_CONFIG;
  const { change, stage } = useWhatIf();
  const busy = stage === 'comparing';
  const set = (name: ConfigFieldName, value: FieldValue): void => updateWhatIfOptions({ change: withField(change, run, name, value) });
  const control = (name: ConfigFieldName) => (
    <FieldControl
      key={name}
      name={name}
      value={change[name] ?? run[name]}
      resetValue={run[name]}
      note={change[name] === undefined ? undefined : `this run: ${formatFieldValue(name, run[name])}`}
      protocol={change.protocol}
      disabled={busy}
      onCommit={(value) => set(name, value)}
    />
  );
  return (
    <div className="what-if-choices">
      <section className="kit-sections" aria-label="Changed settings">
        <h3>Changed settings</h3>
        {COMMON_FIELDS.map(control)}
        <RuleSelect change={change} run={run} busy={busy} />
        <AllSettings control={control} />
        <StartTimeSelect change={change} run={run} busy={busy} />
      </section>
      <section className="kit-sections" aria-label="Actions">
        <h3>Actions</h3>
        <ActionList />
      </section>
    </div>
  );
}

/** Overrides one setting for the replay, or removes the override if the value matches the original run. */
function withField(change: ConfigChange, run: WorldConfig, name: ConfigFieldName, value: FieldValue): ConfigChange {
  const { switches: _rules, ...withoutRules } = change;
  // Rule switches are protocol-specific, so changing the protocol clears them.
  const { [name]: _, ...rest } = name === 'protocol' ? withoutRules : change;
  return value === run[name] ? rest : { ...rest, [name]: value };
}

const ALL_RULES = 'all';
const UNCHANGED = 'here';

function RuleSelect({ change, run, busy }: { readonly change: ConfigChange; readonly run: WorldConfig; readonly busy: boolean }) {
  const value = change.switches === undefined ? UNCHANGED : (change.switches[0] ?? ALL_RULES);
  const protocol = change.protocol ?? run.protocol;
  const broken = run.switches.length > 0;
  const options = [
    {
      value: UNCHANGED,
      label: broken ? `Unchanged: with ${nameBugs(run.switches)}` : 'None: every rule is on, as in this run',
    },
    ...(broken ? [{ value: ALL_RULES, label: 'None: every rule is on' }] : []),
    ...ruleSwitchesOf(protocol).map((name) => ({
      value: name as string,
      label: formatRuleName(name),
      sentence: describeRuleSwitch(protocol, name),
    })),
  ];
  const choose = (chosen: string): void => {
    const { switches: _, ...rest } = change;
    const switches = chosen === ALL_RULES ? [] : [chosen as AnyRuleSwitch];
    updateWhatIfOptions({ change: chosen === UNCHANGED ? rest : { ...rest, switches } });
  };
  const sentence =
    value === UNCHANGED || value === ALL_RULES
      ? 'Each bug turns off one rule of the protocol.'
      : describeRuleSwitch(protocol, value as AnyRuleSwitch);
  return <Select label="Bug" value={value} options={options} sentence={sentence} disabled={busy} onChange={choose} />;
}

function AllSettings({ control }: { readonly control: (name: ConfigFieldName) => React.ReactNode }) {
  const [open, setOpen] = useState(false);
  return (
    <details className="controls-fold" open={open} onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>
        <ChevronRight className="kit-icon" aria-hidden />
        <h3>All settings</h3>
      </summary>
      {open &&
        (Object.entries(GROUP_TITLES) as [ConfigFieldGroup, string][]).map(([group, title]) => (
          <div key={group} className="controls-fold-body" role="group" aria-label={title}>
            <h4>{title}</h4>
            {[...configFieldsInGroup(group, true), ...configFieldsInGroup(group, false)]
              .filter((name) => !COMMON_FIELDS.includes(name))
              .map(control)}
          </div>
        ))}
    </details>
  );
}

function StartTimeSelect({ change, run, busy }: { readonly change: ConfigChange; readonly run: WorldConfig; readonly busy: boolean }) {
  const { from } = useWhatIf();
  const event = useRunState((s) => s.frame?.event ?? 0);
  const at = useRunState((s) => s.frame?.at ?? 0);
  const live = canApplyWithoutRestart(run, change);
  const blockingField = (Object.keys(change) as (keyof ConfigChange)[]).find(
    (name) => !canApplyWithoutRestart(run, { [name]: change[name] }),
  );
  return (
    <Segmented
      label="Apply the change"
      value={startEventOf({ change, from }) === null ? 'start' : 'here'}
      options={[
        { value: 'start', label: 'From the beginning' },
        { value: 'here', label: `From ${formatTime(at)} ms on`, disabled: !live || event === 0 },
      ]}
      sentence={live ? undefined : `${labelOfBlockingField(blockingField)} cannot change in a running cluster.`}
      disabled={busy}
      onChange={(value) => updateWhatIfOptions({ from: value === 'start' ? null : event })}
    />
  );
}

function labelOfBlockingField(name: keyof ConfigChange | undefined): string {
  if (name === undefined || name === 'nodeSyncMicros') return '';
  return name === 'switches' ? 'A bug' : `“${CONFIG_FIELDS[name].label}”`;
}

const SMALL_BUTTON = { variant: 'quiet', size: 'sm' } as const;

// Lists the run's actions with the condition that triggers each in the replay. The conditions are editable.
function ActionList() {
  const { actions, change, stage, conditionOverrides } = useWhatIf();
  const changesProtocol = change.protocol !== undefined;
  const busy = stage === 'comparing';
  if (actions === null) return <p className="kit-sentence">Replaying the run to find the trigger of each action.</p>;
  if (actions.length === 0)
    return (
      <p className="kit-sentence">This run has no actions, so both clusters run undisturbed. To compare a failure, crash a node first.</p>
    );
  return (
    <>
      <p className="kit-sentence">
        The other run performs each action {changesProtocol ? 'at the same time' : 'in order, as soon as its trigger condition holds'}. An
        action on the leader applies to the leader of that run.
      </p>
      <ol className="what-if-acts">
        {actions.map((action, i) => (
          <li key={i}>
            <span className="what-if-act">
              <b>{action.description}</b>
              <span className="mono">{formatTime(action.at)} ms</span>
            </span>
            {conditionOverrides[i] === undefined ? (
              <span className="what-if-when">
                {changesProtocol ? 'At the same time' : action.timing}
                <IconButton
                  {...SMALL_BUTTON}
                  icon={Pencil}
                  label={`Edit the trigger of “${action.description}”`}
                  disabled={busy}
                  onClick={() => setCondition(i, formatConditionText(action.when))}
                />
              </span>
            ) : (
              <CustomCondition action={action} index={i} />
            )}
          </li>
        ))}
      </ol>
    </>
  );
}

function CustomCondition({ action, index }: { readonly action: WhatIfActionDescription; readonly index: number }) {
  const busy = useWhatIf((s) => s.stage === 'comparing');
  const text = useWhatIf((s) => s.conditionOverrides[index]) ?? '';
  const [first] = useState(text);
  const read = text.trim() === '' ? null : parseCondition(text, undefined, currentNotation());
  return (
    <span className="what-if-when">
      <TextField
        label={`Trigger of “${action.description}”`}
        bare
        autoFocus={first === formatConditionText(action.when)}
        placeholder="acknowledged 3"
        value={text}
        disabled={busy}
        error={read === null || read.ok ? undefined : read.error}
        onChange={(e) => setCondition(index, e.target.value)}
      />
      <IconButton {...SMALL_BUTTON} icon={Undo2} label="Restore the trigger" disabled={busy} onClick={() => setCondition(index, null)} />
    </span>
  );
}

/** Overrides an action's condition. Null restores the condition derived from the run. */
function setCondition(index: number, when: string | null): void {
  const { [index]: _, ...rest } = useWhatIf.getState().conditionOverrides;
  updateWhatIfOptions({ conditionOverrides: when === null ? rest : { ...rest, [index]: when } });
}
