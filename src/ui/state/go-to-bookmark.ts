import type { EventNumber } from '../../base/units.ts';
import { seek, switchBranch } from './actions.ts';
import { isOnCurrentPath } from './bookmark-path.ts';
import { useRunState } from './run-state.ts';

export interface BookmarkLocation {
  readonly branch: number;
  readonly event: EventNumber;
}

/** Seeks to a bookmark, switching branches if necessary. */
export async function goToBookmark({ branch, event }: BookmarkLocation): Promise<void> {
  const { run } = useRunState.getState();
  if (run !== null && !isOnCurrentPath(run, { branch, event })) await switchBranch(branch);
  await seek(event);
}
