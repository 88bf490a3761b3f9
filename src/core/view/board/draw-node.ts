// Draws a node: a disc with its name, in the color of its ballot, and its election timer as the ring around it.
import { nodeName, type NodeId } from '../../../base/index.ts';
import { ballotColor, mixColors } from '../drawing/colors.ts';
import { makeGroupShape, pathShape, roundCoordinate, textShape, type ImageShape, type ShapeStyle } from '../drawing/shapes.ts';
import { estimateTextWidth } from '../drawing/text-width.ts';
import { elapsedFraction } from '../flight-motion.ts';
import type { NodeViewModel } from '../frame.ts';
import { listArrivals } from './arrivals.ts';
import { isNodeDown, type BoardScene } from './board-scene.ts';
import { circleShape, crossPath, fittedText, toPath, type ClusterLayout } from './cluster-layout.ts';
import { withRestoredMemory } from './replay-state.ts';
import { listShownHarms } from './shown-harms.ts';

const ORIGIN = { x: 0, y: 0 };
export const HIGHLIGHT_OPACITY = 0.5;
/** Sizes in multiples of the node's radius. */
const RING_WIDTH = 0.09;
const DISC_RADIUS = 0.8;
const HIGHLIGHT_RADIUS = 1.15;
const SYMBOL_Y = -0.48;
const CROWN = [
  { x: -0.24, y: 0.15 },
  { x: -0.3, y: -0.13 },
  { x: -0.12, y: -0.02 },
  { x: 0, y: -0.2 },
  { x: 0.12, y: -0.02 },
  { x: 0.3, y: -0.13 },
  { x: 0.24, y: 0.15 },
];
/** After a reset, the ring is thicker for this share of the heartbeat interval. */
const PULSE_SHARE = 0.25;

/** Draws a ring around each node that a lesson or the user points at, at the ends of the pointed message, and where a value has arrived. Diverged replicas and two leaders of one term keep a dashed ring. */
export function drawHighlights(scene: BoardScene, { nodes, radius }: ClusterLayout): ImageShape[] {
  const { colors, frame, highlight, pointedFlight } = scene;
  const pointed = frame.flights.find(({ id }) => id === pointedFlight);
  const arrivals = listArrivals(scene);
  const drawRing = (id: NodeId, stroke: string, opacity: number): ImageShape =>
    circleShape(nodes.get(id)!, radius * HIGHLIGHT_RADIUS, { stroke, width: radius * 0.1, opacity: opacity * HIGHLIGHT_OPACITY });
  return frame.nodes.flatMap((node) => {
    const { id } = node;
    if (
      listShownHarms(scene).some(
        (harm) => harm.kind !== 'ran-twice' && harm.nodes.some((mark) => mark.node === id && mark.isCorrect !== true),
      )
    ) {
      const dash = [radius * 0.3, radius * 0.14];
      return circleShape(nodes.get(id)!, radius * HIGHLIGHT_RADIUS, { stroke: colors.bad, width: radius * 0.1, dash });
    }
    if (id === pointed?.from || id === pointed?.to || highlight?.nodes.includes(id))
      return drawRing(id, isNodeDown(node) ? colors.bad : ballotColor(colors, node.ballot), 1);
    const arrival = arrivals.find((each) => each.node === id);
    return arrival === undefined ? [] : drawRing(id, ballotColor(colors, arrival.ballot), arrival.opacity);
  });
}

export function drawNode(scene: BoardScene, layout: ClusterLayout, inFrame: NodeViewModel): ImageShape {
  const node = withRestoredMemory(scene, inFrame);
  const { colors: c } = scene;
  const { radius, fontSize, minFontSize } = layout;
  const { x, y } = layout.nodes.get(node.id)!;
  const isDown = isNodeDown(node);
  const isLeader = node.role === 'leader' && !isDown;
  const ink = isDown ? c.bad : isLeader ? c.onNode : c.ink;
  const symbol = drawSymbol(node, radius, ink);
  // A long name reaches beyond the disc, and is never truncated.
  const nameBox = { x: 0, y: symbol.length === 0 ? 0 : radius * 0.15, w: radius * 1.6 };
  const name = nodeName(node.id);
  const { size } = fittedText({ minFontSize }, nameBox, name, Math.max(fontSize, radius * 0.54), ink, { weight: 700 });
  const style = discStyle(scene, node, fontSize);
  const overflows = estimateTextWidth(name, size) > nameBox.w;
  return makeGroupShape(x, y, [
    ...(isDown || isLeader ? [] : drawTimer(scene, node, radius)),
    circleShape(ORIGIN, radius * (isDown || isLeader ? 1 : DISC_RADIUS), style),
    ...symbol,
    textShape(0, nameBox.y + size * 0.35, name, size, ink, { weight: 700, anchor: 'middle', ...(overflows && { halo: style.fill }) }),
  ]);
}

