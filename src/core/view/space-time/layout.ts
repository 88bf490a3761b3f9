// Layout and viewport of the space-time diagram: time runs left to right, with one lane per node and the clients on top. Pure pixel
// arithmetic shared by drawing, hit testing and export.
import { estimateTextWidth } from '../drawing/text-width.ts';
import { formatAddress, type Address, type Micros, type NodeId } from '../../../base/index.ts';
import { initialSpanMicros, RECENTER_POSITION, type Delays } from './initial-range.ts';
import type { DiagramMessage, SpaceTimeData } from './model.ts';

/** Zoom and pan. `scale` is in pixels per millisecond; `x` is the offset of time 0 from the lane name column, in pixels. */
export interface DiagramViewport {
  readonly scale: number;
  readonly x: number;
}

export interface DiagramLane {
  readonly name: string;
  /** Null for a client lane. */
  readonly node: NodeId | null;
  readonly top: number;
  readonly height: number;
  /** Vertical center of the lane's colored bar, where message lines start and end. */
  readonly y: number;
}

export interface DiagramLayout {
  readonly width: number;
  readonly height: number;
  /** The small font size in pixels. Other diagram dimensions are multiples of it. */
  readonly unit: number;
  /** Width of the column of lane names. */
  readonly gutterWidth: number;
  /** Height of the time axis above the lanes. */
  readonly axisHeight: number;
  readonly lanes: readonly DiagramLane[];
  readonly laneOf: ReadonlyMap<Address, DiagramLane>;
  /** Half the height of the colored bar that shows a node's state in the space-time diagram. */
  readonly stateBarHalfHeight: number;
}

/** Diagram dimensions, as multiples of the small font size. */
const GUTTER = 3.6;
const LONG_GUTTER = 4.7;
/** A node's name is bold, and larger than the small font. */
const NODE_NAME_WIDTH_FACTOR = 1.3;
const AXIS = 1.9;
const MIN_LANE_HEIGHT = 1.7;
const MIN_CLIENT_LANE_HEIGHT = 1.5;
const MAX_LANE_HEIGHT = 7.5;

/** Sizes the lanes to fill `height`. If they do not fit, the diagram is taller and scrolls. If `unfolded`, each client has its own lane. */
export function layoutDiagram(
  { nodes, clients }: Pick<SpaceTimeData, 'nodes' | 'clients'>,
  { width, height, unit, unfolded }: Pick<DiagramLayout, 'width' | 'height' | 'unit'> & { readonly unfolded: boolean },
): DiagramLayout {
  const rows = rowsOf(nodes, clients, unfolded);
  const axisHeight = AXIS * unit;
  const parts = rows.reduce((sum, r) => sum + weightOf(r.node), 0);
  const evenHeight = (height - axisHeight) / Math.max(1, parts);
  // Client lanes stop shrinking first, so in a short panel the node lanes share the height that is left.
  const heightLeftPerNode =
    (height - axisHeight - (rows.length - nodes.length) * MIN_CLIENT_LANE_HEIGHT * unit) / Math.max(1, nodes.length);
  const nodeLaneHeight = Math.max(MIN_LANE_HEIGHT * unit, Math.min(evenHeight, heightLeftPerNode, MAX_LANE_HEIGHT * unit));
  let top = axisHeight;
  const lanes = rows.map(({ name, node }) => {
    const laneHeight = node === null ? Math.max(MIN_CLIENT_LANE_HEIGHT * unit, nodeLaneHeight * CLIENT_WEIGHT) : nodeLaneHeight;
    const lane: DiagramLane = { name, node, top, height: laneHeight, y: top + laneHeight * (node === null ? 0.5 : 0.48) };
    top += laneHeight;
    return lane;
  });
  const laneOf = new Map<Address, DiagramLane>(rows.flatMap((r, i) => r.actors.map((a) => [a, lanes[i]!] as const)));
  const nameWidths = rows.flatMap((r) => (r.node === null ? [] : estimateTextWidth(r.name, NODE_NAME_WIDTH_FACTOR) + 0.7));
  const gutterWidth = Math.max(rows.some((r) => r.name.length > 3) ? LONG_GUTTER : GUTTER, ...nameWidths) * unit;
  return { width, height: Math.max(height, top), unit, gutterWidth, axisHeight, lanes, laneOf, stateBarHalfHeight: unit * 0.3 };
}

/** Half the height of an operation's bar on a client lane, relative to the small font size. The bar contains its label. */
export const OPERATION_BAR_HALF_HEIGHT = 0.62;

const CLIENT_WEIGHT = 0.6;
const weightOf = (node: NodeId | null): number => (node === null ? CLIENT_WEIGHT : 1);

type Row = Pick<DiagramLane, 'name' | 'node'> & { readonly actors: readonly Address[] };

function rowsOf(nodes: readonly NodeId[], clients: readonly Address[], unfolded: boolean): Row[] {
  const nodeRows: Row[] = nodes.map((n) => ({ name: formatAddress(n), node: n, actors: [n] }));
  if (clients.length === 0) return nodeRows;
  if (unfolded) return [...clients.map((c) => ({ name: formatAddress(c), node: null, actors: [c] })), ...nodeRows];
  return [{ name: clients.length === 1 ? formatAddress(clients[0]!) : 'clients', node: null, actors: clients }, ...nodeRows];
}

export const timeToX = (layout: Pick<DiagramLayout, 'gutterWidth'>, view: DiagramViewport, at: Micros): number =>
  layout.gutterWidth + view.x + (at / 1000) * view.scale;

export const xToTime = (layout: Pick<DiagramLayout, 'gutterWidth'>, view: DiagramViewport, x: number): Micros =>
  ((x - layout.gutterWidth - view.x) / view.scale) * 1000;

