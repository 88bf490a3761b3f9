// Makes the space–time diagram's stretch of a run, event by event, while it is executed again. Bounded: where there are more messages than can be
// told apart, those nearest to the moment asked about stay, and the stretch says that it was cut.
import type { ClientId, EventNumber, Micros, NodeId } from '../../../base/units.ts';
import type { Moment } from '../../history/moment.ts';
import { commandName, printOperation, type Operation } from '../../../protocols/common/entry.ts';
import type { AnyFlight, AnyRecord } from '../../sim/events.ts';
import { readerOf } from '../../sim/reader.ts';
import type { AnyNode } from '../../sim/sim-node.ts';
import type { AnyWorld } from '../../sim/world.ts';
import { signsOf } from '../project-flight.ts';
import { ballotFrame } from '../words.ts';
import { DiskLog } from './collect-disks.ts';
import { EventLog } from './collect-events.ts';
import { MAX_PAST_FLIGHTS, type FlightEnd, type PastFlight, type PastOperation, type SpaceTime, type Stretch } from './model.ts';

/** Of the messages that stay, the share that lies before the moment asked about. */
const SHARE_BEFORE = 0.6;

/** One owner. */
export class SpaceTimeCollector {
  private readonly flights: FlightLog;
  private readonly disks: DiskLog;
  private readonly events = new EventLog();
  private readonly nodes: NodeLog;
  private readonly operations: OperationLog;
  private readonly first: number;
  private readonly from: Micros;
  private readonly heartbeats: boolean;

  /** `moment`: where the stretch begins. */
  constructor({ world, event }: Moment, heartbeats: boolean) {
    this.flights = new FlightLog(world, heartbeats);
    this.disks = new DiskLog(world);
    this.nodes = new NodeLog(world);
    this.operations = new OperationLog(world);
    this.first = event;
    this.from = world.now;
    this.heartbeats = heartbeats;
  }

  /** `moment`: just after the event. */
  add(record: AnyRecord, moment: Moment): void {
    this.flights.add(record, moment.world);
    this.disks.add(record);
    this.events.add(record, moment);
    this.nodes.add(record, moment.world);
    this.operations.add(record);
  }

  /** `moment`: where the stretch ends; `to`: up to when nothing more happens. `about`: what is nearest to it stays. */
  finish({ world, event }: Moment, to: Micros, about: Micros, leftOut: SpaceTime['leftOut']): SpaceTime {
    const operations = this.operations.finish();
    const events = this.events.finish();
    const flights = this.flights.finish(new Set(events.flatMap((e) => (e.faint === true ? [] : [e.event]))));
    const clients = new Set([...operations.map((o) => o.client), ...flights.flatMap((f) => [f.from, f.to].filter((a) => a >= 100))]);
    const whole: SpaceTime = {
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
    return bounded(whole, about, MAX_PAST_FLIGHTS);
  }
}

/** The stretch with at most `most` messages: those around `about`. */
export function bounded(s: SpaceTime, about: Micros, most: number): SpaceTime {
  const { flights } = s;
  if (flights.length <= most) return s;
  const before = flights.findIndex((f) => f.sentAt > about);
  const here = before === -1 ? flights.length : before;
  const start = Math.max(0, Math.min(here - Math.floor(most * SHARE_BEFORE), flights.length - most));
  const kept = flights.slice(start, start + most);
  const from = start === 0 ? s.from : flights[start - 1]!.sentAt + 1;
  const next = flights[start + most];
  const to = next === undefined ? s.to : Math.max(from, next.sentAt - 1);
  return within({ ...s, flights: kept }, from, to, {
    earlier: s.leftOut.earlier || start > 0,
    later: s.leftOut.later || next !== undefined,
  });
}

function within(s: SpaceTime, from: Micros, to: Micros, leftOut: SpaceTime['leftOut']): SpaceTime {
  const events = s.events.filter((e) => e.at >= from && e.at <= to);
  return {
    ...s,
    from,
    to,
    first: events[0]?.event ?? s.first,
    end: events.length === 0 ? s.end : events.at(-1)!.event + 1,
    events,
    flights: s.flights.map((f) => endedWithin(f, to)),
    stretches: s.stretches.filter((x) => x.to >= from && x.from <= to),
    syncs: s.syncs.filter((x) => x.endsAt >= from && x.writtenAt <= to),
    operations: s.operations.filter((o) => (o.to ?? to) >= from && o.from <= to),
    leftOut,
  };
}

/** What ends after the stretch is under way at its end. */
const endedWithin = (f: PastFlight, to: Micros): PastFlight =>
  f.end === 'under way' || f.endsAt <= to ? f : { ...f, end: 'under way', endedBy: null };

// The messages of a stretch of the run, followed from event to event: sent, arrived, lost, dropped by hand, or still under way at its end.
// Reads the world, never changes it.

type Open = { -readonly [K in keyof PastFlight]: PastFlight[K] };

const LOST: Readonly<Record<'loss' | 'cut' | 'down' | 'hand', FlightEnd>> = { loss: 'lost', cut: 'cut', down: 'down', hand: 'dropped' };

/** One owner. */
export class FlightLog {
  private readonly all = new Map<number, Open>();
  /** Whether all heartbeats are wanted, or only those of which something came. */
  private readonly heartbeats: boolean;

