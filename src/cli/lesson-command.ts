// `synod lesson`: validates each lesson file, and prints each error with its line number.
import { estimateLessonMinutes } from '../addons/classroom/lessons/model/duration.ts';
import { parseLesson, type LessonParseResult } from '../addons/classroom/lessons/model/parse-lesson.ts';
import { describeWrongKind } from '../runtime/files/file-kinds.ts';
import { EXIT_CODES, type ExitCode, type CommandOptions } from './commands.ts';
import { readInputText } from './files.ts';
import { printStdout, printStderr } from './output.ts';
import { checkLesson } from '../addons/classroom/lessons/model/check-lesson.ts';
import type { LessonDiagnostic } from '../addons/classroom/lessons/model/diagnostics.ts';
import { loadCodeForText } from '../runtime/engines/load-old-runs.ts';

export async function lessonCommand({ files }: CommandOptions<'lesson'>): Promise<ExitCode> {
  let mistakeCount = 0;
  for (const file of files) {
    const text = readInputText(file, { checksLength: true });
    const read = parseLesson(text);
    const wrongKind = read.lesson === null ? describeWrongKind(text, 'The file', ['lesson']) : null;
    if (wrongKind !== null) {
      mistakeCount++;
      printStdout(`${file}:1: ${wrongKind}`);
      continue;
    }
    const mistakes = await findLessonMistakes(read);
    printLessonWarnings(file, read);
    mistakeCount += mistakes.length;
    for (const { line, message } of mistakes) printStdout(`${file}:${line}: ${message}`);
    if (mistakes.length === 0 && read.lesson !== null) {
      const { title, stops } = read.lesson;
      const questions = stops.filter((s) => s.question !== null).length;
      const warnings = read.warnings.length === 0 ? '' : ` Warnings: ${read.warnings.length}.`;
      const counts = `Steps: ${stops.length}, questions: ${questions}, minutes: about ${estimateLessonMinutes(read.lesson)}.`;
      printStdout(`${file}: “${title}”, no errors. ${counts}${warnings}`);
    }
  }
  return mistakeCount === 0 ? EXIT_CODES.success : EXIT_CODES.problemFound;
}

/** Warnings go to standard error and do not change the exit code. */
export function printLessonWarnings(file: string, { warnings }: LessonParseResult): void {
  for (const { line, message } of warnings) printStderr(`${file}:${line}: warning: ${message}`);
}

export async function findLessonMistakes(read: LessonParseResult): Promise<readonly LessonDiagnostic[]> {
  await loadCodeForText(read.scenarios);
  return checkLesson(read);
}
