// The file in which `synod site` publishes a teacher's course (docs/guide/publishing.md).
import * as v from 'valibot';
import { jsonChecksum, stripAccents } from '../../../../base/index.ts';
import { documentStampSchema, findStamp, type DocumentStamp } from '../../../../core/trace/document-stamp.ts';
import { IDENTITY_FILE_VERSION } from '../../../../core/trace/version.ts';
import { splitLessonStamp } from '../../lessons/model/lesson-stamp.ts';

export const COURSE_FILE = 'course.json';
export const MEDIA_FOLDER = 'media/';

/** Other IDs that the entry has in an earlier publication or release, or next to other files. Their addresses and stored work lead to this entry. */
const AliasesSchema = v.exactOptional(v.array(v.string()));

const CourseItemSchema = v.object({
  /** The item's short address is `#course=ID`. */
  id: v.string(),
  aliases: AliasesSchema,
  kind: v.picklist(['Run', 'Lesson', 'Assignment']),
  title: v.string(),
  description: v.string(),
  /** A lesson's Markdown, or a trace. */
  text: v.string(),
});
export type CourseItem = v.InferOutput<typeof CourseItemSchema>;

/** A lecture with several parts. Each part is an item, so it is stored and corrected like any other run. */
const CourseLectureSchema = v.object({
  id: v.string(),
  aliases: AliasesSchema,
  kind: v.literal('Run'),
  title: v.string(),
  description: v.string(),
  /** The stamp of the lecture file. */
  document: v.exactOptional(documentStampSchema),
  /** The IDs of its items, in order. */
  parts: v.array(v.string()),
});
export type CourseLecture = v.InferOutput<typeof CourseLectureSchema>;

/** A file that the browser displays itself, such as slides or a picture. */
const CourseMediaSchema = v.object({
  /** Ends in the file's extension, unlike the ID of an item. */
  id: v.string(),
  aliases: AliasesSchema,
  kind: v.picklist(['PDF', 'Web page', 'Picture', 'Animation', 'Video']),
  title: v.string(),
  /** Relative to the site. Its query changes with the content, so no cache serves an earlier version. */
  url: v.pipe(v.string(), v.startsWith(MEDIA_FOLDER)),
  bytes: v.number(),
});
export type CourseMedia = v.InferOutput<typeof CourseMediaSchema>;

const CourseFileSchema = v.object({
  /** Identifies the course in students' browsers. Without it, the site's path does. */
  id: v.exactOptional(v.string()),
  title: v.string(),
  notation: v.string(),
  /** In the teacher's order. */
  items: v.array(v.variant('kind', [CourseItemSchema, CourseMediaSchema])),
  lectures: v.exactOptional(v.array(CourseLectureSchema)),
});
export type Course = v.InferOutput<typeof CourseFileSchema>;

/** Releases up to 0.6.0 published the media in a separate list, each with its index in `listCourseEntries`. */
export const CourseSchema = v.pipe(
  v.object({
    ...CourseFileSchema.entries,
    media: v.optional(v.array(v.object({ ...CourseMediaSchema.entries, position: v.number() })), []),
  }),
  v.transform(({ media, ...course }): Course => {
    const entries = listCourseEntries(course);
    for (const { position, ...file } of media) entries.splice(position, 0, file);
    return { ...course, items: entries.flatMap((entry) => (isCourseLecture(entry) ? listLectureParts(course, entry) : [entry])) };
  }),
);

export type CourseEntry = CourseItem | CourseLecture | CourseMedia;

export const isCourseMedia = (entry: CourseEntry): entry is CourseMedia => 'url' in entry;
export const isCourseLecture = (entry: CourseEntry): entry is CourseLecture => 'parts' in entry;
export const isCourseItem = (entry: CourseEntry): entry is CourseItem => 'text' in entry;

/** Lists what students' browsers store copies of: all items except the media. */
export const listCopiedItems = ({ items }: Course): CourseItem[] => items.filter(isCourseItem);

