// Draws the messages. An arrow is solid as far as its message has come, and dashed from there to the receiver. A request is filled, and a
// reply is outlined. A chip is always filled.
import { ballotColor } from '../drawing/colors.ts';
import { makeGroupShape, pathShape, textShape, type CenteredBox, type ImageShape, type Point, type ShapeStyle } from '../drawing/shapes.ts';
import type { BoardScene } from './board-scene.ts';
import { drawChip, measureChip } from './chip.ts';
import { boxShape, circleShape, crossPath, directionOf, distanceToBox, padBox, toPath, type ClusterLayout } from './cluster-layout.ts';
import { CHIP_SPACING } from './message-chips.ts';
import { LABEL_LINE_HEIGHT } from './message-label.ts';
import { listLabels, MARK_SIZES, type MessageToken, type PlacedLabel } from './message-tokens.ts';
import { pointOnTrack, sliceTrack, trackPointIndexAt } from './message-track.ts';
import type { StepMessage } from './step.ts';
import { mayBeBackground } from './visible-messages.ts';

export interface MessageDrawing {
  /** Drawn under the nodes and the texts. */
  readonly lines: readonly ImageShape[];
  /** Drawn over them. */
  readonly tokens: readonly ImageShape[];
}

const DIMMED = 0.22;
/** Sizes in multiples of the text size. */
const STROKES = { arrow: 0.15, outline: 0.11, ahead: 0.07 } as const;
const LABEL_CORNER = 0.55;

/** In All panels, a pointed message dims all others but those of its command. */
function opacityOf({ traffic, pointedFlight = null }: BoardScene, { message, flight, opacity }: MessageToken): number {
  if (traffic === undefined || pointedFlight === null || message.id === pointedFlight) return opacity;
  return opacity * (Boolean(traffic.command) && flight?.command === traffic.command ? 1 : DIMMED);
}

export function drawMessages(scene: BoardScene, layout: ClusterLayout, tokens: readonly MessageToken[]): MessageDrawing {
  const fade = (token: MessageToken, shapes: readonly ImageShape[]): ImageShape =>
    makeGroupShape(0, 0, shapes, { opacity: opacityOf(scene, token) });
  const [lines, above]: [ImageShape[], ImageShape[]] = [[], []];
  const chips = tokens.flatMap((token) => (token.chips === undefined ? [] : fade(token, drawChips(scene, layout, token))));
  for (const token of tokens) {
    if (token.mark === 'dot')
      lines.push(token.chips === undefined ? drawDot(scene, layout, token) : fade(token, [drawLinkOfChip(scene, layout, token)]));
    else if (token.mark === 'arrow') lines.push(fade(token, drawArrow(scene, layout, token)));
    else {
      lines.push(fade(token, drawWaitingLine(scene, layout, token)));
      above.push(fade(token, drawWaitingMark(scene, layout, token)));
    }
  }
  const ties = listLabels(tokens).flatMap((label) => (label.ties.length === 0 ? [] : drawTies(scene, layout, label, tokens)));
  return { lines: [...ties, ...lines], tokens: [...above, ...drawLabels(scene, layout, tokens), ...chips] };
}

export const messageColor = ({ colors }: BoardScene, { ballot }: StepMessage): string => ballotColor(colors, ballot);

const colorOf = (scene: BoardScene, message: StepMessage): string =>
  message.fate === 'lost' ? scene.colors.bad : messageColor(scene, message);

const isFilled = ({ isReply, fate }: StepMessage): boolean => !isReply && fate !== 'lost';

function styleOf(scene: BoardScene, { fontSize }: ClusterLayout, message: StepMessage, color = colorOf(scene, message)): ShapeStyle {
  const style = { fill: isFilled(message) ? color : scene.colors.surface, stroke: color, width: fontSize * STROKES.outline };
  return message.fate === 'lost' ? { ...style, dash: [fontSize * 0.3, fontSize * 0.2] } : style;
}

const drawCross = ({ colors }: BoardScene, { fontSize }: ClusterLayout, box: CenteredBox): ImageShape =>
  pathShape(crossPath(box, box.w * 0.38), { stroke: colors.bad, width: fontSize * STROKES.arrow, round: true });

/** A heartbeat and the traffic of background clients are gray, unless the user points at the dot or at its command. */
function drawDot(scene: BoardScene, layout: ClusterLayout, token: MessageToken): ImageShape {
  const { message, flight, box } = token;
  const command = scene.traffic?.command;
  const isPointed = message.id === scene.pointedFlight || (Boolean(command) && flight?.command === command);
  const isRoutine = token.role === 'routine' || (scene.step === null && flight !== undefined && mayBeBackground(scene.frame, flight));
  const isGray = isRoutine && !isPointed;
  const color = isGray ? scene.colors.lineStrong : colorOf(scene, message);
  const radius = box.w * (isGray ? 0.4 : 0.55);
  const dot = message.fate === 'lost' ? drawCross(scene, layout, box) : circleShape(box, radius, styleOf(scene, layout, message, color));
  return { ...dot, opacity: opacityOf(scene, token) } as ImageShape;
}

function drawArrowhead(center: Point, d: Point, size: number, style: ShapeStyle): ImageShape {
  const at = (forward: number, side: number): Point => ({
    x: center.x + (d.x * forward - d.y * side) * size,
    y: center.y + (d.y * forward + d.x * side) * size,
  });
  return pathShape(`${toPath(at(0.45, 0), at(-0.4, 0.4), at(-0.4, -0.4))}Z`, { ...style, round: true });
}

