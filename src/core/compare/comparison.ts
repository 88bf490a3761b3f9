// The data that the side-by-side view exchanges with its worker.
import type { Micros } from '../../base/index.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';
import type { Frame } from '../view/frame.ts';

export type Pair<T> = readonly [left: T, right: T];

/** One side of a comparison. */
export interface ComparedRun {
  /** The heading of the side, such as "Accept to n3 lost". */
  readonly name: string;
  readonly run: FlattenedRun;
}

/** Both runs at one *stop*, which is a step of either run. */
export interface ComparisonFrame {
  /** Index of the stop, in the order of virtual time and then of steps. */
  readonly stop: number;
  readonly stopCount: number;
  readonly at: Micros;
  /** Each frame has a board. */
  readonly frames: Pair<Frame>;
  readonly caption: { readonly headline: string; readonly detail: string };
}
