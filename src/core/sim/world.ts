// The discrete-event simulator: nodes, disks, network and clients. `step()` pops the earliest event in a total order (rule T3), passes it
// to a pure node step and executes the effects. All randomness comes from named streams of one seed (rule T1), time is integer microseconds
// (rule T2), and inputs come from outside (rule T5). A header and its inputs therefore produce the same run on every machine. It does not
// use the UI, files or the wall clock.
import {
  assert,
  assertNever,
  AssertionFailure,
  nodeName,
  randomBetween,
  cloneRandomStream,
  makeRandomStream,
  isClient,
  USER_CLIENT_ID,
  addTextToDigest,
  cloneDigest,
  digestValue,
  makeDigest,
  type RandomStream,
  type Address,
  type ClientId,
  type EventNumber,
  type Micros,
  type NodeId,
  type Digest,
} from '../../base/index.ts';
import { makeSessionId, initialNodeCount } from '../../consensus/index.ts';
import { EventQueue, EVENT_TIE_BREAK_ORDER, type ScheduledEvent } from './event-queue.ts';
import {
  cloneSession,
  makeClientSession,
  onClientRedirect,
  onClientReply,
  onClientTimeout,
  onOpenLoopArrival,
  scheduleOpenLoopArrival,
  sendNextCommand,
  sendRequest,
  type SimClientSession,
} from './cluster/clients.ts';
import { initialMembers, type WorldConfig } from './config/config.ts';
import { maxSessionsPerClient } from './cluster/disk.ts';
import { EventRecorder, mixEventIntoDigest } from './event-recorder.ts';
import { isOldEngine } from './engines.ts';
import { OLD_ENGINES } from './old-engines.ts';
import type { EventRecord, Flight, EventTrigger, SimulatorNote, SimulationInput, RunHeader, AnyProtocol, Protocol } from './types.ts';
import { applyWorldInput } from './apply-input.ts';
import { Network } from './cluster/network.ts';
import { onMessageArrived, onGroupCommitDue, onSyncComplete, onNodeTimer, onNodeWake } from './cluster/node-host.ts';
import { bootNode, cloneSimNode, makeSimNode, type SimNode } from './cluster/sim-node.ts';
import { nodeSettingsOf } from './config/node-settings.ts';
import { protocolSimulationOf } from './protocol/protocol.ts';

/** One simulated cluster with its network and clients. Mutable; `clone()` returns an independent copy that shares immutable data. */
export class World<P extends AnyProtocol> {
  /** The protocol implementation that the nodes run. */
  readonly rules: Protocol<P>;
  readonly header: RunHeader<P>;
  /** The current configuration, including changes made by inputs. */
  config: WorldConfig;
  /** The time of the last event. */
  now: Micros = 0;
  /** The number of executed events, which is also the next event's number. */
  events: EventNumber = 0;
  nodes: readonly SimNode<P>[] = [];
  sessions: SimClientSession[] = [];
  network: Network<P>;
  clientStream: RandomStream;
  faultStream: RandomStream;
  timerStream: RandomStream;
  diskStream: RandomStream;
  stallStream: RandomStream;
  /** The queue of scheduled events. */
  agenda = new EventQueue<P>();
  /** Records everything that the current event does, such as sending messages and writing to disk. */
  readonly recorder = new EventRecorder<P>();
  private running: Digest = makeDigest();
  /** First client session index of this run. Earlier runs on the same disks used the lower indexes. */
  private readonly firstSession: number;

  constructor(rules: Protocol<P>, header: RunHeader<P>, firstSession = maxSessionsPerClient(header)) {
    this.rules = rules;
    this.header = header;
    this.config = header.config;
    const { seed } = header.config;
    this.network = new Network(rules, seed);
    this.clientStream = makeRandomStream(seed, 'clients');
    this.faultStream = makeRandomStream(seed, 'faults');
    this.timerStream = makeRandomStream(seed, 'timers');
    this.diskStream = makeRandomStream(seed, 'disks');
    this.stallStream = makeRandomStream(seed, 'disk stalls');
    this.firstSession = firstSession;
    if (header.student !== undefined) addTextToDigest(this.running, header.student);
  }

  /** Returns the time of the next event, or null if none is scheduled. */
  nextAt(): Micros | null {
    return this.agenda.peek()?.at ?? null;
  }

  nextKind(): EventTrigger<AnyProtocol>['kind'] | null {
    const kind = this.agenda.peek()?.what.kind ?? null;
    if (kind === 'arrival') return 'client';
    return kind === 'wake' ? 'deliver' : kind;
  }

  /** If the next event is a sync, returns all nodes whose syncs complete at that instant. These syncs run before any other event. */
  syncsDue(): readonly NodeId[] {
    const next = this.agenda.peek();
    if (next === undefined || next.what.kind !== 'sync') return [];
    return this.nodes.filter((n) => n.status !== 'paused' && n.disk.sync?.dueAt === next.at).map((n) => n.id);
  }

  /** Returns the in-flight messages, oldest first. */
  flights(): readonly Flight<P>[] {
    return this.agenda.flights();
  }

