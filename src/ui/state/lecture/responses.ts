// The responses to the displayed run's questions: those that its copy has stored, and those that were given in this page.
import { create } from 'zustand';
import { questionKeyOf } from '../../../core/documents/question-key.ts';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import { selectDisplayedRun, useRunState } from '../engine/run-state.ts';
import { getPermissions, usePermission } from '../page/permissions.ts';
import { useContentItems } from '../content/published-items.ts';

/** The index of the chosen answer, or `revealed` if the answer was shown without a choice. */
export type BookmarkResponse = number | 'revealed';
/** Keyed by `questionKeyOf`. */
export type BookmarkResponses = Readonly<Partial<Record<string, BookmarkResponse>>>;

/** By run. A presentation clears them when it starts. */
export const useGivenResponses = create<Readonly<Partial<Record<string, BookmarkResponses>>>>()(() => ({}));

const selectRunId = (state = useRunState.getState()): string => selectDisplayedRun(state)?.id ?? '';

export function getBookmarkResponses(): BookmarkResponses {
  const run = selectRunId();
  const stored = useContentItems.getState().index.copy?.[run]?.answers;
  return { ...(getPermissions().keepsAnswers && stored), ...useGivenResponses.getState()[run] };
}

export function useBookmarkResponses(): BookmarkResponses {
  const run = useRunState(selectRunId);
  const stored = useContentItems(({ index }) => index.copy?.[run]?.answers);
  return { ...(usePermission('keepsAnswers') && stored), ...useGivenResponses((given) => given[run]) };
}

export function respondToBookmark(bookmark: Bookmark, response: BookmarkResponse | undefined): void {
  const [run, key] = [selectRunId(), questionKeyOf(bookmark)];
  useGivenResponses.setState((given) => ({ [run]: { ...given[run], [key]: response } }));
  if (typeof response === 'number' && getPermissions().keepsAnswers)
    void import('../documents/copies.ts').then(({ storeAnswer }) => storeAnswer(run, key, response));
}
