// Stores the end of a lecture that is in use, so that no action on the cluster changes it. Loaded on demand.
import { findStoredEnd } from '../../../core/history/lecture.ts';
import { requestOrShowError } from '../controls/actions.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState } from '../engine/run-state.ts';
import { assignedBookmark } from './bookmark-queries.ts';
import { getOpenPart, useOpenLecture } from './open-lecture.ts';
import { getPermissions } from '../page/permissions.ts';

/** Does nothing if the open run already stores its end. */
export function storeLectureEnd(): void {
  const { run } = useRunState.getState();
  if (run === null || !getPermissions().mayEditRun || assignedBookmark(run) !== undefined || findStoredEnd(run)?.event !== undefined)
    return;
  void requestOrShowError('Could not save the lecture', () => engine.request('store-lecture-end', { session: run.session }));
}

function storeEndOfOpenPart(): void {
  if (getOpenPart() !== null) storeLectureEnd();
}

let isWatching = false;

/** A run gets its end when it becomes a part. A part from an older file or profile gets it when it opens. */
export function watchOpenPart(): void {
  if (isWatching) return;
  isWatching = true;
  useOpenLecture.subscribe(storeEndOfOpenPart);
  useRunState.subscribe(({ run }, before) => {
    if (run !== before.run) storeEndOfOpenPart();
  });
}