export const visibleTimeRange = (layout: DiagramLayout, view: DiagramViewport): { readonly from: Micros; readonly to: Micros } => ({
  from: xToTime(layout, view, layout.gutterWidth),
  to: xToTime(layout, view, layout.width),
});

/** A message's line from the sender's lane to the receiver's lane, or to the point where it is lost. */
export type MessageSegment = Readonly<Record<'x0' | 'y0' | 'x1' | 'y1', number>>;

export function messageSegmentOf(layout: DiagramLayout, view: DiagramViewport, f: DiagramMessage): MessageSegment | null {
  const from = layout.laneOf.get(f.from);
  const to = layout.laneOf.get(f.to);
  if (from === undefined || to === undefined) return null;
  const share = Math.min(1, (f.endsAt - f.sentAt) / Math.max(1, f.arrivesAt - f.sentAt));
  const leave = from.y + bandOffset(layout, from, to.y > from.y);
  const arrive = to.y - bandOffset(layout, to, to.y > from.y);
  return { x0: timeToX(layout, view, f.sentAt), y0: leave, x1: timeToX(layout, view, f.endsAt), y1: leave + (arrive - leave) * share };
}

/** Returns the signed vertical offset from the center of a diagram row to the edge of its colored bar. */
const bandOffset = ({ stateBarHalfHeight, unit }: DiagramLayout, lane: DiagramLane, down: boolean): number =>
  (lane.node === null ? unit * OPERATION_BAR_HALF_HEIGHT : stateBarHalfHeight) * (down ? 1 : -1);

/** Zoom limits in pixels per millisecond. */
export const MIN_DIAGRAM_SCALE = 0.02;
export const MAX_DIAGRAM_SCALE = 4000;

/** Playhead positions as fractions of the width: during playback, after scrolling a page, and the edge margins. */
const PLAYING_POSITION = 0.72;
const PAGE_TURN_POSITION = 0.15;
const EDGE = 0.04;
const FAR_EDGE = 0.92;
/** Fraction of the viewport that may extend before the start or after the end of the run. */
const OVERSCROLL_FRACTION = 0.3;
/** If playback crosses the viewport in less wall-clock time than this, smooth scrolling is too fast to read. */
const MIN_FOLLOW_MS = 1500;

/** Returns the initial scale, which fits a few round trips so that a whole command is visible. */
export const initialDiagramScale = (config: Delays, width: number): number =>
  clampDiagramScale(width / Math.max(0.1, initialSpanMicros(config) / 1000));

export const clampDiagramScale = (scale: number): number => Math.max(MIN_DIAGRAM_SCALE, Math.min(MAX_DIAGRAM_SCALE, scale));

/** Whether playback is too fast for smooth scrolling, in which case the diagram advances one range at a time. */
export function isTooFastToAutoScroll(layout: DiagramLayout, view: DiagramViewport, speed: number): boolean {
  const { from, to } = visibleTimeRange(layout, view);
  return (to - from) / 1000 / speed < MIN_FOLLOW_MS;
}

const at = (layout: DiagramLayout, view: DiagramViewport, t: Micros, share: number): DiagramViewport => ({
  ...view,
  x: (layout.width - layout.gutterWidth) * share - (t / 1000) * view.scale,
});

/** Pans the view to keep the playhead visible. If `paged`, the view jumps a page at a time instead of scrolling smoothly. */
export function followPlayhead(layout: DiagramLayout, view: DiagramViewport, t: Micros, playing: boolean, paged: boolean): DiagramViewport {
  const share = (timeToX(layout, view, t) - layout.gutterWidth) / Math.max(1, layout.width - layout.gutterWidth);
  if (share < EDGE) return at(layout, view, t, RECENTER_POSITION);
  if (!playing) return share > FAR_EDGE ? at(layout, view, t, RECENTER_POSITION) : view;
  if (paged) return share > FAR_EDGE ? at(layout, view, t, PAGE_TURN_POSITION) : view;
  return share > PLAYING_POSITION ? at(layout, view, t, share > 1.2 ? RECENTER_POSITION : PLAYING_POSITION) : view;
}

/** Pans so that `end` is near the right edge. Used when playback is too fast to follow. */
export const panToRangeEnd = (layout: DiagramLayout, view: DiagramViewport, end: Micros): DiagramViewport =>
  at(layout, view, end, FAR_EDGE);

/** Limits panning to slightly before the start and slightly after the end of the run. */
export function clampViewportToRun(layout: DiagramLayout, view: DiagramViewport, end: Micros): DiagramViewport {
  const { from, to } = visibleTimeRange(layout, view);
  const room = (to - from) * OVERSCROLL_FRACTION;
  if (from < -room) return { ...view, x: view.x - ((-room - from) / 1000) * view.scale };
  const last = Math.max(0, end - (to - from) * (1 - OVERSCROLL_FRACTION));
  return from > last + room && from > end - room
    ? { ...view, x: view.x + ((from - Math.max(last, end - room)) / 1000) * view.scale }
    : view;
}

/** Zooms by `factor` around the pixel position `anchorX`. */
export function zoomViewport(layout: DiagramLayout, view: DiagramViewport, factor: number, anchorX: number): DiagramViewport {
  const scale = clampDiagramScale(view.scale * factor);
  return { scale, x: anchorX - layout.gutterWidth - (xToTime(layout, view, anchorX) / 1000) * scale };
}

/** Centers time `t` if it is outside the view. */
export function panTimeIntoView(layout: DiagramLayout, view: DiagramViewport, t: Micros): DiagramViewport {
  const share = (timeToX(layout, view, t) - layout.gutterWidth) / Math.max(1, layout.width - layout.gutterWidth);
  return share < EDGE || share > 1 - EDGE ? at(layout, view, t, 0.5) : view;
}
