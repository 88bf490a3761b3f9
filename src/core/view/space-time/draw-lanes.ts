// Draws the lanes of the space-time diagram. A node's band has the color of the leader it follows, and is opaque while it leads. Lanes also
// show crashes, pauses, syncs and client operations.
import { isClient, type Address } from '../../../base/index.ts';
import { nodeColor } from '../drawing/colors.ts';
import {
  lineShape,
  makeGroupShape,
  pathShape,
  rectShape,
  segmentShapes,
  textShape,
  type ImageShape,
  type ShapeStyle,
} from '../drawing/shapes.ts';
import { estimateTextWidth, type TextBox } from '../drawing/text-width.ts';
import { circlePath, TIMELINE_MARKER_ICONS, type TimelineMarkerIconShape } from '../symbols.ts';
import { clusterIconY, isClusterMarker, SLOT_BOX_HEIGHT, slotBoxTop } from './labels.ts';
import { OPERATION_BAR_HALF_HEIGHT, type DiagramLane } from './layout.ts';
import type { DiagramEvent, DiagramOperation, DiagramDiskSync, NodeStateSpan } from './model.ts';
import { highlightOpacity, type SceneWithAxis } from './scene.ts';
import type { TimelineMarkerKind } from '../../sim/protocol/protocol-texts.ts';

const FOLLOWER_OPACITY = 0.34;
const PAUSED_OPACITY = 0.25;

/** Draws SVG path data with its origin at (x, y). The scale does not change the stroke's width. */
export const drawSymbol = (d: string, x: number, y: number, style: ShapeStyle, scale = 1): ImageShape =>
  makeGroupShape(x, y, [pathShape(d, { ...style, width: (style.width ?? 1) / scale })], { scale });

export const withOpacity = (shape: ImageShape, opacity: number): ImageShape =>
  opacity === 1 ? shape : makeGroupShape(0, 0, [shape], { opacity });

export function drawDiagramLanes(scene: SceneWithAxis): ImageShape[] {
  const { layout, data, axis } = scene;
  const isShown = (address: Address, from: number, to: number): boolean => layout.laneOf.has(address) && to >= axis.from && from <= axis.to;
  return [
    ...layout.lanes.flatMap((lane) => drawLaneBackground(scene, lane)),
    ...data.stretches.filter((s) => isShown(s.node, s.from, Infinity)).flatMap((s) => drawNodeSpan(scene, s)),
    ...data.syncs.filter((s) => isShown(s.node, s.writtenAt, s.endsAt)).flatMap((s) => drawSync(scene, s)),
    ...data.operations.filter((o) => isShown(o.client, o.from, o.to ?? data.to)).map((o) => drawOperation(scene, o)),
  ];
}

function drawLaneBackground({ layout: { gutterWidth, width }, colors, selection }: SceneWithAxis, lane: DiagramLane): ImageShape[] {
  if (lane.node === null) return [lineShape(gutterWidth, lane.y, width, lane.y, { stroke: colors.line })];
  if (lane.node !== selection.node) return [];
  return [rectShape(gutterWidth, lane.top, width - gutterWidth, lane.height, 0, { fill: nodeColor(colors, lane.node), opacity: 0.08 })];
}

