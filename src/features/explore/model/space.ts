// The states of a cluster as rows of whole numbers: a node, the clients, the messages under way and what the checks know are numbered by themselves,
// and what an act does to one of them is worked out once, by the engine, however many states it stands in.
import { isClient, type NodeId, type Slot } from '../../../base/units.ts';
import { printEntry } from '../../../protocols/common/entry.ts';
import type { AnyChecks } from '../../../core/checks/any-checks.ts';
import { explorableOf } from '../../../core/search/explorable.ts';
import type { SimSession } from '../../../core/sim/clients.ts';
import type { Violation } from '../../../core/sim/events.ts';
import { cloneSimNode, type AnyNode } from '../../../core/sim/sim-node.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import type { Act, ClientAct, Letter, NodeAct } from './acts.ts';
import { timesOf, type Bounds, type Fault } from '../../../core/search/bounds.ts';
import { canonical } from './canonical.ts';
import { Interner, Memo } from './interner.ts';
import { Rig, settled, settledSession, type Seen } from './rig.ts';
import { StateTable } from './state-table.ts';

/** An act, and what is asked of it again and again. */
export interface Labelled {
  readonly act: Act;
  /** Where it happens: a node’s place, from 0; then the clients’. −1: everywhere. */
  readonly part: number;
  /** The number of the message that it takes out of the air; −1: none. */
  readonly takes: number;
  readonly fault: Fault | null;
}

export interface Effect {
  /** The number of the node, or of the clients, afterwards. */
  readonly after: number;
  readonly sent: readonly number[];
  readonly seen: readonly Seen[];
  readonly isCrash: boolean;
}

/** What the checks know, and what they have found; the entry chosen in each slot that was open. */
export interface Judgement {
  readonly checks: AnyChecks;
  readonly violation: Violation | null;
  readonly chosen: readonly (readonly [Slot, string])[];
}

/** What says nothing about what can still happen: counters for people, places of records, what is the same in every state. */
const SAYS_NOTHING: readonly string[] = ['settings', 'replayed', 'lsn', 'nextLsn', 'upTo', 'lost', 'clock', 'counts', 'found'];

/** Owned. */
export class Space {
  readonly rig: Rig;
  readonly nodes = new Interner<AnyNode>();
  readonly clients = new Interner<readonly SimSession[]>();
  readonly letters = new Interner<Letter>();
  readonly airs = new Interner<readonly number[]>();
  readonly judgements = new Interner<Judgement>();
  readonly acts = new Interner<Labelled>();
  readonly effects: Effect[] = [];
  /** How many nodes there are. */
  readonly size: number;
  private readonly skip: ReadonlySet<string>;
  private readonly mayCrash: boolean;
  private readonly acksMatter: boolean;
  private readonly groups: StateTable;
  private readonly group: Int32Array;
  private readonly openFrom: Slot;
  private readonly openTo: Slot;

  constructor(world: AnyWorld, checks: AnyChecks, bounds: Bounds) {
    this.rig = new Rig(world);
    this.size = world.nodes.length;
    // Where no timer may fire, it does not matter which are set.
    const protocol = explorableOf(world);
    this.acksMatter = protocol.acksMatter(world, bounds);
    this.skip = new Set([...SAYS_NOTHING, ...(bounds.timers > 0 ? [] : ['timers']), ...(this.acksMatter ? [] : protocol.ackFields)]);
    this.mayCrash = bounds.crashes > 0 || world.nodes.some((n) => n.status === 'crashed');
    this.groups = new StateTable(this.size);
    this.group = new Int32Array(this.size);
    this.openFrom = firstOpen(world, checks);
    this.openTo = bounds.slots;
  }

  /** Columns of a row: the nodes, the clients, the messages under way, the judgement, the faults that have come. */
  get width(): number {
    return this.size + 4;
  }