export const findLectureOfPart = ({ lectures = [] }: Course, item: string): CourseLecture | undefined =>
  lectures.find(({ parts }) => parts.includes(item));

export const listLectureParts = (course: Course, { parts }: CourseLecture): CourseItem[] =>
  parts.flatMap((part) => listCopiedItems(course).find(({ id }) => id === part) ?? []);

/** The file keeps the released kind `Run` for a lecture. */
export const kindLabelOf = ({ kind }: Pick<CourseEntry, 'kind'>): string => (kind === 'Run' ? 'Lecture' : kind);

/** Returns the material in the teacher's order. A lecture takes the place of its parts. */
export const listCourseEntries = (course: Course): CourseEntry[] => [
  ...new Set(course.items.map((item) => findLectureOfPart(course, item.id) ?? item)),
];

/** A row of the course's front page, and of its list in the learning path. */
export interface CourseRow {
  readonly entry: CourseEntry;
  /** The lesson that has the title of the row's lecture. */
  readonly lesson: CourseItem | undefined;
}

/** A lesson that was exported from a lecture has its title, and shares its row. */
export function listCourseRows(course: Course): CourseRow[] {
  const entries = listCourseEntries(course);
  const findLecture = (title: string): CourseEntry | undefined => entries.find((entry) => entry.kind === 'Run' && entry.title === title);
  const findLesson = (title: string): CourseItem | undefined =>
    listCopiedItems(course).find((item) => item.kind === 'Lesson' && item.title === title);
  return entries
    .filter(({ kind, title }) => kind !== 'Lesson' || findLecture(title) === undefined)
    .map((entry) => ({ entry, lesson: entry === findLecture(entry.title) ? findLesson(entry.title) : undefined }));
}

/** Ignores case, accents and Unicode normalization, which a typed address does not share with the ID. */
export function findByCourseId<Entry extends CourseEntry>(entries: readonly Entry[], id: string): Entry | undefined {
  const keyOf = (text: string): string => stripAccents(text).toLowerCase();
  const matches = (other: string): boolean => keyOf(other) === keyOf(id);
  return entries.find((entry) => matches(entry.id)) ?? entries.find(({ aliases = [] }) => aliases.some(matches));
}

/** The start of every trace that Synod writes. */
const TRACE_VERSION = /^(\{"format":"synod-trace","version":)(\d+)/;

/** A course item's version is the checksum of its text. Publishing it in a later trace version does not change it. */
export const versionOf = ({ text }: Pick<CourseItem, 'text'>): string =>
  jsonChecksum(
    text.replace(TRACE_VERSION, (_, start: string, version: string) => start + Math.min(Number(version), IDENTITY_FILE_VERSION)),
  );

export const findItemStamp = ({ kind, text }: CourseItem): DocumentStamp | undefined =>
  kind === 'Lesson' ? splitLessonStamp(text).stamp : findStamp(text);

/** Finds the item of a stored lesson or run, by its document or else by its ID. That ID may now be an alias, and another item's ID too. */
export function findItemOfCopy(
  course: Course,
  storedAs: 'lesson' | 'run',
  origin: { readonly item: string; readonly version: string; readonly documentId?: string | undefined },
): CourseItem | undefined {
  const items = listCopiedItems(course).filter(({ kind }) => (kind === 'Lesson') === (storedAs === 'lesson'));
  const [sameDocument, other] = items.filter((item) => origin.documentId !== undefined && findItemStamp(item)?.id === origin.documentId);
  if (sameDocument !== undefined && other === undefined) return sameDocument;
  const candidates = items.filter(({ id, aliases = [] }) => [id, ...aliases].includes(origin.item));
  if (candidates.length <= 1) return candidates[0];
  return candidates.find((item) => versionOf(item) === origin.version) ?? findByCourseId(candidates, origin.item);
}
