// Replays an explorer path in the real simulator using ordinary inputs: holding and delivering messages and stalling disks at valid times.
// A finding is reported only if the replay reproduces it.
import type { EventNumber, Micros, NodeId } from '../../../base/units.ts';
import { formatEntry } from '../../../protocols/common/entry.ts';
import { conditionHolds, type ScenarioCondition } from '../../../core/scenario/condition.ts';
import type { InvariantChecks } from '../../../core/checks/invariant-checks.ts';
import { modelCheckerAdapterFor } from '../../../core/search/protocol-adapter.ts';
import type { AnyEventRecord, AnyInFlightMessage, Violation } from '../../../core/sim/events.ts';
import type { SimulationInput, InputJournalEntry } from '../../../core/sim/inputs.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import type { ExplorerAction, ExplorerMessage } from './actions.ts';
import { toCanonicalString } from './canonical.ts';
import type { ExplorerFinding } from './explore.ts';
import { halfLeaseMicros, hasPendingSelfMessage, makeExplorerCommand } from './action-executor.ts';

type Outcome = ExplorerFinding['what'];

export interface ReproducedFinding {
  /** The simulator inputs that reproduce the outcome from the model checker's starting state. */
  readonly journal: readonly InputJournalEntry[];
  /** The run's event count after the replay, and the time of the last event. */
  readonly events: EventNumber;
  readonly at: Micros;
  readonly violation: Violation | null;
}

/**
 * A timing strategy for the replay. `gap` is the time per action: normally the message's travel time, or less if a timeout would interfere.
 * `alive` keeps delivering heartbeats, for long paths. `sleep` pauses a node whose timeout would interfere until its next action, so that a
 * delivered message can reset the timeout first.
 */
interface ReplayPace {
  readonly gap: Micros | 'as messages travel';
  readonly alive: boolean;
  readonly sleep: boolean;
}
const PACES: readonly ReplayPace[] = [
  { gap: 'as messages travel', alive: false, sleep: false },
  { gap: 2_000, alive: false, sleep: false },
  { gap: 1, alive: false, sleep: false },
  { gap: 'as messages travel', alive: true, sleep: false },
  { gap: 1, alive: true, sleep: false },
  { gap: 1, alive: true, sleep: true },
];

/**
 * Returns null if the simulator does not reproduce the outcome. `world` and `checks` are the starting state and are not modified.
 * `condition` is the queried condition, if any.
 */
export function reproduceExplorerFinding(
  world: AnyWorld,
  checks: InvariantChecks,
  outcome: Outcome,
  actions: readonly ExplorerAction[],
  condition: ScenarioCondition | null,
): ReproducedFinding | null {
  for (const pace of PACES) {
    const player = new PathReplayer(world.clone(), checks.clone(), actions, pace);
    if (player.play() && player.reproduces(outcome, condition)) return player.replayed(outcome);
  }
  return null;
}

/** Fields ignored when comparing messages, because timestamps and heartbeat numbers differ once time advances. */
const TIME_DEPENDENT_FIELDS: ReadonlySet<string> = new Set(['sentAt', 'round']);
const messageKey = ({ from, to, message }: ExplorerMessage): string => {
  const { ballot, ...rest } = message as { readonly ballot?: unknown };
  return `${from} ${to} ${toCanonicalString(ballot, new Set())} ${toCanonicalString(rest, TIME_DEPENDENT_FIELDS)}`;
};

/** Maximum events per replay. Some replays wait for an event that never happens. */
const MAX_REPLAY_EVENTS = 5_000;

/** Performs one replay attempt. Single use. */
class PathReplayer {
  private readonly world: AnyWorld;
  private readonly checks: InvariantChecks;
  private readonly acts: readonly ExplorerAction[];
  private readonly pace: ReplayPace;
  /** Heartbeats and replies waiting to be delivered. A leader that gets no replies steps down (rule E6). */
  private pendingHeartbeats: AnyInFlightMessage[] = [];
  private readonly alive = new Set<number>();
  private readonly journal: InputJournalEntry[] = [];
  private readonly wasByHand: boolean;
  private violation: Violation | null = null;
  private last: AnyEventRecord | null = null;
  private steps = 0;
  /** The replay's current virtual time, which may be later than its last event. */
  private now: Micros;
  /** Index of the next model checker action to replay. */
  private next = 0;

