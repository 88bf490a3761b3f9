// Creates an assignment (question, goals, time limit) at the playhead, shared as a link or file. Later events are not included.
import { Download, Eye, FileCode, Link, Trash2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { errorMessageOf, formatTime, formatWordList, notate, pluralize, verbatim } from '../../../../base/index.ts';
import { ANNOTATION_LIMITS } from '../../../../core/history/run-annotations.ts';
import { withDefaultNodeNames } from '../../../../core/scenario/assignment.ts';
import { findGoalWarnings } from '../../../../core/scenario/warnings.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { Button, IconButton } from '../../../../ui/kit/Button.tsx';
import { Select } from '../../../../ui/kit/ChoiceControls.tsx';
import { TextArea, TextField } from '../../../../ui/kit/Field.tsx';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { OldRunPrompt } from '../../../../ui/panels/OldRunPrompt.tsx';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState, isOldRun } from '../../../../ui/state/engine/run-state.ts';
import { saveAsWebPage } from '../../../../ui/state/sharing/share-actions.ts';
import { copyShareLink } from '../../../../ui/state/sharing/share.ts';
import { closeDialog } from '../../../../ui/state/ui-state.ts';
import type { VariantCheck } from '../job/variant-check.ts';
import type { BlindCheck } from '../model/blind-strategies.ts';
import { describeGoal } from '../model/describe-goal.ts';
import { downloadAssignment, previewAssignment, requestAssignment, toSharedAssignment } from '../state/assignment-actions.ts';
import {
  editAssignmentDraft as change,
  printDraft,
  restartAssignmentDraft,
  setAssignmentKind,
  startAssignmentDraft,
  useAssignmentDraft,
  type AssignmentDraft,
} from '../state/assignment-draft.ts';
import { AssignmentOptions } from './AssignmentOptions.tsx';
import { GoalPicker } from './GoalPicker.tsx';
import { PointsField } from './PointsField.tsx';
import { LevelPicker } from './LevelPicker.tsx';
import { currentMode, useTerms } from '../../../../ui/state/engine/run-mode.ts';
import './homework.css';

const MAX_QUESTION_LENGTH = 1_500;
/** An assignment is stored in a bookmark's text. The remainder is for a variant's longer values and the record of solver use. */
const MAX_ASSIGNMENT_LENGTH = ANNOTATION_LIMITS.bookmarkText - 200;

const KIND_OPTIONS = [
  { value: 'run', label: 'Reach goals in this run' },
  { value: 'levels', label: 'Write code for levels of Build Paxos' },
] as const;

export function CreateAssignmentDialog() {
  const edited = useAssignmentDraft();
  const event = useRunState((s) => s.frame?.event ?? 0);
  const at = useRunState((s) => s.frame?.at ?? 0);
  const isOld = useRunState(isOldRun);
  useEffect(() => void startAssignmentDraft(), []);
  const check = useDraftCheck(taskKeyOf(edited, event), runBlindCheck);
  const variantCheck = useDraftCheck(edited.hasVariants ? taskKeyOf(edited, event) : '', runVariantCheck);
  const draft = variantCheck === null || typeof variantCheck === 'string' ? edited : { ...edited, checkedVariants: variantCheck.variants };
  const excess = printDraft(draft).length - MAX_ASSIGNMENT_LENGTH;
  const hasLevels = draft.kind === 'levels';
  const problem =
    (hasLevels ? draft.levels : draft.goals).length === 0
      ? `Add at least one ${hasLevels ? 'level' : 'goal'}.`
      : excess > 0
        ? `Shorten the question or the hints by ${pluralize(excess, 'character')}.`
        : '';
  // The result of the variant check is part of the assignment.
  const ready = problem === '' && (hasLevels || !draft.hasVariants || variantCheck !== null);
  if (isOld)
    return (
      <Dialog title="Make an assignment">
        <OldRunPrompt />
      </Dialog>
    );
  return (
    <Dialog
      title="Make an assignment"
      width="wide"
      text={
        hasLevels
          ? 'Students repair the code for the levels that you select, and hand it in. The open run is not included.'
          : `Students start at the current event: ${formatTime(at)} ms, after ${pluralize(event, 'event')}. Later events, your notes and your lecture are not included.`
      }
      actions={
        <>
          {problem !== '' && <p className="kit-note assign-missing">{problem}</p>}
          <Button
            icon={Eye}
            disabled={!ready}
            tooltip="Opens the assignment as your students will see it. Your run stays in My runs."
            onClick={() => void previewAssignment(draft).then((ok) => ok && closeDialog())}
          >
            Preview
          </Button>
          <Button icon={Link} disabled={!ready} onClick={() => void copyShareLink(toSharedAssignment(draft))}>
            Copy a link
          </Button>
          <Button icon={FileCode} disabled={!ready} onClick={() => void saveAsWebPage(toSharedAssignment(draft))}>
            Save as a web page
          </Button>
          <Button variant="primary" icon={Download} disabled={!ready} onClick={() => void downloadAssignment(draft)}>
            Save as a file
          </Button>
        </>
      }
    >
      <StartOver />
      <Select label="Task" value={draft.kind} options={KIND_OPTIONS} onChange={setAssignmentKind} />
      <TextField label="Title" maxLength={120} value={draft.title} data-first onChange={(e) => change({ title: e.target.value })} />
      <TextArea
        label="Question"
        rows={3}
        maxLength={MAX_QUESTION_LENGTH}
        dir="auto"
        placeholder="What should students do, and what should they explain?"
        value={draft.question}
        onChange={(e) => change({ question: e.target.value })}
      />
      {hasLevels ? <LevelPicker levels={draft.levels} /> : <GoalList draft={draft} check={check} variantCheck={variantCheck} />}
      <AssignmentOptions draft={draft} />
    </Dialog>
  );
}

