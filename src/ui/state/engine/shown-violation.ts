// The violation that the page reports at the playhead. Every panel that names one agrees with this hook.
import type { Violation } from '../../../core/sim/types.ts';
import { isViolationAhead } from '../../../core/view/board/board-frame.ts';
import { useUiState } from '../ui-state.ts';
import { useRunState } from './run-state.ts';

/** The board tells an event step by step, and reaches its violation last. All panels describes whole events, as its event list does. */
export function useShownViolation(): Violation | null {
  const showsBoard = useUiState(({ view, embed }) => view === 'guided' || embed);
  return useRunState(({ frame }) => (showsBoard && isViolationAhead(frame) ? null : (frame?.violation ?? null)));
}
