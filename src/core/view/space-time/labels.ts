// Places message labels in the space-time diagram on their lines, between lanes and without overlap. A broadcast gets a single label.
// Placement depends on the scale but not on the viewport, so labels stay put while panning.
import { estimateTextWidth } from '../drawing/text-width.ts';
import type { BallotViewModel } from '../frame.ts';
import { messageSegmentOf, type DiagramLayout, type DiagramLane, type MessageSegment } from './layout.ts';
import type { DiagramMessage, SpaceTimeData } from './model.ts';
import type { Point } from '../path-geometry.ts';

export interface DiagramLabel {
  readonly flight: DiagramMessage;
  /** Label position: `x` is in pixels from virtual time 0, and `y` is the text baseline. */
  readonly x: number;
  readonly y: number;
}

/** Line height as a multiple of the font size. */
const LINE_HEIGHT = 1.15;
/** Message lines shorter than this many pixels get no label. */
const MIN_LABELED_LENGTH = 14;

/** Returns the label for the start of an election: `x` is relative to the event and `y` is the baseline above the lane. */
export function electionStartLabel(
  { unit, band }: DiagramLayout,
  lane: DiagramLane,
  ballot: BallotViewModel,
): Point & { readonly text: string } {
  return { x: unit * 0.6, y: lane.y - band - unit * 0.4, text: `election ${ballot.text}` };
}

/** Messages in `priorityIds` are placed first and labeled regardless of their kind. */
export function placeDiagramLabels(
  { flights, events }: Pick<SpaceTimeData, 'flights' | 'events'>,
  layout: DiagramLayout,
  scale: number,
  priorityIds: ReadonlySet<number>,
): readonly DiagramLabel[] {
  const taken = new OccupancyGrid(layout.unit * LINE_HEIGHT);
  for (const e of events) {
    const lane = layout.laneOf.get(e.actor);
    if (e.becomes !== 'candidate' || e.ballot === undefined || lane === undefined) continue;
    const { x, y, text } = electionStartLabel(layout, lane, e.ballot);
    taken.take((e.at / 1000) * scale + x, y - layout.unit * 0.36, estimateTextWidth(text, layout.unit) + 4);
  }
  const labeledKeys = new Set<string>();
  const placed: DiagramLabel[] = [];
  const zero = { scale, x: -layout.gutter };
  for (const f of [...flights.filter((x) => priorityIds.has(x.id)), ...flights.filter((x) => !priorityIds.has(x.id))]) {
    const isPriority = priorityIds.has(f.id);
    // Client messages need no label, because the client's row in the diagram already shows the operation.
    if ((f.shape === 'heartbeat' || f.shape === 'client') && !isPriority) continue;
    const key = `${f.sentBy ?? f.id} ${f.from} ${f.label}`;
    const segment = labeledKeys.has(key) ? null : messageSegmentOf(layout, zero, f);
    if (segment === null || Math.abs(segment.x1 - segment.x0) + Math.abs(segment.y1 - segment.y0) < MIN_LABELED_LENGTH) continue;
    const width = estimateTextWidth(f.label, layout.unit) + 4;
    const spot = candidatePositions(f, segment, layout).find(({ x, y }) => taken.isFree(x - width / 2, y, width));
    if (spot === undefined) continue;
    taken.take(spot.x - width / 2, spot.y, width);
    labeledKeys.add(key);
    placed.push({ flight: f, x: spot.x, y: spot.y + layout.unit * 0.36 });
  }
  return placed;
}

/** Returns candidate label positions between the lanes that a message line crosses, or its midpoint if it crosses none. */
function candidatePositions(f: DiagramMessage, segment: MessageSegment, { lanes }: DiagramLayout): Point[] {
  const [top, bottom] = segment.y0 < segment.y1 ? [segment.y0, segment.y1] : [segment.y1, segment.y0];
  const between = lanes.flatMap((lane, i) => {
    const next = lanes[i + 1];
    if (next === undefined) return [];
    const y = (lane.y + next.y) / 2;
    return y > top && y < bottom ? [y] : [];
  });
  if (segment.y0 > segment.y1) between.reverse();
  const at = (y: number): Point => ({
    x: segment.x0 + ((segment.x1 - segment.x0) * (y - segment.y0)) / (segment.y1 - segment.y0 || 1),
    y,
  });
  if (between.length === 0) between.push((segment.y0 + segment.y1) / 2);
  // Prefer a label position near the receiver for a response, and near the sender for a request.
  return (f.answer ? between.reverse() : between).map(at);
}

/** Tracks the space that labels occupy, as horizontal intervals in rows of equal height. */
class OccupancyGrid {
  private readonly rows = new Map<number, [number, number][]>();
  private readonly height: number;

  constructor(height: number) {
    this.height = height;
  }

  isFree(x: number, y: number, width: number): boolean {
    return this.near(y).every(([from, to]) => x > to || x + width < from);
  }

  take(x: number, y: number, width: number): void {
    const row = Math.round(y / this.height);
    const intervals = this.rows.get(row);
    if (intervals === undefined) this.rows.set(row, [[x, x + width]]);
    else intervals.push([x, x + width]);
  }

  private near(y: number): [number, number][] {
    const row = Math.round(y / this.height);
    return [row - 1, row, row + 1].flatMap((r) => this.rows.get(r) ?? []);
  }
}
