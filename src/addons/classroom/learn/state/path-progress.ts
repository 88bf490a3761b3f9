// Opens the items of the learning path. The progress of exercises and assignments is stored like that of lessons.
import { requestLessonFocus } from '../../../../ui/kit/focus.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import { editItem, getItems } from '../../../../ui/state/content/item-access.ts';
import { closeDialog, closeDrawer, openDrawer, useUiState } from '../../../../ui/state/ui-state.ts';
import { setAssignmentPanelOpen } from '../../homework/state/active-assignment.ts';
import { resumeLesson } from '../../lessons/state/player.ts';
import { EMPTY_LESSON_PROGRESS } from '../../lessons/state/progress.ts';
import { resumeOrStartExercise } from '../../practice/state/practice-store.ts';
import { findUnfinishedItem, type PathItem } from '../model/learning-path.ts';

/** Opens the first unfinished item, or the path itself if every item is finished. */
export async function continuePath(): Promise<void> {
  const item = findUnfinishedItem(getItems('progress'));
  if (item === undefined) openDrawer('lessons');
  else await openPathItem(item);
}

export async function openPathItem(item: PathItem): Promise<void> {
  if (item.kind === 'Exercise') return resumeOrStartExercise(item.level);
  closeDialog();
  // The lesson editor's preview would replace the run.
  if (useUiState.getState().drawer === 'writing') closeDrawer();
  if (item.kind === 'Ladder') return (await import('../../../build-paxos/state/open-editor.ts')).openLadder();
  if (item.kind === 'Lesson') return resumeLesson(item.lesson);
  requestLessonFocus();
  if ((await openTraceFile({ name: item.title, text: item.assignment.text }, { continues: true, isBuiltIn: true })).ok) showAssignment();
}

/** Opens the assignment panel and closes the drawer, which would take room from the cluster. */
export function showAssignment(): void {
  setAssignmentPanelOpen(true);
  closeDrawer();
}

export function markPathItemDone({ id }: Pick<PathItem, 'id'>): void {
  editItem('progress', id, (progress) => ({ ...(progress ?? EMPTY_LESSON_PROGRESS), done: true }));
}
