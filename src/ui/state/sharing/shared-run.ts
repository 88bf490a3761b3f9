// Reads the open run as Share presents it. Loaded on demand.
import { pluralize } from '../../../base/index.ts';
import type { EngineReplies, ShareScope } from '../../../runtime/host/protocol.ts';
import { describeLectureCounts, type CaptionedStep, type SharedExtent } from '../../../core/view/board/shared-steps.ts';
import { assignedBookmark, listStopsOfBranch } from '../lecture/bookmark-queries.ts';
import { getConcealment, isAfterNextQuestion, visibleCaptionOf } from '../lecture/concealment.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState } from '../engine/run-state.ts';
import { useUiState } from '../ui-state.ts';
import { isSamePosition } from '../../../core/view/board/step.ts';

export type SharedRun = EngineReplies['shared-trace'];

/** The steps ahead could answer a lesson's question, or solve a part of an assignment. */
export const defaultShareScope = (): ShareScope =>
  useUiState.getState().lesson === '' && assignedBookmark(useRunState.getState().run) === undefined ? 'lecture' : 'played';

/** The trace has every branch. `traceForAudience` makes the student copy from it. */
export function requestSharedRun({ scope = defaultShareScope(), isForLink = false } = {}): Promise<SharedRun> {
  return engine.request('shared-trace', { scope, isForLink });
}

/** Counts the steps and the answers, and names the first and the last step unless an open question hides them. */
export function describeExtent(extent: SharedExtent): string {
  const { first, last } = extent;
  const isSingle = isSamePosition(first, last);
  const concealment = getConcealment(listStopsOfBranch(useRunState.getState().run, extent.branch));
  const name = (label: string, step: CaptionedStep): string =>
    isAfterNextQuestion(concealment, step) ? '' : `${label}: “${visibleCaptionOf(concealment, step)}”`;
  const bounds = isSingle ? [name('Only step', first)] : [name('First step', first), name('Last step', last)];
  return [describeLectureCounts(extent), ...bounds].filter(Boolean).join(' ');
}

/** Without a selected step, nothing tells an abandoned attempt from a branch that the user wants to share. */
export function describeOtherBranches(): string {
  const { run } = useRunState.getState();
  if (run === null || run.branches.length === 1 || run.bookmarks.length > 0) return '';
  return `The link includes ${pluralize(run.branches.length - 1, 'other branch', 'other branches')}; select the lecture’s steps to share only those.`;
}
