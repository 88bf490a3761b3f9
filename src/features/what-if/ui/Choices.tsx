// What-if setup form: the changed settings (common ones first), a rule to disable, when the change starts, and the actions to replay with
// their conditions.
import { useState } from 'react';
import { ChevronRight } from 'lucide-react';
import { formatTime } from '../../../base/units.ts';
import { DEFAULT_CONFIG, type Config, type FieldName } from '../../../core/sim/config.ts';
import { FIELDS } from '../../../core/sim/fields.ts';
import { describeSwitch, switchesOf, type AnySwitch } from '../../../core/sim/switches.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { changeWhatIf, useWhatIf } from '../state/what-if.ts';
import { canChangeLive, type Change } from '../model/change.ts';
import { FieldControl } from '../../../ui/panels/controls/FieldControl.tsx';
import { fieldsOf, formatValue, type FieldGroup, type FieldValue } from '../../../ui/panels/controls/field-values.ts';
import { ruleWords } from '../../../ui/panels/controls/rule-words.ts';
import { Select } from '../../../ui/kit/Choose.tsx';
import { Segmented } from '../../../ui/kit/Segmented.tsx';
import { Story } from './Story.tsx';

const FIRST: readonly FieldName[] = ['protocol', 'syncMicros', 'delayMicros', 'window', 'nodes'];
const GROUPS: readonly (readonly [FieldGroup, string])[] = [
  ['cluster', 'Cluster'],
  ['network', 'Network'],
  ['disks', 'Disks'],
  ['clients', 'Clients'],
];

export function Choices() {
  const run = useRunState((s) => s.frame?.config) ?? DEFAULT_CONFIG;
  const { change, stage } = useWhatIf();
  const busy = stage === 'comparing';
  const set = (name: FieldName, value: FieldValue): void => changeWhatIf({ change: withField(change, run, name, value) });
  const control = (name: FieldName) => (
    <FieldControl
      key={name}
      name={name}
      value={change[name] ?? run[name]}
      note={change[name] === undefined ? undefined : `here ${formatValue(name, run[name])}`}
      protocol={change.protocol}
      disabled={busy}
      onCommit={(value) => set(name, value)}
    />
  );
  return (
    <div className="what-if-choices">
      <section className="what-if-settings" aria-label="What is different">
        <h3>What is different</h3>
        {FIRST.map(control)}
        <Rule change={change} run={run} busy={busy} />
        <AllSettings control={control} />
        <From change={change} run={run} busy={busy} />
      </section>
      <Story busy={busy} />
    </div>
  );
}

/** Sets a field of the change, or removes it if the value matches the run. */
function withField(change: Change, run: Config, name: FieldName, value: FieldValue): Change {
  const { switches: _rules, ...withoutRules } = change;
  // Each protocol has its own rules.
  const { [name]: _, ...rest } = name === 'protocol' ? withoutRules : change;
  return value === run[name] ? rest : { ...rest, [name]: value };
}

const ALL_RULES = 'all';
const AS_HERE = 'here';

function Rule({ change, run, busy }: { readonly change: Change; readonly run: Config; readonly busy: boolean }) {
  const value = change.switches === undefined ? AS_HERE : (change.switches[0] ?? ALL_RULES);
  const protocol = change.protocol ?? run.protocol;
  const broken = run.switches.length > 0;
  const options = [
    {
      value: AS_HERE,
      label: broken ? `As here: without “${run.switches.map(ruleWords).join('”, “')}”` : 'None: every rule holds, as here',
    },
    ...(broken ? [{ value: ALL_RULES, label: 'None: every rule holds' }] : []),
    ...switchesOf(protocol).map((name) => ({ value: name as string, label: ruleWords(name), sentence: describeSwitch(protocol, name) })),
  ];
  const choose = (chosen: string): void => {
    const { switches: _, ...rest } = change;
    const switches = chosen === ALL_RULES ? [] : [chosen as AnySwitch];
    changeWhatIf({ change: chosen === AS_HERE ? rest : { ...rest, switches } });
  };
  const sentence =
    value === AS_HERE || value === ALL_RULES
      ? 'Takes away one rule that keeps the protocol safe.'
      : describeSwitch(protocol, value as AnySwitch);
  return <Select label="Rule turned off" value={value} options={options} sentence={sentence} disabled={busy} onChange={choose} />;
}

function AllSettings({ control }: { readonly control: (name: FieldName) => React.ReactNode }) {
  const [open, setOpen] = useState(false);
  return (
    <details className="controls-fold" open={open} onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>
        <ChevronRight className="kit-icon" aria-hidden />
        <h3>All settings</h3>
      </summary>
      {open &&
        GROUPS.map(([group, title]) => (
          <div key={group} className="controls-fold-body" role="group" aria-label={title}>
            <h4>{title}</h4>
            {[...fieldsOf(group, true), ...fieldsOf(group, false)].filter((name) => !FIRST.includes(name)).map(control)}
          </div>
        ))}
    </details>
  );
}

function From({ change, run, busy }: { readonly change: Change; readonly run: Config; readonly busy: boolean }) {
  const { from } = useWhatIf();
  const event = useRunState((s) => s.frame?.event ?? 0);
  const at = useRunState((s) => s.frame?.at ?? 0);
  const live = canChangeLive(run, change);
  const needs = (Object.keys(change) as (keyof Config)[]).find((name) => !canChangeLive(run, { [name]: change[name] }));
  const named = needs === undefined ? '' : needs === 'switches' ? 'A rule' : needs === 'nodeSyncMicros' ? '' : `“${FIELDS[needs].label}”`;
  return (
    <Segmented
      label="It is different"
      value={from === null || !live ? 'start' : 'here'}
      options={[
        { value: 'start', label: 'From the beginning' },
        { value: 'here', label: `From ${formatTime(at)} ms on`, disabled: !live || event === 0 },
      ]}
      sentence={live ? undefined : `${named} cannot change in a running cluster.`}
      disabled={busy}
      onChange={(value) => changeWhatIf({ from: value === 'start' ? null : event })}
    />
  );
}
