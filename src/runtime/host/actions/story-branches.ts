// Keeps a story below the limit on branches. Every action after Back adds one, and a visitor has no reason to know about them.
import { drainGenerator } from '../../../core/history/searching.ts';
import { MAX_BRANCHES, type Branch } from '../../../core/history/branch.ts';
import { restoreDeletedBranches } from '../../../core/history/restore.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import type { RunPersister } from '../persistence/recorder.ts';

/** Leaves room for the next action, its undo, and a copy of the current branch. */
const MAX_STORY_BRANCHES = MAX_BRANCHES - 3;

/** The warning comes several actions before the first removal. */
export const isNearBranchLimit = ({ branches }: Timeline): boolean => branches.size >= MAX_STORY_BRANCHES - 10;

export const BRANCH_LIMIT_NOTICE = {
  id: 'branch-limit',
  tone: 'info',
  title: 'The story will remove its oldest branches',
  text: `A run has at most ${MAX_BRANCHES} branches. To keep a branch, press B at one of its steps, or save the run as a file.`,
} as const;

const hasBookmark = (timeline: Timeline, { id }: Branch): boolean => timeline.annotations.bookmarks().some(({ branch }) => branch === id);

function findOldestUnusedBranch(timeline: Timeline): Branch | undefined {
  const branches = [...timeline.branches.all()];
  const parents = new Set(branches.map(({ parent }) => parent));
  return branches.find((b) => b.parent !== null && b !== timeline.current && !parents.has(b) && !hasBookmark(timeline, b));
}

/** Continues on a copy of the current branch that forks from an early ancestor, so that the ancestors in between can be removed. */
function detachCurrentBranch(timeline: Timeline, recorder: RunPersister): void {
  const { current } = timeline;
  const { event } = timeline.shown;
  let oldest = current;
  while (oldest.parent !== null && oldest.parent.parent !== null && !hasBookmark(timeline, oldest.parent)) oldest = oldest.parent;
  if (oldest === current || hasBookmark(timeline, current)) return;
  const id = timeline.branches.next;
  const copy = {
    branches: [{ id, name: current.name, parent: oldest.parent!.id, forkEvent: oldest.forkEvent, tip: current.tipEvent }],
    journal: new Map([[id, current.journal.slice(oldest.inherited)]]),
    bookmarks: [],
  };
  if (!drainGenerator(restoreDeletedBranches(timeline, copy)).ok) return;
  recorder.recordRestoredBranches(copy);
  timeline.switchTo(id);
  timeline.seek(event);
}

/** Near the limit, removes the oldest branches that have no bookmark. The displayed state and its history stay the same. */
export function makeRoomForBranch(timeline: Timeline, recorder: RunPersister): void {
  while (timeline.branches.size > MAX_STORY_BRANCHES) {
    if (findOldestUnusedBranch(timeline) === undefined) detachCurrentBranch(timeline, recorder);
    const unused = findOldestUnusedBranch(timeline);
    if (unused === undefined) return;
    timeline.deleteBranchTree(unused.id);
    recorder.markBranchesChanged();
  }
}
