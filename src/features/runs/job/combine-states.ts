// Combines a stored run (`ours`) with its state in a backup (`theirs`): their content, answers and positions.
import { sameJson } from '../../../base/index.ts';
import { carryAnswers } from '../../../core/documents/answers.ts';
import type { Copy } from '../../../core/documents/copy.ts';
import { compareVersions, hasNewerTitle, hasSameWork, isAncestor, supersedes, type CopyState } from '../../../core/documents/lineage.ts';
import { fingerprintOf, listWork, type WorkFingerprint } from '../../../core/documents/work.ts';
import type { LastViewedPosition } from '../../../runtime/host/protocol.ts';
import { hasSameSetup, mergeRuns, onlyAddsEvents, tokenOf } from '../../../runtime/storage/merge-runs.ts';
import type { LibraryRun } from '../../../runtime/storage/run-backup.ts';
import type { RunWithoutDisks } from '../../../runtime/storage/run-content.ts';

export interface RunState extends LibraryRun, CopyState {
  readonly work: WorkFingerprint;
  readonly position: LastViewedPosition | null;
}

export type SavedRunState = RunState & { readonly savedAt: number };

export interface Combination {
  readonly run: RunWithoutDisks;
  readonly position: LastViewedPosition | null;
  readonly answers: Copy['answers'];
  /** Whether the run has the document's version of `theirs`, and not that of `ours`. */
  readonly takesVersion: boolean;
  /** False if `ours` at most gets another position, or events that were only played. */
  readonly changesWork: boolean;
}

/** Whether both contents derive from the same version of the document. A pending update has not changed its run yet. */
export const hasSameBase = (ours: RunState, theirs: RunState): boolean =>
  tokenOf(ours.run) === tokenOf(theirs.run) ||
  (compareVersions(ours.copy, theirs.copy) === 'same' && ours.copy?.update === undefined && theirs.copy?.update === undefined);

const findCommonStart = (ours: RunState, theirs: RunState): WorkFingerprint | null =>
  sameJson(ours.copy?.start.work ?? {}, theirs.copy?.start.work ?? {}) ? (ours.copy?.start.work ?? {}) : null;

/** Whether `theirs` contains all work of `ours`, or has superseded it. */
export function isReplacedBy(ours: RunState, theirs: SavedRunState): boolean {
  const order = compareVersions(ours.copy, theirs.copy);
  if (supersedes(theirs, ours)) return order !== 'earlier' || hasSameBase(ours, theirs);
  if (listWork(ours.work, ours.copy?.start.work).some((kind) => kind !== 'title')) return false;
  return hasSameBase(ours, theirs) ? hasSameSetup(ours.run, theirs.run) && findCommonStart(ours, theirs) !== null : order === 'later';
}

/**
 * Returns null if each has work that contradicts the other's. Both must have the same base, unless `theirs` replaces `ours`. If one is a
 * duplicate of the other, `ours` keeps its title.
 */
export function combineStates(ours: RunState, theirs: SavedRunState, { isDuplicate = false } = {}): Combination | null {
  const merged = hasSameBase(ours, theirs) ? mergeRuns(ours.run, theirs.run, findCommonStart(ours, theirs)) : null;
  const isReplaced = isReplacedBy(ours, theirs) && (merged === null || !hasSameWork(fingerprintOf(merged), theirs.work));
  const content = isReplaced ? theirs.run : (merged ?? (isAncestor(theirs, ours) ? ours.run : null));
  if (content === null) return null;
  const [ourPosition, theirPosition] = [findValidPosition(ours), findValidPosition(theirs)];
  const isTheirsLater = theirPosition !== null && (ourPosition === null || (theirPosition.movedAt ?? 0) > (ourPosition.movedAt ?? 0));
  const hasNewWork = !hasSameWork(fingerprintOf(content), ours.work);
  const sides = isTheirsLater || (ourPosition === null && hasNewWork) ? [theirs, ours] : [ours, theirs];
  const shown = sides.find(({ run }) => content.branches.some(({ id }) => id === run.cut.branch))!;
  const { title } = (!isDuplicate && hasNewerTitle(theirs, ours, theirs.facts.used > ours.facts.used) ? theirs : ours).run;
  const session = chooseSession(ours.run, content);
  const run = { ...content, title, session, cut: chooseCut(content, shown.run.cut.branch, [ours.run, theirs.run]) };
  const position = shown === ours ? ourPosition : theirPosition;
  const answersOf = (side: RunState): Copy['answers'] => carryAnswers(side.copy?.answers ?? {}, side.run.bookmarks, run.bookmarks);
  return {
    run,
    position: position && movePosition(position, shown.run, run),
    answers: { ...answersOf(theirs), ...answersOf(ours) },
    takesVersion: compareVersions(ours.copy, theirs.copy) === 'later' || (isReplaced && !hasSameBase(ours, theirs)),
    changesWork: hasNewWork || title !== ours.run.title,
  };
}

/** Changed events need a later session ID, which invalidates the run's keyframes and its backup journal. */
function chooseSession(before: RunWithoutDisks, after: RunWithoutDisks): string {
  if (tokenOf(before) === tokenOf(after) && onlyAddsEvents(before, after)) return before.session;
  return `${String(Number.parseInt(before.session, 10) + 1).padStart(8, '0')}-${tokenOf(after)}`;
}

/** The time is only shown in the list of runs, until the run is next replayed. */
function chooseCut({ branches }: RunWithoutDisks, branch: number, sides: readonly RunWithoutDisks[]): RunWithoutDisks['cut'] {
  const event = branches.find(({ id }) => id === branch)!.tip;
  const cuts = sides.map(({ cut }) => cut).filter((cut) => cut.branch === branch);
  return { branch, event, at: (cuts.find((cut) => cut.event === event) ?? cuts[0]!).at };
}

/** Returns null for a position that the engine would ignore. */
const findValidPosition = ({ position, run: { session, cut } }: RunState): LastViewedPosition | null =>
  position?.session === session && position.branch === cut.branch && cut.event <= (position.place?.tip ?? Infinity) ? position : null;

/** Returns the position in `after` that corresponds to one in `before`, or null if `after` ends earlier. */
export function movePosition(position: LastViewedPosition, before: RunWithoutDisks, after: RunWithoutDisks): LastViewedPosition | null {
  const moved = { ...position, session: after.session, branch: after.cut.branch };
  if (position.place === undefined || before.cut.event === after.cut.event) return moved;
  return position.place.event <= after.cut.event ? { ...moved, place: { ...position.place, tip: after.cut.event } } : null;
}
