// The lessons that the user has written or imported, and the lesson that is waiting to be imported. content.ts fills the list, and
// lesson-edits.ts changes it.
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

/** A text with the name of its file, or the name of one of Synod’s own lessons. */
export type BroughtLesson =
  | { readonly kind: 'text'; readonly name: string; readonly text: string; readonly linked?: true }
  | { readonly kind: 'course'; readonly id: string };

/** What has come and is not taken yet. */
export const useBrought = create<{ readonly lesson: BroughtLesson | null }>()(() => ({ lesson: null }));

export const bringLesson = (lesson: BroughtLesson): void => useBrought.setState({ lesson });