  isCut(from: Address, to: Address): boolean {
    return this.network.isCut(from, to);
  }

  /** Returns a hash of all events executed so far, which verifies that a replay is deterministic (rule T6). */
  digest(): number {
    return digestValue(this.running);
  }

  node(id: NodeId): SimNode<P> {
    const found = this.nodes[id - 1];
    if (found === undefined) throw new AssertionFailure(`there is no ${nodeName(id)}`);
    return found;
  }

  session(id: SimClientSession['id']): SimClientSession | undefined {
    for (const s of this.sessions) if (s.id === id) return s;
    return undefined;
  }

  /** Executes the next event. Returns null if none is scheduled. */
  step(): EventRecord<P> | null {
    const next = this.agenda.pop();
    if (next === undefined) return null;
    this.now = next.at;
    this.recorder.clear();
    const cause = next.what.kind === 'wake' ? (this.node(next.what.node).inbox[0]?.cause ?? next.cause) : next.cause;
    const happening = this.execute(next);
    return this.finish(cause, this.actorOf(next), happening);
  }

  /**
   * Applies an input as the next event. Requires `now <= at <= nextAt()`. An invalid input, such as one for an unknown node or a delivered
   * message, becomes an event that changes nothing and records the reason.
   */
  apply(input: SimulationInput, at: Micros): EventRecord<P> {
    assert(at >= this.now && at <= (this.nextAt() ?? at), 'an input takes effect between two events', {
      at,
      now: this.now,
      next: this.nextAt(),
    });
    this.now = at;
    this.recorder.clear();
    const actor = applyWorldInput(this, input);
    return this.finish(null, actor, { kind: 'input', input });
  }

  clone(): World<P> {
    const w = new World(this.rules, this.header, this.firstSession);
    w.config = this.config;
    w.now = this.now;
    w.events = this.events;
    w.nodes = this.nodes.map((n) => cloneSimNode(this.rules, n));
    w.sessions = this.sessions.map(cloneSession);
    w.network = this.network.clone();
    w.clientStream = cloneRandomStream(this.clientStream);
    w.faultStream = cloneRandomStream(this.faultStream);
    w.timerStream = cloneRandomStream(this.timerStream);
    w.diskStream = cloneRandomStream(this.diskStream);
    w.stallStream = cloneRandomStream(this.stallStream);
    w.agenda = this.agenda.clone();
    w.running = cloneDigest(this.running);
    return w;
  }

  // The methods below are internal to `sim/`; the client and fault modules call them.

  note(note: SimulatorNote<P>): void {
    this.recorder.addWorldNote(note);
  }

  /** Sends a message. Messages to the sender itself bypass the network. `departsAt` defaults to the current time. */
  send(from: Address, to: Address, message: P['message'], departsAt: Micros = this.now): void {
    if (from === to) {
      const flight = this.network.sendToSelf(from, message, this.now, this.events);
      this.agenda.schedule(this.now, EVENT_TIE_BREAK_ORDER.local, this.events, { kind: 'deliver', flight });
      this.recorder.addFlight(flight);
      return;
    }
    for (const flight of this.network.send(this.config, from, to, message, departsAt, this.events)) this.launch(flight);
  }

  /** Schedules a message's delivery. A message held for manual delivery stays out of the event queue. */
  launch(flight: Flight<P>, rank: number = EVENT_TIE_BREAK_ORDER.other): void {
    if (flight.waits === true) this.agenda.hold(flight);
    else this.agenda.schedule(Math.max(this.now, flight.endsAt), rank, flight.sentBy, { kind: 'deliver', flight });
    this.recorder.addFlight(flight);
  }

  scheduleClient(s: SimClientSession, what: 'next' | 'timeout' | 'retry', after: Micros): void {
    s.timer = this.agenda.schedule(this.now + after, EVENT_TIE_BREAK_ORDER.other, this.events, { kind: 'client', session: s.id, what });
  }

  scheduleArrival(client: ClientId, after: Micros): void {
    this.agenda.arrivals.set(
      client,
      this.agenda.schedule(this.now + after, EVENT_TIE_BREAK_ORDER.other, this.events, { kind: 'arrival', client }),
    );
  }

  /** Propagates the current configuration to every node. */
  applySettings(): void {
    const settings = nodeSettingsOf(this);
    for (const n of this.nodes) n.node.settings = settings;
  }

  /** Opens a client session with an ID that no earlier run on these disks has used (rule S1). */
  open(client: ClientId, nth: number, to: NodeId): SimClientSession {
    const s = makeClientSession(client, this.firstSession + nth, to);
    this.sessions.push(s);
    this.network.join(client);
    return s;
  }

