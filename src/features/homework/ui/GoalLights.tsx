// Shows the status of each goal, refreshed when the run changes. A goal stays reached while the branch contains the event that reached it.
import { useEffect, useState } from 'react';
import { Circle, CircleCheck } from 'lucide-react';
import { formatTime } from '../../../base/units.ts';
import type { Assignment } from '../../../core/scenario/assignment.ts';
import type { ReachedGoal } from '../../../core/scenario/goal-watch.ts';
import { seek, sentenceOf } from '../../../ui/state/actions.ts';
import { engine, EngineLost } from '../../../ui/state/engine.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { useTerms } from '../../../ui/kit/InTerms.tsx';
import { goalInWords } from './goal-words.ts';

interface GoalLightsProps {
  readonly assignment: Assignment;
  /** Number of events before the student's work starts. */
  readonly from: number;
}

export function GoalLights({ assignment, from }: GoalLightsProps) {
  const { goals, by } = assignment;
  const { reached, refusal } = useReached(assignment, from);
  const tip = useRunState((s) => s.run?.tipAt ?? 0);
  const late = by !== null && tip > by;
  const open = goals.filter((_, i) => (reached[i]?.event ?? null) === null).length;
  return (
    <section className="task-goals" aria-label="Goals">
      <h3>{goals.length === 1 ? 'Goal' : 'Goals'}</h3>
      <ul>
        {goals.map((goal, i) => (
          <GoalLight key={i} goal={goal} reached={reached[i] ?? null} />
        ))}
      </ul>
      {by !== null && (
        <p className="kit-sentence" data-tone={late && open > 0 ? 'bad' : undefined}>
          {late && open > 0 ? 'The time is over: go back and try again. ' : ''}Time limit: {formatTime(by).replace(/\.000$/, '')} ms on the
          run’s clock.
        </p>
      )}
      {refusal !== '' && (
        <p className="kit-sentence" data-tone="bad">
          {refusal}
        </p>
      )}
      <Status later className="unseen">
        {open === 0 ? 'All goals are reached.' : `${goals.length - open} of ${goals.length} goals reached.`}
      </Status>
    </section>
  );
}

function GoalLight({ goal, reached }: { readonly goal: string; readonly reached: ReachedGoal | null }) {
  const says = goalInWords(goal, useTerms());
  const event = reached?.event ?? null;
  return (
    <li className="task-goal" data-reached={event !== null || undefined}>
      {event === null ? <Circle className="kit-icon" aria-hidden /> : <CircleCheck className="kit-icon" aria-hidden />}
      <span>
        {says}
        <span className="unseen">{event === null ? ' (not reached)' : ' (reached)'}</span>
      </span>
      {event !== null && (
        <Button size="sm" look="quiet" tooltip="Show the moment" onClick={() => void seek(event + 1)}>
          {formatTime(reached!.at!)} ms
        </Button>
      )}
    </li>
  );
}

const ASK_EVERY_MILLIS = 300;

function useReached({ goals, by }: Assignment, from: number): { readonly reached: readonly ReachedGoal[]; readonly refusal: string } {
  const [state, setState] = useState<{ readonly reached: readonly ReachedGoal[]; readonly refusal: string }>({ reached: [], refusal: '' });
  const asked = JSON.stringify([goals, by, from]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | null = null;
    let ended = false;
    const [wanted, until, first] = JSON.parse(asked) as [string[], number | null, number];
    const ask = (): void => {
      timer = null;
      engine.request('goals', { goals: wanted, by: until, from: first }).then(
        (reply) => !ended && setState({ reached: reply.goals, refusal: '' }),
        (error: unknown) => !ended && !(error instanceof EngineLost) && setState({ reached: [], refusal: sentenceOf(error) }),
      );
    };
    ask();
    const stop = useRunState.subscribe((now, before) => {
      if (now.run !== before.run || now.frame?.event !== before.frame?.event) timer ??= setTimeout(ask, ASK_EVERY_MILLIS);
    });
    return () => {
      ended = true;
      stop();
      if (timer !== null) clearTimeout(timer);
    };
  }, [asked]);
  return state;
}
