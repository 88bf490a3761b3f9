// A history that the explorer found, as a run: the real world is led through the same acts by ordinary inputs, messages held and delivered, disks
// held up, at times that it accepts. Only when it shows the same in the end is the history one that can be told.
import type { EventNumber, Micros, NodeId } from '../../../base/units.ts';
import { printEntry } from '../../../protocols/common/entry.ts';
import { holds, type Condition } from '../../../core/scenario/condition.ts';
import type { AnyChecks } from '../../../core/checks/any-checks.ts';
import { explorableOf } from '../../../core/search/explorable.ts';
import type { AnyRecord, AnyFlight, Violation } from '../../../core/sim/events.ts';
import type { Input, JournalEntry } from '../../../core/sim/inputs.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import type { Act, Letter } from './acts.ts';
import { canonical } from './canonical.ts';
import type { Shown } from './explore.ts';

import { halfLease, isToItself, newCommand } from './rig.ts';

type What = Shown['what'];

export interface Replayed {
  /** What must be done from the moment on. */
  readonly journal: readonly JournalEntry[];
  /** How many events the run has then, and the time of the last. */
  readonly events: EventNumber;
  readonly at: Micros;
  readonly violation: Violation | null;
}

/**
 * How much time an act is given: as long as messages travel, to begin with; less, where time-outs would come between. `alive`: heartbeats go on
 * meanwhile, for a history that needs much time. `sleep`: so does a node whose time-out would come between, until it is its turn: a message that it
 * is handed first puts the time-out off.
 */
interface Pace {
  readonly gap: Micros | 'as messages travel';
  readonly alive: boolean;
  readonly sleep: boolean;
}
const PACES: readonly Pace[] = [
  { gap: 'as messages travel', alive: false, sleep: false },
  { gap: 2_000, alive: false, sleep: false },
  { gap: 1, alive: false, sleep: false },
  { gap: 'as messages travel', alive: true, sleep: false },
  { gap: 1, alive: true, sleep: false },
  { gap: 1, alive: true, sleep: true },
];

/** Null: the real engine does not come to the same. `world` and `checks`: of the moment; copied. `condition`: what was asked. */
export function replay(world: AnyWorld, checks: AnyChecks, what: What, acts: readonly Act[], condition: Condition | null): Replayed | null {
  for (const pace of PACES) {
    const player = new Player(world.clone(), checks.clone(), acts, pace);
    if (player.play() && player.shows(what, condition)) return player.replayed(what);
  }
  return null;
}

/** Times, and the numbers of heartbeats, are others in a run where time passes. */
const DIFFERS: ReadonlySet<string> = new Set(['sentAt', 'round']);
const textOf = ({ from, to, message }: Letter): string => {
  const { ballot, ...rest } = message as { readonly ballot?: unknown };
  return `${from} ${to} ${canonical(ballot, new Set())} ${canonical(rest, DIFFERS)}`;
};

/** Events of one history, at most: some wait for what never comes. */
const MOST_EVENTS = 5_000;

/** Used once. */
class Player {
  private readonly world: AnyWorld;
  private readonly checks: AnyChecks;
  private readonly acts: readonly Act[];
  private readonly pace: Pace;
  /** Heartbeats that are to arrive, and their answers: a leader that nobody answers steps down (E6). */
  private beats: AnyFlight[] = [];
  private readonly alive = new Set<number>();
  private readonly journal: JournalEntry[] = [];
  private readonly wasByHand: boolean;
  private violation: Violation | null = null;
  private last: AnyRecord | null = null;
  private steps = 0;
  /** Virtual time: that of the last event, or later. */
  private now: Micros;
  /** Which act is next. */
  private next = 0;

  constructor(world: AnyWorld, checks: AnyChecks, acts: readonly Act[], pace: Pace) {
    this.world = world;
    this.checks = checks;
    this.acts = acts;
    this.pace = pace;
    this.wasByHand = world.config.byHand;
    this.now = world.now;
  }