function drawNodeSpan({ layout, colors, data, now, axis }: SceneWithAxis, s: NodeStateSpan): ImageShape[] {
  const { y } = layout.laneOf.get(s.node)!;
  // Extend the node's last known state to the current playback time.
  const to = s.to >= data.to ? Math.max(s.to, now) : s.to;
  const [left, right] = [Math.max(axis.x(s.from), layout.gutterWidth), Math.min(axis.x(to), layout.width)];
  if (right <= left) return [];
  if (s.status === 'crashed') return [lineShape(left, y, right, y, { stroke: colors.bad, width: 1.2, dash: [3, 4], opacity: 0.75 })];
  const h = layout.stateBarHalfHeight;
  const owner = s.role === 'follower' ? s.leader : s.node;
  const color = nodeColor(colors, owner);
  const opacity = s.status === 'paused' ? PAUSED_OPACITY : s.role === 'leader' ? 1 : FOLLOWER_OPACITY;
  const style = s.role === 'candidate' ? { fill: colors.surface, stroke: color, width: 1.3, dash: [3, 2.5] } : { fill: color, opacity };
  const band =
    owner === 0
      ? rectShape(left, y - h / 2, right - left, h, 0, { fill: colors.lineStrong, opacity: 0.4 })
      : rectShape(left, y - h, right - left, 2 * h, 0, style);
  if (s.status === 'damaged') return [band, lineShape(left, y, right, y, { stroke: colors.bad, width: 2, dash: [2, 3] })];
  const stripes: number[][] = [];
  if (s.status === 'paused') for (let x = left + 3; x < right - 1; x += 7) stripes.push([x, y - h, x, y + h]);
  return [band, ...segmentShapes(stripes, { stroke: colors.ink3, width: 1.6 })];
}

/** Draws a disk sync: outlined while pending, solid while running, crossed out if lost. */
function drawSync({ layout, colors, highlight, axis }: SceneWithAxis, s: DiagramDiskSync): ImageShape[] {
  const isHighlighted = [s.writtenBy, s.beganBy, s.endedBy].every((e) => e === null || highlight.events.has(e)) && s.endedBy !== null;
  const opacity = highlightOpacity(highlight, isHighlighted);
  const bandBottom = layout.laneOf.get(s.node)!.y + layout.stateBarHalfHeight;
  const [y, h] = [bandBottom + layout.unit * 0.24, layout.unit * 0.34];
  const [written, began, end] = [axis.x(s.writtenAt), axis.x(s.began ?? s.endsAt), axis.x(s.endsAt)];
  const tone = s.end === 'lost' ? colors.bad : colors.warn;
  const solid = { fill: tone, opacity: opacity * (s.end === 'under way' ? 0.55 : 0.85) };
  const diagonal = (y0: number, y1: number): number[] => [end - h, y0, end + h, y1];
  return [
    ...(began - written >= 1
      ? [rectShape(written, y, began - written, h, 0, { stroke: tone, dash: [2, 1.5], opacity: opacity * 0.9 })]
      : []),
    ...(s.began === null ? [] : [rectShape(began, y, Math.max(1, end - began), h, 0, solid)]),
    ...segmentShapes(s.end === 'lost' ? [diagonal(y - 1, y + h + 1), diagonal(y + h + 1, y - 1)] : [], {
      stroke: tone,
      width: 1.6,
      opacity,
    }),
    // Messages that waited for the disk sync are sent when it completes.
    ...(s.held > 0 && s.end === 'synced' ? [lineShape(end, y + h, end, bandBottom, { stroke: tone, width: 1.2, opacity })] : []),
  ];
}

function drawOperation(scene: SceneWithAxis, o: DiagramOperation): ImageShape {
  const { layout, colors, highlight, data, axis } = scene;
  const isHighlighted = isOperationHighlighted(scene, o);
  const [left, right] = [Math.max(axis.x(o.from), layout.gutterWidth - 4), axis.x(o.to ?? Math.max(data.to, scene.now))];
  const h = layout.unit * OPERATION_BAR_HALF_HEIGHT;
  return rectShape(left, layout.laneOf.get(o.client)!.y - h, Math.max(2, right - left), 2 * h, h, {
    fill: colors.cell,
    stroke: isHighlighted ? colors.ink : colors.lineStrong,
    width: isHighlighted ? 2 : 1,
    opacity: highlightOpacity(highlight, isHighlighted),
  });
}

