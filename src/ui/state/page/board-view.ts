// The user's choice of the board's view.
import { bookmarkKeyOf, type BoardView } from '../../../core/history/run-annotations.ts';
import { SUBJECT_VIEWS } from '../../../core/sim/story-id.ts';
import { useRunState, type RunState } from '../engine/run-state.ts';
import { bookmarkAt } from '../lecture/bookmark-queries.ts';
import { useUiState, type UiState } from '../ui-state.ts';

interface BookmarkedView {
  readonly view: BoardView;
  /** Changes with the bookmark and with its view. */
  readonly key: string;
}

export function findBookmarkedView({ run, frame }: RunState): BookmarkedView | undefined {
  const bookmark = run === null || frame === null || run.bookmarks.length === 0 ? undefined : bookmarkAt(run, frame);
  return bookmark?.view && { view: bookmark.view, key: `${bookmarkKeyOf(bookmark)} ${bookmark.view}` };
}

/** A run about recovery opens in Records, and one about a takeover in Slots. Neither changes the user's choice for other runs. */
export function preferredBoardViewOf({ boardView, viewSelectedIn }: UiState, { run }: RunState): BoardView {
  if (run?.subject === undefined || viewSelectedIn === run.session) return boardView;
  return SUBJECT_VIEWS[run.subject];
}

/** A lesson step or bookmark overrides the user's earlier choice. */
export function chooseBoardView(ui: UiState, run: RunState): BoardView {
  const { lessonHighlight, lecture, dismissedView, hidesBallots } = ui;
  const boardView = preferredBoardViewOf(ui, run);
  const highlight = lecture === 'off' ? lessonHighlight : null;
  const bookmarked = findBookmarkedView(run);
  // A lesson that points at the log describes its cells, and one without ballots has no switch.
  const needsSlots = highlight?.panel === 'log' || hidesBallots;
  const preferred = needsSlots && boardView === 'records' ? 'both' : boardView;
  return highlight?.view ?? (bookmarked?.key === dismissedView ? undefined : bookmarked?.view) ?? preferred;
}

/** Shows the view at once, even at a step for which a lesson or bookmark has chosen another. */
export function selectBoardView(boardView: BoardView): void {
  useUiState.setState({
    boardView,
    viewSelectedIn: useRunState.getState().run?.session ?? null,
    lessonHighlight: null,
    selectedRecord: null,
    dismissedView: findBookmarkedView(useRunState.getState())?.key ?? null,
  });
}

export const useShowsRecords = (): boolean => useRunState((s) => s.frame?.board?.view === 'records');
