// Always-visible lesson footer with a status hint and navigation buttons.
import { useEffect, useRef, useState } from 'react';
import { ArrowDown, ArrowLeft, ArrowRight, CornerUpLeft, FastForward } from 'lucide-react';
import type { Lesson } from '../model/lesson.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { focusIfFree } from './focus.ts';
import { showNext, useBelow } from './Next.tsx';
import { backToStop, goOn, isOther, openStop, skipAhead, useLesson, type LessonState } from './player.ts';
import { isAsking, NOTHING_YET } from './progress.ts';

const LASTS_MILLIS = 250;

export function Foot({ lesson }: { readonly lesson: Lesson }) {
  const { stop, phase, place, left } = useLesson();
  const progress = useChoices((c) => c.lessons[lesson.id]) ?? NOTHING_YET;
  const event = useRunState((s) => s.frame?.event ?? null);
  const from = left ?? place;
  const acted = useRunState(() => from !== null && isOther(from));
  const last = stop === lesson.stops.length - 1;
  const asking = isAsking(lesson, progress, stop);
  const below = useBelow((b) => b.below);
  const away = useLasting(phase === 'there' && event !== null && (place === null || place.event !== event || acted));
  const onward = useFocusOnceAnswered(stop, asking);
  const skip = useRef<HTMLButtonElement>(null);
  // The button that started playback is removed or disabled, so move focus to "Skip ahead".
  useEffect(() => {
    if (phase === 'running') focusIfFree(skip.current);
  }, [phase]);
  const back = (
    <Button
      icon={CornerUpLeft}
      tooltip={acted ? 'Replays the lesson up to this stop. The run with your actions stays in My runs.' : 'To the moment of this stop'}
      onClick={() => void backToStop(lesson)}
    >
      Back to the stop
    </Button>
  );
  return (
    <footer className="lesson-foot">
      {stop > 0 && phase === 'there' && (
        <IconButton icon={ArrowLeft} label="The stop before" onClick={() => void openStop(lesson, stop - 1)} />
      )}
      <Status className="lesson-note">{sayPhase(phase, away, acted, asking, below)}</Status>
      {phase === 'running' && (
        <Button ref={skip} icon={FastForward} onClick={() => void skipAhead(lesson)}>
          Skip ahead
        </Button>
      )}
      {(away || phase === 'strayed') && back}
      {phase === 'there' && !away && asking && below && (
        <Button look="primary" icon={ArrowDown} onClick={showNext}>
          Predict
        </Button>
      )}
      {phase === 'strayed' && !acted && (
        <Button look="primary" icon={ArrowRight} onClick={() => void goOn(lesson)}>
          Go on
        </Button>
      )}
      {phase === 'there' && !asking && !(last && progress.done) && (
        <Button ref={onward} look="primary" icon={ArrowRight} onClick={() => void goOn(lesson)}>
          {last ? 'Finish' : 'Go on'}
        </Button>
      )}
    </footer>
  );
}

/** Delays a change to true. The frame and the lesson position update separately, so brief mismatches are ignored. */
function useLasting(now: boolean): boolean {
  const [lasts, setLasts] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLasts(now), now ? LASTS_MILLIS : 0);
    return () => clearTimeout(timer);
  }, [now]);
  return now && lasts;
}

/** Moves focus to the continue button once the question is answered. */
function useFocusOnceAnswered(stop: number, asking: boolean) {
  const onward = useRef<HTMLButtonElement>(null);
  const before = useRef({ stop, asking });
  useEffect(() => {
    if (before.current.stop === stop && before.current.asking && !asking) focusIfFree(onward.current);
    before.current = { stop, asking };
  }, [stop, asking]);
  return onward;
}

function sayPhase(phase: LessonState['phase'], away: boolean, acted: boolean, asking: boolean, below: boolean): string {
  if (phase === 'running') return 'Watch the cluster: the lesson goes on when it has happened.';
  if (phase === 'strayed') return acted ? 'You acted on the way: this run is your own now.' : 'Stopped on the way to the next stop.';
  if (phase === 'opening') return '';
  if (away)
    return acted
      ? 'This run is your own now. The lesson waits at its stop.'
      : 'You are looking at another moment. The lesson waits at its stop.';
  if (asking) return below ? 'Read, then predict what happens next.' : 'Predict first: choose an option.';
  return 'Look around, or try something. The lesson waits.';
}
