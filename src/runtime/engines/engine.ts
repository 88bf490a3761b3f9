// The interface through which the worker, the exports and the CLI use every engine: the current engine (src/runtime/host/engine.ts) and the
// bundles of earlier versions (`engine-N.frozen.js`), which have exactly these exports. The bundles are never rebuilt, so this interface
// and all data that crosses it (worker messages, view data, storage, event records) may only be extended. Add fields only where old engines
// ignore them; their output may lack newer fields. Never rename, remove or redefine a field.
import type { EventNumber, Micros } from '../../base/index.ts';
import type { AnyEventRecord, Violation, AnyWorld } from '../../core/sim/types.ts';
import type { RunLibrary } from '../storage/library.ts';
import type { DescribedEvent } from '../../core/narration/described-event.ts';
import type { FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import type { Frame } from '../../core/view/frame.ts';
import type { ExportChunk } from '../../core/trace/exports/exports.ts';
import type { Step } from '../../core/view/board/step.ts';
import type { BoardView } from '../../core/history/run-annotations.ts';
import type { BoardFrame } from '../../core/view/board/board-frame.ts';
import type { Motion } from '../../core/view/board/motion.ts';
import type { LogViewport } from '../../core/view/project-log.ts';
import type { DiagramExtent, DiagramHistory, DiagramSelection } from '../../core/view/row-diagram/model.ts';

export interface SimulatorEngine {
  /** Version of the engine's behavior. */
  readonly engine: number;
  /** Request types that this engine's host supports (src/runtime/host/protocol.ts). */
  readonly requests: readonly string[];
  /** Creates the worker-side host that handles the page's requests. */
  readonly makeHost: (deps: EngineDeps) => EngineHost;
  readonly traces: TraceOperations;
}

export interface EngineHost {
  readonly receive: (message: unknown) => void;
}

export interface EngineDeps {
  /** Opens the stored runs. `home` is the directory path of the page's URL. Storage always uses the current implementation. */
  readonly openLibrary: (home: string) => RunLibrary;
  readonly post: (message: { readonly type: string }) => void;
  /** Real time in milliseconds. */
  readonly now: () => number;
  /** Resolves after a real-time delay. A delay of 0 yields until pending messages have been handled. */
  readonly sleep: (delayMs: number) => Promise<void>;
  /** Reports an unexpected error that is not tied to a request. The worker should be considered broken. */
  readonly failed: (error: unknown) => void;
}

/**
 * Operations on a trace's text. Long operations are generators, so the caller can pause, report progress or cancel. Invalid input throws an
 * error named `Refused` with a user-facing message.
 */
export interface TraceOperations {
  /** Replays every branch and compares the digests. */
  readonly verify: (source: TraceOperationInput) => ChunkedTask<TraceVerification>;
  /** Describes the run's key events, or all events. */
  readonly show: (source: TraceOperationInput, options: ShowTraceOptions) => ChunkedTask<ShowTraceResult>;
  /** Exports the run in another tool's format. */
  readonly write: (source: TraceOperationInput, options: TraceExportOptions) => ChunkedTask<void>;
  /** Returns a cursor at the start of the run, for rendering. */
  readonly walk: (source: TraceOperationInput) => RunCursor;
}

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
  /** One message for each known fault of the run's engine that any branch meets. */
  readonly faultNotices?: readonly string[];
}

export interface ShowTraceOptions {
  readonly events: boolean;
  /** Prints the steps instead of events. Frozen engines have none. */
  readonly steps?: boolean;
  /** With `steps`, prints only the steps and their claims, as JSON. */
  readonly json?: boolean;
}

export interface ShowTraceResult {
  /** True if no invariant is violated and all digests match. */
  readonly sound: boolean;
  /** One message for each known fault of the run's engine that the text does not mention. */
  readonly faultNotices?: readonly string[];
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

export type { TraceGrade } from '../traces/grade.ts';

/** Progress callback that receives a status message and the amount of work done. */
export type ProgressCallback = (status: string, done: number, total: number) => void;

/** A forward-only cursor over a run. */
export interface RunCursor {
  readonly title: string;
  /** The header and inputs of the run. The configuration has only the settings that this engine knows. */
  readonly course: FlattenedRun;
  /** The current simulation state: the first invariant violation so far, and the state digest. */
  readonly moment: {
    readonly violation: Violation | null;
    readonly world: Pick<AnyWorld, 'events' | 'digest' | 'nextAt'> & Partial<Pick<AnyWorld, 'knownFaults'>>;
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
  /** Yields the steps of an event range, wherever the cursor is. Frozen engines lack this method and the next three. */
  readonly steps?: (from: EventNumber, to: EventNumber) => Iterable<Step>;
  /** Returns the board's data at the cursor, with one of the event's steps or, for null, without a step. */
  readonly board?: (view: BoardView, stepIndex: number | null, log?: LogViewport) => BoardFrame;
  /** Returns the rows of a figure's space-time diagram, up to the cursor. They reach further back than those of `board`. */
  readonly diagram?: (extent: DiagramExtent) => DiagramHistory;
  /** Returns the motion from an earlier event to `board`, which is the board at the cursor. */
  readonly motion?: (from: EventNumber, board: BoardFrame) => Motion | undefined;
  /** Returns an independent cursor at the same position. */
  readonly fork: () => RunCursor;
}
