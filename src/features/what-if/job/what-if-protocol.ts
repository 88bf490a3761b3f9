// What the page and the worker that tells a story again say to one another: first what was done in a run, then any number of comparisons; when one is
// ready, moments of both runs are asked for by their time. Nothing here knows which protocol the clusters run. The page imports this file's types and
// nothing else of the worker.
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { TimelineMark } from '../../../core/narration/described.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { LeaderSpan } from '../../../runtime/host/protocol.ts';

export type ToWhatIf =
  /** The run, as a trace file’s text, and one of its branches: what was done there? */
  | { readonly type: 'tell'; readonly trace: string; readonly branch: number }
  /** What is different, as an address says it (features/what-if/model/ask-text.ts). */
  | { readonly type: 'compare'; readonly wanted: string }
  /** Both runs at this virtual time; the newest question is answered. */
  | { readonly type: 'show'; readonly at: Micros }
  /** Both runs just after the next event of either, or before the last. */
  | { readonly type: 'step'; readonly from: Micros; readonly direction: 1 | -1 }
  /** The other run as a trace; what was done in the first as a scenario. */
  | { readonly type: 'write'; readonly what: 'trace' | 'scenario' };

/** An act of the story, in words. */
export interface ActFrame {
  readonly act: string;
  /** When it comes: “When a node leads, 20 ms later”. */
  readonly says: string;
  /** The condition as a person may change it; '' where only time is waited for. */
  readonly when: string;
  readonly at: Micros;
}

/** What became of an act in the other run. */
export interface ActThereFrame {
  /** Null: it does not come. */
  readonly at: Micros | null;
  /** Why it does not; '' where it does, or where an act before it is the reason. */
  readonly not: string;
}

/** What the time track shows of one run. */
export interface SideFrame {
  readonly leaderSpans: readonly LeaderSpan[];
  readonly marks: readonly TimelineMark[];
  readonly endsAt: Micros;
}

export interface WhatIfFrame {
  /** Act by act, as in the story. */
  readonly acts: readonly ActThereFrame[];
  readonly sides: readonly [SideFrame, SideFrame];
  readonly until: Micros;
  /** Where it begins in either run; `each`: in each, null where there is nothing of it. */
  readonly difference: { readonly at: Micros; readonly each: readonly [Micros | null, Micros | null]; readonly says: string } | null;
  /** What came of it, the most telling sentence first. */
  readonly verdict: readonly string[];
}

export type FromWhatIf =
  | { readonly type: 'progress'; readonly says: string; readonly events: EventNumber }
  | { readonly type: 'story'; readonly story: readonly ActFrame[] }
  | { readonly type: 'ready'; readonly frame: WhatIfFrame }
  /** `nextAt`: until when nothing happens in either run; null: both are at their end. */
  | { readonly type: 'moment'; readonly at: Micros; readonly nextAt: Micros | null; readonly frames: readonly [Frame, Frame] }
  | { readonly type: 'written'; readonly what: 'trace' | 'scenario'; readonly name: string; readonly text: string }
  | { readonly type: 'refused'; readonly about: ToWhatIf['type']; readonly error: string };
