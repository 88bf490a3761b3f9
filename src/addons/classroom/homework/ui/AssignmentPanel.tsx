// Student's panel for an assignment: question, goals, written answer and submit button. The engine evaluates goals exactly as it does when
// grading. The answer and name are saved with the run as they are typed.
import { useEffect, useLayoutEffect, useRef, useState, type SyntheticEvent } from 'react';
import { ClipboardList, FileCheck, RotateCcw, X, Check, Flag, Lightbulb } from 'lucide-react';
import { FeatureSlot } from '../../../../ui/kit/FeatureSlot.tsx';
import { isOnCurrentBranchPath } from '../../../../ui/state/lecture/bookmark-queries.ts';
import { setSequenceGuide } from '../../../../ui/state/playback/sequence-guide.ts';
import { formatTime, formatWordList, pluralize } from '../../../../base/index.ts';
import { describeAllowed } from '../../../../core/scenario/allowed-actions.ts';
import { SOLVER_NAMES, pointsOfGoal, type HomeworkAssignment } from '../../../../core/scenario/assignment.ts';
import { setAssignmentPanelOpen, useAssignmentBookmark } from '../state/active-assignment.ts';
import { downloadSubmission } from '../state/assignment-actions.ts';
import { useRunState, isOldRun } from '../../../../ui/state/engine/run-state.ts';
import { goToBookmark, moveInSequence } from '../../../../ui/state/playback/step-playback.ts';
import { useItem } from '../../../../ui/state/content/item-access.ts';
import type { BookmarkViewModel, RunViewModel } from '../../../../runtime/host/protocol.ts';
import { Button, IconButton } from '../../../../ui/kit/Button.tsx';
import { TextArea, TextField } from '../../../../ui/kit/Field.tsx';
import { PanelDetourButton } from '../../../../ui/panels/DetourButton.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { focusLessonIfAllowed } from '../../../../ui/kit/focus.ts';
import { useRunMetadataForm } from '../../../../features/bookmarks/ui/use-run-metadata-form.ts';
import { EditAssignmentButton } from './EditAssignmentButton.tsx';
import { StudentIdForm } from './StudentIdForm.tsx';
import { formatPoints, describeGoal } from '../model/describe-goal.ts';
import { selectPhoneTab } from '../../../../ui/state/ui-state.ts';
import { seekToEvent } from '../../../../ui/state/controls/actions.ts';
import { STORAGE_WARNINGS, useStorageStatus } from '../../../../ui/state/persistence/storage-status.ts';
import { hasLevelGoals } from '../../../../core/scenario/level-goal.ts';
import { findLevelGoalError } from '../model/level-goals.ts';
import { useAssignmentCode } from '../state/assignment-code.ts';
import { LevelChecklist } from './LevelChecklist.tsx';
import { countReachedGoals, OFF_BRANCH, usePassedLevels, useReachedGoals, type ReachedGoals } from './reached-goals.ts';
import { currentMode, useTerms } from '../../../../ui/state/engine/run-mode.ts';
import { assignmentProseInNotation } from '../model/assignment-prose.ts';
import { useAssignmentDraft } from '../state/assignment-draft.ts';
import { AttemptBar } from './AttemptBar.tsx';
import { PreviewBar } from './PreviewBar.tsx';
import { ReviewBar } from './ReviewBar.tsx';
import { TimeLeft } from './TimeLeft.tsx';
import { describeTimeLimit } from '../model/time-limit.ts';
import './homework.css';

// The shell loads it with this panel, so that the first load names no further file.
export { TimeLeft };

export function AssignmentPanel() {
  const bookmark = useAssignmentBookmark();
  const run = useRunState((s) => s.run);
  if (bookmark?.assignment === undefined || run === null) return null;
  const { assignment } = bookmark;
  const Assignment = hasLevelGoals(assignment) ? LevelAssignment : RunAssignment;
  // With the key, neither the typed text nor the reached goals of one run are applied to another.
  return <Assignment key={run.session} run={run} bookmark={bookmark} assignment={assignment} />;
}

