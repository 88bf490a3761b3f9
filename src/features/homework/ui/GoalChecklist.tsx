// Shows the status of each goal of an assignment.
import { Check, Flag } from 'lucide-react';
import { formatTime } from '../../../base/units.ts';
import { pointsOfGoal, type HomeworkAssignment } from '../../../core/scenario/assignment.ts';
import type { GoalProgress } from '../../../core/scenario/goal-tracker.ts';
import { seekToEvent } from '../../../ui/state/actions.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { describeGoal, formatPoints } from './describe-goal.ts';
import { countReachedGoals, type ReachedGoals } from './use-reached-goals.ts';
import { useProtocolTexts } from '../../../ui/state/protocol-texts.ts';

interface GoalChecklistProps {
  readonly assignment: HomeworkAssignment;
  readonly progress: ReachedGoals;
}

export function GoalChecklist({ assignment, progress }: GoalChecklistProps) {
  const { goals, by } = assignment;
  const { reached, error } = progress;
  const tip = useRunState((s) => s.run?.tipAt ?? 0);
  const showsPoints = assignment.points !== undefined || assignment.answerPoints !== undefined;
  const late = by !== null && tip > by;
  const remaining = goals.length - countReachedGoals(progress);
  return (
    <section className="task-goals" aria-label="Goals">
      <h3>{goals.length === 1 ? 'Goal' : 'Goals'}</h3>
      <ul>
        {goals.map((goal, i) => (
          <GoalItem key={i} goal={goal} points={showsPoints ? pointsOfGoal(assignment, i) : null} reached={reached[i] ?? null} />
        ))}
      </ul>
      <p className="kit-sentence">
        Synod checks the goals as you work. A goal counts as soon as it holds{goals.length > 1 ? ', in any order' : ''}, and does not have
        to hold at the end.
      </p>
      {by !== null && (
        <p className="kit-sentence" data-tone={late && remaining > 0 ? 'bad' : undefined}>
          {late && remaining > 0 ? 'Time is up. Go back and try again. ' : ''}Time limit: {formatTime(by).replace(/\.000$/, '')} ms of
          simulated time.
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

interface GoalItemProps {
  readonly goal: string;
  readonly points: number | null;
  readonly reached: GoalProgress | null;
}

function GoalItem({ goal, points, reached }: GoalItemProps) {
  const description = describeGoal(goal, useProtocolTexts());
  const event = reached?.event ?? null;
  return (
    <li className="kit-row task-goal" data-reached={event !== null || undefined}>
      {event === null ? <Flag className="kit-icon" aria-hidden /> : <Check className="kit-icon" aria-hidden />}
      <span>
        {description}
        <small>
          {event === null ? 'Not reached yet' : 'Reached'}
          {points !== null && ` · ${formatPoints(points)}`}
        </small>
      </span>
      {event !== null && (
        <Button size="sm" variant="quiet" tooltip="Go to the event that reached this goal" onClick={() => void seekToEvent(event + 1)}>
          {formatTime(reached!.at!)} ms
        </Button>
      )}
    </li>
  );
}
