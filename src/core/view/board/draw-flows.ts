// Draws the links between the nodes, and one count per link direction when messages are too fast or too many to follow.
import { groupBy, USER_CLIENT_ID, type Address } from '../../../base/index.ts';
import { maxLinkDelay } from '../../sim/cluster/regions.ts';
import { ballotColor } from '../drawing/colors.ts';
import { pathShape, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import type { Frame } from '../frame.ts';
import type { BoardScene } from './board-scene.ts';
import {
  boxOfAddress,
  boxShape,
  coversNodeOrClients,
  crossPath,
  directionOf,
  fittedText,
  OFFSCREEN_CLIENTS_BOX,
  overlapsAny,
  pointBetween,
  toPath,
  type ClusterLayout,
} from './cluster-layout.ts';
import type { MessageDrawing } from './draw-messages.ts';

/** A message that crosses a link in less wall-clock time than this is too fast to follow by eye. */
const MIN_CROSSING_MS = 60;
/** More messages than this are too dense to tell apart. */
export const MAX_TOKENS = 60;
/** The links of a larger cluster would be a gray mesh. */
const MAX_NODES_WITH_LINKS = 5;
/** Between the sides of a larger cluster, only the cut links of neighbors are drawn. */
const MAX_NODES_WITH_ALL_CUTS = 5;

/** Explains why the board shows message counts per link, or returns '' if it shows each message. */
export function explainMessageCounts(frame: Frame, playing: boolean, speed: number): string {
  if (playing && maxLinkDelay(frame.config) / 1000 / speed < MIN_CROSSING_MS) return 'Too fast to animate: lines show message counts';
  return frame.flightCount > MAX_TOKENS ? `${frame.flightCount} messages in flight: lines show the counts` : '';
}

/** Returns the ends of the line between two nodes' edges, moved `shift` to its right. */
function lineBetween(layout: ClusterLayout, from: Address, to: Address, shift = 0): readonly [Point, Point] {
  const [a, b] = [boxOfAddress(layout, from), boxOfAddress(layout, to)];
  const d = directionOf(a, b);
  const move = ({ x, y }: Point, forward: number): Point => ({ x: x + d.x * forward - d.y * shift, y: y + d.y * forward + d.x * shift });
  return [move(a, layout.radius), move(b, -layout.radius)];
}

interface LinkLine {
  readonly name: string;
  readonly line: readonly Point[];
  readonly cutCount: number;
}

/** A line between two nodes of one column would run through the nodes in between. */
export const hasLinkLine = ({ nodes, messageArea }: ClusterLayout, a: Address, b: Address): boolean =>
  messageArea === undefined || nodes.get(a)?.x !== nodes.get(b)?.x;

/** Returns each pair of nodes, with the line between them and the number of directions that are cut. */
export const listLinks = ({ nodes, cuts }: Frame, layout: ClusterLayout): LinkLine[] =>
  nodes.flatMap((a, i) =>
    nodes
      .slice(i + 1)
      .filter((b) => hasLinkLine(layout, a.id, b.id))
      .map((b) => ({
        name: `${a.id}-${b.id}`,
        line: lineBetween(layout, a.id, b.id),
        cutCount: cuts.filter((cut) => cut.includes(a.id) && cut.includes(b.id)).length,
      })),
  );

/** Draws the links that are not cut. All panels always has them, because they are its buttons. */
export function drawLinks({ frame, colors, traffic, isPrinted }: BoardScene, layout: ClusterLayout): ImageShape[] {
  if (isPrinted === true || (traffic === undefined && layout.messageArea === undefined && frame.nodes.length > MAX_NODES_WITH_LINKS))
    return [];
  const paths = listLinks(frame, layout).flatMap(({ line, cutCount }) => (cutCount === 0 ? toPath(...line) : []));
  return paths.length === 0 ? [] : [pathShape(paths.join(''), { stroke: colors.line })];
}

/** During a partition, draws the links on which the user's client still reaches the nodes. */
export function drawClientLinks({ frame, colors, isPrinted }: BoardScene, layout: ClusterLayout): ImageShape[] {
  // The client joins the network with its first command, and has no cuts until then.
  if (frame.sides === undefined || isPrinted === true || !frame.clients.some(({ id }) => id === USER_CLIENT_ID)) return [];
  if (frame.nodes.length > MAX_NODES_WITH_LINKS) return [];
  const reached = frame.nodes.filter(({ id }) => !frame.cuts.some((cut) => cut.includes(id) && cut.includes(USER_CLIENT_ID)));
  return reached.map(({ id }) => pathShape(toPath(...lineBetween(layout, USER_CLIENT_ID, id)), { stroke: colors.line }));
}

interface Cut {
  readonly line: readonly [Point, Point];
  readonly cross: Point;
  readonly isBothWays: boolean;
}

/** Returns the cuts that are drawn. */
export function listCuts({ frame, isPrinted }: BoardScene, layout: ClusterLayout): Cut[] {
  const { nodes, clients } = layout;
  const isDrawn = (end: Address): boolean =>
    nodes.has(end) || (end === USER_CLIENT_ID && clients !== OFFSCREEN_CLIENTS_BOX && isPrinted !== true);
  const sideOf = (node: Address): number | undefined => frame.sides?.findIndex((side) => side.nodes.includes(node));
  return frame.cuts.flatMap(([from, to]) => {
    if (!isDrawn(from) || !isDrawn(to)) return [];
    const isDiagonal = nodes.has(from) && nodes.has(to) && ![1, nodes.size - 1].includes(Math.abs(from - to));
    if (nodes.size > MAX_NODES_WITH_ALL_CUTS && isDiagonal && sideOf(from) !== sideOf(to)) return [];
    const isBothWays = frame.cuts.some(([a, b]) => a === to && b === from);
    if (isBothWays && from > to) return [];
    const line = lineBetween(layout, from, to);
    return { line, cross: pointBetween(...line, isBothWays ? 0.5 : 0.75), isBothWays };
  });
}

export function drawCuts(scene: BoardScene, layout: ClusterLayout): ImageShape[] {
  const { fontSize } = layout;
  const style = { stroke: scene.colors.bad, width: fontSize * 0.13, round: true };
  return listCuts(scene, layout).flatMap(({ line: [start, end], cross: at, isBothWays }) => {
    // On a one-way cut, an arrowhead runs into the cross.
    const d = directionOf(start, end);
    const behind = (back: number, side: number): Point => ({
      x: at.x - (d.x * back + d.y * side) * fontSize,
      y: at.y - (d.y * back - d.x * side) * fontSize,
    });
    const marks = crossPath(at, fontSize * 0.35) + (isBothWays ? '' : toPath(behind(1.2, 0.4), behind(0.65, 0), behind(1.2, -0.4)));
    return [
      pathShape(toPath(start, end), { ...style, width: fontSize * 0.08, dash: [fontSize * 0.2, fontSize * 0.45], opacity: 0.5 }),
      pathShape(marks, style),
    ];
  });
}

/** A count is omitted if it would cover a node or a larger count. The line's width still indicates it. */
export function drawCounts({ frame, colors }: BoardScene, layout: ClusterLayout): MessageDrawing {
  const { fontSize, smallFontSize } = layout;
  const between = frame.flights.filter(({ from, to }) => from !== to);
  // All clients share their lines.
  const byLink = groupBy(between, ({ from, to }) => toPath(boxOfAddress(layout, from), boxOfAddress(layout, to)));
  const taken: CenteredBox[] = [];
  const lines: ImageShape[] = [];
  const tokens: ImageShape[] = [];
  for (const messages of [...byLink.values()].sort((a, b) => b.length - a.length)) {
    const { from, to, ballot } = messages.find((f) => f.ballot !== null) ?? messages[0]!;
    const [color, count] = [ballotColor(colors, ballot), String(messages.length)];
    const line = lineBetween(layout, from, to, fontSize * 0.5);
    const width = fontSize * Math.min(0.5, 0.08 + messages.length * 0.06);
    lines.push(pathShape(toPath(...line), { stroke: color, width, opacity: 0.45, round: true }));
    // The count is nearer to the receiver, which shows the direction.
    const box = { ...pointBetween(...line, 0.7), w: fontSize * (0.9 + count.length * 0.55), h: fontSize * 1.4 };
    if (overlapsAny(box, taken) || coversNodeOrClients(layout, box)) continue;
    taken.push(box);
    tokens.push(
      boxShape(box, box.h / 2, { fill: colors.surface, stroke: color, width: 1.4 }),
      fittedText(layout, box, count, smallFontSize, color, { weight: 700 }),
    );
  }
  return { lines, tokens };
}
