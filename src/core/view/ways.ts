// Routes messages between cards. Requests and responses bend to opposite sides, and messages for different slots use different lanes.
import { isOfClient, pathOfClient } from './client-ways.ts';
import type { FlightFrame } from './frame.ts';
import { coverIn, edgeOf, gapBetween, grown, kept, type Ground, type Path, type Point } from './ground.ts';
import type { Box } from './layout.ts';

/** Curvature as a fraction of the path length. Each direction bends to its own left, so a request and its response do not overlap. */
const BEND = { question: 0.13, answer: 0.2 } as const;
/** Extra curvature per lane. Consecutive slots cycle through three lanes, and heartbeats run inside them. */
const LANE = 0.055;
const LANES = 3;
/**
 * Spacing of lanes at the card, so that simultaneous messages are distinct: in multiples of the end gap, capped at a fraction of the card
 * height.
 */
const LANE_APART = 1.3;
const LANES_SHARE = 0.16;
const MAX_BEND_SHARE = 0.36;
/** Candidate shifts toward the ring's center (negative: away from it), tried in order until the path avoids other cards. */
const LEANS = [0.16, 0.3, 0.45, 0.62, 0.8, 0, -0.2, 1.1, 1.5, 2, 2.6, -0.45] as const;
/** Candidate sideways shifts as fractions of the path length, for paths that pass through the center. */
const SIDEWAYS = [-0.08, -0.16, -0.24, 0.08, 0.16, -0.4, 0.3] as const;

/** Routes a message between two cards. */
export function pathOf(f: Pick<FlightFrame, 'answer' | 'slot' | 'shape'>, from: Box, to: Box, ground: Ground): Path {
  const share = f.answer ? BEND.answer : BEND.question;
  if (isOfClient(from, to, ground)) return bent(from, to, share, ground);
  const lane = f.shape === 'phase2' ? f.slot % LANES : f.shape === 'heartbeat' ? -1 : 0;
  const apart = Math.min(ground.gap * LANE_APART, Math.min(from.h, to.h) * LANES_SHARE);
  const lanes: readonly Bend[] = [-1, LANES - 1].map((l) => ({ share: share + l * LANE, aside: l * apart }));
  return leaning(from, to, { share: share + lane * LANE, aside: lane * apart }, leanOf(from, to, lanes, ground), ground);
}

/** Routes a client's request to a node. */
export const requestWay = (client: Box, node: Box, ground: Ground): Path => bent(client, node, BEND.question, ground);

/** A path's leftward curvature (`share`, a fraction of its length) and the sideways offset of its endpoints. */
interface Bend {
  readonly share: number;
  readonly aside: number;
}

/** Routes a path that bends left by `share` of its length. The result is cached. */
export const bent = (from: Box, to: Box, share: number, ground: Ground): Path =>
  kept(ground, from, to, share, () => {
    if (isOfClient(from, to, ground)) return pathOfClient(from, to, share, ground);
    const bend = { share, aside: 0 };
    return leaning(from, to, bend, leanOf(from, to, [bend], ground), ground);
  });

// All lanes share one shift so that they stay apart.
function leanOf(from: Box, to: Box, lanes: readonly Bend[], ground: Ground): Point {
  const [x, y] = [ground.centre.x - (from.x + to.x) / 2, ground.centre.y - (from.y + to.y) / 2];
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const leans = [...LEANS.map((lean) => ({ x: x * lean, y: y * lean })), ...SIDEWAYS.map((share) => ({ x: dy * share, y: -dx * share }))];
  return clearest(from, to, lanes, leans, ground);
}

/** Returns the first shift that keeps all lanes clear, or else the least obstructed shift. */
function clearest(from: Box, to: Box, lanes: readonly Bend[], leans: readonly Point[], ground: Ground): Point {
  const cover = coverIn(from, to, ground);
  let best = { lean: leans[0]!, covered: Infinity };
  for (const lean of leans) {
    const covered = lanes.reduce((sum, lane) => sum + cover(leaning(from, to, lane, lean, ground)), 0);
    if (covered === 0) return lean;
    if (covered < best.covered) best = { lean, covered };
  }
  return best.lean;
}

function leaning(from: Box, to: Box, { share, aside }: Bend, lean: Point, ground: Ground): Path {
  const gap = gapBetween(from, to, ground);
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const bend = Math.min(share, MAX_BEND_SHARE);
  const length = Math.max(1, Math.sqrt(dx * dx + dy * dy));
  const [ax, ay] = [(dy / length) * aside, (-dx / length) * aside];
  const mx = (from.x + to.x) / 2;
  const my = (from.y + to.y) / 2;
  const cx = mx + ax + dy * bend + lean.x;
  const cy = my + ay - dx * bend + lean.y;
  const start = edgeOf(grown(from, gap), from.x + ax, from.y + ay, cx, cy);
  const end = edgeOf(grown(to, gap), to.x + ax, to.y + ay, cx, cy);
  return { x0: start.x, y0: start.y, cx, cy, x1: end.x, y1: end.y };
}