  /** The row that the exploration starts from. */
  start(world: AnyWorld, checks: AnyChecks): Int32Array {
    const flights = world.flights().filter((f) => f.fate === 'arrive');
    const arrived = world.nodes.flatMap((n) => n.inbox.flatMap((s) => (s.what.kind === 'deliver' ? [s.what.flight] : [])));
    const air = [...flights, ...arrived].map(({ from, to, message }) => this.letter({ from, to, message }));
    return Int32Array.from([
      ...world.nodes.map((n) => this.node(settled(cloneSimNode(world.rules, n)))),
      this.sessions(world.sessions.map(settledSession)),
      this.air(air),
      this.judgement(checks.clone(), null),
      0,
    ]);
  }

  label(act: Act, part: number, takes = -1, fault: Fault | null = null): number {
    const key = act.kind === 'deliver' ? `${takes}${act.again ? '+' : ''}` : canonical(act, this.skip);
    return this.acts.numberOf(key, { act, part, takes, fault });
  }

  /** `waits`: how often time has passed. */
  effect(part: number, before: number, act: number, waits: number): number {
    return this.steps.get(part, before, act, waits);
  }

  private readonly steps = new Memo((part, before, label, waits) => {
    const { act } = this.acts.at(label);
    if (part === this.size) {
      const done = this.rig.onClients(this.clients.at(before), act as ClientAct, waits);
      return this.keep(this.sessions(done.after), done.sent, done.seen, false);
    }
    const done = this.rig.onNode(this.nodes.at(before), act as NodeAct, waits);
    return this.keep(this.node(done.after), done.sent, done.seen, act.kind === 'crash');
  });

  private keep(after: number, sent: readonly Letter[], seen: readonly Seen[], isCrash: boolean): number {
    return this.effects.push({ after, sent: sent.map((l) => this.letter(l)), seen, isCrash }) - 1;
  }

  /** The messages under way after an effect that took one of them (−1: none). */
  airAfter(air: number, takes: number, effect: number): number {
    return takes < 0 && this.effects[effect]!.sent.length === 0 ? air : this.aired.get(air, takes, effect);
  }

  private readonly aired = new Memo((air, takes, effect) => {
    const list = this.airs.at(air).slice();
    if (takes >= 0) list.splice(list.indexOf(takes), 1);
    return this.air([...list, ...this.effects[effect]!.sent]);
  });

  /** The same without the answers that come too late to matter at that part. */
  withoutSpent(air: number, part: number, state: number, waits: number): number {
    return this.unspent.get(air, part, state, waits);
  }

  private readonly unspent = new Memo((air, part, state, waits) => {
    const list = this.airs.at(air);
    const left = list.filter((l) => this.partOf(this.letters.at(l)) !== part || !this.isSpent(l, part, state, waits));
    return left.length === list.length ? air : this.air(left);
  });

  private isSpent(letter: number, part: number, state: number, waits: number): boolean {
    const { message } = this.letters.at(letter);
    // A client gets only answers, and the numbers of its requests only rise (S1).
    if (part < this.size && !explorableOf(this.rig.world).isSpent(this.nodes.at(state), message, this.mayCrash, this.acksMatter))
      return false;
    const { after, sent, seen } = this.effects[this.effect(part, state, this.delivery(letter), waits)]!;
    return after === state && sent.length === 0 && seen.every(({ record: r }) => r.worldNotes.length === 0 && r.written.length === 0);
  }

  /** What a node, or the clients, may do by themselves in that state. */
  own(part: number, state: number): readonly number[] {
    const known = (this.owned[part] ??= []);
    return (known[state] ??= part === this.size ? this.ofClients(state) : this.ofNode(part, this.nodes.at(state)));
  }
  private readonly owned: (readonly number[])[][] = [];

  private ofNode(part: number, n: AnyNode): number[] {
    const node = n.id;
    if (n.status === 'crashed') return [this.label({ kind: 'restart', node }, part)];
    const labels = n.disk.sync === null ? [] : [this.label({ kind: 'sync', node }, part)];
    if (n.status === 'up' && n.node.role !== 'leader') labels.push(this.label({ kind: 'campaign', node }, part, -1, 'candidacies'));
    for (let keeps = 0; keeps <= n.disk.rows.length - n.disk.durable; keeps++)
      labels.push(this.label({ kind: 'crash', node, keeps }, part, -1, 'crashes'));
    // The time-out after which it stands is counted as such.
    for (const timer of n.timers.keys())
      if (timer !== 'election') labels.push(this.label({ kind: 'timer', node, timer }, part, -1, 'timers'));
    return labels;
  }

