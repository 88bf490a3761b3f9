// Makes the copy of a run that students receive. It edits the lines of the trace, so the copy keeps its engine, version and digests.
import { assert, sameJson, type EventNumber } from '../../base/index.ts';
import { branchPathOf, findLecture, listStops, type LectureRun } from '../history/lecture.ts';
import type { Bookmark, RunAnnotations } from '../history/run-annotations.ts';
import type { RunBranch } from '../history/run.ts';
import { toTraceLine } from '../trace/trace-line.ts';
import { parseAssignment, printAssignment } from '../scenario/assignment.ts';
import type { InputJournalEntry, RunHeader } from '../sim/types.ts';
import { isUnstartedAssignment } from './assignment-work.ts';

export type Audience = 'students' | 'teacher';

/** What a student copy can leave out. `comments` applies to a lesson, `work` to an assignment, and the others to any run. */
export type PrivateContent = 'notes' | 'deselected' | 'later' | 'branches' | 'work' | 'comments';

/**
 * What a student copy keeps: the lecture up to its end, the current branch and those with a selected step, or every branch. Only `work`,
 * which is otherwise like `run`, keeps the work on an assignment. `stored` is `lecture` if the trace stores the end of its lecture, or else `run`.
 * `part` is like `lecture`, but keeps one branch even of a run that does not say that it is a lecture.
 */
export type CopyExtent = 'lecture' | 'part' | 'branch' | 'run' | 'work' | 'stored';

interface HeaderLine extends Omit<RunAnnotations, 'bookmarks'>, RunHeader {
  readonly type?: undefined;
}

type EventLine = { readonly branch: number } & (
  | ({ readonly type: 'input' } & InputJournalEntry)
  | { readonly type: 'digest'; readonly event: EventNumber; readonly script?: undefined }
);

type TraceLine =
  | HeaderLine
  | { readonly type: 'disk' | 'row' }
  | ({ readonly type: 'branch' } & RunBranch)
  | ({ readonly type: 'bookmark' } & Bookmark)
  | EventLine
  | { readonly type: 'end'; readonly current: number; readonly lines: number };

type Outline = Omit<LectureRun, 'branches'> & HeaderLine & { readonly branches: readonly RunBranch[] };

const holdsAssignment = ({ text }: Bookmark): boolean => parseAssignment(text) !== null;

/** A bookmark's text is a private note, unless it holds an assignment. */
export const hasPrivateNote = (bookmark: Bookmark): boolean => bookmark.text !== '' && !holdsAssignment(bookmark);

const mayHavePrivateContent = (trace: string, extent?: CopyExtent): boolean =>
  extent === 'part' || /"(bookmark|lectureEnd|privateNotes|student|submittedCode)"/.test(trace);

/** A trace that stores no end of its lecture keeps every branch, because it may be a student copy that includes the rest of the run. */
const resolveExtent = (extent: CopyExtent, lines: readonly TraceLine[]): CopyExtent =>
  extent !== 'stored' ? extent : outlineOf(lines).lectureEnd === undefined ? 'run' : 'lecture';

/** Returns the bookmark that holds a valid trace's assignment. */
export const findAssignmentBookmark = (trace: string): Bookmark | undefined =>
  mayHavePrivateContent(trace) ? outlineOf(parseLines(trace)).bookmarks.find(holdsAssignment) : undefined;

/** Returns the selected steps of a valid trace's lecture. */
export const listLectureStops = (trace: string): readonly Bookmark[] => findLecture(outlineOf(parseLines(trace))).stops;

/** Whether the start of a valid trace's assignment is renamed for one student. */
export const isVariantTrace = (trace: string): boolean => mayHavePrivateContent(trace) && isVariant(outlineOf(parseLines(trace)));

function isVariant({ student, bookmarks }: Outline): boolean {
  const bookmark = bookmarks.find(holdsAssignment);
  return student !== undefined && bookmark !== undefined && parseAssignment(bookmark.text)!.variants !== undefined;
}

/** A student ID is no work, but it is as private. The lines' inputs are enough to find work, so the trace's protocol need not be loaded. */
function hasWork(lines: readonly TraceLine[]): boolean {
  const outline = outlineOf(lines);
  if (!outline.bookmarks.some(holdsAssignment)) return false;
  const inputs = lines.filter((line) => line.type === 'input');
  const journal = new Map(outline.branches.map(({ id }) => [id, inputs.filter(({ branch }) => branch === id)]));
  return outline.student !== undefined || !isUnstartedAssignment({ ...outline, header: outline, journal });
}

