// Detects whether the open run is an assignment, meaning that a bookmark has goals. This module is in the initial bundle, so it uses a
// cheap pattern and loads the parser only on a match.
import { useEffect, useState } from 'react';
import type { BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import { assignedBookmark } from '../../../ui/state/bookmark-queries.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { selectPhoneLessonTab, useUiState } from '../../../ui/state/ui-state.ts';

/** Returns the bookmark that holds the open run's assignment, or null. */
export function useAssignmentBookmark(): BookmarkViewModel | null {
  const bookmark = useRunState((s) => assignedBookmark(s.run));
  const text = bookmark?.text ?? '';
  const [parsedText, setParsedText] = useState('');
  useEffect(() => {
    if (text === '') return undefined;
    let active = true;
    void import('../../../core/scenario/assignment.ts').then(({ parseAssignment }) => {
      if (active && parseAssignment(text) !== null) setParsedText(text);
    });
    return () => {
      active = false;
    };
  }, [text]);
  return bookmark === undefined || parsedText !== text ? null : bookmark;
}

export function useIsAssignmentPanelOpen(): boolean {
  const hidden = useUiState((c) => c.hiddenSheet);
  const session = useRunState((s) => s.run?.session ?? '');
  return useAssignmentBookmark() !== null && hidden !== session;
}

export function setAssignmentPanelOpen(shown: boolean): void {
  const session = useRunState.getState().run?.session ?? '';
  useUiState.setState((c) => {
    c.hiddenSheet = shown ? '' : session;
  });
  if (shown) selectPhoneLessonTab();
}
