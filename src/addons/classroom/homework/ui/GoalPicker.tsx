// Form that builds a goal's condition from a template.
import { useState } from 'react';
import { Plus } from 'lucide-react';
import { parseCondition, asDefaultCondition } from '../../../../core/scenario/condition.ts';
import { describeCondition } from '../../../../core/scenario/describe-condition.ts';
import { protocolInfoOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Select } from '../../../../ui/kit/ChoiceControls.tsx';
import { TextField } from '../../../../ui/kit/Field.tsx';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { capitalize, currentNotation, nodeName, type Terms } from '../../../../base/index.ts';
import { type Capability, modeSupports } from '../../../../core/sim/protocol/mode.ts';
import { useMode, currentMode, useTerms } from '../../../../ui/state/engine/run-mode.ts';

type GoalFieldName = 'slot' | 'node' | 'command' | 'value' | 'ballot' | 'text';

/** Raw text of the goal form's fields. */
type GoalFieldValues = Readonly<Record<GoalFieldName, string>>;

interface GoalTemplate {
  readonly label: (t: Terms) => string;
  readonly requires?: Capability;
  readonly fields: readonly GoalFieldName[];
  readonly condition: (values: GoalFieldValues, nodes: readonly string[]) => string;
}

const GOAL_TEMPLATES = {
  chosen: {
    label: (t) => `A command is ${t.choose.participle} ${t.slotPreposition} ${t.slot.withArticle}`,
    requires: 'hasLog',
    fields: ['slot', 'command'],
    condition: (f) => `chosen ${f.slot} ${f.command} in fact`,
  },
  'value-chosen': {
    label: () => 'A value is chosen',
    requires: 'hasProposers',
    fields: ['value'],
    condition: (f) => `chosen 1 v=${f.value.trim()} in fact`,
  },
  'value-learned': {
    label: () => 'A node learns the decision',
    requires: 'hasProposers',
    fields: ['node'],
    condition: (f) => `chosen 1 on ${f.node}`,
  },
  'value-voted': {
    label: (t) => `An acceptor ${t.goals.votes}`,
    requires: 'hasProposers',
    fields: ['node', 'ballot', 'value'],
    condition: (f) => `voted 1 ${f.ballot} v=${f.value.trim()} on ${f.node}`,
  },
  'no-op': {
    label: (t) => `${capitalize(t.entry.withArticle)} is filled with a no-op`,
    requires: 'hasLog',
    fields: ['slot'],
    condition: (f) => `no-op ${f.slot}`,
  },
  applied: {
    label: (t) => `Every running node has applied ${t.entry.withArticle}`,
    requires: 'hasLog',
    fields: ['slot'],
    condition: (f) => `applied ${f.slot} everywhere`,
  },
  'applied-by-all': {
    label: (t) => `All nodes are up and have applied ${t.entry.withArticle}`,
    requires: 'hasLog',
    fields: ['slot'],
    condition: (f, nodes) => [...nodes.map((node) => `up ${node}`), `applied ${f.slot} everywhere`].join(' and '),
  },
  leader: { label: () => 'A node is the leader', requires: 'hasLeader', fields: ['node'], condition: (f) => `leader ${f.node}` },
  up: { label: () => 'A node is up', fields: ['node'], condition: (f) => `up ${f.node}` },
  vote: {
    label: (t) => `A node ${t.goals.votesInBallot}`,
    requires: 'hasLog',
    fields: ['node', 'slot', 'ballot', 'command'],
    condition: (f) => `voted ${f.slot} ${f.ballot} ${f.command} on ${f.node}`,
  },
  gap: {
    label: (t) => `A log has a gap at ${t.entry.withArticle}`,
    requires: 'hasLog',
    fields: ['slot'],
    condition: (f) => `gap ${f.slot}`,
  },
  answer: {
    label: () => 'A client receives the reply to a command',
    requires: 'hasClients',
    fields: ['command'],
    condition: (f) => `acknowledged ${f.command}`,
  },
  unknown: { label: () => 'A client does not know the outcome', requires: 'hasClients', fields: [], condition: () => 'unknown' },
  violation: { label: () => 'An invariant is violated (with a rule turned off)', fields: [], condition: () => 'violation' },
  own: { label: () => 'Custom condition', fields: ['text'], condition: (f) => f.text },
} satisfies Record<string, GoalTemplate>;

