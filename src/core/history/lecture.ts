// Finds a run's lecture among its branches. The result does not depend on a detour that the user has taken since.
import type { EventNumber } from '../../base/index.ts';
import {
  compareBookmarkPositions,
  type Bookmark,
  type BookmarkLocation,
  type BranchPoint,
  type Introduction,
  type LectureEnd,
  type RunAnnotations,
} from './run-annotations.ts';
import type { RunBranch } from './run.ts';

export type BranchLink = Pick<RunBranch, 'id' | 'parent' | 'forkEvent'>;

export interface LectureRun<B extends Bookmark = Bookmark> extends Pick<RunAnnotations, 'lecture' | 'lectureEnd'> {
  readonly bookmarks: readonly B[];
  readonly branches: readonly BranchLink[];
  readonly current: number;
  readonly introduction?: Pick<Introduction, 'event'> | undefined;
}

/** A branch's path is the branch, plus each ancestor up to the fork. Maps each branch on it to its last event on that path. */
export function branchPathOf(branches: readonly BranchLink[], id: number): ReadonlyMap<number, EventNumber> {
  const path = new Map<number, EventNumber>();
  let limit = Infinity;
  for (let b = branches.find((x) => x.id === id); b !== undefined && !path.has(b.id); b = branches.find((x) => x.id === b!.parent)) {
    path.set(b.id, limit);
    limit = Math.min(limit, b.forkEvent);
  }
  return path;
}

/** Returns the bookmarks on a branch's path in order, including the deselected ones. */
export function listPathBookmarks<B extends Bookmark>(run: Pick<LectureRun<B>, 'bookmarks' | 'branches'>, id: number): B[] {
  const path = branchPathOf(run.branches, id);
  return run.bookmarks.filter(({ branch, event }) => event <= (path.get(branch) ?? -1)).sort(compareBookmarkPositions);
}

/** An export without answers stops at this bookmark by default, because every later state can show its answer. */
export const findFirstQuestion = <B extends Bookmark>(stops: readonly B[]): B | undefined =>
  stops.find(({ question, skipped }) => question !== undefined && !skipped);

export interface Lecture<B extends Bookmark = Bookmark> {
  /** A branch that has every stop. */
  readonly branch: number;
  /** The selected steps, in order. */
  readonly stops: readonly B[];
  /** Whether the lecture runs from its first stop to its last. Otherwise its stops only annotate the steps of its branch. */
  readonly isSelection: boolean;
  /** The last stop of a selection, or else the stored end. Without either, the lecture has all steps of its branch. */
  readonly end: BranchPoint | undefined;
}

export const listStops = <B extends Bookmark>(run: Pick<LectureRun<B>, 'bookmarks' | 'branches'>, branch: number): B[] =>
  listPathBookmarks(run, branch).filter(({ skipped }) => !skipped);

export const isOnBranchPath = (branches: readonly BranchLink[], id: number, { branch, event }: BranchPoint): boolean =>
  event <= (branchPathOf(branches, id).get(branch) ?? -1);

/** An end on a deleted branch does not count. It stays in the run, because Undo can restore that branch. */
export const findStoredEnd = ({ lectureEnd, branches }: Pick<LectureRun, 'lectureEnd' | 'branches'>): LectureEnd | undefined =>
  branches.some(({ id }) => id === lectureEnd?.branch) ? lectureEnd : undefined;

/** A plain run has no lecture of its own. Whatever presents it follows its current branch. */
export const isPlainRun = ({ stops, end }: Lecture): boolean => stops.length === 0 && end === undefined;

/**
 * A selection is the longest sequence of selected steps that includes those before the stored end. Any other lecture is the stored branch.
 * If nothing is stored, as in older files, the current branch takes its place.
 */
export function findLecture<B extends Bookmark>(run: LectureRun<B>): Lecture<B> {
  const stored = findStoredEnd(run);
  const { branch, event = Infinity } = stored ?? { branch: run.current };
  const required = listStops(run, branch).filter((stop) => stop.event <= event);
  const stops = [...new Set([branch, ...run.bookmarks.map((bookmark) => bookmark.branch)])]
    .map((id) => listStops(run, id))
    .filter((candidate) => required.every((stop, i) => candidate[i] === stop))
    .reduce((longest, candidate) => (candidate.length > longest.length ? candidate : longest));
  const last = stops.at(-1);
  if (last !== undefined && run.lecture !== undefined)
    return { branch: last.branch, stops, isSelection: true, end: { branch: last.branch, event: last.event } };
  if (stored !== undefined) return { branch, stops: required, isSelection: false, end: event === Infinity ? undefined : { branch, event } };
  return { branch: last === undefined || required.includes(last) ? branch : last.branch, stops, isSelection: false, end: undefined };
}

/** Returns where a run is presented from: its first selected step, or else where its scenario opens, or else its first step. */
export function findRunStart(run: LectureRun): BookmarkLocation {
  const { branch, stops, isSelection } = findLecture(run);
  if (isSelection) return stops[0]!;
  const opening = findScenarioOpening(run, branch);
  // Without a selection, bookmarks only annotate steps. The start must not skip one of them.
  return stops[0] !== undefined && stops[0].event < opening.event ? stops[0] : opening;
}

/** Sorts before the substeps of an event, which count from 1. */
export const OPENING_SUBSTEP = 0;

/**
 * Returns a stop for the scenario's caption, if the page shows that caption at the start of the lecture. An export treats it like a
 * bookmark. `caption` is in the current notation.
 */
export function findOpeningStop(
  run: LectureRun,
  caption: Pick<Introduction, 'description'> & Pick<RunAnnotations, 'title'>,
): Bookmark | undefined {
  const { stops, isSelection } = findLecture(run);
  const { branch, event } = findRunStart(run);
  const startsWithStop = isSelection || (stops[0] !== undefined && compareBookmarkPositions(stops[0], { event }) <= 0);
  if (startsWithStop || event !== run.introduction?.event || caption.description === '') return undefined;
  return { branch, event, substep: OPENING_SUBSTEP, title: caption.title, explanation: caption.description, text: '' };
}

/** Returns the first step if the run has no scenario, or if `branch` leaves the scenario before it opens. */
export function findScenarioOpening(
  { branches, introduction }: Pick<LectureRun, 'branches' | 'introduction'>,
  branch: number,
): BranchPoint {
  const [root, lastSharedEvent] = [...branchPathOf(branches, branch)].at(-1)!;
  const event = introduction?.event ?? 0;
  return { branch: root, event: event <= lastSharedEvent ? event : 0 };
}
