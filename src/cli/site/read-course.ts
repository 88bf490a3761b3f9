// Reads a course folder: its settings, and the files that are course material. Nothing else in the folder is ever published.
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { notationOf, printNotation, titleToLessonId } from '../../base/index.ts';
import type { Course, CourseItem } from '../../features/learn/model/course.ts';
import { isUserFacingError, UserFacingError } from '../../runtime/host/rejected-error.ts';
import { readTraceOrThrow } from '../../runtime/traces/open-source.ts';
import { printStderr } from '../output.ts';
import type { ProgressReporter } from '../progress-reporter.ts';
import { selectCourseFiles } from './course-files.ts';
import { SETTINGS_FILE } from './course-settings.ts';
import { prepareMaterial, solvesAssignment } from './prepare-material.ts';

export interface CourseReading {
  readonly course: Course;
  /** One line for each file or folder that is not published, with the reason. */
  readonly omissions: readonly string[];
  readonly errors: readonly string[];
}

const MATERIAL_EXTENSION = /(\.synod)?\.(md|markdown|json|jsonl|synod|scenario|challenge|txt)$/i;
/** Matches an item's ID. */
const PRIVATE_NAME = /(^|-)(solutions?|solved|answers|submissions?|private|draft)\d*(-|$)|(^|-)key$|^readme$/;

/** Two leading digits only set the order, so that reordering a course keeps its addresses. */
const fileNameToId = (name: string): string => titleToLessonId(name.replace(MATERIAL_EXTENSION, '').replace(/^\d\d[-_. ]+(?=.)/, ''));

export async function readCourse(folder: string, reporter: ProgressReporter): Promise<CourseReading> {
  const itemsByPath = new Map<string, CourseItem>();
  const { settings, files, unlistedPaths, errors: listErrors } = selectCourseFiles(folder);
  const omissions = unlistedPaths.map((path) => `${path}: ${SETTINGS_FILE} does not list it.`);
  const errors = [...listErrors];
  for (const { path } of files) {
    const name = basename(path);
    try {
      const material = findOmissionReason(path, name) ?? (await prepareMaterial(path, reporter));
      if (typeof material === 'string') omissions.push(`${path}: ${material}`);
      else itemsByPath.set(path, requireDistinct(path, { id: fileNameToId(name), ...material }, itemsByPath));
    } catch (error) {
      if (!isUserFacingError(error)) throw error;
      errors.push(error.message.startsWith(path) ? error.message : `${path}: ${error.message}`);
    }
  }
  for (const [path, item] of itemsByPath)
    for (const assignment of itemsByPath.values())
      if (item.kind === 'Run' && assignment.kind === 'Assignment' && (await solvesAssignment(item.text, assignment.text, reporter))) {
        itemsByPath.delete(path);
        omissions.push(`${path}: it solves the assignment “${assignment.title}”. To publish it, remove the assignment.`);
        break;
      }
  for (const [path, item] of itemsByPath) warnOfOtherNotation(path, item, settings.notation);
  return { course: { title: settings.title, notation: settings.notation, items: [...itemsByPath.values()] }, omissions, errors };
}

function warnOfOtherNotation(name: string, { kind, text }: CourseItem, line: string): void {
  const own = kind === 'Lesson' ? {} : notationOf(readTraceOrThrow({ name, text }).run.notation);
  if (printNotation({ ...notationOf(line), ...own }) !== printNotation({ ...own, ...notationOf(line) }))
    printStderr(`${name}: warning: its own notation, ${printNotation(own)}, takes precedence over that of ${SETTINGS_FILE}.`);
}

function findOmissionReason(path: string, name: string): string | null {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory() === true) return 'subfolders are never published.';
  if (!MATERIAL_EXTENSION.test(name) || stats?.isFile() === false) return 'it is not a run, a lesson or an assignment.';
  return PRIVATE_NAME.test(fileNameToId(name)) ? 'its name suggests that it is not for students. To publish it, rename it.' : null;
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
