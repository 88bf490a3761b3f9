// Parses untrusted JSON lines, with limits on total size, line length, nesting depth and field names. Errors name the offending line.
import { MAX_TRACE_CHARACTERS, errorMessageOf, formatInteger, truncateText } from '../../base/index.ts';

const MAX_TRACE_LINE_LENGTH = 4_000_000;
export const MAX_JSON_DEPTH = 12;

export type JsonObject = Readonly<Record<string, unknown>>;

export const isJsonObject = (found: unknown): found is JsonObject => typeof found === 'object' && found !== null && !Array.isArray(found);

/** Ends the reading of an invalid trace file. `readTrace` returns the message as its error. */
export class TraceFormatError extends Error {}

export function rejectTrace(message: string): never {
  throw new TraceFormatError(message);
}

/** Parses lazily, so that the caller can reject an earlier line first. @throws TraceFormatError */
export function* parseJsonLines(text: string): Generator<JsonObject> {
  if (text.length > MAX_TRACE_CHARACTERS)
    rejectTrace(`The file has ${formatInteger(text.length)} characters; expected at most ${formatInteger(MAX_TRACE_CHARACTERS)}.`);
  let start = text.charCodeAt(0) === 0xfeff ? 1 : 0; // Skip the byte order mark that some editors add.
  for (let number = 1; start < text.length; number++) {
    const newline = text.indexOf('\n', start);
    const end = newline < 0 ? text.length : newline;
    yield parseJsonLine(text.slice(start, end), `Line ${number}`);
    start = end + 1;
  }
}

function parseJsonLine(line: string, where: string): JsonObject {
  if (line.length > MAX_TRACE_LINE_LENGTH)
    rejectTrace(`${where} has ${formatInteger(line.length)} characters; expected at most ${formatInteger(MAX_TRACE_LINE_LENGTH)}.`);
  if (isTooDeep(line)) rejectTrace(`${where} is nested too deeply; expected at most ${MAX_JSON_DEPTH} levels.`);
  let parsed: unknown;
  try {
    parsed = JSON.parse(line);
  } catch (error) {
    const isClosed = line.trimEnd().endsWith('}');
    if (line.startsWith('{"') && !isClosed)
      rejectTrace(`${where} is incomplete: the file is truncated, or an email program has wrapped the line.`);
    if (line.startsWith('{') && isClosed)
      rejectTrace(`${where}: found a syntax error, ${quoteForError(errorMessageOf(error), 100)}; expected valid JSON.`);
  }
  if (!isJsonObject(parsed)) rejectTrace(`${where}: found ${quoteForError(line)}; expected a JSON object.`);
  const unsafe = findUnsafeContent(parsed);
  if (unsafe !== null) rejectTrace(`${where}: found ${unsafe}.`);
  // A decoder inserts U+FFFD for invalid UTF-8. A U+FFFD typed by a user is always written as an escape.
  const mark = line.indexOf('\ufffd');
  if (mark >= 0) rejectTrace(`${where}: found invalid bytes at character ${mark + 1}; expected UTF-8.`);
  return parsed;
}

/** Quotes untrusted text for an error message, truncated and without control characters. */
export function quoteForError(text: string, maxLength = 60): string {
  const clean = text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\ufffd]+/gu, ' ').trim();
  if (clean === '') return 'no readable text';
  return `“${truncateText(clean, maxLength)}”`;
}

// Runs before parsing, so that deeply nested input never reaches the parser.
export function isTooDeep(line: string): boolean {
  let depth = 0;
  let inString = false;
  for (let i = 0; i < line.length; i++) {
    const c = line.charCodeAt(i);
    if (inString) {
      if (c === 0x5c) i++;
      else if (c === 0x22) inString = false;
    } else if (c === 0x22) inString = true;
    else if (c === 0x7b || c === 0x5b) {
      if (++depth > MAX_JSON_DEPTH) return true;
    } else if (c === 0x7d || c === 0x5d) depth--;
  }
  return false;
}

// Finds `Object.prototype` field names such as `__proto__`, which would pass a check for known names, and lone surrogates, which cannot be
// written to a file.
function findUnsafeContent(value: unknown): string | null {
  if (typeof value === 'string')
    return /\p{Surrogate}/u.test(value) ? `an unpaired surrogate in ${quoteForError(value)}; expected valid Unicode` : null;
  if (typeof value !== 'object' || value === null) return null;
  for (const name of Object.keys(value)) {
    if (!Array.isArray(value) && name in Object.prototype)
      return `a field ${quoteForError(name)}, which is reserved; expected another name`;
    const within = findUnsafeContent((value as Record<string, unknown>)[name]);
    if (within !== null) return within;
  }
  return null;
}
