// A run as data: what it started from, everything that was done in it, its branches, and what was written about it. With the engine's version that is all of it:
// every state follows by re-execution. Shared by timeline, trace files and storage. Values.
import type { EventNumber } from '../../base/units.ts';
import type { JournalEntry, RunHeader } from '../sim/inputs.ts';
import type { About } from './about.ts';
import type { PlacedBookmark } from './writing.ts';

export const FIRST_BRANCH_NAME = 'First run';

/** A branch of a run: the journal of its ancestors below `forkEvent`, then its own. */
export interface RunBranch {
  readonly id: number;
  readonly name: string;
  /** Null for the first branch. */
  readonly parent: number | null;
  readonly forkEvent: EventNumber;
  /** How far the branch has been executed: its number of events. */
  readonly tip: EventNumber;
}

/** Branches that were removed, parents first, so that they can be had back. */
export interface Pruned {
  readonly branches: readonly RunBranch[];
  /** Per branch id, its own entries in order. */
  readonly journal: ReadonlyMap<number, readonly JournalEntry[]>;
  readonly bookmarks: readonly PlacedBookmark[];
}

/** All inputs of a branch from the run's beginning: its ancestors' below the forks, then its own. */
export function journalOf(run: Pick<Run, 'branches' | 'journal'>, id: number): readonly JournalEntry[] {
  const branch = run.branches.find((b) => b.id === id)!;
  const own = run.journal.get(id) ?? [];
  return branch.parent === null ? own : [...journalOf(run, branch.parent).filter((e) => e.event < branch.forkEvent), ...own];
}

export interface Run extends About {
  readonly header: RunHeader;
  readonly branches: readonly RunBranch[];
  /** Per branch id, its own entries in order. */
  readonly journal: ReadonlyMap<number, readonly JournalEntry[]>;
  /** The branch that is current. */
  readonly current: number;
}
