// The way that a message takes from its sender to its receiver. It depends only on the layout, so a message moves smoothly.
import { memoizeByObject, type Address } from '../../../base/index.ts';
import type { CenteredBox, Point } from '../drawing/shapes.ts';
import { boxOfAddress, directionOf, distanceBetween, distanceToBox, pointBetween, type ClusterLayout } from './cluster-layout.ts';

export interface Track {
  /** Points of a curve that starts inside the sender and ends inside the receiver. */
  readonly points: readonly Point[];
  /** The fractional indexes of the points at which a message starts and ends. */
  readonly first: number;
  readonly last: number;
  readonly isStraight?: boolean;
}

const SEGMENTS = 48;
/** How far the middle of a curve moves toward the center of the ring, if the straight link is short or touches another node. */
const BENDS = [0, 0.12, 0.25, 0.4, 0.55, 0.7, 0.85, 1, 1.2];
/** Sizes in multiples of the text size. Each direction of a link has a lane, this far to its right. */
const LANE_OFFSET = 0.55;
const MIN_LENGTH = 2.6;
const NODE_CLEARANCE = 0.45;
/** In a large ring, arrows end farther from their receiver, so that their heads fit side by side. */
const END_GAP = { min: 0.15, max: 1.2 } as const;

const tracksOf = memoizeByObject((_: ClusterLayout) => new Map<string, Track>());

export function trackBetween(layout: ClusterLayout, from: Address, to: Address, isInLane: boolean): Track {
  const tracks = tracksOf(layout);
  const key = `${layout.nodes.has(from) ? from : 0} ${layout.nodes.has(to) ? to : 0} ${isInLane}`;
  if (!tracks.has(key)) tracks.set(key, findTrack(layout, boxOfAddress(layout, from), boxOfAddress(layout, to), isInLane));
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

/** Returns the fractional index at which the points first are `gap` away from a node or the clients. */
function findExit({ clients, radius }: ClusterLayout, points: readonly Point[], end: CenteredBox, gap: number): number {
  const beyond = (point: Point): number => (end === clients ? distanceToBox(point, end) : distanceBetween(point, end) - radius) - gap;
  const index = points.findIndex((point) => beyond(point) > 0);
  if (index < 1) return 0;
  const [before, after] = [beyond(points[index - 1]!), beyond(points[index]!)];
  return index - after / (after - before);
}

function findTrack(layout: ClusterLayout, from: CenteredBox, to: CenteredBox, isInLane: boolean): Track {
  const { fontSize, radius, center, nodes } = layout;
  // A node's message to itself stays at its edge.
  if (from === to) return { points: [{ x: from.x + radius, y: from.y - radius * 0.7 }], first: 0, last: 0 };
  const ahead = directionOf(from, to);
  const shift = isInLane ? fontSize * LANE_OFFSET : 0;
  const toLane = ({ x, y }: Point): Point => ({ x: x - ahead.y * shift, y: y + ahead.x * shift });
  const others = [...nodes.values()].filter((node) => node !== from && node !== to);
  const fan = to === layout.clients ? 0 : nodes.size / Math.PI - radius / fontSize;
  const endGap = fontSize * Math.max(END_GAP.min, Math.min(END_GAP.max, fan));
  let best: { readonly track: Track; readonly cost: number } | null = null;
  for (const bend of BENDS) {
    if (best !== null && best.cost <= bend) break;
    const points = curveThrough(toLane(from), toLane(pointBetween(pointBetween(from, to, 0.5), center, bend)), toLane(to));
    const first = findExit(layout, points, from, fontSize * END_GAP.min);
    const track = {
      points,
      isStraight: bend === 0,
      first,
      last: Math.max(first, SEGMENTS - findExit(layout, points.toReversed(), to, endGap)),
    };
    const touchesNode = others.some((node) => points.some((point) => distanceBetween(point, node) < radius + fontSize * NODE_CLEARANCE));
    const cost = bend + (touchesNode ? 2 : 0) + Math.max(0, 1 - measureTrack(track) / (fontSize * MIN_LENGTH));
    if (best === null || cost < best.cost) best = { track, cost };
  }
  return best!.track;
}

/** Returns a track of two straight lines, whose message stays at `via`. */
export function trackWithCorner(from: Point, via: Point, to: Point): Track {
  const half = SEGMENTS / 2;
  const points = Array.from({ length: SEGMENTS + 1 }, (_, i) =>
    i < half ? pointBetween(from, via, i / half) : pointBetween(via, to, i / half - 1),
  );
  return { points, first: half, last: half };
}

/** Returns the fractional index of a point. `share` runs from 0 at the track's first point to 1 at its last. */
export const trackPointIndexAt = ({ first, last }: Track, share: number): number => first + (last - first) * share;

export function pointOnTrack(track: Track, share: number): Point {
  const index = Math.max(0, Math.min(track.points.length - 1, trackPointIndexAt(track, share)));
  return pointBetween(track.points[Math.floor(index)]!, track.points[Math.ceil(index)]!, index % 1);
}

/** Returns the points of the part between two shares. Every fourth point is enough for a smooth curve. */
export function sliceTrack(track: Track, from: number, to: number): Point[] {
  if (track.isStraight === true) return [pointOnTrack(track, from), pointOnTrack(track, to)];
  const [start, end] = [trackPointIndexAt(track, from), trackPointIndexAt(track, to)];
  return [pointOnTrack(track, from), ...track.points.filter((_, i) => i % 4 === 0 && i > start && i < end), pointOnTrack(track, to)];
}

export function measureTrack(track: Track): number {
  const middle = pointOnTrack(track, 0.5);
  return distanceBetween(pointOnTrack(track, 0), middle) + distanceBetween(middle, pointOnTrack(track, 1));
}
