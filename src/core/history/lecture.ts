// Finds a run's lecture among its branches. The result does not depend on a detour that the user has taken since.
import type { EventNumber } from '../../base/index.ts';
import {
  compareBookmarkPositions,
  type Bookmark,
  type BookmarkLocation,
  type BranchPoint,
  type Introduction,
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
  /** The last stop, if the teacher has made a selection. Otherwise the lecture has all steps of its branch. */
  readonly end: BranchPoint | undefined;
}

/**
 * The lecture is the longest sequence of selected steps that includes those before the stored end. Files before trace version 8 store no
 * end, so their current branch takes its place.
 */
export function findLecture<B extends Bookmark>(run: LectureRun<B>): Lecture<B> {
  const stopsOf = (id: number): B[] => listPathBookmarks(run, id).filter(({ skipped }) => !skipped);
  const anchor = run.lectureEnd ?? { branch: run.current, event: Infinity };
  const anchorStops = stopsOf(anchor.branch);
  const required = anchorStops.filter(({ event }) => event <= anchor.event);
  const stops = [...new Set(run.bookmarks.map(({ branch }) => branch))]
    .map(stopsOf)
    .filter((candidate) => required.every((stop, i) => candidate[i] === stop))
    .reduce((longest, candidate) => (candidate.length > longest.length ? candidate : longest), anchorStops);
  const last = stops.at(-1);
  if (last === undefined) return { branch: run.current, stops, end: undefined };
  if (run.lecture !== undefined) return { branch: last.branch, stops, end: { branch: last.branch, event: last.event } };
  return { branch: stopsOf(run.current).includes(last) ? run.current : last.branch, stops, end: undefined };
}

/** Returns where a run is presented from: its first selected step, or else where its scenario opens, or else its first step. */
export function findRunStart(run: LectureRun): BookmarkLocation {
  const { branch, stops, end } = findLecture(run);
  if (end !== undefined) return stops[0]!;
  const opening = findScenarioOpening(run, branch);
  // Without a selection, bookmarks only annotate steps. The start must not skip one of them.
  return stops[0] !== undefined && stops[0].event < opening.event ? stops[0] : opening;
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
