// Creates an assignment (question, goals, time limit) at the playhead, shared as a link or file. Later events are not included.
import { Download, Eye, FileCode, Link, Trash2 } from 'lucide-react';
import { useEffect, useState, type ReactNode } from 'react';
import { truncateText, formatTime, pluralize } from '../../../../base/index.ts';
import { ANNOTATION_LIMITS } from '../../../../core/history/run-annotations.ts';
import { findGoalWarnings } from '../../../../core/scenario/warnings.ts';
import { Button, IconButton } from '../../../../ui/kit/Button.tsx';
import { Select } from '../../../../ui/kit/ChoiceControls.tsx';
import { TextArea, TextField } from '../../../../ui/kit/Field.tsx';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { OldRunPrompt } from '../../../../ui/panels/OldRunPrompt.tsx';
import { useRunState, isOldRun } from '../../../../ui/state/engine/run-state.ts';
import { saveAsWebPage } from '../../../../ui/state/sharing/share-actions.ts';
import { copyShareLink } from '../../../../ui/state/sharing/share.ts';
import { closeDialog } from '../../../../ui/state/ui-state.ts';
import type { VariantCheck } from '../job/variant-check.ts';
import type { BlindCheck } from '../model/blind-strategies.ts';
import { describeGoal } from '../model/describe-goal.ts';
import { downloadAssignment, previewAssignment, toSharedAssignment } from '../state/assignment-actions.ts';
import {
  editAssignmentDraft as change,
  printDraft,
  findVoidingChange,
  planVariants,
  setAssignmentKind,
  useAssignmentDraft,
  type AssignmentDraft,
} from '../state/assignment-draft.ts';
import { parseTimeLimit } from '../model/time-limit.ts';
import {
  resumeReplacedDraft,
  prepareDraft,
  restartAssignmentDraft,
  restoreDraftStart,
  type DraftStart,
  type PreparedDraft,
} from '../state/draft-start.ts';
import { useBlindCheck, useVariantCheck, type CheckResult } from './draft-checks.ts';
import { BlindCheckStatus, CorrectionStatus, VariantCheckStatus } from './DraftStatus.tsx';
import { AssignmentOptions } from './AssignmentOptions.tsx';
import { GoalPicker } from './GoalPicker.tsx';
import { PointsField } from './PointsField.tsx';
import { LevelPicker } from './LevelPicker.tsx';
import { useTerms } from '../../../../ui/state/engine/run-mode.ts';
import './homework.css';

const MAX_QUESTION_LENGTH = 1_500;
/** An assignment is stored in a bookmark's text. The remainder is for a variant's longer values and the record of solver use. */
const MAX_ASSIGNMENT_LENGTH = ANNOTATION_LIMITS.bookmarkText - 200;

const KIND_OPTIONS = [
  { value: 'run', label: 'Reach goals in this run' },
  { value: 'levels', label: 'Write code for levels of Build Paxos' },
] as const;

export function CreateAssignmentDialog() {
  const [isOld] = useState(() => isOldRun(useRunState.getState()));
  const [prepared, setPrepared] = useState<PreparedDraft | null>(null);
  useEffect(() => void (isOld || prepareDraft().then((result) => (result === null ? closeDialog() : setPrepared(result)))), [isOld]);
  if (!isOld) return prepared && <AssignmentEditor movedFrom={prepared.movedFrom} />;
  return (
    <Dialog title="Make an assignment">
      <OldRunPrompt />
    </Dialog>
  );
}

function findProblem(draft: AssignmentDraft): string {
  const hasLevels = draft.kind === 'levels';
  if ((hasLevels ? draft.levels : draft.goals).length === 0) return `Add at least one ${hasLevels ? 'level' : 'goal'}.`;
  if (!hasLevels && !parseTimeLimit(draft.typedLimit ?? '').ok) return 'Correct the time limit under More options.';
  const excess = printDraft(draft).length - MAX_ASSIGNMENT_LENGTH;
  return excess > 0 ? `Shorten the question or the hints by ${pluralize(excess, 'character')}.` : '';
}

function AssignmentEditor({ movedFrom }: PreparedDraft) {
  const edited = useAssignmentDraft();
  const event = useRunState((s) => s.frame?.event ?? 0);
  const at = useRunState((s) => s.frame?.at ?? 0);
  const check = useBlindCheck(edited);
  const variantCheck = useVariantCheck(edited);
  const draft = variantCheck === null || typeof variantCheck === 'string' ? edited : { ...edited, checkedVariants: variantCheck.variants };
  const hasLevels = draft.kind === 'levels';
  const problem = findProblem(draft);
  // New variants are the result of the variant check.
  const awaitsVariants =
    !hasLevels && draft.hasVariants && ['choose', 'replace'].includes(planVariants(draft).kind) && variantCheck === null;
  // The reason is at the top of the dialog, which is out of view while the teacher changes an option.
  const note = problem || (findVoidingChange(draft) === null ? '' : 'Earlier submissions will not count.');
  const ready = problem === '' && !awaitsVariants;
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
          {note !== '' && <p className="kit-note assign-missing">{note}</p>}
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
      <StartOver movedFrom={movedFrom} />
      <ReplacedDraft />
      <CorrectionStatus draft={draft} />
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
      {draft.goals.length > 0 && draft.hasVariants && <VariantCheckStatus check={variantCheck} draft={draft} />}
      <GoalPicker
        onAdd={(condition) =>
          !draft.goals.some((g) => g.condition === condition) && change({ goals: [...draft.goals, { condition, points: 1 }] })
        }
      />
    </section>
  );
}

/** Shown if the dialog opens with an earlier draft. */
function StartOver({ movedFrom }: { readonly movedFrom: DraftStart | null }) {
  const hasMoved = useAssignmentDraft((draft) => draft.edited && movedFrom !== null && draft.startKey !== movedFrom.startKey);
  const isEdited = useAssignmentDraft((draft) => draft.edited);
  const [isResumed] = useState(isEdited);
  const [discarded, setDiscarded] = useState<{ readonly undo: () => void } | null>(null);
  if (!isResumed || (!isEdited && discarded === null)) return null;
  return (
    <div className="kit-row-wrap">
      <Status className="kit-sentence">
        {isEdited ? 'You are editing your latest draft.' : 'The draft was discarded.'}
        {hasMoved && ' Its start has moved to the current event.'}
      </Status>
      {hasMoved && (
        <Button size="sm" onClick={() => void restoreDraftStart(movedFrom!)}>
          Back to the earlier start
        </Button>
      )}
      <Button size="sm" onClick={() => (isEdited ? setDiscarded({ undo: restartAssignmentDraft() }) : discarded?.undo())}>
        {isEdited ? 'Start over' : 'Undo'}
      </Button>
    </div>
  );
}

/** Shown while a new draft is untouched, because the teacher may have come to correct the previous assignment. */
function ReplacedDraft(): ReactNode {
  const title = useAssignmentDraft(({ edited, original, replaced }) => (edited || original !== null ? undefined : replaced?.title));
  if (title === undefined) return null;
  return (
    <div className="kit-row-wrap">
      <Status className="kit-sentence">This is a new assignment.</Status>
      <Button size="sm" onClick={() => void resumeReplacedDraft()}>
        Correct “{truncateText(title, 30)}” instead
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
