// Makes the copy of a lesson that students receive. It is printed from the parsed lesson, so it lacks whatever the parser discards.
import { truncateText } from '../../../../base/index.ts';
import { parseBlockTokens, visitMarkdownTokens } from '../../../../core/markdown/markdown-parser.ts';
import { hasAllWordsOf } from '../../../../core/markdown/print-markdown.ts';
import type { LessonDiagnostic } from './diagnostics.ts';
import type { LessonBlock } from './lesson-blocks.ts';
import { splitLessonStamp } from './lesson-stamp.ts';
import { parseLesson, type LessonParseResult } from './parse-lesson.ts';
import { blockKeyOf, printLessonBlocks, readShownBlocks } from './print-lesson.ts';
import { withLessonStamp } from './stamp-lesson.ts';

/** Whether the text has a word that the lesson neither shows nor runs, such as a comment. The stamp does not count. */
export const hasHiddenText = (text: string): boolean => !hasAllWordsOf(splitLessonStamp(text).text, printShownWords(text));

/** Whether `before` hides a word more often than `after` does. Neither has a stamp. */
export const losesHiddenText = (before: string, after: string): boolean =>
  before !== after &&
  hasHiddenText(before) &&
  !hasAllWordsOf(`${before}\n${printShownWords(after)}`, `${after}\n${printShownWords(before)}`);

const printShownWords = (text: string): string => printLessonBlocks(readShownBlocks(text));

/** A lesson without hidden text is returned as it is. `findStudentCopyError` tells whether the copy can be shared. */
export const toStudentLesson = (text: string): string =>
  hasHiddenText(text) ? withLessonStamp(printShownLesson(text), splitLessonStamp(text).stamp) : text;

/** Parses a lesson so that it is equal to its student copy, whichever release has made that copy. */
export function parseShownLesson(text: string): LessonParseResult {
  const parsed = parseLesson(text);
  return parsed.errors.length > 0 ? parsed : parseLesson(printShownLesson(text));
}

function printShownLesson(text: string): string {
  const blocks = readShownBlocks(text);
  const printed = printLessonBlocks(blocks);
  return findChangedBlock(blocks, printed) === undefined ? printed : printLessonBlocks(blocks, true);
}

function findChangedBlock(blocks: readonly LessonBlock[], copy: string): LessonBlock | undefined {
  const keys = readShownBlocks(copy).map(blockKeyOf);
  return blocks.find((block, i) => blockKeyOf(block) !== keys[i]) ?? (keys.length > blocks.length ? blocks.at(-1) : undefined);
}

/** For a lesson without errors, returns an error if its student copy would not play the same. */
export function findStudentCopyError(text: string): LessonDiagnostic | null {
  const copy = toStudentLesson(text);
  if (copy === text) return null;
  const changed = findChangedBlock(readShownBlocks(text), copy);
  if (changed !== undefined)
    return { line: changed.line, message: 'This text would look different in the student copy. Simplify its Markdown.' };
  const [error] = parseLesson(copy).errors;
  return error === undefined ? null : { line: 1, message: `The student copy would have an error. ${error.message}` };
}

/** Obsidian's comment, and an HTML comment that is mistyped or that the parser shows. */
const NOTE_START = /%%|<![-–—]/;

/** Returns the reason not to give a lesson to students if it shows a note outside of code, or else null. */
export function describeVisibleNote(text: string): string | null {
  if (!NOTE_START.test(text)) return null;
  const notes: string[] = [];
  visitMarkdownTokens(parseBlockTokens(toStudentLesson(text)), ({ type, content }) => {
    if (type === 'text' && NOTE_START.test(content)) notes.push(content.slice(content.search(NOTE_START)));
  });
  if (notes[0] === undefined) return null;
  return `students would see the note “${truncateText(notes[0], 40)}”. To hide it, write “<!-- note -->”.`;
}
