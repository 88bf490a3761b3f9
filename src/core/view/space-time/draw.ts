// Draws the space-time diagram, back to front: lanes, messages, an overlay that dims the future, past events, labels, axis and lane names.
import { groupBy } from '../../../base/index.ts';
import { nodeColor, ballotColor } from '../drawing/colors.ts';
import {
  vectorLength,
  lineShape,
  makeGroupShape,
  rectShape,
  segmentShapes,
  textShape,
  type Point,
  type ImageShape,
  type TextShape,
} from '../drawing/shapes.ts';
import { boxesOverlap, estimateTextWidth, type TextBox } from '../drawing/text-width.ts';
import { messageShapePath, TIMELINE_MARKER_ICONS } from '../symbols.ts';
import { formatTick, computeTimeTicks, type TimeAxisTicks } from '../ticks.ts';
import {
  drawCausalLaneSegments,
  drawDiagramLanes,
  drawEventIcons,
  drawOperationLabels,
  drawSlotBox,
  drawSymbol,
  hasHighlightedSlots,
  withOpacity,
} from './draw-lanes.ts';
import { MAX_LABELED_FLIGHTS, type DiagramLabel } from './labels.ts';
import { visibleTimeRange, messageSegmentOf, type DiagramLane, type MessageSegment } from './layout.ts';
import { isMessageLost, type DiagramMessage } from './model.ts';
import { highlightOpacity, makeTimeAxis, type DiagramScene, type SceneWithAxis } from './scene.ts';

/** The room between a label and the playhead, in multiples of the font size. */
const PLAYHEAD_GAP = 0.4;

/** Spacing of axis ticks, as a multiple of the small font size. */
const TICK_SPACING = 7.5;
const FUTURE_OVERLAY_OPACITY = 0.62;

export function drawSpaceTimeDiagram(diagram: DiagramScene): ImageShape[] {
  const scene = { ...diagram, axis: makeTimeAxis(diagram) };
  const { layout, view, colors, now, scrollTopPx, axis } = scene;
  const { gutterWidth, width, height } = layout;
  const { from, to } = visibleTimeRange(layout, view);
  const ticks = computeTimeTicks(from, to, ((TICK_SPACING * layout.unit) / view.scale) * 1000);
  const tickLines = ticks.at.map((t) => [axis.x(t), layout.axisHeight, axis.x(t), height]);
  const flights = findVisibleFlights(scene);
  const shapes = [
    ...segmentShapes(tickLines, { stroke: colors.lineSoft }),
    ...drawDiagramLanes(scene),
    ...drawFlightLines(scene, flights),
    ...drawFlightIcons(scene, flights, false),
    ...drawCausalLaneSegments(scene),
    ...drawEventIcons(scene, Math.floor(now) + 1, axis.to),
    ...drawFutureOverlay(scene),
    // Draw past events after the overlay so that those on the playhead are not half dimmed.
    ...drawFlightIcons(scene, flights, true),
    ...drawOperationLabels(scene),
    ...drawEventIcons(scene, axis.from, Math.min(axis.to, now)),
    ...findVisibleLabels(scene).flatMap((label) => drawLabel(scene, label)),
    ...drawTruncatedAreas(scene),
    ...drawAxis(scene, ticks),
    ...drawPlayhead(scene),
  ];
  return [
    makeGroupShape(0, 0, shapes, { clip: { x: gutterWidth, y: 0, w: width - gutterWidth, h: height } }),
    rectShape(0, scrollTopPx, gutterWidth, height, 0, { fill: colors.surface }),
    lineShape(gutterWidth, scrollTopPx + layout.axisHeight, gutterWidth, height, { stroke: colors.line }),
    ...layout.lanes.flatMap((lane) => drawLaneName(scene, lane)),
  ];
}

function drawFutureOverlay({ layout: { gutterWidth, width, height, axisHeight: top }, colors, now, axis }: SceneWithAxis): ImageShape[] {
  const x = Math.max(axis.x(now), gutterWidth);
  if (x >= width) return [];
  const overlay = rectShape(x, top, width - x, height - top, 0, { fill: colors.surface, opacity: FUTURE_OVERLAY_OPACITY });
  return x > gutterWidth ? [overlay, lineShape(x, top, x, height, { stroke: colors.ink, width: 1.6 })] : [overlay];
}

