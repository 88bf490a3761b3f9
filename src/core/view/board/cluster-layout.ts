// Positions of the board's cards, the routes between them, and the positions of labels on those routes.
import type { Address } from '../../../base/units.ts';
import {
  rectShape,
  roundCoordinate,
  textShape,
  vectorLength,
  type CenteredBox,
  type RectShape,
  type ShapeStyle,
  type TextShape,
  type Point,
} from '../drawing/shapes.ts';
import { ANCHOR_SHARES, BOLD_WIDTH_FACTOR, estimateTextWidth, truncateToWidth } from '../drawing/text-width.ts';
import type { BoardArea } from './board-scene.ts';

export interface ClusterLayout {
  /** Size of small text. */
  readonly text: number;
  /** Text that does not fit shrinks to this size, and is then truncated. */
  readonly minText: number;
  /** Whether cards and labels have one line less. */
  readonly isCompact: boolean;
  /** Whether a disk has room to name its synced records. */
  readonly isWide: boolean;
  readonly diskHeight: number;
  /** A node's box includes its disk. All clients share one box. */
  readonly cards: ReadonlyMap<Address, CenteredBox>;
}

/** Sizes in multiples of the text size. `gap` is the least distance between two cards. */
const CARD_SIZES = {
  wide: { width: 12.5, height: 6.2, disk: 1.75, gap: 3 },
  full: { width: 9.6, height: 5.9, disk: 1.6, gap: 1.4 },
  compact: { width: 7.4, height: 3.8, disk: 1.25, gap: 0.7 },
} as const;
const MARGIN = 0.9;
const MAX_RING_POSITIONS = 9;
/** A pentagon whose top is moved to the right, to leave room for the arrows between the clients and n1. */
const FIVE_NODE_POSITIONS: Point[] = [
  { x: 0, y: 0 },
  { x: 0.66, y: 0 },
  { x: 1, y: 0.5 },
  { x: 0.82, y: 1 },
  { x: 0.18, y: 1 },
  { x: 0, y: 0.5 },
];

/** Returns candidate arrangements, each with the clients' position and then the nodes', clockwise. Coordinates run from 0 to 1. */
function listArrangements(count: number): Point[][] {
  const normalize = (ring: readonly RingDirection[]): Point[] => {
    const share = (axis: 0 | 1, value: number): number => {
      const [low, high] = [Math.min(...ring.map((p) => p[axis])), Math.max(...ring.map((p) => p[axis]))];
      return high - low < 0.01 ? 0.5 : (value - low) / (high - low);
    };
    return ring.map(([x, y]) => ({ x: share(0, x), y: share(1, y) }));
  };
  const ring = (length: number): Point[] => normalize(Array.from({ length }, (_, i) => nodeDirectionOnRing(i, length)));
  if (count === 5) return [FIVE_NODE_POSITIONS];
  const length = count + 1;
  if (length > MAX_RING_POSITIONS)
    return [1, 2, 3, 4].map((perSide) => normalize(Array.from({ length }, (_, i) => nodePositionOnPerimeter(i, length, perSide))));
  const positions = ring(length);
  return [length % 2 === 0 ? positions : [positions.at(-1)!, ...positions.slice(0, -1)]];
}

interface FittedCards {
  readonly size: 'wide' | 'full' | 'compact';
  readonly text: number;
  readonly boxes: readonly CenteredBox[];
}

/** Returns the largest text size, up to `limit`, at which the cards stay apart, and the cards at that size. */
function fitCards({ width, height }: BoardArea, positions: readonly Point[], size: keyof typeof CARD_SIZES, limit: number): FittedCards {
  const card = CARD_SIZES[size];
  for (let text = limit; ; text *= 0.97) {
    const place = (share: number, room: number, length: number, maxSpan: number): number =>
      room / 2 + (share - 0.5) * Math.max(0, Math.min(room - length - 2 * MARGIN * text, maxSpan));
    const boxes = positions.map(({ x, y }): CenteredBox => {
      const [w, h] = [text * card.width, text * card.height];
      return { x: place(x, width, w, Math.max(height * 2.1, text * 40)), y: place(y, height, h, width * 0.95), w, h };
    });
    const isCrowded = boxes.some((a, i) => boxes.some((b, k) => k > i && overlapArea(padBox(a, card.gap * text), b) > 0));
    if (!isCrowded || text < 1) return { size, text, boxes };
  }
}

