// Layout of in-flight messages, shared by the stage and exported images: sizes, obstacles for paths and labels, and aggregation into flows.
import type { Address } from '../../base/units.ts';
import type { FlightFrame, Frame } from './frame.ts';
import type { Ground, Point } from './ground.ts';
import type { Rect } from './label-places.ts';
import type { Box, StageLayout } from './layout.ts';
import { tagsOf } from './tags.ts';

/** Radius of a message shape, in small-text units. A checkpoint transfer is drawn larger and fills as it progresses. */
export const FLIGHT_SIZE = 0.68;
export const TRANSFER_SIZE = 1.15;
const END_GAP = 0.95;
/** Above this count, individual messages cannot be distinguished and are drawn as flows. */
export const TOLD_APART = 60;
/** Curvature of a flow's arc. */
export const FLOW_BEND = 0.11;

/** Size unit for messages, in pixels: the small text height, slightly more on large cards. */
export const textUnit = ({ unit, text }: Pick<StageLayout, 'unit' | 'text'>): number => Math.max(10.5, Math.min(unit, Math.max(22, text)));

/** Whether a message is hovered and this node or client is neither its sender nor its receiver. */
export const isAside = (pointed: Pick<FlightFrame, 'from' | 'to'> | null, address: Address): boolean =>
  pointed !== null && pointed.from !== address && pointed.to !== address;

export const arrivalOrder = <T extends Pick<FlightFrame, 'id' | 'arrivesAt'>>(flights: readonly T[]): readonly T[] =>
  [...flights].sort((a, b) => a.arrivesAt - b.arrivesAt || a.id - b.id);

const GROUNDS = new WeakMap<StageLayout, Ground>();

/** Returns the routing area of a layout. Memoized per layout, because paths are cached per routing area. */
export function groundOf(layout: StageLayout): Ground {
  const ground = GROUNDS.get(layout) ?? {
    width: layout.width,
    height: layout.height,
    centre: layout.centre,
    gap: textUnit(layout) * END_GAP,
    boxes: [...layout.nodes.values(), ...layout.clients],
    clients: layout.clients,
  };
  GROUNDS.set(layout, ground);
  return ground;
}

/** Position of the bar on a cut link: the midpoint for a two-way cut, closer to the receiver for a one-way cut. */
export function barPlace(from: Box, to: Box, oneWay: boolean): Point {
  const at = oneWay ? 0.56 : 0.5;
  return { x: from.x + (to.x - from.x) * at, y: from.y + (to.y - from.y) * at };
}

/** Offset of held messages below their card, in units: close to the card, or past the start of paths to lower cards. */
const HELD_NEAR = 1.5;
const HELD_FAR = 3.4;
/** Offset that puts held messages on the card's edge when another card is directly below. */
const HELD_ON_EDGE = 0.75;

export function heldDrop(box: Box, { nodes, unit }: StageLayout): number {
  const foot = box.y + box.h / 2;
  const below = [...nodes.values()].filter((b) => b.y - b.h / 2 > foot);
  const under = below.filter((b) => Math.abs(b.x - box.x) < (b.w + box.w) / 2);
  const free = Math.min(...under.map((b) => b.y - b.h / 2 - foot)) / unit;
  if (free < HELD_NEAR + 1) return HELD_ON_EDGE;
  const room = free > HELD_FAR + 1.6;
  return below.length > 0 && room ? HELD_FAR : HELD_NEAR;
}

/** Returns the areas that labels must avoid: held messages below cards, tags above cards, and bars on cut links. */
export function hangingRects(frame: Frame, layout: StageLayout): Rect[] {
  return [...besideCards(frame, layout), ...barRects(frame, layout)];
}

function barRects({ cuts }: Frame, layout: StageLayout): Rect[] {
  const r = textUnit(layout);
  return cuts.flatMap(([a, b]) => {
    const [from, to] = [layout.nodes.get(a), layout.nodes.get(b)];
    if (from === undefined || to === undefined) return [];
    const { x, y } = barPlace(from, to, !cuts.some(([c, d]) => c === b && d === a));
    return [{ left: x - r, right: x + r, top: y - r, bottom: y + r }];
  });
}

function besideCards(frame: Frame, layout: StageLayout): Rect[] {
  return frame.nodes.flatMap((n) => {
    const b = layout.nodes.get(n.id);
    if (b === undefined) return [];
    const top = b.y - b.h / 2;
    const foot = b.y + b.h / 2;
    const rects: Rect[] = [];
    if (n.disk.heldCount > 0)
      rects.push({ left: b.x - b.w * 0.2, right: b.x + b.w / 2, top: foot, bottom: foot + (heldDrop(b, layout) + 1.1) * layout.unit });
    if (tagsOf(n, layout.detail, b.w / layout.unit).length > 0)
      rects.push({ left: b.x - b.w / 2, right: b.x + b.w / 2, top: top - layout.unit, bottom: top });
    return rects;
  });
}

/** All in-flight messages in one direction of one link. */
export interface Flow {
  readonly from: number;
  readonly to: number;
  count: number;
  /** The first message with a ballot. Determines the flow's color. */
  first: FlightFrame;
}

export function flowsOf(flights: readonly FlightFrame[]): Flow[] {
  const flows = new Map<string, Flow>();
  for (const f of flights) {
    const key = `${f.from}>${f.to}`;
    const flow = flows.get(key);
    if (flow === undefined) flows.set(key, { from: f.from, to: f.to, count: 1, first: f });
    else {
      flow.count++;
      if (flow.first.ballot === null) flow.first = f;
    }
  }
  return [...flows.values()];
}

/** Stroke width for a flow of `count` messages. */
export const flowWidth = (count: number): number => Math.min(7, 1 + count * 0.8);
