// Messages between the page and the what-if worker. The page first loads a run's script of actions, then requests comparisons, then both
// runs' states by time. The messages are independent of the consensus protocol. The page imports only the types in this file from the
// worker.
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { TimelineMarker } from '../../../core/narration/described-event.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { LeaderSpan } from '../../../runtime/host/protocol.ts';

export type WhatIfWorkerRequest =
  /** Loads a branch of a trace and returns its script of actions. */
  | { readonly type: 'tell'; readonly trace: string; readonly branch: number }
  /** Runs a comparison. `wanted` holds the changes in URL syntax (features/what-if/model/comparison-spec.ts). */
  | { readonly type: 'compare'; readonly wanted: string }
  /** Returns both runs' states at this virtual time. */
  | { readonly type: 'show'; readonly at: Micros }
  /** Steps both runs to the next or previous event of either. */
  | { readonly type: 'step'; readonly from: Micros; readonly direction: 1 | -1 }
  /** Exports the alternative run as a trace, or the original run's actions as a scenario. */
  | { readonly type: 'write'; readonly what: 'trace' | 'scenario' };

/** Description of one action in a what-if script. */
export interface ScriptActionFrame {
  readonly act: string;
  /** Describes the action's timing, such as "When a node leads, 20 ms later". */
  readonly says: string;
  /** The editable trigger condition, or '' if the action only waits for a time. */
  readonly when: string;
  readonly at: Micros;
}

/** The outcome of an action in the alternative run. */
export interface ReplayedActionFrame {
  /** Null if the action did not occur. */
  readonly at: Micros | null;
  /** Why the action did not occur. '' if it did, or if an earlier action is the cause. */
  readonly not: string;
}

/** Time track data for one of the two runs. */
export interface WhatIfTrackFrame {
  readonly leaderSpans: readonly LeaderSpan[];
  readonly marks: readonly TimelineMarker[];
  readonly endsAt: Micros;
}

export interface WhatIfFrame {
  /** One entry per action, in script order. */
  readonly acts: readonly ReplayedActionFrame[];
  readonly sides: readonly [WhatIfTrackFrame, WhatIfTrackFrame];
  readonly until: Micros;
  /** The first difference. `at` is its earliest time; `each` is its time in each run, or null if it does not occur there. */
  readonly difference: { readonly at: Micros; readonly each: readonly [Micros | null, Micros | null]; readonly says: string } | null;
  /** Sentences that compare the outcomes, most significant first. */
  readonly verdict: readonly string[];
}

export type WhatIfWorkerMessage =
  | { readonly type: 'progress'; readonly says: string; readonly events: EventNumber }
  | { readonly type: 'story'; readonly story: readonly ScriptActionFrame[] }
  | { readonly type: 'ready'; readonly frame: WhatIfFrame }
  /** `nextAt` is the time of the next event in either run, or null if both have ended. */
  | { readonly type: 'moment'; readonly at: Micros; readonly nextAt: Micros | null; readonly frames: readonly [Frame, Frame] }
  | { readonly type: 'written'; readonly what: 'trace' | 'scenario'; readonly name: string; readonly text: string }
  | { readonly type: 'refused'; readonly about: WhatIfWorkerRequest['type']; readonly error: string };
