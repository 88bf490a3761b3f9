// Makes the copy of a run that students receive. It edits the lines of the trace, so the copy keeps its engine, version and digests.
import type { EventNumber } from '../../base/index.ts';
import type { Bookmark } from '../history/run-annotations.ts';
import type { RunBranch } from '../history/run.ts';
import { parseAssignment } from './assignment.ts';

export type Audience = 'students' | 'teacher';

/** What a student copy can leave out. `answers` applies to slides, `comments` to a lesson, and the others to a run. */
export type PrivateContent = 'notes' | 'deselected' | 'branches' | 'answers' | 'comments';

interface RunOutline {
  readonly privateNotes?: string | undefined;
  readonly bookmarks: readonly Bookmark[];
  /** Parents come before their children. */
  readonly branches: readonly Omit<RunBranch, 'tip'>[];
  readonly current: number;
}

type TraceLine =
  | { readonly type?: undefined; readonly scripted?: number; readonly privateNotes?: string }
  | { readonly type: 'disk' | 'row' }
  | ({ readonly type: 'branch' } & RunBranch)
  | ({ readonly type: 'bookmark' } & Bookmark)
  | { readonly type: 'input' | 'digest'; readonly branch: number; readonly event: EventNumber }
  | { readonly type: 'end'; readonly current: number; readonly lines: number };

const holdsAssignment = ({ text }: Bookmark): boolean => parseAssignment(text) !== null;

/** A bookmark's text is a private note, unless it holds an assignment. */
export const hasPrivateNote = (bookmark: Bookmark): boolean => bookmark.text !== '' && !holdsAssignment(bookmark);

/** Returns an empty list if the student copy equals the run. */
export function listPrivateContent(run: RunOutline): PrivateContent[] {
  return [
    ...((run.privateNotes ?? '') !== '' || run.bookmarks.some(hasPrivateNote) ? (['notes'] as const) : []),
    ...(run.bookmarks.some(({ skipped }) => skipped) ? (['deselected'] as const) : []),
    ...(findAbandonedBranches(run).size > 0 ? (['branches'] as const) : []),
  ];
}

/**
 * Removes the private notes and deselected bookmarks from a valid trace. The CLI and the console keep every branch, which is their released
 * behavior, so abandoned branches are removed only on request.
 */
export function toStudentTrace(trace: string, { removesAbandonedBranches = false } = {}): string {
  if (!/"(bookmark|privateNotes)"/.test(trace)) return trace;
  const original = parseLines(trace);
  const outline = outlineOf(original);
  if (listPrivateContent(outline).every((kind) => kind === 'branches' && !removesAbandonedBranches)) return trace;
  let lines = original.flatMap(toStudentLines);
  for (const [id, successor] of removesAbandonedBranches ? findAbandonedBranches(outline) : [])
    lines = successor === null ? lines.filter((line) => branchIdOf(line) !== id) : mergeIntoParent(lines, successor);
  return lines.map((line, index) => `${printLine(line.type === 'end' ? { ...line, lines: index } : line)}\n`).join('');
}

function toStudentLines(line: TraceLine): TraceLine[] {
  if (line.type === 'bookmark') return line.skipped ? [] : [hasPrivateNote(line) ? { ...line, text: '' } : line];
  if (line.type !== undefined) return [line];
  const { privateNotes: _privateNotes, ...header } = line;
  return [header];
}

/** The reader takes a raw U+FFFD as evidence of a wrong encoding. */
const printLine = (line: TraceLine): string => JSON.stringify(line).replaceAll('\ufffd', '\\ufffd');

/**
 * A branch of a lecture is abandoned if it is not current and has no bookmark after its last needed child forks. The result maps its ID to
 * that child, which replaces the abandoned events, or to null if it has none. A run without bookmarks or with an assignment is no lecture.
 */
function findAbandonedBranches({ branches, current, ...run }: RunOutline): ReadonlyMap<number, number | null> {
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

const outlineOf = (lines: readonly TraceLine[]): RunOutline => ({
  privateNotes: lines.find((line) => line.type === undefined)!.privateNotes,
  bookmarks: lines.filter((line) => line.type === 'bookmark'),
  branches: lines.filter((line) => line.type === 'branch'),
  current: lines.find((line) => line.type === 'end')!.current,
});

export const readRunOutline = (trace: string): RunOutline => outlineOf(parseLines(trace));

const branchIdOf = (line: TraceLine): number | null => (line.type === 'branch' ? line.id : 'branch' in line ? line.branch : null);

/** Replaces the parent's events after the fork with the child's. The merged branch has the parent's ID and the child's name. */
function mergeIntoParent(lines: readonly TraceLine[], childId: number): TraceLine[] {
  const branches = lines.filter((line) => line.type === 'branch');
  const child = branches.find(({ id }) => id === childId)!;
  const parentId = child.parent!;
  const kept = lines.filter((line) => {
    if (line.type !== 'input' && line.type !== 'digest') return line !== child;
    // An input belongs to the event that follows it, and a digest to the event before it.
    const isBeforeFork = line.type === 'input' ? line.event < child.forkEvent : line.event <= child.forkEvent;
    return line.branch !== (isBeforeFork ? childId : parentId);
  });
  const rootInputs = kept.filter((line) => line.type === 'input' && line.branch === branches[0]!.id).length;
  return kept.map((line): TraceLine => {
    if (line.type === undefined) return (line.scripted ?? 0) > rootInputs ? { ...line, scripted: rootInputs } : line;
    if (line.type === 'end') return line.current === childId ? { ...line, current: parentId } : line;
    if (line.type !== 'branch') return 'branch' in line && line.branch === childId ? { ...line, branch: parentId } : line;
    if (line.id === parentId) return { ...line, name: child.name, tip: child.tip };
    return line.parent === childId ? { ...line, parent: parentId } : line;
  });
}
