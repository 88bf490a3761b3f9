// Decodes a file as plain text, or explains why it is not text. The page and the CLI read every scenario, challenge and trace through this
// module. Callers validate the content.
import {
  MAX_SCENARIO_CHARACTERS,
  MAX_TRACE_CHARACTERS,
  formatInteger,
  findTraceUrlParams,
  ok,
  errorResult,
  type Result,
} from '../../base/index.ts';
import { looksLikeLesson, looksLikeScenario } from '../../core/syntax/detect-format.ts';
import {
  EMBEDDED_JSON_PATTERN,
  normalizeImportedText,
  NON_LF_LINE_ENDINGS,
  stripAnsiColors,
  stripCodeFence,
} from '../../core/scenario/clean-text.ts';
import { looksLikeVectorClockLog } from '../../core/trace/external-log.ts';
import { classifyText, describeBinaryFile, describeMarkupFile } from './file-kinds.ts';

/** Number of leading characters inspected to detect a file's type. */
const SNIFF_LENGTH = 4_000;
/** Cleaning can shorten a text, so a text that is slightly over its limit is left to its parser. */
const LIMIT_TOLERANCE = 1.1;

export interface TextOptions {
  /** The caller reports a text that is too long, so such a text is returned without cleaning. */
  readonly checksLength?: boolean;
}

/** Decodes and cleans a file's text. `name` is used in error messages. */
export function decodeTextFile(bytes: Uint8Array, name: string, options: TextOptions = {}): Result<string> {
  const why = describeBinaryFile(bytes, name);
  if (why !== null) return errorResult(why);
  const encoding = detectEncoding(bytes);
  const text = tryDecode(bytes, encoding);
  if (text !== null) return cleanImportedText(text, name, options);
  const line = lineOf('\ufffd', new TextDecoder(encoding).decode(bytes));
  return errorResult(
    `${name}, line ${line}: found bytes that are no text in ${encoding.toUpperCase()}; expected UTF-8. Save it again with that encoding.`,
  );
}

/** Decodes JavaScript, and keeps its line numbers. Bytes of a legacy encoding become U+FFFD, which is harmless in a comment. */
export function decodeSourceFile(bytes: Uint8Array, name: string): Result<string> {
  const why = describeBinaryFile(bytes, name);
  if (why !== null) return errorResult(why);
  const text = new TextDecoder(detectEncoding(bytes)).decode(bytes);
  return ok(stripCodeFence(stripAnsiColors(text.replace(/\r\n?|[\u2028\u2029]/g, '\n'))));
}

/** Returns null if the bytes are invalid in this encoding. */
function tryDecode(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Cleans and checks text that is already decoded, such as pasted text. A long text of a kind that needs no cleaning is returned as it is. */
export function cleanImportedText(text: string, name: string, { checksLength = false }: TextOptions = {}): Result<string> {
  if (looksLikeVectorClockLog(text)) return ok(text.replace(NON_LF_LINE_ENDINGS, '\n'));
  const start = stripAnsiColors(text.slice(0, MAX_SCENARIO_CHARACTERS));
  const isLesson = looksLikeLesson(start);
  const limit = text.length > MAX_SCENARIO_CHARACTERS ? findCleaningLimit(text, start) : null;
  const isTooLong = text.length > (limit?.characters ?? MAX_SCENARIO_CHARACTERS) * LIMIT_TOLERANCE;
  // A lesson is prose, so its parser cleans only the scenarios inside it.
  const plain = isTooLong ? text : isLesson ? stripAnsiColors(text) : normalizeImportedText(text);
  const head = plain.slice(0, SNIFF_LENGTH).trimStart();
  if (head === '') return errorResult(`${name} is empty; expected a text.`);
  if (plain.includes('\0'))
    return errorResult(`${name}, line ${lineOf('\0', plain)}: found a NUL, which no text has; expected plain text.`);
  if (isLesson) return ok(plain);
  if (containsLink(head))
    return errorResult(`${name} holds a link; expected the run itself. Open the link in a browser, and save the run there as a file.`);
  if (isOneLine(head))
    return errorResult(
      `${name} is one line, and all of it a title; expected a line for each thing that the scenario says. Its line breaks are lost.`,
    );
  if (head.startsWith('<')) return errorResult(describeMarkupFile(plain, name));
  if (!isTooLong || limit === null || checksLength) return ok(plain);
  return errorResult(
    `${name} has ${formatInteger(text.length)} characters; expected at most ${formatInteger(limit.characters)} for ${limit.label}.`,
  );
}

/** Returns null for a kind of text whose reader checks its own limit and does not depend on cleaning. */
function findCleaningLimit(text: string, start: string): { readonly characters: number; readonly label: string } | null {
  const kind = classifyText(text);
  if (kind === 'challenge') {
    const startLimit = EMBEDDED_JSON_PATTERN.test(start) ? MAX_TRACE_CHARACTERS : MAX_SCENARIO_CHARACTERS;
    return { characters: MAX_SCENARIO_CHARACTERS + startLimit, label: 'an assignment with its starting point' };
  }
  if (kind !== null && kind !== 'trace' && kind !== 'scenario' && kind !== 'answers') return null;
  if (normalizeImportedText(start.slice(0, SNIFF_LENGTH)).startsWith('{'))
    return { characters: MAX_TRACE_CHARACTERS, label: 'a saved run or other JSON' };
  return { characters: MAX_SCENARIO_CHARACTERS, label: kind === null ? 'a scenario, lesson or table' : 'a scenario' };
}

// Detects the encoding from the BOM. Without one, relies on the first character being ASCII, which has a zero byte in UTF-16.
export function detectEncoding([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? 'utf-16be' : 'utf-8';
}

const lineOf = (found: string, text: string): number => text.slice(0, text.indexOf(found)).split(/\r\n?|\n/).length;

/** Detects a scenario whose line breaks were lost, so that the `cluster` line is part of the title. */
const isOneLine = (head: string): boolean => /^title [^\n]* cluster (n1|[1-9])\b[^\n]*$/.test(head.trimEnd());

/** Detects a URL on its own or in a sentence, or a Windows or macOS shortcut file. */
const containsLink = (head: string): boolean =>
  /^(\[InternetShortcut\]|https?:\/\/|<\?xml[^]*<key>URL<)/i.test(head) ||
  (!head.startsWith('{') && !looksLikeScenario(head) && findTraceUrlParams(head).length > 0);
