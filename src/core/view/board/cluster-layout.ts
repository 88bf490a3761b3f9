// The positions of the nodes and the clients, and the geometry that the parts of the board share.
import { memoizeByObject, type Address, type NodeId } from '../../../base/index.ts';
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
  readonly width: number;
  readonly height: number;
  /** The unit of all sizes. */
  readonly fontSize: number;
  /** The size of labels and notes. */
  readonly smallFontSize: number;
  /** Text that does not fit shrinks to this size, and is then truncated. */
  readonly minFontSize: number;
  /** Whether the area is small, as on a phone. Labels then have fewer words. */
  readonly isCompact: boolean;
  /** The center of the ring. */
  readonly center: Point;
  /** The radius of a node, including its timer. */
  readonly radius: number;
  /** The square around each node, clockwise from the top. In Paxos for one value, a long name widens it. */
  readonly nodes: ReadonlyMap<NodeId, CenteredBox>;
  /** All clients share one box in the top left corner. */
  readonly clients: CenteredBox;
  /** The top right corner, which stays free for the page's View menu. */
  readonly menu?: CenteredBox;
  /** Set if the nodes form two columns instead of a ring. Every token stays in this box between them. */
  readonly messageArea?: CenteredBox;
}

/** The clients' box in a cluster without clients. It lies outside every area. */
export const OFFSCREEN_CLIENTS_BOX: CenteredBox = { x: -1000, y: -1000, w: 0, h: 0 };

/** Sizes in multiples of the text size. */
export const NOTE_HEIGHT = 1.5;
export const CLIENT_ROW_HEIGHT = 1.28;
const CLIENTS_SIZE = { full: { w: 8.8, h: 6.5 }, narrow: { w: 7.2, h: 6.8 }, compact: { w: 7.2, h: 4.2 } } as const;
/** In a large ring, status lines stand beside their nodes. */
const SIDE_MARGINS = { small: 4.5, large: 6 } as const;
const MENU_SIZE = { w: 5, h: 2.2 } as const;
const MAX_CLIENTS_HEIGHT = 7.7;
const MAX_CLIENTS_WIDTH = 18;
/** The room that a widened box leaves for a request's arrow, and between itself and the links. */
const CLIENTS_CLEARANCE = { node: 2.4, links: 1 } as const;
const MIN_FULL_AREA = { width: 33, height: 20 } as const;
/** From this height, there is room for more commands. */
const MIN_TALL_HEIGHT = 25;
/** The text shrinks in an area that is smaller than this, and grows in one that is larger than `ROOMY_AREA`. */
const MIN_AREA = { width: 31, height: 15.5 } as const;
const ROOMY_AREA = { width: 40, height: 27 } as const;
const MAX_TEXT_GROWTH = 1.25;
/** The height of a title and three buttons. */
const CLIENT_BUTTONS_PIXELS = 95;
/** The most that the ring is stretched, as the ratio of its width to its height. */
const MAX_RING_ASPECT = 2.4;

/** An animation asks for the same layout on every frame, and the routes are cached with it. */
const recentLayouts = new Map<string, ClusterLayout>();
const MAX_RECENT_LAYOUTS = 8;

/** The positions depend only on the area and the number of nodes, so they stay still from step to step. */
export function layOutCluster(area: BoardArea, nodeCount: number): ClusterLayout {
  const key = [area.width, area.height, area.fontSize, area.minFontSize, nodeCount].join();
  if (!recentLayouts.has(key)) {
    if (recentLayouts.size >= MAX_RECENT_LAYOUTS) recentLayouts.clear();
    recentLayouts.set(key, computeLayout(area, nodeCount));
  }
  return recentLayouts.get(key)!;
}

const enlargedLayoutsOf = memoizeByObject((_: ClusterLayout) => new Map<number, ClusterLayout>());

/** Adds up to `extraRows` to the clients' box, and then widens it for the commands' bars, as far as the nodes and links leave room. */
export function enlargeClients(layout: ClusterLayout, extraRows: number): ClusterLayout {
  const enlarged = enlargedLayoutsOf(layout);
  if (!enlarged.has(extraRows)) enlarged.set(extraRows, widenClients(growClients(layout, extraRows)));
  return enlarged.get(extraRows)!;
}

