// Worker requests and replies for starting, opening and managing stored runs.
import type { EventNumber, Micros } from '../../base/units.ts';
import type { WorldConfig } from '../../core/sim/config.ts';
import type { Notice } from './protocol.ts';

export type RunManagementRequest =
  /** The first request. Resumes a stored run, or else opens `fallback`. `powerFailure` restarts every node from its stored disk. */
  | ({ readonly type: 'start'; readonly fallback: FallbackRun; readonly powerFailure: boolean } & RunStartOptions)
  /** Starts a new run. The previous run stays stored. */
  | { readonly type: 'open-scenario'; readonly title: string; readonly scenario: string }
  /** `at` is the virtual time to display first. Defaults to the start. */
  | { readonly type: 'open-config'; readonly title: string; readonly config: WorldConfig; readonly at?: Micros }
  | { readonly type: 'open-trace'; readonly name: string; readonly text: string }
  /** Replays the open run on the current engine and stores the result as a separate run. */
  | { readonly type: 'move-run' }
  /** Finds one engine on which all the scenarios finish. Opens nothing. */
  | { readonly type: 'choose-engine'; readonly scenarios: readonly string[] }
  /** Cancels opening a file. */
  | { readonly type: 'stop-opening' }
  /** Lists the stored runs, most recently used first. */
  | { readonly type: 'runs' }
  | { readonly type: 'open-run'; readonly run: string }
  | { readonly type: 'rename-run'; readonly run: string; readonly title: string }
  | { readonly type: 'remove-run'; readonly run: string }
  /** Exports a stored run as trace text. */
  | { readonly type: 'save-run'; readonly run: string };

/** Reply value for each request type. */
export interface RunManagementReplies {
  start: null;
  'open-scenario': null;
  'open-config': null;
  /** `note` is a message explaining why the trace was only partly replayed or verified; otherwise null. */
  'open-trace': { readonly note: string | null };
  /** `says` is a message describing how the run differs after migration to the current engine. */
  'move-run': { readonly says: string };
  /** `notice` is a message for the user if an older engine version was chosen. `events` is each scenario's event count. */
  'choose-engine': { readonly engine: number; readonly notice: Notice | null; readonly events: readonly number[] };
  'stop-opening': null;
  runs: readonly StoredRunSummary[];
  'open-run': null;
  'rename-run': null;
  'remove-run': null;
  'save-run': { readonly name: string; readonly text: string };
}

/** Specifies which run to open and how to coordinate with other tabs. */
export interface RunStartOptions {
  /** Directory path of the page's URL. Each path has its own set of stored runs. */
  readonly home?: string;
  /** ID of the stored run to open. Defaults to the most recently used. */
  readonly wanted?: string | null;
  /** When the `wanted` run ID was recorded, in ms since the Unix epoch. `wanted` is ignored if another run was created later. */
  readonly wantedAt?: number;
  /** Start a new run from the request's `fallback` scenario or trace instead of opening a stored run. */
  readonly fresh?: boolean;
  /** Run ownership tokens of browser tabs known to be closed, so there is no need to check whether those tabs are alive. */
  readonly left?: readonly string[];
  /** Take over the run if another tab owns it. */
  readonly take?: boolean;
  /** Open read-only without checking that the owning tab is alive, because it has just taken over the run and may not respond yet. */
  readonly look?: boolean;
  /** The position displayed when the page was closed. The run resumes there. */
  readonly shown?: LastViewedPosition | null;
}

export interface LastViewedPosition {
  readonly session: string;
  readonly branch: number;
  readonly at: Micros;
}

/** Summary of a stored run, available without opening it. The run list stores these fields. */
export interface StoredRunSummary {
  /** Name of the run's store in browser storage. */
  readonly id: string;
  readonly title: string;
  /** Times when the run was created and last opened, in ms since the Unix epoch. */
  readonly begun: number;
  readonly used: number;
  readonly events: EventNumber;
  readonly at: Micros;
  /** Approximate size in browser storage. */
  readonly bytes: number;
  /** True if the user has acted in the run or annotated it. `false` may be stale, so recheck the run before evicting it. */
  readonly touched: boolean;
  /** True unless the run is an unchanged built-in scenario. Custom runs are never evicted. */
  readonly custom?: boolean;
}

/** The run to open when nothing is stored: `trace` if it is given and valid, otherwise `scenario`. */
export interface FallbackRun {
  readonly title: string;
  readonly scenario: string;
  /** `event` is the event to display first, or null for the end of the trace. */
  readonly trace?: { readonly name: string; readonly text: string; readonly event: EventNumber | null };
}

/** Number of events replayed so far while opening a run, and the total. */
export interface RunLoadProgress {
  readonly done: EventNumber;
  readonly total: EventNumber;
}
