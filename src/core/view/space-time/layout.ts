// Layout and viewport of the space-time diagram: time runs left to right, with one lane per node and the clients on top. Pure pixel
// arithmetic shared by drawing, hit testing and export.
import { nameOf, type Address, type Micros, type NodeId } from '../../../base/units.ts';
import type { Config } from '../../sim/config.ts';
import { longestDelay, type Geography } from '../../sim/regions.ts';
import type { PastFlight, SpaceTime } from './model.ts';

/** Zoom and pan. `scale` is in pixels per millisecond; `x` is the position of time 0 in pixels right of the gutter. */
export interface DiagramView {
  readonly scale: number;
  readonly x: number;
}

export interface Lane {
  readonly name: string;
  /** Null for a client lane. */
  readonly node: NodeId | null;
  readonly top: number;
  readonly height: number;
  /** Center of the lane's band, where messages start and end. */
  readonly y: number;
}

export interface DiagramLayout {
  readonly width: number;
  readonly height: number;
  /** Height of small text. */
  readonly unit: number;
  /** Width of the column of lane names. */
  readonly gutter: number;
  /** Height of the axis above the lanes. */
  readonly axis: number;
  readonly lanes: readonly Lane[];
  readonly laneOf: ReadonlyMap<Address, Lane>;
  /** Half the height of a node's band. */
  readonly band: number;
}

export interface LayoutOptions {
  readonly width: number;
  readonly height: number;
  readonly unit: number;
  /** Whether each client has its own lane. */
  readonly unfolded: boolean;
}

/** Sizes in small-text heights. */
const GUTTER = 3.6;
const LONG_GUTTER = 4.7;
const AXIS = 1.9;
const LEAST_LANE = 2.45;
const LEAST_CLIENT = 1.7;
const MOST_LANE = 7.5;

/** Sizes the lanes to fill `height`. If they do not fit, the diagram is taller and scrolls. */
export function layoutDiagram(
  { nodes, clients }: Pick<SpaceTime, 'nodes' | 'clients'>,
  { width, height, unit, unfolded }: LayoutOptions,
): DiagramLayout {
  const rows = rowsOf(nodes, clients, unfolded);
  const axis = AXIS * unit;
  const parts = rows.reduce((sum, r) => sum + weightOf(r.node), 0);
  const fair = (height - axis) / Math.max(1, parts);
  const each = Math.max(LEAST_LANE * unit, Math.min(fair, MOST_LANE * unit));
  let top = axis;
  const lanes = rows.map(({ name, node }) => {
    const high = node === null ? Math.max(LEAST_CLIENT * unit, each * CLIENT_WEIGHT) : each;
    const lane: Lane = { name, node, top, height: high, y: top + high * (node === null ? 0.5 : 0.48) };
    top += high;
    return lane;
  });
  const laneOf = new Map<Address, Lane>(rows.flatMap((r, i) => r.actors.map((a) => [a, lanes[i]!] as const)));
  const gutter = (rows.some((r) => r.name.length > 3) ? LONG_GUTTER : GUTTER) * unit;
  return { width, height: Math.max(height, top), unit, gutter, axis, lanes, laneOf, band: unit * 0.3 };
}

/** Half the height of an operation's bar on a client lane, in small-text heights. The bar contains its label. */
export const COMMAND_BAND = 0.62;

const CLIENT_WEIGHT = 0.6;
const weightOf = (node: NodeId | null): number => (node === null ? CLIENT_WEIGHT : 1);

interface Row {
  readonly name: string;
  readonly node: NodeId | null;
  readonly actors: readonly Address[];
}

function rowsOf(nodes: readonly NodeId[], clients: readonly Address[], unfolded: boolean): Row[] {
  const own: Row[] = nodes.map((n) => ({ name: nameOf(n), node: n, actors: [n] }));
  if (clients.length === 0) return own;
  if (unfolded) return [...clients.map((c) => ({ name: nameOf(c), node: null, actors: [c] })), ...own];
  return [{ name: clients.length === 1 ? nameOf(clients[0]!) : 'clients', node: null, actors: clients }, ...own];
}

export const xOf = (layout: Pick<DiagramLayout, 'gutter'>, view: DiagramView, at: Micros): number =>
  layout.gutter + view.x + (at / 1000) * view.scale;

export const timeAt = (layout: Pick<DiagramLayout, 'gutter'>, view: DiagramView, x: number): Micros =>
  ((x - layout.gutter - view.x) / view.scale) * 1000;

/** Returns the visible time range. */
export const spanOf = (layout: DiagramLayout, view: DiagramView): { readonly from: Micros; readonly to: Micros } => ({
  from: timeAt(layout, view, layout.gutter),
  to: timeAt(layout, view, layout.width),
});

/** A message's line from the sender's lane to the receiver's lane, or to the point where it is lost. */
export interface Way {
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
}

