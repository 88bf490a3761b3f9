// Scrolls a drawn log sideways by wheel and touch.
import { useEffect, useEffectEvent, type RefObject } from 'react';

const PIXELS_PER_COLUMN = 48;
const PIXELS_PER_LINE = 20;

interface Scrollable {
  readonly canScroll: (direction: 1 | -1) => boolean;
  readonly scrollBy: (columns: number) => void;
}

export function useScrollGestures(ref: RefObject<HTMLElement | null>, scrollable: Scrollable): void {
  const scrollBy = useEffectEvent(scrollable.scrollBy);
  const canScroll = useEffectEvent(scrollable.canScroll);
  useEffect(() => {
    const element = ref.current!;
    let remainder = 0;
    let touchX = 0;
    /** Converts pixels to whole columns, and carries the remainder over to the next event. */
    const move = (pixels: number): void => {
      remainder += pixels;
      const columns = Math.trunc(remainder / PIXELS_PER_COLUMN);
      remainder -= columns * PIXELS_PER_COLUMN;
      if (columns !== 0) scrollBy(columns);
    };
    const onWheel = (event: WheelEvent): void => {
      const scroller = element.closest('.log-scroll');
      const scrollsRows = scroller !== null && scroller.scrollHeight > scroller.clientHeight + 1 && !event.shiftKey;
      const delta = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : scrollsRows ? 0 : event.deltaY;
      // At either end, the wheel scrolls the page, which may embed the board.
      if (delta === 0 || event.ctrlKey || !canScroll(delta < 0 ? -1 : 1)) return;
      event.preventDefault();
      move(delta * (event.deltaMode === WheelEvent.DOM_DELTA_LINE ? PIXELS_PER_LINE : 1));
    };
    const onTouchMove = (event: Event): void => {
      const { touches } = event as TouchEvent;
      if (touches.length === 1) move(touchX - touches[0]!.clientX);
      touchX = touches[0]!.clientX;
    };
    const listeners = new AbortController();
    const { signal } = listeners;
    const onTouchStart = ({ touches, target }: TouchEvent): void => {
      [remainder, touchX] = [0, touches[0]!.clientX];
      // The events of a touch keep its first target, even after the scrolling has removed that element.
      target!.addEventListener('touchmove', onTouchMove, { passive: true, signal });
    };
    element.addEventListener('wheel', onWheel, { passive: false, signal });
    element.addEventListener('touchstart', onTouchStart, { passive: true, signal });
    return () => listeners.abort();
  }, [ref]);
}
