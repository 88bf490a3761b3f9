// Rebuilds a timeline from run data by replaying each branch from its fork to its last event. Works in chunks so that the worker can report
// progress and stay responsive. Later inputs are kept and applied when reached.
import { errorResult, ok, type Result } from '../../base/index.ts';
import type { SavedBranchStates } from './branch.ts';
import type { DeletedBranches, Run, RunBranch } from './run.ts';
import { Timeline, type TimelineOptions } from './timeline.ts';

/** Number of events replayed so far, out of `total`. */
export interface RestoreProgress {
  readonly done: number;
  readonly total: number;
}

const EVENTS_PER_YIELD = 1000;

/**
 * Replays each branch, from its `saved` state if any. If an invariant violation or engine error stops a branch early, children that fork
 * later are skipped. `shouldStop` is polled after each event to end the current branch early. Fails if the branches do not form a tree.
 */
export function* restoreTimeline(
  run: Run,
  options: TimelineOptions = {},
  shouldStop: () => boolean = () => false,
  saved: SavedBranchStates = new Map(),
): Generator<RestoreProgress, Result<Timeline>> {
  const order = sortParentsFirst(run.branches);
  if (!order.ok) return order;
  const own = (b: RunBranch) => run.journal.get(b.id) ?? [];
  const root = order.value[0]!;
  const header = { ...run.header, scripted: run.header.scripted ?? 0 };
  const t = new Timeline(header, own(root), { ...options, annotations: run, rootBranch: root });
  const total = order.value.reduce((sum, b) => sum + Math.max(0, b.tip - (saved.get(b.id)?.facts.event ?? b.forkEvent)), 0);
  let done = 0;
  for (const b of order.value) {
    const parent = b.parent === null ? null : t.branches.get(b.parent);
    if (parent === undefined || (parent !== null && parent.tipEvent < b.forkEvent)) continue;
    const from = saved.get(b.id);
    if (from !== undefined) t.addSavedBranch(b, own(b), from);
    else if (parent !== null) t.addRestoredBranch(b, parent, b.forkEvent, own(b));
    if (t.branches.get(b.id)!.tipEvent >= b.tip) continue;
    t.switchWhileRestoring(b.id);
    const executed = yield* execute(t, b.tip, { done, total }, shouldStop);
    if (!executed.ok) return executed;
    done = executed.value;
  }
  t.switchWhileRestoring(run.current);
  placeBookmarks(t);
  // A new branch could get the ID of the lecture's deleted branch.
  if (t.branches.get(run.lectureEnd?.branch ?? root.id) === undefined) t.annotations.lectureEnd = undefined;
  return ok(t);
}

// Finds the virtual times of bookmarks that the replay skipped. Bookmarks with no matching event move to the run's private notes.
function placeBookmarks(t: Timeline): void {
  for (const { branch: id, event } of t.annotations.listPendingBookmarks()) {
    const branch = t.branches.get(id);
    if (branch !== undefined && event <= branch.tipEvent) t.annotations.resolveTime(id, event, t.momentOf(branch, event).at);
  }
  t.annotations.movePendingToNotes();
}

/**
 * Restores deleted branches by replaying them, without changing the displayed state. Fails if their parent is gone or the branch limit is
 * reached.
 */
export function* restoreDeletedBranches(
  t: Timeline,
  { branches, journal, bookmarks }: DeletedBranches,
): Generator<RestoreProgress, Result<null>> {
  const [first] = branches;
  if (first === undefined || t.branches.get(first.parent!) === undefined)
    return errorResult(`The branch that “${first?.name ?? ''}” left is not there any more.`);
  const capacity = t.branches.checkCapacity(branches.length);
  if (!capacity.ok) return capacity;
  const current = t.current.id;
  const { event } = t.shown;
  const total = branches.reduce((sum, b) => sum + b.tip - b.forkEvent, 0);
  let done = 0;
  for (const b of branches) {
    t.addRestoredBranch(b, t.branches.get(b.parent!)!, b.forkEvent, journal.get(b.id) ?? []);
    const executed = yield* execute(t, b.tip, { done, total }, () => false);
    if (!executed.ok) return executed;
    done = executed.value;
  }
  for (const b of bookmarks) t.annotations.put(b);
  t.switchWhileRestoring(current);
  t.seek(event);
  return ok(null);
}

function* execute(t: Timeline, tip: number, from: RestoreProgress, shouldStop: () => boolean): Generator<RestoreProgress, Result<number>> {
  let { done } = from;
  while (t.tipEvent < tip) {
    const timeError = findInputTimeError(t);
    if (timeError !== null) return errorResult(timeError);
    if (t.forward() === null || shouldStop()) break;
    if (++done % EVENTS_PER_YIELD === 0) yield { done, total: from.total };
  }
  return ok(done);
}

// Validates the next input's time, so that an invalid time in an imported file is not reported as an engine bug.
function findInputTimeError({ live, current }: Timeline): string | null {
  if (!live.isInputNext(current.journal)) return null;
  const at = live.nextAt(current.journal)!;
  const latest = live.world.nextAt() ?? at;
  if (at >= live.at && at <= latest) return null;
  return `Event ${live.event} of “${current.name}” is an input at time ${at}; expected one from ${live.at} to ${latest}.`;
}

// Sorts branches with parents first. Requires exactly one root.
function sortParentsFirst(branches: readonly RunBranch[]): Result<readonly RunBranch[]> {
  const root = branches.find((b) => b.parent === null);
  if (root === undefined) return errorResult('The run has no first branch; expected one without a parent.');
  const placed = new Map([[root.id, root]]);
  for (let remaining = branches.filter((b) => b !== root); remaining.length > 0;) {
    const next = remaining.filter((b) => b.parent !== null && placed.has(b.parent) && !placed.has(b.id));
    if (next.length === 0)
      return errorResult(
        `The branches do not hang together: “${remaining[0]!.name}” leaves a branch that is not there, or has another’s number.`,
      );
    for (const b of next) placed.set(b.id, b);
    remaining = remaining.filter((b) => !next.includes(b));
  }
  return ok([...placed.values()]);
}
