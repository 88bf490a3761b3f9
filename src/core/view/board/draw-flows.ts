// Draws all traffic at a virtual time, for playback at a fixed speed: each message as a moving symbol, or one count per link direction.
import { groupBy } from '../../../base/index.ts';
import { maxLinkDelay } from '../../sim/regions.ts';
import { ballotColor } from '../drawing/colors.ts';
import { makeGroupShape, pathShape, rectShape, textShape, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import { estimateTextWidth } from '../drawing/text-width.ts';
import { messageOpacity, messageProgress, snapMessageProgress } from '../flight-motion.ts';
import type { Frame, MessageViewModel } from '../frame.ts';
import { circlePath, messageShapePath } from '../symbols.ts';
import type { BoardArea, BoardScene, BoardTraffic } from './board-scene.ts';
import { keepInArea, overlapArea, pointOnRoute, routeBetween, toPath, type ClusterLayout } from './cluster-layout.ts';
import type { MessageDrawing } from './draw-messages.ts';

/** A message that crosses a link in less wall-clock time than this is too fast to follow by eye. */
const MIN_CROSSING_MS = 60;
/** More messages than this are too dense to tell apart. */
const MAX_SYMBOLS = 60;
const DIMMED = 0.22;

/** Explains why the board shows message counts per link, or returns '' if it shows each message. */
export function explainMessageCounts(frame: Frame, playing: boolean, speed: number): string {
  if (playing && maxLinkDelay(frame.config) / 1000 / speed < MIN_CROSSING_MS) return 'Too fast to animate: lines show message counts';
  return frame.flightCount > MAX_SYMBOLS ? `${frame.flightCount} messages in flight: lines show the counts` : '';
}

export function drawTraffic(scene: BoardScene, traffic: BoardTraffic, layout: ClusterLayout, area: BoardArea): MessageDrawing {
  const flights = scene.frame.flights.filter((f) => layout.cards.has(f.from) && layout.cards.has(f.to));
  const drawing = traffic.showsCounts ? drawCounts(scene, layout, flights) : drawSymbols(scene, traffic, layout, area, flights);
  return { ...drawing, arrows: [...drawLinks(scene, layout), ...drawing.arrows] };
}

/** Draws the links that are not cut, and a dotted line to each node that a client waits for. */
function drawLinks({ frame, colors }: BoardScene, layout: ClusterLayout): ImageShape[] {
  const links = listLinks(frame, layout)
    .filter(({ cutCount }) => cutCount === 0)
    .map(({ line, isDown }) => pathShape(toPath(...line), { stroke: colors.line, ...(isDown && { dash: [3, 5] }) }));
  const waiting = frame.clients.filter(({ id, to, state }) => state !== 'idle' && layout.cards.has(id) && layout.cards.has(to));
  const requests = new Set(waiting.map(({ id, to }) => toPath(...routeBetween(layout, id, to))));
  return [...links, ...[...requests].map((d) => pathShape(d, { stroke: colors.lineStrong, dash: [1, 6], round: true }))];
}

interface LinkLine {
  readonly name: string;
  readonly line: readonly Point[];
  readonly cutCount: number;
  readonly isDown: boolean;
}

/** Returns each pair of nodes, with the line between their cards and the number of directions that are cut. */
export const listLinks = ({ nodes, cuts }: Frame, layout: ClusterLayout): LinkLine[] =>
  nodes.flatMap((a, i) =>
    nodes.slice(i + 1).map((b) => ({
      name: `${a.id}-${b.id}`,
      line: routeBetween(layout, a.id, b.id),
      cutCount: cuts.filter((cut) => cut.includes(a.id) && cut.includes(b.id)).length,
      isDown: a.status === 'crashed' || b.status === 'crashed',
    })),
  );

/** Each direction keeps to its right. Neighboring slots and clients use different lanes, so that their messages do not hide each other. */
function routeOf({ from, to, slot, shape, duplicate }: MessageViewModel, layout: ClusterLayout): readonly Point[] {
  const { x, y, w, h } = layout.cards.get(from)!;
  // A node's message to itself stays at the corner of its card.
  if (from === to) return [{ x: x + w / 2, y: y - h / 2 }];
  const lane = ((shape === 'client' ? Math.max(from, to) : slot) + Number(duplicate)) % 3;
  return routeBetween(layout, from, to, layout.text * (0.45 + 0.45 * lane));
}

const labelSize = ({ text, minText }: ClusterLayout): number => Math.max(minText, text * 0.88);

function drawSymbols(
  { t, colors }: BoardScene,
  { pointedFlight = null, command = '', isMotionReduced = false }: BoardTraffic,
  layout: ClusterLayout,
  area: BoardArea,
  flights: readonly MessageViewModel[],
): MessageDrawing {
  const { text, cards } = layout;
  const placed = flights.map((flight) => {
    const [line, progress] = [routeOf(flight, layout), messageProgress(flight, t)];
    const center = pointOnRoute(line, isMotionReduced ? snapMessageProgress(progress) : progress);
    return { flight, line, box: { ...center, w: text * 1.2, h: text * 1.2 } };
  });
  // A card's tags stand out above it.
  const cardsWithTags = [...new Set(cards.values())].map((card) => ({ ...card, y: card.y - text / 2, h: card.h + text }));
  const taken = [...cardsWithTags, ...placed.map(({ box }) => box)];
  const arrows: ImageShape[] = [];
  const tags: ImageShape[] = [];
  for (const { flight, line, box } of placed) {
    const color = ballotColor(colors, flight.ballot);
    const isPointed = flight.id === pointedFlight;
    const isEmphasized = isPointed || (command !== '' && flight.command === command);
    const isHeartbeat = flight.shape === 'heartbeat';
    const opacity = messageOpacity(flight, t) * (pointedFlight === null || isEmphasized ? 1 : DIMMED);
    arrows.push(
      pathShape(toPath(...line), {
        stroke: color,
        width: text * (isEmphasized ? 0.16 : 0.1),
        opacity: opacity * (isEmphasized ? 0.9 : isHeartbeat ? 0.14 : 0.34),
        ...(!flight.answer && { dash: [text * 0.3, text * 0.3] }),
      }),
    );
    const positions = labelPositions(box, estimateTextWidth(flight.label, labelSize(layout) * 1.08), labelSize(layout) * 1.25, area);
    const free = isHeartbeat ? undefined : positions.find((position) => taken.every((other) => overlapArea(position, other) === 0));
    if (free !== undefined) taken.push(free);
    // Pointing at a message always shows its label, and moves no other label.
    const label = free ?? (isPointed ? positions[0] : undefined);
    const style = { weight: 600, anchor: 'middle', halo: colors.surface } as const;
    const shapes = [
      makeGroupShape(box.x, box.y, drawSymbol({ t, colors }, flight, text)),
      ...(label === undefined ? [] : [textShape(label.x, label.y + text * 0.3, flight.label, labelSize(layout), color, style)]),
    ];
    tags.push(makeGroupShape(0, 0, shapes, { opacity }));
  }
  return { arrows, tags, labels: new Map(placed.map(({ flight, box }) => [flight.id, { ...box, w: text * 2, h: text * 2 }])) };
}

/** Returns the positions above, below, right and left of a symbol, each moved into the area. */
function labelPositions(symbol: CenteredBox, w: number, h: number, area: BoardArea): CenteredBox[] {
  const [dx, dy] = [(symbol.w + w) / 2 + 1, (symbol.h + h) / 2 + 1];
  const at = (x: number, y: number): CenteredBox => keepInArea({ x: symbol.x + x, y: symbol.y + y, w, h }, area);
  return [at(0, -dy), at(0, dy), at(dx, 0), at(-dx, 0)];
}

/** A request is hollow and a reply is filled. A checkpoint is larger, and fills as it travels. A held message has a dashed ring. */
function drawSymbol({ t, colors }: Pick<BoardScene, 't' | 'colors'>, flight: MessageViewModel, text: number): ImageShape[] {
  const color = ballotColor(colors, flight.ballot);
  const isCheckpoint = flight.type === 'InstallCheckpoint' || flight.type === 'InstallSnapshot';
  const radius = text * (isCheckpoint ? 0.9 : 0.52);
  const fill = flight.answer && !isCheckpoint ? color : colors.surface;
  const shapes: ImageShape[] = [
    pathShape(messageShapePath(flight.shape, radius), { fill, stroke: color, width: text * 0.15, round: true }),
  ];
  if (isCheckpoint) {
    const side = radius * 1.8;
    const level = side * messageProgress(flight, t);
    shapes.push(rectShape(-side / 2, side / 2 - level, side, level, 0, { fill: color }));
  }
  if (flight.waits !== undefined) shapes.push(pathShape(circlePath(radius * 1.8), { stroke: colors.warn, width: 1.6, dash: [3, 3] }));
  return shapes;
}

/** A count is omitted if it would cover a card or a larger count. The line's width still indicates it. */
function drawCounts({ colors }: BoardScene, layout: ClusterLayout, flights: readonly MessageViewModel[]): MessageDrawing {
  const { cards, text } = layout;
  const between = flights.filter(({ from, to }) => from !== to);
  // Clients that share a card share a line.
  const byLink = groupBy(between, ({ from, to }) => toPath(cards.get(from)!, cards.get(to)!));
  const taken = [...cards.values()];
  const arrows: ImageShape[] = [];
  const tags: ImageShape[] = [];
  for (const messages of [...byLink.values()].sort((a, b) => b.length - a.length)) {
    const { from, to, ballot } = messages.find((f) => f.ballot !== null) ?? messages[0]!;
    const [color, count] = [ballotColor(colors, ballot), String(messages.length)];
    const route = routeBetween(layout, from, to, text * 0.5);
    const width = text * Math.min(0.5, 0.08 + messages.length * 0.06);
    arrows.push(pathShape(toPath(...route), { stroke: color, width, opacity: 0.45, round: true }));
    // The count is nearer to the receiver, which shows the direction.
    const box = { ...pointOnRoute(route, 0.7), w: text * (0.9 + count.length * 0.55), h: text * 1.4 };
    if (taken.some((other) => overlapArea(box, other) > 0)) continue;
    taken.push(box);
    tags.push(
      rectShape(box.x - box.w / 2, box.y - box.h / 2, box.w, box.h, box.h / 2, { fill: colors.surface, stroke: color, width: 1.4 }),
      textShape(box.x, box.y + text * 0.32, count, labelSize(layout), color, { weight: 700, anchor: 'middle' }),
    );
  }
  return { arrows, tags, labels: new Map() };
}
