// The way that a token takes from its sender to its receiver. It depends only on the layout and the token's size, so a token moves
// smoothly, and it is clear of the nodes at both ends.
import { memoizeByObject, type Address } from '../../../base/index.ts';
import type { CenteredBox, Point } from '../drawing/shapes.ts';
import {
  boxOfAddress,
  coversNodeOrClients,
  directionOf,
  distanceBetween,
  distanceToBox,
  findFreeBox,
  keepInArea,
  NOTE_HEIGHT,
  overlapsAny,
  pointBetween,
  type ClusterLayout,
} from './cluster-layout.ts';

export interface Track {
  /** Points of a curve that starts inside the sender and ends inside the receiver. */
  readonly points: readonly Point[];
  /** The indexes of the points at which the token starts and ends. */
  readonly first: number;
  readonly last: number;
  /** Whether the token has room to travel along the straight link. */
  readonly isDirect: boolean;
}

type TokenSize = Pick<CenteredBox, 'w' | 'h'>;

const SEGMENTS = 48;
/** How far the middle of a curve moves toward the center of the ring. */
const BENDS = [0, 0.12, 0.25, 0.4, 0.55, 0.7, 0.85, 1, 1.2];
/** Sizes in multiples of the text size. */
export const DOT_SIZE = 1.1;
export const HEARTBEAT_SIZE = 0.7;
/** Each direction of a link has its own lane, this far to the right of the link. */
export const LANE_OFFSET = 0.5;
const ARROWHEAD_ROOM = 0.9;
const MIN_CLEARANCE = 0.3;
const MIN_HEIGHT_FOR_NOTES = 20;
const MAX_FAN = 2;
const MIN_TRAVEL = 1.5;

/** The cost of a track is its bend plus these penalties. */
const PENALTIES = { lessClearance: 0.12, shortTravel: 0.25, crossesNode: 2 } as const;

const tracksOf = memoizeByObject((_: ClusterLayout) => new Map<string, Track>());

export function trackBetween(layout: ClusterLayout, from: Address, to: Address, { w, h }: TokenSize): Track {
  const tracks = tracksOf(layout);
  const key = `${layout.nodes.has(from) ? from : 0} ${layout.nodes.has(to) ? to : 0} ${w} ${h}`;
  if (!tracks.has(key)) tracks.set(key, findTrack(layout, boxOfAddress(layout, from), boxOfAddress(layout, to), { w, h }));
  return tracks.get(key)!;
}

/** Returns a quadratic curve that passes through `via`. */
function curveThrough(from: Point, via: Point, to: Point): Point[] {
  const control = pointBetween(pointBetween(from, to, 0.5), via, 2);
  return Array.from({ length: SEGMENTS + 1 }, (_, i) => {
    const share = i / SEGMENTS;
    return pointBetween(pointBetween(from, control, share), pointBetween(control, to, share), share);
  });
}

/** Returns the places that a label avoids: the first note of each node, and the middle of a triangle, so that two labels fit side by side. */
function listReservedBoxes({ nodes, center, radius, fontSize, height }: ClusterLayout, ends: readonly Point[]): CenteredBox[] {
  const top = nodes.get(1)!;
  if (nodes.size === 3 && ends.length === 2 && ends.includes(top)) return [{ ...center, w: fontSize * 0.3, h: 2 * (center.y - top.y) }];
  if (height < fontSize * MIN_HEIGHT_FOR_NOTES || nodes.size > 5 || nodes.size <= 3) return [];
  const [h, upper] = [fontSize * NOTE_HEIGHT, [...nodes.values()].filter(({ y }) => y < center.y)];
  return upper.map(({ x, y }) => ({ x, y: y - radius - h / 2, w: fontSize * 9, h }));
}

/** Returns the distances that a token tries to keep from its ends, best first. A label leaves room for its arrowhead and for dots. */
function listClearances({ nodes, radius, fontSize, messageArea }: ClusterLayout, isLabel: boolean, hasClient: boolean): number[] {
  if (messageArea !== undefined) return [isLabel ? MAX_FAN : ARROWHEAD_ROOM, ARROWHEAD_ROOM, MIN_CLEARANCE];
  if (hasClient || nodes.size <= 3) return isLabel ? [ARROWHEAD_ROOM, MIN_CLEARANCE] : [0];
  // At this distance, the dots of a broadcast fit side by side.
  const fan = Math.max(0, Math.min(MAX_FAN, (DOT_SIZE * nodes.size) / Math.PI - radius / fontSize - DOT_SIZE / 2));
  return isLabel ? [fan + DOT_SIZE + MIN_CLEARANCE, ARROWHEAD_ROOM, MIN_CLEARANCE] : [fan, 0];
}

