// Playback speed controls. The scale is logarithmic from 1/100 to 100, with real time in the middle.
import { Slider } from 'radix-ui';
import { nearestSpeedIndex, PLAYBACK_SPEEDS, setSpeed } from '../../state/actions.ts';
import { useRunState } from '../../state/run-state.ts';
import { Tooltip } from '../../kit/Tooltip.tsx';
import { Button } from '../../kit/Button.tsx';
import { Menu } from '../../kit/Menu.tsx';
import { formatSpeed, formatTimePerSecond } from '../../kit/format.ts';
import '../../kit/slider.css';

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
      <Tooltip
        text={`${trueSpeed === null ? describeSpeed(speed) : describeActualSpeed(trueSpeed, speed)} Press [ or ] to change the speed.`}
      >
        <Slider.Root
          className="kit-slider-root speed-slider"
          max={PLAYBACK_SPEEDS.length - 1}
          value={[nearestSpeedIndex(speed)]}
          onValueChange={([index]) => void setSpeed(PLAYBACK_SPEEDS[index!]!)}
        >
          <Slider.Track className="kit-slider-track">
            <Slider.Range className="kit-slider-range" />
          </Slider.Track>
          <Slider.Thumb
            className="kit-slider-thumb"
            aria-labelledby="speed-label"
            aria-valuetext={`${formatSpeed(speed)}. ${describeSpeed(speed)}`}
          />
        </Slider.Root>
      </Tooltip>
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
      <Button className="mono speed-button" data-short={trueSpeed !== null || undefined} aria-label={`Speed ${formatSpeed(speed)}`}>
        {formatSpeed(trueSpeed ?? speed)}
      </Button>
    </Menu>
  );
}
