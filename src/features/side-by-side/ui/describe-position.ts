import { formatTime, pluralize } from '../../../base/index.ts';
import type { ComparisonFrame } from '../../../core/compare/comparison.ts';

type StopPosition = Pick<ComparisonFrame, 'stop' | 'lastStop' | 'everDiffers'>;

function describeStop({ stop, lastStop, everDiffers }: StopPosition): string {
  if (stop < 0) return `${pluralize(-stop, 'step')} before ${everDiffers ? 'they differ' : 'the end'}`;
  return everDiffers ? `Step ${stop + 1} of ${lastStop + 1}` : 'The end';
}

/** Example: `Step 3 of 12` and `412.386 ms`. */
export const describePosition = (frame: StopPosition & Pick<ComparisonFrame, 'at'>): string[] => [
  describeStop(frame),
  `${formatTime(frame.at)} ms`,
];
