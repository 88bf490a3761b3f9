// The state of the lesson player.
import type { EventNumber } from '../../../../base/index.ts';
import type { StepMarker } from '../../../../core/view/board/board-frame.ts';
import type { LessonPosition, RunPosition } from '../../../../ui/state/persistence/preferences.ts';

/** The way from one stop to the next within a run. */
export interface Passage {
  /** The stop at which the passage starts. */
  readonly from: number;
  readonly steps: readonly StepMarker[];
  readonly start: RunPosition;
  readonly endEvent: EventNumber;
}

export interface LessonState extends LessonPosition {
  /** `opening` a stop, `there` at a stop, `leaving` it while the run is recreated, or `running` between it and the next stop. */
  readonly phase: 'opening' | 'there' | 'leaving' | 'running';
  /** The passage that the student is in or has just completed. It is not stored, so a reload forgets it. */
  readonly passage: Passage | null;
  /** Which step of the passage is shown, counted from 1. It is 0 at a stop, and beyond the last step while the run plays to the stop. */
  readonly step: number;
  /** Whether the student has just answered at this stop. The feedback then stays in view, even in a lesson that is already done. */
  readonly hasNewAnswer: boolean;
  /** Whether the student has just pressed Finish. Only then does the summary start with review questions. */
  readonly isJustFinished: boolean;
}