  private ofClients(state: number): number[] {
    const waiting = this.clients.at(state).filter((s) => s.operation !== null);
    return waiting.map((s) => this.label({ kind: 'retry', session: s.id }, this.size, -1, 'retries'));
  }

  command(nth: number, to: NodeId): number {
    return this.label({ kind: 'command', nth, to }, this.size, -1, 'commands');
  }

  wait(): number {
    return this.label({ kind: 'wait' }, -1, -1, 'waits');
  }

  /** The message arrives, and a copy of it stays under way. */
  secondDelivery(letter: number): number {
    const { act, part } = this.acts.at(this.delivery(letter));
    return this.label({ ...(act as Extract<Act, { kind: 'deliver' }>), again: true }, part, letter, 'copies');
  }

  delivery(letter: number): number {
    return (this.deliveries[letter] ??= this.label(
      { kind: 'deliver', letter: this.letters.at(letter), again: false },
      this.partOf(this.letters.at(letter)),
      letter,
    ));
  }
  private readonly deliveries: number[] = [];

  /** What the checks make of an effect. `row`: the state afterwards, for those that look at every disk. */
  judge(judgement: number, effect: number, row: Int32Array): number {
    for (let i = 0; i < this.size; i++) this.group[i] = row[i]!;
    if (!this.effects[effect]!.isCrash) return this.judged.get(judgement, effect);
    const known = this.groups.find(this.group);
    return this.judged.get(judgement, effect, 1 + (known >= 0 ? known : this.groups.add(this.group)));
  }

  private readonly judged = new Memo((judgement, effect) => {
    const { checks, violation } = this.judgements.at(judgement);
    const next = checks.clone();
    const nodes = Array.from(this.group, (n) => this.nodes.at(n));
    let found = violation;
    for (const { record, after } of this.effects[effect]!.seen) {
      this.rig.world.nodes = after === null ? nodes : nodes.map((n) => (n.id === after.id ? after : n));
      found ??= next.observe(record, this.rig.world);
    }
    return this.judgement(next, found);
  });

  /** Whether something stands above the last slot that is looked at. */
  isBeyond(node: number): boolean {
    return (this.beyond[node] ??= this.nodes.at(node).node.log.last() > this.openTo);
  }
  private readonly beyond: boolean[] = [];

  partOf({ to }: Letter): number {
    return isClient(to) ? this.size : to - 1;
  }

  private node(n: AnyNode): number {
    return this.nodes.numberOf(canonical(n, this.skip), n);
  }

  private sessions(s: readonly SimSession[]): number {
    return this.clients.numberOf(canonical(s, this.skip), s);
  }

  private letter(l: Letter): number {
    return this.letters.numberOf(canonical(l, this.skip), l);
  }

  private air(letters: readonly number[]): number {
    const sorted = letters.slice().sort((a, b) => a - b);
    return this.airs.numberOf(sorted.join(), sorted);
  }

  private judgement(checks: AnyChecks, violation: Violation | null): number {
    const chosen: (readonly [Slot, string])[] = [];
    for (let slot = this.openFrom; slot <= this.openTo; slot++) {
      const choice = checks.chosen(slot);
      if (choice !== undefined) chosen.push([slot, printEntry(choice.entry)]);
    }
    const key = canonical([checks, violation?.invariant], this.skip);
    return this.judgements.numberOf(key, { checks, violation, chosen });
  }
}

/** The first slot in which nothing is chosen yet, whoever knows it. */
export function firstOpen(world: AnyWorld, checks: AnyChecks): Slot {
  let slot = 1 + world.nodes.reduce((most, n) => Math.max(most, n.node.commitIndex), 0);
  while (checks.chosen(slot) !== undefined) slot++;
  return slot;
}

export const waitsIn = (used: number): number => timesOf(used, 'waits');