/** Draws client operation labels. Where operations overlap on a lane, the first label shows a count of the others. */
export function drawOperationLabels(scene: SceneWithAxis): ImageShape[] {
  const { layout, colors, highlight, data, axis } = scene;
  const size = layout.unit;
  const icons = data.events.filter((e) => e.marks?.some(({ kind }) => isClusterMarker(layout, e, kind))).map((e) => axis.x(e.at));
  return layOutOperationLabels(scene).flatMap((label) => {
    const { operation, lane, left, right } = label;
    const text = operationText(label);
    const end = left + estimateTextWidth(text, size);
    if (end + 2 > right || (lane === layout.lanes[0] && icons.some((x) => x > left - size * 0.6 && x < end + size * 0.6))) return [];
    const opacity = highlightOpacity(highlight, isOperationHighlighted(scene, operation));
    return withOpacity(textShape(left, lane.y + size * 0.36, text, size, colors.ink2, { halo: colors.cell }), opacity);
  });
}

const isOperationHighlighted = ({ highlight, selection }: SceneWithAxis, { command, answeredBy }: DiagramOperation): boolean =>
  command === selection.command || (answeredBy !== null && highlight.events.has(answeredBy));

interface OperationLabel {
  readonly operation: DiagramOperation;
  readonly lane: DiagramLane;
  readonly left: number;
  readonly right: number;
  /** The number of further operations that start under this label. */
  more: number;
}

const operationText = ({ operation, more }: OperationLabel): string => (more === 0 ? operation.label : `${operation.label} +${more}`);

function layOutOperationLabels({ layout, data, now, axis }: SceneWithAxis): readonly OperationLabel[] {
  const size = layout.unit;
  const all: OperationLabel[] = [];
  const last = new Map<DiagramLane, OperationLabel>();
  for (const operation of data.operations.toSorted((a, b) => a.from - b.from)) {
    const lane = layout.laneOf.get(operation.client);
    const right = Math.min(axis.x(operation.to ?? Math.max(data.to, now)), layout.width);
    const left = Math.max(axis.x(operation.from), layout.gutterWidth) + size * 0.4;
    if (lane === undefined || right < layout.gutterWidth) continue;
    const before = last.get(lane);
    const end = before === undefined ? -Infinity : before.left + estimateTextWidth(operationText(before), size);
    if (before !== undefined && left < end + size * 0.6) {
      if (right > end) before.more++;
    } else if (right - left >= estimateTextWidth(operation.label, size) + 2) {
      const label = { operation, lane, left, right, more: 0 };
      all.push(label);
      last.set(lane, label);
    }
  }
  return all;
}

/** Draws the icons of the events from time `from` through time `to`. */
export const drawEventIcons = (scene: SceneWithAxis, from: number, to: number): ImageShape[] =>
  scene.data.events
    .filter((e) => e.at >= from && e.at <= to)
    .flatMap((e) => [...drawEventOnLane(scene, e), ...(e.marks ?? []).flatMap(({ kind }) => drawMarker(scene, e, kind))]);

function drawEventOnLane(scene: SceneWithAxis, e: DiagramEvent): ImageShape[] {
  const { highlight, layout, colors, selection, axis } = scene;
  const lane = layout.laneOf.get(e.actor);
  if (lane === undefined) return [];
  const [x, top] = [axis.x(e.at), slotBoxTop(layout, lane)];
  const shapes: ImageShape[] = [];
  if (e.learned !== undefined) {
    // If there is room, a label with the slot numbers covers this narrow box.
    const box = { left: x - layout.unit * 0.15, right: x + layout.unit * 0.15, top, bottom: top + layout.unit * SLOT_BOX_HEIGHT };
    shapes.push(...drawSlotBox(scene, e, box, highlightOpacity(highlight, hasHighlightedSlots(scene, e))));
  }
  // The selected event and its causes are circled.
  if (highlight.events.has(e.event)) {
    const [r, fill, width] = e.event === selection.event ? [0.52, colors.surface, 2.4] : [0.26, colors.ink, 1];
    shapes.push(drawSymbol(circlePath(layout.unit * r), x, lane.y, { fill, stroke: colors.ink, width }));
  }
  if (e.becomes === 'candidate' && e.ballot !== undefined)
    shapes.push(...drawIcon(scene, e, lane.y, { ...TIMELINE_MARKER_ICONS.election, filled: false }, nodeColor(colors, e.ballot.node)));
  return shapes;
}

