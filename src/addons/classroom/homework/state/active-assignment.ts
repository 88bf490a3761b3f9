// The open run's assignment, and whether its panel is shown.
import type { BookmarkViewModel } from '../../../../runtime/host/protocol.ts';
import { assignedBookmark } from '../../../../ui/state/lecture/bookmark-queries.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { selectPhoneLessonTab, useUiState } from '../../../../ui/state/ui-state.ts';

/** Returns the bookmark that holds the open run's assignment, or null. */
export const useAssignmentBookmark = (): BookmarkViewModel | null => useRunState((s) => assignedBookmark(s.run) ?? null);

export function useIsAssignmentPanelOpen(): boolean {
  const hidden = useUiState((c) => c.hiddenSheet);
  const session = useRunState((s) => s.run?.session ?? '');
  return useAssignmentBookmark() !== null && hidden !== session;
}

export function setAssignmentPanelOpen(shown: boolean): void {
  const session = useRunState.getState().run?.session ?? '';
  useUiState.setState({ hiddenSheet: shown ? '' : session });
  if (shown) selectPhoneLessonTab();
}
