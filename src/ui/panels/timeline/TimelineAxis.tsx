import { useRef } from 'react';
import type { ScaleLinear } from 'd3-scale';
import { formatTick } from '../../../core/view/ticks.ts';
import { isTickCoveredByBookmark, type BookmarkFlagGroup } from './layout.ts';
import { useTimelineBrush } from './use-brush.ts';

/** Target spacing of the time labels below the timeline. */
const TICK_SPACING_PX = 110;
/** A label closer than this to the right edge would be clipped. */
const LABEL_ROOM_PX = 56;
/** Extra width reserved for the zoom buttons while the timeline is zoomed in. */
const BUTTONS_PX = 76;

interface TimelineAxisProps {
  readonly x: ScaleLinear<number, number>;
  readonly width: number;
  readonly rem: number;
  readonly flags: readonly BookmarkFlagGroup[];
  readonly zoomed: boolean;
  readonly onSelectRange: (left: number, right: number) => void;
}

export function TimelineAxis({ x, width, rem, flags, zoomed, onSelectRange }: TimelineAxisProps) {
  const group = useRef<SVGGElement>(null);
  useTimelineBrush(group, width, rem, onSelectRange);
  const scale = rem / 16;
  const ticks = x.ticks(Math.max(2, Math.round(width / (TICK_SPACING_PX * scale))));
  const room = (LABEL_ROOM_PX + (zoomed ? BUTTONS_PX : 0)) * scale;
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
