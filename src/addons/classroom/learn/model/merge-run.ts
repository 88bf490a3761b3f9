// Merges a corrected run or lecture with a student's copy of its previous version. Nothing is executed: two branches with the same header
// have the same events up to their first different input.
import { sameJson, type EventNumber } from '../../../../base/index.ts';
import type { TraceDigest } from '../../../../core/history/branch.ts';
import { findLecture } from '../../../../core/history/lecture.ts';
import {
  compareBookmarkPositions,
  bookmarkKeyOf,
  appendBookmarksToNotes,
  type Bookmark,
  type BranchPoint,
} from '../../../../core/history/run-annotations.ts';
import { collectBranchInputs, withoutPlaybackInputs, type Run, type RunBranch } from '../../../../core/history/run.ts';
import { toStoredConfig } from '../../../../core/sim/config/config.ts';
import type { TraceFile } from '../../../../core/trace/version.ts';
import { withoutStory } from '../../../../core/sim/story-id.ts';

type History = Pick<Run, 'header' | 'branches' | 'journal'>;

/** Names a student's continuation of one of the teacher's branches. */
const OWN_BRANCH_NAME = 'My work';

const tipOf = ({ id, tip }: RunBranch): BranchPoint => ({ branch: id, event: tip });

/** Ignores the engine, as grading does: a later release publishes an unchanged scenario with its own engine. */
const hasSameCluster = ({ header: a }: History, { header: b }: History): boolean =>
  sameJson([toStoredConfig(a.config), a.disks, a.student], [toStoredConfig(b.config), b.disks, b.student]);

/** Returns the last point of `target` on the way to a point of `source`, on the oldest branch that has it. */
function findLastSharedPoint(target: History, source: History, point: BranchPoint): BranchPoint {
  const inputsOf = (run: History, id: number) => collectBranchInputs(run, id).map(({ event, at, input }) => ({ event, at, input }));
  const wanted = inputsOf(source, point.branch);
  return target.branches
    .map(({ id, tip }) => {
      const inputs = inputsOf(target, id);
      let shared = 0;
      while (shared < inputs.length && sameJson(inputs[shared], wanted[shared])) shared++;
      return { branch: id, event: Math.min(tip, point.event, inputs[shared]?.event ?? Infinity, wanted[shared]?.event ?? Infinity) };
    })
    .reduce((best, each) => (each.event > best.event ? each : best));
}

/** Whether `target` has every event that leads to a point of `source`. */
export const containsPoint = (target: History, source: History, point: BranchPoint): boolean =>
  hasSameCluster(target, source) && findLastSharedPoint(target, source, point).event === point.event;

export const containsHistory = (target: History, source: History): boolean =>
  source.branches.every((branch) => target.branches.some(({ id }) => id === branch.id) && containsPoint(target, source, tipOf(branch)));

export const isAtSamePosition = (a: Bookmark, b: Bookmark): boolean => bookmarkKeyOf(a) === bookmarkKeyOf(b);

const listOwnBookmarks = (copy: Run, base: Run): readonly Bookmark[] =>
  copy.bookmarks.filter((bookmark) => !base.bookmarks.some((other) => sameJson(other, bookmark)));

/** A branch that was only played beyond the teacher's last event is not the student's own. */
function listOwnBranches(copy: Run, base: Run): readonly RunBranch[] {
  const { branches, journal } = withoutPlaybackInputs(copy);
  return branches.filter(({ id }) => {
    const lastInput = journal.get(id)?.at(-1);
    const hasOwnInput = lastInput !== undefined && !containsPoint(base, copy, { branch: id, event: lastInput.event + 1 });
    return hasOwnInput || !base.branches.some((other) => other.id === id);
  });
}

function collectDigests(file: TraceFile, id: number, until: EventNumber): readonly TraceDigest[] {
  const { parent, forkEvent } = file.run.branches.find((branch) => branch.id === id)!;
  const inherited = parent === null ? [] : collectDigests(file, parent, forkEvent);
  return [...inherited, ...(file.digests.get(id) ?? [])].filter(({ event }) => event <= until);
}