interface AssignmentProps {
  readonly run: RunViewModel;
  readonly bookmark: BookmarkViewModel;
  readonly assignment: HomeworkAssignment;
}

function RunAssignment(props: AssignmentProps) {
  const goals = useReachedGoals(props.assignment, props.bookmark.event);
  return <OpenAssignment {...props} progress={isOnCurrentBranchPath(props.run, props.bookmark) ? goals : OFF_BRANCH} />;
}

function LevelAssignment(props: AssignmentProps) {
  const { run, assignment } = props;
  const draft = useAssignmentCode(run, assignment.goals);
  const isReviewing = useIsReviewing(run);
  const code = isReviewing ? (run.submittedCode ?? '') : draft;
  const progress = usePassedLevels(assignment, code, isReviewing);
  return <OpenAssignment {...props} progress={progress} code={code} />;
}

const useIsReviewing = (run: RunViewModel): boolean => useItem('copy', run.id)?.purpose === 'graded';

interface OpenAssignmentProps extends AssignmentProps {
  readonly progress: ReachedGoals;
  /** The code that an assignment of levels judges and submits. */
  readonly code?: string;
}

function OpenAssignment(props: OpenAssignmentProps) {
  const { run, bookmark, assignment, progress, code } = props;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => focusLessonIfAllowed(heading.current), [run.session]);
  const goalError = findLevelGoalError(assignment.goals);
  const isPreview = useAssignmentDraft(({ previews }) => previews.includes(run.id));
  const isReviewing = useIsReviewing(run);
  const { event } = bookmark;
  useLayoutEffect(() => {
    // The steps ahead would show the outcome of an action, which the student is asked to work out.
    return setSequenceGuide({
      move: (to) => {
        // On a phone, the step's explanation takes the place of this panel.
        selectPhoneTab('log');
        return moveInSequence(typeof to !== 'string' && to.event === 0 ? { event, index: 0 } : to);
      },
      hidesStepsAhead: true,
    });
  }, [event]);
  return (
    <section className="kit-panel assignment" aria-labelledby="assignment-title" data-part="lesson">
      <header className="kit-panel-head assignment-head">
        <ClipboardList className="kit-icon" aria-hidden />
        <h2 id="assignment-title" ref={heading} tabIndex={-1}>
          {assignment.warmUp === true ? `Warm-up: ${bookmark.title}` : bookmark.title}
        </h2>
        <span className="assignment-progress">
          {countReachedGoals(progress)} of {pluralize(assignment.goals.length, 'goal')} reached
        </span>
        {!isPreview && !isReviewing && <EditAssignmentButton run={run} bookmark={bookmark} />}
        {code === undefined && (
          <IconButton
            icon={RotateCcw}
            label="Back to the start of the assignment"
            tooltip="Go back to the start. Your work is kept as a branch."
            variant="quiet"
            size="sm"
            onClick={() => void goToBookmark(bookmark)}
          />
        )}
        <IconButton
          icon={X}
          label="Close the assignment"
          tooltip="Close this panel. You can reopen it from Learn > Learning path."
          variant="quiet"
          size="sm"
          onClick={() => setAssignmentPanelOpen(false)}
        />
      </header>
      <TimeLeft />
      {isReviewing && <ReviewBar run={run} />}
      {isPreview && <PreviewBar />}
      {goalError === null ? (
        <AssignmentForm {...props} />
      ) : (
        <p className="assignment-body" role="alert">
          {goalError}
        </p>
      )}
    </section>
  );
}