function findTrack(layout: ClusterLayout, from: CenteredBox, to: CenteredBox, size: TokenSize): Track {
  const { fontSize, radius, center } = layout;
  // A node's message to itself stays at its edge.
  if (from === to) return { points: [{ x: from.x + radius, y: from.y - radius * 0.7 }], first: 0, last: 0, isDirect: false };
  const isLabel = size.w > fontSize * DOT_SIZE;
  const ends = [from, to].filter((end) => end !== layout.clients);
  const reserved = isLabel && layout.messageArea === undefined ? listReservedBoxes(layout, ends) : [];
  const middle = pointBetween(from, to, 0.5);
  const clearances = size.w < fontSize * DOT_SIZE ? [0] : listClearances(layout, isLabel, ends.length < 2);
  const ahead = directionOf(from, to);
  const toLane = ({ x, y }: Point): Point => ({ x: x - ahead.y * fontSize * LANE_OFFSET, y: y + ahead.x * fontSize * LANE_OFFSET });
  let best: { readonly track: Track; readonly cost: number } | null = null;
  for (const [rank, clearance] of clearances.entries())
    for (const bend of BENDS) {
      const baseCost = rank * PENALTIES.lessClearance + bend;
      if (best !== null && best.cost <= baseCost) break;
      const points = curveThrough(toLane(from), toLane(pointBetween(middle, center, bend)), toLane(to));
      const free = points.map((point) => {
        const box = keepInArea({ ...point, ...size }, layout);
        const isNearEnd = ends.some((end) => distanceToBox(end, box) < radius + fontSize * clearance);
        return !isNearEnd && !coversNodeOrClients(layout, box, fontSize * 0.1) && !overlapsAny(box, reserved);
      });
      const [first, last] = [free.indexOf(true), free.lastIndexOf(true)];
      if (first < 0) continue;
      const isBlocked = free.slice(first, last).includes(false);
      const isShort =
        layout.messageArea === undefined &&
        (isLabel || clearance > 0) &&
        distanceBetween(points[first]!, points[last]!) < fontSize * MIN_TRAVEL;
      const cost = baseCost + (isBlocked ? PENALTIES.crossesNode : 0) + (isShort ? PENALTIES.shortTravel : 0);
      if (best === null || cost < best.cost) best = { track: { points, first, last, isDirect: cost === 0 }, cost };
    }
  return best?.track ?? trackThrough(from, findFreeBox(layout, { ...middle, ...size }, []) ?? center, to);
}

/** Returns a track whose token stays at `via`. */
export const trackThrough = (from: Point, via: Point, to: Point): Track => ({
  points: curveThrough(from, via, to),
  first: SEGMENTS / 2,
  last: SEGMENTS / 2,
  isDirect: false,
});

/** Like `trackThrough`, but with two straight lines, which never overshoot an end that is close to `via`. */
export function trackWithCorner(from: Point, via: Point, to: Point): Track {
  const half = SEGMENTS / 2;
  const points = Array.from({ length: SEGMENTS + 1 }, (_, i) =>
    i < half ? pointBetween(from, via, i / half) : pointBetween(via, to, i / half - 1),
  );
  return { points, first: half, last: half, isDirect: false };
}

/** Returns the fractional index of the point that a token has reached. `progress` runs from 0 to 1. */
export const trackPointIndexAt = ({ first, last }: Track, progress: number): number => first + (last - first) * progress;

export function boxOnTrack(layout: ClusterLayout, track: Track, { w, h }: TokenSize, progress: number): CenteredBox {
  const index = trackPointIndexAt(track, progress);
  return keepInArea({ ...pointBetween(track.points[Math.floor(index)]!, track.points[Math.ceil(index)]!, index % 1), w, h }, layout);
}
