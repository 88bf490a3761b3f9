// Derives URL slugs, IDs and file names from titles. Existing URLs, stored progress and file names depend on the exact output, so the three
// variants cannot be merged.

export const stripAccents = (text: string): string => text.normalize('NFKD').replace(/\p{M}+/gu, '');

const hyphenate = (text: string, separators: RegExp, maxLength: number): string =>
  text.replace(separators, '-').replace(/^-|-$/g, '').slice(0, maxLength);

/** `Élan 2` becomes `elan-2`. Letters of other alphabets are dropped. */
export const titleToUrlSlug = (title: string): string => hyphenate(stripAccents(title.toLowerCase()), /[^a-z0-9]+/g, 60);

/** Derives an ID from the title of a lesson or lesson step that has no explicit ID. Letters of all alphabets are kept. */
export const titleToLessonId = (title: string): string => hyphenate(stripAccents(title.toLowerCase()), /[^\p{L}\p{N}]+/gu, 50);

/** Returns a file name without an extension. `Übung 2` becomes `übung-2`. Letters of all alphabets are kept. */
export function titleToFileName(title: string, fallback = 'run'): string {
  // An emoji can end in a combining mark, which belongs to no letter.
  const words = title
    .toLowerCase()
    .normalize('NFC')
    .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? [fallback];
  // The limit can split a surrogate pair.
  return words
    .join('-')
    .slice(0, 60)
    .replace(/\p{Cs}$/u, '');
}

/** Replaces the characters that some file systems reject with spaces, and keeps the spelling of a person's name. */
export const replaceUnsafeFileNameCharacters = (text: string): string => text.replace(/[^\p{L}\p{M}\p{N} .-]+/gu, ' ');
