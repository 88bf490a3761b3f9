// Draws the space-time diagram of Paxos for one value: a vertical lane for each node, and a row for each event. The rows are in order but
// not to scale, so that a long backoff does not squeeze the messages.
import type { NodeId } from '../../../base/index.ts';
import { nodesWithRole } from '../../../consensus/index.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import { boxShape, circleShape, crossPath, fittedText, toPath } from '../board/cluster-layout.ts';
import type { StepMessage } from '../board/step.ts';
import { mixColors } from '../drawing/colors.ts';
import { lineShape, pathShape, type ImageShape, type ShapesWithHeight } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import { messageProgress } from '../flight-motion.ts';
import { describeDiagramRow, findOvertakingRow, labelMessage, listDiagramRows } from './diagram-rows.ts';
import type { HistoryRow } from './model.ts';
import { messageColor } from '../board/draw-messages.ts';

interface DiagramLayout {
  readonly width: number;
  readonly text: number;
  readonly minText: number;
  /** The horizontal position of each node, from left to right. */
  readonly lanes: ReadonlyMap<NodeId, number>;
  /** Long names alternate between several lines. */
  readonly nameLines: number;
}

/** Sizes in multiples of the text size. An arrow that repeats the label of the one above it needs no room for text. */
const ROW_HEIGHT = { labeled: 1.8, repeated: 0.65 } as const;
const NAME_HEIGHT = 1.3;
const MAX_LANE_PITCH = 16;
const ARROW_INSET = ROW_HEIGHT.repeated / 2;
const ARROWHEAD_LENGTH = 0.6;
/** The share of its way that a message has covered when it is sent, when it is due but has not arrived, and when it is lost. */
const ARROW_SHARE = { sent: 0.25, due: 0.85, lost: 0.8 } as const;

/** The proposers are on both sides of the acceptors, so that rivals' arrows come from opposite directions. */
function layOutDiagram({ frame: { config } }: BoardScene, area: BoardArea): DiagramLayout {
  const { width } = area;
  const text = Math.max(area.minText ?? 0, Math.min(area.text * 0.92, width / 33));
  const proposers = nodesWithRole(config, 'proposer');
  const order = [
    ...proposers.toSpliced(Math.ceil(proposers.length / 2), 0, ...nodesWithRole(config, 'acceptor')),
    ...nodesWithRole(config, 'learner'),
  ];
  const nameWidth = Math.max(...order.map((id) => estimateTextWidth(`n${id}`, text))) * BOLD_WIDTH_FACTOR + text * 0.8;
  const pitch = Math.min(text * MAX_LANE_PITCH, (width - Math.max(nameWidth, text * 2)) / Math.max(1, order.length - 1));
  const lanes = new Map(order.map((id, i) => [id, width / 2 + (i - (order.length - 1) / 2) * pitch]));
  return { width, text, minText: area.minText ?? text * 0.85, lanes, nameLines: Math.ceil(nameWidth / pitch) };
}

const measure = ({ width, text }: DiagramLayout, content: string): number =>
  Math.min(width, (estimateTextWidth(content, text) + text * 0.1) * BOLD_WIDTH_FACTOR);

/** Draws bold text around `x`, but within the diagram. */
function drawText(layout: DiagramLayout, x: number, y: number, content: string, fill: string, halo: string): ImageShape {
  const w = measure(layout, content);
  const box = { x: Math.max(w / 2, Math.min(layout.width - w / 2, x)), y, w };
  return { ...fittedText(layout, box, content, layout.text, fill, { weight: 600 }), halo };
}

/** A request is solid and a reply is dashed. A node's reply to itself is a dot on its lane. */
export function drawArrow(
  scene: BoardScene,
  { lanes, text }: Pick<DiagramLayout, 'lanes' | 'text'>,
  message: StepMessage,
  y: number,
): ImageShape[] {
  const [from, to] = [lanes.get(message.from)!, lanes.get(message.to)!];
  const { colors, frame, t } = scene;
  const color = messageColor(scene, message);
  if (from === to) return [circleShape({ x: from, y }, text * 0.28, { fill: color })];
  const flight = message.fate === 'sent' ? frame.flights.find(({ id }) => id === message.id) : undefined;
  const progress = flight === undefined ? 1 : ARROW_SHARE.sent + (ARROW_SHARE.due - ARROW_SHARE.sent) * messageProgress(flight, t);
  const direction = Math.sign(to - from);
  const isLost = message.fate === 'lost';
  // A cross far from its receiver would seem to belong to another lane.
  const tip = isLost ? to - direction * Math.min(text, Math.abs(to - from) * (1 - ARROW_SHARE.lost)) : from + (to - from) * progress;
  const base = tip - direction * text * ARROWHEAD_LENGTH;
  const style = { stroke: color, width: text * 0.12, ...(message.isReply && { dash: [text * 0.4, text * 0.25] }) };
  return [
    ...(flight === undefined ? [] : [lineShape(tip, y, to, y, { ...style, opacity: 0.2 })]),
    lineShape(from, y, isLost ? tip : base, y, style),
    isLost
      ? pathShape(crossPath({ x: tip, y }, text * 0.28), { stroke: colors.bad, width: text * 0.16, round: true })
      : pathShape(`${toPath({ x: tip, y }, { x: base, y: y - text * 0.3 }, { x: base, y: y + text * 0.3 })}Z`, { fill: color }),
  ];
}

