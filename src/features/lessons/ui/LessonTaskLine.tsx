// A hands-on task in a lesson. Its goal is checked whenever the playhead moves.
import { useEffect, useState } from 'react';
import { CircleCheck, Target } from 'lucide-react';
import type { LessonTask } from '../model/lesson.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { InlineMarkdown } from './LessonProse.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { makeThrottle } from '../../../ui/state/throttle.ts';

const CHECK_INTERVAL_MS = 400;

export function LessonTaskLine({ task }: { readonly task: LessonTask }) {
  const done = useGoalAchieved(task.goal);
  return (
    <div className="lesson-task" data-done={done || undefined}>
      {done ? <CircleCheck className="kit-icon" aria-hidden /> : <Target className="kit-icon" aria-hidden />}
      <Status skipInitial>
        <b>{done ? 'Done. ' : 'To try. '}</b>
        <InlineMarkdown source={done ? task.done : task.ask} />
      </Status>
    </div>
  );
}

/** Returns true if the lesson task's goal condition has been met at any time since the component mounted. */
function useGoalAchieved(goal: string): boolean {
  const [held, setHeld] = useState(false);
  useEffect(() => {
    if (held) return undefined;
    const check = makeThrottle(() => {
      engine.request('holds', { condition: goal }).then(
        (reply) => reply.holds && setHeld(true),
        // Ignore a failed goal check; the next change of the run state triggers another check.
        () => undefined,
      );
    }, CHECK_INTERVAL_MS);
    const stop = useRunState.subscribe((now, before) => {
      if (now.frame?.event !== before.frame?.event) check.schedule();
    });
    return () => {
      stop();
      check.cancel();
    };
  }, [goal, held]);
  return held;
}