function growClients(layout: ClusterLayout, rows: number): ClusterLayout {
  const { fontSize, radius, nodes, height } = layout;
  const h = layout.clients.h + fontSize * CLIENT_ROW_HEIGHT;
  const clients = { ...layout.clients, y: h / 2, h };
  const fits = h <= height / 2 && [...nodes.values()].every((node) => distanceToBox(node, clients) >= radius + fontSize);
  return rows > 0 && fits ? growClients({ ...layout, clients }, rows - 1) : layout;
}

function widenClients(layout: ClusterLayout): ClusterLayout {
  const { fontSize, radius, nodes } = layout;
  const w = layout.clients.w + fontSize * 0.2;
  const clients = { ...layout.clients, x: w / 2, w };
  const fits =
    w <= fontSize * MAX_CLIENTS_WIDTH &&
    isOutsideRing(layout, clients, fontSize * CLIENTS_CLEARANCE.links) &&
    [...nodes.values()].every((node) => distanceToBox(node, clients) >= radius + fontSize * (node.x > w ? CLIENTS_CLEARANCE.node : 1));
  return fits ? widenClients({ ...layout, clients }) : layout;
}

const fittedLayoutsOf = memoizeByObject((_: ClusterLayout) => new Map<string, ClusterLayout>());

/** The clients' list has no frame, so its box ends with its content, and the clients' arrows reach the text. */
export function fitClients(layout: ClusterLayout, w: number, h: number): ClusterLayout {
  const fitted = fittedLayoutsOf(layout);
  const key = `${w} ${h}`;
  if (!fitted.has(key)) fitted.set(key, { ...layout, clients: { x: w / 2, y: h / 2, w, h } });
  return fitted.get(key)!;
}

function computeLayout(area: BoardArea, count: number): ClusterLayout {
  const { width, height } = area;
  const textFor = (size: Pick<BoardArea, 'width' | 'height'>): number => Math.min(width / size.width, height / size.height);
  const preferred = Math.max(area.fontSize, Math.min(area.fontSize * MAX_TEXT_GROWTH, textFor(ROOMY_AREA)));
  const fontSize = Math.max(area.minFontSize ?? 0, Math.min(preferred, textFor(MIN_AREA)));
  const minFontSize = area.minFontSize ?? fontSize * 0.82;
  const isCompact = textFor(MIN_FULL_AREA) < fontSize;
  const lines = height / fontSize;
  const hasFreeCorner = count <= 5 && lines >= MIN_TALL_HEIGHT;
  const size = CLIENTS_SIZE[!isCompact ? 'full' : hasFreeCorner ? 'narrow' : 'compact'];
  const h = Math.max(size.h * fontSize, isCompact ? 0 : Math.min(MAX_CLIENTS_HEIGHT * fontSize, CLIENT_BUTTONS_PIXELS));
  const clients = { x: (size.w * fontSize) / 2, y: h / 2, w: size.w * fontSize, h };
  const radius = Math.min(fontSize * 3, Math.min(width * 0.75, height * (isCompact ? 1.2 : 1)) / (7 + Math.max(3, count)));

  // The margins hold the notes. In a low area, the notes move beside their nodes.
  const top = radius + fontSize * (lines >= MIN_FULL_AREA.height ? NOTE_HEIGHT + 0.3 : 0.4);
  const bottom = radius + fontSize * (0.4 + (lines >= MIN_FULL_AREA.height || count <= 4 ? NOTE_HEIGHT : 0));
  const ringHeight = Math.max(1, Math.min(height - top - bottom, width * 0.8));
  const side = Math.max(
    radius + fontSize * (isCompact ? 0.8 : SIDE_MARGINS[count > 5 ? 'large' : 'small']),
    (width - ringHeight * MAX_RING_ASPECT) / 2,
  );
  const ringTop = top + (height - top - bottom - ringHeight) / 2;
  const shares = listNormalizedRingPositions(count);
  const menu = {
    x: width - (MENU_SIZE.w * fontSize) / 2,
    y: (MENU_SIZE.h * fontSize) / 2,
    w: MENU_SIZE.w * fontSize,
    h: MENU_SIZE.h * fontSize,
  };
  let [left, right] = [side, width - side];
  const placeNodes = (): CenteredBox[] =>
    shares.map(({ x, y }) => ({ x: left + x * (right - left), y: ringTop + y * ringHeight, w: 2 * radius, h: 2 * radius }));
  const touches = (corner: CenteredBox): boolean => placeNodes().some((node) => overlapArea(padBox(node, fontSize * 0.3), corner) > 0);
  while (left < width / 2 && touches(clients)) left += width / 100;
  while (right > width * 0.8 && touches(menu)) right -= width / 100;
  const boxes = placeNodes();
  const center = meanPoint(boxes);
  const nodes = new Map(boxes.map((box, i) => [i + 1, box]));
  return {
    width,
    height,
    fontSize,
    smallFontSize: Math.max(minFontSize, fontSize * 0.94),
    minFontSize,
    isCompact,
    center,
    radius,
    nodes,
    clients,
    menu,
  };
}

