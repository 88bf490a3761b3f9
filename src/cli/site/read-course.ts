// Decides which files of a course folder are published. Without a list, a doubtful file is left out. A listed file is never left out: a
// warning about it is a warning, and a file that must not be published is an error.
import { statSync } from 'node:fs';
import { notate, withNotation, notationOf, printNotation } from '../../base/index.ts';
import { isCourseMedia, MEDIA_FOLDER, type Course, type CourseEntry, type CourseItem } from '../../addons/classroom/learn/model/course.ts';
import { isUserFacingError, UserFacingError } from '../../runtime/host/rejected-error.ts';
import { readRunSettings, readTraceOrThrow } from '../../runtime/traces/open-source.ts';
import { printStderr } from '../output.ts';
import type { ProgressReporter } from '../progress-reporter.ts';
import { selectCourseFiles, type CourseFile } from './course-files.ts';
import { SETTINGS_FILE } from './course-settings.ts';
import { isMarkdownFile, prepareMaterial, withTitle, type Material } from './prepare-material.ts';
import { readInputText } from '../files.ts';
import { findSolvedAssignment, listAssignmentStarts } from './find-solution.ts';
import { itemNameOf, nameItems, type ItemName } from './item-names.ts';
import { isMediaFile, MEDIA_EXTENSIONS } from './media-formats.ts';
import { prepareMedia, type PreparedMedia } from './prepare-media.ts';
import { hasLessonSyntax, isDraftLesson } from './lesson-text.ts';
import { findTitleWarning, isDraftNotice, isPrivateName } from './private-names.ts';
import { formatBookmarkQuestion } from '../../core/history/run-annotations.ts';
import { parseLesson } from '../../addons/classroom/lessons/model/parse-lesson.ts';

export interface CourseReading {
  readonly course: Course;
  /** The content of each media file, by its path in the site. */
  readonly mediaFiles: ReadonlyMap<string, Buffer>;
  readonly hasList: boolean;
  /** One line for each file or folder that is not published, with the reason. */
  readonly omissions: readonly string[];
  readonly errors: readonly string[];
}

type PreparedFile = CourseFile & (Material | PreparedMedia);

const MATERIAL_EXTENSION = /(\.synod)?\.(md|markdown|json|jsonl|synod|scenario|challenge|txt)$/i;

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

  const materials = prepared.flatMap((file) => ('item' in file ? file : (file.embedded ?? [])));
  const published: PreparedFile[] = [];
  const assignmentStarts = await listAssignmentStarts(materials);
  for (const file of prepared) {
    const material = 'item' in file ? file : file.embedded;
    try {
      const solved =
        material === null || file.entry?.allowsSolution === true ? null : await findSolvedAssignment(material, assignmentStarts, reporter);
      if (solved === null) published.push(file);
      else exclude(file, `it solves the assignment “${solved.item.title}”. If students may see it, list it with publish-solution.`);
    } catch (error) {
      reportError(file, error);
    }
  }

  const { id, title, notation, list } = settings;
  const names = nameItems(published.map((file) => ({ path: file.path, kind: 'item' in file ? file.item.kind : file.kind })));
  const entriesByPath = new Map<string, CourseEntry>();
  const mediaFiles = new Map<string, Buffer>();
  for (const [position, file] of published.entries()) {
    const name = names[position]!;
    try {
      const entry = requireDistinct(file.path, toCourseEntry(file, name, position), entriesByPath);
      entriesByPath.set(file.path, entry);
      if ('item' in file) warnOfOtherNotation(file.path, file.item, notation);
      else mediaFiles.set(MEDIA_FOLDER + name.releasedId, file.content);
    } catch (error) {
      reportError(file, error);
    }
  }
  const entries = [...entriesByPath.values()];
  const items = entries.filter((entry): entry is CourseItem => !isCourseMedia(entry));
  return {
    course: { ...(id !== null && { id }), title, notation, items, media: entries.filter(isCourseMedia) },
    mediaFiles,
    hasList: list !== null,
    omissions,
    errors,
  };
}

function toCourseEntry(file: PreparedFile, { id, aliases, releasedId, defaultTitle }: ItemName, position: number): CourseEntry {
  const ids = { id, ...(aliases.length > 0 && { aliases: [...aliases] }) };
  if ('item' in file) return { ...ids, ...withTitle(file, defaultTitle) };
  // The file keeps its released name, because other pages may link directly to it.
  const url = `${MEDIA_FOLDER}${encodeURIComponent(releasedId)}?v=${file.checksum}`;
  return { ...ids, kind: file.kind, title: defaultTitle, url, bytes: file.content.length, position };
}

