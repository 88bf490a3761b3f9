// The position at which the user left a run, and the return to it. The page stores the position, because it can do so while it closes.
import { KEYFRAME_SAVE_INTERVAL } from '../../../core/history/keyframes.ts';
import type { Micros } from '../../../base/index.ts';
import type { LiveRun } from '../live-run.ts';
import type { LastViewedPosition } from '../protocol.ts';
import { findDisplayedPosition, toStopPosition, type SequenceFrame } from '../../../core/view/board/sequence.ts';

/** A run that is playing at its end moves on between frames, so its position is only a time. */
export function describePosition(
  { timeline, recorder, steps }: LiveRun,
  frame: SequenceFrame,
  at: Micros,
  isPlaying: boolean,
): LastViewedPosition {
  const time = { session: recorder.session, branch: timeline.current.id, at };
  if (isPlaying && timeline.atTip) return time;
  // After a user action such as Restart, the board shows a substep although `steps.selection` is null.
  const displayed = findDisplayedPosition(frame);
  const selection = displayed?.substep === undefined ? steps.selection : displayed;
  const selected = selection === null ? { event: timeline.shown.event, step: null } : toStopPosition(selection);
  return { ...time, place: { ...selected, tip: timeline.tipEvent } };
}

/** Moves a run that has just been replayed to its end, and returns the time of the playhead. An outdated position is ignored. */
export async function returnToPosition(run: LiveRun, position: LastViewedPosition | null): Promise<Micros> {
  const { timeline, recorder } = run;
  if (position?.session !== recorder.session || position.branch !== timeline.current.id) return timeline.live.at;
  const { at, place } = position;
  if (place === undefined) {
    // Replays the events that the page had displayed beyond the last commit.
    for (let n = 0; n < KEYFRAME_SAVE_INTERVAL && run.blockedReason() === null && timeline.nextAt()! <= at; n++) run.forward();
    return timeline.live.at;
  }
  // Browsers write localStorage lazily, so after a crash the run can have later work than its position.
  if (timeline.tipEvent > place.tip) return timeline.live.at;
  if (place.event < timeline.tipEvent) await recorder.store.past.recall(timeline);
  timeline.seek(place.event);
  if (place.step !== null) run.steps.select({ event: place.event, index: place.step, substep: place.substep });
  return Math.max(timeline.shown.at, Math.min(at, timeline.nextAt() ?? at));
}
