import type { EventNumber } from '../../base/units.ts';
import { seekToEvent, switchBranch } from './actions.ts';
import { isOnCurrentBranchPath } from './bookmark-path.ts';
import { useRunState } from './run-state.ts';
import { showStep } from './step-playback.ts';

export interface BookmarkLocation {
  readonly branch: number;
  readonly event: EventNumber;
}

/** Seeks to a bookmark, switching branches if necessary. */
export async function goToBookmark({ branch, event }: BookmarkLocation): Promise<void> {
  const { run } = useRunState.getState();
  if (run !== null && !isOnCurrentBranchPath(run, { branch, event })) await switchBranch(branch);
  const index = run?.bookmarks.find((b) => b.branch === branch && b.event === event)?.step;
  await (index === undefined ? seekToEvent(event) : showStep({ event, index }));
}
