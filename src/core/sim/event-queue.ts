// The simulator's totally ordered event queue (rule T3), with lazy cancellation. A reset timer, a sync interrupted by a crash, or an
// answered client leaves a stale entry, which is dropped when it reaches the head.
import { Heap } from '../../base/heap.ts';
import type { ClientId, EventNumber, Micros, NodeId } from '../../base/index.ts';
import type { SimClientSession } from './cluster/clients.ts';
import type { Flight, AnyProtocol, World } from './types.ts';

/** An event queue entry. It is stale once its node, session or client stores a newer `sequence` for the same kind of event. */
export interface ScheduledEvent<P extends AnyProtocol> {
  readonly at: Micros;
  readonly rank: number;
  readonly sequence: number;
  readonly cause: EventNumber;
  readonly what:
    | { readonly kind: 'deliver'; readonly flight: Flight<P> }
    | { readonly kind: 'sync'; readonly node: NodeId }
    | { readonly kind: 'group'; readonly node: NodeId }
    | { readonly kind: 'timer'; readonly node: NodeId; readonly timer: P['timer'] }
    | { readonly kind: 'client'; readonly session: SimClientSession['id']; readonly what: 'next' | 'timeout' | 'retry' }
    | { readonly kind: 'arrival'; readonly client: ClientId }
    /** The node processes the next item in its inbox. */
    | { readonly kind: 'wake'; readonly node: NodeId };
}

/** Rule T3: order of simultaneous events: disk syncs, then messages from a node to itself, then all other events. */
export const EVENT_TIE_BREAK_ORDER = { sync: 0, local: 1, other: 2 } as const;

export class EventQueue<P extends AnyProtocol> {
  private queue = new Heap<ScheduledEvent<P>>();
  /** Messages held until they are delivered manually, by ID. */
  private waiting = new Map<number, Flight<P>>();
  private sequence = 0;
  /** Sequence number of each client's next scheduled command under an open-loop load. */
  readonly arrivals = new Map<ClientId, number>();

  peek(): ScheduledEvent<P> | undefined {
    return this.queue.peek();
  }

  pop(): ScheduledEvent<P> | undefined {
    return this.queue.pop();
  }

  /** Returns the entry's sequence number. */
  schedule(at: Micros, rank: number, cause: EventNumber, what: ScheduledEvent<P>['what']): number {
    const sequence = this.sequence++;
    this.queue.push({ at, rank, sequence, cause, what });
    return sequence;
  }

  /** Returns when the entry with this sequence number is due, or null if it is not in the queue. */
  dueAt(sequence: number): Micros | null {
    return this.queue.all().find((s) => s.sequence === sequence)?.at ?? null;
  }

  /** Returns the events that have caused the scheduled events and the held messages. */
  causes(): EventNumber[] {
    return [...this.queue.all().map(({ cause }) => cause), ...this.held().map(({ sentBy }) => sentBy)];
  }

  /** Holds an in-flight message outside the event queue, for manual delivery, until `takeFlight` removes it. */
  hold(flight: Flight<P>): void {
    this.waiting.set(flight.id, flight);
  }

  /** Returns the held messages, oldest first. */
  held(): readonly Flight<P>[] {
    return [...this.waiting.values()].sort((a, b) => a.id - b.id);
  }

  /** Returns all in-flight messages, including held messages, oldest first. */
  flights(): readonly Flight<P>[] {
    const flights = [...this.waiting.values()];
    for (const { what } of this.queue.all()) if (what.kind === 'deliver' && what.flight.from !== what.flight.to) flights.push(what.flight);
    return flights.sort((a, b) => a.id - b.id);
  }

  /** Returns the messages that nodes have sent to themselves at this instant and not yet handled. */
  localMessages(): readonly Flight<P>[] {
    return this.queue.all().flatMap(({ what }) => (what.kind === 'deliver' && what.flight.from === what.flight.to ? [what.flight] : []));
  }

  /** Makes one of the `localMessages` get lost at its turn, even if its node has restarted by then. */
  loseLocalMessage(flight: Flight<P>): void {
    const entry = this.queue.remove(({ what }) => what.kind === 'deliver' && what.flight.id === flight.id)!;
    this.queue.push({ ...entry, what: { kind: 'deliver', flight: { ...flight, fate: 'down' } } });
  }

  /** Removes and returns an in-flight message, or undefined if it is no longer in flight. */
  takeFlight(id: number): Flight<P> | undefined {
    const heldFlight = this.waiting.get(id);
    if (this.waiting.delete(id)) return heldFlight;
    const found = this.queue.remove(({ what }) => what.kind === 'deliver' && what.flight.id === id && what.flight.from !== what.flight.to);
    return found?.what.kind === 'deliver' ? found.what.flight : undefined;
  }

  /** Discards stale (canceled) entries from the head of the event queue, so that peeking never has to mutate state. */
  settle(world: World<P>): void {
    for (let s = this.queue.peek(); s !== undefined; s = this.queue.peek()) {
      const live = this.liveness(world, s);
      if (live === 'live') return;
      this.queue.pop();
      if (live === 'later' && s.what.kind === 'timer') {
        const t = world.node(s.what.node).timers.get(s.what.timer)!;
        t.tag = this.schedule(t.dueAt, EVENT_TIE_BREAK_ORDER.other, t.cause, s.what);
        t.queuedAt = t.dueAt;
      }
    }
  }

  clone(): EventQueue<P> {
    const copy = new EventQueue<P>();
    copy.queue = this.queue.clone();
    copy.waiting = new Map(this.waiting);
    copy.sequence = this.sequence;
    for (const [client, sequence] of this.arrivals) copy.arrivals.set(client, sequence);
    return copy;
  }

  private liveness(world: World<P>, s: ScheduledEvent<P>): 'live' | 'stale' | 'later' {
    const { what } = s;
    if (what.kind === 'deliver') return 'live';
    if (what.kind === 'arrival') return this.arrivals.get(what.client) === s.sequence ? 'live' : 'stale';
    if (what.kind === 'client') return world.session(what.session)?.timer === s.sequence ? 'live' : 'stale';
    const n = world.node(what.node);
    if (what.kind === 'wake') return n.wakeTag === s.sequence && n.inbox.length > 0 ? 'live' : 'stale';
    if (what.kind === 'sync') return n.disk.sync !== null && n.syncTag === s.sequence ? 'live' : 'stale';
    if (what.kind === 'group') return n.disk.groupDueAt !== null && n.groupTag === s.sequence ? 'live' : 'stale';
    const t = n.timers.get(what.timer);
    if (t === undefined || t.tag !== s.sequence) return 'stale';
    return t.dueAt > s.at ? 'later' : 'live';
  }
}
