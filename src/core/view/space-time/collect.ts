// Builds space-time diagram data while a time range is replayed. If there are too many messages to draw, keeps those nearest to the focus
// time and marks the range as truncated.
import type { ClientId, EventNumber, Micros, NodeId } from '../../../base/index.ts';
import type { Moment } from '../../history/moment.ts';
import { formatCommandId, formatOperation, type Operation } from '../../../protocols/common/index.ts';
import { nodeStateReaderOf, type AnyEventRecord, type AnyInFlightMessage, type AnySimNode, type AnyWorld } from '../../sim/index.ts';
import { toMessageAppearance } from '../project-flight.ts';
import { toBallotViewModel } from '../labels.ts';
import { DiskSyncCollector } from './collect-disks.ts';
import { DiagramEventCollector } from './collect-events.ts';
import { MAX_DIAGRAM_MESSAGES } from './model.ts';
import type { MessageOutcome, DiagramMessage, DiagramOperation, SpaceTimeData, NodeStateSpan } from './model.ts';

/** When the diagram is truncated, the fraction of retained messages that were sent before `focusTime`. */
const SHARE_BEFORE = 0.6;

/** Accumulates the diagram data for one time range. Mutable; do not share. */
export class SpaceTimeCollector {
  private readonly flights: MessageCollector;
  private readonly disks: DiskSyncCollector;
  private readonly events = new DiagramEventCollector();
  private readonly nodes: NodeStateSpanCollector;
  private readonly operations: OperationCollector;
  private readonly first: number;
  private readonly from: Micros;
  private readonly heartbeats: boolean;

  /** Takes the simulation state at the start of the time range. */
  constructor({ world, event }: Moment, heartbeats: boolean) {
    this.flights = new MessageCollector(world, heartbeats);
    this.disks = new DiskSyncCollector(world);
    this.nodes = new NodeStateSpanCollector(world);
    this.operations = new OperationCollector(world);
    this.first = event;
    this.from = world.now;
    this.heartbeats = heartbeats;
  }

  /** Records an event, given the simulation state just after it. */
  add(record: AnyEventRecord, moment: Moment): void {
    this.flights.add(record, moment.world);
    this.disks.add(record);
    this.events.add(record, moment);
    this.nodes.add(record, moment.world);
    this.operations.add(record);
  }

  /**
   * Takes the simulation state after the last event. `to` is the end of the range. If the data must be truncated, messages nearest to
   * `focusTime` are kept.
   */
  finish({ world, event }: Moment, to: Micros, focusTime: Micros, leftOut: SpaceTimeData['leftOut']): SpaceTimeData {
    const operations = this.operations.finish();
    const events = this.events.all;
    const flights = this.flights.finish(new Set(events.flatMap((e) => (e.faint === true ? [] : [e.event]))));
    const clients = new Set([...operations.map((o) => o.client), ...flights.flatMap((f) => [f.from, f.to].filter((a) => a >= 100))]);
    const base: SpaceTimeData = {
      from: this.from,
      to,
      first: this.first,
      end: event,
      nodes: world.nodes.map((n) => n.id),
      clients: [...clients].sort((a, b) => a - b),
      flights,
      events,
      stretches: this.nodes.finish(to),
      syncs: this.disks.finish(to),
      operations,
      leftOut,
      heartbeats: this.heartbeats,
    };
    return truncateDiagramData(base, focusTime, MAX_DIAGRAM_MESSAGES);
  }
}

/** Narrows the diagram's time range so that it contains at most `maxFlights` messages around `focusTime`. */
export function truncateDiagramData(s: SpaceTimeData, focusTime: Micros, maxFlights: number): SpaceTimeData {
  const { flights } = s;
  if (flights.length <= maxFlights) return s;
  const before = flights.findIndex((f) => f.sentAt > focusTime);
  const focusIndex = before === -1 ? flights.length : before;
  const start = Math.max(0, Math.min(focusIndex - Math.floor(maxFlights * SHARE_BEFORE), flights.length - maxFlights));
  const retained = flights.slice(start, start + maxFlights);
  const from = start === 0 ? s.from : flights[start - 1]!.sentAt + 1;
  const next = flights[start + maxFlights];
  const to = next === undefined ? s.to : Math.max(from, next.sentAt - 1);
  return clipToRange({ ...s, flights: retained }, from, to, {
    earlier: s.leftOut.earlier || start > 0,
    later: s.leftOut.later || next !== undefined,
  });
}

function clipToRange(s: SpaceTimeData, from: Micros, to: Micros, leftOut: SpaceTimeData['leftOut']): SpaceTimeData {
  const events = s.events.filter((e) => e.at >= from && e.at <= to);
  return {
    ...s,
    from,
    to,
    first: events[0]?.event ?? s.first,
    end: events.length === 0 ? s.end : events.at(-1)!.event + 1,
    events,
    flights: s.flights.map((f) => clipFlight(f, to)),
    stretches: s.stretches.filter((x) => x.to >= from && x.from <= to),
    syncs: s.syncs.filter((x) => x.endsAt >= from && x.writtenAt <= to),
    operations: s.operations.filter((o) => (o.to ?? to) >= from && o.from <= to),
    leftOut,
  };
}

/** Marks a message that ends after `to` as still in flight. */
const clipFlight = (f: DiagramMessage, to: Micros): DiagramMessage =>
  f.end === 'under way' || f.endsAt <= to ? f : { ...f, end: 'under way', endedBy: null };

type MutableFlight = { -readonly [K in keyof DiagramMessage]: DiagramMessage[K] };

