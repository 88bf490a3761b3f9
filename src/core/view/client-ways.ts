// Routes messages to and from clients. Clients are stacked at the edge of the stage, so each path must clearly belong to one client.
import { coverIn, edgeOf, gapBetween, grown, type Ground, type Path, type Point } from './ground.ts';
import type { Box } from './layout.ts';

/** Candidate control points: fractions between the endpoints, and overshoots beyond them in node card sizes. */
const TURNS = [0, 0.15, 0.3, 0.5, 0.7, 0.85, 1] as const;
const BEYOND = [0.3, 0.6, 1, 1.6, 2.4] as const;
/** Unit vectors: right, left, down, up. */
const SIDES = [
  [1, 0],
  [-1, 0],
  [0, 1],
  [0, -1],
] as const;

export const isOfClient = (from: Box, to: Box, { clients }: Ground): boolean => clients.includes(from) || clients.includes(to);

/**
 * Routes a path from the midpoint of a side of the client card. Picks the least obstructed curve, then the curve closest to an arc that
 * bends by `share`.
 */
export function pathOfClient(from: Box, to: Box, share: number, ground: Ground): Path {
  const asks = ground.clients.includes(from);
  const [client, node] = asks ? [from, to] : [to, from];
  const wished = pointAside(from, to, share);
  const gap = gapBetween(from, to, ground);
  const [edge, cover] = [grown(node, gap), coverIn(from, to, ground)];
  let best = { way: { x0: client.x, y0: client.y, cx: node.x, cy: node.y, x1: node.x, y1: node.y }, covered: Infinity, detour: Infinity };
  const others = ground.boxes.filter((b) => b !== client && b !== node);
  // Try likely candidates first so that most of the rest can be skipped.
  for (const { x: x0, y: y0, away } of sidesOf(client, node, gap, others))
    for (const cx of turnsOf(x0, node.x, node.w, wished.x))
      for (const cy of turnsOf(y0, node.y, node.h, wished.y)) {
        const detour = away + far(cx, cy, wished.x, wished.y);
        if (best.covered === 0 && detour >= best.detour) continue;
        const { x: x1, y: y1 } = edgeOf(edge, node.x, node.y, cx, cy);
        const way = { x0, y0, cx, cy, x1, y1 };
        const covered = cover(way, best.covered);
        if (covered < best.covered || (covered === best.covered && detour < best.detour)) best = { way, covered, detour };
      }
  const { x0, y0, cx, cy, x1, y1 } = best.way;
  return asks ? best.way : { x0: x1, y0: y1, cx, cy, x1: x0, y1: y0 };
}

/** Returns the midpoint between two cards, offset to the left by `share` of their distance. */
const pointAside = (from: Box, to: Box, share: number): Point => ({
  x: (from.x + to.x) / 2 + (to.y - from.y) * share,
  y: (from.y + to.y) / 2 - (to.x - from.x) * share,
});

const turnsOf = (from: number, to: number, size: number, wished: number): readonly number[] =>
  [
    ...TURNS.map((share) => from + (to - from) * share),
    ...BEYOND.flatMap((sizes) => [Math.min(from, to) - sizes * size, Math.max(from, to) + sizes * size]),
  ].sort((a, b) => Math.abs(a - wished) - Math.abs(b - wished));

/**
 * Returns the exit points of a client card, nearest to the node first. Each is centered on a side, at most halfway to a neighboring card.
 */
function sidesOf(client: Box, node: Box, gap: number, others: readonly Box[]): readonly (Point & { readonly away: number })[] {
  const sides = SIDES.map(([dx, dy]) => {
    const reach = (b: Box): number => (b.w * Math.abs(dx) + b.h * Math.abs(dy)) / 2;
    const width = (b: Box): number => (b.w * Math.abs(dy) + b.h * Math.abs(dx)) / 2;
    const free = others
      .filter((b) => Math.abs((b.x - client.x) * dy + (b.y - client.y) * dx) < width(b) + width(client))
      .map((b) => (b.x - client.x) * dx + (b.y - client.y) * dy - reach(b) - reach(client))
      .filter((room) => room >= 0);
    const out = reach(client) + Math.min(gap, ...free.map((room) => room / 2));
    return { x: client.x + dx * out, y: client.y + dy * out };
  });
  return sides.map(({ x, y }) => ({ x, y, away: far(x, y, node.x, node.y) })).sort((a, b) => a.away - b.away);
}

function far(x0: number, y0: number, x1: number, y1: number): number {
  const [dx, dy] = [x1 - x0, y1 - y0];
  return Math.sqrt(dx * dx + dy * dy);
}
