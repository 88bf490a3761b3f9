// What the ways of messages are drawn on: cards that they keep clear of, edges at which they end, and how much of a way is covered. Arithmetic in px.
import type { Box } from './layout.ts';

/** A quadratic Bézier curve, from card to card. */
export interface Path {
  readonly x0: number;
  readonly y0: number;
  readonly cx: number;
  readonly cy: number;
  readonly x1: number;
  readonly y1: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Between cards that are near to one another, of what is free, this much on either side is left. */
const NEAR_GAP = 0.28;
/** At so many places a way must be clear; those far from one another are looked at first, so that what is not clear is found sooner. */
const PLACES = 50;
const STRIDE = 19;
/** What a place on a card counts, when one too near to a card counts 1. */
const ON_CARD = 40;

/** What ways are drawn in: its size, the middle that they lean to, how far from a card they end, and what they keep clear of. */
export interface Ground {
  readonly width: number;
  readonly height: number;
  readonly centre: Point;
  readonly gap: number;
  readonly boxes: readonly Box[];
  /** Those of them that are clients. */
  readonly clients: readonly Box[];
}

/** The point at share p of a path, 0 to 1. */
export function pointOn(path: Path, p: number): Point {
  const q = 1 - p;
  return {
    x: q * q * path.x0 + 2 * q * p * path.cx + p * p * path.x1,
    y: q * q * path.y0 + 2 * q * p * path.cy + p * p * path.y1,
  };
}

export const svgPath = (p: Path): string => `M${round(p.x0)} ${round(p.y0)}Q${round(p.cx)} ${round(p.cy)} ${round(p.x1)} ${round(p.y1)}`;

const round = (n: number): number => Math.round(n * 10) / 10;

/** Ways that were looked for already: they stand as long as the cards do, and flows are drawn anew with every frame. */
const KEPT = new WeakMap<Ground, Map<string, Path>>();

export function kept(ground: Ground, from: Box, to: Box, share: number, find: () => Path): Path {
  const ways = KEPT.get(ground) ?? new Map<string, Path>();
  KEPT.set(ground, ways);
  const key = `${ground.boxes.indexOf(from)} ${ground.boxes.indexOf(to)} ${share}`;
  const way = ways.get(key) ?? find();
  ways.set(key, way);
  return way;
}

/** How far from two cards the way between them ends: less where they are near to one another, so that there is a way. */
export function gapBetween(a: Box, b: Box, { gap }: Ground): number {
  const free = Math.max(Math.abs(a.x - b.x) - (a.w + b.w) / 2, Math.abs(a.y - b.y) - (a.h + b.h) / 2, 0);
  return Math.min(gap, free * NEAR_GAP);
}

/** How much of a way is outside of the picture or on a card: 0 where it is clear. Too near to a card counts less than on it. Beyond `enough` it
 *  is not counted further. */
export function coverIn(from: Box, to: Box, { width, height, gap, boxes }: Ground): (way: Path, enough?: number) => number {
  const room = gap * 0.7;
  const cards = boxes.map((b) => (b === from || b === to ? { on: b, near: b } : { on: grown(b, room / 4), near: grown(b, room) }));
  const coverAt = (x: number, y: number): number => {
    if (x < room || y < room || x > width - room || y > height - room) return ON_CARD;
    for (const { on, near } of cards) if (isWithin(near, x, y)) return isWithin(on, x, y) ? ON_CARD : 1;
    return 0;
  };
  return ({ x0, y0, cx, cy, x1, y1 }, enough = Infinity) => {
    let covered = 0;
    for (let i = 0; i < PLACES && covered <= enough; i++) {
      const p = ((i * STRIDE) % PLACES) / (PLACES - 1);
      const q = 1 - p;
      covered += coverAt(q * q * x0 + 2 * q * p * cx + p * p * x1, q * q * y0 + 2 * q * p * cy + p * p * y1);
    }
    return covered;
  };
}

const isWithin = (b: Box, x: number, y: number): boolean => Math.abs(x - b.x) < b.w / 2 && Math.abs(y - b.y) < b.h / 2;

export const grown = (b: Box, gap: number): Box => ({ ...b, w: b.w + 2 * gap, h: b.h + 2 * gap });

/** Where the way from a place in a box, in the direction of another point, leaves the box; that point may lie in the box as well. */
export function edgeOf(box: Box, fromX: number, fromY: number, x: number, y: number): Point {
  const [dx, dy] = [x - fromX, y - fromY];
  const right = dx === 0 ? Infinity : (box.x + (Math.sign(dx) * box.w) / 2 - fromX) / dx;
  const down = dy === 0 ? Infinity : (box.y + (Math.sign(dy) * box.h) / 2 - fromY) / dy;
  const k = Math.min(right, down);
  return Number.isFinite(k) ? { x: fromX + dx * k, y: fromY + dy * k } : { x, y };
}