/** The dashes start at the receiver, so that they stay still while the message moves. */
const drawWayAhead = ({ fontSize }: ClusterLayout, points: readonly Point[], stroke: string): ImageShape =>
  pathShape(toPath(...points.toReversed()), {
    stroke,
    width: fontSize * STROKES.ahead,
    opacity: 0.6,
    dash: [fontSize * 0.2, fontSize * 0.3],
  });

/** A chip without an arrow keeps a thin line, so that it does not float. */
const drawLinkOfChip = (scene: BoardScene, layout: ClusterLayout, { message, track }: MessageToken): ImageShape =>
  drawWayAhead(layout, track.points, colorOf(scene, message));

function drawArrow(scene: BoardScene, layout: ClusterLayout, { message, flight, track, share, chips }: MessageToken): ImageShape[] {
  const color = colorOf(scene, message);
  const size = layout.fontSize * MARK_SIZES[chips === undefined ? 'arrow' : 'arrowWithChips'];
  const box = { ...pointOnTrack(track, share), w: size, h: size };
  const shaft = pathShape(toPath(...sliceTrack(track, 0, share)), { stroke: color, width: layout.fontSize * STROKES.arrow, round: true });
  if (message.fate === 'lost') return [shaft, drawCross(scene, layout, box)];
  const direction = directionOf(pointOnTrack(track, share - 0.02), pointOnTrack(track, share + 0.02));
  const ahead = flight === undefined ? [] : [drawWayAhead(layout, sliceTrack(track, share, 1), color)];
  return [...ahead, shaft, drawArrowhead(box, direction, box.w, styleOf(scene, layout, message))];
}

function drawChips(scene: BoardScene, layout: ClusterLayout, { message, box, chips }: MessageToken): ImageShape[] {
  const { colors: c } = scene;
  const { fontSize, smallFontSize: size } = layout;
  let left = box.x - box.w / 2;
  return chips!.values.map(({ text, ballot }) => {
    const { w } = measureChip(text, size);
    const center = { x: left + w / 2, y: box.y };
    left += w + fontSize * CHIP_SPACING;
    if (message.fate === 'lost') return drawChip(center, text, size, c.bad, styleOf(scene, layout, message));
    return drawChip(center, text, size, c.onNode, { fill: ballotColor(c, ballot) });
  });
}

/** A waiting message lies on a thin line, with an arrowhead just ahead of it. */
function drawWaitingLine(scene: BoardScene, layout: ClusterLayout, { message, track, share, box }: MessageToken): ImageShape[] {
  const color = colorOf(scene, message);
  const size = layout.fontSize * MARK_SIZES.arrow * 0.7;
  const index = Math.floor(trackPointIndexAt(track, share));
  const ahead = track.points.slice(index);
  const past = ahead.findIndex((point) => distanceToBox(point, box) >= size);
  return [
    pathShape(toPath(...track.points.slice(0, index + 1)), { stroke: color, width: layout.fontSize * STROKES.ahead }),
    drawWayAhead(layout, ahead, color),
    ...(past < 1 ? [] : [drawArrowhead(ahead[past]!, directionOf(ahead[past - 1]!, ahead[past]!), size, { fill: color })]),
  ];
}

function drawWaitingMark(scene: BoardScene, layout: ClusterLayout, { message, box, label }: MessageToken): ImageShape[] {
  const { fontSize } = layout;
  const corner = label === null ? box.h / 2 : fontSize * LABEL_CORNER;
  const outline = { stroke: scene.colors.warn, width: fontSize * STROKES.outline, dash: [fontSize * 0.3, fontSize * 0.2] };
  return [
    boxShape(padBox(box, fontSize * 0.25), corner + fontSize * 0.25, outline),
    ...(label === null ? [boxShape(box, corner, styleOf(scene, layout, message))] : []),
  ];
}

const opacityOfLabel = (scene: BoardScene, label: PlacedLabel, tokens: readonly MessageToken[]): number =>
  Math.max(...tokens.filter((token) => token.label === label).map((token) => opacityOf(scene, token)));

/** Each tie is a pointer from the label's nearest edge to an arrow. */
function drawTies(scene: BoardScene, { fontSize }: ClusterLayout, label: PlacedLabel, tokens: readonly MessageToken[]): ImageShape {
  const { box, ties, members } = label;
  const clamp = (value: number, middle: number, size: number): number => {
    const reach = Math.max(0, size / 2 - fontSize * LABEL_CORNER);
    return Math.max(middle - reach, Math.min(middle + reach, value));
  };
  const paths = ties.map((point) => toPath({ x: clamp(point.x, box.x, box.w), y: clamp(point.y, box.y, box.h) }, point));
  const stroke = colorOf(scene, members[0]!.message);
  return pathShape(paths.join(''), { stroke, width: fontSize * STROKES.ahead, opacity: opacityOfLabel(scene, label, tokens) });
}

export function drawLabels(scene: BoardScene, layout: ClusterLayout, tokens: readonly MessageToken[]): ImageShape[] {
  const { fontSize, smallFontSize: size } = layout;
  return listLabels(tokens).map((label) => {
    const { box, lines, members } = label;
    const { message } = members[0]!;
    const isSolid = isFilled(message);
    const texts = lines.map((line, row) => {
      const y = (row - (lines.length - 1) / 2) * fontSize * LABEL_LINE_HEIGHT + size * 0.35;
      const ink = row === 0 ? colorOf(scene, message) : scene.colors.ink;
      return textShape(0, y, line, size, isSolid ? scene.colors.onNode : ink, {
        weight: row === 0 ? 700 : 500,
        anchor: 'middle',
      });
    });
    const background = boxShape({ ...box, x: 0, y: 0 }, fontSize * LABEL_CORNER, styleOf(scene, layout, message));
    return makeGroupShape(box.x, box.y, [background, ...texts], { opacity: opacityOfLabel(scene, label, tokens) });
  });
}
