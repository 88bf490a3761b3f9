import { Slider as Radix } from 'radix-ui';
import { Tooltip } from '../../kit/Tooltip.tsx';
import '../../kit/slider.css';

interface SpeedTrackProps {
  readonly index: number;
  readonly maxIndex: number;
  /** The value as a screen reader announces it. */
  readonly valueText: string;
  readonly tooltip: string;
  readonly onChange: (index: number) => void;
}

export function SpeedTrack({ index, maxIndex, valueText, tooltip, onChange }: SpeedTrackProps) {
  return (
    <Tooltip text={tooltip}>
      <Radix.Root
        className="kit-slider-root speed-slider"
        min={0}
        max={maxIndex}
        step={1}
        value={[index]}
        onValueChange={([next]) => onChange(next!)}
      >
        <Radix.Track className="kit-slider-track">
          <Radix.Range className="kit-slider-range" />
        </Radix.Track>
        <Radix.Thumb className="kit-slider-thumb" aria-labelledby="speed-label" aria-valuetext={valueText} />
      </Radix.Root>
    </Tooltip>
  );
}
