// Seeks both runs of a what-if comparison to the same virtual time and builds their view data.
import type { Micros } from '../../../base/units.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { WhatIfResult } from '../model/what-if.ts';
import { buildDisplayedFrame } from '../../../runtime/host/update-sender.ts';
import type { ComparisonFrames, ComparisonFramesRequest } from './what-if-types.ts';

/** The comparison needs only a few log slots, because it shows node cards but no log grid. */
const VIEW = { firstSlot: null, slots: 8 };
/** A forward seek of at most this much virtual time steps through events. Any other seek restores a state snapshot. */
const NEAR_MICROS = 100_000;

export function buildComparisonFrames({ sides, until }: WhatIfResult, request: ComparisonFramesRequest): ComparisonFrames {
  const timelines = [sides[0].timeline, sides[1].timeline] as const;
  const at = Math.min(until, request.type === 'show' ? request.at : stepFrom(timelines, request));
  const next = timelines.map((t) => seekTimeline(t, at));
  const nextAt = at >= until ? null : Math.min(until, ...next);
  const frame = (t: Timeline): Frame => ({ ...buildDisplayedFrame(t, VIEW), nextAt });
  return { at, nextAt, frames: [frame(timelines[0]), frame(timelines[1])] };
}

/** Moves the timeline to `at` and returns the time of its next event, or Infinity at its end. */
function seekTimeline(t: Timeline, at: Micros): Micros {
  if (at < t.shown.at || at - t.shown.at > NEAR_MICROS) t.seekTime(at);
  while (!t.atTip && (t.nextAt() ?? Infinity) <= at) t.forward();
  return t.atTip ? Infinity : (t.nextAt() ?? Infinity);
}

/** Returns the time of the next event in either run or, when stepping back, of the previous one. */
function stepFrom(
  timelines: readonly [Timeline, Timeline],
  { from, direction }: Extract<ComparisonFramesRequest, { type: 'step' }>,
): Micros {
  const next = timelines.map((t) => seekTimeline(t, from));
  return direction === 1 ? Math.min(...next) : Math.max(...timelines.map((t) => lastBefore(t, from)));
}

function lastBefore(t: Timeline, at: Micros): Micros {
  while (t.shown.at >= at && t.shown.event > 0) t.seek(t.shown.event - 1);
  return t.shown.event === 0 ? 0 : t.shown.at;
}
