// A lesson's tasks, in which the student acts on the cluster.
import { CircleCheck, Target } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { FittedText } from '../../../../ui/kit/FittedText.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState, isOldRun } from '../../../../ui/state/engine/run-state.ts';
import { watchRun } from '../../../../ui/state/engine/watch-run.ts';
import { taskWithinStopOf, type Lesson, type LessonTask } from '../model/lesson.ts';
import { completeLessonTurn, isOnOwnRun, useLesson } from '../state/player.ts';
import { InlineMarkdown } from './LessonProse.tsx';
import { CONTINUE_OLD_RUN } from '../../../../ui/state/runs/old-run.ts';
import { Button } from '../../../../ui/kit/Button.tsx';

/** A failed request counts as false, because the next change of the run causes another check. */
const checkGoal = (condition: string): Promise<boolean> =>
  engine.request('holds', { condition }).then(
    ({ holds }) => holds,
    () => false,
  );

/** Checks the goal of a stop's task whenever the playhead moves. The task stays done until the student leaves or reopens the stop. */
export function useIsTaskDone(lesson: Lesson, stop: number): boolean {
  const goal = useLesson(({ phase }) => (phase === 'opening' ? undefined : taskWithinStopOf(lesson.stops[stop]!)?.goal));
  const [doneStop, setDoneStop] = useState<number | null>(null);
  useEffect(() => {
    if (goal === undefined) return undefined;
    let isPending = true;
    const stopWatching = watchRun(() => {
      if (!isPending) return;
      void checkGoal(goal).then((holds) => {
        if (!holds || !isPending) return;
        isPending = false;
        setDoneStop(stop);
      });
    });
    return () => {
      isPending = false;
      stopWatching();
      setDoneStop(null);
    };
  }, [goal, stop]);
  return doneStop === stop;
}

export function LessonTaskLine({ task, isDone }: { readonly task: LessonTask; readonly isDone: boolean }) {
  return (
    <div className="lesson-task" data-done={isDone || undefined}>
      {isDone ? <CircleCheck className="kit-icon" aria-hidden /> : <Target className="kit-icon" aria-hidden />}
      <Status skipInitial>
        <b>{isDone ? 'Done. ' : 'Try it. '}</b>
        <InlineMarkdown source={isDone ? (task.done ?? '') : task.ask} />
      </Status>
    </div>
  );
}

interface TurnProps {
  readonly lesson: Lesson;
  readonly turn: LessonTask;
}

/** Shows a turn in the lesson's panel, and moves the lesson on when the student's own action reaches the goal. */
export function LessonTurnLine({ lesson, turn }: TurnProps) {
  const state = useLesson();
  const ownEvent = useRunState(({ frame }) => (isOnOwnRun(state) ? frame?.event : undefined));
  useEffect(() => {
    if (ownEvent === undefined) return;
    void checkGoal(turn.goal).then((holds) => (holds && useLesson.getState() === state ? completeLessonTurn(lesson) : undefined));
  }, [lesson, turn, state, ownEvent]);
  return (
    <div className="lesson-task" data-turn>
      <Target className="kit-icon" aria-hidden />
      <Status>
        <b>{'Your turn. '}</b>
        <InlineMarkdown source={turn.ask} />
      </Status>
    </div>
  );
}

export function LessonTurnCaption({ lesson, turn }: TurnProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  const isOld = useRunState(isOldRun);
  // This caption replaces the answer that had the focus.
  useEffect(() => void (document.activeElement === document.body && heading.current?.focus({ preventScroll: true })), []);
  return (
    <FittedText className="explanation-text">
      <h2 ref={heading} tabIndex={-1} lang={lesson.language}>
        <InlineMarkdown source={turn.ask} />
      </h2>
      <p>It is your turn. If you press Next instead, the lesson does it for you.</p>
      {isOld && (
        <Button size="sm" onClick={CONTINUE_OLD_RUN.run}>
          {CONTINUE_OLD_RUN.label}
        </Button>
      )}
    </FittedText>
  );
}
