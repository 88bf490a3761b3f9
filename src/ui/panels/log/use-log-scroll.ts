import { useEffect, type RefObject } from 'react';
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import { firstSlotAfterScroll } from './columns.ts';
import { engine } from '../../state/engine-client.ts';
import { coalesceCalls } from '../../state/throttle.ts';

const PIXELS_PER_SLOT = 36;
const PIXELS_PER_LINE = 20;

/** Scrolls the log horizontally by wheel or touch drag. Vertical wheel motion also does, unless the rows scroll vertically. */
export function useLogScrollGestures(box: RefObject<HTMLDivElement | null>, columns: number): void {
  useEffect(() => {
    const element = box.current?.parentElement ?? null;
    if (element === null) return undefined;
    let remainder = 0;
    let touchX = 0;
    /** Converts pixels to whole slots, carrying the remainder over to the next event. */
    const move = (pixels: number): void => {
      remainder += pixels;
      const by = Math.trunc(remainder / PIXELS_PER_SLOT);
      if (by === 0) return;
      remainder -= by * PIXELS_PER_SLOT;
      const log = useRunState.getState().frame?.log;
      if (log !== undefined) scrollLogTo(firstSlotAfterScroll(useUiState.getState().logFirst ?? log.first, by, log.last, columns));
    };
    const onWheel = (e: WheelEvent): void => {
      const pixels = wheelPixels(e, element.scrollHeight > element.clientHeight + 1);
      if (pixels === 0 || e.ctrlKey) return;
      e.preventDefault();
      move(pixels);
    };
    const onTouch = (e: TouchEvent): void => {
      const x = e.touches[0]?.clientX ?? 0;
      if (e.type === 'touchstart') remainder = 0;
      else move(touchX - x);
      touchX = x;
    };
    const listeners = new AbortController();
    element.addEventListener('wheel', onWheel, { passive: false, signal: listeners.signal });
    for (const type of ['touchstart', 'touchmove'] as const)
      element.addEventListener(type, onTouch, { passive: true, signal: listeners.signal });
    return () => listeners.abort();
  }, [box, columns]);
}

function wheelPixels(e: WheelEvent, rowsScroll: boolean): number {
  const sideways = e.shiftKey && e.deltaX === 0 ? e.deltaY : e.deltaX;
  const delta = sideways !== 0 ? sideways : rowsScroll ? 0 : e.deltaY;
  return delta * (e.deltaMode === WheelEvent.DOM_DELTA_LINE ? PIXELS_PER_LINE : 1);
}

// Sends the visible slot range to the worker when the range changes or the worker restarts, for use in the next view update.
const sendView = coalesceCalls((view: { readonly firstSlot: number | null; readonly slots: number }) => engine.request('view', view));

export function useSyncLogView(columns: number): void {
  const firstSlot = useUiState((c) => c.logFirst);
  const ready = useRunState((s) => s.engine === 'ready');
  useEffect(() => {
    // Errors are safe to ignore: the grid keeps its current slots, and the request is repeated when the engine is ready again.
    if (columns > 0 && ready) sendView({ firstSlot, slots: columns }).catch(() => undefined);
  }, [columns, firstSlot, ready]);
}

/** Sets the first visible slot. Null follows the end of the log. */
export function scrollLogTo(first: number | null): void {
  if (useUiState.getState().logFirst !== first) useUiState.setState({ logFirst: first });
}
