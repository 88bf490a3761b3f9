// Who handles Next and Back.
import { create } from 'zustand';
import type { NearbySequence } from '../../../core/view/board/sequence.ts';
import type { StepPosition } from '../../../core/view/board/step.ts';
import { assignedBookmark } from '../lecture/bookmark-queries.ts';
import { useRunState } from '../engine/run-state.ts';

export type StepTarget = 'next' | 'previous' | StepPosition;

/** The user has left prepared material by an action of their own. */
export interface Detour {
  readonly from: 'story' | 'lesson' | 'assignment' | 'lecture' | 'recorded run' | 'table' | 'original run';
  readonly goBack: () => Promise<unknown>;
  readonly tooltip?: string;
}

/** A lesson or a lecture that leads through the sequence. The step bar and the arrow keys call its `move`. */
export interface SequenceGuide {
  /** Usually does the guide's own work at a stop, and otherwise calls `moveInSequence`. Resolves to false at a stop or the end. */
  readonly move: (to: StepTarget) => Promise<boolean>;
  /** Replaces what Play does. */
  readonly play?: () => Promise<void>;
  /** Replaces the run's sequence in the step bar. `move` then gets the positions of these items. */
  readonly sequence?: NearbySequence;
  /** Replaces the description of the last event where there is no step. */
  readonly caption?: string;
  /** Keeps the steps ahead out of the step bar, because they would give away what happens next. */
  readonly hidesStepsAhead?: boolean;
  readonly detour?: Detour;
  readonly nextLabel?: string;
  /** These two override whether the buttons are available, which otherwise depends on the neighboring steps. */
  readonly hasNext?: boolean;
  readonly hasPrevious?: boolean;
}

/** A guide sets itself here whenever one of its fields changes, and sets null when it closes. */
export const useSequenceGuide = create<{ readonly guide: SequenceGuide | null }>()(() => ({ guide: null }));

/** Sets the guide, and returns a function that removes it unless another guide has taken over. */
export function setSequenceGuide(guide: SequenceGuide): () => void {
  useSequenceGuide.setState({ guide });
  return () => useSequenceGuide.setState((now) => (now.guide === guide ? { guide: null } : now));
}

/** Whether neither a lesson nor an assignment tells the user what to do. */
export const isUnguided = (): boolean =>
  useSequenceGuide.getState().guide === null && assignedBookmark(useRunState.getState().run) === undefined;