function discStyle({ colors: c }: BoardScene, node: NodeViewModel, fontSize: number): ShapeStyle & { readonly fill: string } {
  const color = ballotColor(c, node.ballot);
  if (isNodeDown(node)) return { fill: c.surface, stroke: c.bad, width: fontSize * 0.11, dash: [fontSize * 0.3, fontSize * 0.3] };
  if (node.role === 'leader') return { fill: color };
  if (node.unaware === true || (node.membership ?? 'member') !== 'member')
    return { fill: c.surface, stroke: c.lineStrong, width: fontSize * 0.1, dash: [fontSize * 0.12, fontSize * 0.24] };
  return { fill: mixColors(color, node.role === 'candidate' ? 0.3 : 0.13, c.surface) };
}

/** Draws a cross, a pause sign or a crown above the name. */
function drawSymbol(node: NodeViewModel, radius: number, color: string): ImageShape[] {
  const at = (x: number, y: number) => ({ x: x * radius, y: (SYMBOL_Y + y) * radius });
  const stroke = { stroke: color, width: radius * 0.09, round: true };
  if (isNodeDown(node)) return [pathShape(crossPath(at(0, 0), radius * 0.13), stroke)];
  if (node.status === 'paused') return [pathShape([-0.1, 0.1].map((x) => toPath(at(x, -0.1), at(x, 0.14))).join(''), stroke)];
  return node.role === 'leader' ? [pathShape(`${toPath(...CROWN.map(({ x, y }) => at(x, y)))}Z`, { fill: color })] : [];
}

/** All timers share one scale, so the emptiest ring expires first. */
function drawTimer(scene: BoardScene, node: NodeViewModel, radius: number): ImageShape[] {
  const { colors: c, frame, timeMicros } = scene;
  const width = radius * RING_WIDTH;
  const r = roundCoordinate(radius - width / 2);
  // In forced colors, only the width tells the empty part from the rest.
  const emptyRing = circleShape(ORIGIN, r, { fill: c.surface, stroke: c.line, width: width * 0.35 });
  if (node.timeout === null || hasTimedOut(scene, node)) return [emptyRing];
  const { setAt, dueAt } = node.timeout;
  const longest = Math.max(2 * frame.config.electionTimeoutMicros, ...frame.nodes.map((n) => (n.timeout?.dueAt ?? 0) - timeMicros));
  const length = 2 * Math.PI * r;
  const pulse = 1 - elapsedFraction(setAt, setAt + frame.config.heartbeatMicros * PULSE_SHARE, timeMicros);
  const timeLeft = pathShape(`M0 ${-r}A${r} ${r} 0 1 1 0 ${r}A${r} ${r} 0 1 1 0 ${-r}`, {
    stroke: ballotColor(c, node.ballot),
    width: width * (1 + 0.5 * pulse),
    dash: [roundCoordinate((length * Math.max(0, dueAt - timeMicros)) / longest), roundCoordinate(length)],
  });
  return [emptyRing, timeLeft];
}

/** Whether the frame shows the expiry of the node's timer. The node has already set the next one, which its ring does not show yet. */
export const hasTimedOut = ({ frame, step }: Pick<BoardScene, 'frame' | 'step'>, { id, timeout }: NodeViewModel): boolean =>
  step?.event === frame.event &&
  timeout?.setAt === step.at &&
  step.claims.some(
    (claim) =>
      ((claim.kind === 'campaign' && claim.trigger === 'timeout') || (claim.kind === 'pre-vote' && claim.occasion === 'timeout')) &&
      claim.node === id,
  );

export const describeTimeout = (scene: Pick<BoardScene, 'frame' | 'step'>): string[] =>
  scene.frame.nodes.filter((node) => hasTimedOut(scene, node)).map(({ id }) => `The previous timer of ${nodeName(id)} has just run out.`);
