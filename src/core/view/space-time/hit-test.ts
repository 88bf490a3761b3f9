// Hit testing and keyboard navigation for the space-time diagram. The nearest event, message, sync or node name wins; ties go to the more
// significant event.
import type { EventNumber, Micros, NodeId } from '../../../base/index.ts';
import { messageSegmentOf, type DiagramLayout, type MessageSegment } from './layout.ts';
import type { DiagramEvent, DiagramMessage, SpaceTimeData } from './model.ts';
import { makeTimeAxis, type DiagramScene } from './scene.ts';
import { vectorLength } from '../drawing/shapes.ts';

export type DiagramHitTestResult =
  | { readonly kind: 'flight'; readonly flight: DiagramMessage }
  | { readonly kind: 'event'; readonly event: DiagramEvent }
  | { readonly kind: 'node'; readonly node: NodeId };

/** Hit radius, as a multiple of the small font size. */
const HIT_RADIUS = 0.75;
/** In hit testing, an event wins over a nearby message line even if the event is this much farther from the pointer. */
const EVENT_BONUS = 0.35;

export function hitTestDiagram(scene: DiagramScene, x: number, y: number): DiagramHitTestResult | null {
  const { layout } = scene;
  if (x < layout.gutterWidth) {
    const lane = layout.lanes.find((l) => y >= l.top && y < l.top + l.height);
    return lane === undefined || lane.node === null ? null : { kind: 'node', node: lane.node };
  }
  if (y < layout.axisHeight + scene.scrollTopPx) return null;
  const radius = HIT_RADIUS * layout.unit;
  const event = nearestEvent(scene, x, y, radius);
  const flight = nearestFlight(scene, x, y, radius);
  if (event !== null && (flight === null || event.distance - EVENT_BONUS * layout.unit <= flight.distance))
    return { kind: 'event', event: event.found };
  return flight === null ? syncAt(scene, x, y) : { kind: 'flight', flight: flight.found };
}

interface HitCandidate<T> {
  readonly found: T;
  readonly distance: number;
}

function nearestEvent(scene: DiagramScene, x: number, y: number, radius: number): HitCandidate<DiagramEvent> | null {
  const { layout, data, showsHeartbeats, scrollTopPx } = scene;
  const axis = makeTimeAxis(scene);
  let best: HitCandidate<DiagramEvent> | null = null;
  for (const e of data.events) {
    if (e.faint === true && !showsHeartbeats) continue;
    const dx = Math.abs(axis.x(e.at) - x);
    if (dx > radius * 1.6) continue;
    const lane = layout.laneOf.get(e.actor);
    const top = lane?.y ?? layout.axisHeight + scrollTopPx + layout.unit * 0.7;
    // The log cell drawn for a learned slot extends the event's hit area above the lane.
    const dy = e.learned !== undefined && y < top ? Math.max(0, top - y - layout.unit * 1.5) : Math.abs(top - y);
    const score = vectorLength(dx, dy) - (rank(e) * layout.unit) / 4;
    if (vectorLength(dx, dy) <= radius && (best === null || score <= best.distance)) best = { found: e, distance: score };
  }
  return best;
}

const rank = (e: DiagramEvent): number => (e.marks !== undefined || e.becomes !== undefined ? 2 : e.learned !== undefined ? 1 : 0);

function nearestFlight(scene: DiagramScene, x: number, y: number, radius: number): HitCandidate<DiagramMessage> | null {
  let best: HitCandidate<DiagramMessage> | null = null;
  for (const f of scene.data.flights) {
    if (f.shape === 'heartbeat' && !scene.showsHeartbeats) continue;
    const segment = messageSegmentOf(scene.layout, scene.view, f);
    if (segment === null || segment.x0 > x + radius || segment.x1 < x - radius) continue;
    const score = distanceTo(segment, x, y);
    if (score <= radius && (best === null || score < best.distance)) best = { found: f, distance: score };
  }
  return best;
}

function distanceTo({ x0, y0, x1, y1 }: MessageSegment, x: number, y: number): number {
  const [dx, dy] = [x1 - x0, y1 - y0];
  const share = Math.max(0, Math.min(1, ((x - x0) * dx + (y - y0) * dy) / (dx * dx + dy * dy || 1)));
  return vectorLength(x0 + dx * share - x, y0 + dy * share - y);
}

/** Clicking a disk sync selects the event that ended it, or else the event that started it. */
function syncAt(scene: DiagramScene, x: number, y: number): DiagramHitTestResult | null {
  const { layout, data } = scene;
  const axis = makeTimeAxis(scene);
  for (const s of data.syncs) {
    const lane = layout.laneOf.get(s.node);
    if (lane === undefined || y < lane.y + layout.stateBarHalfHeight || y > lane.y + layout.stateBarHalfHeight + layout.unit) continue;
    if (x < axis.x(s.writtenAt) - 2 || x > axis.x(s.endsAt) + 2) continue;
    const number = s.endedBy ?? s.beganBy ?? s.writtenBy;
    const event = data.events.find((e) => e.event === number);
    if (event !== undefined) return { kind: 'event', event };
  }
  return null;
}

/** Returns the visible events in order. Keyboard navigation skips all others. */
export const navigableEvents = (s: Pick<SpaceTimeData, 'events'>, heartbeats: boolean): readonly DiagramEvent[] =>
  heartbeats ? s.events : s.events.filter((e) => e.faint !== true);

/** Returns the next or previous event. Without a selection, returns the last event at or before the playhead. */
export function findAdjacentEvent(events: readonly DiagramEvent[], from: EventNumber | null, now: Micros, by: 1 | -1): DiagramEvent | null {
  if (from === null) return events.findLast((e) => e.at <= now) ?? events[0] ?? null;
  return (by === 1 ? events.find((e) => e.event > from) : events.findLast((e) => e.event < from)) ?? null;
}

/** Returns the event closest in time on the next lane above or below that has events. */
export function findEventOnAdjacentLane(
  events: readonly DiagramEvent[],
  { lanes, laneOf }: Pick<DiagramLayout, 'lanes' | 'laneOf'>,
  from: DiagramEvent,
  by: 1 | -1,
): DiagramEvent | null {
  const currentLane = laneOf.get(from.actor);
  const start = currentLane === undefined ? -1 : lanes.indexOf(currentLane);
  for (let i = start + by; i >= 0 && i < lanes.length; i += by) {
    let best: DiagramEvent | null = null;
    for (const e of events)
      if (laneOf.get(e.actor) === lanes[i] && (best === null || Math.abs(e.at - from.at) < Math.abs(best.at - from.at))) best = e;
    if (best !== null) return best;
  }
  return null;
}
