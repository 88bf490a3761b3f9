// Reads and writes a lesson's progress in the UI state, which content.ts stores.
import type { LessonProgress } from '../../../../ui/state/content/content-items.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import type { Lesson } from '../model/lesson.ts';
import { EMPTY_LESSON_PROGRESS } from './progress.ts';
import { editUiState } from '../../../../ui/state/edit-ui-state.ts';

export const lessonProgressOf = (id: string): LessonProgress => useUiState.getState().lessons[id] ?? EMPTY_LESSON_PROGRESS;

export function saveProgress(lesson: Lesson, progress: LessonProgress): void {
  editUiState((c) => {
    c.lessons[lesson.id] = { ...progress, answers: { ...progress.answers } };
  });
}
