// Computes an event's causal past within a time range, to highlight it in the diagram and describe it in text.
import type { EventNumber, NodeId, Slot } from '../../../base/index.ts';
import type { DiagramEvent, SpaceTimeData } from './model.ts';

export interface CausalPast {
  readonly events: ReadonlySet<EventNumber>;
  readonly flights: ReadonlySet<number>;
  /** Intervals between a cause and its effect on the same node or client, such as a timer wait or a disk sync. */
  readonly waits: readonly { readonly from: DiagramEvent; readonly to: DiagramEvent }[];
  /** Causing events that occurred before the start of the diagram's time range. */
  readonly earlier: readonly EventNumber[];
}

const EMPTY_CAUSAL_PAST: CausalPast = { events: new Set(), flights: new Set(), waits: [], earlier: [] };

/** Returns the event and all its transitive causes. */
export function findCausalPast({ events, flights, first }: SpaceTimeData, event: EventNumber): CausalPast {
  const known = new Map(events.map((e) => [e.event, e]));
  const drawn = new Set(flights.map((f) => f.id));
  const found = new Set<EventNumber>();
  const flightIds = new Set<number>();
  const waits: { from: DiagramEvent; to: DiagramEvent }[] = [];
  const earlier = new Set<EventNumber>();
  const open = [event];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (found.has(next)) continue;
    const e = known.get(next);
    if (e === undefined) {
      if (next < first) earlier.add(next);
      continue;
    }
    found.add(next);
    if (e.flight !== undefined && drawn.has(e.flight)) flightIds.add(e.flight);
    for (const cause of e.because) {
      open.push(cause);
      const from = known.get(cause);
      if (from !== undefined && from.actor === e.actor) waits.push({ from, to: e });
    }
  }
  return { events: found, flights: flightIds, waits, earlier: [...earlier].sort((a, b) => a - b) };
}

/** The selection and hover state shared by all views. */
export interface DiagramSelection {
  readonly event: EventNumber | null;
  readonly flight: number | null;
  readonly slot: Slot | null;
  readonly node: NodeId | null;
  /** The hovered command, such as `c1#7`, or ''. */
  readonly command: string;
}

export interface DiagramHighlight extends CausalPast {
  /** True if anything is highlighted, in which case the rest is dimmed. */
  readonly any: boolean;
}

export const NO_SELECTION: DiagramSelection = { event: null, flight: null, slot: null, node: null, command: '' };
export const NO_HIGHLIGHT: DiagramHighlight = { any: false, ...EMPTY_CAUSAL_PAST };

/** Highlights the selection's causal past, the hovered command's messages, or a selected slot. */
export function computeHighlight(s: SpaceTimeData, selection: DiagramSelection): DiagramHighlight {
  const past = selectionCausalPast(s, selection);
  if (past !== null) return { any: true, ...past };
  const { command, slot } = selection;
  if (command === '' && slot === null) return NO_HIGHLIGHT;
  const flights = s.flights.filter((f) => (command === '' ? f.slot === slot && f.shape === 'phase2' : f.command === command));
  const events = s.events.filter((e) => (command === '' ? e.learned?.some((l) => l.slot === slot) === true : e.command === command));
  if (flights.length === 0 && events.length === 0) return NO_HIGHLIGHT;
  return { any: true, ...EMPTY_CAUSAL_PAST, flights: new Set(flights.map((f) => f.id)), events: new Set(events.map((e) => e.event)) };
}

// A selected event or message takes priority over hover. Returns null if the selection is outside the time range.
function selectionCausalPast(s: SpaceTimeData, { event, flight }: DiagramSelection): CausalPast | null {
  if (event !== null && event >= s.first && event < s.end) return findCausalPast(s, event);
  const message = s.flights.find((f) => f.id === flight);
  if (message === undefined) return null;
  // A message sent before the time range has no known causes.
  const past = message.sentBy === null ? EMPTY_CAUSAL_PAST : findCausalPast(s, message.sentBy);
  const end = message.endedBy === null ? [] : [message.endedBy];
  return { ...past, events: new Set([...past.events, ...end]), flights: new Set([...past.flights, message.id]) };
}
