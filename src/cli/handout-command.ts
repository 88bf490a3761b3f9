// `synod handout`: exports lessons for printing or for other tools. Accepts built-in lesson IDs and lesson files.
import { existsSync } from 'node:fs';
import { drainGenerator } from '../core/history/searching.ts';
import { toLatex } from '../core/print/to-latex.ts';
import { findWorksheetWarning } from '../addons/classroom/handouts/model/worksheet.ts';
import { HANDOUT_FORMATS } from '../addons/classroom/handouts/model/handouts.ts';
import { buildWorksheetDocument } from '../addons/classroom/handouts/model/worksheet-document.ts';
import type { Lesson } from '../addons/classroom/lessons/model/lesson.ts';
import { parseLesson } from '../addons/classroom/lessons/model/parse-lesson.ts';
import { describeVisibleNote } from '../addons/classroom/lessons/model/student-lesson.ts';
import { BUILT_IN_LESSON_IDS, findBuiltInLesson, listBuiltInLessons } from '../addons/classroom/lessons/model/built-in-lessons.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { UsageError } from './arguments.ts';
import { EXIT_CODES, type ExitCode, type CommandOptions } from './commands.ts';
import { readInputText, rejectWrongKind } from './files.ts';
import { findLessonMistakes, printLessonWarnings } from './lesson-command.ts';
import { printStderr, writeOutput } from './output.ts';

export async function handoutCommand({ files, format, paper, onePerPage, out }: CommandOptions<'handout'>): Promise<ExitCode> {
  const [kind, ...lessonNames] = files;
  const handout = HANDOUT_FORMATS.find((h) => h.id === kind);
  if (handout === undefined)
    throw new UsageError(`The handout kind is ${kind ?? 'missing'}; expected one of ${HANDOUT_FORMATS.map((h) => h.id).join(', ')}.`);
  if (handout.id !== 'worksheet' && format !== null) throw new UsageError(`--format applies to a worksheet, not to ${handout.id}.`);
  const loaded: Lesson[] = [];
  for (const name of lessonNames) {
    loaded.push(await loadLessonByName(name, handout.isForStudents));
    const warning = handout.id === 'worksheet' ? findWorksheetWarning(loaded.at(-1)!) : null;
    if (warning !== null) printStderr(`${name}: warning: ${warning}`);
  }
  const lessons = lessonNames.length === 0 ? listBuiltInLessons() : loaded;
  if (format === 'pdf' || format === 'latex') {
    const document = { ...drainGenerator(buildWorksheetDocument(lessons, { onePerPage })), paper };
    await writeOutput(out, [format === 'latex' ? toLatex(document) : await (await import('./pdf.ts')).createDocumentPdf(document)]);
  } else await writeOutput(out, handout.make(lessons, { onePerPage }));
  return EXIT_CODES.success;
}

async function loadLessonByName(name: string, isForStudents: boolean): Promise<Lesson> {
  const builtIn = findBuiltInLesson(name);
  if (builtIn !== undefined) return builtIn;
  if (name !== '-' && !existsSync(name))
    throw new UserFacingError(`${name} is not a lesson; expected a lesson file, or one of ${BUILT_IN_LESSON_IDS.join(', ')}.`);
  const text = readInputText(name);
  const read = parseLesson(text);
  if (read.lesson === null) rejectWrongKind(name, text, ['lesson']);
  printLessonWarnings(name, read);
  const [mistake] = await findLessonMistakes(read);
  if (mistake !== undefined) throw new UserFacingError(`${name}:${mistake.line}: ${mistake.message}`);
  const reason = isForStudents ? describeVisibleNote(text) : null;
  if (reason !== null) throw new UserFacingError(`${name}: ${reason}`);
  return read.lesson!;
}
