// Decides which files of a course folder are published. Without a list, a doubtful file is left out. A listed file is never left out: a
// doubt about it is a warning, and a file that must not be published is an error.
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { notationOf, printNotation, titleToLessonId } from '../../base/index.ts';
import type { Course, CourseItem } from '../../features/learn/model/course.ts';
import { isUserFacingError, UserFacingError } from '../../runtime/host/rejected-error.ts';
import { readTraceOrThrow } from '../../runtime/traces/open-source.ts';
import { printStderr } from '../output.ts';
import type { ProgressReporter } from '../progress-reporter.ts';
import { selectCourseFiles, type CourseFile } from './course-files.ts';
import { SETTINGS_FILE } from './course-settings.ts';
import { isMarkdownFile, prepareMaterial, type Material } from './prepare-material.ts';
import { readInputText } from '../files.ts';
import { findSolvedAssignment } from './find-solution.ts';
import { hasLessonSyntax, isDraftLesson } from './lesson-text.ts';
import { isDraftNotice, isPrivateName, isPrivateTitle } from './private-names.ts';

export interface CourseReading {
  readonly course: Course;
  readonly hasList: boolean;
  /** One line for each file or folder that is not published, with the reason. */
  readonly omissions: readonly string[];
  readonly errors: readonly string[];
}

type PreparedFile = CourseFile & Material;

const MATERIAL_EXTENSION = /(\.synod)?\.(md|markdown|json|jsonl|synod|scenario|challenge|txt)$/i;

/** Two leading digits only set the order, so that reordering a course keeps its addresses. */
const itemNameOf = (path: string): string =>
  basename(path)
    .replace(MATERIAL_EXTENSION, '')
    .replace(/^\d\d[-_. ]+(?=.)/, '');

export async function readCourse(folder: string, reporter: ProgressReporter): Promise<CourseReading> {
  const { settings, files, unlistedPaths, errors: listErrors } = selectCourseFiles(folder);
  const omissions = unlistedPaths.map((path) => `${path}: ${SETTINGS_FILE} does not list it.`);
  const errors = [...listErrors];
  const exclude = ({ path, entry }: CourseFile, reason: string): void => {
    if (entry === null) omissions.push(`${path}: ${reason}`);
    else errors.push(`${path} is listed on line ${entry.line} of ${SETTINGS_FILE}, but ${reason}`);
  };
  const reportError = ({ path }: CourseFile, error: unknown): void => {
    if (!isUserFacingError(error)) throw error;
    errors.push(error.message.startsWith(path) ? error.message : `${path}: ${error.message}`);
  };

  const prepared: PreparedFile[] = [];
  for (const file of files) {
    try {
      const material = await prepareFile(file, reporter);
      if (typeof material === 'string') exclude(file, material);
      else prepared.push({ ...file, ...material });
    } catch (error) {
      reportError(file, error);
    }
  }

  const itemsByPath = new Map<string, CourseItem>();
  for (const file of prepared) {
    const { path, entry, item } = file;
    try {
      const solved = entry?.allowsSolution === true ? null : await findSolvedAssignment(file, prepared, reporter);
      if (solved === null) itemsByPath.set(path, requireDistinct(path, { id: titleToLessonId(itemNameOf(path)), ...item }, itemsByPath));
      else exclude(file, `it solves the assignment “${solved.item.title}”. If students may see it, list it with publish-solution.`);
    } catch (error) {
      reportError(file, error);
    }
  }
  const { title, notation, list } = settings;
  for (const [path, item] of itemsByPath) warnOfOtherNotation(path, item, notation);
  return { course: { title, notation, items: [...itemsByPath.values()] }, hasList: list !== null, omissions, errors };
}

/** Returns the reason instead if the file is not published. Doubts come before validation, so that an unfinished draft is no error. */
async function prepareFile({ path, entry }: CourseFile, reporter: ProgressReporter): Promise<Material | string> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory() === true) return 'it is a subfolder.';
  if (!MATERIAL_EXTENSION.test(path) || stats?.isFile() === false) return 'it is not a run, a lesson or an assignment.';
  const checksNames = entry?.allowsSolution !== true;

  const nameDoubt = checksNames && isPrivateName(itemNameOf(path)) ? 'its name suggests that it is not for students.' : null;
  if (entry === null && nameDoubt !== null) return nameDoubt;

  const text = readInputText(path);
  const contentDoubt = isMarkdownFile(path, text) ? findMarkdownDoubt(text) : null;
  if (entry === null && contentDoubt !== null) return contentDoubt;

  const material = await prepareMaterial(path, text, reporter);
  if (typeof material === 'string') return material;
  const { title, description } = material.item;
  const titleDoubt = checksNames && isPrivateTitle(title) ? `its title, “${title}”, suggests that it is not for students.` : null;
  if (entry === null && titleDoubt !== null) return titleDoubt;

  const summaryDoubt = isDraftNotice(description) ? 'its first paragraph marks it as a draft.' : null;
  if (entry === null && summaryDoubt !== null) return summaryDoubt;

  for (const doubt of [nameDoubt, contentDoubt, titleDoubt, summaryDoubt])
    if (doubt !== null) printStderr(`${path}: warning: it is listed, but ${doubt}`);
  return material;
}

function findMarkdownDoubt(text: string): string | null {
  if (isDraftLesson(text)) return 'its front matter marks it as a draft.';
  return hasLessonSyntax(text) ? null : 'it is Markdown without a scenario or other lesson syntax.';
}

function warnOfOtherNotation(name: string, { kind, text }: CourseItem, line: string): void {
  const own = kind === 'Lesson' ? {} : notationOf(readTraceOrThrow({ name, text }).run.notation);
  if (printNotation({ ...notationOf(line), ...own }) !== printNotation({ ...own, ...notationOf(line) }))
    printStderr(`${name}: warning: its own notation, ${printNotation(own)}, takes precedence over that of ${SETTINGS_FILE}.`);
}

function requireDistinct(path: string, item: CourseItem, others: ReadonlyMap<string, CourseItem>): CourseItem {
  if (item.id === '') throw new UserFacingError(`${path} has no letter or digit in its name, which becomes its address. Rename it.`);
  for (const [otherPath, { id, kind, title }] of others) {
    if (id === item.id) throw new UserFacingError(`${path} has the same address as ${otherPath}, #course=${id}. Rename one of them.`);
    // A student's browser tells lessons and assignments apart by their titles.
    if (kind !== 'Run' && kind === item.kind && title === item.title)
      throw new UserFacingError(`${path} has the same title as ${otherPath}, “${title}”. Change one of the titles.`);
  }
  return item;
}
