// What the page and the worker that explores say to one another: one exploration at a time, told by whole answers until `done`.
// The page imports this file's types and nothing else of the worker.
import type { EventNumber, Micros, Slot } from '../../../base/units.ts';
import type { Bounds } from '../../../core/search/bounds.ts';
import type { ProtocolName } from '../../../core/sim/config.ts';
import type { JournalEntry } from '../../../core/sim/inputs.ts';

export type ToExplore =
  | {
      readonly type: 'explore';
      /** The run, as a trace file’s text; and the moment in it. */
      readonly trace: string;
      readonly branch: number;
      readonly event: EventNumber;
      readonly bounds: Omit<Bounds, 'slots'> & { readonly slots: Slot | null };
      readonly condition: string | null;
    }
  /** Enough: what is known by now is the answer. */
  | { readonly type: 'stop' };

/** What can come, and a shortest history that brings it. */
export interface HistoryFrame {
  readonly kind: 'chosen' | 'violation' | 'condition';
  /** The slot, and what it can hold; 0 and the sentence of the check that fails, otherwise. */
  readonly slot: Slot;
  readonly text: string;
  /** `I4`; '' where no check fails. */
  readonly invariant: string;
  /** Each act in a sentence. */
  readonly steps: readonly string[];
  /** The same as a branch that leaves the run at the moment. */
  readonly journal: readonly JournalEntry[];
  readonly events: EventNumber;
  readonly at: Micros;
}

export interface ExploringFrame {
  readonly protocol: ProtocolName;
  /** Null: it is under way. Otherwise as in features/explore/model/explore.ts. */
  readonly end: 'every' | 'states' | 'violation' | 'asked' | null;
  readonly states: number;
  readonly tried: number;
  readonly millis: number;
  readonly firstSlot: Slot;
  readonly lastSlot: Slot;
  /** What was asked, as it was understood. */
  readonly condition: string | null;
  readonly histories: readonly HistoryFrame[];
  readonly unconfirmed: number;
}

export type FromExplore =
  /** The run is executed up to the moment. */
  | { readonly type: 'going'; readonly done: EventNumber; readonly total: EventNumber }
  | { readonly type: 'progress'; readonly frame: ExploringFrame }
  | { readonly type: 'done'; readonly frame: ExploringFrame }
  | { readonly type: 'refused'; readonly error: string };