/** Returns the corners of a regular polygon, clockwise from the top, and scaled to run from 0 to 1. Two nodes are side by side. */
export function listNormalizedRingPositions(count: number): Point[] {
  if (count <= 2) return (count === 1 ? [0.6] : [0, 1]).map((x) => ({ x, y: 0.7 }));
  const angles = Array.from({ length: count }, (_, i) => (2 * Math.PI * i) / count);
  const normalize = (values: readonly number[]): number[] =>
    values.map((value) => (value - Math.min(...values)) / (Math.max(...values) - Math.min(...values)));
  const ys = normalize(angles.map((angle) => sine(angle - Math.PI / 2)));
  return normalize(angles.map(sine)).map((x, i) => ({ x, y: ys[i]! }));
}

export const boxOfAddress = ({ nodes, clients }: ClusterLayout, address: Address): CenteredBox => nodes.get(address) ?? clients;

/** Returns the distance from a point to the nearest point of a box. */
export const distanceToBox = ({ x, y }: Point, box: CenteredBox): number =>
  vectorLength(Math.max(0, Math.abs(x - box.x) - box.w / 2), Math.max(0, Math.abs(y - box.y) - box.h / 2));

export const distanceBetween = (a: Point, b: Point): number => vectorLength(b.x - a.x, b.y - a.y);

const containsBox = (outer: CenteredBox, inner: CenteredBox): boolean =>
  2 * Math.abs(outer.x - inner.x) <= outer.w - inner.w && 2 * Math.abs(outer.y - inner.y) <= outer.h - inner.h;

export function coversNodeOrClients({ nodes, radius, clients, menu, messageArea }: ClusterLayout, box: CenteredBox, gap = 0): boolean {
  if (messageArea !== undefined) return !containsBox(messageArea, box);
  for (const node of nodes.values()) {
    if (distanceToBox(node, box) < radius + gap) return true;
    if (node.w > node.h && overlapArea({ ...node, h: radius }, box) > 0) return true;
  }
  return overlapArea(box, clients) > 0 || (menu !== undefined && overlapArea(box, menu) > 0);
}

/** Whether a box keeps `gap` from the polygon of the nodes' centers, inside which the messages between nodes travel. */
export function isOutsideRing({ nodes }: ClusterLayout, box: CenteredBox, gap: number): boolean {
  const corners = [...nodes.values()];
  const edges = corners.map((corner, i) => directionOf(corner, corners[(i + 1) % corners.length]!));
  // Two convex shapes are apart if an edge of one of them separates them.
  return [...edges, { x: 1, y: 0 }, { x: -1, y: 0 }, { x: 0, y: 1 }, { x: 0, y: -1 }].some((d) => {
    const reach = (Math.abs(d.y) * box.w + Math.abs(d.x) * box.h) / 2 + gap;
    return corners.every(({ x, y }) => (box.x - x) * d.y - (box.y - y) * d.x >= reach);
  });
}

export const boxesOf = (items: readonly { readonly box: CenteredBox }[]): CenteredBox[] => items.map(({ box }) => box);

export const overlapsAny = (box: CenteredBox, others: readonly CenteredBox[]): boolean =>
  others.some((other) => overlapArea(box, other) > 0);