/** Returns the reason instead if the file is not published. Doubts come before validation, so that an unfinished draft is no error. */
async function prepareFile({ path, entry }: CourseFile, reporter: ProgressReporter): Promise<Material | PreparedMedia | string> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory() === true) return 'it is a subfolder.';
  if (!(MATERIAL_EXTENSION.test(path) || isMediaFile(path)) || stats?.isFile() === false)
    return `it is not a run, a lesson or an assignment.${entry === null ? '' : ` Other files must be one of ${MEDIA_EXTENSIONS.join(', ')}.`}`;
  const checksNames = entry?.allowsSolution !== true;

  const nameDoubt = checksNames && isPrivateName(itemNameOf(path)) ? 'its name suggests that it is not for students.' : null;
  if (entry === null && nameDoubt !== null) return nameDoubt;

  if (isMediaFile(path)) {
    if (entry === null) return `a file of this kind is published only if ${SETTINGS_FILE} lists it.`;
    const media = await prepareMedia(path, reporter);
    if (typeof media !== 'string') printDoubts(path, [nameDoubt, checksNames ? media.answersWarning : null, media.notesWarning]);
    return media;
  }

  const text = readInputText(path);
  const contentDoubt = isMarkdownFile(path, text) ? findMarkdownWarning(text) : null;
  if (entry === null && contentDoubt !== null) return contentDoubt;

  const material = await prepareMaterial(path, text, reporter);
  if (typeof material === 'string') return material;
  const { title, description } = material.item;
  const titleDoubt = checksNames ? findTitleWarning(title) : null;
  if (entry === null && titleDoubt !== null) return titleDoubt;

  const summaryDoubt = isDraftNotice(description) ? 'its first paragraph marks it as a draft.' : null;
  if (entry === null && summaryDoubt !== null) return summaryDoubt;

  printDoubts(path, [nameDoubt, contentDoubt, titleDoubt, summaryDoubt]);
  return material;
}

function printDoubts(path: string, doubts: readonly (string | null)[]): void {
  for (const warning of doubts) if (warning !== null) printStderr(`${path}: warning: it is listed, but ${warning}`);
}

function findMarkdownWarning(text: string): string | null {
  if (isDraftLesson(text)) return 'its front matter marks it as a draft.';
  return hasLessonSyntax(text) ? null : 'it is Markdown without a scenario or other lesson syntax.';
}

function warnOfOtherNotation(name: string, { kind, text }: Material['item'], line: string): void {
  const run = kind === 'Lesson' ? null : readTraceOrThrow({ name, text }).run;
  const own = notationOf(run?.notation);
  // An assignment's text is converted, and so is a caption that the teacher has not edited.
  const ownTexts =
    run?.bookmarks.flatMap((b) => [b.generatedTitle ? '' : b.title, b.explanation, formatBookmarkQuestion(b)]) ?? listLessonTexts(text);
  const [node] = /\bn[1-9]\b/.exec(ownTexts.join(' ')) ?? [];
  const displayed = node && withNotation({ ...notationOf(line), ...own }, () => notate(node));
  if (displayed !== node && kind !== 'Assignment')
    printStderr(`${name}: warning: its text says ${node}, but the board shows ${displayed}. Your own text is not converted.`);
  if (printNotation({ ...notationOf(line), ...own }) !== printNotation({ ...own, ...notationOf(line) }))
    printStderr(`${name}: warning: its own notation, ${printNotation(own)}, takes precedence over that of ${SETTINGS_FILE}.`);
}

function requireDistinct(path: string, item: CourseEntry, others: ReadonlyMap<string, CourseEntry>): CourseEntry {
  if (item.id === '') throw new UserFacingError(`${path} has no letter or digit in its name, which becomes its address. Rename it.`);
  for (const [otherPath, { id, kind, title }] of others) {
    if (id === item.id) throw new UserFacingError(`${path} has the same address as ${otherPath}, #course=${id}. Rename one of them.`);
    // A student's browser tells lessons and assignments apart by their titles.
    if ((kind === 'Lesson' || kind === 'Assignment') && kind === item.kind && title === item.title)
      throw new UserFacingError(`${path} has the same title as ${otherPath}, “${title}”. Change one of the titles.`);
  }
  return item;
}

/** Returns nothing for a lesson that chooses its own notation. */
function listLessonTexts(text: string): readonly string[] {
  const { lesson, scenarios } = parseLesson(text);
  if (lesson === null || scenarios.some((scenario) => readRunSettings(scenario)?.notation.names !== undefined)) return [];
  return lesson.stops.flatMap(({ title, prose, question }) => [title, ...prose, question?.ask ?? '']);
}