/** Shades the time ranges whose data was dropped because the diagram had too many messages. */
function drawTruncatedAreas({ layout, colors, data, axis }: SceneWithAxis): ImageShape[] {
  const shade = (left: number, right: number): ImageShape[] =>
    right - left > 1
      ? [rectShape(left, layout.axisHeight, right - left, layout.height - layout.axisHeight, 0, { fill: colors.sunken })]
      : [];
  const { earlier, later } = data.leftOut;
  return [...(earlier ? shade(layout.gutterWidth, axis.x(data.from)) : []), ...(later ? shade(axis.x(data.to), layout.width) : [])];
}

function drawAxis({ layout, colors, scrollTopPx, axis }: SceneWithAxis, { at, every }: TimeAxisTicks): ImageShape[] {
  const { unit: size, gutterWidth, width } = layout;
  const bottom = scrollTopPx + layout.axisHeight;
  const shapes: ImageShape[] = [
    rectShape(gutterWidth, scrollTopPx, width - gutterWidth, layout.axisHeight, 0, { fill: colors.surface }),
    lineShape(gutterWidth, bottom, width, bottom, { stroke: colors.line }),
  ];
  let used = -Infinity;
  for (const t of at) {
    const [x, label] = [axis.x(t), formatTick(t, every)];
    shapes.push(lineShape(x, bottom - 4, x, bottom, { stroke: colors.lineStrong }));
    const end = x + 3 + estimateTextWidth(label, size);
    if (x < used || end > width) continue;
    shapes.push(textShape(x + 3, bottom - size * 0.5, label, size, colors.ink3));
    used = end;
  }
  return shapes;
}

function drawPlayhead({ layout, colors, now, scrollTopPx, axis }: SceneWithAxis): ImageShape[] {
  const [x, y, k] = [axis.x(now), scrollTopPx + layout.axisHeight, layout.unit * 0.36];
  if (x < layout.gutterWidth - 8 || x > layout.width + 8) return [];
  return [
    lineShape(x, y - k, x, y, { stroke: colors.ink, width: 1.6 }),
    drawSymbol(`M${-k} ${-1.6 * k}H${k}V${-0.4 * k}L0 ${k}L${-k} ${-0.4 * k}Z`, x, y - k * 0.6, { fill: colors.ink }),
  ];
}

/** A leader's ballot is below its name, if the lane has room for it. */
function drawLaneName({ layout, colors, selection, scrollTopPx, data, now }: DiagramScene, lane: DiagramLane): ImageShape[] {
  const { unit } = layout;
  const [size, right] = [unit * 1.05, layout.gutterWidth - unit * 0.55];
  if (lane.y < scrollTopPx + layout.axisHeight - size) return [];
  if (lane.node === null) return [textShape(right, lane.y + size * 0.36, lane.name, unit, colors.ink2, { anchor: 'end' })];
  const span = data.stretches.findLast((s) => s.node === lane.node && s.from <= now);
  const ballot = lane.height >= unit * 2.3 && span?.role === 'leader' && span.status !== 'crashed' ? span.ballot : null;
  const [color, weight] = [nodeColor(colors, lane.node), lane.node === selection.node ? 700 : 600] as const;
  const name = textShape(right, lane.y + size * (ballot === null ? 0.36 : -0.06), lane.name, size, color, { weight, anchor: 'end' });
  if (ballot === null) return [name];
  const ballotRight = Math.max(right, estimateTextWidth(ballot.text, unit) + 0.1);
  return [name, textShape(ballotRight, lane.y + unit * 1.06, ballot.text, unit, color, { anchor: 'end' })];
}

/** With more visible messages than this, icons are hidden. */
const MAX_FLIGHTS_WITH_ICONS = 420;
const HEARTBEAT_OPACITY = 0.45;