/** Returns the place nearest to `wanted` at which a box of its size covers nothing, or null if there is none. */
export function findFreeBox(
  layout: ClusterLayout,
  wanted: CenteredBox,
  taken: readonly CenteredBox[],
  isAllowed: (box: CenteredBox) => boolean = () => true,
): CenteredBox | null {
  const { w, h } = wanted;
  const [pitch, gap] = [layout.fontSize * 0.6, layout.fontSize * 0.3];
  let best: CenteredBox | null = null;
  let bestDistance = Infinity;
  for (let y = h / 2; y <= layout.height - h / 2 && y - wanted.y < bestDistance; y += pitch)
    for (let x = w / 2; x <= layout.width - w / 2; x += pitch) {
      const distance = vectorLength(x - wanted.x, y - wanted.y);
      if (distance >= bestDistance) continue;
      const box = { x, y, w, h };
      if (coversNodeOrClients(layout, box, gap) || overlapsAny(box, taken) || !isAllowed(box)) continue;
      best = box;
      bestDistance = distance;
    }
  return best;
}

export const circleShape = ({ x, y }: Point, radius: number, style: ShapeStyle): RectShape =>
  boxShape({ x, y, w: 2 * radius, h: 2 * radius }, radius, style);

export const padBox = (box: CenteredBox, padding: number): CenteredBox => ({ ...box, w: box.w + 2 * padding, h: box.h + 2 * padding });

export const boxShape = ({ x, y, w, h }: CenteredBox, radius: number, style: ShapeStyle): RectShape =>
  rectShape(x - w / 2, y - h / 2, w, h, radius, style);

/** Draws text whose middle is at the height of `box`. It shrinks, and is then truncated, until it fits the box's width. */
export function fittedText(
  { minFontSize }: Pick<ClusterLayout, 'minFontSize'>,
  { x, y, w }: Omit<CenteredBox, 'h'>,
  content: string,
  preferred: number,
  fill: string,
  { weight = 500, anchor = 'middle' }: Pick<TextShape, 'weight' | 'anchor'> = {},
): TextShape {
  const room = weight >= 600 ? w / BOLD_WIDTH_FACTOR : w;
  const size = Math.max(minFontSize, Math.min(preferred, room / (estimateTextWidth(content, 1) + 0.01)));
  const anchorX = x + (ANCHOR_SHARES[anchor] - 0.5) * w;
  return textShape(anchorX, y + size * 0.35, truncateToWidth(content, size, room), size, fill, { weight, anchor });
}

export const pointBetween = (a: Point, b: Point, share: number): Point => ({ x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share });

export const meanPoint = (points: readonly Point[]): Point =>
  points.reduce((mean, point, i) => pointBetween(mean, point, 1 / (i + 1)), { x: 0, y: 0 });

export const toPath = (...points: readonly Point[]): string =>
  points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${roundCoordinate(x)} ${roundCoordinate(y)}`).join('');

export const crossPath = ({ x, y }: Point, r: number): string =>
  toPath({ x: x - r, y: y - r }, { x: x + r, y: y + r }) + toPath({ x: x - r, y: y + r }, { x: x + r, y: y - r });

/** Returns the unit vector from `a` to `b`. */
export function directionOf(a: Point, b: Point): Point {
  const length = vectorLength(b.x - a.x, b.y - a.y) || 1;
  return { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
}

export const overlapArea = (a: CenteredBox, b: CenteredBox): number =>
  Math.max(0, (a.w + b.w) / 2 - Math.abs(a.x - b.x)) * Math.max(0, (a.h + b.h) / 2 - Math.abs(a.y - b.y));

export const keepInArea = ({ x, y, w, h }: CenteredBox, { width, height }: ClusterLayout): CenteredBox => ({
  x: Math.max(w / 2, Math.min(width - w / 2, x)),
  y: Math.max(h / 2, Math.min(height - h / 2, y)),
  w,
  h,
});

/** Returns the sine to four decimals from its Taylor series, because the result of `Math.sin` can differ between browsers. */
function sine(angle: number): number {
  let [sum, term] = [0, angle];
  for (let power = 1; power < 40; power += 2) {
    sum += term;
    term *= (-angle * angle) / ((power + 1) * (power + 2));
  }
  return Math.round(sum * 10_000) / 10_000;
}
