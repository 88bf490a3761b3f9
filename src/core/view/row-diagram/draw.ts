// Draws the space-time diagram: a vertical lane for each node, and a row for each event. The rows are in order but
// not to scale, so that a long backoff does not squeeze the messages.
import type { Address } from '../../../base/index.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import { boxShape, circleShape, crossPath, fittedText, toPath } from '../board/cluster-layout.ts';
import type { StepMessage } from '../board/step.ts';
import { mixColors } from '../drawing/colors.ts';
import { lineShape, pathShape, type ImageShape, type ShapesWithHeight } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import { messageProgress } from '../flight-motion.ts';
import { laneOf, LINE_HEIGHT, requesterOf, ROW_HEIGHT, RowLayout, type RowRange } from './layout.ts';
import { isNodeDown, type DiagramRow } from './model.ts';
import { findOvertakingRow } from './row-order.ts';
import { messageColor } from '../board/draw-messages.ts';

type LaneLayout = Pick<RowLayout, 'scene' | 'lanes' | 'fontSize'>;

interface LaneSegment {
  readonly top: number;
  readonly bottom: number;
  readonly isDown: boolean;
}

/** Sizes in multiples of the text size. */
const EMPTY_HEIGHT = 4;
const ARROW_INSET = ROW_HEIGHT.repeated / 2;
const ARROWHEAD_LENGTH = 0.6;
/** The share of its way that a message has covered when it is sent, when it is due but has not arrived, and when it is lost. */
const ARROW_SHARE = { sent: 0.25, due: 0.85, lost: 0.8 } as const;

const measure = ({ width, fontSize }: RowLayout, content: string): number =>
  Math.min(width, (estimateTextWidth(content, fontSize) + fontSize * 0.1) * BOLD_WIDTH_FACTOR);

/** Draws bold text around `x`, but within the diagram. */
function drawText(layout: RowLayout, x: number, y: number, content: string, fill: string, halo: string): ImageShape {
  const w = measure(layout, content);
  const box = { x: Math.max(w / 2, Math.min(layout.width - w / 2, x)), y, w };
  return { ...fittedText(layout, box, content, layout.fontSize, fill, { weight: 600 }), halo };
}

/** A request is solid and a reply is dashed. A node's reply to itself is a dot on its lane. */
export function drawArrow({ scene, lanes, fontSize }: LaneLayout, message: StepMessage, y: number): ImageShape[] {
  const [from, to] = [lanes.get(laneOf(message.from))!, lanes.get(laneOf(message.to))!];
  const { colors, frame, timeMicros } = scene;
  const color = messageColor(scene, message);
  if (from === to) return [circleShape({ x: from, y }, fontSize * 0.28, { fill: color })];
  const flight = message.fate === 'sent' ? frame.flights.find(({ id }) => id === message.id) : undefined;
  const progress = flight === undefined ? 1 : ARROW_SHARE.sent + (ARROW_SHARE.due - ARROW_SHARE.sent) * messageProgress(flight, timeMicros);
  const direction = Math.sign(to - from);
  const isLost = message.fate === 'lost';
  // A cross far from its receiver would seem to belong to another lane.
  const tip = isLost ? to - direction * Math.min(fontSize, Math.abs(to - from) * (1 - ARROW_SHARE.lost)) : from + (to - from) * progress;
  const base = tip - direction * fontSize * ARROWHEAD_LENGTH;
  const style = { stroke: color, width: fontSize * 0.12, ...(message.isReply && { dash: [fontSize * 0.4, fontSize * 0.25] }) };
  return [
    ...(flight === undefined ? [] : [lineShape(tip, y, to, y, { ...style, opacity: 0.2 })]),
    lineShape(from, y, isLost ? tip : base, y, style),
    isLost
      ? pathShape(crossPath({ x: tip, y }, fontSize * 0.28), { stroke: colors.bad, width: fontSize * 0.16, round: true })
      : pathShape(`${toPath({ x: tip, y }, { x: base, y: y - fontSize * 0.3 }, { x: base, y: y + fontSize * 0.3 })}Z`, { fill: color }),
  ];
}

/** Joins an arrow at `y` to the earlier place where its message was sent. The tail is on the side of the lane that has no label. */
export function drawTail({ scene, lanes, fontSize }: LaneLayout, message: StepMessage, sentY: number, y: number): ImageShape {
  const x = lanes.get(laneOf(message.from))!;
  const bend = fontSize * 0.45;
  const outerX = x - Math.sign(lanes.get(laneOf(message.to))! - x) * bend;
  const path = toPath({ x, y: sentY }, { x: outerX, y: sentY + bend }, { x: outerX, y: y - bend }, { x, y });
  return pathShape(path, {
    stroke: mixColors(messageColor(scene, message), 0.6, scene.colors.surface),
    width: fontSize * 0.09,
    round: true,
  });
}

function drawMessageRow(layout: RowLayout, message: StepMessage, lines: readonly string[], y: number): ImageShape[] {
  const { scene, lanes, fontSize, width } = layout;
  const near = lanes.get(laneOf(requesterOf(message)))!;
  const far = lanes.get(laneOf(message.isReply ? message.from : message.to))!;
  const side = Math.sign(far - near) || Math.sign(width / 2 - near);
  const label = lines.map((line, i) => {
    const x = near + side * (measure(layout, line) / 2 + fontSize * 0.6);
    const lineY = y - fontSize * (0.8 + (lines.length - 1 - i) * LINE_HEIGHT);
    return drawText(layout, x, lineY, line, messageColor(scene, message), scene.colors.surface);
  });
  return [...label, ...drawArrow(layout, message, y)];
}

