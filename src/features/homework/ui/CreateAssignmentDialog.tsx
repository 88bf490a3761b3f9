// Creates an assignment (question, goals, time limit) at the playhead, shared as a link or file. Later events are not included.
import { useEffect, useState } from 'react';
import { Download, Eye, Link, Trash2, Plus } from 'lucide-react';
import { formatTime } from '../../../base/units.ts';
import {
  copyAssignmentLink,
  startAssignmentDraft,
  downloadAssignment,
  previewAssignment,
  useAssignmentDraft,
  type AssignmentDraft,
} from '../state/assignment-actions.ts';
import { closeDialog } from '../../../ui/state/ui-state.ts';
import { useFrozenEngine, useRunState } from '../../../ui/state/run-state.ts';
import { checkConditionAtPlayhead } from '../../../ui/state/run-until.ts';
import { pluralize } from '../../../base/format.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { TextArea, TextField } from '../../../ui/kit/Field.tsx';
import { useProtocolTexts } from '../../../ui/state/protocol-texts.ts';
import { describeGoal } from './describe-goal.ts';
import { parseCondition } from '../../../core/scenario/condition.ts';
import { describeCondition } from '../../../core/scenario/describe-condition.ts';
import { Select } from '../../../ui/kit/ChoiceControls.tsx';
import {
  buildGoalCondition,
  getGoalFormFields,
  GOAL_TEMPLATES,
  getGoalTemplate,
  type GoalTemplateId,
  type GoalFieldValues,
} from './goal-templates.ts';
import { protocolInfoOf } from '../../../protocols/catalog.ts';
import { MigrateRunPrompt } from '../../../ui/panels/start/MigrateRunPrompt.tsx';
import './homework.css';
import { findGoalWarnings } from '../../../core/scenario/warnings.ts';

function GoalPicker({ onAdd }: { readonly onAdd: (goal: string) => void }) {
  const next = useRunState((s) => (s.frame?.log.commitIndex ?? 0) + 1);
  const supportsLogGaps = useRunState((s) => protocolInfoOf(s.frame?.config).supportsLogGaps);
  const t = useProtocolTexts();
  const [kind, setKind] = useState<GoalTemplateId>('chosen');
  const [fields, setFields] = useState<GoalFieldValues>({ slot: String(next), node: 'n1', command: '', ballot: '', text: '' });
  const [showError, setShowError] = useState(false);
  const condition = buildGoalCondition(kind, fields);
  const parsed = parseCondition(condition);
  const templates = GOAL_TEMPLATES.filter(({ id }) => supportsLogGaps || id !== 'gap');
  const invalid = showError && !parsed.ok;
  const add = (): void => {
    setShowError(!parsed.ok);
    if (!parsed.ok) return;
    onAdd(condition);
    setFields({ ...fields, command: '', text: '' });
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
        options={templates.map(({ id, label }) => ({ value: id, label: label(t) }))}
        onChange={(k) => {
          setShowError(false);
          setKind(k);
        }}
      />
      {getGoalTemplate(kind).fields.map((field) => (
        <TextField
          key={field}
          label={getGoalFormFields(t)[field].label}
          className={field === 'text' ? 'assign-wide' : 'assign-short'}
          placeholder={getGoalFormFields(t)[field].example}
          value={fields[field]}
          onChange={(e) => setFields({ ...fields, [field]: e.target.value })}
        />
      ))}
      <Button icon={Plus} onClick={add}>
        Add
      </Button>
      <p className="kit-sentence assign-says" data-tone={invalid ? 'bad' : undefined} role={invalid ? 'alert' : undefined}>
        {parsed.ok ? `${describeCondition(parsed.value, t)}.` : showError ? parsed.error : ' '}
      </p>
    </div>
  );
}

/** The question and goals are stored in a bookmark's text, which has a length limit. */
const MAX_QUESTION_LENGTH = 1_500;