/** The positions depend only on the area and the order of `nodes`, so they stay still from step to step. */
export function layOutCluster(area: BoardArea, nodes: readonly Address[], clients: readonly Address[]): ClusterLayout {
  const fit = (size: keyof typeof CARD_SIZES, limit: number) =>
    listArrangements(nodes.length)
      .map((positions) => fitCards(area, positions, size, limit))
      .reduce((best, other) => (other.text > best.text ? other : best));
  const limit = Math.min(area.text * 1.3, area.width / 36);
  const readable = Math.max(area.text * 0.8, (area.minText ?? 0) * 1.1);
  const [wide, full] = [nodes.length <= 3 ? fit('wide', limit) : null, fit('full', limit)];
  const compact = full.text < readable ? fit('compact', Math.max(area.text, (area.minText ?? 0) * 1.2)) : null;
  const { size, text, boxes } = wide !== null && wide.text >= Math.max(readable, area.text * 0.9) ? wide : (compact ?? full);
  const cards = new Map([...nodes.map((node, i) => [node, boxes[i + 1]!] as const), ...clients.map((c) => [c, boxes[0]!] as const)]);
  return {
    text,
    minText: area.minText ?? text * 0.68,
    isCompact: size === 'compact',
    isWide: size === 'wide',
    diskHeight: text * CARD_SIZES[size].disk,
    cards,
  };
}

export function diskBoxOf({ cards, diskHeight: h }: ClusterLayout, node: Address): CenteredBox {
  const card = cards.get(node)!;
  return { ...card, y: card.y + (card.h - h) / 2, h };
}

export const padBox = (box: CenteredBox, padding: number): CenteredBox => ({ ...box, w: box.w + 2 * padding, h: box.h + 2 * padding });

export const boxShape = ({ x, y, w, h }: CenteredBox, radius: number, style: ShapeStyle): RectShape =>
  rectShape(x - w / 2, y - h / 2, w, h, radius, style);

/** Draws text whose middle is at the height of `box`. It shrinks, and is then truncated, until it fits the box's width. */
export function fittedText(
  { minText }: Pick<ClusterLayout, 'minText'>,
  { x, y, w }: Omit<CenteredBox, 'h'>,
  content: string,
  preferred: number,
  fill: string,
  { weight = 500, anchor = 'middle' }: Pick<TextShape, 'weight' | 'anchor'> = {},
): TextShape {
  const room = weight >= 600 ? w / BOLD_WIDTH_FACTOR : w;
  const size = Math.max(minText, Math.min(preferred, room / (estimateTextWidth(content, 1) + 0.01)));
  const anchorX = x + (ANCHOR_SHARES[anchor] - 0.5) * w;
  return textShape(anchorX, y + size * 0.35, truncateToWidth(content, size, room), size, fill, { weight, anchor });
}

export const pointBetween = (a: Point, b: Point, share: number): Point => ({ x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share });

