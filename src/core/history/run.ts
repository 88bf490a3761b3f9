// A run as immutable data: header, inputs, branches and annotations. Given the engine version, every state follows by replay. Shared by the
// timeline, trace files and storage.
import type { EventNumber } from '../../base/index.ts';
import { isActionInput } from '../sim/input-kinds.ts';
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

/**
 * Leaves out what playback has recorded by itself: each `go-on` that is not the scenario's, and a branch that has nothing else. The result
 * is only for finding the user's work, and cannot be replayed.
 */
export function withoutPlaybackInputs<R extends Pick<Run, 'header' | 'branches' | 'journal'>>(run: R): R {
  const journal = new Map<number, readonly InputJournalEntry[]>();
  const branches = run.branches.filter(({ id, parent }) => {
    const own = run.journal.get(id) ?? [];
    const scenarioCount = parent === null ? (run.header.scripted ?? 0) : 0;
    const kept = own.filter(({ input }, i) => i < scenarioCount || isActionInput(input));
    journal.set(id, kept);
    return parent === null || own.length === 0 || kept.length > 0 || run.branches.some((other) => other.parent === id);
  });
  return { ...run, branches, journal };
}

/** Returns a run with one branch, which ends after `tip` events. */
export const makeLinearRun = (about: RunAnnotations, header: RunHeader, journal: readonly InputJournalEntry[], tip: EventNumber): Run => ({
  ...about,
  header,
  branches: [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip }],
  journal: new Map([[0, journal]]),
  current: 0,
});
