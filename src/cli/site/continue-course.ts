// Makes a course the next version of the earlier site, so that its addresses and the students' work lead to the same material.
import {
  findByCourseId,
  findItemStamp,
  findLectureOfPart,
  isCourseItem,
  isCourseLecture,
  isCourseMedia,
  kindLabelOf,
  type Course,
  type CourseEntry,
} from '../../addons/classroom/learn/model/course.ts';
import { withLessonStamp } from '../../addons/classroom/lessons/model/stamp-lesson.ts';
import { withStamp } from '../../core/trace/document-stamp.ts';
import { matchEntries, type EntryMatch } from './match-entries.ts';

export interface ContinuedCourse {
  readonly course: Course;
  /** One clause for each way in which students or links no longer reach what they did in the earlier site. */
  readonly losses: readonly string[];
}

interface Addresses {
  readonly id: string;
  readonly aliases: readonly string[];
}

type Predecessors = EntryMatch['predecessors'];

const listAllEntries = ({ items, lectures = [] }: Course): CourseEntry[] => [...lectures, ...items];

/** Leaves out an alias that only identifies stored work, because its address opens another entry. */
const listAddresses = (course: Course, entry: CourseEntry): string[] =>
  [entry.id, ...(entry.aliases ?? [])].filter((address) => findByCourseId(listAllEntries(course), address) === entry);

/** `course` has the addresses and the stamps of its files. */
export function continueCourse(course: Course, earlier: Course = { title: '', notation: '', items: [] }): ContinuedCourse {
  const { predecessors, documentIds } = matchEntries(course, earlier);
  const partIds = choosePartIds(course, earlier, predecessors);
  const addresses = carryAddresses(course, earlier, predecessors, partIds);
  const publish = <Entry extends CourseEntry>(entry: Entry): Entry => {
    const { id, aliases } = addresses.get(entry)!;
    return { ...withDocumentId(entry, documentIds.get(entry)), id, ...(aliases.length > 0 && { aliases }) };
  };
  const lectures = course.lectures?.map((lecture) => ({ ...publish(lecture), parts: lecture.parts.map((id) => partIds.get(id)!) }));
  const continued = { ...course, items: course.items.map(publish), ...(lectures && { lectures }) };
  const predecessorsById = new Map([...predecessors].map(([entry, predecessor]) => [addresses.get(entry)!.id, predecessor]));
  return {
    course: continued,
    losses: [...describeChangedId(earlier, course), ...describeLostAddresses(earlier, continued, predecessorsById)],
  };
}

function withDocumentId<Entry extends CourseEntry>(entry: Entry, id: string | undefined): Entry {
  if (id === undefined) return entry;
  if (isCourseItem(entry)) {
    const stamp = { ...findItemStamp(entry)!, id };
    return { ...entry, text: (entry.kind === 'Lesson' ? withLessonStamp : withStamp)(entry.text, stamp) };
  }
  return isCourseLecture(entry) ? { ...entry, document: { ...entry.document, id } } : entry;
}

/**
 * Maps the ID that each part's title gives it to the published ID. They differ if the part would take over the address of another one, and
 * with it the students' answers, as when the first of two parts with the same title is renamed.
 */
function choosePartIds(course: Course, earlier: Course, predecessors: Predecessors): ReadonlyMap<string, string> {
  const parts = course.items.flatMap((part) => {
    const lecture = findLectureOfPart(course, part.id);
    if (lecture === undefined) return [];
    const predecessor = predecessors.get(part);
    const isUnmoved = predecessor?.title === part.title && findLectureOfPart(earlier, predecessor.id)?.id === lecture.id;
    return [{ id: part.id, predecessor, isUnmoved }];
  });
  const ids = new Map(parts.filter(({ isUnmoved }) => isUnmoved).map(({ id, predecessor }) => [id, predecessor!.id]));
  const isTaken = (id: string, predecessor: CourseEntry | undefined): boolean =>
    [...ids.values()].includes(id) || ![undefined, predecessor].includes(findByCourseId(listAllEntries(earlier), id));
  for (const part of parts.filter(({ isUnmoved }) => !isUnmoved)) {
    let { id } = part;
    for (let number = 2; isTaken(id, part.predecessor); number++) id = `${part.id}-${number}`;
    ids.set(part.id, id);
  }
  return ids;
}

/** An earlier address becomes an alias, unless the names of the files give it to an entry. */
function carryAddresses(
  course: Course,
  earlier: Course,
  predecessors: Predecessors,
  partIds: ReadonlyMap<string, string>,
): ReadonlyMap<CourseEntry, Addresses> {
  const entries = listAllEntries(course);
  const named = entries.map((entry) => {
    const lecture = findLectureOfPart(course, entry.id);
    if (lecture === undefined) return { ...entry, aliases: entry.aliases ?? [] };
    const id = partIds.get(entry.id)!;
    return { ...entry, id, aliases: (lecture.aliases ?? []).map((alias) => alias + id.slice(lecture.id.length)) };
  });
  return new Map(
    entries.map((entry, index) => {
      const { id, aliases } = named[index]!;
      const predecessor = predecessors.get(entry);
      const carried = predecessor === undefined ? [] : listAddresses(earlier, predecessor);
      return [entry, { id, aliases: [...aliases, ...carried.filter((address) => findByCourseId(named, address) === undefined)] }];
    }),
  );
}

function describeChangedId({ id }: Course, course: Course): string[] {
  if (id === undefined || id === course.id) return [];
  return [`the course's ID has changed, so students will not see their work unless you restore the line “id ${id}”`];
}

function describeLostAddresses(earlier: Course, course: Course, predecessorsById: ReadonlyMap<string, CourseEntry>): string[] {
  const continued = new Set(predecessorsById.values());
  const removed: string[] = [];
  const reassigned: string[] = [];
  for (const before of listAllEntries(earlier))
    for (const address of listAddresses(earlier, before)) {
      const entry = findByCourseId(listAllEntries(course), address);
      if (entry === undefined) {
        removed.push(`#course=${address}`);
        continue;
      }
      const predecessor = predecessorsById.get(entry.id);
      const isOther = entry.kind !== before.kind || (predecessor === undefined ? continued.has(before) : predecessor !== before);
      if (isOther) reassigned.push(`#course=${address} now opens the ${kindLabelOf(entry).toLowerCase()} “${entry.title}”`);
    }
  removed.push(...listMediaPaths(earlier).filter((path) => !listMediaPaths(course).includes(path)));
  return removed.length === 0 ? reassigned : [`the site no longer has ${removed.join(', ')}`, ...reassigned];
}

/** Other pages may link directly to these files. */
const listMediaPaths = ({ items }: Course): string[] => items.filter(isCourseMedia).map(({ url }) => url.split('?')[0]!);
