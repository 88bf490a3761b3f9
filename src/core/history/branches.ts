import { errorResult, ok, type Result, type EventNumber } from '../../base/index.ts';
import type { InputJournalEntry } from '../sim/types.ts';
import type { Branch } from './branch.ts';
import type { Moment } from './moment.ts';

/** Maximum number of branches per run. */
export const MAX_BRANCHES = 100;
const MAX_BRANCH_NAME_LENGTH = 80;

export interface BranchIdAndName {
  readonly id?: number;
  readonly name: string;
}

/** The branches of a run, with their IDs, names and parents. Owned by the timeline, which manages the simulation states. */
export class RunBranches {
  private readonly byId = new Map<number, Branch>();
  private nextId = 1;

  all(): IterableIterator<Branch> {
    return this.byId.values();
  }

  get size(): number {
    return this.byId.size;
  }

  /** The ID that the next branch will get. */
  get next(): number {
    return this.nextId;
  }

  get(id: number): Branch | undefined {
    return this.byId.get(id);
  }

  first(): Branch {
    return this.byId.values().next().value!;
  }

  /** Adds a branch. Pass `identity.id` to restore a branch with its original ID. */
  add(
    identity: BranchIdAndName,
    parent: Branch | null,
    fork: Pick<Moment, 'event' | 'at'>,
    own: readonly InputJournalEntry[] = [],
  ): Branch {
    const id = identity.id ?? this.nextId;
    this.nextId = Math.max(this.nextId, id + 1);
    const inherited = parent === null ? [] : parent.journal.filter((e) => e.event < fork.event);
    const branch: Branch = {
      id,
      name: identity.name,
      parent,
      forkEvent: fork.event,
      forkAt: fork.at,
      journal: [...inherited, ...own],
      inherited: inherited.length,
      tipEvent: fork.event,
      tipAt: fork.at,
      end: null,
      halt: null,
      violated: false,
      keyframes: [],
      digests: [],
    };
    this.byId.set(id, branch);
    return branch;
  }

  drop(branch: Branch): void {
    this.byId.delete(branch.id);
  }

  /** Returns an error if adding `more` branches would exceed the limit. */
  checkCapacity(more = 1): Result<null> {
    return this.size + more <= MAX_BRANCHES ? ok(null) : errorResult(`The run has ${MAX_BRANCHES} branches; remove one first.`);
  }

  rename(id: number, name: string): Result<null> {
    const branch = this.byId.get(id);
    if (branch === undefined) return errorResult(`There is no branch ${id}.`);
    const trimmed = name.trim().slice(0, MAX_BRANCH_NAME_LENGTH);
    if (trimmed === '') return errorResult('The name is empty; expected at least one character.');
    branch.name = this.uniqueName(trimmed, branch);
    return ok(null);
  }

  /** Returns the branch and all its descendants, parents first. */
  subtree(branch: Branch): Branch[] {
    const found = [branch];
    for (const b of found) for (const c of this.byId.values()) if (c.parent === b) found.push(c);
    return found;
  }

  /** Makes a name unique by appending a number if needed. */
  uniqueName(name: string, except?: Branch): string {
    const taken = new Set<string>();
    for (const b of this.byId.values()) if (b !== except) taken.add(b.name);
    if (!taken.has(name)) return name;
    let n = 2;
    while (taken.has(`${name} (${n})`)) n++;
    return `${name} (${n})`;
  }
}

/** Returns the parent for a fork of `from` at `event`: `from` itself, or the ancestor from which it inherits that event. */
export function findForkParent(from: Branch, event: EventNumber): Branch {
  let b = from;
  while (b.parent !== null && event <= b.forkEvent) b = b.parent;
  return b;
}
