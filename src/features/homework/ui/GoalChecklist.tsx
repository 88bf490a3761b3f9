// Shows the status of each goal, refreshed when the run changes. A goal stays reached while the branch contains the event that reached it.
import { useEffect, useState } from 'react';
import { Check, Flag } from 'lucide-react';
import { formatTime } from '../../../base/units.ts';
import { pointsOfGoal, type HomeworkAssignment } from '../../../core/scenario/assignment.ts';
import type { GoalProgress } from '../../../core/scenario/goal-tracker.ts';
import { seekToEvent, errorMessageOf } from '../../../ui/state/actions.ts';
import { engine, EngineLostError } from '../../../ui/state/engine-client.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { describeGoal, formatPoints } from './describe-goal.ts';
import { makeThrottle } from '../../../ui/state/throttle.ts';
import { useProtocolTexts } from '../../../ui/state/protocol-texts.ts';

interface GoalChecklistProps {
  readonly assignment: HomeworkAssignment;
  /** Number of events before the student's work starts. */
  readonly from: number;
}

export function GoalChecklist({ assignment, from }: GoalChecklistProps) {
  const { goals, by } = assignment;
  const { reached, error } = useReachedGoals(assignment, from);
  const tip = useRunState((s) => s.run?.tipAt ?? 0);
  const showsPoints = assignment.points !== undefined || assignment.answerPoints !== undefined;
  const late = by !== null && tip > by;
  const remaining = goals.filter((_, i) => (reached[i]?.event ?? null) === null).length;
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

const REFRESH_INTERVAL_MS = 300;

interface ReachedGoals {
  readonly reached: readonly GoalProgress[];
  readonly error: string;
}

function useReachedGoals({ goals, by }: HomeworkAssignment, from: number): ReachedGoals {
  const [state, setState] = useState<ReachedGoals>({ reached: [], error: '' });
  const queryKey = JSON.stringify([goals, by, from]);
  useEffect(() => {
    let ended = false;
    const [goalList, until, first] = JSON.parse(queryKey) as [string[], number | null, number];
    const refresh = (): void => {
      engine.request('goals', { goals: goalList, by: until, from: first }).then(
        (reply) => !ended && setState({ reached: reply.goals, error: '' }),
        (cause: unknown) => !ended && !(cause instanceof EngineLostError) && setState({ reached: [], error: errorMessageOf(cause) }),
      );
    };
    refresh();
    const throttle = makeThrottle(refresh, REFRESH_INTERVAL_MS);
    const stop = useRunState.subscribe((now, before) => {
      if (now.run !== before.run || now.frame?.event !== before.frame?.event) throttle.schedule();
    });
    return () => {
      ended = true;
      stop();
      throttle.cancel();
    };
  }, [queryKey]);
  return state;
}
