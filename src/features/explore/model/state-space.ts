// Represents cluster states as rows of integers. Node states, client states, sets of in-flight messages and check states are interned
// separately, so the engine computes an action's effect on a component only once, however many states share it.
import { isClient, type NodeId, type Slot } from '../../../base/units.ts';
import { formatEntry } from '../../../protocols/common/entry.ts';
import type { InvariantChecks } from '../../../core/checks/invariant-checks.ts';
import { modelCheckerAdapterFor } from '../../../core/search/protocol-adapter.ts';
import type { SimClientSession } from '../../../core/sim/clients.ts';
import type { Violation } from '../../../core/sim/events.ts';
import { cloneSimNode, type AnySimNode } from '../../../core/sim/sim-node.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import type { ExplorerAction, ExplorerClientAction, ExplorerMessage, ExplorerNodeAction } from './actions.ts';
import { unpackFaultCount, type ExplorationBounds, type ModelCheckerFault } from '../../../core/search/bounds.ts';
import { toCanonicalString } from './canonical.ts';
import { ValueInterner, MemoizedIntFunction } from './interner.ts';
import { ExplorerActionExecutor, clearNodeTiming, clearClientSessionTiming, type EventWithNodeState } from './action-executor.ts';
import { IntTupleHashSet } from './state-table.ts';

export interface ExplorerActionInfo {
  readonly act: ExplorerAction;
  /** The part of the state that the action affects: a zero-based node index, the node count for the clients, or -1 for all. */
  readonly part: number;
  /** The ID of the in-flight message that the action consumes, or -1. */
  readonly takes: number;
  readonly fault: ModelCheckerFault | null;
}

export interface InternedActionResult {
  /** Interned ID of the node or client state after the action. */
  readonly after: number;
  readonly sent: readonly number[];
  readonly seen: readonly EventWithNodeState[];
  readonly isCrash: boolean;
}

/** The invariant checker's state, its violation if any, and the entry chosen in each initially undecided slot. */
export interface InvariantCheckState {
  readonly checks: InvariantChecks;
  readonly violation: Violation | null;
  readonly chosen: readonly (readonly [Slot, string])[];
}

/** Fields that do not affect future behavior: statistics, record positions, and values that are equal in all states. */
const IGNORED_FIELDS: readonly string[] = ['settings', 'replayed', 'lsn', 'nextLsn', 'upTo', 'lost', 'clock', 'counts', 'found'];

/** Mutable; do not share an instance between explorations. */
export class ExplorerStateSpace {
  readonly executor: ExplorerActionExecutor;
  readonly nodes = new ValueInterner<AnySimNode>();
  readonly clients = new ValueInterner<readonly SimClientSession[]>();
  readonly messages = new ValueInterner<ExplorerMessage>();
  readonly inFlightSets = new ValueInterner<readonly number[]>();
  readonly checkStates = new ValueInterner<InvariantCheckState>();
  readonly acts = new ValueInterner<ExplorerActionInfo>();
  readonly effects: InternedActionResult[] = [];
  readonly size: number;
  private readonly skip: ReadonlySet<string>;
  private readonly mayCrash: boolean;
  private readonly acksMatter: boolean;
  private readonly groups: IntTupleHashSet;
  private readonly group: Int32Array;
  private readonly openFrom: Slot;
  private readonly openTo: Slot;

  constructor(world: AnyWorld, checks: InvariantChecks, bounds: ExplorationBounds) {
    this.executor = new ExplorerActionExecutor(world);
    this.size = world.nodes.length;
    // If the exploration bounds allow no timer to fire, ignore timers when comparing states.
    const protocol = modelCheckerAdapterFor(world);
    this.acksMatter = protocol.acksMatter(world, bounds);
    this.skip = new Set([...IGNORED_FIELDS, ...(bounds.timers > 0 ? [] : ['timers']), ...(this.acksMatter ? [] : protocol.ackFields)]);
    this.mayCrash = bounds.crashes > 0 || world.nodes.some((n) => n.status === 'crashed');
    this.groups = new IntTupleHashSet(this.size);
    this.group = new Int32Array(this.size);
    this.openFrom = firstUnchosenSlot(world, checks);
    this.openTo = bounds.slots;
  }

  /** Integers per encoded state: one per node, plus the clients, in-flight messages, invariant checker and fault counters. */
  get width(): number {
    return this.size + 4;
  }

