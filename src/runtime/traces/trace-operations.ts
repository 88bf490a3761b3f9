// The inputs and results of the operations on a trace's text. Long operations are generators, so that the caller can pause, report progress
// or cancel. Invalid input throws a `UserFacingError`.
import type { EventNumber, Micros } from '../../base/index.ts';
import type { AnyEventRecord, Violation, AnyWorld } from '../../core/sim/types.ts';
import type { DescribedEvent } from '../../core/narration/described-event.ts';
import type { FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import type { Frame } from '../../core/view/frame.ts';
import type { ExportChunk } from '../../core/trace/exports/exports.ts';
import type { PositionInEvent, Step } from '../../core/view/board/step.ts';
import type { BoardView } from '../../core/history/run-annotations.ts';
import type { BoardFrame } from '../../core/view/board/board-frame.ts';
import type { Motion } from '../../core/view/board/motion.ts';
import type { LogViewport } from '../../core/view/project-log.ts';
import type { DiagramExtent, DiagramHistory, DiagramSelection } from '../../core/view/row-diagram/model.ts';

/** The input of a trace operation: a trace, or a scenario whose initial run is used. */
export interface TraceOperationInput {
  /** Name of the trace or scenario, used in error messages. */
  readonly name: string;
  readonly text: string;
  /** Branch name or number as typed by the user, or a branch ID. Defaults to the current branch. */
  readonly branch?: string | number | null;
}

export type ChunkedTask<T> = Generator<ExportChunk, T>;

export interface TraceVerification {
  readonly equal: boolean;
  readonly says: string;
}

export interface ShowTraceOptions {
  readonly events: boolean;
  /** Prints the steps instead of events. */
  readonly steps?: boolean;
  /** With `steps`, prints only the steps and their claims, as JSON. */
  readonly json?: boolean;
}

export interface ShowTraceResult {
  /** True if no invariant is violated and all digests match. */
  readonly sound: boolean;
}

export interface TraceExportOptions {
  /** ID of an export format. */
  readonly format: string;
  /** Time interval covered by one row of metrics. */
  readonly every?: Micros;
  /** Range of events to export. Defaults to all events. */
  readonly from?: EventNumber;
  readonly to?: EventNumber;
  /** The events of a Mermaid diagram. */
  readonly selection?: DiagramSelection;
}

/** Progress callback that receives a status message and the amount of work done. */
export type ProgressCallback = (status: string, done: number, total: number) => void;

/** A forward-only cursor over a run. */
export interface RunCursor {
  readonly title: string;
  /** The header and inputs of the run. */
  readonly course: FlattenedRun;
  /** The current simulation state: the first invariant violation so far, and the state digest. */
  readonly moment: {
    readonly violation: Violation | null;
    readonly world: Pick<AnyWorld, 'events' | 'digest' | 'nextAt'>;
  };
  /** Number of events executed so far and the time of the last event. */
  readonly event: EventNumber;
  readonly at: Micros;
  /** Total number of events in the run. */
  readonly end: EventNumber;
  /** Advances until `event` events have been executed. */
  readonly to: (event: EventNumber, onProgress: ProgressCallback) => void;
  /** Executes the next event. Returns null if there is none. */
  readonly on: () => AnyEventRecord | null;
  /** Describes the last executed event. Returns null before the first event. */
  readonly said: () => DescribedEvent | null;
  readonly nextAt: () => Micros | null;
  readonly frame: () => Frame;
  /** Yields the steps and substeps of an event range, wherever the cursor is. */
  readonly steps: (from: EventNumber, to: EventNumber) => Iterable<Step>;
  /** Returns the board's data at the cursor, with one of the event's steps or, for null, without a step. */
  readonly board: (view: BoardView, position: PositionInEvent | null, log?: LogViewport) => BoardFrame;
  /** Like `board`, but quicker, because it lists no steps of other events. */
  readonly pictureBoard: RunCursor['board'];
  /** Returns the rows of a figure's space-time diagram, up to the cursor. They reach further back than those of `board`. */
  readonly diagram: (extent: DiagramExtent) => DiagramHistory;
  /** Returns the motion from an earlier event to `board`, which is the board at the cursor. */
  readonly motion: (from: EventNumber, board: BoardFrame) => Motion | undefined;
  /** Returns an independent cursor at the same position. */
  readonly fork: () => RunCursor;
}
