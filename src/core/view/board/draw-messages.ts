// Draws the board's messages. Those that matter have an arrow and a filled label. The others have a thin line and an outlined label, or
// are dots if there is no room. The part of an arrow that its message has yet to travel is pale.
import { formatAddress } from '../../../base/units.ts';
import { ballotColor } from '../drawing/colors.ts';
import { makeGroupShape, pathShape, rectShape, textShape, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import { estimateTextWidth, truncateToWidth, wrapToWidth } from '../drawing/text-width.ts';
import { messageOpacity, messageProgress } from '../flight-motion.ts';
import type { MessageViewModel } from '../frame.ts';
import { circlePath } from '../symbols.ts';
import { toStepMessage, type BoardArea, type BoardScene } from './board-scene.ts';
import {
  boxesAlong,
  crossPath,
  cutRoute,
  directionOf,
  keepInArea,
  overlapArea,
  pointOnRoute,
  rankLabelPositions,
  routeBetween,
  routeLength,
  toPath,
  type ClusterLayout,
  type LabelPosition,
  type Route,
} from './cluster-layout.ts';
import { fitValues } from './draw-cell.ts';
import { findCarriedCheckpoint } from './log-content.ts';
import type { StepMessage } from './step.ts';

/** More labels than this would hide the cluster. */
const MAX_LABELS = 9;
/** A message starts at this share of its route, so that its label is clear of the sender's card. */
const START_SHARE = 0.28;
const ARRIVED_SHARE = 0.6;
const PALE = 0.3;

export interface MessageDrawing {
  /** Drawn under the cards. */
  readonly arrows: readonly ImageShape[];
  /** Drawn over the cards. */
  readonly tags: readonly ImageShape[];
  /** The box of each label, by message ID. */
  readonly labels: ReadonlyMap<number, CenteredBox>;
}

interface RoutedMessage extends StepMessage {
  readonly route: Route;
  readonly isQuiet: boolean;
  /** Set while the message is in flight. */
  readonly flight: MessageViewModel | undefined;
  /** The share of its route that the message has behind it. */
  readonly share: number;
}

export function drawMessages(scene: BoardScene, layout: ClusterLayout, area: BoardArea, named: readonly StepMessage[]): MessageDrawing {
  const { text } = layout;
  const messages = routeMessages(scene, layout, named);
  const prominent = messages.filter((m) => !m.isQuiet);
  const lines = new Map(scene.motion ? [] : messages.slice(0, 2 * MAX_LABELS).map((m) => [m.route, boxesAlong(m.route, text * 0.8)]));
  const labels = new Map<number, CenteredBox>();
  const arrows: ImageShape[] = [];
  const tags: ImageShape[] = [];
  for (const message of messages) {
    const { fate, flight, route, isQuiet } = message;
    const hasLabel =
      fate !== 'late' &&
      labels.size < MAX_LABELS &&
      !(isQuiet && (scene.isPrinted === true || (!scene.motion && flight!.shape === 'heartbeat'))) &&
      !(fate === 'lost' && flight && labels.size > 0);
    const otherLines = [...lines].flatMap(([other, boxes]) => (other === route ? [] : boxes));
    const place = (words: readonly string[]): LabelPosition | undefined =>
      hasLabel ? placeLabel(scene, layout, area, message, words, [...labels.values()], otherLines) : undefined;
    let content = labelLines(scene, layout, message, prominent.length);
    let box = place(content);
    // In a crowded broadcast, one label has the name. The others need only be large enough to open their menus.
    const isRepeated = !scene.motion && messages.some((m) => labels.has(m.id) && m.name === message.name && m.fate === fate);
    if (isRepeated && box !== undefined && isCrowded(box, [...layout.cards.values(), ...labels.values()])) {
      content = [`to ${formatAddress(message.to)}`];
      box = flight === undefined ? undefined : place(content);
    }
    const opacity = scene.motion && flight ? messageOpacity(flight, scene.t) : 1;
    if (box === undefined && (isQuiet || scene.motion)) {
      const { x, y } = pointOnRoute(route, message.share);
      const dot = pathShape(circlePath(text * (isQuiet ? 0.26 : 0.4)), { fill: messageColor(scene, message) });
      arrows.push(makeGroupShape(x, y, [dot], { opacity: opacity * (isQuiet ? PALE : 1) }));
    } else arrows.push(makeGroupShape(0, 0, drawArrow(scene, layout, { ...message, share: box?.share ?? message.share }), { opacity }));
    if (box === undefined) continue;
    labels.set(message.id, box);
    tags.unshift(makeGroupShape(0, 0, drawLabel(scene, layout, message, content, box), { opacity }));
  }
  return { arrows, tags, labels };
}

/** Returns all messages to draw, in the order in which they get labels. */
function routeMessages(scene: BoardScene, layout: ClusterLayout, named: readonly StepMessage[]): RoutedMessage[] {
  const { frame, step, t, motion } = scene;
  const isCut = (m: StepMessage): boolean => m.isDropped === true || frame.cuts.some(([from, to]) => from === m.from && to === m.to);
  const prominent = named.map((m): StepMessage => (!motion && m.fate === 'sent' && isCut(m) ? { ...m, fate: 'lost' } : m));
  // The messages of the last event wait if one of its later steps may be about them, or if they could answer a question.
  const hidesNewest = step !== null && (scene.hidesAnswers === true || frame.board?.later[0]?.event === frame.event);
  const others = frame.flights
    .filter((f) => !named.some(({ id }) => id === f.id) && !(hidesNewest && f.sentBy === frame.event - 1))
    .toSorted((a, b) => Number(a.shape === 'heartbeat') - Number(b.shape === 'heartbeat') || (motion ? 0 : b.sentAt - a.sentAt));
  // The longest route has the most room for the first label.
  const length = ({ from, to }: StepMessage): number =>
    from !== to && layout.cards.has(from) && layout.cards.has(to) ? routeLength(routeBetween(layout, from, to, 0)) : 0;
  const byPriority = prominent.toSorted((a, b) => Number(a.fate === 'lost') - Number(b.fate === 'lost') || length(b) - length(a));
  const all = [...byPriority, ...others.map(toStepMessage)];
  const flights = new Map(frame.flights.map((f) => [f.id, f]));
  return all
    .filter((m) => length(m) > 0)
    .map((m) => {
      const flight = flights.get(m.id);
      const hasOpposite = !motion && all.some(({ from, to }) => from === m.to && to === m.from);
      const route = routeBetween(layout, m.from, m.to, hasOpposite ? layout.text * 0.45 : 0);
      const share = flight === undefined ? 1 : START_SHARE + (1 - START_SHARE) * messageProgress(flight, t);
      return { ...m, route, flight, share, isQuiet: !prominent.includes(m) };
    });
}

function placeLabel(
  scene: BoardScene,
  { cards, text }: ClusterLayout,
  area: BoardArea,
  { from, route, flight, share, isQuiet }: RoutedMessage,
  lines: readonly string[],
  labels: readonly CenteredBox[],
  otherLines: readonly CenteredBox[],
): LabelPosition | undefined {
  const size = text * (isQuiet ? 0.85 : 1);
  const widths = lines.map((line, row) => estimateTextWidth(line, size * (row === 0 || scene.isPrinted === true ? 1.02 : 0.88)));
  const box = { w: Math.max(...widths) + size * 0.9, h: size * (0.5 + 1.1 * lines.length) };
  const covers = (position: CenteredBox, others: readonly CenteredBox[]): boolean =>
    others.some((other) => overlapArea(position, other) > 0);
  const cardBoxes = [...new Set(cards.values())];
  if (scene.motion) {
    // A moving label keeps one distance from its route, so that it never jumps.
    const rest = rankLabelPositions(route, { ...box, share: 0.5 }, cardBoxes, area)[0]!;
    const [start, now] = [pointOnRoute(route, rest.share), pointOnRoute(route, share)];
    return { ...keepInArea({ ...box, x: rest.x + now.x - start.x, y: rest.y + now.y - start.y }, area), share };
  }
  const taken = [...cardBoxes, ...labels];
  const wanted = scene.isPrinted === true ? 0.5 : flight === undefined ? ARRIVED_SHARE : share;
  const positions = rankLabelPositions(route, { ...box, share: wanted }, [...taken, ...labels, ...otherLines], area);
  if (scene.isPrinted === true) return positions.find((position) => !covers(position, [...taken, { ...route.at(-1)!, w: text, h: text }]));
  // After a drop, the other messages of the broadcast always get their labels, so that the user can drop them too.
  const isSibling = scene.step?.messages?.some((m) => (m.fate === 'lost' || m.isDropped === true) && m.from === from) === true;
  const best = positions[0]!;
  return isQuiet && !isSibling && (isBesideRoute(best, route) || covers(best, [...taken, ...otherLines])) ? undefined : best;
}

const isCrowded = (box: CenteredBox, taken: readonly CenteredBox[]): boolean =>
  taken.some((other) => overlapArea(box, other) > (box.w * box.h) / 16);

function isBesideRoute({ x, y, w, h, share }: LabelPosition, route: Route): boolean {
  const point = pointOnRoute(route, share);
  return Math.abs(x - point.x) > w / 2 || Math.abs(y - point.y) > h / 2;
}

function labelLines(scene: BoardScene, { cards, isCompact, text }: ClusterLayout, message: RoutedMessage, count: number): string[] {
  const { id, name, detail, fate, isQuiet } = message;
  const title = fate === 'lost' ? `${name} lost` : name;
  const hasDetail = !isCompact && !isQuiet && detail !== '' && count <= 6 && (cards.size <= 8 || count <= 2);
  const checkpoint = (scene.motion?.ends ?? [scene]).map((end) => findCarriedCheckpoint(end, id)).find(Boolean);
  if (checkpoint !== undefined) return [`${title} ${detail}`, fitValues(checkpoint, text * 0.88, text * 9)];
  if (scene.isPrinted === true)
    return [...wrapToWidth(title, text, text * 14, 2), ...(hasDetail ? wrapToWidth(detail, text * 0.88, text * 12, 3) : [])];
  return [truncateToWidth(title, text, text * 11), ...(hasDetail ? [truncateToWidth(detail, text * 0.88, text * 9)] : [])];
}

const messageColor = ({ colors }: BoardScene, { fate, ballot }: StepMessage): string =>
  fate === 'lost' ? colors.bad : ballotColor(colors, ballot);

/** The label of a message that the step sends slides out from its sender. */
const entryProgress = ({ progress, t }: BoardScene, { flight }: RoutedMessage): number => (flight?.sentAt === t ? progress : 1);

function drawArrow(scene: BoardScene, { text }: ClusterLayout, message: RoutedMessage): ImageShape[] {
  const { fate, route, flight, isQuiet } = message;
  const color = messageColor(scene, message);
  const stroke = { stroke: color, width: text * (isQuiet ? 0.09 : 0.19), round: true };
  if (fate === 'lost') {
    const line = cutRoute(route, 0.9);
    return [
      pathShape(toPath(...line), { ...stroke, dash: [text * 0.3, text * 0.5] }),
      pathShape(crossPath(line.at(-1)!, text * 0.45), stroke),
    ];
  }
  const arrow = (line: Route): ImageShape[] => {
    const size = text * (isQuiet ? 0.6 : 0.95);
    const [tip, d] = [line.at(-1)!, directionOf(line.at(-2)!, line.at(-1)!)];
    const wing = (side: number): Point => ({ x: tip.x - (d.x + d.y * side) * size, y: tip.y - (d.y - d.x * side) * size });
    const shaft = cutRoute(line, 1 - size / routeLength(line));
    return [pathShape(toPath(...shaft), stroke), pathShape(`${toPath(tip, wing(0.48), wing(-0.48))}Z`, { fill: color })];
  };
  if (fate === 'late') return [makeGroupShape(0, 0, arrow(cutRoute(route, 0.55)), { opacity: PALE })];
  if (flight === undefined || scene.isPrinted === true) return arrow(route);
  const behind = cutRoute(route, message.share * entryProgress(scene, message));
  return [makeGroupShape(0, 0, arrow(route), { opacity: PALE }), pathShape(toPath(...behind), stroke)];
}

function drawLabel(scene: BoardScene, layout: ClusterLayout, message: RoutedMessage, lines: string[], box: LabelPosition): ImageShape[] {
  const { colors: c } = scene;
  const { w, h, share } = box;
  const { route, isQuiet } = message;
  const [color, text] = [messageColor(scene, message), layout.text * (isQuiet ? 0.85 : 1)];
  const [fill, stroke, ink] = isQuiet ? [c.surface, color, c.ink2] : [color, c.surface, c.onNode];
  const [rest, anchor] = [pointOnRoute(route, share), pointOnRoute(route, share * entryProgress(scene, message))];
  const center = { x: box.x + anchor.x - rest.x, y: box.y + anchor.y - rest.y };
  return [
    ...(isBesideRoute(box, route) ? [pathShape(toPath(anchor, center), { stroke: color, width: text * 0.08 })] : []),
    makeGroupShape(center.x, center.y, [
      rectShape(-w / 2, -h / 2, w, h, text * 0.5, { fill, stroke, width: isQuiet ? 1 : 1.5 }),
      ...lines.map((line, row) =>
        textShape(0, -h / 2 + text * (1.15 + 1.1 * row), line, text * (row === 0 ? 1 : 0.88), ink, {
          weight: row === 0 && !isQuiet ? 700 : 500,
          anchor: 'middle',
        }),
      ),
    ]),
  ];
}