  constructor(world: AnyWorld, checks: InvariantChecks, actions: readonly ExplorerAction[], pace: ReplayPace) {
    this.world = world;
    this.checks = checks;
    this.acts = actions;
    this.pace = pace;
    this.wasByHand = world.config.byHand;
    this.now = world.now;
  }

  /** Replays the model checker's actions. Returns false if an event outside that sequence interfered. */
  play(): boolean {
    if (!this.deliverSelfMessages()) return false;
    if (!this.wasByHand) this.input({ kind: 'set', field: 'byHand', value: true });
    for (const f of this.world.flights()) this.hold(f);
    for (const n of this.world.nodes) if (n.status === 'paused') this.input({ kind: 'resume', node: n.id });
    for (; this.next < this.acts.length && this.violation === null; this.next++) if (!this.act(this.acts[this.next]!)) return false;
    return true;
  }

  reproduces(outcome: Outcome, condition: ScenarioCondition | null): boolean {
    if (outcome.kind === 'violation') return this.violation?.invariant === outcome.violation.invariant;
    if (outcome.kind === 'condition') return condition !== null && conditionHolds(condition, this.last, this.world, this.violation);
    const choice = this.checks.chosen(outcome.slot);
    return choice !== undefined && formatEntry(choice.entry) === outcome.entry;
  }

  replayed(outcome: Outcome): ReproducedFinding {
    // Resume paused nodes and automatic message delivery so that the run can continue.
    if (outcome.kind !== 'violation') for (const n of this.world.nodes) this.wake(n.id);
    if (outcome.kind !== 'violation' && !this.wasByHand) this.input({ kind: 'set', field: 'byHand', value: false });
    return { journal: this.journal, events: this.world.events, at: this.world.now, violation: this.violation };
  }

  // Resumes a paused node for its next action.
  private wake(node: NodeId): void {
    if (this.world.nodes[node - 1]?.status === 'paused') this.input({ kind: 'resume', node });
  }

  private act(action: ExplorerAction): boolean {
    if ('node' in action && action.kind !== 'campaign') this.wake(action.node);
    switch (action.kind) {
      case 'deliver':
        return this.deliver(action.letter, action.again);
      case 'sync':
        return this.sync(action.node);
      case 'timer':
        return this.untilTimer(action) && (!this.isTooEarly(action) || this.untilTimer(action));
      case 'wait':
        return this.advanceTo(this.now + halfLeaseMicros(this.world.header.config));
      case 'retry':
        return this.untilRetry(action.session);
      case 'command':
        return this.applyAfterGap({ kind: 'command', operation: makeExplorerCommand(action.nth), to: action.to });
      case 'crash':
      case 'restart':
      case 'campaign':
        return this.applyAfterGap(action);
    }
  }

  private applyAfterGap(input: SimulationInput): boolean {
    if (!this.advanceTo(this.now + this.gap())) return false;
    if (input.kind === 'campaign') this.wake(input.node);
    return this.input(input);
  }

  private gap(): Micros {
    return this.pace.gap === 'as messages travel' ? 1_000 : this.pace.gap;
  }

  private deliver(letter: ExplorerMessage, again: boolean): boolean {
    const text = messageKey(letter);
    const flight = this.world.flights().find((f) => messageKey(f) === text);
    if (flight === undefined) return false;
    const soon = this.now + this.gap();
    if (!this.advanceTo(this.pace.gap === 'as messages travel' ? Math.max(soon, flight.arrivesAt) : soon)) return false;
    if (again) this.input({ kind: 'duplicate', flight: flight.id });
    this.wake(letter.to);
    return this.arrive(flight.id);
  }

  private arrive(flight: number): boolean {
    if (!this.input({ kind: 'deliver', flight })) return false;
    const isDelivered = (r: AnyEventRecord | null): boolean => r?.happening.kind === 'deliver' && r.happening.flight.id === flight;
    for (let n = 0; n < 10 && this.violation === null && !isDelivered(this.last); n++) this.step();
    return this.deliverSelfMessages();
  }

  // Delivering the self-addressed messages that waited for a disk sync is part of the same action.
  private deliverSelfMessages(): boolean {
    while (this.violation === null && hasPendingSelfMessage(this.world)) if (!this.step()) return false;
    return true;
  }

  private sync(node: NodeId): boolean {
    const { sync } = this.world.node(node).disk;
    if (sync === null || !this.advanceTo(sync.dueAt - 1)) return false;
    for (const n of this.world.nodes) if (n.id !== node && n.disk.sync?.dueAt === sync.dueAt) this.stallDisk(n.id, sync.dueAt);
    while (this.violation === null && this.world.node(node).disk.sync === sync) if (!this.step()) return false;
    return this.deliverSelfMessages();
  }

