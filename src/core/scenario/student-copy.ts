// Makes the copy of a run that students receive. It edits the lines of the trace, so the copy keeps its engine, version and digests.
import { sameJson, type EventNumber } from '../../base/index.ts';
import { findLecture, type LectureRun } from '../history/lecture.ts';
import type { Bookmark, RunAnnotations } from '../history/run-annotations.ts';
import type { RunBranch } from '../history/run.ts';
import { parseAssignment } from './assignment.ts';

export type Audience = 'students' | 'teacher';

/** What a student copy can leave out. `comments` applies to a lesson, and the others to a run. */
export type PrivateContent = 'notes' | 'deselected' | 'later' | 'branches' | 'comments';

/** What a student copy keeps: the lecture up to its end, the current branch and those with a selected step, or every branch. */
export type CopyExtent = 'lecture' | 'branch' | 'run';

interface HeaderLine extends Pick<RunAnnotations, 'privateNotes' | 'lecture' | 'lectureEnd'> {
  readonly type?: undefined;
  readonly scripted?: number;
}

interface EventLine {
  readonly type: 'input' | 'digest';
  readonly branch: number;
  readonly event: EventNumber;
}

type TraceLine =
  | HeaderLine
  | { readonly type: 'disk' | 'row' }
  | ({ readonly type: 'branch' } & RunBranch)
  | ({ readonly type: 'bookmark' } & Bookmark)
  | EventLine
  | { readonly type: 'end'; readonly current: number; readonly lines: number };

const holdsAssignment = ({ text }: Bookmark): boolean => parseAssignment(text) !== null;

/** A bookmark's text is a private note, unless it holds an assignment. */
export const hasPrivateNote = (bookmark: Bookmark): boolean => bookmark.text !== '' && !holdsAssignment(bookmark);

const mayHavePrivateContent = (trace: string): boolean => /"(bookmark|privateNotes)"/.test(trace);

/** A trace that stores no end of its lecture keeps every branch, because it may be a student copy that includes the rest of the run. */
const defaultExtentOf = (lines: readonly TraceLine[]): CopyExtent => (outlineOf(lines).lectureEnd === undefined ? 'run' : 'lecture');

/** Returns an empty list if the student copy has all inputs and texts of the run. */
export function listPrivateContent(trace: string, requestedExtent?: CopyExtent): PrivateContent[] {
  if (!mayHavePrivateContent(trace)) return [];
  const lines = parseLines(trace);
  const extent = requestedExtent ?? defaultExtentOf(lines);
  const { privateNotes = '', bookmarks } = outlineOf(lines);
  const kept = extent === 'lecture' ? endWithLecture(lines) : lines;
  const countInputs = (counted: readonly TraceLine[]): number => counted.filter(({ type }) => type === 'input').length;
  return [
    ...(privateNotes !== '' || bookmarks.some(hasPrivateNote) ? (['notes'] as const) : []),
    ...(bookmarks.some(({ skipped }) => skipped) ? (['deselected'] as const) : []),
    ...(countInputs(kept) < countInputs(lines) ? (['later'] as const) : []),
    ...(extent !== 'run' && findAbandonedBranches(outlineOf(kept)).size > 0 ? (['branches'] as const) : []),
  ];
}

/** Removes the private notes, the deselected bookmarks and everything beyond the extent from a valid trace. */
export function toStudentTrace(trace: string, requestedExtent?: CopyExtent): string {
  if (!mayHavePrivateContent(trace)) return trace;
  const original = parseLines(trace);
  const extent = requestedExtent ?? defaultExtentOf(original);
  let lines = (extent === 'lecture' ? endWithLecture(original) : original).flatMap(toStudentLines);
  for (const [id, successor] of extent === 'run' ? [] : findAbandonedBranches(outlineOf(lines)))
    lines = successor === null ? lines.filter((line) => branchIdOf(line) !== id) : mergeIntoParent(lines, successor);
  const copy = withUpdatedCounts(lines, original);
  return sameJson(copy, original) ? trace : copy.map((line) => `${printLine(line)}\n`).join('');
}

/** The inputs of a merged branch replace those of the scenario, and must not count as scripted. */
function withUpdatedCounts(lines: readonly TraceLine[], original: readonly TraceLine[]): TraceLine[] {
  const { branches, scripted = 0 } = outlineOf(original);
  const scenarioInputs = new Set(original.filter((line) => line.type === 'input' && line.branch === branches[0]!.id).slice(0, scripted));
  const keptCount = lines.filter((line) => scenarioInputs.has(line)).length;
  return lines.map((line, index) => {
    if (line.type === undefined) return scripted > keptCount ? { ...line, scripted: keptCount } : line;
    return line.type === 'end' ? { ...line, lines: index } : line;
  });
}