export const toPath = (...points: readonly Point[]): string =>
  points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${roundCoordinate(x)} ${roundCoordinate(y)}`).join('');

export const crossPath = ({ x, y }: Point, r: number): string =>
  toPath({ x: x - r, y: y - r }, { x: x + r, y: y + r }) + toPath({ x: x - r, y: y + r }, { x: x + r, y: y - r });

/** Returns the unit vector from `a` to `b`. */
export function directionOf(a: Point, b: Point): Point {
  const length = vectorLength(b.x - a.x, b.y - a.y) || 1;
  return { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
}

/** Returns the ends of a line between two cards' edges, moved `shift` to its right. */
function connectCards(from: CenteredBox, to: CenteredBox, gap: number, shift: number): readonly [Point, Point] {
  const d = directionOf(from, to);
  const edge = (box: CenteredBox, sign: number): Point => {
    const distance = Math.min((box.w / 2 + gap) / (Math.abs(d.x) || 1e-6), (box.h / 2 + gap) / (Math.abs(d.y) || 1e-6));
    return { x: box.x + sign * d.x * distance - d.y * shift, y: box.y + sign * d.y * distance + d.x * shift };
  };
  return [edge(from, 1), edge(to, -1)];
}

function crossesBox(a: Point, b: Point, box: CenteredBox): boolean {
  const [dx, dy] = [Math.abs(b.x - a.x), Math.abs(b.y - a.y)];
  const distance = Math.abs((b.x - a.x) * (box.y - a.y) - (b.y - a.y) * (box.x - a.x));
  return overlapArea({ ...pointBetween(a, b, 0.5), w: dx + 0.01, h: dy + 0.01 }, box) > 0 && distance < (box.w * dy + box.h * dx) / 2;
}

/** The routes of the latest arrangement of cards. An animation asks for the same routes on every frame. */
let routeCache = { arrangement: '', layout: null as ClusterLayout | null, routes: new Map<string, readonly Point[]>() };

/** Returns the corners of a route between two cards, moved `shift` to its right. It bends inward if another card is in the way. */
export function routeBetween(layout: ClusterLayout, from: Address, to: Address, shift = 0): readonly Point[] {
  if (routeCache.layout !== layout) {
    const arrangement = JSON.stringify([layout.text, ...layout.cards]);
    routeCache = { arrangement, layout, routes: arrangement === routeCache.arrangement ? routeCache.routes : new Map() };
  }
  const key = `${from} ${to} ${shift}`;
  if (!routeCache.routes.has(key)) routeCache.routes.set(key, findRoute(layout, from, to, shift));
  return routeCache.routes.get(key)!;
}

function findRoute({ cards, text }: ClusterLayout, from: Address, to: Address, shift: number): readonly Point[] {
  const [a, b, gap] = [cards.get(from)!, cards.get(to)!, text * 0.3];
  const boxes = [...new Set(cards.values())];
  const others = boxes.filter((box) => box !== a && box !== b).map((box) => padBox(box, gap));
  const isClear = (route: readonly Point[]): boolean =>
    route.slice(1).every((p, i) => !others.some((box) => crossesBox(route[i]!, p, box)));
  const straight = connectCards(a, b, gap, shift);
  if (isClear(straight)) return straight;
  const center = boxes.reduce<Point>((mean, box, i) => pointBetween(mean, box, 1 / (i + 1)), a);
  const d = directionOf(a, b);
  for (const depth of [0.15, 0.3, 0.45, 0.6, 0.8, 1])
    for (const share of [0.5, 0.25, 0.75]) {
      const { x, y } = pointBetween(pointBetween(a, b, share), center, depth);
      const bend = { x: x - d.y * shift, y: y + d.x * shift, w: 0, h: 0 };
      const route = [connectCards(a, bend, gap, shift)[0], bend, connectCards(bend, b, gap, shift)[1]];
      if (isClear(route)) return route;
    }
  return straight;
}

export const overlapArea = (a: CenteredBox, b: CenteredBox): number =>
  Math.max(0, (a.w + b.w) / 2 - Math.abs(a.x - b.x)) * Math.max(0, (a.h + b.h) / 2 - Math.abs(a.y - b.y));

export type Route = readonly Point[];

const segmentLengths = (route: Route): number[] => route.slice(1).map(({ x, y }, i) => vectorLength(x - route[i]!.x, y - route[i]!.y));

export const routeLength = (route: Route): number => segmentLengths(route).reduce((sum, length) => sum + length, 0);

/** Returns the first `share` of a route's length. */
export function cutRoute(route: Route, share: number): Route {
  let remaining = Math.max(0, share) * routeLength(route);
  for (const [i, length] of segmentLengths(route).entries()) {
    if (remaining < length) return [...route.slice(0, i + 1), pointBetween(route[i]!, route[i + 1]!, remaining / length)];
    remaining -= length;
  }
  return route;
}

export const pointOnRoute = (route: Route, share: number): Point => cutRoute(route, share).at(-1)!;

/** Returns small boxes that cover a route, for the labels of other routes to avoid. */
export function boxesAlong(route: Route, size: number): CenteredBox[] {
  const count = Math.ceil(routeLength(route) / size);
  return Array.from({ length: count + 1 }, (_, i) => ({ ...pointOnRoute(route, i / count), w: size, h: size }));
}

export interface LabelPosition extends CenteredBox {
  /** The share of the route at which the label sits, or beside which. */
  readonly share: number;
}

const SHARES = [0.2, 0.28, 0.35, 0.42, 0.5, 0.6, 0.68, 0.76];
/** Distances from the route, as multiples of the distance at which the label just touches it. */
const SIDE_STEPS = [0, 0.7, -0.7, 1.3, -1.3, 2, -2, 2.8, -2.8];

/** Returns positions for a label, best first: it covers little of `taken`, sits on its route, and is near the `wanted` share. */
export function rankLabelPositions(route: Route, wanted: LabelSize, taken: readonly CenteredBox[], area: BoardArea): LabelPosition[] {
  const { w, h } = wanted;
  const d = directionOf(route[0]!, route.at(-1)!);
  const reach = (Math.abs(d.y) * w + Math.abs(d.x) * h) / 2;
  const obstacles = [...taken, { ...route.at(-1)!, w: h * 0.7, h: h * 0.7 }];
  const candidates = SHARES.flatMap((share) => {
    const { x, y } = pointOnRoute(route, share);
    return SIDE_STEPS.map((side) => {
      const box = keepInArea({ x: x - d.y * side * reach, y: y + d.x * side * reach, w, h }, area);
      const padded = padBox(box, 2);
      const cost = (side * side * w * h) / 24 + Math.abs(share - wanted.share) * h;
      return { ...box, share, cost: obstacles.reduce((sum, other) => sum + overlapArea(padded, other), cost) };
    });
  });
  return candidates.sort((a, b) => a.cost - b.cost);
}

type LabelSize = Omit<LabelPosition, 'x' | 'y'>;

export const keepInArea = ({ x, y, w, h }: CenteredBox, { width, height }: BoardArea): CenteredBox => ({
  x: Math.max(w / 2, Math.min(width - w / 2, x)),
  y: Math.max(h / 2, Math.min(height - h / 2, y)),
  w,
  h,
});

type RingDirection = readonly [x: number, y: number];

/** With more positions than this, the ring is stretched toward the corners to use the free space. */
const MAX_ROUND_RING_POSITIONS = 5;
const CORNER_STRETCH = 0.35;

/** Returns the sine to four decimals from its Taylor series, because the result of `Math.sin` can differ between browsers. */
function sine(angle: number): number {
  let [sum, term] = [0, angle];
  for (let power = 1; power < 40; power += 2) {
    sum += term;
    term *= (-angle * angle) / ((power + 1) * (power + 2));
  }
  return Math.round(sum * 10_000) / 10_000;
}

/** Returns the direction of position `i` from the ring's center, clockwise. Position 0 is at the top, or left of it in an even ring. */
function nodeDirectionOnRing(i: number, count: number): RingDirection {
  const angle = (2 * Math.PI * (count % 2 === 0 ? i - 0.5 : i)) / count;
  const [x, y] = [sine(angle), sine(angle - Math.PI / 2)];
  if (count <= MAX_ROUND_RING_POSITIONS) return [x, y];
  const k = 1 + CORNER_STRETCH * (1 / Math.max(Math.abs(x), Math.abs(y)) - 1);
  return [x * k, y * k];
}

/**
 * Returns the position of node `i` along the cluster diagram's edges, clockwise from the top left. Each side has `perSide` nodes; the rest
 * are at the top and bottom.
 */
function nodePositionOnPerimeter(i: number, count: number, perSide: number): RingDirection {
  const sideCount = Math.min(perSide, Math.floor((count - 1) / 2));
  const above = Math.ceil((count - 2 * sideCount) / 2);
  const below = count - 2 * sideCount - above;
  const along = (k: number, of: number): number => (of === 1 ? 0 : (2 * k) / (of - 1) - 1);
  /** Spaces the nodes on the left and right edges between the top and bottom rows, or to the bottom edge if that row is empty. */
  const down = (k: number): number => (2 * k) / (below === 0 ? sideCount : sideCount + 1) - 1;
  if (i < above) return [along(i, above), -1];
  if (i < above + sideCount) return [1, down(i - above + 1)];
  if (i < above + sideCount + below) return [-along(i - above - sideCount, below), 1];
  return [-1, down(count - i)];
}