  /** `world`: before the first event; what is under way there belongs to the stretch. */
  constructor(world: AnyWorld, heartbeats: boolean) {
    this.heartbeats = heartbeats;
    for (const f of world.flights()) this.sent(f, world);
  }

  add({ number, at, happening: h, sent, worldNotes }: AnyRecord, world: AnyWorld): void {
    if (h.kind === 'deliver') this.ended(h.flight, at, number, 'arrived');
    if (h.kind === 'lose') this.ended(h.flight, at, number, LOST[h.why]);
    for (const n of worldNotes) if (n.kind === 'dropped') this.ended(n.flight, at, number, 'dropped');
    if (h.kind === 'input' && h.input.kind === 'power-failure') this.allGone(at, number);
    for (const f of sent) this.sent(f, world);
  }

  /** In the order in which they were sent. `told`: events of which something came. */
  finish(told: ReadonlySet<EventNumber>): PastFlight[] {
    const wanted = (f: PastFlight): boolean => this.heartbeats || f.shape !== 'heartbeat' || (f.endedBy !== null && told.has(f.endedBy));
    return [...this.all.values()].filter(wanted);
  }

  private sent(f: AnyFlight, world: AnyWorld): void {
    if (f.from === f.to) return; // released by its own disk: no network
    const signs = signsOf(world, f);
    this.all.set(f.id, { ...signs, endsAt: f.endsAt, end: 'under way', sentBy: f.sentBy, endedBy: null });
  }

  // A message that waits for the processor, or for a paused node to be resumed, comes up a second time: it arrived the first time.
  private ended(f: AnyFlight, at: Micros, by: EventNumber, end: FlightEnd): void {
    const known = this.all.get(f.id);
    if (known === undefined || known.end !== 'under way') return;
    known.end = end;
    known.endsAt = at;
    known.endedBy = by;
    if (end === 'arrived') known.arrivesAt = at;
  }

  private allGone(at: Micros, by: EventNumber): void {
    for (const f of this.all.values())
      if (f.end === 'under way') {
        f.end = 'dropped';
        f.endsAt = at;
        f.endedBy = by;
      }
  }
}

// What stands on the lanes of a stretch of the run: what each node was and believed, until that changed, and each client's commands from asking
// to answer. Reads the world just after each event, never changes it.

/** One owner. */
export class NodeLog {
  private readonly now = new Map<NodeId, Stretch>();
  private readonly done: Stretch[] = [];

  constructor(world: AnyWorld) {
    for (const n of world.nodes) this.now.set(n.id, stretchOf(world, n, world.now));
  }

  add({ at, actor, happening: h, noteActors }: AnyRecord, world: AnyWorld): void {
    if (h.kind === 'input' || noteActors !== null) for (const n of world.nodes) this.look(world, n, at);
    else {
      const n = world.nodes[actor - 1];
      if (n !== undefined) this.look(world, n, at);
    }
  }

  finish(to: Micros): Stretch[] {
    return [...this.done, ...[...this.now.values()].map((s) => ({ ...s, to }))];
  }

  private look(world: AnyWorld, n: AnyNode, at: Micros): void {
    const before = this.now.get(n.id);
    const after = stretchOf(world, n, at);
    if (before !== undefined && same(before, after)) return;
    if (before !== undefined && before.from < at) this.done.push({ ...before, to: at });
    this.now.set(n.id, after);
  }
}

function stretchOf(world: AnyWorld, n: AnyNode, at: Micros): Stretch {
  const { node, status, id } = n;
  const whole = { node: id, from: at, to: at, status };
  if (status === 'crashed') return { ...whole, role: 'follower', leader: 0, ballot: null };
  const ballot = ballotFrame(readerOf(world).ballot(node));
  return { ...whole, role: node.role, leader: node.leader, ballot };
}

const same = (a: Stretch, b: Stretch): boolean =>
  a.status === b.status && a.role === b.role && a.leader === b.leader && a.ballot?.text === b.ballot?.text;

/** One owner. */
export class OperationLog {
  private readonly open = new Map<number, PastOperation>();
  private readonly done: PastOperation[] = [];

  constructor(world: AnyWorld) {
    for (const s of world.sessions)
      if (s.operation !== null)
        this.open.set(s.id, { ...asked(s.client, commandName(s.id, s.sequence), s.operation, s.since), askedBy: null });
  }

  add({ number, at, worldNotes }: AnyRecord): void {
    for (const n of worldNotes) {
      if (n.kind === 'invoke' && n.attempt === 1)
        this.open.set(n.session, { ...asked(n.client, commandName(n.session, n.sequence), n.operation, at), askedBy: number });
      if (n.kind !== 'answered') continue;
      const found = this.open.get(n.session);
      if (found === undefined) continue;
      this.done.push({ ...found, to: at, answeredBy: number });
      this.open.delete(n.session);
    }
  }

  finish(): PastOperation[] {
    return [...this.done, ...this.open.values()];
  }
}

const asked = (client: ClientId, command: string, operation: Operation, from: Micros): PastOperation & { askedBy: EventNumber | null } => ({
  client,
  command,
  label: printOperation(operation),
  from,
  to: null,
  askedBy: null,
  answeredBy: null,
});
