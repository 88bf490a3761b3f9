// Places message labels in the space-time diagram on their lines, between lanes and without overlap. A broadcast gets a single label.
// Placement depends on the scale but not on the viewport, so labels stay put while panning.
import { textWidth } from '../picture/marks.ts';
import type { BallotFrame } from '../frame.ts';
import { wayOf, type DiagramLayout, type Lane } from './layout.ts';
import type { PastFlight, SpaceTime } from './model.ts';

export interface PlacedLabel {
  readonly flight: PastFlight;
  /** `x` is in pixels from time 0, and `y` is the baseline. */
  readonly x: number;
  readonly y: number;
}

/** Line height as a multiple of the font size. */
const LINE = 1.15;
/** Lines shorter than this many pixels get no label. */
const SHORTEST = 14;

export const labelSize = (layout: Pick<DiagramLayout, 'unit'>): number => layout.unit;

/** Returns the label of a candidate's icon: `x` is relative to the event and `y` is the baseline above the lane. */
export const candidateWords = (
  { unit, band }: Pick<DiagramLayout, 'unit' | 'band'>,
  lane: Lane,
  ballot: BallotFrame,
): { readonly x: number; readonly y: number; readonly text: string } => ({
  x: unit * 0.6,
  y: lane.y - band - unit * 0.4,
  text: `election ${ballot.text}`,
});

/** Messages in `priorityIds` are placed first and labeled regardless of their kind. */
export function placeLabels(
  { flights, events }: Pick<SpaceTime, 'flights' | 'events'>,
  layout: DiagramLayout,
  scale: number,
  urgent: ReadonlySet<number>,
): readonly PlacedLabel[] {
  const taken = new Places(labelSize(layout) * LINE);
  for (const e of events) {
    const lane = layout.laneOf.get(e.actor);
    if (e.becomes !== 'candidate' || e.ballot === undefined || lane === undefined) continue;
    const { x, y, text } = candidateWords(layout, lane, e.ballot);
    taken.take((e.at / 1000) * scale + x, y - layout.unit * 0.36, textWidth(text, layout.unit) + 4);
  }
  const said = new Set<string>();
  const placed: PlacedLabel[] = [];
  const zero = { scale, x: -layout.gutter };
  for (const f of [...flights.filter((x) => urgent.has(x.id)), ...flights.filter((x) => !urgent.has(x.id))]) {
    const must = urgent.has(f.id);
    // A client's operation is already labeled on its lane.
    if ((f.shape === 'heartbeat' || f.shape === 'client') && !must) continue;
    const key = `${f.sentBy ?? f.id} ${f.from} ${f.label}`;
    const way = said.has(key) ? null : wayOf(layout, zero, f);
    if (way === null || Math.abs(way.x1 - way.x0) + Math.abs(way.y1 - way.y0) < SHORTEST) continue;
    const width = textWidth(f.label, labelSize(layout)) + 4;
    const spot = spotsOf(f, way, layout).find(({ x, y }) => taken.isFree(x - width / 2, y, width));
    if (spot === undefined) continue;
    taken.take(spot.x - width / 2, spot.y, width);
    said.add(key);
    placed.push({ flight: f, x: spot.x, y: spot.y + labelSize(layout) * 0.36 });
  }
  return placed;
}

/** Returns candidate positions between the lanes that the line crosses, or the line's midpoint if it crosses none. */
function spotsOf(f: PastFlight, way: NonNullable<ReturnType<typeof wayOf>>, { lanes }: DiagramLayout): { x: number; y: number }[] {
  const [top, foot] = way.y0 < way.y1 ? [way.y0, way.y1] : [way.y1, way.y0];
  const between = lanes.flatMap((lane, i) => {
    const next = lanes[i + 1];
    if (next === undefined) return [];
    const y = (lane.y + next.y) / 2;
    return y > top && y < foot ? [y] : [];
  });
  if (way.y0 > way.y1) between.reverse();
  const at = (y: number): { x: number; y: number } => ({ x: way.x0 + ((way.x1 - way.x0) * (y - way.y0)) / (way.y1 - way.y0 || 1), y });
  if (between.length === 0) between.push((way.y0 + way.y1) / 2);
  // Prefer the receiver's end for a response and the sender's end for a request.
  return (f.answer ? between.reverse() : between).map(at);
}

/** Occupied horizontal intervals, bucketed into rows of equal height. */
class Places {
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
    const there = this.rows.get(row);
    if (there === undefined) this.rows.set(row, [[x, x + width]]);
    else there.push([x, x + width]);
  }

  private near(y: number): [number, number][] {
    const row = Math.round(y / this.height);
    return [row - 1, row, row + 1].flatMap((r) => this.rows.get(r) ?? []);
  }
}