  private untilTimer({ node, timer }: Extract<ExplorerAction, { kind: 'timer' }>): boolean {
    const due = (): Micros | undefined => this.world.node(node).timers.get(timer)?.dueAt;
    const at = due();
    if (at === undefined || !this.advanceTo(at - 1)) return false;
    while (this.violation === null && due() === at) if (!this.step()) return false;
    return true;
  }

  // Whether the resend timer fired without sending, because the node's messages were not yet old enough to resend.
  private isTooEarly({ timer }: Extract<ExplorerAction, { kind: 'timer' }>): boolean {
    return timer === 'resend' && modelCheckerAdapterFor(this.world).age !== undefined && this.last?.sent.length === 0;
  }

  private untilRetry(session: number): boolean {
    const attempt = (): number | undefined => this.world.session(session)?.attempt;
    const before = attempt();
    while (this.violation === null && attempt() === before) {
      const next = this.world.nextAt();
      if (next === null || !this.advanceTo(Math.max(next, this.now + 1_000))) return false;
    }
    return true;
  }

  // Advances time. Stalls syncs that must not finish yet and holds the messages that nodes and clients send meanwhile. Fails if a node
  // would start an unplanned election.
  private advanceTo(until: Micros): boolean {
    for (let next = this.world.agenda.peek(); next !== undefined && next.at <= until; next = this.world.agenda.peek()) {
      if (this.violation !== null) return true;
      if (++this.steps > MAX_REPLAY_EVENTS) return false;
      const { what: outcome } = next;
      if (outcome.kind === 'timer' && (outcome.timer === 'election' || outcome.timer === 'candidacy')) {
        if (!this.pace.sleep || !this.input({ kind: 'pause', node: outcome.node })) return false;
        if (!this.step()) return false;
      } else if (outcome.kind === 'sync') this.stallDisk(outcome.node, until);
      else if (!this.step()) return false;
      for (let beat = this.pendingHeartbeats.shift(); beat !== undefined; beat = this.pendingHeartbeats.shift()) {
        this.alive.add(beat.id);
        this.arrive(beat.id);
      }
    }
    this.now = Math.max(this.now, until);
    return true;
  }

  // Delays the node's pending disk sync until about the time of the matching `sync` action in the replayed path.
  private stallDisk(node: NodeId, until: Micros): void {
    const { sync } = this.world.node(node).disk;
    const actions = this.acts.slice(this.next + 1);
    const ends = actions.findIndex((a) => a.kind === 'sync' && a.node === node);
    const later = (ends < 0 ? actions.length : ends) * this.gap();
    this.input({ kind: 'stall', node, micros: Math.max(1, until - sync!.dueAt + 1 + later) });
  }

  private input(input: SimulationInput): boolean {
    const { world } = this;
    const at = Math.min(this.now, world.nextAt() ?? Infinity);
    this.journal.push({ event: world.events, at, input });
    const record = world.apply(input, at);
    this.observe(record);
    return !record.worldNotes.some((n) => n.kind === 'refused');
  }

  private step(): boolean {
    if (++this.steps > MAX_REPLAY_EVENTS) return false;
    const record = this.world.step();
    if (record !== null) this.observe(record);
    return record !== null;
  }

  private observe(record: AnyEventRecord): void {
    if (record.happening.kind !== 'input' || !('flight' in record.happening.input)) this.last = record;
    this.now = Math.max(this.now, this.world.now);
    this.violation ??= this.checks.observe(record, this.world);
    const { happening } = record;
    if (this.violation !== null || (happening.kind === 'input' && 'flight' in happening.input)) return;
    for (const f of record.sent) this.hold(f);
    if ((this.pace.alive && happening.kind === 'timer') || (happening.kind === 'deliver' && this.alive.has(happening.flight.id)))
      this.pendingHeartbeats.push(...record.sent.filter((f) => modelCheckerAdapterFor(this.world).keepsAlive(f.message)));
  }

  // Suspends a message's delivery. This also applies to client messages and to messages in flight before the replay.
  private hold(f: AnyInFlightMessage): void {
    if (f.waits !== true && f.fate === 'arrive' && f.from !== f.to) this.input({ kind: 'hold', flight: f.id });
  }
}
