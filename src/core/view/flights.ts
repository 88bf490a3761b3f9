// What the stage and the exported pictures share about messages under way: sizes, what their ways keep clear of, where labels may not stand,
// and messages as flows where there are too many to be told apart. Draws nothing.
import type { Address } from '../../base/units.ts';
import type { FlightFrame, Frame } from './frame.ts';
import type { Ground, Point } from './ground.ts';
import type { Rect } from './label-places.ts';
import type { Box, StageLayout } from './layout.ts';
import { tagsOf } from './tags.ts';

/** Half a message's size, in units of small text. A checkpoint is more than a message: it is larger, and fills as it comes over. */
export const FLIGHT_SIZE = 0.68;
export const TRANSFER_SIZE = 1.15;
const END_GAP = 0.95;
/** More messages than this cannot be told apart. */
export const TOLD_APART = 60;
/** How far flows bend. */
export const FLOW_BEND = 0.11;

/** Messages are as large as small text, a little more where cards are larger. */
export const textUnit = ({ unit, text }: Pick<StageLayout, 'unit' | 'text'>): number => Math.max(10.5, Math.min(unit, Math.max(22, text)));

/** A message is pointed at, and this node or client neither sent it nor gets it. */
export const isAside = (pointed: Pick<FlightFrame, 'from' | 'to'> | null, address: Address): boolean =>
  pointed !== null && pointed.from !== address && pointed.to !== address;

/** In the order in which they arrive. */
export const arrivalOrder = <T extends Pick<FlightFrame, 'id' | 'arrivesAt'>>(flights: readonly T[]): readonly T[] =>
  [...flights].sort((a, b) => a.arrivesAt - b.arrivesAt || a.id - b.id);

const GROUNDS = new WeakMap<StageLayout, Ground>();

/** Ways end where a message beside a card does not touch it. One layout has one ground, which keeps what was found on it. */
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

/** Where on a link that is cut its bar stands: in the middle where both ways are cut, nearer to the receiver where one way is. */
export function barPlace(from: Box, to: Box, oneWay: boolean): Point {
  const at = oneWay ? 0.56 : 0.5;
  return { x: from.x + (to.x - from.x) * at, y: from.y + (to.y - from.y) * at };
}

/** What a disk holds back hangs so far below its card, in units: close by, or beyond where messages begin that leave for a card below. */
const HELD_NEAR = 1.5;
const HELD_FAR = 3.4;
/** On the edge of a card that has another close below. */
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

/** Below a card may hang what its disk holds back, above it stand its tags, and across a link that is cut stands a bar. */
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

/** All messages under way in one direction of one link. */
export interface Flow {
  readonly from: number;
  readonly to: number;
  count: number;
  /** Whose colour they have: the first with a ballot. */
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

/** How wide a flow of so many is drawn. */
export const flowWidth = (count: number): number => Math.min(7, 1 + count * 0.8);
