// At high speed or with many messages, the cluster diagram shows in-flight message counts per link direction, not each message.
import { maxLinkDelay } from '../../../core/sim/regions.ts';
import { MAX_INDIVIDUAL_MESSAGES } from '../../../core/view/flight-layout.ts';
import type { Frame } from '../../../core/view/frame.ts';

/** A message that crosses a link in less wall-clock time than this is too fast to follow by eye. */
const MIN_CROSSING_MS = 60;

/** Explains why the cluster diagram shows message counts per link, or returns '' if it shows individual messages. */
export function explainMessageAggregation(frame: Frame, playing: boolean, speed: number): string {
  const crossing = maxLinkDelay(frame.config) / 1000 / speed;
  if (playing && crossing < MIN_CROSSING_MS) return 'Too fast to animate: lines show message counts';
  if (frame.flightCount > MAX_INDIVIDUAL_MESSAGES) return `${frame.flightCount} messages in flight: lines show the counts`;
  return '';
}
