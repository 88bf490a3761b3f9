import type { AnyEventRecord, AnyWorld, SimulationInput, InputJournalEntry } from '../sim/types.ts';
import type { RunAnnotations } from './run-annotations.ts';
import type { Branch } from './branch.ts';
import type { Moment } from './moment.ts';
import type { Timeline } from './timeline.ts';
import type { EventNumber } from '../../base/units.ts';

/** Notified of each event that extends a branch (also while a run is restored), and of each new branch before its first event. */
export interface TimelineObserver {
  onEvent(branch: Branch, record: AnyEventRecord, moment: Moment): void;
  onFork(child: Branch, parent: Branch): void;
  /** Called when a branch is restored from saved state, with the observer state saved for it. */
  onBranchRestored?(branch: Branch, seen: unknown): void;
  onBranchDeleted(branch: Branch): void;
}

export interface TimelineOptions {
  /** The run's title, notes and bookmarks. */
  readonly annotations?: RunAnnotations;
  readonly observer?: TimelineObserver;
  /** Names an input, given the state before it. Used to name branches. */
  readonly nameAction?: (input: SimulationInput, world: AnyWorld) => string;
  readonly maxKeyframes?: number;
  /** Persists the live state. Called periodically as a branch grows, and when leaving a branch. */
  readonly persist?: (t: Timeline, occasion: 'interval' | 'leaving') => void;
  /** ID and name of the root branch, when restoring a run. */
  readonly rootBranch?: { readonly id: number; readonly name: string };
}

/** The result of recording a user's action. `Timeline.forward()` applies each input when it is due. */
export interface JournaledAction {
  readonly entries: readonly InputJournalEntry[];
  readonly branch: Branch;
  /** True if the input created a new branch, because it was not at the end of the run. */
  readonly forked: boolean;
  /** The event from which the branch's pending inputs were removed, or null. */
  readonly replacedFrom: EventNumber | null;
}