/** Makes the lecture's branch current. With a selection, ends that branch at the last step, and drops the bookmarks of other branches. */
function endWithLecture(lines: readonly TraceLine[]): readonly TraceLine[] {
  const outline = outlineOf(lines);
  if (outline.bookmarks.some(holdsAssignment)) return lines;
  const { branch, stops, end } = findLecture(outline);
  return lines.flatMap((line): TraceLine[] => {
    if (line.type === 'end') return [{ ...line, current: branch }];
    if (end === undefined) return [line];
    if (line.type === 'bookmark') return stops.includes(line) ? [line] : [];
    if (branchIdOf(line) !== branch) return [line];
    return line.type === 'branch' ? [{ ...line, tip: end.event }] : 'event' in line && precedes(line, end.event) ? [line] : [];
  });
}

/** An input belongs to the event that follows it, and a digest to the event before it. */
const precedes = ({ type, event }: EventLine, end: EventNumber): boolean => (type === 'input' ? event < end : event <= end);

/** The copy stores no end of the lecture, so that nothing is cut from it again when it is published. */
function toStudentLines(line: TraceLine): TraceLine[] {
  if (line.type === 'bookmark') return line.skipped ? [] : [hasPrivateNote(line) ? { ...line, text: '' } : line];
  if (line.type !== undefined) return [line];
  const { privateNotes: _privateNotes, lectureEnd: _lectureEnd, ...header } = line;
  return [header];
}

/** The reader takes a raw U+FFFD as evidence of a wrong encoding. */
const printLine = (line: TraceLine): string => JSON.stringify(line).replaceAll('\ufffd', '\\ufffd');

/**
 * A branch of a lecture is abandoned if it is not current and has no bookmark after its last needed child forks. The result maps its ID to
 * that child, which replaces the abandoned events, or to null if it has none. A run without bookmarks or with an assignment is no lecture.
 */
function findAbandonedBranches({ branches, current, ...run }: LectureRun): ReadonlyMap<number, number | null> {
  const bookmarks = run.bookmarks.filter(({ skipped }) => !skipped);
  const successors = new Map<number, number | null>();
  if (bookmarks.length === 0 || bookmarks.some(holdsAssignment)) return successors;
  for (const { id, forkEvent } of branches.toReversed()) {
    const children = branches.filter((child) => child.parent === id && successors.get(child.id) !== null);
    const last = children.toSorted((a, b) => a.forkEvent - b.forkEvent).at(-1);
    const isNeeded = id === current || bookmarks.some(({ branch, event }) => branch === id && event > (last?.forkEvent ?? -1));
    if (!isNeeded && (last === undefined || last.forkEvent >= forkEvent)) successors.set(id, last?.id ?? null);
  }
  return successors;
}

const parseLines = (trace: string): TraceLine[] => trace.match(/\S[^\r\n]*/g)!.map((text) => JSON.parse(text) as TraceLine);

/** In a trace, parents come before their children. */
const outlineOf = (lines: readonly TraceLine[]): LectureRun & HeaderLine => ({
  ...lines.find((line) => line.type === undefined)!,
  bookmarks: lines.filter((line) => line.type === 'bookmark'),
  branches: lines.filter((line) => line.type === 'branch'),
  current: lines.find((line) => line.type === 'end')!.current,
});

const branchIdOf = (line: TraceLine): number | null => (line.type === 'branch' ? line.id : 'branch' in line ? line.branch : null);

/** Replaces the parent's events after the fork with the child's. The merged branch has the parent's ID and the child's name. */
function mergeIntoParent(lines: readonly TraceLine[], childId: number): TraceLine[] {
  const branches = lines.filter((line) => line.type === 'branch');
  const child = branches.find(({ id }) => id === childId)!;
  const parentId = child.parent!;
  const kept = lines.filter((line) => {
    if (line.type !== 'input' && line.type !== 'digest') return line !== child;
    return line.branch !== (precedes(line, child.forkEvent) ? childId : parentId);
  });
  return kept.map((line): TraceLine => {
    if (line.type === 'end') return line.current === childId ? { ...line, current: parentId } : line;
    if (line.type !== 'branch') return 'branch' in line && line.branch === childId ? { ...line, branch: parentId } : line;
    if (line.id === parentId) return { ...line, name: child.name, tip: child.tip };
    return line.parent === childId ? { ...line, parent: parentId } : line;
  });
}
