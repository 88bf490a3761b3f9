// The levels of an assignment in the student's panel, with the way into the editor and the code of a saved submission.
import { Check, Code, Flag } from 'lucide-react';
import { pluralize } from '../../../../base/index.ts';
import { pointsOfGoal, type HomeworkAssignment } from '../../../../core/scenario/assignment.ts';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { formatPoints } from '../model/describe-goal.ts';
import { findLevelOfGoal } from '../model/level-goals.ts';
import { editAssignmentCode, replaceAssignmentCode } from '../state/assignment-code.ts';
import { countReachedGoals, type ReachedGoals } from './reached-goals.ts';

interface LevelChecklistProps {
  readonly run: RunViewModel;
  readonly title: string;
  readonly assignment: HomeworkAssignment;
  readonly progress: ReachedGoals;
  readonly code: string;
  readonly isReviewing: boolean;
}

export function LevelChecklist({ run, title, assignment, progress, code, isReviewing }: LevelChecklistProps) {
  const { goals } = assignment;
  const { submittedCode } = run;
  const summary =
    progress.reached.length === 0 ? 'Checking the code…' : `${countReachedGoals(progress)} of ${pluralize(goals.length, 'level')} passed.`;
  return (
    <>
      {!isReviewing && (
        <div className="kit-row-wrap">
          <Button variant="primary" icon={Code} onClick={() => void editAssignmentCode(run, title, goals)}>
            Edit your code
          </Button>
        </div>
      )}
      <section className="assignment-goals" aria-label="Levels">
        <h3>{goals.length === 1 ? 'Level' : 'Levels'}</h3>
        <ul>
          {goals.map((goal, i) => {
            const result = progress.reached[i]?.level;
            return (
              <li key={i} className="kit-row assignment-goal" data-reached={result?.passed === true || undefined}>
                {result?.passed === true ? <Check className="kit-icon" aria-hidden /> : <Flag className="kit-icon" aria-hidden />}
                <span>
                  {findLevelOfGoal(goal)?.title}
                  <small>
                    {result && (result.passed ? 'Passed · ' : 'Not passed · ')}
                    {formatPoints(pointsOfGoal(assignment, i))}
                  </small>
                  {result?.passed === false && <small>{result.message}</small>}
                </span>
              </li>
            );
          })}
        </ul>
        <Status className="kit-sentence">{progress.error || summary}</Status>
      </section>
      {submittedCode !== undefined && submittedCode !== code && (
        <p className="assignment-warning">
          These results are for your draft, which differs from the saved submission. To hand in the draft, save the submission again.{' '}
          <Button size="sm" onClick={() => replaceAssignmentCode(goals, submittedCode)}>
            Continue from the submitted code
          </Button>
        </p>
      )}
      {submittedCode !== undefined && (
        <details className="assignment-code" open={isReviewing}>
          <summary>Submitted code</summary>
          <pre>{submittedCode}</pre>
        </details>
      )}
    </>
  );
}
