// The one tab stop of the log grid, by slot and row, so that it stays with its slot while the stretch of slots moves on. Whoever has left the grid is not
// brought back.
import { useEffect, useRef, useState } from 'react';
import { useChoices } from '../../state/choices.ts';
import { useRunState } from '../../state/run-state.ts';
import { nearest, type GridPlace } from './columns.ts';
import { showFrom } from './use-view.ts';

/** One tab stop, by slot and row. Where its slot leaves the stretch, the focus goes to the nearest cell that is there. */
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
    // The cell that had the focus is gone, or another is to have it.
    if (!moves.current && document.activeElement !== document.body) return;
    const cell = root.querySelector<HTMLElement>(`[data-row="${place.row}"][data-slot="${place.slot}"]`);
    if (cell !== document.activeElement) cell?.focus({ preventScroll: true });
    // A slot that is still to come into the stretch is waited for.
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

/** While someone reads it by keys, the grid does not run away: it follows the end of the log again once they have left. */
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
