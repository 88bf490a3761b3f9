// Guesses from a file's name or title that it is not for students. “Answer”, “key” and “solution” are also ordinary words in a course on
// consensus, as in “A lost answer”, so most patterns require a word for coursework next to them.
import { stripAccents } from '../../base/index.ts';

const COURSEWORK = '(homework|hw|assignment|exercise|exam|midterm|quiz|lab|sheet|problem set|pset)s?';
const SOLUTION = '(solutions?|answers?|solved)';

const COMMON_PATTERNS = [
  /\banswer ?keys?\b/,
  /\bnotes for the teacher$/,
  new RegExp(`^${SOLUTION}( \\d+)*$`),
  new RegExp(`\\b(model|sample|reference) ${SOLUTION}\\b`),
  new RegExp(`\\b${SOLUTION} ((to|of|for) )?(the )?${COURSEWORK}\\b`),
  new RegExp(`\\b${COURSEWORK}( \\d+( [a-z])?)* (${SOLUTION}|key)( v)?( \\d+)*$`),
];
const PRIVATE_NAME_WORD = /\b(solutions?|solved|answers|submissions?|private|draft)\b|^readme$/;
/** A browser appends a number in parentheses to a second download. */
const KEY_SUFFIX = /(^|[^\p{L}\p{N}])key[^\p{L}\p{N}]*(\(\d+\))?$/iu;
/** A word that punctuation sets apart as a label, as in “Elections (solution)” or “Draft: Elections”. */
const TITLE_LABEL = /(^|[([:–—]| - )\s*(draft|solutions?)\s*($|[)\]:–—]| - )/i;

/** Separates words and numbers with single spaces, in lower case. */
const toWords = (text: string): string => (stripAccents(text.toLowerCase()).match(/\p{L}+|\p{N}+/gu) ?? []).join(' ');
const splitCamelCase = (text: string): string => text.replace(/(?<=\p{L})(?=\p{Lu}\p{Ll})|(?<=\p{Ll})(?=\p{Lu})/gu, ' ');

/** `name` has no extension. */
export function isPrivateName(name: string): boolean {
  const spellings = [name, splitCamelCase(name)].map(toWords);
  return KEY_SUFFIX.test(name) || [PRIVATE_NAME_WORD, ...COMMON_PATTERNS].some((pattern) => spellings.some((words) => pattern.test(words)));
}

export const isPrivateTitle = (title: string): boolean =>
  TITLE_LABEL.test(title) || COMMON_PATTERNS.some((pattern) => pattern.test(toWords(title)));

export const findTitleWarning = (title: string): string | null =>
  isPrivateTitle(title) ? `its title, “${title}”, suggests that it is not for students.` : null;

/** True for “DRAFT, do not publish”, but not for “Draft a plan”. */
export const isDraftNotice = (paragraph: string): boolean => /^\W*draft\s*($|[^\s\p{L}])/iu.test(paragraph);
