// The scrollbar of the log. It is not focusable, because the grid's keys and buttons do the same job.
import { useRef, type PointerEvent } from 'react';
import type { LogLayout } from '../../../core/view/board/log-layout.ts';
import { clampFirstSlot, logWindowOf, maxFirstSlot } from './log-navigation.ts';
import { scrollLogTo } from './log-scrolling.ts';

export function SlotScrollbar({ layout }: { readonly layout: LogLayout }) {
  const window = logWindowOf(layout);
  const { first, count, start, last } = window;
  /** During a drag, the distance from the thumb's left edge to the pointer, in slots. */
  const grabOffset = useRef<number | null>(null);
  const length = last - start + 1;
  if (length <= count) return <div className="log-bar" data-whole="" aria-hidden />;
  const toPercent = (slots: number): string => `${Math.max(0, Math.min(100, (100 * slots) / length))}%`;
  const slotAt = ({ currentTarget, clientX }: PointerEvent): number => {
    const { left, width } = currentTarget.getBoundingClientRect();
    return start + ((clientX - left) / Math.max(1, width)) * length;
  };
  const move = (event: PointerEvent): void => {
    if (grabOffset.current === null) return;
    const next = clampFirstSlot(window, Math.round(slotAt(event) - grabOffset.current));
    scrollLogTo(next === maxFirstSlot(window) ? null : next);
  };
  return (
    <div
      className="log-bar"
      aria-hidden
      onPointerDown={(event) => {
        const offset = slotAt(event) - first;
        grabOffset.current = offset >= 0 && offset < count ? offset : count / 2;
        event.currentTarget.setPointerCapture(event.pointerId);
        move(event);
      }}
      onPointerMove={move}
      onLostPointerCapture={() => (grabOffset.current = null)}
    >
      <div className="log-bar-committed" style={{ width: toPercent(layout.log.commitIndex - start + 1) }} />
      {layout.log.gaps.map((slot) => (
        <div key={slot} className="log-bar-gap" style={{ left: toPercent(slot - start + 0.5) }} />
      ))}
      <div className="log-bar-thumb" style={{ left: `min(${toPercent(first - start)}, 100% - 0.75rem)`, width: toPercent(count) }} />
    </div>
  );
}