/** Returns an empty list if the student copy has all inputs and texts of the run. */
export function listPrivateContent(trace: string, requestedExtent: CopyExtent = 'stored'): PrivateContent[] {
  if (!mayHavePrivateContent(trace, requestedExtent)) return [];
  const lines = parseLines(trace);
  const extent = resolveExtent(requestedExtent, lines);
  const { privateNotes = '', bookmarks } = outlineOf(lines);
  const kept = endWithLecture(lines, extent);
  const countInputs = (counted: readonly TraceLine[]): number => counted.filter(({ type }) => type === 'input').length;
  return [
    ...(privateNotes !== '' || bookmarks.some(hasPrivateNote) ? (['notes'] as const) : []),
    ...(bookmarks.some(({ skipped }) => skipped) ? (['deselected'] as const) : []),
    ...(countInputs(kept) < countInputs(lines) ? (['later'] as const) : []),
    ...(findAbandonedBranches(outlineOf(kept), extent).size > 0 ? (['branches'] as const) : []),
    ...(extent !== 'work' && hasWork(lines) ? (['work'] as const) : []),
  ];
}

const endsWithLecture = (run: LectureRun, extent: CopyExtent): boolean =>
  (extent === 'lecture' || extent === 'part') && !run.bookmarks.some(holdsAssignment);

/** Whether the copy has nothing but the lecture's branch. An edited run of an older file also keeps the other branches that have steps. */
const keepsOneBranch = (run: LectureRun, extent: CopyExtent): boolean =>
  endsWithLecture(run, extent) && (extent === 'part' || run.lectureEnd !== undefined || findLecture(run).isSelection);

/**
 * Removes the private notes, the deselected bookmarks and everything beyond the extent from a valid trace. An assignment becomes the
 * unstarted assignment. Undoing the renaming of a variant needs the engine, so a trace that may be a variant goes through `makeStudentCopy`.
 */
export function toStudentTrace(trace: string, requestedExtent: CopyExtent = 'stored'): string {
  if (!mayHavePrivateContent(trace, requestedExtent)) return trace;
  const original = parseLines(trace);
  const extent = resolveExtent(requestedExtent, original);
  if (extent !== 'work' && hasWork(original)) return printLines(withoutWork(original));
  let lines = endWithLecture(original, extent).flatMap(toStudentLines);
  if (extent !== 'work') lines = withoutStudent(lines);
  lines = withoutBranches(lines, findAbandonedBranches(outlineOf(lines), extent));
  const copy = withUpdatedCounts(withEndOfCopy(lines, extent), original);
  return sameJson(copy, original) ? trace : printLines(copy);
}

/** Returns a valid trace with only its current branch. The selected steps on that branch remain as bookmarks, but end no lecture. */
export function toBranchTrace(trace: string): string {
  const original = parseLines(trace);
  const outline = outlineOf(original);
  const { lecture: _lecture, lectureEnd: _lectureEnd, ...header } = original[0] as HeaderLine;
  const stops = listStops(outline, outline.current);
  const lines = [header, ...original.slice(1).filter((line) => line.type !== 'bookmark' || stops.includes(line))];
  return printLines(withUpdatedCounts(withoutBranches(lines, findUnneededBranches(outlineOf(lines))), original));
}

function withoutBranches(all: readonly TraceLine[], successors: ReadonlyMap<number, number | null>): TraceLine[] {
  let lines = [...all];
  for (const [id, successor] of successors)
    lines = successor === null ? lines.filter((line) => branchIdOf(line) !== id) : mergeIntoParent(lines, successor);
  return lines;
}

/** Keeps what Make an assignment saves: the events up to the start on one branch, and the assignment's bookmark. */
function withoutWork(lines: readonly TraceLine[]): TraceLine[] {
  const outline = outlineOf(lines);
  assert(!isVariant(outline), 'a variant is converted to its base assignment before it is copied');
  const { branch: startBranch, event, title, text } = outline.bookmarks.find(holdsAssignment)!;
  const { solversUsed: _solversUsed, ...assignment } = parseAssignment(text)!;
  const path = branchPathOf(outline.branches, startBranch);
  const branch = outline.branches[0]!.id;
  const events = lines
    .filter((line): line is EventLine => line.type === 'input' || line.type === 'digest')
    .filter((line) => path.has(line.branch) && precedes(line, Math.min(event, path.get(line.branch)!)))
    // Both a branch and its parent can have the digest of the event at which the branch forks.
    .filter((line) => line.branch === branch || !precedes(line, outline.branches.find(({ id }) => id === line.branch)!.forkEvent))
    .map(({ script: _script, ...line }) => ({ ...line, branch }));
  const scripted = events.filter(({ type }) => type === 'input').length;
  const header = Object.fromEntries(Object.entries(lines[0]!).filter(([field]) => START_FIELDS.includes(field)));
  const kept = withoutStudent([
    { ...header, config: outline.config, title, author: '', notes: '', ...(scripted > 0 && { scripted }) },
    ...lines.filter(({ type }) => type === 'disk' || type === 'row'),
    { type: 'branch', id: branch, name: 'First run', parent: null, forkEvent: 0, tip: event },
    { type: 'bookmark', branch, event, title, text: printAssignment(assignment) },
    ...events,
  ]);
  return [...kept, { type: 'end', current: branch, lines: kept.length }];
}

