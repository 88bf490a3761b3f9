// Lessons that the user has written or imported, and any pending import. content.ts loads the list, and lesson-edits.ts modifies it.
import { create } from 'zustand';
import type { Item } from './content-items.ts';

export type OwnLesson = Item<'lesson'> & { readonly id: string };

interface OwnLessons {
  readonly lessons: readonly OwnLesson[];
  /** Whether the stored lessons and progress have been read. */
  readonly loaded: boolean;
}

export const useOwnLessons = create<OwnLessons>()(() => ({ lessons: [], loaded: false }));

export const isOwn = (id: string): boolean => id.startsWith('own-');

export const ownLesson = (id: string): OwnLesson | undefined => useOwnLessons.getState().lessons.find((l) => l.id === id);

/** A lesson to import: either a text with its file name, or the ID of a built-in lesson. */
export type BroughtLesson =
  | { readonly kind: 'text'; readonly name: string; readonly text: string; readonly linked?: true }
  | { readonly kind: 'course'; readonly id: string };

/** Holds a lesson import that has not been processed yet. */
export const useBrought = create<{ readonly lesson: BroughtLesson | null }>()(() => ({ lesson: null }));

export const bringLesson = (lesson: BroughtLesson): void => useBrought.setState({ lesson });
