// A bar whose length is a command's latency, in parts that show where the time went.
import type { Micros } from '../../../base/index.ts';
import type { TimeKind } from '../../metrics/command-times/time-segments.ts';
import { mixColors, type ThemeColors } from '../drawing/colors.ts';
import { pathShape, rectShape, segmentShapes, type ImageShape, type Point } from '../drawing/shapes.ts';
import { toPath } from './cluster-layout.ts';

export interface BarPart {
  /** `pending`: the command has no reply yet. `undivided`: it has one, and the breakdown is unknown. */
  readonly kind: TimeKind | 'pending' | 'undivided';
  readonly micros: Micros;
}

export interface SizedPart extends Pick<BarPart, 'kind'> {
  readonly width: number;
  /** Set if the part is shorter than the scale demands. */
  readonly isBroken: boolean;
}

export interface BarScale {
  readonly widthPerMicro: number;
  /** Even a very short fsync is drawn this wide. */
  readonly minSyncWidth: number;
}

/** Sizes in multiples of the bar's height. An fsync is taller, so that it stands out even if it is short, and without color. */
const SYNC_OVERHANG = 0.18;
const HATCH_PITCH = 0.5;
const PART_GAP = 0.08;
/** A part with a break keeps its true share of the bar, up to `share`. */
const BREAK = { width: 0.3, slant: 0.2, share: 0.62 } as const;

export const totalWidthOf = (parts: readonly SizedPart[]): number => parts.reduce((sum, { width }) => sum + width, 0);

/**
 * If the bar would be longer than `maxWidth`, its longest part gets a break. The other parts keep the scale, unless they would then look
 * more important than they are.
 */
export function sizeParts(parts: readonly BarPart[], { widthPerMicro, minSyncWidth }: BarScale, maxWidth = Infinity): SizedPart[] {
  const sizeAt = (factor: number): SizedPart[] =>
    parts.map(({ kind, micros }) => ({
      kind,
      width: Math.max(kind === 'fsync' ? minSyncWidth : 0, micros * widthPerMicro * factor),
      isBroken: false,
    }));
  const whole = sizeAt(1);
  const total = totalWidthOf(whole);
  if (total <= maxWidth) return whole;
  const longestWidth = Math.max(...whole.map(({ width }) => width));
  const longest = whole.findIndex(({ width }) => width === longestWidth);
  const roomOfOthers = maxWidth * (1 - Math.min(BREAK.share, longestWidth / total));
  const sized = sizeAt(total - longestWidth > roomOfOthers ? roomOfOthers / (total - longestWidth) : 1);
  const width = Math.max(0, maxWidth - totalWidthOf(sized.toSpliced(longest, 1)));
  return sized.with(longest, { ...sized[longest]!, width, isBroken: true });
}

function drawHatching(x: number, top: number, width: number, height: number, color: string): ImageShape[] {
  const lines: number[][] = [];
  for (let start = height * (HATCH_PITCH - 1); start < width; start += height * HATCH_PITCH) {
    const [from, to] = [Math.max(0, start), Math.min(width, start + height)];
    lines.push([x + from, top + height - (from - start), x + to, top + height - (to - start)]);
  }
  return segmentShapes(lines, { stroke: color, width: height * 0.1 });
}

function drawPart(c: ThemeColors, kind: BarPart['kind'], x: number, top: number, width: number, height: number): ImageShape[] {
  switch (kind) {
    case 'network':
      return [rectShape(x, top, width, height, 0, { fill: mixColors(c.lineStrong, 0.85, c.surface) })];
    case 'fsync':
      return [rectShape(x, top - height * SYNC_OVERHANG, width, height * (1 + 2 * SYNC_OVERHANG), 0, { fill: c.warn })];
    case 'waiting':
    case 'pending':
      return [rectShape(x, top, width, height, 0, { fill: c.warnSoft }), ...drawHatching(x, top, width, height, c.warn)];
    case 'undivided':
      return [rectShape(x, top, width, height, 0, { fill: c.cell, stroke: c.lineStrong, width: height * 0.08 })];
  }
}

/** Draws a slanted gap through the bar. */
function drawBreak(c: ThemeColors, x: number, y: number, height: number): ImageShape[] {
  const edge = (side: number): Point[] =>
    [1, -1].map((up) => ({ x: x + height * ((side * BREAK.width) / 2 + up * BREAK.slant), y: y - up * height * 0.75 }));
  const [left, right] = [edge(-1), edge(1)];
  return [
    pathShape(`${toPath(...left, ...right.toReversed())}Z`, { fill: c.surface }),
    pathShape(toPath(...left) + toPath(...right), { stroke: c.ink2, width: height * 0.1 }),
  ];
}

/** Draws the bar from `left`, with its middle at the height `y`. */
export function drawBar(c: ThemeColors, parts: readonly SizedPart[], left: number, y: number, height: number): ImageShape[] {
  const placed = parts.map((part, i) => ({ ...part, x: left + totalWidthOf(parts.slice(0, i)) }));
  return [
    ...placed.flatMap(({ kind, x, width }, i) => {
      const gap = parts[i + 1]?.kind === kind ? Math.min(width / 4, height * PART_GAP) : 0;
      return width > 0 ? drawPart(c, kind, x, y - height / 2, width - gap, height) : [];
    }),
    ...placed.flatMap(({ x, width, isBroken }) => (isBroken ? drawBreak(c, x + width / 2, y, height) : [])),
  ];
}