export const hasHighlightedSlots = ({ highlight, selection }: SceneWithAxis, { event, learned = [] }: DiagramEvent): boolean =>
  highlight.events.has(event) || learned.some(({ slot }) => slot === selection.slot);

/** Highlights the lane segments between two causally related events on the same node or client. */
export function drawCausalLaneSegments({ highlight, layout, colors, axis }: SceneWithAxis): ImageShape[] {
  const segments = highlight.waits.flatMap(({ from, to }) => {
    const lane = layout.laneOf.get(from.actor);
    return lane === undefined ? [] : [[axis.x(from.at), lane.y, axis.x(to.at), lane.y]];
  });
  return segmentShapes(segments, { stroke: colors.ink, width: Math.max(2, layout.unit * 0.2) });
}

/** Draws a log cell for the slots that a node learned: tinted if they are chosen, solid if they are applied. */
export function drawSlotBox({ colors }: SceneWithAxis, { learned = [] }: DiagramEvent, box: TextBox, opacity: number): ImageShape[] {
  const { left, right, top, bottom } = box;
  const owner = learned.find(({ ballot }) => ballot !== null)?.ballot ?? null;
  const color = owner === null ? colors.ink3 : nodeColor(colors, owner.node);
  const tint = { fill: color, stroke: color, width: 1.2, opacity: opacity * (learned.some(({ applied }) => applied) ? 1 : 0.3) };
  return [{ fill: colors.surface }, tint].map((style) => rectShape(left, top, right - left, bottom - top, 2, style));
}

function drawMarker(scene: SceneWithAxis, e: DiagramEvent, kind: TimelineMarkerKind): ImageShape[] {
  const { colors, layout, highlight, scrollTopPx, axis } = scene;
  if (kind === 'lost') return []; // A lost message needs no icon, because its line already shows the loss.
  const icon = TIMELINE_MARKER_ICONS[kind];
  const actorColor = e.actor === 0 || isClient(e.actor) ? colors.ink2 : nodeColor(colors, e.actor);
  const color = icon.color === null ? actorColor : { bad: colors.bad, 'ink-2': colors.ink2 }[icon.color];
  const lane = layout.laneOf.get(e.actor);
  const onLane = lane === undefined || isClient(e.actor) ? [] : drawIcon(scene, e, lane.y, icon, color);
  if (!isClusterMarker(layout, e, kind)) return onLane;
  const [x, opacity] = [axis.x(e.at), highlightOpacity(highlight, highlight.events.has(e.event)) * 0.8];
  const line = lineShape(x, layout.axisHeight + scrollTopPx, x, layout.height, { stroke: color, width: 1.2, dash: [5, 4], opacity });
  return [line, ...onLane, ...drawIcon(scene, e, clusterIconY(layout) + scrollTopPx, icon, color)];
}

/** Draws an event's icon on a background disc that masks the lines below it. */
function drawIcon(scene: SceneWithAxis, e: DiagramEvent, y: number, { d, filled }: TimelineMarkerIconShape, color: string): ImageShape[] {
  const { layout, colors, highlight, axis } = scene;
  const [x, scale] = [axis.x(e.at), (layout.unit * 1.12) / 14];
  const opacity = highlightOpacity(highlight, highlight.events.has(e.event));
  return [
    drawSymbol(circlePath(layout.unit * 0.66), x, y, { fill: colors.surface, opacity: Math.min(1, opacity * 1.6) }),
    drawSymbol(d, x - 7 * scale, y - 7 * scale, { ...(filled && { fill: color }), stroke: color, width: filled ? 1 : 2.2, opacity }, scale),
  ];
}
