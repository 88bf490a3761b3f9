// Persisted branch state, which lets a run resume from its last saved keyframe instead of replaying from the start.
import type { EventNumber, Micros } from '../../base/units.ts';
import type { Branch, EventDigest, EngineAssertionHalt } from './branch.ts';
import type { Keyframe } from './keyframes.ts';
import type { Timeline } from './timeline.ts';

/** Branch metadata that is stored together with a snapshot of the simulation state. */
export interface BranchMetadata {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly forkAt: Micros;
  readonly halt: EngineAssertionHalt | null;
  readonly violated: boolean;
  readonly digests: readonly EventDigest[];
  /** Event number and virtual time of each bookmark. */
  readonly bookmarks: readonly (readonly [EventNumber, Micros])[];
  /** Opaque data that the `TimelineObserver` saved for this branch. */
  readonly seen: unknown;
}

/** Captures the current metadata of a branch. `seen` is opaque data that the `TimelineObserver` saves with the branch. */
export function captureBranchMetadata(t: Timeline, branch: Branch, seen: unknown): BranchMetadata {
  const { tipEvent: event, tipAt: at, forkAt, halt, violated, digests, id } = branch;
  const bookmarks = t.annotations.bookmarks().flatMap((b) => (b.branch === id ? [[b.event, b.at] as const] : []));
  return { event, at, forkAt, halt, violated, digests, bookmarks, seen };
}

export interface SavedBranchState {
  readonly facts: BranchMetadata;
  /** Simulation state at the branch's last saved event. */
  readonly keyframe: Keyframe;
}

export type SavedBranchStates = ReadonlyMap<number, SavedBranchState>;
