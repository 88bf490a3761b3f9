// Builds a course from the files that `course.txt` lists. A listed file is never left out: if it must not be published, that is an error.
import { notateProse, notationOf, printNotation } from '../../base/index.ts';
import {
  isCourseLecture,
  isCourseMedia,
  MEDIA_FOLDER,
  type Course,
  type CourseEntry,
  type CourseItem,
} from '../../addons/classroom/learn/model/course.ts';
import { UserFacingError } from '../../runtime/host/rejected-error.ts';
import { readRunSettings, readTraceOrThrow } from '../../runtime/traces/open-source.ts';
import { printStderr } from '../output.ts';
import type { ProgressReporter } from '../progress-reporter.ts';
import type { CourseSelection } from './course-files.ts';
import { SETTINGS_FILE } from './course-settings.ts';
import { withTitle, type Material } from './prepare-material.ts';
import { nameItems, nameParts, type ItemName } from './item-names.ts';
import { describeFileError, screenFiles, type PreparedFile } from './screen-files.ts';
import { formatBookmarkQuestion } from '../../core/history/run-annotations.ts';
import { parseLesson } from '../../addons/classroom/lessons/model/parse-lesson.ts';

export interface CourseReading {
  readonly course: Course;
  /** The content of each media file, by its path in the site. */
  readonly mediaFiles: ReadonlyMap<string, Buffer>;
  readonly errors: readonly string[];
}

export async function readCourse(selection: CourseSelection, reporter: ProgressReporter): Promise<CourseReading> {
  const { accepted, refused, errors: fileErrors } = await screenFiles(selection.files, reporter);
  const errors = [
    ...selection.errors,
    ...fileErrors,
    ...refused.map(({ file, reason }) => `${file.path} is listed on line ${file.line} of ${SETTINGS_FILE}, but ${reason}`),
  ];
  const { id, title, notation } = selection.settings;
  const names = nameItems(accepted.map((file) => ({ path: file.path, kind: 'item' in file ? file.item.kind : file.kind })));
  const entriesByPath = new Map<string, CourseEntry>();
  const items: Course['items'] = [];
  const mediaFiles = new Map<string, Buffer>();
  for (const [position, file] of accepted.entries()) {
    const name = names[position]!;
    try {
      const published = toPublishedFile(file, name);
      entriesByPath.set(file.path, requireDistinct(file.path, published.entry, entriesByPath));
      items.push(...(isCourseMedia(published.entry) ? [published.entry] : published.items));
      for (const item of published.items) warnOfOtherNotation(file.path, item, notation);
      if ('content' in file) mediaFiles.set(MEDIA_FOLDER + name.releasedId, file.content);
    } catch (error) {
      errors.push(describeFileError(file.path, error));
    }
  }
  const lectures = [...entriesByPath.values()].filter(isCourseLecture);
  return {
    course: { ...(id !== null && { id }), title, notation, items, ...(lectures.length > 0 && { lectures }) },
    mediaFiles,
    errors,
  };
}

interface PublishedFile {
  /** Its row in the course's list. */
  readonly entry: CourseEntry;
  /** What students' browsers store copies of. */
  readonly items: readonly CourseItem[];
}

function toPublishedFile(file: PreparedFile, name: ItemName): PublishedFile {
  const { releasedId, defaultTitle } = name;
  const ids = idsOf(name);
  if ('content' in file) {
    // The file keeps its released name, because other pages may link directly to it.
    const url = `${MEDIA_FOLDER}${encodeURIComponent(releasedId)}?v=${file.checksum}`;
    return { entry: { ...ids, kind: file.kind, title: defaultTitle, url, bytes: file.content.length }, items: [] };
  }
  if (file.parts === undefined) {
    const item = { ...ids, ...withTitle(file, defaultTitle) };
    return { entry: item, items: [item] };
  }
  const partNames = nameParts(file.parts.map(({ item }) => item.title));
  const items = file.parts.map((part, index) => ({ ...idsOf(name, `--${partNames[index]}`), ...withTitle(part, `Part ${index + 1}`) }));
  const { title, description } = file.item;
  const stamp = file.document && { document: file.document };
  return { entry: { ...ids, kind: 'Run', title: title || defaultTitle, description, ...stamp, parts: items.map(({ id }) => id) }, items };
}

const idsOf = ({ id, aliases }: ItemName, suffix = ''): Pick<CourseItem, 'id' | 'aliases'> => ({
  id: id + suffix,
  ...(aliases.length > 0 && { aliases: aliases.map((alias) => alias + suffix) }),
});

function warnOfOtherNotation(name: string, { kind, text }: Material['item'], line: string): void {
  const run = kind === 'Lesson' ? null : readTraceOrThrow({ name, text }).run;
  const own = notationOf(run?.notation);
  // An assignment's text is converted, and so is a caption that the teacher has not edited.
  const ownTexts =
    run?.bookmarks.flatMap((b) => [b.generatedTitle ? '' : b.title, b.explanation, formatBookmarkQuestion(b)]) ?? listLessonTexts(text);
  const [node] = /\bn[1-9]\b/.exec(ownTexts.join(' ')) ?? [];
  const displayed = node && notateProse(node, { ...notationOf(line), ...own });
  if (displayed !== node && kind !== 'Assignment')
    printStderr(`${name}: warning: its text says ${node}, but the board shows ${displayed}. Your own text is not converted.`);
  if (printNotation({ ...notationOf(line), ...own }) !== printNotation({ ...own, ...notationOf(line) }))
    printStderr(`${name}: warning: its own notation, ${printNotation(own)}, takes precedence over that of ${SETTINGS_FILE}.`);
}

function requireDistinct(path: string, item: CourseEntry, others: ReadonlyMap<string, CourseEntry>): CourseEntry {
  if (item.id === '') throw new UserFacingError(`${path} has no letter or digit in its name, which becomes its address. Rename it.`);
  for (const [otherPath, { id, kind, title }] of others) {
    if (id === item.id) throw new UserFacingError(`${path} has the same address as ${otherPath}, #course=${id}. Rename one of them.`);
    // Students could not tell the two apart in the course's list.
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