interface VisibleFlight {
  readonly flight: DiagramMessage;
  /** The message's line, up to its arrival or loss. */
  readonly segment: MessageSegment;
  readonly isHighlighted: boolean;
  readonly opacity: number;
}

function findVisibleFlights({ data, layout, view, showsHeartbeats, highlight, axis }: SceneWithAxis): VisibleFlight[] {
  return data.flights.flatMap((flight) => {
    const isHighlighted = highlight.flights.has(flight.id);
    const isFaint = flight.shape === 'heartbeat' && !isHighlighted;
    if (flight.endsAt < axis.from || flight.sentAt > axis.to || (isFaint && !showsHeartbeats)) return [];
    const segment = messageSegmentOf(layout, view, flight);
    const opacity = highlightOpacity(highlight, isHighlighted) * (isFaint ? HEARTBEAT_OPACITY : 1);
    return segment === null ? [] : { flight, segment, isHighlighted, opacity };
  });
}

/** Lines are batched by style because a diagram has up to 1,500. Highlighted lines are drawn last, on top. */
function drawFlightLines({ colors, layout }: DiagramScene, flights: readonly VisibleFlight[]): ImageShape[] {
  const styleKeyOf = ({ flight: f, isHighlighted }: VisibleFlight): string =>
    `${f.ballot?.node ?? 0} ${f.answer} ${f.shape === 'heartbeat'} ${isHighlighted} ${f.shape === 'client'}`;
  const batches = [...groupBy(flights, styleKeyOf).values()].sort(([a], [b]) => Number(a!.isHighlighted) - Number(b!.isHighlighted));
  return batches.flatMap((batch) => {
    const { flight, isHighlighted, opacity } = batch[0]!;
    const isHeartbeat = flight.shape === 'heartbeat';
    const width = Math.max(1, layout.unit * 0.1) * (isHighlighted ? 2.2 : isHeartbeat ? 0.8 : 1.15);
    const dash = flight.answer ? {} : { dash: isHeartbeat ? [1.5, 3] : [4, 3] };
    const segments = batch.map(({ segment: { x0, y0, x1, y1 } }) => [x0, y0, x1, y1]);
    return segmentShapes(segments, { stroke: ballotColor(colors, flight.ballot), width, opacity, ...dash });
  });
}

/** Draws message icons: for messages sent by the current playback time if `sent` is true, otherwise for later messages. */
function drawFlightIcons(scene: SceneWithAxis, flights: readonly VisibleFlight[], sent: boolean): ImageShape[] {
  const { colors, layout, highlight, now } = scene;
  const count = flights.filter(({ flight }) => flight.shape !== 'heartbeat').length;
  const r = layout.unit * (count <= MAX_LABELED_FLIGHTS ? 0.4 : 0.27);
  const scale = (layout.unit * 0.95) / 14;
  return flights.flatMap(({ flight: f, segment, isHighlighted, opacity }) => {
    if (f.sentAt <= now !== sent) return [];
    if (isMessageLost(f)) {
      const style = { fill: colors.bad, opacity: highlightOpacity(highlight, isHighlighted) };
      return drawSymbol(TIMELINE_MARKER_ICONS.lost.d, segment.x1 - 7 * scale, segment.y1 - 7 * scale, style, scale);
    }
    if (!isHighlighted && count > MAX_FLIGHTS_WITH_ICONS) return [];
    const [{ x, y }, color] = [iconPosition(scene, f, segment, r), ballotColor(colors, f.ballot)];
    const style = { fill: f.answer ? color : colors.surface, stroke: color, width: isHighlighted ? 2 : 1.4, opacity };
    return drawSymbol(messageShapePath(f.shape, isHighlighted ? r * 1.25 : r), x, y, style);
  });
}

/** Returns the position of a message's icon: its current position while in flight, and otherwise just short of its destination. */
function iconPosition({ now, axis }: SceneWithAxis, f: DiagramMessage, segment: MessageSegment, r: number): Point {
  const [dx, dy] = [segment.x1 - segment.x0, segment.y1 - segment.y0];
  const length = vectorLength(dx, dy);
  const before = length === 0 ? 0 : Math.min(0.5, (r * 1.1) / length);
  const end = { x: segment.x1 - dx * before, y: segment.y1 - dy * before };
  if (now < f.sentAt || now >= f.endsAt) return end;
  const share = (axis.x(now) - segment.x0) / Math.max(0.001, dx);
  return share >= 1 - before ? end : { x: segment.x0 + dx * share, y: segment.y0 + dy * share };
}