/** Adds a branch that leads to a point of the copy, unless the target already has that point. */
function graft(target: TraceFile, copy: TraceFile, point: BranchPoint): TraceFile {
  const { branches, journal } = target.run;
  const { branch: parent, event: forkEvent } = findLastSharedPoint(target.run, copy.run, point);
  if (forkEvent === point.event) return target;
  const id = Math.max(...branches.map((branch) => branch.id)) + 1;
  const formerName = copy.run.branches.find((branch) => branch.id === point.branch)!.name;
  const name = branches.some((branch) => branch.name === formerName) ? OWN_BRANCH_NAME : formerName;
  const inputs = collectBranchInputs(copy.run, point.branch).filter(({ event }) => event >= forkEvent && event < point.event);
  const digests = collectDigests(copy, point.branch, point.event).filter(({ event }) => event > forkEvent);
  return {
    run: {
      ...target.run,
      branches: [...branches, { id, name, parent, forkEvent, tip: point.event }],
      journal: new Map(journal).set(id, inputs),
    },
    digests: new Map(target.digests).set(id, digests),
  };
}

/** Returns the published branches plus the student's own, or null if they cannot be in one run. */
function mergeHistory(copy: TraceFile, base: Run, published: TraceFile): TraceFile | null {
  const hasSameBranches = sameJson(base.branches, published.run.branches) && containsHistory(base, published.run);
  if (hasSameBranches && containsHistory(copy.run, published.run)) return copy;
  if (!hasSameCluster(copy.run, published.run) || copy.run.header.config.engine !== published.run.header.config.engine) return null;
  const ownBranches = listOwnBranches(copy.run, base);
  const points = [...ownBranches.map(tipOf), ...listOwnBookmarks(copy.run, base).toReversed()];
  const { run, digests } = points.reduce((target, point) => graft(target, copy, point), published);
  const shown = ownBranches.find(({ id }) => id === copy.run.current);
  return { run: { ...run, current: shown === undefined ? run.current : findLastSharedPoint(run, copy.run, tipOf(shown)).branch }, digests };
}

function mergeNotes(own: string, base: string, published: string): string {
  if (base === published) return own;
  if (own === base) return published;
  return base !== '' && own.includes(base) ? own.replace(base, () => published) : [published, own].filter(Boolean).join('\n\n');
}

/** A part from an older file stores no end. Without one, the student's own branch would become the lecture. */
function endOf(run: Run): BranchPoint {
  const { branch, end } = findLecture(run);
  return end ?? tipOf(run.branches.find(({ id }) => id === branch)!);
}

export interface MergedRun extends TraceFile {
  /** The number of the student's bookmarks that moved into the private notes, because a teacher's bookmark has their position. */
  readonly movedBookmarks: number;
}

/** `base` is the published version from which the copy was made. Returns null if some of the student's work would be lost. */
export function mergeRun(copy: TraceFile, base: Run, published: TraceFile): MergedRun | null {
  const merged = mergeHistory(copy, base, published);
  if (merged === null) return null;
  const { branches, journal, current } = merged.run;
  const { storyId, subject } = published.run.header;
  const header = { ...withoutStory(merged.run.header), ...(storyId && { storyId }), ...(subject && { subject }) };
  const bookmarks = [...published.run.bookmarks];
  let privateNotes = mergeNotes(copy.run.privateNotes ?? '', base.privateNotes ?? '', published.run.privateNotes ?? '');
  const notes = mergeNotes(copy.run.notes, base.notes, published.run.notes);
  let movedBookmarks = 0;
  for (const own of listOwnBookmarks(copy.run, base)) {
    const bookmark = merged === copy ? own : { ...own, ...findLastSharedPoint(merged.run, copy.run, own) };
    const index = bookmarks.findIndex((other) => isAtSamePosition(other, bookmark));
    const occupant = bookmarks[index];
    if (occupant === undefined) bookmarks.push(bookmark);
    // The student's edit stays if the teacher is known not to have changed that bookmark.
    else if (base !== published.run && base.bookmarks.some((other) => sameJson(other, occupant))) bookmarks[index] = bookmark;
    else if (!sameJson(occupant, bookmark)) {
      const extended = appendBookmarksToNotes(privateNotes, [bookmark]);
      if (extended === privateNotes) return null;
      privateNotes = extended;
      movedBookmarks++;
    }
  }
  bookmarks.sort((a, b) => a.branch - b.branch || compareBookmarkPositions(a, b));
  const mergeField = <Field extends 'title' | 'author' | 'lecture'>(field: Field): Run[Field] =>
    (copy.run[field] === base[field] ? published : copy).run[field];
  const lecture = mergeField('lecture');
  const annotations = {
    title: mergeField('title'),
    author: mergeField('author'),
    notes,
    privateNotes,
    bookmarks,
    ...(lecture && { lecture }),
    lectureEnd: published.run.lectureEnd ?? (copy.run.lectureEnd?.event === undefined ? undefined : endOf(published.run)),
  };
  return { run: { ...published.run, ...annotations, header, branches, journal, current }, digests: merged.digests, movedBookmarks };
}
