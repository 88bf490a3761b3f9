// The speed, Back, Play and Next. The guided view and All panels share these controls.
import type { KeyboardEvent, ReactNode } from 'react';
import { Button } from '../../kit/Button.tsx';
import { isRunReady } from '../../state/controls/commands.ts';
import { useCurrentBookmark } from '../../state/lecture/open-question.ts';
import { togglePlay } from '../../state/playback/playback.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useSequenceGuide } from '../../state/playback/sequence-guide.ts';
import { showStep, useStepPlayback } from '../../state/playback/step-playback.ts';
import { SpeedControl } from './SpeedControls.tsx';
import './playback-controls.css';

interface PlaybackControlsProps {
  readonly hasPrevious: boolean;
  readonly hasNext: boolean;
  /** Further buttons, after Next. */
  readonly children?: ReactNode;
}

export function PlaybackControls({ hasPrevious, hasNext, children }: PlaybackControlsProps): ReactNode {
  // The first frame arrives just before the start is complete. A press in between waits for it.
  const ready = useRunState((s) => isRunReady(s) || (s.engine === 'starting' && s.frame !== null));
  const playing = useRunState((s) => s.playing);
  const nextLabel = useSequenceGuide(({ guide }) => guide?.nextLabel ?? 'Next');
  const hasArrowKeys = useStepPlayback((s) => s.hasControls);
  const isAsking = useCurrentBookmark()?.isOpen === true;
  return (
    <div className="step-buttons" data-watchable role="group" aria-label="Playback" onKeyDown={ignoreHeldEnter}>
      <SpeedControl />
      <Button
        // A screen reader takes the arrow keys for itself, but passes on access keys. Orca also takes Alt+Shift with B and P.
        accessKey="z"
        keys={hasArrowKeys ? 'back' : undefined}
        disabled={!ready}
        aria-disabled={!hasPrevious || undefined}
        onClick={() => void showStep('previous')}
      >
        Back
      </Button>
      <Button className="step-play" keys="play" aria-label={playing ? 'Pause' : 'Play'} disabled={!ready} onClick={() => void togglePlay()}>
        {playing ? 'Pause' : 'Play'}
      </Button>
      <Button
        className="step-next"
        variant="primary"
        accessKey="n"
        keys={hasArrowKeys ? 'event' : undefined}
        disabled={!ready}
        aria-disabled={(!hasNext && !isAsking) || undefined}
        onClick={() => void showStep('next')}
      >
        {isAsking ? 'Reveal' : nextLabel}
      </Button>
      {children}
    </div>
  );
}

/** Every click is queued, and a held Enter key would click faster than a slow engine replies. */
function ignoreHeldEnter(event: KeyboardEvent): void {
  if (event.key === 'Enter' && event.repeat) event.preventDefault();
}
