// Playback speed controls. The scale is logarithmic from 1/100 to 100, with real time in the middle.
import { MAX_SPEED, MIN_SPEED, setSpeed } from '../../state/actions.ts';
import { useRunState } from '../../state/run-state.ts';
import { NoticeBoundary } from '../../kit/Panel.tsx';
import { Menu } from '../../kit/Menu.tsx';
import { formatSpeed, formatTimePerSecond } from '../../kit/format.ts';
import { lazyComponent } from '../../state/feature-registry.ts';

// The slider library is large, so the page is drawn before it loads.
const SpeedTrack = lazyComponent(async () => (await import('./SpeedTrack.tsx')).SpeedTrack);

/** Round speed values that the slider and the [ and ] keys snap to. */
export const PLAYBACK_SPEEDS = [0.01, 0.02, 0.03, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100] as const;

function nearestSpeedIndex(speed: number): number {
  const distance = (i: number): number => Math.abs(Math.log(PLAYBACK_SPEEDS[i]! / speed));
  return PLAYBACK_SPEEDS.reduce((best, _, i) => (distance(i) < distance(best) ? i : best), 0);
}

/** The next faster (1) or slower (-1) speed. */
export function nextSpeed(speed: number, direction: 1 | -1): number {
  const at = Math.min(PLAYBACK_SPEEDS.length - 1, Math.max(0, nearestSpeedIndex(speed) + direction));
  return Math.min(MAX_SPEED, Math.max(MIN_SPEED, PLAYBACK_SPEEDS[at]!));
}

export const describeSpeed = (speed: number): string => `One second of playback shows ${formatTimePerSecond(speed)} of simulated time.`;

/** Reports the actual speed when the machine cannot reach the selected one. */
const describeActualSpeed = (trueSpeed: number, speed: number): string =>
  `This device cannot keep up with ${formatSpeed(speed)}. The actual speed is ${formatSpeed(trueSpeed)}.`;

export function SpeedSlider() {
  const speed = useRunState((s) => s.speed);
  const trueSpeed = useRunState((s) => s.trueSpeed);
  return (
    <div className="speed">
      <span className="speed-label" id="speed-label">
        speed
      </span>
      <NoticeBoundary loading={<span className="speed-slider" />}>
        <SpeedTrack
          index={nearestSpeedIndex(speed)}
          maxIndex={PLAYBACK_SPEEDS.length - 1}
          valueText={`${formatSpeed(speed)}. ${describeSpeed(speed)}`}
          tooltip={`${trueSpeed === null ? describeSpeed(speed) : describeActualSpeed(trueSpeed, speed)} Press [ or ] to change the speed.`}
          onChange={(index) => void setSpeed(PLAYBACK_SPEEDS[index]!)}
        />
      </NoticeBoundary>
      <span className="speed-value mono" data-short={trueSpeed !== null || undefined}>
        {formatSpeed(trueSpeed ?? speed)}
      </span>
    </div>
  );
}

export function SpeedMenu() {
  const speed = useRunState((s) => s.speed);
  const trueSpeed = useRunState((s) => s.trueSpeed);
  const items = [
    { heading: trueSpeed === null ? 'Simulated time per second' : describeActualSpeed(trueSpeed, speed) },
    ...PLAYBACK_SPEEDS.map((s) => ({
      label: `${formatSpeed(s)} · ${formatTimePerSecond(s)}`,
      checked: nearestSpeedIndex(speed) === PLAYBACK_SPEEDS.indexOf(s),
      run: () => void setSpeed(s),
    })),
  ];
  return (
    <Menu items={items}>
      <button
        type="button"
        className="kit-button mono speed-button"
        data-look="plain"
        data-size="md"
        data-short={trueSpeed !== null || undefined}
        aria-label={`Speed ${formatSpeed(speed)}`}
      >
        {formatSpeed(trueSpeed ?? speed)}
      </button>
    </Menu>
  );
}
