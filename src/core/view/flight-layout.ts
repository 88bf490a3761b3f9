// Layout of in-flight messages, shared by the stage and exported images: sizes, obstacles for paths and labels, and aggregation into flows.
import type { Address } from '../../base/units.ts';
import type { FlightFrame, Frame } from './frame.ts';
import type { RoutingArea, Point } from './path-geometry.ts';
import type { Rect } from './label-placement.ts';
import type { CenteredBox, StageLayout } from './stage-layout.ts';
import { fitNodeTags } from './tags.ts';

/** Radius of a message shape, in small-text units. A checkpoint transfer is drawn larger and fills as it progresses. */
export const FLIGHT_RADIUS = 0.68;
export const TRANSFER_RADIUS = 1.15;
const END_GAP = 0.95;
/** Above this count, individual messages cannot be distinguished and are drawn as flows. */
export const MAX_INDIVIDUAL_FLIGHTS = 60;
/** Curvature of a flow's arc. */
export const FLOW_BEND = 0.11;

/** Size unit for messages, in pixels: the small text height, slightly more on large cards. */
export const messageSizeUnit = ({ unit, text }: Pick<StageLayout, 'unit' | 'text'>): number =>
  Math.max(10.5, Math.min(unit, Math.max(22, text)));

/** Whether a message is hovered and this node or client is neither its sender nor its receiver. */
export const isUnrelatedToHover = (hovered: Pick<FlightFrame, 'from' | 'to'> | null, address: Address): boolean =>
  hovered !== null && hovered.from !== address && hovered.to !== address;

export const sortByArrival = <T extends Pick<FlightFrame, 'id' | 'arrivesAt'>>(flights: readonly T[]): readonly T[] =>
  [...flights].sort((a, b) => a.arrivesAt - b.arrivesAt || a.id - b.id);

const ROUTING_AREA_CACHE = new WeakMap<StageLayout, RoutingArea>();

/** Returns the routing area of a layout. Memoized per layout, because paths are cached per routing area. */
export function routingAreaOf(layout: StageLayout): RoutingArea {
  const area = ROUTING_AREA_CACHE.get(layout) ?? {
    width: layout.width,
    height: layout.height,
    centre: layout.centre,
    gap: messageSizeUnit(layout) * END_GAP,
    boxes: [...layout.nodes.values(), ...layout.clients],
    clients: layout.clients,
  };
  ROUTING_AREA_CACHE.set(layout, area);
  return area;
}

/** Position of the bar on a cut link: the midpoint for a two-way cut, closer to the receiver for a one-way cut. */
export function cutBarPosition(from: CenteredBox, to: CenteredBox, oneWay: boolean): Point {
  const at = oneWay ? 0.56 : 0.5;
  return { x: from.x + (to.x - from.x) * at, y: from.y + (to.y - from.y) * at };
}

/** Offset of held messages below their card, in units: close to the card, or past the start of paths to lower cards. */
const HELD_NEAR = 1.5;
const HELD_FAR = 3.4;
/** Offset that puts held messages on the card's edge when another card is directly below. */
const HELD_ON_EDGE = 0.75;

export function heldMessagesOffset(box: CenteredBox, { nodes, unit }: StageLayout): number {
  const cardBottom = box.y + box.h / 2;
  const below = [...nodes.values()].filter((b) => b.y - b.h / 2 > cardBottom);
  const under = below.filter((b) => Math.abs(b.x - box.x) < (b.w + box.w) / 2);
  const free = Math.min(...under.map((b) => b.y - b.h / 2 - cardBottom)) / unit;
  if (free < HELD_NEAR + 1) return HELD_ON_EDGE;
  const room = free > HELD_FAR + 1.6;
  return below.length > 0 && room ? HELD_FAR : HELD_NEAR;
}

/** Returns the areas that labels must avoid: held messages below cards, tags above cards, and bars on cut links. */
export function labelObstacles(frame: Frame, layout: StageLayout): Rect[] {
  return [...cardDecorationRects(frame, layout), ...barRects(frame, layout)];
}

function barRects({ cuts }: Frame, layout: StageLayout): Rect[] {
  const r = messageSizeUnit(layout);
  return cuts.flatMap(([a, b]) => {
    const [from, to] = [layout.nodes.get(a), layout.nodes.get(b)];
    if (from === undefined || to === undefined) return [];
    const { x, y } = cutBarPosition(from, to, !cuts.some(([c, d]) => c === b && d === a));
    return [{ left: x - r, right: x + r, top: y - r, bottom: y + r }];
  });
}

function cardDecorationRects(frame: Frame, layout: StageLayout): Rect[] {
  return frame.nodes.flatMap((n) => {
    const b = layout.nodes.get(n.id);
    if (b === undefined) return [];
    const top = b.y - b.h / 2;
    const cardBottom = b.y + b.h / 2;
    const rects: Rect[] = [];
    if (n.disk.heldCount > 0)
      rects.push({
        left: b.x - b.w * 0.2,
        right: b.x + b.w / 2,
        top: cardBottom,
        bottom: cardBottom + (heldMessagesOffset(b, layout) + 1.1) * layout.unit,
      });
    if (fitNodeTags(n, layout.detail, b.w / layout.unit).length > 0)
      rects.push({ left: b.x - b.w / 2, right: b.x + b.w / 2, top: top - layout.unit, bottom: top });
    return rects;
  });
}

/** All in-flight messages in one direction of one link. */
export interface MessageFlow {
  readonly from: number;
  readonly to: number;
  count: number;
  /** The first message with a ballot. Determines the flow's color. */
  first: FlightFrame;
}

export function groupIntoFlows(flights: readonly FlightFrame[]): MessageFlow[] {
  const flows = new Map<string, MessageFlow>();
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
export const flowStrokeWidth = (count: number): number => Math.min(7, 1 + count * 0.8);
