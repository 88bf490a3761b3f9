import { brushX } from 'd3-brush';
import { select } from 'd3-selection';
import { useRef, useEffect, useEffectEvent, type RefObject } from 'react';
import { formatTick } from '../../../core/view/ticks.ts';
import { isTickCoveredByBookmark, type BookmarkFlagGroup } from './layout.ts';
import type { TimelineView } from './TimelineTrack.tsx';
import type { TimelineZoom } from './use-timeline-zoom.ts';

/** A drag shorter than this counts as a click. */
const MIN_DRAG_PX = 6;

/**
 * Lets the user drag a range along the time axis with d3-brush, and zooms to it on release. Calls `to(left, right)` with the selected range
 * in pixels. d3 owns the element's children.
 */
function useTimelineBrush(ref: RefObject<SVGGElement | null>, width: number, height: number, to: TimelineZoom['to']): void {
  const zoomTo = useEffectEvent(to);
  useEffect(() => {
    const group = ref.current;
    if (group === null || width === 0 || height === 0) return undefined;
    const brush = brushX<unknown>()
      .extent([
        [0, 0],
        [width, height],
      ])
      .on('end', (event: { selection: [number, number] | null; sourceEvent: unknown }) => {
        if (event.selection === null) return;
        const [left, right] = event.selection;
        target.call(brush.clear);
        if (right - left >= MIN_DRAG_PX) zoomTo(left, right);
      });
    const target = select<SVGGElement, unknown>(group);
    target.call(brush);
    return () => {
      target.on('.brush', null);
      group.replaceChildren();
    };
  }, [ref, width, height]);
}

/** Target spacing of the time labels below the timeline. */
const TICK_SPACING_PX = 110;
/** A label closer than this to the right edge would be clipped. */
const LABEL_ROOM_PX = 56;
/** Extra width reserved for the zoom buttons while the timeline is zoomed in. */
const BUTTONS_PX = 76;

interface TimelineAxisProps extends TimelineView {
  readonly rem: number;
  readonly flags: readonly BookmarkFlagGroup[];
}

export function TimelineAxis({ x, width, rem, flags, zoom }: TimelineAxisProps) {
  const group = useRef<SVGGElement>(null);
  useTimelineBrush(group, width, rem, zoom.to);
  const scale = rem / 16;
  const ticks = x.ticks(Math.max(2, Math.round(width / (TICK_SPACING_PX * scale))));
  const room = (LABEL_ROOM_PX + (zoom.zoomed ? BUTTONS_PX : 0)) * scale;
  const interval = ticks.length > 1 ? ticks[1]! - ticks[0]! : 1_000_000;
  return (
    <div className="ticks" aria-hidden>
      {ticks.map((at) => (
        <span key={at} className="tick" data-covered={isTickCoveredByBookmark(x(at), flags, scale) || undefined} style={{ left: x(at) }}>
          {x(at) < width - room && formatTick(at, interval)}
        </span>
      ))}
      <svg className="ticks-brush">
        <g ref={group} />
      </svg>
    </div>
  );
}
