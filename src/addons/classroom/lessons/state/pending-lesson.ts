// The lesson that waits to be imported.
import { create } from 'zustand';

/** A text with its file name, or the ID of a built-in lesson. Without `stop`, the lesson continues where the student left it. */
export type QueuedLessonImport = { readonly stop?: number | undefined } & (
  | { readonly kind: 'text'; readonly name: string; readonly text: string; readonly linked?: true }
  | { readonly kind: 'course'; readonly id: string }
);

export const usePendingLesson = create<{ readonly lesson: QueuedLessonImport | null }>()(() => ({ lesson: null }));

export const queueLessonImport = (lesson: QueuedLessonImport): void => usePendingLesson.setState({ lesson });
