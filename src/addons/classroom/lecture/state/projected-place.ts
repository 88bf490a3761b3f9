// What the projector shows. A window that starts an engine during a lecture goes there before the class sees any of its frames.
import { sameJson } from '../../../../base/index.ts';
import type { BookmarkLocation } from '../../../../core/history/run-annotations.ts';
import { findDisplayedPosition, toStopPosition } from '../../../../core/view/board/sequence.ts';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { showBranchEvent } from '../../../../ui/state/controls/actions.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { currentBranchOf } from '../../../../ui/state/lecture/bookmark-queries.ts';
import { pausePlayback } from '../../../../ui/state/playback/playback.ts';
import { goToBookmark } from '../../../../ui/state/playback/step-playback.ts';
import { getBookmarkResponses, useGivenResponses, type BookmarkResponses } from '../../../../ui/state/lecture/responses.ts';

export interface ProjectedPlace {
  readonly run: Pick<RunViewModel, 'id' | 'bookmarks'>;
  readonly location: BookmarkLocation;
  readonly responses: BookmarkResponses;
}

/** Returns null until the window has shown a run. */
export function getProjectedPlace(): ProjectedPlace | null {
  const { run, frame } = useRunState.getState();
  if (run === null || frame === null) return null;
  const position = findDisplayedPosition(frame);
  return {
    run: { id: run.id, bookmarks: run.bookmarks },
    location: { branch: currentBranchOf(run), event: frame.event, ...(position && toStopPosition(position)) },
    responses: getBookmarkResponses(),
  };
}

/** A run that is not stored gets a new ID whenever it opens. */
const isProjectedRun = ({ id, bookmarks }: RunViewModel, { run }: ProjectedPlace): boolean =>
  id === run.id || (bookmarks.length > 0 && sameJson(bookmarks, run.bookmarks));

/** Does nothing if this window has opened another run. */
export async function goToProjectedPlace(place: ProjectedPlace | null): Promise<void> {
  const { run } = useRunState.getState();
  if (place === null || run === null || !isProjectedRun(run, place)) return;
  const { location, responses } = place;
  if (!run.branches.some(({ id }) => id === location.branch)) return;
  useGivenResponses.setState({ [run.id]: responses });
  await pausePlayback();
  // The seek comes first, so that the step has no motion from elsewhere.
  await showBranchEvent(location.branch, location.event);
  await goToBookmark(location);
}
