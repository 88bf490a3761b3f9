// The data of the view `space-time`, which has one row for each message. `../space-time` is the diagram to scale of All panels.
import type { EventNumber, NodeId, Slot } from '../../../base/index.ts';
import type { StepMessage } from '../board/step.ts';
import type { BallotViewModel } from '../frame.ts';
import type { AnySimNode } from '../../sim/types.ts';

export const MAX_DIAGRAM_ROWS = 500;
/** A figure replays at most this many events. */
export const MAX_DIAGRAM_EVENTS = 50_000;

export type DiagramRow = { readonly event: EventNumber } &
  /** `answeredCommand` is set for a reply to a client. */
  (
    | { readonly kind: 'message'; readonly message: StepMessage; readonly sentBy: EventNumber; readonly answeredCommand?: string }
    | { readonly kind: 'crash'; readonly node: NodeId; readonly stopsItself?: true }
    | { readonly kind: 'restart'; readonly node: NodeId }
    | { readonly kind: 'elected'; readonly node: NodeId; readonly ballot: BallotViewModel | null }
    /** `slot` is null in Paxos for one value. */
    | { readonly kind: 'chosen'; readonly slot: Slot | null; readonly value: string }
    | { readonly kind: 'checkpoint'; readonly node: NodeId; readonly text: string }
    /** A `fault` is any other fault or its repair, such as a partition. */
    | { readonly kind: 'fault' | 'setting' | 'violation'; readonly text: string }
  );

export type MessageRow = Extract<DiagramRow, { kind: 'message' }>;

/** Past events in their order. A message has its row where it arrived or was lost. */
export interface DiagramHistory {
  readonly rows: readonly DiagramRow[];
  /** Set if the rows are those of a requested range. A figure then draws them all, instead of the latest that fit on a page. */
  readonly isRange: boolean;
  /** Whether the rows start at the beginning of the range, or else of the run. */
  readonly isComplete: boolean;
  /** The IDs of the messages in flight that get no row. */
  readonly omittedFlights: readonly number[];
  /** The replies to clients that are in flight, each with its message ID. */
  readonly repliesInFlight: readonly { readonly id: number; readonly answeredCommand: string }[];
  /** Whether any traffic of background clients is omitted. */
  readonly omitsBackground: boolean;
  /** Whether the load is heavy at any time in the range or, without a range, at the end. */
  readonly hasHeavyLoad: boolean;
}

/** What a figure and a Mermaid diagram of one range both draw. The last rows are the messages in flight. */
export type DiagramSelection = Pick<DiagramHistory, 'rows' | 'isComplete' | 'omitsBackground'>;

/** The extent of a figure's diagram, which ends at the figure's moment. */
export interface DiagramExtent {
  /** The `event` of the first step to draw. Without it, the figure has the latest rows that fit on a page. */
  readonly from?: EventNumber | undefined;
  readonly includesBackground?: boolean;
}

/** Whether the node's lane is drawn as down. */
export const isNodeDown = (status: AnySimNode['status']): boolean => status === 'crashed' || status === 'damaged';
