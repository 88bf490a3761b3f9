// The file in which `synod site` publishes a teacher's course (docs/reference/course-folder.md).
import * as v from 'valibot';
import { stripAccents } from '../../../base/index.ts';

export const COURSE_FILE = 'course.json';
export const MEDIA_FOLDER = 'media/';

const CourseItemSchema = v.object({
  /** The item's short address is `#course=ID`. */
  id: v.string(),
  kind: v.picklist(['Run', 'Lesson', 'Assignment']),
  title: v.string(),
  description: v.string(),
  /** A lesson's Markdown, or a trace. */
  text: v.string(),
});
export type CourseItem = v.InferOutput<typeof CourseItemSchema>;

/** A file that the browser displays itself, such as slides or a picture. */
const CourseMediaSchema = v.object({
  /** Ends in the file's extension, unlike the ID of an item. */
  id: v.string(),
  kind: v.picklist(['PDF', 'Web page', 'Picture', 'Animation', 'Video']),
  title: v.string(),
  /** Relative to the site. Its query changes with the content, so no cache serves an earlier version. */
  url: v.pipe(v.string(), v.startsWith(MEDIA_FOLDER)),
  bytes: v.number(),
  /** The index in the list of all material. */
  position: v.number(),
});
export type CourseMedia = v.InferOutput<typeof CourseMediaSchema>;

export const CourseSchema = v.object({
  title: v.string(),
  notation: v.string(),
  items: v.array(CourseItemSchema),
  /** Separate from `items`, because an open page of release 0.2.0 rejects a course with an unknown kind of item. */
  media: v.exactOptional(v.array(CourseMediaSchema)),
});
export type Course = v.InferOutput<typeof CourseSchema>;

export type CourseEntry = CourseItem | CourseMedia;

export const isCourseMedia = (entry: CourseEntry): entry is CourseMedia => 'url' in entry;

/** Returns the items and the media files in the teacher's order. */
export function listCourseEntries({ items, media = [] }: Course): CourseEntry[] {
  const entries: CourseEntry[] = [...items];
  for (const file of media) entries.splice(file.position, 0, file);
  return entries;
}

/** Ignores case, accents and Unicode normalization, which a typed address does not share with the ID. */
export function findByCourseId<Entry extends CourseEntry>(entries: readonly Entry[], id: string): Entry | undefined {
  const keyOf = (text: string): string => stripAccents(text).toLowerCase();
  return entries.find((entry) => keyOf(entry.id) === keyOf(id));
}
