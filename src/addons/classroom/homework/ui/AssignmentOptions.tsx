// The options that most assignments leave at their defaults. They are folded away, under a line that names those that are changed.
import { X } from 'lucide-react';
import { capitalize } from '../../../../base/index.ts';
import { configFieldLabel } from '../../../../core/narration/describe-input.ts';
import { LIVE_SETTINGS, listActionGroups, describeAllowWord } from '../../../../core/scenario/allowed-actions.ts';
import { STUDENT_ID_NAMES } from '../../../../core/scenario/assignment.ts';
import { protocolUsesSetting } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Select, ToggleSwitch } from '../../../../ui/kit/ChoiceControls.tsx';
import { TextArea, TextField } from '../../../../ui/kit/Field.tsx';
import { useMode } from '../../../../ui/state/engine/run-mode.ts';
import { parseTimeLimit } from '../model/time-limit.ts';
import { allowedWordsOf, editAssignmentDraft as change, listChangedOptions, type AssignmentDraft } from '../state/assignment-draft.ts';
import { PointsField } from './PointsField.tsx';

export function AssignmentOptions({ draft }: { readonly draft: AssignmentDraft }) {
  const hasLevels = draft.kind === 'levels';
  return (
    <details className="assign-more">
      <summary>
        <b>More options</b> <span>{summarizeOptions(draft)}</span>
      </summary>
      <div className="kit-stack-loose">
        {!hasLevels && <AllowedActions allowed={allowedWordsOf(draft.allowed)} />}
        <TextArea
          label="Hints (one on each line; students reveal them one at a time)"
          rows={2}
          dir="auto"
          value={draft.hints}
          onChange={(e) => change({ hints: e.target.value })}
        />
        <div className="assign-settings">
          <PointsField
            label="Points for the written answer"
            value={draft.answerPoints}
            onChange={(points) => change({ answerPoints: points ?? 0 })}
          />
          {!hasLevels && <RunOptions draft={draft} />}
        </div>
      </div>
    </details>
  );
}

/** Also names the student ID, because grades cannot be matched by an ID that the gradebook lacks. */
function summarizeOptions(draft: AssignmentDraft): string {
  const { kind, hasVariants, studentIdKind } = draft;
  const changed = listChangedOptions(draft);
  const idName = studentIdKind === 'any' ? 'student ID' : STUDENT_ID_NAMES[studentIdKind];
  const sentences = [
    kind === 'run' && hasVariants && `Students enter their ${idName}.`,
    changed.length > 0 && `Changed: ${changed.join(', ')}.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

function AllowedActions({ allowed }: { readonly allowed: readonly string[] }) {
  const toggle = (word: string): void =>
    change({ allowed: allowed.includes(word) ? allowed.filter((w) => w !== word) : [...allowed, word] });
  const mode = useMode();
  const settings = [...LIVE_SETTINGS]
    .filter(([value, field]) => allowed.includes(value) || protocolUsesSetting(mode.config, field))
    .map(([value, field]) => ({ value, label: configFieldLabel(field, mode.terms) }))
    .sort((a, b) => a.label.localeCompare(b.label));
  return (
    <section className="kit-stack assign-allowed" aria-label="Students may">
      <h3 className="kit-choose-label">Students may</h3>
      <div className="assign-settings">
        {listActionGroups(mode).map((word) => (
          <label key={word} className="kit-row">
            <input type="checkbox" checked={allowed.includes(word)} onChange={() => toggle(word)} />
            {capitalize(describeAllowWord(word, mode))}
          </label>
        ))}
      </div>
      <div className="kit-row-wrap">
        <Select
          label="Unlock a setting"
          bare
          placeholder="Unlock a setting…"
          value=""
          options={settings.filter(({ value }) => !allowed.includes(value))}
          onChange={toggle}
        />
        {settings
          .filter(({ value }) => allowed.includes(value))
          .map(({ value, label }) => (
            <Button key={value} size="sm" icon={X} aria-label={`Lock the setting ${label}`} onClick={() => toggle(value)}>
              {label}
            </Button>
          ))}
      </div>
      <p className="kit-sentence">Synod refuses all other actions and settings, and grading checks the submitted run.</p>
    </section>
  );
}

const STUDENT_ID_OPTIONS = Object.entries({ ...STUDENT_ID_NAMES, any: 'any of these' }).map(([value, name]) => ({
  value: value as AssignmentDraft['studentIdKind'],
  label: capitalize(name),
}));

function TimeLimitField({ draft: { within, typedLimit } }: { readonly draft: AssignmentDraft }) {
  const text = typedLimit ?? (within === null ? '' : String(within / 1000));
  const limit = parseTimeLimit(typedLimit ?? '');
  return (
    <TextField
      label="Time limit (simulated ms after the start)"
      inputMode="decimal"
      className="assign-limit"
      placeholder="none"
      value={text}
      error={limit.ok ? '' : limit.error}
      onChange={({ target }) => {
        const typed = parseTimeLimit(target.value);
        change({ typedLimit: target.value, ...(typed.ok && { within: typed.value }) });
      }}
    />
  );
}

function RunOptions({ draft }: { readonly draft: AssignmentDraft }) {
  return (
    <>
      <TimeLimitField draft={draft} />
      <ToggleSwitch
        label="A variant for each student"
        sentence="Students enter their student ID. A classmate’s file does not pass."
        checked={draft.hasVariants}
        onChange={(hasVariants) => change({ hasVariants })}
      />
      <Select
        label="Student ID to ask for"
        sentence="Choose an ID that your gradebook lists. A Moodle grading worksheet lists email addresses."
        value={draft.studentIdKind}
        options={STUDENT_ID_OPTIONS}
        disabled={!draft.hasVariants}
        onChange={(studentIdKind) => change({ studentIdKind })}
      />
      <ToggleSwitch
        label="Allow solvers"
        sentence="The model checker, random testing and the table solver. The grade notes their use."
        checked={draft.allowsSolvers}
        onChange={(allowsSolvers) => change({ allowsSolvers })}
      />
      <ToggleSwitch
        label="Warm-up"
        sentence="Labels the assignment as a warm-up. A blind strategy may solve a warm-up."
        checked={draft.isWarmUp}
        onChange={(isWarmUp) => change({ isWarmUp })}
      />
    </>
  );
}
