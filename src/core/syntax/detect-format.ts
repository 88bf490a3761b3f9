// Guesses from its first lines whether a text is a scenario (text or JSON) or a lesson. Kept separate from the parsers so that the page can
// call it without loading them.

const SNIFF_LENGTH = 4_000;

/** Typographic quotes count, so that the parser of the format reports them. Escaped quotes do not, because they are inside a string. */
const FORMAT_TAG = /["“”]format["“”]\s*:\s*["“”]synod-(trace|lecture|scenario|backup|answers|events)["“”]/;

type FormatTag = 'trace' | 'lecture' | 'scenario' | 'backup' | 'answers' | 'events';

export const findFormatTag = (json: string): FormatTag | undefined => FORMAT_TAG.exec(json)?.[1] as FormatTag | undefined;

/** True for JSON with the scenario format tag, or for text whose first non-comment line is a directive of a scenario's head. */
export function looksLikeScenario(text: string): boolean {
  const start = text.slice(0, SNIFF_LENGTH).trimStart();
  if (start.startsWith('{')) return findFormatTag(start) === 'scenario';
  return /^(title\s+\S|engine\s+\d+$|(notation|rules)\s+\w+=|cluster\s+([A-Za-z]+[01]|[1-9Aa])\b)/.test(firstContentLine(start));
}

/** Characters to scan when detecting a lesson file. Front matter, comments or a long introduction can precede its first step. */
const LESSON_SNIFF_LENGTH = 200_000;

/** A Markdown title or front matter, with more Markdown below. A scenario may begin with a comment, which looks like a title. */
export function looksLikeLesson(text: string): boolean {
  let start = text.slice(0, LESSON_SNIFF_LENGTH).replace(/\r\n?/g, '\n').trimStart();
  while (start.startsWith('<!--') && start.includes('-->')) start = start.slice(start.indexOf('-->') + 3).trimStart();
  if (!/^(#{1,2}[ \t\u00a0]+\S|(---|\+{3})[ \t]*\n|<!--|\[.+\]:|.+\n=+[ \t]*\n)/.test(start) || looksLikeScenario(start)) return false;
  return /\n[^\S\n]*(#{2,3}[ \t\u00a0]+\S|```|~~~)/.test(start.slice(0, SNIFF_LENGTH)) || /\n[^\S\n]*(```|~~~)/.test(start);
}

/** Distinguishes a scenario from a trace: a scenario may begin with any word, and a trace begins with a brace. */
export const isScenarioFile = (text: string): boolean =>
  looksLikeScenario(text) || /^[a-z][a-z-]*(\s|$)/.test(firstContentLine(text.slice(0, SNIFF_LENGTH)));

export const firstContentLine = (text: string): string =>
  text
    .split('\n')
    .map((l) => l.trim())
    .find((l) => l !== '' && !l.startsWith('#')) ?? '';
