// The speed control. Its scale starts with the automatic speeds, and continues with fixed speeds from 1/100 to 100.
import { Slider } from 'radix-ui';
import type { ReactNode } from 'react';
import { formatSpeed, formatTimePerSecond } from '../../kit/format.ts';
import { Tooltip } from '../../kit/Tooltip.tsx';
import { useRunState } from '../../state/run-state.ts';
import { chooseSpeed, formatSpeedChoice, listSpeedChoices, nearestSpeedChoice, type SpeedChoice } from '../../state/speed.ts';
import '../../kit/slider.css';

export const describeSpeed = (speed: number): string => `One second of playback shows ${formatTimePerSecond(speed)} of simulated time.`;

const describeChoice = ({ speed, tempo }: SpeedChoice): string =>
  tempo === null ? describeSpeed(speed) : 'The clock slows down at each step, and hurries through quiet time.';

/** `isCompact` shows a list instead of the slider. It is not a menu, because a menu pauses the clock. */
export function SpeedControl({ isCompact }: { readonly isCompact: boolean }): ReactNode {
  const choices = useRunState(listSpeedChoices);
  const nearest = useRunState(nearestSpeedChoice);
  const speed = useRunState((s) => s.speed);
  const trueSpeed = useRunState((s) => s.trueSpeed);
  const choice = { ...nearest, speed };
  const description =
    trueSpeed === null
      ? describeChoice(choice)
      : `This device cannot keep up with ${formatSpeed(speed)}. The actual speed is ${formatSpeed(trueSpeed)}.`;
  const value = (
    <span className="speed-value" data-short={trueSpeed !== null || undefined} aria-hidden>
      {trueSpeed === null ? formatSpeedChoice(choice) : formatSpeed(trueSpeed)}
    </span>
  );
  if (isCompact)
    return (
      <div className="speed-list">
        {value}
        <select
          aria-label="Speed"
          title={description}
          value={choices.indexOf(nearest)}
          onChange={({ target }) => void chooseSpeed(choices[Number(target.value)]!)}
        >
          {choices.map((option, index) => (
            <option key={index} value={index}>{`Speed: ${formatSpeedChoice(option)}`}</option>
          ))}
        </select>
      </div>
    );
  return (
    <div className="speed">
      <span className="speed-label" aria-hidden>
        speed
      </span>
      <Tooltip text={`${description} Press [ or ] to change the speed.`}>
        <Slider.Root
          className="kit-slider-root speed-slider"
          max={choices.length - 1}
          value={[choices.indexOf(nearest)]}
          onValueChange={([index]) => void chooseSpeed(choices[index!]!)}
        >
          <Slider.Track className="kit-slider-track">
            <Slider.Range className="kit-slider-range" />
          </Slider.Track>
          <Slider.Thumb className="kit-slider-thumb" aria-label="Speed" aria-valuetext={`${formatSpeedChoice(choice)}. ${description}`} />
        </Slider.Root>
      </Tooltip>
      {value}
    </div>
  );
}
