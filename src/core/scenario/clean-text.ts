// The plain characters that a language means, where another program has put its own: Word, mail and learning platforms change line ends, spaces,
// dashes, quotes and the first letter of a line. For scenarios, challenges and traces alike. What a person wrote as content (titles, notes, values) stays.
import type { HeadName } from './directive.ts';

/** The text with plain characters, wherever they are not content. A plain text comes back as it is. */
export function cleanText(given: string): string {
  const found = withoutColours(given);
  const text = FENCE.test(found) ? found.replace(FENCE, '$1').replace(FENCE_END, '$1') : found;
  return /^[\s\u200b]*\{/.test(text) ? plainJson(text) : plainLines(text);
}

/** Output saved from a terminal has colour codes. Where no line starts with one, they may be part of a value. */
const ESCAPE = '\u001b';
const COLOUR = new RegExp(`${ESCAPE}\\[[\\d;]*[mK]`, 'g');
const STARTS_COLOURED = new RegExp(`^${COLOUR.source}`, 'm');

export const withoutColours = (text: string): string => (STARTS_COLOURED.test(text) ? text.replace(COLOUR, '') : text);

/** Copied from a forum or a chat, a text may have the marks of a code block around it. Its lines keep their numbers. */
const FENCE = /^(\s*)```[\w-]*[ \t]*(?=[\r\n])/;
const FENCE_END = /([\r\n])```\s*$/;

/** What ends a line in texts of other programs. */
export const LINE_ENDS = /\r\n?|[\v\f\u0085\u2028\u2029]/g;
const INVISIBLE = /[\u00ad\u200b-\u200f\u2060]/g;
const DASHES = /[\u2010-\u2015\u2212]/g;
/** What Word makes of an arrow: a character of its font Wingdings. */
const WORD_ARROW = '\uf0e0';

// Scenarios and challenges. Lines keep their numbers.

/** Lines whose rest is content: what a person reads, and the name of a file. */
const CONTENT: Readonly<Record<Exclude<HeadName, 'engine'> | 'question' | 'from', true>> = {
  title: true,
  about: true,
  group: true,
  try: true,
  question: true,
  from: true,
};

const plainLines = (text: string): string => text.replace(LINE_ENDS, '\n').split('\n').map(plainLine).join('\n');

function plainLine(line: string): string {
  const [, indent = '', found = '', rest = ''] = /^(\s*)(\S+)(.*)$/.exec(line) ?? [];
  const first = plainWord(found);
  if (first === '' || first.startsWith('#')) return line;
  const name = /^[A-Za-z-]+$/.test(first) ? first.toLowerCase() : first;
  if (Object.hasOwn(CONTENT, name)) return `${indent}${name}${rest}`;
  const onlyOptions = name === 'cluster' || name === 'set';
  return `${indent}${name}${rest.replace(/\S+/g, onlyOptions ? plainWord : plainName)}`;
}

const plainWord = (word: string): string => word.replace(INVISIBLE, '').replace(DASHES, '-').replace(WORD_ARROW, '->');

/** Of `x=4`, the value is content. */
function plainName(word: string): string {
  const end = word.indexOf('=');
  return end < 0 ? plainWord(word) : `${plainWord(word.slice(0, end))}${word.slice(end)}`;
}

// Traces, and scenarios in JSON. Content stands in strings. Blank lines go, since a trace counts its lines.

function plainJson(text: string): string {
  const json = text
    .replace(/^[\s\u200b]+/, '')
    .replace(/\r\n?/g, '\n') // never within a string
    .trimEnd();
  return `${ODD.test(json) ? outsideStrings(json, plainPiece) : json}\n`;
}

/** Without one of these, a long trace need not be taken to pieces. */
const ODD = /[^\S \t\n]|[“”„\u0085\u00ad\u200b-\u200f\u2060]|\n\s*\n/;

/** Typographic quotes around a string, and all white space that JSON does not know. */
const TYPOGRAPHIC = /[“”„]([^“”„"]*)[“”]|[^\S \t\n]|[\u00ad\u200b-\u200f\u2060]/g;

const plainPiece = (piece: string): string =>
  piece
    .replace(LINE_ENDS, '\n')
    .replace(TYPOGRAPHIC, (_, quoted?: string) => (quoted === undefined ? ' ' : `"${quoted}"`))
    .replace(/\n\s*\n/g, '\n');

function outsideStrings(json: string, change: (piece: string) => string): string {
  const pieces: string[] = [];
  for (let at = 0; at < json.length;) {
    const quote = json.indexOf('"', at);
    const open = quote < 0 ? json.length : quote;
    const end = endOfString(json, open);
    pieces.push(change(json.slice(at, open)), json.slice(open, end));
    at = end;
  }
  return pieces.join('');
}

function endOfString(json: string, open: number): number {
  let at = open + 1;
  while (at < json.length && json[at] !== '"') at += json[at] === '\\' ? 2 : 1;
  return at + 1;
}
