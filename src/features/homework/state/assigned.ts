// Detects whether the open run is an assignment, meaning that a bookmark has goals. This module is in the initial bundle, so it uses a
// cheap pattern and loads the parser only on a match.
import { useEffect, useState } from 'react';
import type { BookmarkFrame, RunFrame } from '../../../runtime/host/protocol.ts';
import { readOnPhone, useChoices } from '../../../ui/state/choices.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

const MAY_BE = /^goal +\S/m;

const assignedBookmark = (run: RunFrame | null): BookmarkFrame | undefined => run?.bookmarks.find((b) => MAY_BE.test(b.text));

/** Returns the bookmark that holds the open run's assignment, or null. */
export function useAssigned(): BookmarkFrame | null {
  const bookmark = useRunState((s) => assignedBookmark(s.run));
  const text = bookmark?.text ?? '';
  const [read, setRead] = useState('');
  useEffect(() => {
    if (text === '') return undefined;
    let wanted = true;
    void import('../../../core/scenario/assignment.ts').then(({ assignmentIn }) => {
      if (wanted && assignmentIn(text) !== null) setRead(text);
    });
    return () => {
      wanted = false;
    };
  }, [text]);
  return bookmark === undefined || read !== text ? null : bookmark;
}

/** The guide shown next to the cluster: lecture notes, an assignment sheet, a lesson or nothing. */
export type Guide = 'lecture' | 'assignment' | 'lesson' | null;

export function useGuide(): Guide {
  const lecture = useChoices((c) => c.lecture !== 'off');
  const lesson = useChoices((c) => c.lesson !== '');
  const hidden = useChoices((c) => c.hiddenSheet);
  const session = useRunState((s) => s.run?.session ?? '');
  const assigned = useAssigned() !== null && hidden !== session;
  return lecture ? 'lecture' : assigned ? 'assignment' : lesson ? 'lesson' : null;
}

/** Shows or hides the open run's assignment sheet. */
export function showSheet(shown: boolean): void {
  const session = useRunState.getState().run?.session ?? '';
  useChoices.setState((c) => {
    c.hiddenSheet = shown ? '' : session;
  });
  if (shown) readOnPhone();
}