const END_BY_LOSS_REASON = { loss: 'lost', cut: 'cut', 'standing-loss': 'standing-loss', down: 'down', hand: 'dropped' } as const;

/** Tracks each message in a time range from send to arrival, loss or drop. Mutable; do not share. */
export class MessageCollector {
  private readonly all = new Map<number, MutableFlight>();
  /** If false, heartbeats that changed nothing are omitted. */
  private readonly heartbeats: boolean;

  /** Takes the simulation state before the first event, and records the messages already in flight. */
  constructor(world: AnyWorld, heartbeats: boolean) {
    this.heartbeats = heartbeats;
    for (const f of world.flights()) this.sent(f, world);
  }

  add({ number, at, happening: h, sent, worldNotes }: AnyEventRecord, world: AnyWorld): void {
    if (h.kind === 'deliver') this.ended(h.flight, at, number, 'arrived');
    if (h.kind === 'lose') this.ended(h.flight, at, number, END_BY_LOSS_REASON[h.why]);
    for (const n of worldNotes) if (n.kind === 'dropped') this.ended(n.flight, at, number, 'dropped');
    if (h.kind === 'input' && h.input.kind === 'power-failure') for (const f of this.all.values()) this.ended(f, at, number, 'dropped');
    for (const f of sent) this.sent(f, world);
  }

  /** Returns the messages in send order. If heartbeats are hidden, keeps only those that ended at one of `effectiveEvents`. */
  finish(effectiveEvents: ReadonlySet<EventNumber>): DiagramMessage[] {
    const shouldKeep = (f: DiagramMessage): boolean =>
      this.heartbeats || f.shape !== 'heartbeat' || (f.endedBy !== null && effectiveEvents.has(f.endedBy));
    return [...this.all.values()].filter(shouldKeep);
  }

  private sent(f: AnyInFlightMessage, world: AnyWorld): void {
    if (f.from === f.to) return; // Messages to self do not use the network.
    const appearance = toMessageAppearance(world, f);
    this.all.set(f.id, { ...appearance, endsAt: f.endsAt, end: 'under way', sentBy: f.sentBy, endedBy: null });
  }

  // A message queued for a busy processor or a paused node is delivered twice. Only the first delivery counts as its arrival.
  private ended(f: Pick<AnyInFlightMessage, 'id'>, at: Micros, by: EventNumber, end: MessageOutcome): void {
    const known = this.all.get(f.id);
    if (known === undefined || known.end !== 'under way') return;
    known.end = end;
    known.endsAt = at;
    known.endedBy = by;
    if (end === 'arrived') known.arrivesAt = at;
  }
}

/** Tracks each node's status, role, leader and ballot as time spans. Mutable; do not share. */
export class NodeStateSpanCollector {
  private readonly now = new Map<NodeId, NodeStateSpan>();
  private readonly done: NodeStateSpan[] = [];

  constructor(world: AnyWorld) {
    for (const n of world.nodes) this.now.set(n.id, nodeSpanOf(world, n, world.now));
  }

  add({ at, actor, happening: h, noteActors }: AnyEventRecord, world: AnyWorld): void {
    if (h.kind === 'input' || noteActors !== null) for (const n of world.nodes) this.observe(world, n, at);
    else {
      const n = world.nodes[actor - 1];
      if (n !== undefined) this.observe(world, n, at);
    }
  }

  finish(to: Micros): NodeStateSpan[] {
    return [...this.done, ...[...this.now.values()].map((s) => ({ ...s, to }))];
  }

  private observe(world: AnyWorld, n: AnySimNode, at: Micros): void {
    const before = this.now.get(n.id);
    const after = nodeSpanOf(world, n, at);
    if (before !== undefined && isSameState(before, after)) return;
    if (before !== undefined && before.from < at) this.done.push({ ...before, to: at });
    this.now.set(n.id, after);
  }
}

function nodeSpanOf(world: AnyWorld, n: AnySimNode, at: Micros): NodeStateSpan {
  const { node, status, id } = n;
  const base = { node: id, from: at, to: at, status };
  if (status === 'crashed') return { ...base, role: 'follower', leader: 0, ballot: null };
  const ballot = toBallotViewModel(nodeStateReaderOf(world).ballot(node));
  return { ...base, role: node.role, leader: node.leader, ballot };
}

const isSameState = (a: NodeStateSpan, b: NodeStateSpan): boolean =>
  a.status === b.status && a.role === b.role && a.leader === b.leader && a.ballot?.text === b.ballot?.text;

/** Tracks client operations from request to response. Mutable; do not share. */
export class OperationCollector {
  private readonly open = new Map<number, DiagramOperation>();
  private readonly done: DiagramOperation[] = [];

  constructor(world: AnyWorld) {
    for (const s of world.sessions)
      if (s.operation !== null) this.open.set(s.id, startOperation(s.client, formatCommandId(s.id, s.sequence), s.operation, s.since));
  }

  add({ number, at, worldNotes }: AnyEventRecord): void {
    for (const n of worldNotes) {
      if (n.kind === 'invoke' && n.attempt === 1)
        this.open.set(n.session, startOperation(n.client, formatCommandId(n.session, n.sequence), n.operation, at));
      if (n.kind !== 'answered') continue;
      const found = this.open.get(n.session);
      if (found === undefined) continue;
      this.done.push({ ...found, to: at, answeredBy: number });
      this.open.delete(n.session);
    }
  }

  finish(): DiagramOperation[] {
    return [...this.done, ...this.open.values()];
  }
}

function startOperation(client: ClientId, command: string, operation: Operation, from: Micros): DiagramOperation {
  return { client, command, label: formatOperation(operation), from, to: null, answeredBy: null };
}
