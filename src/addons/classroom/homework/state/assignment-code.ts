// The student's code for an assignment of levels.
import { jsonChecksum } from '../../../../base/index.ts';
import { levelIdsOf } from '../../../../core/scenario/level-goal.ts';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { startingSource } from '../../../build-paxos/model/ladder/levels.ts';
import { readDraft, replaceDraft, useDraft } from '../../../build-paxos/state/drafts.ts';

/** The key depends only on the levels, so the draft survives a corrected question and a link that is opened again. */
const draftKeyOf = (goals: readonly string[]): string => `assignment-${jsonChecksum(levelIdsOf(goals).toSorted())}`;

/** In a browser without a draft, the student continues from the code of the open submission. */
export function useAssignmentCode(run: RunViewModel, goals: readonly string[]): string {
  return useDraft(draftKeyOf(goals)) ?? run.submittedCode ?? startingSource(levelIdsOf(goals));
}

export function replaceAssignmentCode(goals: readonly string[], source: string): void {
  replaceDraft(draftKeyOf(goals), source, startingSource(levelIdsOf(goals)));
}

export const resetAssignmentCode = (goals: readonly string[]): void => replaceAssignmentCode(goals, startingSource(levelIdsOf(goals)));

export async function editAssignmentCode({ submittedCode }: RunViewModel, title: string, goals: readonly string[]): Promise<void> {
  const { openAssignmentEditor } = await import('../../../build-paxos/state/open-editor.ts');
  const draftKey = draftKeyOf(goals);
  if (submittedCode !== undefined && readDraft(draftKey) === null) replaceAssignmentCode(goals, submittedCode);
  await openAssignmentEditor({ draftKey, title, levelIds: levelIdsOf(goals) });
}
