// Whether the run that is open is an assignment: one of its bookmarks has goals. Loaded first, so it only looks; what the text says is read when there is
// one that may have them.
import { useEffect, useState } from 'react';
import type { BookmarkFrame, RunFrame } from '../../../runtime/host/protocol.ts';
import { readOnPhone, useChoices } from '../../../ui/state/choices.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

const MAY_BE = /^goal +\S/m;

const assignedBookmark = (run: RunFrame | null): BookmarkFrame | undefined => run?.bookmarks.find((b) => MAY_BE.test(b.text));

/** The bookmark that holds the assignment; null: the run has none. */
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

/** What stands beside the cluster: the lecturer's notes, the sheet of an assignment, a lesson, or nothing. */
export type Guide = 'lecture' | 'assignment' | 'lesson' | null;

export function useGuide(): Guide {
  const lecture = useChoices((c) => c.lecture !== 'off');
  const lesson = useChoices((c) => c.lesson !== '');
  const hidden = useChoices((c) => c.hiddenSheet);
  const session = useRunState((s) => s.run?.session ?? '');
  const assigned = useAssigned() !== null && hidden !== session;
  return lecture ? 'lecture' : assigned ? 'assignment' : lesson ? 'lesson' : null;
}

/** Closes the sheet of the run that is open, or has it back. */
export function showSheet(shown: boolean): void {
  const session = useRunState.getState().run?.session ?? '';
  useChoices.setState((c) => {
    c.hiddenSheet = shown ? '' : session;
  });
  if (shown) readOnPhone();
}