  /** False: something came between. */
  play(): boolean {
    if (!this.atOnce()) return false;
    if (!this.wasByHand) this.input({ kind: 'set', field: 'byHand', value: true });
    for (const f of this.world.flights()) this.hold(f);
    for (const n of this.world.nodes) if (n.status === 'paused') this.input({ kind: 'resume', node: n.id });
    for (; this.next < this.acts.length && this.violation === null; this.next++) if (!this.act(this.acts[this.next]!)) return false;
    return true;
  }

  shows(what: What, condition: Condition | null): boolean {
    if (what.kind === 'violation') return this.violation?.invariant === what.violation.invariant;
    if (what.kind === 'condition') return condition !== null && holds(condition, this.last, this.world, this.violation);
    const choice = this.checks.chosen(what.slot);
    return choice !== undefined && printEntry(choice.entry) === what.entry;
  }

  replayed(what: What): Replayed {
    // What comes after is the run’s own again.
    if (what.kind !== 'violation') for (const n of this.world.nodes) this.wake(n.id);
    if (what.kind !== 'violation' && !this.wasByHand) this.input({ kind: 'set', field: 'byHand', value: false });
    return { journal: this.journal, events: this.world.events, at: this.world.now, violation: this.violation };
  }

  // Whoever sleeps is woken for its turn.
  private wake(node: NodeId): void {
    if (this.world.nodes[node - 1]?.status === 'paused') this.input({ kind: 'resume', node });
  }

  private act(act: Act): boolean {
    if ('node' in act && act.kind !== 'campaign') this.wake(act.node);
    switch (act.kind) {
      case 'deliver':
        return this.deliver(act.letter, act.again);
      case 'sync':
        return this.sync(act.node);
      case 'timer':
        return this.untilTimer(act) && (!this.isTooEarly(act) || this.untilTimer(act));
      case 'wait':
        return this.pass(this.now + halfLease(this.world.header.config));
      case 'retry':
        return this.untilRetry(act.session);
      case 'command':
        return this.doNow({ kind: 'command', operation: newCommand(act.nth), to: act.to });
      case 'crash':
      case 'restart':
      case 'campaign':
        return this.doNow(act);
    }
  }

  private doNow(input: Input): boolean {
    if (!this.pass(this.now + this.gap())) return false;
    if (input.kind === 'campaign') this.wake(input.node);
    return this.input(input);
  }

  private gap(): Micros {
    return this.pace.gap === 'as messages travel' ? 1_000 : this.pace.gap;
  }

  private deliver(letter: Letter, again: boolean): boolean {
    const text = textOf(letter);
    const flight = this.world.flights().find((f) => textOf(f) === text);
    if (flight === undefined) return false;
    const soon = this.now + this.gap();
    if (!this.pass(this.pace.gap === 'as messages travel' ? Math.max(soon, flight.arrivesAt) : soon)) return false;
    if (again) this.input({ kind: 'duplicate', flight: flight.id });
    this.wake(letter.to);
    return this.arrive(flight.id);
  }

  private arrive(flight: number): boolean {
    if (!this.input({ kind: 'deliver', flight })) return false;
    const came = (r: AnyRecord | null): boolean => r?.happening.kind === 'deliver' && r.happening.flight.id === flight;
    for (let n = 0; n < 10 && this.violation === null && !came(this.last); n++) this.step();
    return this.atOnce();
  }

  // What a sync releases to its own node is a part of the act.
  private atOnce(): boolean {
    while (this.violation === null && isToItself(this.world)) if (!this.step()) return false;
    return true;
  }

  private sync(node: NodeId): boolean {
    const { sync } = this.world.node(node).disk;
    if (sync === null || !this.pass(sync.dueAt - 1)) return false;
    for (const n of this.world.nodes) if (n.id !== node && n.disk.sync?.dueAt === sync.dueAt) this.holdUp(n.id, sync.dueAt);
    while (this.violation === null && this.world.node(node).disk.sync === sync) if (!this.step()) return false;
    return this.atOnce();
  }

