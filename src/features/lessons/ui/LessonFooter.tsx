// Always-visible lesson footer with a status hint and navigation buttons.
import { useEffect, useRef, useState } from 'react';
import { ArrowDown, ArrowLeft, ArrowRight, CornerUpLeft, FastForward } from 'lucide-react';
import type { Lesson } from '../model/lesson.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { focusLessonIfAllowed } from '../../../ui/kit/guide-focus.ts';
import { scrollToNextStep, useNextStepOffscreen } from './LessonNextStep.tsx';
import {
  returnToLessonStop,
  advanceLesson,
  hasRunChangedSince,
  openLessonStop,
  skipToNextLessonStop,
  useLesson,
  type LessonState,
} from '../state/player.ts';
import { isAwaitingAnswer, EMPTY_LESSON_PROGRESS } from '../state/progress.ts';

const MISMATCH_DELAY_MS = 250;

export function LessonFooter({ lesson }: { readonly lesson: Lesson }) {
  const { stop, phase, place, left } = useLesson();
  const progress = useUiState((c) => c.lessons[lesson.id]) ?? EMPTY_LESSON_PROGRESS;
  const event = useRunState((s) => s.frame?.event ?? null);
  const from = left ?? place;
  const acted = useRunState(() => from !== null && hasRunChangedSince(from));
  const last = stop === lesson.stops.length - 1;
  const asking = isAwaitingAnswer(lesson, progress, stop);
  const below = useNextStepOffscreen((b) => b.offscreen);
  const isOffStop = useDelayedFlag(phase === 'there' && event !== null && (place === null || place.event !== event || acted));
  const continueButton = useFocusOnceAnswered(stop, asking);
  const skip = useRef<HTMLButtonElement>(null);
  // The button that started playback is removed or disabled, so move focus to "Skip ahead".
  useEffect(() => {
    if (phase === 'running') focusLessonIfAllowed(skip.current);
  }, [phase]);
  return (
    <footer className="kit-row lesson-foot">
      {stop > 0 && phase === 'there' && (
        <IconButton icon={ArrowLeft} label="Previous step" onClick={() => void openLessonStop(lesson, stop - 1)} />
      )}
      <Status className="lesson-note">{describePhase(phase, isOffStop, acted, asking, below)}</Status>
      {phase === 'running' && (
        <Button ref={skip} icon={FastForward} onClick={() => void skipToNextLessonStop(lesson)}>
          Skip ahead
        </Button>
      )}
      {(isOffStop || phase === 'strayed') && (
        <Button
          icon={CornerUpLeft}
          tooltip={acted ? 'Replays the lesson up to this step. Your changed run stays in My runs.' : 'Returns to the time of this step'}
          onClick={() => void returnToLessonStop(lesson)}
        >
          Back to the step
        </Button>
      )}
      {phase === 'there' && !isOffStop && asking && below && (
        <Button variant="primary" icon={ArrowDown} onClick={scrollToNextStep}>
          Go to question
        </Button>
      )}
      {phase === 'strayed' && !acted && (
        <Button variant="primary" icon={ArrowRight} onClick={() => void advanceLesson(lesson)}>
          Continue
        </Button>
      )}
      {phase === 'there' && !asking && !(last && progress.done) && (
        <Button ref={continueButton} variant="primary" icon={ArrowRight} onClick={() => void advanceLesson(lesson)}>
          {last ? 'Finish' : 'Continue'}
        </Button>
      )}
    </footer>
  );
}

/** Turns true only after a delay. The view data and the lesson position update separately, so brief mismatches are ignored. */
function useDelayedFlag(now: boolean): boolean {
  const [settled, setSettled] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(now), now ? MISMATCH_DELAY_MS : 0);
    return () => clearTimeout(timer);
  }, [now]);
  return now && settled;
}

/** Moves focus to the continue button once the question is answered. */
function useFocusOnceAnswered(stop: number, asking: boolean) {
  const continueButton = useRef<HTMLButtonElement>(null);
  const before = useRef({ stop, asking });
  useEffect(() => {
    if (before.current.stop === stop && before.current.asking && !asking) focusLessonIfAllowed(continueButton.current);
    before.current = { stop, asking };
  }, [stop, asking]);
  return continueButton;
}

function describePhase(phase: LessonState['phase'], isOffStop: boolean, acted: boolean, asking: boolean, below: boolean): string {
  if (phase === 'running') return 'Watch the cluster. The lesson continues at the next step.';
  if (phase === 'strayed') return acted ? 'You changed the run during playback.' : 'Paused before the next step.';
  if (phase === 'opening') return '';
  if (isOffStop) return acted ? 'You changed the run, so it may not match the text.' : 'You are viewing a different point in the run.';
  if (asking) return below ? 'Read the text, then answer the question.' : 'Choose an answer.';
  return 'Explore the cluster, or continue when you are ready.';
}
