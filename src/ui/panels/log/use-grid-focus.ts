import { useEffect, useRef, useState } from 'react';
import { useChoices } from '../../state/choices.ts';
import { useRunState } from '../../state/run-state.ts';
import { nearest, type GridPlace } from './columns.ts';
import { showFrom } from './use-view.ts';

/**
 * Roving tab stop of the log grid, keyed by slot and row so that it stays with its slot during scrolling. If the slot scrolls out of view,
 * focus moves to the nearest visible cell. Never takes focus back after the user has left the grid.
 */
export function useGridFocus(grid: { readonly current: HTMLElement | null }, rows: number, first: number, columns: number) {
  const [wanted, setWanted] = useState<GridPlace>({ row: 1, slot: 1 });
  const [reading, setReading] = useState(false);
  const moves = useRef(false);
  const within = useRef(false);
  const place = nearest(wanted, rows, first, columns);
  useHeld(reading, first);
  useEffect(() => {
    const root = grid.current;
    if (root === null || !within.current) return;
    // Refocus only if the focused cell was removed or a focus move is pending.
    if (!moves.current && document.activeElement !== document.body) return;
    const cell = root.querySelector<HTMLElement>(`[data-row="${place.row}"][data-slot="${place.slot}"]`);
    if (cell !== document.activeElement) cell?.focus({ preventScroll: true });
    // The move stays pending until the target slot has scrolled into view.
    if (place.slot === wanted.slot) moves.current = false;
  });
  return {
    place,
    go(next: GridPlace): void {
      within.current = true;
      moves.current = true;
      setWanted(next);
    },
    came(cell: Element): void {
      within.current = true;
      if (cell.matches(':focus-visible')) setReading(true);
    },
    left(): void {
      within.current = false;
      moves.current = false;
      setReading(false);
    },
  };
}

/** Stops the grid from following the end of the log during playback while the user navigates it by keyboard. */
function useHeld(reading: boolean, first: number): void {
  const holds = useRunState((s) => s.playing) && reading;
  const from = useRef(first);
  useEffect(() => {
    from.current = first;
  });
  useEffect(() => {
    if (!holds || useChoices.getState().logFirst !== null) return undefined;
    const held = from.current;
    showFrom(held);
    return () => {
      if (useChoices.getState().logFirst === held) showFrom(null);
    };
  }, [holds]);
}
