// Places the labels of the space-time diagram so that no two overlap. Labels are placed in order of importance, and a label without room is
// omitted. Placement depends on the scale but not on the viewport, so labels stay put while panning.
import { appendAt, isClient, toRanges, type Micros } from '../../../base/index.ts';
import { BOLD_WIDTH_FACTOR, boxesOverlap, estimateTextWidth, type TextBox } from '../drawing/text-width.ts';
import { messageSegmentOf, type DiagramLane, type DiagramLayout, type MessageSegment } from './layout.ts';
import type { DiagramEvent, DiagramMessage, SpaceTimeData } from './model.ts';
import type { Point } from '../drawing/shapes.ts';

type LabelSubject =
  /** `isKey` marks a label that is shown even in a crowded diagram. */
  | { readonly kind: 'message'; readonly flight: DiagramMessage; readonly isKey: boolean }
  /** The start of an election, or the slots that a node learned. */
  | { readonly kind: 'election' | 'slots'; readonly event: DiagramEvent }
  /** A new leader's ballot. */
  | { readonly kind: 'ballot'; readonly node: number }
  /** The number of messages that wait for an fsync. */
  | { readonly kind: 'held' };

/** The box's horizontal coordinates are in pixels from virtual time 0. */
export type DiagramLabel = LabelSubject & { readonly text: string; readonly at: Micros; readonly box: TextBox };

/** Dimensions as multiples of the font size. */
export const SLOT_BOX_HEIGHT = 1.12;
const LABEL_GAP = 0.3;
const ICON_RADIUS = 0.5;
/** Message lines shorter than this many pixels get no label. */
const MIN_LABELED_LENGTH = 14;
/** With more visible messages than this, icons shrink and only key messages have labels. */
export const MAX_LABELED_FLIGHTS = 140;

/** The messages of a broadcast have the same key, and share one label. */
const broadcastKeyOf = (f: DiagramMessage): string => `${f.sentBy ?? f.id} ${f.from} ${f.label}`;

/** A heartbeat needs no label, and the client's lane already names the operation of a client message. */
const needsLabel = ({ shape }: DiagramMessage): boolean => shape !== 'heartbeat' && shape !== 'client';

/** Returns the top edge of the boxes that show the slots that a node learned. */
export const slotBoxTop = ({ unit, stateBarHalfHeight }: DiagramLayout, lane: DiagramLane): number =>
  lane.y - stateBarHalfHeight - unit * SLOT_BOX_HEIGHT - 2;

/** Returns the vertical center of the icons for events that concern the whole cluster. */
export const clusterIconY = ({ axisHeight, unit }: DiagramLayout): number => axisHeight + unit * 0.7;

export const isClusterMarker = ({ laneOf }: DiagramLayout, { actor }: DiagramEvent, kind: string): boolean =>
  kind !== 'lost' && (kind === 'violation' || !laneOf.has(actor));

/** Messages in `priorityIds` are labeled before all others, regardless of their kind. */
export function placeDiagramLabels(
  data: SpaceTimeData,
  layout: DiagramLayout,
  scale: number,
  priorityIds: ReadonlySet<number>,
): readonly DiagramLabel[] {
  const placer = new LabelPlacer(layout, scale);
  for (const event of data.events) placer.reserveIcons(event);
  if (data.isLeaderless !== true) for (const event of data.events) placer.placeElection(event);
  for (const flight of data.flights) if (priorityIds.has(flight.id)) placer.placeMessage(flight, true);
  placer.placeBallots(data);
  for (const event of data.events) placer.placeSlots(event);
  const flights = data.flights.filter(needsLabel);
  for (const flight of flights) if (flight.end === 'lost' || flight.end === 'dropped') placer.placeMessage(flight, true);
  const labeledTypes = new Set<string>();
  for (const flight of flights) if (!labeledTypes.has(flight.type) && placer.placeMessage(flight, true)) labeledTypes.add(flight.type);
  // Requests come before replies, because a reply's label follows from its request.
  const byImportance = flights.toSorted((a, b) => Number(a.answer) - Number(b.answer));
  for (const flight of byImportance) if (flight.shape === 'phase1') placer.placeMessage(flight, true);
  for (const flight of byImportance) placer.placeMessage(flight, false);
  placer.placeHeldCounts(data);
  return placer.labels;
}

