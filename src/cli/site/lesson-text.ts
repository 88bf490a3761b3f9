// Inspects the source of a lesson before it is published.
import { firstContentLine } from '../../core/syntax/detect-format.ts';
import { DiagnosticCollector } from '../../addons/classroom/lessons/model/diagnostics.ts';
import { readFrontMatter } from '../../addons/classroom/lessons/model/front-matter.ts';
import { readLessonBlocks, splitLessonLines } from '../../addons/classroom/lessons/model/lesson-blocks.ts';
import type { LessonField } from '../../addons/classroom/lessons/model/lesson-fields.ts';
import { MAX_LESSON_LENGTH, parseLesson } from '../../addons/classroom/lessons/model/parse-lesson.ts';

/** Other fields take any text, so ordinary notes can have them too, as in “- Done: marking”. */
const DISTINCTIVE_FIELDS: readonly LessonField[] = ['engine', 'speed', 'ballots', 'look at', 'goal'];
const SCENARIO_FENCE = /^[^\S\n]*(`{3,}|~{3,})[^\S\n]*scenario\b/im;
const DRAFT_LINE = /^\s*["']?(draft["']?\s*[:=]\s*["']?(true|yes|on|1)|published["']?\s*[:=]\s*["']?(false|no|off|0))\b/i;

/** A title and one heading make a valid lesson, so validity does not show that a Markdown file is meant as one. */
export function hasLessonSyntax(text: string): boolean {
  if (SCENARIO_FENCE.test(text)) return true;
  const blocks = readLessonBlocks(text.slice(0, MAX_LESSON_LENGTH), new DiagnosticCollector());
  if (blocks.some((block) => block.kind === 'option' || (block.kind === 'scenario' && firstContentLine(block.text) !== ''))) return true;
  return (
    blocks.some((block) => block.kind === 'field' && DISTINCTIVE_FIELDS.includes(block.field)) && parseLesson(text).errors.length === 0
  );
}

/** Tests each line of the front matter, so that a syntax error on another line cannot publish a draft. */
export function isDraftLesson(text: string): boolean {
  const lines = splitLessonLines(text);
  const { length } = readFrontMatter(lines, new DiagnosticCollector());
  return lines.slice(0, length).some((line) => DRAFT_LINE.test(line));
}
