// Draws each token on a line from its sender to its receiver. A request is filled, and a reply is outlined. The line is
// solid behind the token, and dashed where the message has yet to travel.
import { ballotColor } from '../drawing/colors.ts';
import { makeGroupShape, pathShape, textShape, type ImageShape, type Point } from '../drawing/shapes.ts';
import type { BoardScene } from './board-scene.ts';
import {
  boxOfAddress,
  boxShape,
  crossPath,
  directionOf,
  distanceBetween,
  distanceToBox,
  padBox,
  pointBetween,
  toPath,
  type ClusterLayout,
} from './cluster-layout.ts';
import { LABEL_LINE_HEIGHT } from './message-label.ts';
import type { MessageToken } from './message-tokens.ts';
import { boxOnTrack, trackPointIndexAt } from './message-track.ts';
import type { StepMessage } from './step.ts';
import { isRoutineHeartbeat } from './visible-messages.ts';
import { modeOf } from '../../sim/protocol/protocol-catalog.ts';

export interface MessageDrawing {
  /** Drawn under the nodes. */
  readonly lines: readonly ImageShape[];
  /** Drawn over the nodes. */
  readonly tokens: readonly ImageShape[];
}

const DIMMED = 0.22;
/** In multiples of the text size. */
const ARROWHEAD_LENGTH = 0.7;

export function drawMessages(scene: BoardScene, layout: ClusterLayout, tokens: readonly MessageToken[]): MessageDrawing {
  const opacityOf = (token: MessageToken): number =>
    token.opacity * ((scene.pointedFlight ?? null) === null || isEmphasized(scene, token) ? 1 : DIMMED);
  return {
    lines: tokens
      .filter((token) => !isRoutineHeartbeat(token))
      .map((token) =>
        makeGroupShape(0, 0, [...drawLine(scene, layout, token), ...drawStem(scene, layout, token)], { opacity: opacityOf(token) }),
      ),
    // On paper, a message without a label is only an arrow, which the figure's note names.
    tokens: tokens
      .filter(({ label }) => label !== null || scene.isPrinted !== true)
      .map((token) => makeGroupShape(token.box.x, token.box.y, drawToken(scene, layout, token), { opacity: opacityOf(token) })),
  };
}

const isEmphasized = ({ traffic, pointedFlight }: BoardScene, { isSubject, members }: MessageToken): boolean =>
  isSubject ||
  members.some(
    ({ message, flight }) => message.id === pointedFlight || (Boolean(traffic?.command) && flight?.command === traffic?.command),
  );

/** In Paxos for one value, a Reject is red. Only a Reject names a higher promise. */
export const messageColor = ({ colors, frame }: BoardScene, { detail, ballot }: StepMessage): string =>
  modeOf(frame.config).board === 'roles' && detail?.kind === 'promised' ? colors.bad : ballotColor(colors, ballot);

const colorOf = (scene: BoardScene, { message }: MessageToken): string =>
  message.fate === 'lost' ? scene.colors.bad : messageColor(scene, message);

/** Draws an arrowhead whose tip is where `measure` first reaches 0 along the points. */
function drawArrowhead(points: readonly Point[], measure: (point: Point) => number, length: number, fill: string): ImageShape[] {
  const index = points.findIndex((point) => measure(point) >= 0);
  if (index < 1) return [];
  const [before, after] = [points[index - 1]!, points[index]!];
  const tip = pointBetween(before, after, measure(before) / (measure(before) - measure(after)));
  const d = directionOf(before, after);
  const wing = (side: number): Point => ({ x: tip.x - (d.x + d.y * side) * length, y: tip.y - (d.y - d.x * side) * length });
  return [pathShape(`${toPath(tip, wing(0.55), wing(-0.55))}Z`, { fill })];
}

/** Ties a token that has left its line to the message's place on that line. */
function drawStem(scene: BoardScene, layout: ClusterLayout, token: MessageToken): ImageShape[] {
  const anchor = boxOnTrack(layout, token.track, { w: 0, h: 0 }, token.progress);
  if (distanceToBox(anchor, token.box) === 0 || (token.label === null && scene.isPrinted === true)) return [];
  const color = colorOf(scene, token);
  return [pathShape(toPath(anchor, token.box), { stroke: color, width: layout.fontSize * 0.11, round: true })];
}