type GoalTemplateId = keyof typeof GOAL_TEMPLATES;

const describeFields = (t: Terms): Record<GoalFieldName, { readonly label: string; readonly placeholder: string }> => ({
  slot: { label: capitalize(t.slot.singular), placeholder: '8' },
  node: { label: 'Node', placeholder: nodeName(3) },
  command: { label: 'Command', placeholder: 'x=4' },
  value: { label: 'Value', placeholder: 'tea' },
  ballot: { label: `${capitalize(t.ballot.singular)} (optional)`, placeholder: t.exampleBallot },
  text: {
    label: 'Condition',
    placeholder: currentMode().hasLog ? `leader ${nodeName(3)} and applied 9 everywhere` : 'chosen 1 everywhere',
  },
});

export function GoalPicker({ onAdd }: { readonly onAdd: (goal: string) => void }) {
  const next = useRunState((s) => (s.frame?.log.commitIndex ?? 0) + 1);
  const supportsLogGaps = useRunState((s) => protocolInfoOf(s.frame?.config).supportsLogGaps);
  const nodeCount = useRunState((s) => s.frame?.nodes.length ?? 0);
  const t = useTerms();
  const mode = useMode();
  const [kind, setKind] = useState<GoalTemplateId>(mode.hasLog ? 'chosen' : 'value-chosen');
  const [fields, setFields] = useState<GoalFieldValues>({
    slot: String(next),
    node: nodeName(1),
    command: '',
    value: '',
    ballot: '',
    text: '',
  });
  const [showError, setShowError] = useState(false);
  const template: GoalTemplate = GOAL_TEMPLATES[kind];
  const nodes = Array.from({ length: nodeCount }, (_, i) => nodeName(i + 1));
  // Empty fields leave extra spaces.
  const condition = template.condition(fields, nodes).replace(/\s+/g, ' ').trim();
  const parsed = parseCondition(condition, undefined, currentNotation());
  const kinds = (Object.keys(GOAL_TEMPLATES) as GoalTemplateId[])
    .filter((id) => supportsLogGaps || id !== 'gap')
    .filter((id) => modeSupports(mode, (GOAL_TEMPLATES[id] as GoalTemplate).requires));
  const invalid = showError && !parsed.ok;
  const add = (): void => {
    setShowError(!parsed.ok);
    if (!parsed.ok) return;
    onAdd(asDefaultCondition(condition));
    setFields({ ...fields, command: '', value: '', text: '' });
  };
  return (
    <div
      className="kit-actions assign-picker"
      role="group"
      aria-label="Add a goal"
      onKeyDown={(e) => {
        if (e.key !== 'Enter' || !(e.target instanceof HTMLInputElement)) return;
        e.preventDefault();
        add();
      }}
    >
      <Select<GoalTemplateId>
        label="Goal type"
        value={kind}
        options={kinds.map((id) => ({ value: id, label: GOAL_TEMPLATES[id].label(t) }))}
        onChange={(k) => {
          setShowError(false);
          setKind(k);
        }}
      />
      {template.fields.map((field) => (
        <TextField
          key={field}
          {...describeFields(t)[field]}
          className={field === 'text' ? 'assign-wide' : 'assign-short'}
          value={fields[field]}
          onChange={(e) => setFields({ ...fields, [field]: e.target.value })}
        />
      ))}
      <Button icon={Plus} onClick={add}>
        Add
      </Button>
      <p className="kit-sentence assign-preview" data-tone={invalid ? 'bad' : undefined} role={invalid ? 'alert' : undefined}>
        {parsed.ok ? `New goal: ${describeCondition(parsed.value, t)}.` : showError ? parsed.error : ' '}
      </p>
    </div>
  );
}
