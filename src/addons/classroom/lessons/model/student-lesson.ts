// Makes the copy of a lesson that students receive.
import { sameJson, truncateText } from '../../../../base/index.ts';
import { parseBlockTokens, visitMarkdownTokens } from '../../../../core/markdown/markdown-parser.ts';
import { DiagnosticCollector } from './diagnostics.ts';
import { readFrontMatter } from './front-matter.ts';
import { readLessonBlocks, splitLessonLines } from './lesson-blocks.ts';
import { parseLesson } from './parse-lesson.ts';

/** Removes a lesson's comments, and the front matter that it does not use. A lesson with neither is returned as it is. */
export function toStudentLesson(text: string): string {
  return removeHtmlComments(removeUnusedFrontMatter(removeScenarioComments(text), parseLesson(text).lesson?.title));
}

/** Obsidian's comment, and an HTML comment that is mistyped or that the student copy could not remove. */
const NOTE_START = /%%|<![-–—]/;

/** Returns the reason not to give a lesson to students if its student copy has a note outside of code, or else null. */
export function describeVisibleNote(text: string): string | null {
  if (!NOTE_START.test(text)) return null;
  const notes: string[] = [];
  visitMarkdownTokens(parseBlockTokens(toStudentLesson(text)), ({ type, content }) => {
    if (type === 'text' && NOTE_START.test(content)) notes.push(content.slice(content.search(NOTE_START)));
  });
  if (notes[0] === undefined) return null;
  return `students would see the note “${truncateText(notes[0], 40)}”. To hide it, write “<!-- note -->”.`;
}

function removeScenarioComments(text: string): string {
  const commentLines = new Set<number>();
  for (const block of readLessonBlocks(text, new DiagnosticCollector())) {
    if (block.kind !== 'scenario') continue;
    for (const [offset, line] of block.text.split('\n').entries()) if (line.trim().startsWith('#')) commentLines.add(block.line + offset);
  }
  if (commentLines.size === 0) return text;
  return splitLessonLines(text)
    .filter((_, index) => !commentLines.has(index + 1))
    .join('\n');
}

function removeUnusedFrontMatter(text: string, title: string | undefined): string {
  const { length, values } = readFrontMatter(splitLessonLines(text.replaceAll('\u00a0', ' ')), new DiagnosticCollector());
  if (length === 0) return text;
  const used = [...values].filter(([key, value]) => key !== 'title' || value.text === (title ?? value.text));
  const written = splitLessonLines(text)
    .slice(0, length)
    .filter((line) => !/^(---|\.\.\.)?\s*$/.test(line));
  if (written.length === used.length && !written.some((line) => /[#{]/.test(line))) return text;
  const fields = used.map(([key, value]) => `${key.replaceAll(' ', '-')}: ${JSON.stringify(value.text)}`);
  const body = splitLessonLines(text).slice(length).join('\n');
  return fields.length === 0 && !/^\s*---/.test(body) ? body.replace(/^\n+/, '') : ['---', ...fields, '---', body].join('\n');
}

/** A comment with its line if it has one to itself, or else the comment alone. An unclosed comment extends to the end. */
const HTML_COMMENT = /^[^\S\n]*<!--(?:(?!-->)[^])*-->[^\S\n]*\n|<!--(?:[^]*?-->|[^]*)/gm;
/** Limits the work of testing comments one by one. */
const MAX_REPARSED_CHARACTERS = 20_000_000;

function removeHtmlComments(text: string): string {
  const { lesson } = parseLesson(text);
  const isSameLesson = (edited: string): boolean => sameJson(parseLesson(edited).lesson, lesson);
  const withoutComments = text.replaceAll(HTML_COMMENT, '');
  if (isSameLesson(withoutComments)) return withoutComments;
  // The pattern also matches in code, where the lesson shows the text.
  const starts = [...text.matchAll(/(^[^\S\n]*)?<!--/gm)].slice(0, MAX_REPARSED_CHARACTERS / text.length);
  const pattern = new RegExp(HTML_COMMENT);
  return starts.reduceRight((kept, start) => {
    pattern.lastIndex = start.index;
    const { index } = pattern.exec(kept)!;
    const [before, after] = [kept.slice(0, index), kept.slice(pattern.lastIndex)];
    // A comment may separate two blocks, which then need a blank line.
    return [before + after, `${before}\n${after}`].find(isSameLesson) ?? kept;
  }, text);
}
