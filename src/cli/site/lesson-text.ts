// Inspects the source of a lesson before it is published, and removes the parts that only its author should read.
import { sameJson } from '../../base/index.ts';
import { firstContentLine } from '../../core/syntax/detect-format.ts';
import { DiagnosticCollector } from '../../features/lessons/model/diagnostics.ts';
import { readFrontMatter } from '../../features/lessons/model/front-matter.ts';
import { readLessonBlocks, splitLessonLines } from '../../features/lessons/model/lesson-blocks.ts';
import type { LessonField } from '../../features/lessons/model/lesson-fields.ts';
import { MAX_LESSON_LENGTH, parseLesson } from '../../features/lessons/model/parse-lesson.ts';

/** Other fields take any text, so ordinary notes can have them too, as in “- Done: marking”. */
const DISTINCTIVE_FIELDS: readonly LessonField[] = ['engine', 'speed', 'ballots', 'look at', 'goal'];
const SCENARIO_FENCE = /^[^\S\n]*(`{3,}|~{3,})[^\S\n]*scenario\b/im;
const DRAFT_LINE = /^\s*["']?(draft["']?\s*:\s*["']?(true|yes|on|1)|published["']?\s*:\s*["']?(false|no|off|0))\b/i;

/** A title and one heading make a valid lesson, so validity does not show that a Markdown file is meant as one. */
export function hasLessonSyntax(text: string): boolean {
  if (SCENARIO_FENCE.test(text)) return true;
  const blocks = readLessonBlocks(text.slice(0, MAX_LESSON_LENGTH), new DiagnosticCollector());
  if (blocks.some((block) => block.kind === 'option' || (block.kind === 'scenario' && firstContentLine(block.text) !== ''))) return true;
  return (
    blocks.some((block) => block.kind === 'field' && DISTINCTIVE_FIELDS.includes(block.field)) && parseLesson(text).errors.length === 0
  );
}

/** Tests each line of the front matter, so that a YAML error on another line cannot publish a draft. */
export function isDraftLesson(text: string): boolean {
  const lines = splitLessonLines(text);
  const { length } = readFrontMatter(lines, new DiagnosticCollector());
  return lines.slice(0, length).some((line) => DRAFT_LINE.test(line));
}

/** Removes the comments of a valid lesson, and the front matter that it does not use. */
export function removeAuthorNotes(text: string, title: string): string {
  return removeHtmlComments(removeUnusedFrontMatter(removeScenarioComments(text), title));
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

function removeUnusedFrontMatter(text: string, title: string): string {
  const { length, values } = readFrontMatter(splitLessonLines(text.replaceAll('\u00a0', ' ')), new DiagnosticCollector());
  if (length === 0) return text;
  const used = [...values].filter(([key, value]) => key !== 'title' || value.text === title);
  const fields = used.map(([key, value]) => `${key.replaceAll(' ', '-')}: ${JSON.stringify(value.text)}`);
  return ['---', ...fields, '---', ...splitLessonLines(text).slice(length)].join('\n');
}

function removeHtmlComments(text: string): string {
  // The pattern also matches in code, where the lesson shows the text.
  const withoutComments = text.replaceAll(/^[^\S\n]*<!--(?:(?!-->)[^])*-->[^\S\n]*\n|<!--[^]*?-->/gm, '');
  return sameJson(parseLesson(withoutComments).lesson, parseLesson(text).lesson) ? withoutComments : text;
}