/** The fields of the header that identify an assignment, and determine how its start runs and is displayed. */
const START_FIELDS: readonly string[] = ['format', 'version', 'engine', 'notation', 'student', 'seed', 'config', 'document'];

/** The digests go with the student ID, because the ID is part of each digest. */
function withoutStudent(lines: readonly TraceLine[]): TraceLine[] {
  const { student, submittedCode: _submittedCode, ...header } = lines[0] as HeaderLine;
  return [header, ...lines.slice(1).filter(({ type }) => student === undefined || type !== 'digest')];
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

/** Makes the lecture's branch current, cuts it at the lecture's end, and drops the bookmarks of other branches. */
function endWithLecture(lines: readonly TraceLine[], extent: CopyExtent): readonly TraceLine[] {
  const outline = outlineOf(lines);
  if (!endsWithLecture(outline, extent)) return lines;
  const { branch, stops, end } = findLecture(outline);
  const keepsOtherStops = !keepsOneBranch(outline, extent);
  return lines.flatMap((line): TraceLine[] => {
    if (line.type === 'end') return [{ ...line, current: branch }];
    if (line.type === 'bookmark') return keepsOtherStops || stops.includes(line) ? [line] : [];
    if (end === undefined || branchIdOf(line) !== branch) return [line];
    return line.type === 'branch' ? [{ ...line, tip: end.event }] : 'event' in line && precedes(line, end.event) ? [line] : [];
  });
}

/** An input belongs to the event that follows it, and a digest to the event before it. */
const precedes = ({ type, event }: EventLine, end: EventNumber): boolean => (type === 'input' ? event < end : event <= end);

/**
 * Only a part without a selection keeps its end, because nothing else marks it as a lecture. A run with edited steps may be an exercise,
 * which the student continues and saves. Merging branches may have changed the ID of the lecture's branch, which is the current one.
 */
function withEndOfCopy(lines: readonly TraceLine[], extent: CopyExtent): TraceLine[] {
  const outline = outlineOf(lines);
  const { lectureEnd, ...header } = lines[0] as HeaderLine;
  const isPart = extent === 'part' || outline.bookmarks.length === 0;
  const keepsEnd = lectureEnd !== undefined && isPart && endsWithLecture(outline, extent) && !findLecture(outline).isSelection;
  const headerWithEnd = { ...(lines[0] as HeaderLine), lectureEnd: { ...lectureEnd, branch: outline.current } };
  return [keepsEnd ? headerWithEnd : header, ...lines.slice(1)];
}

function toStudentLines(line: TraceLine): TraceLine[] {
  if (line.type === 'bookmark') return line.skipped ? [] : [hasPrivateNote(line) ? { ...line, text: '' } : line];
  if (line.type !== undefined) return [line];
  const { privateNotes: _privateNotes, ...header } = line;
  return [header];
}

const printLines = (lines: readonly TraceLine[]): string => lines.map((line) => `${toTraceLine(line)}\n`).join('');

/** Only a lecture has abandoned branches. A plain run and an assignment keep theirs. */
function findAbandonedBranches(run: LectureRun, extent: CopyExtent): ReadonlyMap<number, number | null> {
  const bookmarks = run.bookmarks.filter(({ skipped }) => !skipped);
  const isLecture = keepsOneBranch(run, extent) || (bookmarks.length > 0 && !bookmarks.some(holdsAssignment));
  return isLecture && extent !== 'run' && extent !== 'work' ? findUnneededBranches({ ...run, bookmarks }) : new Map();
}

/**
 * A branch is unneeded if it is not current and has no bookmark after its last needed child forks. The result maps its ID to that child,
 * which replaces the events after the fork, or to null if it has none.
 */
function findUnneededBranches({ branches, current, bookmarks }: LectureRun): ReadonlyMap<number, number | null> {
  const successors = new Map<number, number | null>();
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
const outlineOf = (lines: readonly TraceLine[]): Outline => ({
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