function AssignmentForm(props: OpenAssignmentProps) {
  const { run, bookmark, assignment, progress, code } = props;
  const { values, change, commit } = useRunMetadataForm(run);
  const storageStatus = useStorageStatus();
  const [nameError, setNameError] = useState('');
  const isReviewing = useIsReviewing(run);
  const nodes = useRunState((s) => s.frame?.config.nodes ?? 1);
  const { question, hints } = assignmentProseInNotation(assignment, run.student, nodes);
  const { author, notes } = values;
  const { answerPoints = 0 } = assignment;
  const readOnly = run.readOnly || isReviewing;
  const { isOffBranch = false } = progress;
  const needsVariant = assignment.variants !== undefined && run.student === undefined && !isReviewing;
  // Grading derives the variants of an old assignment from its continuation, so the student continues first.
  const isOld = isOldRun({ run });
  const [asksForId, setAsksForId] = useState(needsVariant && run.acts === 0 && !isOld);
  if (asksForId && !isReviewing)
    return (
      <StudentIdForm title={bookmark.title} kind={assignment.studentIdKind} current={run.student} onCancel={() => setAsksForId(false)} />
    );
  const submit = async (event: SyntheticEvent): Promise<void> => {
    event.preventDefault();
    // A read-only tab cannot enter the name, and may not show the one that the other tab has stored.
    if (!run.readOnly && author.trim() === '') return setNameError('Enter your name. It is saved in the submission.');
    await commit();
    await downloadSubmission(bookmark, author, code);
  };
  return (
    <form className="assignment-form" onSubmit={(e) => void submit(e)}>
      <div className="assignment-body" tabIndex={0} role="group" aria-label="The assignment">
        <AttemptBar
          run={run}
          bookmark={bookmark}
          code={code}
          isReviewing={isReviewing}
          commit={commit}
          onChangeId={() => setAsksForId(true)}
        />
        {assignment.question !== '' && (
          <p className="assignment-question" dir="auto">
            {question}
          </p>
        )}
        {isOffBranch && <OffBranchWarning />}
        {code === undefined ? (
          <GoalChecklist {...props} />
        ) : (
          <LevelChecklist {...props} title={bookmark.title} code={code} isReviewing={isReviewing} />
        )}
        {!isReviewing && !isOffBranch && countReachedGoals(progress) === assignment.goals.length && (
          <FeatureSlot slot="PathItemEnd" kind="Assignment" name={bookmark.title} />
        )}
        {code === undefined && <AssignmentRules assignment={assignment} isReviewing={isReviewing} />}
        {!isReviewing && <Hints hints={hints} />}
        <TextArea
          label={isReviewing ? 'Student’s answer' : answerPoints > 0 ? `Your answer (${formatPoints(answerPoints)})` : 'Your answer'}
          rows={4}
          maxLength={20_000}
          dir="auto"
          readOnly={readOnly}
          value={notes}
          onBlur={commit}
          onChange={(e) => change({ notes: e.target.value })}
        />
      </div>
      {!isReviewing && !needsVariant && (
        <footer className="kit-field-row assignment-foot">
          <TextField
            label="Your name"
            maxLength={200}
            readOnly={readOnly}
            value={author}
            error={nameError}
            onBlur={commit}
            onChange={(e) => {
              setNameError('');
              change({ author: e.target.value });
            }}
          />
          <Button
            type="submit"
            variant="primary"
            icon={FileCheck}
            tooltip={`Saves your ${code === undefined ? 'best branch' : 'code'}, your answer and your name as one file`}
          >
            Save submission
          </Button>
          <p className="kit-sentence">
            Nothing is uploaded. Give the saved file to your teacher.
            {storageStatus !== 'stored' && ` ${STORAGE_WARNINGS[storageStatus]}`}
          </p>
        </footer>
      )}
    </form>
  );
}

function OffBranchWarning() {
  return (
    <>
      <Status className="assignment-warning">This branch forks before the start of the assignment, so it does not count.</Status>
      <PanelDetourButton />
    </>
  );
}

