// Finds out which entry of the earlier site each entry of a course continues, and gives the duplicates of a document their own IDs.
import { jsonChecksum, titleToLessonId } from '../../base/index.ts';
import {
  findItemStamp,
  findLectureOfPart,
  isCourseLecture,
  isCourseMedia,
  listLectureParts,
  type Course,
  type CourseEntry,
} from '../../addons/classroom/learn/model/course.ts';
import { parseLesson } from '../../addons/classroom/lessons/model/parse-lesson.ts';
import { runChecksumOf } from '../../core/trace/run-checksum.ts';
import { readTrace } from '../../core/trace/trace-file.ts';

export interface EntryMatch {
  /** The earlier entry of each entry that has one. No two entries have the same. */
  readonly predecessors: ReadonlyMap<CourseEntry, CourseEntry>;
  /** The document ID under which each stamped entry is published. No two entries have the same. */
  readonly documentIds: ReadonlyMap<CourseEntry, string>;
}

interface Identity {
  readonly entry: CourseEntry;
  readonly documentId: string | undefined;
  /** A checksum of everything but the title. */
  readonly content: string;
  /** The ID of a file. For a part, it is its title and the ID that its lecture has in the earlier site. */
  readonly place: string;
}

type Relation = (current: Identity, earlier: Identity) => boolean;

/** The ID of a duplicate starts with this, so that the next publication knows from which document it is derived. */
const duplicatePrefixOf = (documentId: string): string => jsonChecksum(documentId);

const isSameDocument: Relation = ({ documentId }, earlier) =>
  documentId !== undefined && (earlier.documentId === documentId || earlier.documentId?.startsWith(duplicatePrefixOf(documentId)) === true);
const lacksStamp: Relation = (current, earlier) => current.documentId === undefined || earlier.documentId === undefined;
const hasSameContent: Relation = (current, earlier) => current.content === earlier.content;
const hasSamePlace: Relation = (current, earlier) => current.place === earlier.place && current.entry.kind === earlier.entry.kind;

/**
 * The strongest evidence comes first. The first four rules tell the duplicates of a document apart. Parts of the same title share a place,
 * and are paired in their order. Any other rule applies only if it leaves one earlier entry.
 */
const RULES: readonly (readonly Relation[])[] = [
  [isSameDocument, hasSamePlace, hasSameContent],
  [isSameDocument, hasSamePlace],
  [isSameDocument, hasSameContent],
  [isSameDocument],
  [lacksStamp, hasSamePlace, hasSameContent],
  [lacksStamp, hasSameContent],
  [hasSamePlace],
];

export function matchEntries(course: Course, earlier: Course): EntryMatch {
  const earlierLectures = (earlier.lectures ?? []).map((entry) => identify(earlier, entry));
  const earlierItems = earlier.items.map((entry) => identify(earlier, entry, findLectureOfPart(earlier, entry.id)));
  const lectures = (course.lectures ?? []).map((entry) => identify(course, entry));
  const lecturePairs = pairUp(lectures, earlierLectures);
  const items = course.items.map((entry) => {
    const lecture = lectures.find((each) => each.entry === findLectureOfPart(course, entry.id));
    return identify(course, entry, lecture && (lecturePairs.get(lecture) ?? lecture).entry);
  });
  const pairs = new Map([...lecturePairs, ...pairUp(items, earlierItems)]);
  return {
    predecessors: new Map([...pairs].map(([current, predecessor]) => [current.entry, predecessor.entry])),
    documentIds: assignDocumentIds([...lectures, ...items], [...earlierLectures, ...earlierItems], pairs),
  };
}

function identify(course: Course, entry: CourseEntry, lecture?: CourseEntry): Identity {
  const place = lecture === undefined ? entry.id : `${lecture.id}/${titleToLessonId(entry.title)}`;
  const { documentId, content } = inspect(course, entry);
  return { entry, documentId, content: jsonChecksum([entry.kind, content]), place };
}

/** The text of an earlier item may be invalid, for example if a later release has published it. */
function inspect(course: Course, entry: CourseEntry): { readonly documentId?: string | undefined; readonly content: unknown } {
  if (isCourseMedia(entry)) return { content: entry.url.split('?').at(-1) };
  if (isCourseLecture(entry))
    return { documentId: entry.document?.id, content: listLectureParts(course, entry).map((part) => inspect(course, part).content) };
  if (entry.kind === 'Lesson') {
    const { lesson } = parseLesson(entry.text);
    return { documentId: findItemStamp(entry)?.id, content: lesson === null ? entry.text : [lesson.intro, lesson.scenario, lesson.stops] };
  }
  const trace = readTrace(entry.text);
  if (!trace.ok) return { content: entry.text };
  const { run } = trace.value;
  // The title of an assignment is also that of its bookmark.
  const bookmarks = entry.kind === 'Assignment' ? run.bookmarks.map((bookmark) => ({ ...bookmark, title: '' })) : run.bookmarks;
  return { documentId: findItemStamp(entry)?.id, content: runChecksumOf({ ...run, title: '', bookmarks }) };
}

function pairUp(entries: readonly Identity[], earlier: readonly Identity[]): ReadonlyMap<Identity, Identity> {
  const pairs = new Map<Identity, Identity>();
  const unpaired = new Set(earlier);
  for (const rule of RULES)
    for (const entry of entries.filter((each) => !pairs.has(each))) {
      const [first, second] = [...unpaired].filter((other) => rule.every((holds) => holds(entry, other)));
      if (first === undefined || (second !== undefined && !rule.includes(hasSamePlace))) continue;
      pairs.set(entry, first);
      unpaired.delete(first);
    }
  return pairs;
}

/** A duplicate keeps its ID even after the original is removed, because students' copies of the original would otherwise continue with it. */
function assignDocumentIds(
  entries: readonly Identity[],
  earlier: readonly Identity[],
  pairs: ReadonlyMap<Identity, Identity>,
): EntryMatch['documentIds'] {
  const ids = new Map<CourseEntry, string>();
  const used = new Set(earlier.map(({ documentId }) => documentId));
  for (const current of entries) {
    const { entry, documentId } = current;
    if (documentId === undefined) continue;
    const predecessor = pairs.get(current);
    if (predecessor !== undefined && isSameDocument(current, predecessor)) {
      ids.set(entry, predecessor.documentId!);
      continue;
    }
    const derive = (attempt: number): string => duplicatePrefixOf(documentId) + jsonChecksum([entry.id, attempt]);
    let id = earlier.some((other) => isSameDocument(current, other)) ? derive(0) : documentId;
    for (let attempt = 0; used.has(id); attempt++) id = derive(attempt);
    used.add(id);
    ids.set(entry, id);
  }
  return ids;
}
