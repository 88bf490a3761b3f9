// Scrollbar for the visible slots. Not focusable, because the grid's keys and buttons do the same job.
import { useRef, type PointerEvent } from 'react';
import type { LogViewModel } from '../../../core/view/frame.ts';
import { maxFirstSlot } from './columns.ts';
import { scrollLogTo } from './use-log-view.ts';

export function SlotScrollbar({ log, columns }: { readonly log: LogViewModel; readonly columns: number }) {
  const track = useRef<HTMLDivElement>(null);
  const grabbed = useRef<number | null>(null);
  const end = Math.max(log.last + 3, log.first + columns - 1, 1);
  const toPercent = (slots: number): string => `${Math.min(100, (100 * slots) / end)}%`;
  const slotAt = (e: PointerEvent): number => {
    const box = track.current!.getBoundingClientRect();
    return ((e.clientX - box.left) / Math.max(1, box.width)) * end;
  };
  const move = (e: PointerEvent): void => {
    if (grabbed.current === null) return;
    const first = Math.max(1, Math.round(slotAt(e) - grabbed.current) + 1);
    scrollLogTo(first >= maxFirstSlot(log.last, columns) ? null : first);
  };
  const release = (): void => {
    grabbed.current = null;
  };
  if (end <= columns) return <div className="log-bar" data-whole="" aria-hidden />;
  return (
    <div
      ref={track}
      className="log-bar"
      aria-hidden
      onPointerDown={(e) => {
        const at = slotAt(e);
        const inside = at >= log.first - 1 && at < log.first - 1 + columns;
        grabbed.current = inside ? at - (log.first - 1) : columns / 2;
        e.currentTarget.setPointerCapture(e.pointerId);
        move(e);
      }}
      onPointerMove={move}
      onPointerUp={release}
      onPointerCancel={release}
    >
      <div className="log-bar-committed" style={{ width: toPercent(log.commitIndex) }} />
      {log.gaps.map((g) => (
        <div key={g} className="log-bar-gap" style={{ left: toPercent(g - 0.5) }} />
      ))}
      <div className="log-bar-thumb" style={{ left: `min(${toPercent(log.first - 1)}, 100% - 0.75rem)`, width: toPercent(columns) }} />
    </div>
  );
}
