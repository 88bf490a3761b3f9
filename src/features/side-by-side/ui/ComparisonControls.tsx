// Back, Next, the jumps to the first difference and to the end, and the position.
import { SkipBack, SkipForward } from 'lucide-react';
import { Slider } from 'radix-ui';
import { useEffect, type ReactNode } from 'react';
import type { ComparisonFrame } from '../../../core/compare/comparison.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { goToStop, type StopTarget } from '../state/comparison-player.ts';
import { describePosition } from './describe-position.ts';
import '../../../ui/kit/slider.css';
import '../../../ui/panels/transport/playback-controls.css';

/** The keys of the guided view, and those of a presentation remote. */
const TARGETS_BY_KEY: Readonly<Partial<Record<string, StopTarget>>> = {
  ArrowRight: 'next',
  PageDown: 'next',
  ArrowLeft: 'previous',
  PageUp: 'previous',
  Home: 'parting',
  End: 'last',
};

/** These keep the keys for themselves: a menu, the choice of the view, a caption that scrolls, and a dialog above the comparison. */
const KEEPS_KEYS = '[role=menu], [role=radio], .fitted-text[tabindex], [role=dialog]:not([data-width=page])';

/** Listens on the window, because the projector's key presses arrive at the body. It captures, so that the slider does not also move. */
function listenForKeys(): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const target = TARGETS_BY_KEY[event.key];
    if (target === undefined || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (event.target instanceof Element && event.target.closest(KEEPS_KEYS) !== null) return;
    event.preventDefault();
    void goToStop(target);
  };
  window.addEventListener('keydown', onKeyDown, true);
  return () => window.removeEventListener('keydown', onKeyDown, true);
}

/** `children` stand before Back. */
export function ComparisonControls({ frame, children }: { readonly frame: ComparisonFrame; readonly children: ReactNode }) {
  useEffect(listenForKeys, []);
  const { stop, lastStop, isFirst } = frame;
  const [step, time] = describePosition(frame);
  const isLast = stop === lastStop;
  return (
    <>
      <div className="step-buttons" data-watchable role="group" aria-label="Playback">
        {children}
        <Button accessKey="z" keys="back" aria-disabled={isFirst || undefined} onClick={() => void goToStop('previous')}>
          Back
        </Button>
        <Button
          className="step-next"
          variant="primary"
          accessKey="n"
          keys="event"
          aria-disabled={isLast || undefined}
          onClick={() => void goToStop('next')}
        >
          Next
        </Button>
      </div>
      <div className="comparison-track">
        {frame.everDiffers && <JumpButton icon={SkipBack} keys="start" label="First difference" target="parting" isCurrent={stop === 0} />}
        {lastStop > 0 && <StopSlider frame={frame} />}
        <JumpButton icon={SkipForward} keys="tip" label="End" target="last" isCurrent={isLast} />
        <p className="comparison-position">
          <span>{step}</span> <span>{time}</span>
        </p>
        <p className="comparison-key" aria-hidden>
          differs
        </p>
      </div>
    </>
  );
}

interface JumpButtonProps {
  readonly icon: typeof SkipBack;
  readonly keys: 'start' | 'tip';
  readonly label: string;
  readonly target: StopTarget;
  readonly isCurrent: boolean;
}

const JumpButton = ({ label, target, isCurrent, ...props }: JumpButtonProps) => (
  <Button
    {...props}
    variant="quiet"
    size="sm"
    aria-label={label}
    aria-disabled={isCurrent || undefined}
    onClick={() => void goToStop(target)}
  >
    <span>{label}</span>
  </Button>
);

/** The track begins at the first difference. */
function StopSlider({ frame }: { readonly frame: ComparisonFrame }) {
  const stop = Math.max(0, frame.stop);
  return (
    <Slider.Root className="kit-slider-root" max={frame.lastStop} value={[stop]} onValueChange={([value]) => void goToStop(value!)}>
      <Slider.Track className="kit-slider-track">
        <Slider.Range className="kit-slider-range" />
      </Slider.Track>
      <Slider.Thumb
        className="kit-slider-thumb"
        style={{ '--fraction': stop / frame.lastStop }}
        aria-label="Position"
        aria-valuetext={describePosition(frame).join(', ')}
      />
    </Slider.Root>
  );
}
