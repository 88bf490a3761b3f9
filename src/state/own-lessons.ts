// Lessons that a person has opened or written here: their texts, kept on this device. And what has come to the page (a file, a link) and is to be taken as a
// lesson. What a text says is read by src/lessons, which is loaded with the lesson player.
import * as v from 'valibot';
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import { keptStorage } from './kept.ts';

export interface OwnLesson {
  /** `own-3`, as it is called in what is kept of it. */
  readonly id: string;
  /** What the text calls itself: the same lesson, brought again, takes the place of the former. */
  readonly name: string;
  readonly text: string;
}

interface OwnLessons {
  readonly lessons: readonly OwnLesson[];
  /** The one in the text field; '' for none. */
  readonly writing: string;
}

const MOST = 50;
const MAX_TEXT = 1_000_000;

const Kept = v.object({
  lessons: v.pipe(
    v.array(
      v.object({
        id: v.pipe(v.string(), v.regex(/^own-\d{1,9}$/)),
        name: v.pipe(v.string(), v.maxLength(100)),
        text: v.pipe(v.string(), v.maxLength(MAX_TEXT)),
      }),
    ),
    v.maxLength(MOST),
  ),
  writing: v.pipe(v.string(), v.maxLength(20)),
});

export const useOwnLessons = create<OwnLessons>()(
  persist((): OwnLessons => ({ lessons: [], writing: '' }), {
    name: 'synod.lessons',
    storage: keptStorage<OwnLessons>(),
    merge: (found, now) => {
      const kept = v.safeParse(Kept, found);
      return kept.success ? { ...now, ...kept.output } : now;
    },
  }),
);

export const isOwn = (id: string): boolean => id.startsWith('own-');

export const ownLesson = (id: string): OwnLesson | undefined => useOwnLessons.getState().lessons.find((l) => l.id === id);

/** Keeps the text, in place of an earlier one of that name; of more than fifty, the oldest goes. Returns its id. */
export function keepOwnLesson(name: string, text: string): string {
  const { lessons } = useOwnLessons.getState();
  const same = lessons.find((l) => l.name === name);
  const id = same?.id ?? `own-${1 + Math.max(0, ...lessons.map((l) => Number(l.id.slice('own-'.length))))}`;
  useOwnLessons.setState({ lessons: [...lessons.filter((l) => l.id !== id), { id, name, text }].slice(-MOST) });
  return id;
}

/** Other words of a lesson that is there. */
export function changeOwnLesson(id: string, name: string, text: string): void {
  useOwnLessons.setState((own) => ({ lessons: own.lessons.map((l) => (l.id === id ? { id, name, text } : l)) }));
}

export function removeOwnLesson(id: string): void {
  useOwnLessons.setState((own) => ({ lessons: own.lessons.filter((l) => l.id !== id), writing: own.writing === id ? '' : own.writing }));
}

/** A text with the name of its file, or the name of one of Synod’s own lessons. */
export type BroughtLesson =
  | { readonly kind: 'text'; readonly name: string; readonly text: string; readonly linked?: true }
  | { readonly kind: 'course'; readonly id: string };

/** What has come and is not taken yet. */
export const useBrought = create<{ readonly lesson: BroughtLesson | null }>()(() => ({ lesson: null }));

export const bringLesson = (lesson: BroughtLesson): void => useBrought.setState({ lesson });
