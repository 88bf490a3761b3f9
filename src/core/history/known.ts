// What was kept of a branch while it was executed, so that a run is taken up at its last known moment instead of being executed from its beginning.
// The timeline takes it up, a store keeps it.
import type { EventNumber, Micros } from '../../base/units.ts';
import type { Branch, DigestAt, Halt } from './branch.ts';
import type { Keyframe } from './keyframes.ts';
import type { Timeline } from './timeline.ts';

/** What is known of a branch when it has come to an event, beside the moment itself. */
export interface BranchFacts {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly forkAt: Micros;
  readonly halt: Halt | null;
  readonly violated: boolean;
  readonly digests: readonly DigestAt[];
  /** When the moments of its bookmarks were. */
  readonly bookmarks: readonly (readonly [EventNumber, Micros])[];
  /** What the observer had seen of it. */
  readonly seen: unknown;
}

/** Of a branch as it is now. `seen`: its observer's own. */
export function factsOf(t: Timeline, branch: Branch, seen: unknown): BranchFacts {
  const { tipEvent: event, tipAt: at, forkAt, halt, violated, digests, id } = branch;
  const bookmarks = t.writing.bookmarks().flatMap((b) => (b.branch === id ? [[b.event, b.at] as const] : []));
  return { event, at, forkAt, halt, violated, digests, bookmarks, seen };
}

export interface KnownBranch {
  readonly facts: BranchFacts;
  /** The moment of which the facts speak. */
  readonly keyframe: Keyframe;
}

/** By the number of a branch. */
export type KnownRun = ReadonlyMap<number, KnownBranch>;
