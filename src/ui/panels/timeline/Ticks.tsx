// Times under the track. A stretch drawn along them with the pointer is zoomed to.
import { useRef } from 'react';
import type { ScaleLinear } from 'd3-scale';
import { formatTick } from '../../../core/view/ticks.ts';
import { isCovered, type FlagGroup } from './layout.ts';
import { useBrush } from './use-brush.ts';

const TICK_EVERY_PX = 110;
/** A label further right than this would be cut. */
const LABEL_ROOM_PX = 56;
/** The buttons of a zoomed view stand there as well. */
const BUTTONS_PX = 76;

interface TicksProps {
  readonly x: ScaleLinear<number, number>;
  readonly width: number;
  readonly rem: number;
  readonly flags: readonly FlagGroup[];
  readonly zoomed: boolean;
  readonly onStretch: (left: number, right: number) => void;
}

export function Ticks({ x, width, rem, flags, zoomed, onStretch }: TicksProps) {
  const group = useRef<SVGGElement>(null);
  useBrush(group, width, rem, onStretch);
  const scale = rem / 16;
  const ticks = x.ticks(Math.max(2, Math.round(width / (TICK_EVERY_PX * scale))));
  const room = (LABEL_ROOM_PX + (zoomed ? BUTTONS_PX : 0)) * scale;
  const every = ticks.length > 1 ? ticks[1]! - ticks[0]! : 1_000_000;
  return (
    <div className="ticks" aria-hidden>
      {ticks.map((at) => (
        <span key={at} className="tick" data-covered={isCovered(x(at), flags, scale) || undefined} style={{ left: x(at) }}>
          {x(at) < width - room && formatTick(at, every)}
        </span>
      ))}
      <svg className="ticks-brush">
        <g ref={group} />
      </svg>
    </div>
  );
}
