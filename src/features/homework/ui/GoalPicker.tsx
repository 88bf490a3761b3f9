// Form for adding a goal from a template or as a typed condition, with a plain-language preview.
import { useState } from 'react';
import { Plus } from 'lucide-react';
import { parseCondition } from '../../../core/scenario/condition.ts';
import { sayCondition } from '../../../core/scenario/say-condition.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Select } from '../../../ui/kit/Choose.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';
import { useTerms } from '../../../ui/kit/InTerms.tsx';
import { conditionOf, FIELDS, GOAL_KINDS, kindOf, type GoalKindId, type Typed } from './goal-kinds.ts';

export function GoalPicker({ onAdd }: { readonly onAdd: (goal: string) => void }) {
  const next = useRunState((s) => (s.frame?.log.commitIndex ?? 0) + 1);
  const raft = useRunState((s) => s.frame?.config.protocol === 'raft');
  const t = useTerms();
  const [kind, setKind] = useState<GoalKindId>('chosen');
  const [typed, setTyped] = useState<Typed>({ slot: String(next), node: 'n1', command: '', ballot: '', text: '' });
  const [asked, setAsked] = useState(false);
  const condition = conditionOf(kind, typed);
  const read = parseCondition(condition);
  const add = (): void => {
    setAsked(!read.ok);
    if (!read.ok) return;
    onAdd(condition);
    setTyped({ ...typed, command: '', text: '' });
  };
  return (
    <div
      className="assign-picker"
      role="group"
      aria-label="Add a goal"
      onKeyDown={(e) => {
        if (e.key !== 'Enter' || !(e.target instanceof HTMLInputElement)) return;
        e.preventDefault();
        add();
      }}
    >
      <Select<GoalKindId>
        label="What must happen"
        value={kind}
        options={GOAL_KINDS.filter(({ id }) => !raft || id !== 'gap').map(({ id, label }) => ({ value: id, label: t(label) }))}
        onChange={(k) => {
          setAsked(false);
          setKind(k);
        }}
      />
      {kindOf(kind).fields.map((field) => (
        <TextField
          key={field}
          label={t(FIELDS[field].label)}
          className={field === 'text' ? 'assign-wide' : 'assign-short'}
          placeholder={raft && field === 'ballot' ? 't3' : FIELDS[field].example}
          value={typed[field]}
          onChange={(e) => setTyped({ ...typed, [field]: e.target.value })}
        />
      ))}
      <Button icon={Plus} onClick={add}>
        Add
      </Button>
      <p
        className="kit-sentence assign-says"
        data-tone={asked && !read.ok ? 'bad' : undefined}
        role={asked && !read.ok ? 'alert' : undefined}
      >
        {read.ok ? `${sayCondition(read.value, t)}.` : asked ? read.error : ' '}
      </p>
    </div>
  );
}