/** Joins an arrow at `y` to the earlier place where its message was sent. The tail is on the side of the lane that has no label. */
export function drawTail(
  scene: BoardScene,
  { lanes, text }: Pick<DiagramLayout, 'lanes' | 'text'>,
  message: StepMessage,
  sentY: number,
  y: number,
): ImageShape {
  const x = lanes.get(message.from)!;
  const bend = text * 0.45;
  const outerX = x - Math.sign(lanes.get(message.to)! - x) * bend;
  const path = toPath({ x, y: sentY }, { x: outerX, y: sentY + bend }, { x: outerX, y: y - bend }, { x, y });
  return pathShape(path, { stroke: mixColors(messageColor(scene, message), 0.6, scene.colors.surface), width: text * 0.09, round: true });
}

function drawRow(scene: BoardScene, layout: DiagramLayout, row: HistoryRow, bottom: number, hasLabel: boolean): ImageShape[] {
  const { colors: c, frame } = scene;
  const { lanes, text, width } = layout;
  if (row.kind === 'message') {
    const { message } = row;
    const y = bottom - text * ARROW_INSET;
    const arrow = drawArrow(scene, layout, message, y);
    if (!hasLabel) return arrow;
    // The label is at the proposer's end, which all arrows of its group share.
    const [near, far] = (message.isReply ? [message.to, message.from] : [message.from, message.to]).map((id) => lanes.get(id)!);
    const label = labelMessage(scene, message);
    const x = near! + (Math.sign(far! - near!) || Math.sign(width / 2 - near!)) * (measure(layout, label) / 2 + text * 0.6);
    return [drawText(layout, x, y - text * 0.8, label, messageColor(scene, message), c.surface), ...arrow];
  }
  const content = describeDiagramRow(scene, row);
  const isBad = row.kind === 'crash' || (row.kind === 'chosen' && row.value !== frame.chosenValues![0]?.value);
  const color = isBad ? c.bad : c.ok;
  const fill = mixColors(color, 0.12, c.surface);
  const w = row.kind === 'chosen' ? width : measure(layout, content) + text * 0.6;
  const x = row.kind === 'chosen' ? width / 2 : Math.max(w / 2, Math.min(width - w / 2, lanes.get(row.node)!));
  const box = { x, y: bottom - text * 0.8, w, h: text * 1.4 };
  return [boxShape(box, text * 0.4, { fill }), drawText(layout, x, box.y, content, color, fill)];
}

/** Draws as many of the latest rows as fit. With `isTrimmed`, the lanes end after the last row. */
export function drawOneValueDiagram(scene: BoardScene, area: BoardArea, isTrimmed = false): ShapesWithHeight {
  const { colors: c, frame } = scene;
  const layout = layOutDiagram(scene, area);
  const { text, lanes, nameLines, width } = layout;
  const rows = listDiagramRows(scene);
  const labels = rows.map((row) => (row.kind === 'message' ? labelMessage(scene, row.message) : null));
  const isRepeated = (i: number): boolean => labels[i] !== null && labels[i] === labels[i - 1];
  const heightOf = (hasLabel: boolean): number => text * ROW_HEIGHT[hasLabel ? 'labeled' : 'repeated'];
  const top = text * (NAME_HEIGHT * nameLines + 0.5);

  // The reserve holds the note about omitted rows, and the first row's label.
  let room = area.height - top - text * (NAME_HEIGHT + ROW_HEIGHT.labeled - ROW_HEIGHT.repeated);
  const fitsWhole =
    rows.reduce((sum, _, i) => sum + heightOf(!isRepeated(i)), top) <= area.height && frame.board?.history?.isComplete === true;
  let first = fitsWhole ? 0 : rows.length;
  for (; first > 0 && room >= heightOf(!isRepeated(first - 1)); first--) room -= heightOf(!isRepeated(first - 1));

  const isCut = first > 0 || frame.board?.history?.isComplete === false;
  const shapes = isCut ? [drawText(layout, width / 2, top + text * 0.6, 'earlier events not shown', c.ink3, c.surface)] : [];
  let bottom = top + (isCut ? text * NAME_HEIGHT : 0);
  const rowTops = new Map<number, number>();
  for (let i = first; i < rows.length; i++) {
    const hasLabel = i === first || !isRepeated(i);
    const [row, overtaking] = [rows[i]!, findOvertakingRow(rows, i)];
    rowTops.set(i, bottom);
    bottom += heightOf(hasLabel);
    if (row.kind === 'message' && overtaking >= 0)
      shapes.unshift(drawTail(scene, layout, row.message, rowTops.get(overtaking) ?? top, bottom - text * ARROW_INSET));
    shapes.push(...drawRow(scene, layout, row, bottom, hasLabel));
  }
  const height = isTrimmed ? bottom + text : area.height;
  const laneShapes = [...lanes].flatMap(([id, x], i) => [
    lineShape(x, top, x, height, { stroke: c.line, width: text * 0.12 }),
    drawText(layout, x, text * (0.95 + NAME_HEIGHT * (i % nameLines)), `n${id}`, c.ink, c.surface),
  ]);
  return { shapes: [...laneShapes, ...shapes], height };
}
