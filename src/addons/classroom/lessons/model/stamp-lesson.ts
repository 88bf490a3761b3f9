// Writes the stamp of a shared lesson into its front matter. The rest of its text is unchanged.
import { sameJson } from '../../../../base/index.ts';
import type { DocumentStamp } from '../../../../core/trace/document-stamp.ts';
import { DiagnosticCollector } from './diagnostics.ts';
import { readFrontMatter } from './front-matter.ts';
import { splitLessonLines } from './lesson-blocks.ts';
import { printLessonStamp, splitLessonStamp, STAMP_KEY } from './lesson-stamp.ts';
import { MAX_LESSON_LENGTH } from './parse-lesson.ts';

/** Sets or removes the stamp. A lesson gets none if that would make it too long, or break its front matter, such as one written as JSON. */
export function withLessonStamp(lesson: string, stamp: DocumentStamp | undefined): string {
  const { text } = splitLessonStamp(lesson);
  if (stamp === undefined) return text;
  const stamped = insertStamp(text, printLessonStamp(stamp));
  return stamped.length <= MAX_LESSON_LENGTH && sameJson(summarizeFrontMatter(stamped), summarizeFrontMatter(text)) ? stamped : text;
}

function insertStamp(text: string, stamp: string): string {
  const newline = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
  const [opening, marks] = /^\s*(---|\+{3})[ \t]*(?:\r\n?|\n)/.exec(text) ?? [];
  const line = marks === '+++' ? `${STAMP_KEY} = "${stamp}"` : `${STAMP_KEY}: ${stamp}`;
  if (opening !== undefined) return opening + line + newline + text.slice(opening.length);
  return text.replace(/^\ufeff?/, (mark) => mark + ['---', line, '---', '', ''].join(newline));
}

function summarizeFrontMatter(text: string): unknown {
  const diagnostics = new DiagnosticCollector();
  const { values } = readFrontMatter(splitLessonLines(text), diagnostics);
  return [[...values].map(([key, value]) => [key, value.text]), diagnostics.errors.length, diagnostics.warnings.length];
}