interface GoalListProps {
  readonly draft: AssignmentDraft;
  readonly check: CheckResult<BlindCheck>;
  readonly variantCheck: CheckResult<VariantCheck>;
}

function GoalList({ draft, check, variantCheck }: GoalListProps) {
  return (
    <section className="kit-stack assign-goals" aria-label="Goals">
      <h3 className="kit-choose-label">Goals</h3>
      {draft.goals.length > 0 && (
        <ul>
          {draft.goals.map((goal, i) => (
            <GoalRow
              key={goal.condition}
              goal={goal}
              reachedBy={typeof check === 'string' || draft.isWarmUp ? null : (check?.reachedBy[i] ?? null)}
              onChange={(changed) => change({ goals: draft.goals.flatMap((g) => (g === goal ? (changed ?? []) : g)) })}
            />
          ))}
        </ul>
      )}
      {draft.goals.length > 0 && <BlindCheckStatus check={check} isWarmUp={draft.isWarmUp} />}
      {draft.goals.length > 0 && draft.hasVariants && <VariantCheckStatus check={variantCheck} />}
      <GoalPicker
        onAdd={(condition) =>
          !draft.goals.some((g) => g.condition === condition) && change({ goals: [...draft.goals, { condition, points: 1 }] })
        }
      />
    </section>
  );
}

/** Shown if the dialog opens with an earlier draft. */
function StartOver() {
  const isEdited = useAssignmentDraft((draft) => draft.edited);
  const [isResumed] = useState(isEdited);
  const [discarded, setDiscarded] = useState<{ readonly undo: () => void } | null>(null);
  if (!isResumed || (!isEdited && discarded === null)) return null;
  return (
    <div className="kit-row-wrap">
      <Status className="kit-sentence">{isEdited ? 'You are editing your latest draft.' : 'The draft was discarded.'}</Status>
      <Button size="sm" onClick={() => (isEdited ? setDiscarded({ undo: restartAssignmentDraft() }) : discarded?.undo())}>
        {isEdited ? 'Start over' : 'Undo'}
      </Button>
    </div>
  );
}

type DraftGoal = AssignmentDraft['goals'][number];

interface GoalRowProps {
  readonly goal: DraftGoal;
  /** A blind strategy that reaches the goal, or null. */
  readonly reachedBy: string | null;
  /** Null removes the goal. */
  readonly onChange: (goal: DraftGoal | null) => void;
}

function GoalRow({ goal, reachedBy, onChange }: GoalRowProps) {
  const description = describeGoal(goal.condition, useTerms());
  const config = useRunState((s) => s.frame?.config);
  const warnings = config === undefined ? [] : findGoalWarnings([goal.condition], config);
  return (
    <li className="kit-row">
      <span>
        {description}
        {reachedBy !== null && <small>A blind strategy reaches this goal: {reachedBy}.</small>}
        {warnings.length > 0 && <small>Warning: {warnings.join(' ')}</small>}
      </span>
      <PointsField label="Points" inline value={goal.points} onChange={(points) => onChange({ ...goal, points: points ?? 0 })} />
      <IconButton
        icon={Trash2}
        label={`Remove the goal “${description}”`}
        tooltip="Remove"
        variant="quiet"
        size="sm"
        onClick={() => onChange(null)}
      />
    </li>
  );
}

/** Null while the check is running, and the error message if the check failed. */
type CheckResult<T> = T | string | null;