  /** Encodes the initial cluster state as a row of integers. */
  start(world: AnyWorld, checks: InvariantChecks): Int32Array {
    const flights = world.flights().filter((f) => f.fate === 'arrive');
    const arrived = world.nodes.flatMap((n) => n.inbox.flatMap((s) => (s.what.kind === 'deliver' ? [s.what.flight] : [])));
    const air = [...flights, ...arrived].map(({ from, to, message }) => this.letter({ from, to, message }));
    return Int32Array.from([
      ...world.nodes.map((n) => this.node(clearNodeTiming(cloneSimNode(world.rules, n)))),
      this.sessions(world.sessions.map(clearClientSessionTiming)),
      this.internInFlightSet(air),
      this.internCheckState(checks.clone(), null),
      0,
    ]);
  }

  label(action: ExplorerAction, part: number, takes = -1, fault: ModelCheckerFault | null = null): number {
    const key = action.kind === 'deliver' ? `${takes}${action.again ? '+' : ''}` : toCanonicalString(action, this.skip);
    return this.acts.intern(key, { act: action, part, takes, fault });
  }

  /** Returns the ID of the action's memoized result. `waits` is the number of `wait` actions so far. */
  effect(part: number, before: number, action: number, waits: number): number {
    return this.steps.get(part, before, action, waits);
  }

  private readonly steps = new MemoizedIntFunction((part, before, label, waits) => {
    const { act } = this.acts.at(label);
    if (part === this.size) {
      const outcome = this.executor.onClients(this.clients.at(before), act as ExplorerClientAction, waits);
      return this.addEffect(this.sessions(outcome.after), outcome.sent, outcome.seen, false);
    }
    const outcome = this.executor.onNode(this.nodes.at(before), act as ExplorerNodeAction, waits);
    return this.addEffect(this.node(outcome.after), outcome.sent, outcome.seen, act.kind === 'crash');
  });

  private addEffect(after: number, sent: readonly ExplorerMessage[], seen: readonly EventWithNodeState[], isCrash: boolean): number {
    return this.effects.push({ after, sent: sent.map((l) => this.letter(l)), seen, isCrash }) - 1;
  }

  /** Returns the ID of the in-flight message set after an action that consumed message `takes` (-1 for none). */
  inFlightAfter(air: number, takes: number, effect: number): number {
    return takes < 0 && this.effects[effect]!.sent.length === 0 ? air : this.inFlightMemo.get(air, takes, effect);
  }

  private readonly inFlightMemo = new MemoizedIntFunction((air, takes, effect) => {
    const list = this.inFlightSets.at(air).slice();
    if (takes >= 0) list.splice(list.indexOf(takes), 1);
    return this.internInFlightSet([...list, ...this.effects[effect]!.sent]);
  });

  /** Removes the in-flight replies that can no longer affect the node (or the clients) identified by `part`. */
  withoutSpent(air: number, part: number, state: number, waits: number): number {
    return this.withoutSpentMemo.get(air, part, state, waits);
  }

  private readonly withoutSpentMemo = new MemoizedIntFunction((air, part, state, waits) => {
    const list = this.inFlightSets.at(air);
    const remaining = list.filter((l) => this.partOf(this.messages.at(l)) !== part || !this.isSpent(l, part, state, waits));
    return remaining.length === list.length ? air : this.internInFlightSet(remaining);
  });

  private isSpent(letter: number, part: number, state: number, waits: number): boolean {
    const { message } = this.messages.at(letter);
    // Only nodes need the `isSpent` check: a client ignores an old reply forever, as request numbers never decrease (rule S1).
    if (
      part < this.size &&
      !modelCheckerAdapterFor(this.executor.world).isSpent(this.nodes.at(state), message, this.mayCrash, this.acksMatter)
    )
      return false;
    const { after, sent, seen } = this.effects[this.effect(part, state, this.delivery(letter), waits)]!;
    return after === state && sent.length === 0 && seen.every(({ record: r }) => r.worldNotes.length === 0 && r.written.length === 0);
  }

  /** Returns the actions that a node or the clients can start on their own in this state. */
  spontaneousActions(part: number, state: number): readonly number[] {
    const known = (this.spontaneousCache[part] ??= []);
    return (known[state] ??= part === this.size ? this.clientActions(state) : this.nodeActions(part, this.nodes.at(state)));
  }
  private readonly spontaneousCache: (readonly number[])[][] = [];