function drawLine(scene: BoardScene, layout: ClusterLayout, token: MessageToken): ImageShape[] {
  const { fontSize, radius, clients } = layout;
  const { track, box, flight, message, label } = token;
  const color = colorOf(scene, token);
  const next = Math.floor(trackPointIndexAt(track, token.progress)) + 1;
  const [behind, ahead] = [track.points.slice(0, next), track.points.slice(next - 1)];
  // Every fourth point is enough for a smooth curve.
  const pathOf = (points: readonly Point[]): string => toPath(...points.filter((_, i) => i % 4 === 0 || i === points.length - 1));
  const solid = { stroke: color, width: fontSize * (isEmphasized(scene, token) ? 0.2 : 0.11), opacity: 0.45, round: true };
  const length = fontSize * ARROWHEAD_LENGTH;
  if (message.fate === 'lost') {
    const end = ahead.find((point) => distanceToBox(point, box) >= length * 0.8) ?? box;
    return [
      pathShape(pathOf(behind), solid),
      pathShape(crossPath(end, fontSize * 0.35), { stroke: color, width: fontSize * 0.18, round: true }),
    ];
  }
  const receiver = boxOfAddress(layout, message.to);
  const pastReceiver = (point: Point): number =>
    receiver === clients ? 1 - distanceToBox(point, clients) : radius - distanceBetween(point, receiver);
  const pastToken = (point: Point): number =>
    Math.max(Math.min(distanceToBox(point, box), distanceBetween(point, ahead[0]!)) - length * 1.1, pastReceiver(point));
  const isWaiting = flight?.waits !== undefined && scene.isPrinted !== true;
  const hasArrowhead = label !== null || isWaiting || scene.isPrinted === true;
  const arrowhead = hasArrowhead
    ? drawArrowhead(ahead, flight === undefined || (label === null && !isWaiting) ? pastReceiver : pastToken, length, color)
    : [];
  if (flight === undefined) return [pathShape(pathOf(track.points), solid), ...arrowhead];
  // The dashes start at the receiver, so that they stay still while the token moves.
  const dashed = pathShape(pathOf(ahead.toReversed()), {
    stroke: color,
    width: fontSize * 0.08,
    opacity: 0.7,
    dash: [fontSize * 0.25, fontSize * 0.3],
  });
  return [pathShape(pathOf(behind), solid), dashed, ...arrowhead];
}

/** Draws a token around the origin. */
function drawToken(scene: BoardScene, { fontSize, smallFontSize: size }: ClusterLayout, token: MessageToken): ImageShape[] {
  const { colors: c } = scene;
  const { message, label, flight } = token;
  const box = { ...token.box, x: 0, y: 0 };
  const color = colorOf(scene, token);
  const isLost = message.fate === 'lost';
  const isFilled = !message.isReply && !isLost;
  const corner = label === null ? box.h / 2 : fontSize * 0.55;
  const dash = [fontSize * 0.3, fontSize * 0.2];
  const shapes: ImageShape[] = [
    boxShape(box, corner, { fill: isFilled ? color : c.surface, stroke: color, width: fontSize * 0.11, ...(isLost && { dash }) }),
  ];
  if (flight?.waits !== undefined)
    shapes.push(boxShape(padBox(box, fontSize * 0.25), corner + fontSize * 0.25, { stroke: c.warn, width: fontSize * 0.11, dash }));
  const lines = label?.lines ?? [];
  for (const [row, line] of lines.entries()) {
    const y = (row - (lines.length - 1) / 2) * fontSize * LABEL_LINE_HEIGHT + size * 0.35;
    const fill = isFilled ? c.onNode : row === 0 ? color : c.ink;
    shapes.push(textShape(0, y, line, size, fill, { weight: row === 0 ? 700 : 500, anchor: 'middle' }));
  }
  return shapes;
}