/** Returns the labels to draw, with their boxes in the coordinates of the viewport. */
function findVisibleLabels({ labels, layout, highlight, showsHeartbeats, data, now, axis }: SceneWithAxis): DiagramLabel[] {
  const isCrowded =
    data.flights.filter((f) => f.shape !== 'heartbeat' && f.endsAt >= axis.from && f.sentAt <= axis.to).length > MAX_LABELED_FLIGHTS;
  const isShown = (label: DiagramLabel): boolean => {
    if (label.kind !== 'message') return label.kind !== 'held' || !(highlight.any || isCrowded);
    if (highlight.any) return highlight.flights.has(label.flight.id);
    return (label.isKey || !isCrowded) && (showsHeartbeats || label.flight.shape !== 'heartbeat');
  };
  const [origin, playhead, gap] = [axis.x(0), axis.x(now), layout.unit * PLAYHEAD_GAP];
  const inView = labels
    .filter((label) => origin + label.box.right > layout.gutterWidth && origin + label.box.left < layout.width && isShown(label))
    .map((label) => ({ ...label, box: shiftBox(label.box, origin) }));
  const crossesPlayhead = ({ kind, box }: DiagramLabel): boolean =>
    kind === 'message' && box.left < playhead + gap && box.right > playhead - gap;
  const visible = inView.filter((label) => !crossesPlayhead(label));
  // A label that crosses the playhead moves to the side on which its center lies, and is hidden if it has no room there.
  for (const label of inView.filter(crossesPlayhead)) {
    const { left, right } = label.box;
    const box = shiftBox(label.box, left + right < 2 * playhead ? playhead - gap - right : playhead + gap - left);
    if (!visible.some((other) => boxesOverlap(box, other.box, 2))) visible.push({ ...label, box });
  }
  return visible;
}

const shiftBox = (box: TextBox, dx: number): TextBox => ({ ...box, left: box.left + dx, right: box.right + dx });

function drawLabel(scene: SceneWithAxis, label: DiagramLabel): ImageShape[] {
  const { colors, highlight, layout, now } = scene;
  const { left, right, top, bottom } = label.box;
  const [x, y, halo] = [(left + right) / 2, (top + bottom) / 2 + layout.unit * 0.3, colors.surface];
  const text = (fill: string, style: Partial<TextShape>, opacity = 1): ImageShape =>
    withOpacity(textShape(x, y, label.text, layout.unit, fill, { anchor: 'middle', ...style }), opacity);
  const isFuture = label.at > now;
  const opacityOf = (isHighlighted: boolean): number =>
    highlightOpacity(highlight, isHighlighted) * (isFuture ? 1 - FUTURE_OVERLAY_OPACITY : 1);
  switch (label.kind) {
    case 'message': {
      // A future message has a muted color, because dimming would make its label unreadable.
      const fill = isFuture ? colors.ink3 : ballotColor(colors, label.flight.ballot);
      return [text(fill, { weight: highlight.flights.has(label.flight.id) ? 600 : 500, halo })];
    }
    case 'election':
      return [text(ballotColor(colors, label.event.ballot!), { weight: 600, halo }, opacityOf(highlight.events.has(label.event.event)))];
    case 'ballot':
      return [text(nodeColor(colors, label.node), { weight: 600, halo }, opacityOf(true) * (highlight.any ? 0.6 : 1))];
    case 'held':
      return [text(colors.ink3, { halo }, opacityOf(true))];
    case 'slots': {
      const opacity = opacityOf(hasHighlightedSlots(scene, label.event));
      const fill = label.event.learned!.some(({ applied }) => applied) ? colors.onNode : colors.ink;
      return [...drawSlotBox(scene, label.event, label.box, opacity), text(fill, { weight: 600 }, opacity)];
    }
  }
}
