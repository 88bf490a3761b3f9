// Reads and writes a lesson's progress.
import type { LessonProgress } from '../../../../ui/state/content/content-items.ts';
import { editItem, findItem } from '../../../../ui/state/content/item-access.ts';
import type { Lesson } from '../model/lesson.ts';
import { EMPTY_LESSON_PROGRESS } from './progress.ts';

export const lessonProgressOf = (id: string): LessonProgress => findItem('progress', id) ?? EMPTY_LESSON_PROGRESS;

export const saveProgress = (lesson: Lesson, progress: LessonProgress): void => editItem('progress', lesson.id, () => progress);
