// The speed menu: the automatic speeds, and fixed speeds from 1/100 to 100.
import type { ReactNode } from 'react';
import { ChevronDown } from 'lucide-react';
import { formatSpeed, formatTimePerSecond } from '../../kit/format.ts';
import { Button } from '../../kit/Button.tsx';
import { Menu, type MenuItem } from '../../kit/Menu.tsx';
import { useRunState } from '../../state/engine/run-state.ts';
import { chooseSpeed, formatSpeedChoice, SPEED_CHOICES, nearestSpeedChoice, type SpeedChoice } from '../../state/playback/speed.ts';

const describeSpeed = (speed: number): string => `One second of playback shows ${formatTimePerSecond(speed)} of simulated time.`;

const describeChoice = ({ speed, tempo }: SpeedChoice): string =>
  tempo === null ? describeSpeed(speed) : 'The clock slows down at each step, and hurries through quiet time.';

/** While the speed is automatic, the fixed speeds are behind More. */
function listSpeedItems(selected: SpeedChoice): MenuItem[] {
  const toItem = (choice: SpeedChoice): MenuItem => ({
    label: formatSpeedChoice(choice),
    checked: choice === selected,
    run: () => chooseSpeed(choice),
  });
  if (selected.tempo === null) return SPEED_CHOICES.map(toItem);
  const fixed = SPEED_CHOICES.filter(({ tempo }) => tempo === null);
  return [...SPEED_CHOICES.filter(({ tempo }) => tempo !== null).map(toItem), { more: fixed.map(toItem) }];
}

export function SpeedControl(): ReactNode {
  const nearest = useRunState(nearestSpeedChoice);
  const speed = useRunState((s) => s.speed);
  const trueSpeed = useRunState((s) => s.trueSpeed);
  const choice = { ...nearest, speed };
  const description = trueSpeed === null ? describeChoice(choice) : `This device cannot keep up with ${formatSpeed(speed)}.`;
  return (
    <Menu items={listSpeedItems(nearest)} align="end">
      <Button
        className="speed"
        variant="quiet"
        aria-label={`${formatSpeedChoice(choice)} speed`}
        title={`${description} Press [ or ] to change the speed.`}
      >
        <span className="speed-value" data-short={trueSpeed !== null || undefined}>
          {trueSpeed === null ? formatSpeedChoice(choice) : formatSpeed(trueSpeed)}
        </span>{' '}
        <span className="speed-label">speed</span>
        <ChevronDown className="kit-icon" aria-hidden />
      </Button>
    </Menu>
  );
}
