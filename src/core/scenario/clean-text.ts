// Undoes the changes that word processors, email and learning platforms make to scenarios and challenges: line endings, spaces, dashes
// and capitalization. User content (titles, notes, values) is preserved.
import type { MetadataFieldName } from './directive.ts';

/** Normalizes the syntax characters of imported text. Clean text is returned unchanged. */
export function normalizeImportedText(input: string): string {
  const text = stripCodeFence(stripAnsiColors(input));
  return STARTS_AS_JSON.test(text) ? normalizeJson(text) : normalizeLines(text);
}

const STARTS_AS_JSON = /^\s*\{/;

/**
 * Saved terminal output has ANSI color codes. They are stripped only if a line starts with one, since they could otherwise be part of a
 * value.
 */
const ESCAPE = '\u001b';
const ANSI_COLOR = new RegExp(`${ESCAPE}\\[[\\d;]*[mK]`, 'g');
const LINE_STARTS_WITH_COLOR = new RegExp(`^${ANSI_COLOR.source}`, 'm');

export const stripAnsiColors = (text: string): string => (LINE_STARTS_WITH_COLOR.test(text) ? text.replace(ANSI_COLOR, '') : text);

/** Text copied from a forum or chat may be wrapped in a code fence. Removing it preserves line numbers. */
const FENCE = /^(\s*)```[\w-]*[ \t]*(?=[\r\n])/;
const FENCE_END = /([\r\n])```\s*$/;

export const stripCodeFence = (text: string): string => (FENCE.test(text) ? text.replace(FENCE, '$1').replace(FENCE_END, '$1') : text);

/** Matches line terminators other than LF. */
export const NON_LF_LINE_ENDINGS = /\r\n?|[\v\f\u0085\u2028\u2029]/g;
const INVISIBLE = /[\u00ad\u200b-\u200f\u2060]/g;
const DASHES = /[\u2010-\u2015\u2212]/g;
/** Microsoft Word autocorrects a typed arrow to this Wingdings character. */
const WORD_ARROW = '\uf0e0';

// Normalization of scenario and challenge files. Line numbers are preserved.

/** Keywords followed by free text or a file name, which must not be normalized. */
const FREE_TEXT_KEYWORDS: Readonly<
  Record<Exclude<MetadataFieldName, 'engine' | 'notation' | 'rules' | 'story' | 'subject'> | 'question' | 'hint' | 'from', true>
> = {
  title: true,
  about: true,
  group: true,
  try: true,
  code: true,
  question: true,
  hint: true,
  from: true,
};

/** A challenge may end in a trace or a JSON scenario, whose strings are free text. */
export const EMBEDDED_JSON_PATTERN = /\{(?<=^[^\S\r\n]*from[^\S\r\n]+below\s+\{)/im;

function normalizeLines(text: string): string {
  const jsonStart = text.search(EMBEDDED_JSON_PATTERN);
  if (jsonStart >= 0) return normalizeLines(text.slice(0, jsonStart)) + normalizeJson(text.slice(jsonStart));
  return text.replace(NON_LF_LINE_ENDINGS, '\n').split('\n').map(normalizeLine).join('\n');
}

function normalizeLine(line: string): string {
  const [, indent = '', found = '', rest = ''] = /^(\s*)(\S+)(.*)$/.exec(line) ?? [];
  const first = normalizeWord(found);
  if (first === '' || first.startsWith('#')) return line;
  const name = /^[A-Za-z-]+$/.test(first) ? first.toLowerCase() : first;
  if (Object.hasOwn(FREE_TEXT_KEYWORDS, name)) return `${indent}${name}${rest}`;
  const onlyOptions = name === 'cluster' || name === 'set';
  return `${indent}${name}${rest.replace(/\S+/g, onlyOptions ? normalizeWord : normalizeKeyPart)}`;
}

const normalizeWord = (word: string): string => word.replace(INVISIBLE, '').replace(DASHES, '-').replace(WORD_ARROW, '->');

/** Normalizes only the part before `=`, since the value in `x=4` is user content. */
function normalizeKeyPart(word: string): string {
  const end = word.indexOf('=');
  return end < 0 ? normalizeWord(word) : `${normalizeWord(word.slice(0, end))}${word.slice(end)}`;
}

/** JSON is not repaired. A raw CR cannot occur inside one of its strings, so only line endings change. */
const normalizeJson = (text: string): string => `${text.replace(/\r\n?/g, '\n').trim()}\n`;
