// Decodes a file as plain text, or explains why it is not text. The page and the CLI read every scenario, challenge and trace through this
// module. Callers validate the content.
import { MAX_SCENARIO_CHARACTERS, MAX_TRACE_CHARACTERS, formatInteger, ok, errorResult, type Result } from '../../base/index.ts';
import { looksLikeLesson } from '../../core/syntax/detect-format.ts';
import {
  EMBEDDED_JSON_PATTERN,
  normalizeImportedText,
  NON_LF_LINE_ENDINGS,
  stripAnsiColors,
  stripCodeFence,
} from '../../core/scenario/clean-text.ts';
import { looksLikeVectorClockLog } from '../../core/trace/external-log.ts';
import { decodeText, describeInvalidText } from './decode-text.ts';
import { classifyText } from './file-kinds.ts';
import { OPENED_FILES_MESSAGE } from './opened-files.ts';
import { isWorkbook } from './zip-format.ts';

/** Number of leading characters inspected to detect a file's type. */
const SNIFF_LENGTH = 4_000;
/** Cleaning can shorten a text, so a text that is slightly over its limit is left to its parser. */
const LIMIT_TOLERANCE = 1.1;

export interface TextOptions {
  /** The caller reports a text that is too long, so such a text is returned without cleaning. */
  readonly checksLength?: boolean;
}

/** Returns a file's text unchanged. `name` is used in error messages. */
export function decodeRawTextFile(bytes: Uint8Array, name: string): Result<string> {
  const text = decodeText(bytes);
  if (text !== null) return ok(text);
  if (!isWorkbook(bytes)) return errorResult(`${describeInvalidText(name)} ${OPENED_FILES_MESSAGE}`);
  return errorResult(
    `${name} is an Excel workbook; expected plain text. Synod reads a workbook only as a table of logs, a gradebook or marks.`,
  );
}

/** Decodes and cleans a file's text. */
export function decodeTextFile(bytes: Uint8Array, name: string, options: TextOptions = {}): Result<string> {
  const text = decodeRawTextFile(bytes, name);
  return text.ok ? cleanImportedText(text.value, name, options) : text;
}

/** Decodes JavaScript, and keeps its line numbers. */
export function decodeSourceFile(bytes: Uint8Array, name: string): Result<string> {
  const text = decodeText(bytes);
  if (text === null) return errorResult(describeInvalidText(name));
  return ok(stripCodeFence(stripAnsiColors(text.replace(/\r\n?|[\u2028\u2029]/g, '\n'))));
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
  if (isLesson) return ok(plain);
  if (isOneLine(head))
    return errorResult(
      `${name} is one line, and all of it a title; expected a line for each thing that the scenario says. Its line breaks are lost.`,
    );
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

/** Detects a scenario whose line breaks were lost, so that the `cluster` line is part of the title. */
const isOneLine = (head: string): boolean => /^title [^\n]* cluster (n1|[1-9])\b[^\n]*$/.test(head.trimEnd());