/** Delays a check while the teacher is typing a time limit. */
const CHECK_DELAY_MS = 300;

/** Runs `check` on the draft's trace whenever `key` changes. An empty key runs nothing. */
function useDraftCheck<T>(key: string, check: (trace: string, signal: AbortSignal) => Promise<T>): CheckResult<T> {
  const [finished, setFinished] = useState<{ readonly key: string; readonly result: T | string } | null>(null);
  useEffect(() => {
    if (key === '') return undefined;
    const cancel = new AbortController();
    const start = async (): Promise<T> => {
      const { text } = await requestAssignment({ ...useAssignmentDraft.getState(), question: '', hints: '' });
      return check(text, cancel.signal);
    };
    const finish = (result: T | string): void => void (cancel.signal.aborted || setFinished({ key, result }));
    const timer = setTimeout(() => void start().catch(errorMessageOf).then(finish), CHECK_DELAY_MS);
    return () => {
      clearTimeout(timer);
      cancel.abort();
    };
  }, [key, check]);
  return finished?.key === key ? finished.result : null;
}

const taskKeyOf = ({ kind, goals, within, allowed, original }: AssignmentDraft, event: number): string =>
  kind === 'levels' || goals.length === 0
    ? ''
    : JSON.stringify([goals.map(({ condition }) => condition), within, allowed, event, original?.variants]);

const runBlindCheck = (trace: string, signal: AbortSignal): Promise<BlindCheck> => runJob('checkAssignment', trace, { signal });
const runVariantCheck = async (assignment: string, signal: AbortSignal): Promise<VariantCheck> =>
  runJob('checkVariants', { assignment, run: (await engine.request('save')).text }, { signal });

function BlindCheckStatus({ check, isWarmUp }: { readonly check: CheckResult<BlindCheck>; readonly isWarmUp: boolean }) {
  const isWarning = typeof check === 'string' || (!isWarmUp && check !== null && check.passedBy !== null);
  return <Status className={isWarning ? 'assignment-warning' : 'kit-sentence'}>{describeBlindCheck(check, isWarmUp)}</Status>;
}

function describeBlindCheck(check: CheckResult<BlindCheck>, isWarmUp: boolean): string {
  if (check === null) return 'Trying blind strategies…';
  if (typeof check === 'string') return `The blind strategies could not be tried: ${check}`;
  if (check.passedBy === null)
    return `No blind strategy (only playing, restarting nodes, ${currentMode().hasProposers ? 'proposing values' : 'starting elections'} or changing an allowed setting) passes. Use Preview to try the assignment.`;
  return `Students can pass without understanding: ${check.passedBy}.${isWarmUp ? '' : ' Make a goal stricter. Or, under More options, allow less or mark the assignment as a warm-up.'}`;
}

function VariantCheckStatus({ check }: { readonly check: CheckResult<VariantCheck> }) {
  const isWarning = check !== null && (typeof check === 'string' || (check.arrangements === 1 && check.varyingCommands.length === 0));
  return <Status className={isWarning ? 'assignment-warning' : 'kit-sentence'}>{describeVariantCheck(check)}</Status>;
}

function describeVariantCheck(check: CheckResult<VariantCheck>): string {
  if (check === null) return 'Checking the variants…';
  if (typeof check === 'string') return `The variants could not be checked: ${check}`;
  const { arrangements, varyingCommands, simulatedKeys, needsSolution } = check;
  const values = varyingCommands.length === 0 ? '' : `The student ID changes the value in ${formatWordList(varyingCommands)}.`;
  const names = withDefaultNodeNames(notate('n1, n2')) === 'n1, n2' ? 'n1, n2' : verbatim('n1, n2');
  if (arrangements > 1)
    return `The variants have ${arrangements} arrangements of the nodes, and each has a verified solution. Write nodes as ${names} and so on in your terms, so that they are renamed too. ${values}`.trim();
  const difference =
    values === ''
      ? 'All variants have the same solution. A copied file is detected, but a student who repeats a classmate’s actions passes.'
      : `${values} All other actions are the same in every variant.`;
  if (needsSolution)
    return `${difference} To vary the nodes, solve the assignment in this run with the allowed actions, go back to this event, and open this dialog again. Your draft is kept.`;
  if (values !== '' || !currentMode().hasClients) return difference;
  const command =
    simulatedKeys.length === 0
      ? 'a new command, such as k=4'
      : `a command on a key that the simulated clients do not write (they write ${formatWordList(simulatedKeys)})`;
  return `${difference} To vary a value, add a goal that requires ${command}.`;
}