function noteColor({ colors, frame }: BoardScene, row: DiagramRow): string {
  const isSecondValue = row.kind === 'chosen' && row.slot === null && row.value !== frame.chosenValues![0]?.value;
  return row.kind === 'crash' || row.kind === 'violation' || isSecondValue ? colors.bad : colors.ink2;
}

/** A note about one node is on its lane. Any other spans the diagram. */
function drawNoteRow(layout: RowLayout, row: DiagramRow, lines: readonly string[], top: number, bottom: number): ImageShape[] {
  const { scene, lanes, fontSize, width } = layout;
  const color = noteColor(scene, row);
  const fill = mixColors(color, 0.08, scene.colors.surface);
  const lane = 'node' in row ? lanes.get(row.node) : undefined;
  const w = lane === undefined ? width : Math.max(...lines.map((line) => measure(layout, line))) + fontSize * 0.6;
  const x = Math.max(w / 2, Math.min(width - w / 2, lane ?? 0));
  const y = (top + bottom) / 2;
  return [
    boxShape({ x, y, w, h: bottom - top - fontSize * 0.3 }, fontSize * 0.4, { fill }),
    ...lines.map((line, i) => drawText(layout, x, y + (i - (lines.length - 1) / 2) * fontSize * LINE_HEIGHT, line, color, fill)),
  ];
}

export function drawLane({ scene, lanes, fontSize }: LaneLayout, lane: Address, { top, bottom, isDown }: LaneSegment): ImageShape {
  const x = lanes.get(lane)!;
  return lineShape(x, top, x, bottom, {
    stroke: scene.colors.line,
    width: fontSize * 0.12,
    ...(isDown && { dash: [fontSize * 0.3, fontSize * 0.4] }),
  });
}

/** Divides a lane at its node's crashes and restarts. `rowTops` has the drawn rows, starting with `first`. */
function divideLane(layout: RowLayout, lane: Address, first: number, rowTops: readonly number[], end: number): LaneSegment[] {
  const segments: LaneSegment[] = [];
  let top = layout.headerHeight(false);
  for (const [i, row] of layout.rows.slice(first).entries()) {
    if ((row.kind !== 'crash' && row.kind !== 'restart') || row.node !== lane) continue;
    const bottom = rowTops[i] ?? end;
    segments.push({ top, bottom, isDown: row.kind === 'restart' });
    top = bottom;
  }
  segments.push({ top, bottom: end, isDown: layout.scene.frame.nodes.some(({ id, status }) => id === lane && isNodeDown(status)) });
  return segments.filter((segment) => segment.bottom > segment.top);
}

/** Draws a range of rows below the names of the lanes. The lanes are at least `minHeight` long. */
export function drawDiagramRows(layout: RowLayout, { first, end, isCut }: RowRange, minHeight = 0): ShapesWithHeight {
  const { scene, rows, fontSize, lanes, names, nameLines, width } = layout;
  const { colors, frame } = scene;
  const top = layout.headerHeight(false);
  const drawRemark = (y: number, remark: string): ImageShape => drawText(layout, width / 2, y, remark, colors.ink3, colors.surface);
  const shapes = isCut ? [drawRemark(top + fontSize * 0.6, 'earlier events not shown')] : [];
  const rowTops: number[] = [];
  let bottom = layout.headerHeight(isCut);
  for (let i = first; i < end; i++) {
    const [row, lines] = [rows[i]!, layout.linesOf(i, first)];
    rowTops.push(bottom);
    bottom += layout.rowHeight(i, first);
    if (row.kind === 'message') {
      const y = bottom - fontSize * ARROW_INSET;
      const overtaking = findOvertakingRow(rows, i);
      if (overtaking >= 0) shapes.unshift(drawTail(layout, row.message, rowTops[overtaking - first] ?? top, y));
      shapes.push(...drawMessageRow(layout, row.message, lines, y));
    } else shapes.push(...drawNoteRow(layout, row, lines, rowTops.at(-1)!, bottom));
  }
  if (rows.length === 0) {
    const remark = frame.board?.history?.omitsBackground === true ? 'only background traffic, which is not shown' : 'no messages to show';
    shapes.push(drawRemark(bottom + (fontSize * EMPTY_HEIGHT) / 2, remark));
    bottom += fontSize * EMPTY_HEIGHT;
  }
  const height = Math.max(bottom, minHeight);
  const laneShapes = [...lanes].flatMap(([lane, x], i) => [
    ...divideLane(layout, lane, first, rowTops, height).map((segment) => drawLane(layout, lane, segment)),
    drawText(layout, x, fontSize * (0.95 + LINE_HEIGHT * (i % nameLines)), names.get(lane)!, colors.ink, colors.surface),
  ]);
  return { shapes: [...laneShapes, ...shapes], height };
}

/** Draws as many of the latest rows as fit. */
export function drawLatestRows(scene: BoardScene, area: BoardArea): readonly ImageShape[] {
  const layout = new RowLayout(scene, area);
  return drawDiagramRows(layout, layout.fitLatest(area.height), area.height).shapes;
}