class LabelPlacer {
  readonly labels: DiagramLabel[] = [];
  readonly #layout: DiagramLayout;
  readonly #scale: number;
  readonly #taken = new BoxIndex();
  readonly #labeledBroadcasts = new Set<string>();

  constructor(layout: DiagramLayout, scale: number) {
    this.#layout = layout;
    this.#scale = scale;
  }

  reserveIcons(event: DiagramEvent): void {
    const layout = this.#layout;
    const lane = isClient(event.actor) ? undefined : layout.laneOf.get(event.actor);
    const kinds = (event.marks ?? []).map(({ kind }) => kind).filter((kind) => kind !== 'lost');
    const [x, r] = [this.#x(event.at), layout.unit * ICON_RADIUS];
    const reserve = (y: number): void => this.#taken.add({ left: x - r, right: x + r, top: y - r * 0.8, bottom: y + r * 0.8 });
    if (lane !== undefined && kinds.length > 0) reserve(lane.y);
    if (kinds.some((kind) => isClusterMarker(layout, event, kind))) reserve(clusterIconY(layout));
  }

  placeElection(event: DiagramEvent): void {
    const lane = this.#layout.laneOf.get(event.actor);
    if (event.becomes !== 'candidate' || event.ballot === undefined || lane === undefined) return;
    const { text } = event.ballot;
    if (!this.#placeAboveLane({ kind: 'election', event }, `election ${text}`, event.at, lane))
      this.#placeAboveLane({ kind: 'election', event }, text, event.at, lane);
  }

  /** A node that already leads at the diagram's left edge has its ballot next to its name instead. */
  placeBallots({ stretches }: SpaceTimeData): void {
    for (const { node, role, status, ballot, from } of stretches) {
      const lane = this.#layout.laneOf.get(node);
      if (role !== 'leader' || status === 'crashed' || ballot === null || lane === undefined) continue;
      if (stretches.some((s) => s.node === node && s.to === from && s.role !== 'leader'))
        this.#placeAboveLane({ kind: 'ballot', node }, ballot.text, from, lane);
    }
  }

  placeSlots(event: DiagramEvent): void {
    const layout = this.#layout;
    const lane = layout.laneOf.get(event.actor);
    const x = this.#x(event.at);
    if (event.learned === undefined || lane === undefined) return;
    const text = event.learned[0]?.value ?? formatSlots(event.learned.map(({ slot }) => slot));
    const width = estimateTextWidth(text, layout.unit * BOLD_WIDTH_FACTOR) + 4;
    const top = slotBoxTop(layout, lane);
    // Each candidate box still covers the event's time.
    const boxes = [0.5, 0.1, 0.9].map((share) => {
      const left = x - width * share;
      return { left, right: left + width, top, bottom: top + layout.unit * SLOT_BOX_HEIGHT };
    });
    this.#place({ kind: 'slots', event }, text, event.at, boxes, 1);
  }

  /** Returns whether the message or its broadcast has a label. A key label without room keeps only the type and the ballot. */
  placeMessage(flight: DiagramMessage, isKey: boolean): boolean {
    const { label, content, ballot } = flight;
    // The words of an empty Promise would take the room of the Accept that follows it.
    const isEmptyReport = content.detail?.kind === 'votes' && content.detail.count === 0;
    if (!isEmptyReport && this.#placeMessageText(flight, isKey, label)) return true;
    return isKey && this.#placeMessageText(flight, isKey, [content.name, ballot?.text].filter(Boolean).join(' '));
  }

  #placeMessageText(flight: DiagramMessage, isKey: boolean, text: string): boolean {
    const key = broadcastKeyOf(flight);
    if (this.#labeledBroadcasts.has(key)) return true;
    const layout = this.#layout;
    const segment = messageSegmentOf(layout, { scale: this.#scale, x: -layout.gutterWidth }, flight);
    if (segment === null || Math.abs(segment.x1 - segment.x0) + Math.abs(segment.y1 - segment.y0) < MIN_LABELED_LENGTH) return false;
    const width = estimateTextWidth(text, layout.unit);
    const points = pointsBetweenLanes(flight, segment, layout);
    // A key label may also start or end on its line.
    const boxes = (isKey ? [0.5, 0.05, 0.95] : [0.5]).flatMap((share) =>
      points.map(({ x, y }) => this.#lineBox(x - width * share, y, width)),
    );
    const isPlaced = this.#place({ kind: 'message', flight, isKey }, text, flight.sentAt, boxes);
    if (isPlaced) this.#labeledBroadcasts.add(key);
    return isPlaced;
  }

  placeHeldCounts({ syncs }: SpaceTimeData): void {
    const { laneOf, unit, stateBarHalfHeight } = this.#layout;
    for (const { node, held, writtenAt, endsAt } of syncs) {
      const lane = laneOf.get(node);
      if (held === 0 || lane === undefined || lane.height < unit * 3.4) continue;
      const text = `${held} held`;
      const [left, width] = [this.#x(writtenAt), estimateTextWidth(text, unit)];
      if (left + width <= this.#x(endsAt))
        this.#place({ kind: 'held' }, text, writtenAt, [this.#lineBox(left, lane.y + stateBarHalfHeight + unit * 1.2, width)]);
    }
  }

  /** Places a label to the right of an event's icon, or else to its left. */
  #placeAboveLane(subject: LabelSubject, text: string, at: Micros, lane: DiagramLane): boolean {
    const { unit, stateBarHalfHeight } = this.#layout;
    const [x, width] = [this.#x(at), estimateTextWidth(text, unit * BOLD_WIDTH_FACTOR)];
    const boxes = [x + unit * 0.6, x - unit * 0.6 - width].map((left) =>
      this.#lineBox(left, lane.y - stateBarHalfHeight - unit * 0.7, width),
    );
    return this.#place(subject, text, at, boxes);
  }

  /** Uses the first of the candidate boxes that is free. */
  #place(subject: LabelSubject, text: string, at: Micros, boxes: readonly TextBox[], gap = this.#layout.unit * LABEL_GAP): boolean {
    const { axisHeight, height } = this.#layout;
    const box = boxes.find((b) => b.top >= axisHeight && b.bottom <= height && this.#taken.isFree(b, gap));
    if (box === undefined) return false;
    this.#taken.add(box);
    this.labels.push({ ...subject, text, at, box });
    return true;
  }

  #lineBox(left: number, middle: number, width: number): TextBox {
    const half = this.#layout.unit * 0.52;
    return { left, right: left + width, top: middle - half, bottom: middle + half };
  }

  #x(at: Micros): number {
    return (at / 1000) * this.#scale;
  }
}

/** Formats slots as ranges, such as `3–5,7`. */
const formatSlots = (slots: readonly number[]): string =>
  toRanges(slots)
    .map(([first, last]) => (first === last ? String(first) : `${first}–${last}`))
    .join(',');

/** Returns the points at which a message's line passes between two lanes, or its midpoint if there is none. */
function pointsBetweenLanes(flight: DiagramMessage, { x0, y0, x1, y1 }: MessageSegment, { lanes }: DiagramLayout): Point[] {
  const ys = lanes
    .slice(1)
    .map((lane, i) => (lanes[i]!.y + lane.y) / 2)
    .filter((y) => y > Math.min(y0, y1) && y < Math.max(y0, y1));
  if (ys.length === 0) ys.push((y0 + y1) / 2);
  // A request's label is preferably near the sender, and a reply's label near the receiver.
  if (y0 > y1 !== flight.answer) ys.reverse();
  return ys.map((y) => ({ x: x0 + ((x1 - x0) * (y - y0)) / (y1 - y0 || 1), y }));
}

const COLUMN_WIDTH = 64;

/** Stores boxes by column, so that a query checks only the nearby boxes. */
class BoxIndex {
  readonly #columns = new Map<number, TextBox[]>();

  isFree(box: TextBox, gap: number): boolean {
    for (let i = Math.floor((box.left - gap) / COLUMN_WIDTH); i * COLUMN_WIDTH <= box.right + gap; i++)
      if (this.#columns.get(i)?.some((other) => boxesOverlap(box, other, gap)) === true) return false;
    return true;
  }

  add(box: TextBox): void {
    for (let i = Math.floor(box.left / COLUMN_WIDTH); i * COLUMN_WIDTH <= box.right; i++) appendAt(this.#columns, i, box);
  }
}