export function CreateAssignmentDialog() {
  const draft = useAssignmentDraft();
  const event = useRunState((s) => s.frame?.event ?? 0);
  const at = useRunState((s) => s.frame?.at ?? 0);
  const frozenEngine = useFrozenEngine();
  useEffect(() => void startAssignmentDraft(), []);
  const change = (part: Partial<AssignmentDraft>): void => useAssignmentDraft.setState(part);
  const ready = draft.goals.length > 0;
  if (frozenEngine !== null)
    return (
      <Dialog open onClose={closeDialog} title="Make an assignment" text="First replay this run on the current engine.">
        <MigrateRunPrompt version={frozenEngine} />
      </Dialog>
    );
  return (
    <Dialog
      open
      onClose={closeDialog}
      title="Make an assignment"
      width="wide"
      text={`Students start at the current event: ${formatTime(at)} ms, after ${pluralize(event, 'event')}. Later events, your notes and your bookmarks are not included.`}
      actions={
        <>
          {!ready && <p className="kit-note assign-missing">Add at least one goal.</p>}
          <Button
            icon={Eye}
            disabled={!ready}
            tooltip="Opens the assignment as your students will see it. Your run stays in My runs."
            onClick={() => void previewAssignment(draft).then((ok) => ok && closeDialog())}
          >
            Preview
          </Button>
          <Button icon={Link} disabled={!ready} onClick={() => void copyAssignmentLink(draft)}>
            Copy a link
          </Button>
          <Button variant="primary" icon={Download} disabled={!ready} onClick={() => void downloadAssignment(draft)}>
            Save as a file
          </Button>
        </>
      }
    >
      <TextField label="Title" maxLength={120} value={draft.title} data-first onChange={(e) => change({ title: e.target.value })} />
      <TextArea
        label="Question"
        rows={4}
        maxLength={MAX_QUESTION_LENGTH}
        dir="auto"
        placeholder="What should students do, and what should they explain?"
        value={draft.question}
        onChange={(e) => change({ question: e.target.value })}
      />
      <section className="kit-stack assign-goals" aria-label="Goals">
        <h3 className="kit-choose-label">Goals</h3>
        {draft.goals.length > 0 && (
          <ul>
            {draft.goals.map((goal) => (
              <GoalRow key={goal} goal={goal} onRemove={() => change({ goals: draft.goals.filter((g) => g !== goal) })} />
            ))}
          </ul>
        )}
        <GoalPicker onAdd={(goal) => !draft.goals.includes(goal) && change({ goals: [...draft.goals, goal] })} />
      </section>
      <TextField
        label="Time limit (simulated ms from the start)"
        inputMode="numeric"
        className="assign-limit"
        placeholder="none"
        value={draft.within === null ? '' : String(Math.round(draft.within / 1000))}
        onChange={(e) => {
          const millis = Number(e.target.value.replace(/\D/g, ''));
          change({ within: millis > 0 ? millis * 1000 : null });
        }}
      />
    </Dialog>
  );
}

function GoalRow({ goal, onRemove }: { readonly goal: string; readonly onRemove: () => void }) {
  const [holds, setHolds] = useState(false);
  useEffect(() => {
    let isCurrent = true;
    void checkConditionAtPlayhead(goal).then((reply) => isCurrent && setHolds(reply.holds));
    return () => {
      isCurrent = false;
    };
  }, [goal]);
  const description = describeGoal(goal, useProtocolTexts());
  const config = useRunState((s) => s.frame?.config);
  const warnings = config === undefined ? [] : findGoalWarnings([goal], config);
  return (
    <li className="kit-row">
      <span>
        {description} <code>{goal}</code>
        {holds && <small>This goal already holds, so students would reach it without doing anything.</small>}
        {warnings.length > 0 && <small>Warning: {warnings.join(' ')}</small>}
      </span>
      <IconButton icon={Trash2} label={`Remove the goal “${description}”`} tooltip="Remove" variant="quiet" size="sm" onClick={onRemove} />
    </li>
  );
}