export function wayOf(
  layout: DiagramLayout,
  view: DiagramView,
  f: Pick<PastFlight, 'from' | 'to' | 'sentAt' | 'endsAt' | 'arrivesAt'>,
): Way | null {
  const from = layout.laneOf.get(f.from);
  const to = layout.laneOf.get(f.to);
  if (from === undefined || to === undefined) return null;
  const share = Math.min(1, (f.endsAt - f.sentAt) / Math.max(1, f.arrivesAt - f.sentAt));
  const leave = from.y + edge(layout, from, to.y > from.y);
  const arrive = to.y - edge(layout, to, to.y > from.y);
  return {
    x0: xOf(layout, view, f.sentAt),
    y0: leave,
    x1: xOf(layout, view, f.endsAt),
    y1: leave + (arrive - leave) * share,
  };
}

/** Returns the signed offset from a lane's center to the edge of its band. */
const edge = ({ band, unit }: DiagramLayout, lane: Lane, down: boolean): number =>
  (lane.node === null ? unit * COMMAND_BAND : band) * (down ? 1 : -1);

/** Zoom limits in pixels per millisecond. */
export const MIN_SCALE = 0.02;
export const MAX_SCALE = 4000;

/** Playhead positions as fractions of the width: during playback, after recentering, after a page turn, and the limits near each edge. */
const PLAYS_AT = 0.72;
const COMES_TO = 0.6;
const TURNS_TO = 0.15;
const EDGE = 0.04;
const FAR_EDGE = 0.92;
/** Fraction of the viewport that may extend before the start or after the end of the run. */
const BEYOND = 0.3;
/** A viewport that scrolls past in less real time than this is too fast to follow. */
const FAST_MILLIS = 1500;

/** Returns the initial scale, which fits a few round trips so that a whole command is visible. */
export const firstScale = (config: Delays, width: number): number => withinScale(width / Math.max(0.1, roundTrips(config) / 1000));

type Delays = Geography & Pick<Config, 'syncMicros'>;
const roundTrips = (config: Delays): Micros => longestDelay(config) * 8 + config.syncMicros * 4;

/** Returns the initial time range around `t`, a few round trips long. */
export function firstSpan(config: Delays, t: Micros): { readonly from: Micros; readonly to: Micros } {
  const from = Math.max(0, t - roundTrips(config) * COMES_TO);
  return { from, to: from + Math.max(100, roundTrips(config)) };
}

export const withinScale = (scale: number): number => Math.max(MIN_SCALE, Math.min(MAX_SCALE, scale));

/** Whether playback is too fast for smooth scrolling, in which case the diagram advances one range at a time. */
export function passesTooFast(layout: DiagramLayout, view: DiagramView, speed: number): boolean {
  const { from, to } = spanOf(layout, view);
  return (to - from) / 1000 / speed < FAST_MILLIS;
}

const at = (layout: DiagramLayout, view: DiagramView, t: Micros, share: number): DiagramView => ({
  ...view,
  x: (layout.width - layout.gutter) * share - (t / 1000) * view.scale,
});

/** Pans the view to keep the playhead visible. `paged` advances by pages instead of scrolling smoothly. */
export function followed(layout: DiagramLayout, view: DiagramView, t: Micros, playing: boolean, turning: boolean): DiagramView {
  const share = (xOf(layout, view, t) - layout.gutter) / Math.max(1, layout.width - layout.gutter);
  if (share < EDGE) return at(layout, view, t, COMES_TO);
  if (!playing) return share > FAR_EDGE ? at(layout, view, t, COMES_TO) : view;
  if (turning) return share > FAR_EDGE ? at(layout, view, t, TURNS_TO) : view;
  return share > PLAYS_AT ? at(layout, view, t, share > 1.2 ? COMES_TO : PLAYS_AT) : view;
}

/** Pans so that `end` is near the right edge. Used when playback is too fast to follow. */
export const atItsEnd = (layout: DiagramLayout, view: DiagramView, end: Micros): DiagramView => at(layout, view, end, FAR_EDGE);

/** Limits panning to slightly before the start and slightly after the end of the run. */
export function withinRun(layout: DiagramLayout, view: DiagramView, end: Micros): DiagramView {
  const { from, to } = spanOf(layout, view);
  const room = (to - from) * BEYOND;
  if (from < -room) return { ...view, x: view.x - ((-room - from) / 1000) * view.scale };
  const last = Math.max(0, end - (to - from) * (1 - BEYOND));
  return from > last + room && from > end - room
    ? { ...view, x: view.x + ((from - Math.max(last, end - room)) / 1000) * view.scale }
    : view;
}

/** Zooms by `factor` around the pixel position `anchorX`. */
export function zoomed(layout: DiagramLayout, view: DiagramView, factor: number, about: number): DiagramView {
  const scale = withinScale(view.scale * factor);
  return { scale, x: about - layout.gutter - (timeAt(layout, view, about) / 1000) * scale };
}

/** Centers time `t` if it is outside the view. */
export function revealed(layout: DiagramLayout, view: DiagramView, t: Micros): DiagramView {
  const share = (xOf(layout, view, t) - layout.gutter) / Math.max(1, layout.width - layout.gutter);
  return share < EDGE || share > 1 - EDGE ? at(layout, view, t, 0.5) : view;
}
