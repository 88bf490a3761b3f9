// The time-lapse that precedes a zoomed-out step in a video. Under load, single events are too brief to animate.
import type { Micros } from '../../../base/index.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { RunCursor } from '../../../runtime/traces/trace-operations.ts';

const MAX_SECONDS = 4;

/** Returns the virtual time from `from` to the destination in seconds, up to a limit. Null unless the destination is zoomed out. */
export const timeLapseSeconds = (from: Micros, destination: Frame): number | null =>
  destination.board?.load === undefined ? null : Math.min(MAX_SECONDS, (destination.at - from) / 1_000_000);

/** Advances the cursor towards the destination, and yields `count` frames at equal distances in time. */
export function* generateTimeLapse(
  cursor: RunCursor,
  destination: Frame,
  count: number,
): Generator<{ readonly frame: Frame; readonly timeMicros: Micros }> {
  const from = cursor.at;
  for (let k = 0; k < count; k++) {
    const timeMicros = from + Math.floor(((destination.at - from) * k) / count);
    while (cursor.event < destination.event - 1 && cursor.nextAt()! <= timeMicros) cursor.on();
    yield { frame: { ...cursor.frame(), board: cursor.board(destination.board!.view, null) }, timeMicros };
  }
}
