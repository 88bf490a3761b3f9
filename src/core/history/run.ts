// A run as immutable data: header, inputs, branches and annotations. Given the engine version, every state follows by replay. Shared by the
// timeline, trace files and storage.
import type { EventNumber } from '../../base/index.ts';
import type { InputJournalEntry, RunHeader } from '../sim/types.ts';
import type { RunAnnotations } from './run-annotations.ts';
import type { BookmarkWithTime } from './annotation-store.ts';

export const FIRST_BRANCH_NAME = 'First run';

/** A stored branch. Its complete inputs are its ancestors' inputs before `forkEvent`, followed by its own. */
export interface RunBranch {
  readonly id: number;
  readonly name: string;
  /** ID of the parent branch, or null for the root branch. */
  readonly parent: number | null;
  readonly forkEvent: EventNumber;
  /** Number of events executed on the branch. */
  readonly tip: EventNumber;
}

/** Deleted branches, parents first, with the data needed to restore them. */
export interface DeletedBranches {
  readonly branches: readonly RunBranch[];
  /** Each branch's own journal entries in order, by branch ID. */
  readonly journal: ReadonlyMap<number, readonly InputJournalEntry[]>;
  readonly bookmarks: readonly BookmarkWithTime[];
}

/** Returns all inputs of a branch, including those inherited from its ancestors. */
export function collectBranchInputs(run: Pick<Run, 'branches' | 'journal'>, id: number): readonly InputJournalEntry[] {
  const branch = run.branches.find((b) => b.id === id)!;
  const own = run.journal.get(id) ?? [];
  return branch.parent === null ? own : [...collectBranchInputs(run, branch.parent).filter((e) => e.event < branch.forkEvent), ...own];
}

export interface Run extends RunAnnotations {
  readonly header: RunHeader;
  readonly branches: readonly RunBranch[];
  /** Each branch's own journal entries in order, by branch ID. */
  readonly journal: ReadonlyMap<number, readonly InputJournalEntry[]>;
  /** ID of the current branch. */
  readonly current: number;
}

/** Returns a run with one branch, which ends after `tip` events. */
export const makeLinearRun = (about: RunAnnotations, header: RunHeader, journal: readonly InputJournalEntry[], tip: EventNumber): Run => ({
  ...about,
  header,
  branches: [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip }],
  journal: new Map([[0, journal]]),
  current: 0,
});
