import { useEffect, useRef, useState } from 'react';
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import { nearestVisibleCell, type LogGridPosition } from './columns.ts';
import { scrollLogTo } from './use-log-view.ts';

/**
 * Roving tab stop of the log grid, keyed by slot and row so that it stays with its slot during scrolling. If the slot scrolls out of view,
 * focus moves to the nearest visible cell. Never takes focus back after the user has left the grid.
 */
export function useGridFocus(grid: { readonly current: HTMLElement | null }, rows: number, first: number, columns: number) {
  const [target, setTarget] = useState<LogGridPosition>({ row: 1, slot: 1 });
  const [reading, setReading] = useState(false);
  const movePending = useRef(false);
  const hasFocus = useRef(false);
  const place = nearestVisibleCell(target, rows, first, columns);
  usePauseFollowing(reading, first);
  useEffect(() => {
    const root = grid.current;
    if (root === null || !hasFocus.current) return;
    // Refocus only if the focused cell was removed or a focus move is pending.
    if (!movePending.current && document.activeElement !== document.body) return;
    const cell = root.querySelector<HTMLElement>(`[data-row="${place.row}"][data-slot="${place.slot}"]`);
    if (cell !== document.activeElement) cell?.focus({ preventScroll: true });
    // The focus move stays pending until the target slot has scrolled into view.
    if (place.slot === target.slot) movePending.current = false;
  });
  return {
    place,
    moveTo(next: LogGridPosition): void {
      hasFocus.current = true;
      movePending.current = true;
      setTarget(next);
    },
    handleFocus(cell: Element): void {
      hasFocus.current = true;
      if (cell.matches(':focus-visible')) setReading(true);
    },
    handleBlur(): void {
      hasFocus.current = false;
      movePending.current = false;
      setReading(false);
    },
  };
}

/** Stops the grid from following the end of the log during playback while the user navigates it by keyboard. */
function usePauseFollowing(reading: boolean, first: number): void {
  const holds = useRunState((s) => s.playing) && reading;
  const from = useRef(first);
  useEffect(() => {
    from.current = first;
  });
  useEffect(() => {
    if (!holds || useUiState.getState().logFirst !== null) return undefined;
    const held = from.current;
    scrollLogTo(held);
    return () => {
      if (useUiState.getState().logFirst === held) scrollLogTo(null);
    };
  }, [holds]);
}
