// The data that the board needs besides the frame: the current step, its neighbors, the relevant part of the log, and a diagram or the load.
import type { Micros, NodeId, Slot } from '../../../base/units.ts';
import type { BoardView } from '../../history/run-annotations.ts';
import type { LoadFrame } from '../load/load-frame.ts';
import { isRoutineStep, type Step, type StepPosition } from './step.ts';
import type { BallotViewModel, Frame, LogViewModel } from '../frame.ts';
import type { LogViewport } from '../project-log.ts';
import type { DiskRecords } from '../records/model.ts';
import type { StoryFrame } from './story-frame.ts';
import type { DiagramHistory } from '../row-diagram/model.ts';

export type StepMarker = Pick<Step, keyof StepPosition | 'at' | 'kind' | 'role' | 'label' | 'headline' | 'episode' | 'foldedInto'> & {
  /** The command that the step is about, such as `x=1`, if there is exactly one. It tells apart steps with the same label. */
  readonly command?: string;
  /** Set if the step only changes a setting. */
  readonly changesSetting?: true;
  /** Set if the step only gives the figures of a few background clients. */
  readonly isBackground?: true;
};

/** The nodes that stored a chosen value before the current leader was elected. */
export interface EarlierQuorum {
  readonly slot: Slot;
  readonly ballot: BallotViewModel | null;
  readonly nodes: readonly NodeId[];
}

export type BoardZoom = 'in' | 'out';

export interface BoardLog extends LogViewModel {
  /** These slots share one column. The cells of the first one stand for all of them. */
  readonly noOpRange?: { readonly first: Slot; readonly last: Slot };
}

export interface BoardFrame {
  readonly view: BoardView;
  /** The step that the frame shows, or null if the frame lies between two steps. */
  readonly step: Step | null;
  /** The selected position, if the event has no such step. It tells apart the stops of one event whose steps no longer exist. */
  readonly missingStep?: StepPosition;
  /** Identifies a bookmark's title as the step's headline, even if the notation has changed since. */
  readonly headlineInOtherVocabulary?: string;
  /** The last step at or before the displayed position. Its caption stays while the clock runs on. Null in a frame without steps. */
  readonly recentStep: Step | null;
  /** Set if the state has changed since `recentStep`, so that its caption no longer describes the picture. */
  readonly isCaptionPast?: true;
  /** The steps before and after the displayed position, in order. Neither list includes `step`. */
  readonly earlier: readonly StepMarker[];
  readonly later: readonly StepMarker[];
  /** Set if `later` has only the first few steps. The next frame has the rest. */
  readonly isPartial?: true;
  /** Set while the zoomed-out board plays. `later` is then empty, although steps follow. */
  readonly omitsLaterSteps?: true;
  /** Set if the user can zoom: `out` shows the load as a whole, and `in` the single messages and the log's cells. */
  readonly zoom?: BoardZoom;
  /** Set if the run tells the story. */
  readonly story?: StoryFrame;
  /** In Paxos for one value, the first value that each node is asked to propose in this branch, even later, in that order. */
  readonly firstProposals?: readonly { readonly node: NodeId; readonly value: string }[];
  readonly log: LogViewModel;
  /** Set if a long range of no-ops is in view. It takes the place of `log`, unless single slots are needed. */
  readonly foldedLog?: BoardLog;
  readonly columns?: ColumnChoice;
  /** The clients' list leaves out the answered commands that were sent earlier. */
  readonly commandsSince?: Micros;
  /** Set at the step in which a leader is elected. */
  readonly earlierQuorum?: EarlierQuorum | null;
  /** One for each node, in the view `records`. */
  readonly records?: readonly DiskRecords[];
  /** The rows of the space-time diagram, if the view has one. During a motion, they can reach beyond the frame. */
  readonly history?: DiagramHistory;
  /** The board is zoomed out if and only if this is set, whatever the view. The `chart` view always has it. */
  readonly load?: LoadFrame;
}

/** Whether the frame's event violates an invariant at a later step. The steps before that one must not give the violation away. */
export const isViolationAhead = (frame: Pick<Frame, 'event' | 'board'> | null): boolean =>
  frame?.board?.later.some(({ event, kind }) => event === frame.event && kind === 'violation') === true;

/** Whether the latest step is a violation, or a harm that follows one in the same event. */
export function isAtViolation(board: BoardFrame | undefined): boolean {
  const step = board?.recentStep;
  if (step?.kind !== 'harm') return step?.kind === 'violation';
  return board!.earlier.some(({ event, kind }) => event === step.event && kind === 'violation');
}

/** What decides the log's columns: the end of the log and the slots that must be in view, unless an export fixes the columns. */
export type ColumnChoice = Pick<LogViewModel, 'last' | 'commitIndex'> & {
  readonly slots: readonly Slot[];
  /** Earlier slots do not matter here, so they scroll out of view even if they fit. */
  readonly from?: Slot;
  readonly fixed?: LogViewport;
};

export const MAX_BOARD_COLUMNS = 12;

/** Returns the first of `count` columns. They show the end of the log, and shift only as far as the wanted slots or the first open slot need. */
export function firstBoardSlot({ last, commitIndex, slots, from = 1 }: ColumnChoice, count: number): Slot {
  const lowest = slots.length > 0 ? Math.min(...slots) : commitIndex + 1;
  return Math.max(1, Math.min(lowest, Math.max(from, Math.max(last, ...slots) - count + 1)));
}

/** Returns the slots that the board highlights for a step. A summary of many slots has none. */
export const focusOfStep = (step: Step | null): readonly Slot[] => (step === null || isRoutineStep(step) ? [] : (step.slots ?? []));

/** Returns the slots that a step needs in view. A checkpoint has its own column. */
export const slotsToShow = (step: Step | null): readonly Slot[] => (step?.kind.startsWith('checkpoint') ? [] : focusOfStep(step));