/** Says which actions and solvers the student may use. */
function AssignmentRules({ assignment, isReviewing }: { readonly assignment: HomeworkAssignment; readonly isReviewing: boolean }) {
  const { solversOff, solversUsed } = assignment;
  const isOld = useRunState(isOldRun);
  return (
    <>
      {assignment.allowed !== undefined && <p className="kit-sentence">{describeAllowed(assignment.allowed, currentMode())}</p>}
      {!isReviewing && !isOld && (
        <p className="kit-sentence">
          Click a node or a message to act on it. The Tools menu has the other actions. Then press Next or Play.
        </p>
      )}
      {solversUsed !== undefined ? (
        <p className="kit-sentence">The submission notes the use of {formatWordList(solversUsed.map((id) => SOLVER_NAMES[id]))}.</p>
      ) : (
        solversOff === true && <p className="kit-sentence">Solvers, such as the model checker, are turned off for this assignment.</p>
      )}
    </>
  );
}

/** Shows the status of each goal of an assignment. */
function GoalChecklist({ bookmark, assignment, progress }: OpenAssignmentProps) {
  const { goals, by } = assignment;
  const { reached, error, isOffBranch } = progress;
  const tip = useRunState((s) => s.run?.tipAt ?? 0);
  const words = useTerms();
  const showsPoints = assignment.points !== undefined || assignment.answerPoints !== undefined;
  const late = by !== null && tip > by;
  const goToGoal = (event: number): void => void seekToEvent(event + 1);
  const remaining = goals.length - countReachedGoals(progress);
  return (
    <section className="assignment-goals" aria-label="Goals">
      <h3>{goals.length === 1 ? 'Goal' : 'Goals'}</h3>
      <ul>
        {goals.map((goal, i) => {
          const { event = null, at } = reached[i] ?? {};
          return (
            <li key={i} className="kit-row assignment-goal" data-reached={event !== null || undefined}>
              {event === null ? <Flag className="kit-icon" aria-hidden /> : <Check className="kit-icon" aria-hidden />}
              <span>
                {describeGoal(goal, words)}
                <small>
                  {isOffBranch
                    ? 'Does not count on this branch'
                    : event !== null
                      ? 'Reached'
                      : late
                        ? 'Not reached in time'
                        : 'Not reached yet'}
                  {showsPoints && ` · ${formatPoints(pointsOfGoal(assignment, i))}`}
                </small>
              </span>
              {event !== null && (
                <Button size="sm" variant="quiet" tooltip="Go to the event that reached this goal" onClick={() => goToGoal(event)}>
                  {formatTime(at!)} ms
                </Button>
              )}
            </li>
          );
        })}
      </ul>
      <p className="kit-sentence">
        Synod checks the goals as you work. A goal counts as soon as it holds{goals.length > 1 ? ', in any order' : ''}, and does not have
        to hold at the end.
      </p>
      {by !== null && (
        <p className="kit-sentence" data-tone={late && remaining > 0 ? 'bad' : undefined}>
          {late && remaining > 0 ? 'Time is up on this branch. Go back to try again; your best branch counts. ' : ''}
          {describeTimeLimit(bookmark.at, by)}
        </p>
      )}
      {error !== '' && (
        <p className="kit-sentence" data-tone="bad">
          {error}
        </p>
      )}
      <Status skipInitial className="unseen">
        {remaining === 0 ? 'All goals are reached.' : `${goals.length - remaining} of ${goals.length} goals reached.`}
      </Status>
    </section>
  );
}

/** Reveals an assignment's hints one at a time. */
function Hints({ hints }: { readonly hints: readonly string[] }) {
  const [count, setCount] = useState(0);
  if (hints.length === 0) return null;
  const isLast = count === hints.length;
  return (
    <div className="kit-stack-tight assignment-hints">
      {hints.slice(0, count).map((hint, i) => (
        <p key={i} dir="auto">
          <b>Hint {i + 1}:</b> {hint}
        </p>
      ))}
      <Button size="sm" icon={Lightbulb} onClick={() => setCount(isLast ? 0 : count + 1)}>
        {isLast ? 'Hide the hints' : `Show hint ${count + 1} of ${hints.length}`}
      </Button>
      <Status skipInitial className="unseen">
        {hints[count - 1] ?? ''}
      </Status>
    </div>
  );
}