  /** Matches the clients to `config.clients`. New clients start, and surplus clients stop after their current command. */
  reconcileClients(): void {
    if (this.config.oneValue) return;
    for (let i = 1; i <= this.config.clients; i++) {
      const client = USER_CLIENT_ID + i;
      const s = this.sessions.find((x) => x.client === client) ?? this.open(client, 0, this.nodes[(i - 1) % this.nodes.length]!.id);
      if (this.config.load === 'open') {
        if (!this.agenda.arrivals.has(client)) scheduleOpenLoopArrival(this, client);
      } else if (s.state === 'idle' && s.timer < 0)
        this.scheduleClient(s, 'next', randomBetween(this.clientStream, 1, Math.max(1, this.config.thinkMicros)));
    }
  }

  private finish(cause: EventNumber | null, actor: Address, happening: EventTrigger<P>): EventRecord<P> {
    const { notes, noteActors, worldNotes, sent, written, held } = this.recorder;
    const { events: number, now: at } = this;
    const record: EventRecord<P> = { number, at, cause, actor, happening, notes, noteActors, worldNotes, sent, written, held };
    this.events++;
    mixEventIntoDigest(this.running, record);
    const acted = this.nodes[actor - 1];
    if (acted !== undefined) this.rules.mixNode(this.running, acted.node);
    this.agenda.settle(this);
    return record;
  }

  private execute(s: ScheduledEvent<P>): EventTrigger<P> {
    const { what } = s;
    switch (what.kind) {
      case 'wake':
        return onNodeWake(this, this.node(what.node)) as EventTrigger<P>;
      case 'arrival':
        this.agenda.arrivals.delete(what.client);
        onOpenLoopArrival(this, what.client);
        return { kind: 'client', client: what.client, session: makeSessionId(what.client, 0), what: 'next' };
      case 'deliver':
        return this.deliver(what.flight, s);
      case 'sync':
        return onSyncComplete(this, this.node(what.node), s);
      case 'group':
        onGroupCommitDue(this, this.node(what.node), s);
        return what;
      case 'timer':
        onNodeTimer(this, this.node(what.node), what.timer, s);
        return what;
      case 'client':
        return this.onClient(what.session, what.what);
      default:
        return assertNever(what);
    }
  }

  private deliver(flight: Flight<P>, s: ScheduledEvent<P>): EventTrigger<P> {
    const { from, to, message } = flight;
    if (flight.fate === 'lost') return { kind: 'lose', flight, why: 'loss' };
    const blockage = flight.fate === 'arrive' ? this.network.findBlockage(from, to, message) : flight.fate;
    if (blockage !== null) return { kind: 'lose', flight, why: blockage };
    if (isClient(to)) this.toClient(message);
    else {
      const n = this.node(to);
      // A node that is still replaying its log cannot receive messages.
      if (n.status === 'crashed' || this.now < n.readyAt) return { kind: 'lose', flight, why: 'down' };
      onMessageArrived(this, n, s);
    }
    return s.what as EventTrigger<P>; // The queue entry already has the shape of an `EventTrigger`, so it is reused.
  }

  private toClient(m: P['message']): void {
    if (m.type !== 'Reply' && m.type !== 'Redirect') return;
    const s = this.session(m.session);
    if (s === undefined) return;
    if (m.type === 'Reply') onClientReply(this, s, m);
    else onClientRedirect(this, s, m);
  }

  private onClient(id: SimClientSession['id'], what: 'next' | 'timeout' | 'retry'): EventTrigger<P> {
    const s = this.session(id)!;
    s.timer = -1;
    if (what === 'next') sendNextCommand(this, s);
    else if (what === 'timeout') onClientTimeout(this, s);
    else sendRequest(this, s);
    return { kind: 'client', client: s.client, session: id, what };
  }

  private actorOf(s: ScheduledEvent<P>): Address {
    const { what } = s;
    if (what.kind === 'deliver') return what.flight.to;
    if (what.kind === 'client') return this.session(what.session)!.client;
    return what.kind === 'arrival' ? what.client : what.node;
  }

  /** Starts the nodes and the client workload. Called once, by `makeWorldForProtocol`. */
  begin(): void {
    if (this.config.rules !== undefined) addTextToDigest(this.running, `${this.config.rules.api} ${this.config.rules.source}`);
    const members = initialMembers(Math.max(initialNodeCount(this.config), this.header.disks?.length ?? 0));
    const settings = nodeSettingsOf(this);
    this.nodes = members.map((id, i) => makeSimNode(this.rules, id, this.config, settings, this.header.disks?.[i]));
    for (const n of this.nodes) bootNode(this, n, this.header.disks?.[n.id - 1] === undefined);
    this.reconcileClients();
    this.recorder.clear();
    this.agenda.settle(this);
  }
}

export type AnyWorld = World<AnyProtocol>;

/** Creates the initial world for a run header. `rules` must implement the protocol that the header names. */
export function makeWorldForProtocol<P extends AnyProtocol>(rules: Protocol<P>, header: RunHeader<P>): World<P> {
  const { engine } = header.config;
  assert(!isOldEngine(engine) || OLD_ENGINES.has(engine), 'an earlier engine is loaded before its run starts', { engine });
  const world = new World(rules, header);
  world.begin();
  return world;
}

export const makeAnyWorld = (header: RunHeader): AnyWorld => makeWorldForProtocol(protocolSimulationOf(header.config).rules, header);