  private untilTimer({ node, timer }: Extract<Act, { kind: 'timer' }>): boolean {
    const due = (): Micros | undefined => this.world.node(node).timers.get(timer)?.dueAt;
    const at = due();
    if (at === undefined || !this.pass(at - 1)) return false;
    while (this.violation === null && due() === at) if (!this.step()) return false;
    return true;
  }

  // A node that measures how long it has waited may send again only at the next tick.
  private isTooEarly({ timer }: Extract<Act, { kind: 'timer' }>): boolean {
    return timer === 'resend' && explorableOf(this.world).age !== undefined && this.last?.sent.length === 0;
  }

  private untilRetry(session: number): boolean {
    const attempt = (): number | undefined => this.world.session(session)?.attempt;
    const before = attempt();
    while (this.violation === null && attempt() === before) {
      const next = this.world.nextAt();
      if (next === null || !this.pass(Math.max(next, this.now + 1_000))) return false;
    }
    return true;
  }

  // Time passes. Disks whose sync is not to end yet are held up; what nodes and clients do by themselves meanwhile waits under way; a node that
  // starts an election unasked is too much.
  private pass(until: Micros): boolean {
    for (let next = this.world.agenda.peek(); next !== undefined && next.at <= until; next = this.world.agenda.peek()) {
      if (this.violation !== null) return true;
      if (++this.steps > MOST_EVENTS) return false;
      const { what } = next;
      if (what.kind === 'timer' && (what.timer === 'election' || what.timer === 'candidacy')) {
        if (!this.pace.sleep || !this.input({ kind: 'pause', node: what.node })) return false;
        if (!this.step()) return false;
      } else if (what.kind === 'sync') this.holdUp(what.node, until);
      else if (!this.step()) return false;
      for (let beat = this.beats.shift(); beat !== undefined; beat = this.beats.shift()) {
        this.alive.add(beat.id);
        this.arrive(beat.id);
      }
    }
    this.now = Math.max(this.now, until);
    return true;
  }

  // Until about when its sync is to end.
  private holdUp(node: NodeId, until: Micros): void {
    const { sync } = this.world.node(node).disk;
    const acts = this.acts.slice(this.next + 1);
    const ends = acts.findIndex((a) => a.kind === 'sync' && a.node === node);
    const later = (ends < 0 ? acts.length : ends) * this.gap();
    this.input({ kind: 'stall', node, micros: Math.max(1, until - sync!.dueAt + 1 + later) });
  }

  private input(input: Input): boolean {
    const { world } = this;
    const at = Math.min(this.now, world.nextAt() ?? Infinity);
    this.journal.push({ event: world.events, at, input });
    const record = world.apply(input, at);
    this.saw(record);
    return !record.worldNotes.some((n) => n.kind === 'refused');
  }

  private step(): boolean {
    if (++this.steps > MOST_EVENTS) return false;
    const record = this.world.step();
    if (record !== null) this.saw(record);
    return record !== null;
  }

  private saw(record: AnyRecord): void {
    if (record.happening.kind !== 'input' || !('flight' in record.happening.input)) this.last = record;
    this.now = Math.max(this.now, this.world.now);
    this.violation ??= this.checks.observe(record, this.world);
    const { happening } = record;
    if (this.violation !== null || (happening.kind === 'input' && 'flight' in happening.input)) return;
    for (const f of record.sent) this.hold(f);
    if ((this.pace.alive && happening.kind === 'timer') || (happening.kind === 'deliver' && this.alive.has(happening.flight.id)))
      this.beats.push(...record.sent.filter((f) => explorableOf(this.world).keepsAlive(f.message)));
  }

  // Messages of clients, and those that left before, wait as the others do.
  private hold(f: AnyFlight): void {
    if (f.waits !== true && f.fate === 'arrive' && f.from !== f.to) this.input({ kind: 'hold', flight: f.id });
  }
}
