// The data that the side-by-side view exchanges with its worker.
import type { ClientId, Micros, NodeId, Slot } from '../../base/index.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';
import type { Frame } from '../view/frame.ts';

export type Pair<T> = readonly [left: T, right: T];

/** One side of a comparison. */
export interface ComparedRun {
  /** The heading of the side, such as "Accept to n3 lost". */
  readonly name: string;
  /** Inputs of the journal beyond `events` are applied too, as they are when the user presses Next. */
  readonly run: FlattenedRun;
  /** The comparison has no stop after this virtual time. A caller sets it if its verdict covers the run only up to there. */
  readonly until?: Micros;
}

/** Whether the sides are left and right, or top and bottom. Captions name a side by its place. */
export type Arrangement = 'beside' | 'stacked';

export const PLACE_NAMES: Readonly<Record<Arrangement, Pair<string>>> = { beside: ['Left', 'Right'], stacked: ['Top', 'Bottom'] };

export interface ComparisonCaption {
  readonly headline: string;
  readonly detail: string;
}

/** A part of one side's board. */
export type BoardPart =
  | { readonly kind: 'node'; readonly node: NodeId }
  /** A `node` of null is the row of chosen entries. Paxos for one value has only slot 1. */
  | { readonly kind: 'cell'; readonly node: NodeId | null; readonly slot: Slot }
  /** A node's promise, or the contents of its state machine. */
  | { readonly kind: 'promise' | 'memory'; readonly node: NodeId }
  /** A row of the clients' list, with the fields of its `CommandRow`. */
  | { readonly kind: 'command'; readonly client: ClientId; readonly operation: string; readonly since: Micros }
  /** A message in flight, or one that the side's step shows as lost. */
  | { readonly kind: 'message'; readonly id: number };

/** Both runs at one *stop*, which is a step of either run. */
export interface ComparisonFrame {
  /** The comparison opens at stop 0, where the runs part. The stops of their shared past are negative. */
  readonly stop: number;
  /** The last stop states the outcome. */
  readonly lastStop: number;
  /** True at the start of the runs. The shared past is searched on demand, so its number of stops is unknown. */
  readonly isFirst: boolean;
  /** False if nothing visible ever differs. Stop 0 is then the last stop. */
  readonly everDiffers: boolean;
  readonly at: Micros;
  /** Each frame has a board, with the same columns. `board.step` is null on a side that has no step at this stop. */
  readonly frames: Pair<Frame>;
  /** The parts that differ from the other side. */
  readonly outlines: Pair<readonly BoardPart[]>;
  /** The IDs of the messages that have an outline or that the caption names. The board draws them whatever its step is. */
  readonly namedMessages: Pair<readonly number[]>;
  readonly captions: Readonly<Record<Arrangement, ComparisonCaption>>;
}

export const mapPair = <T, U>([left, right]: Pair<T>, map: (item: T, side: 0 | 1) => U): Pair<U> => [map(left, 0), map(right, 1)];