  private nodeActions(part: number, n: AnySimNode): number[] {
    const node = n.id;
    if (n.status === 'crashed') return [this.label({ kind: 'restart', node }, part)];
    const labels = n.disk.sync === null ? [] : [this.label({ kind: 'sync', node }, part)];
    if (n.status === 'up' && n.node.role !== 'leader') labels.push(this.label({ kind: 'campaign', node }, part, -1, 'candidacies'));
    for (let keeps = 0; keeps <= n.disk.rows.length - n.disk.durable; keeps++)
      labels.push(this.label({ kind: 'crash', node, keeps }, part, -1, 'crashes'));
    // Skip the election timer, which the model checker represents with the `campaign` action.
    for (const timer of n.timers.keys())
      if (timer !== 'election') labels.push(this.label({ kind: 'timer', node, timer }, part, -1, 'timers'));
    return labels;
  }

  private clientActions(state: number): number[] {
    const waiting = this.clients.at(state).filter((s) => s.operation !== null);
    return waiting.map((s) => this.label({ kind: 'retry', session: s.id }, this.size, -1, 'retries'));
  }

  command(nth: number, to: NodeId): number {
    return this.label({ kind: 'command', nth, to }, this.size, -1, 'commands');
  }

  wait(): number {
    return this.label({ kind: 'wait' }, -1, -1, 'waits');
  }

  /** Returns the action that delivers the message and leaves a duplicate in flight. */
  duplicateDelivery(letter: number): number {
    const { act, part } = this.acts.at(this.delivery(letter));
    return this.label({ ...(act as Extract<ExplorerAction, { kind: 'deliver' }>), again: true }, part, letter, 'copies');
  }

  delivery(letter: number): number {
    return (this.deliveries[letter] ??= this.label(
      { kind: 'deliver', letter: this.messages.at(letter), again: false },
      this.partOf(this.messages.at(letter)),
      letter,
    ));
  }
  private readonly deliveries: number[] = [];

  /** Returns the invariant checker's state after an action. `row` is the new cluster state, for checks that read every disk. */
  applyChecks(judgement: number, effect: number, row: Int32Array): number {
    for (let i = 0; i < this.size; i++) this.group[i] = row[i]!;
    if (!this.effects[effect]!.isCrash) return this.checksMemo.get(judgement, effect);
    const known = this.groups.find(this.group);
    return this.checksMemo.get(judgement, effect, 1 + (known >= 0 ? known : this.groups.add(this.group)));
  }

  private readonly checksMemo = new MemoizedIntFunction((judgement, effect) => {
    const { checks, violation } = this.checkStates.at(judgement);
    const next = checks.clone();
    const nodes = Array.from(this.group, (n) => this.nodes.at(n));
    let found = violation;
    for (const { record, after } of this.effects[effect]!.seen) {
      this.executor.world.nodes = after === null ? nodes : nodes.map((n) => (n.id === after.id ? after : n));
      found ??= next.observe(record, this.executor.world);
    }
    return this.internCheckState(next, found);
  });

  /** Whether the node's log extends past the last slot that the model checker explores. */
  isBeyond(node: number): boolean {
    return (this.beyond[node] ??= this.nodes.at(node).node.log.last() > this.openTo);
  }
  private readonly beyond: boolean[] = [];

  partOf({ to }: ExplorerMessage): number {
    return isClient(to) ? this.size : to - 1;
  }

  private node(n: AnySimNode): number {
    return this.nodes.intern(toCanonicalString(n, this.skip), n);
  }

  private sessions(s: readonly SimClientSession[]): number {
    return this.clients.intern(toCanonicalString(s, this.skip), s);
  }

  private letter(l: ExplorerMessage): number {
    return this.messages.intern(toCanonicalString(l, this.skip), l);
  }

  private internInFlightSet(letters: readonly number[]): number {
    const sorted = letters.slice().sort((a, b) => a - b);
    return this.inFlightSets.intern(sorted.join(), sorted);
  }

  private internCheckState(checks: InvariantChecks, violation: Violation | null): number {
    const chosen: (readonly [Slot, string])[] = [];
    for (let slot = this.openFrom; slot <= this.openTo; slot++) {
      const choice = checks.chosen(slot);
      if (choice !== undefined) chosen.push([slot, formatEntry(choice.entry)]);
    }
    const key = toCanonicalString([checks, violation?.invariant], this.skip);
    return this.checkStates.intern(key, { checks, violation, chosen });
  }
}

/** Returns the first slot without a chosen entry. An entry counts as chosen even if no node has learned that. */
export function firstUnchosenSlot(world: AnyWorld, checks: InvariantChecks): Slot {
  let slot = 1 + world.nodes.reduce((max, n) => Math.max(max, n.node.commitIndex), 0);
  while (checks.chosen(slot) !== undefined) slot++;
  return slot;
}

export const waitActionCount = (used: number): number => unpackFaultCount(used, 'waits');
