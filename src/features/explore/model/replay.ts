// Replays an explorer path in the real simulator using ordinary inputs: holding and delivering messages and stalling disks at valid times.
// A finding is reported only if the replay reproduces it.
import type { EventNumber, Micros, NodeId } from '../../../base/index.ts';
import { formatEntry } from '../../../consensus/index.ts';
import { conditionHolds } from '../../../core/scenario/condition.ts';
import {
  localTime,
  localToGlobalDuration,
  nodeStateReaderOf,
  type InvariantChecks,
  type AnyEventRecord,
  type AnyInFlightMessage,
  type Violation,
  type AnyWorld,
  type SimulationInput,
  type InputJournalEntry,
} from '../../../core/sim/index.ts';
import { modelCheckerAdapterFor } from '../../../core/search/protocol-search.ts';
import { toReconfigureInput, type ExplorerAction, type ExplorerMessage, type ExplorerStep } from './actions.ts';
import { isStructurallyEqual } from './structural.ts';
import type { ExplorerOutcome } from './findings.ts';
import type { ReachabilityQuery } from './reachability-query.ts';
import { halfLeaseMicros, hasPendingSelfMessage } from './action-executor.ts';

/** The state at which the exploration started, and its query. A replay does not modify them. */
export interface ReplayStart {
  readonly world: AnyWorld;
  readonly checks: InvariantChecks;
  readonly query: ReachabilityQuery | null;
}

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
  { gap: 1, alive: false, sleep: true },
];

/** Returns null if the simulator does not reproduce the outcome. */
export function reproduceExplorerFinding(
  start: ReplayStart,
  outcome: ExplorerOutcome,
  steps: readonly ExplorerStep[],
): ReproducedFinding | null {
  for (const pace of PACES) {
    const reproduced = replayAtPace(start, outcome, steps, pace);
    if (reproduced !== null) return reproduced;
  }
  return null;
}

/** Maximum events per replay. Some replays wait for an event that never happens. */
const MAX_REPLAY_EVENTS = 5_000;

function replayAtPace(start: ReplayStart, outcome: ExplorerOutcome, steps: readonly ExplorerStep[], pace: ReplayPace) {
  const { query } = start;
  const world = start.world.clone();
  const checks = start.checks.clone();
  const gap = pace.gap === 'as messages travel' ? 1_000 : pace.gap;
  /** Heartbeats and replies waiting to be delivered. A leader that gets no replies steps down (rule E6). */
  const pendingHeartbeats: AnyInFlightMessage[] = [];
  const alive = new Set<number>();
  const journal: InputJournalEntry[] = [];
  const wasByHand = world.config.byHand;
  /** The nodes that had messages waiting for their processor at the start. */
  const queuedAtStart = new Set(world.nodes.filter((n) => n.inbox.length > 0).map((n) => n.id));
  let violation: Violation | null = null;
  let last: AnyEventRecord | null = null;
  /** Whether the query has held after any event so far. */
  let hasQueryHeld = false;
  let eventCount = 0;
  /** The replay's current virtual time, which may be later than its last event. */
  let now = world.now;
  /** Index of the next model checker action to replay. */
  let stepIndex = 0;

  evaluateQuery(null);
  if (!wasByHand) apply({ kind: 'set', field: 'byHand', value: true });
  for (const n of world.nodes) wake(n.id);
  for (const f of world.flights()) if (f.fate === 'arrive' || query?.aboutMessages === true) hold(f);
  // Syncs of the same instant precede a node's own messages. Those syncs are separate actions, so they are postponed.
  if (world.nextAt() === world.now) for (const node of world.syncsDue()) apply({ kind: 'stall', node, micros: 1 });
  if (!deliverSelfMessages()) return null;
  // An action fails if an event outside the path interferes.
  for (; stepIndex < steps.length && violation === null; stepIndex++) if (!act(steps[stepIndex]!)) return null;
  if (!isReproduced()) return null;
  if (outcome.kind !== 'violation') {
    // Resume paused nodes and automatic message delivery so that the run can continue.
    for (const n of world.nodes) wake(n.id);
    if (!wasByHand) apply({ kind: 'set', field: 'byHand', value: false });
  }
  return { journal, events: world.events, at: world.now, violation };

  function isReproduced(): boolean {
    if (outcome.kind === 'violation') return violation?.invariant === outcome.violation.invariant;
    if (outcome.kind === 'condition') return hasQueryHeld;
    const choice = checks.chosen(outcome.slot);
    return choice !== undefined && formatEntry(choice.entry) === outcome.entry;
  }

  // Resumes a paused node for its next action.
  function wake(node: NodeId): void {
    if (world.nodes[node - 1]?.status === 'paused') apply({ kind: 'resume', node });
  }

  // Waits until the acting node's timestamps are as old as the step requires. A timer may fire at that very moment.
  function waitForElapsedTimes(step: ExplorerStep): boolean {
    if (Object.keys(step.elapsed).length === 0) return true;
    const n = world.node(step.kind === 'deliver' ? step.letter.to : (step as { readonly node: NodeId }).node);
    let wait = 0;
    modelCheckerAdapterFor(world).mapTimestamps(world.rules.clone(n.node), (name, timestamp) => {
      const age = step.elapsed[name];
      if (age !== undefined && timestamp !== null) wait = Math.max(wait, timestamp + age - localTime(n.clock, now));
      return 0;
    });
    return wait === 0 || advanceTo(now + localToGlobalDuration(n.clock, wait) - (step.kind === 'timer' ? 1 : 0));
  }

  function act(action: ExplorerStep): boolean {
    if (!waitForElapsedTimes(action)) return false;
    if (action.kind === 'timer' && action.timer === nodeStateReaderOf(world).electionTimer?.(world.node(action.node).node))
      return applyAfterGap({ kind: 'election-timer', node: action.node });
    if ('node' in action && action.kind !== 'campaign') wake(action.node);
    switch (action.kind) {
      case 'deliver':
        return deliver(action.letter, action.again);
      case 'copy':
        return duplicate(findFlight(action.letter));
      case 'reconfigure':
        return reconfigure(action);
      case 'sync':
        return finishSync(action.node);
      case 'timer':
        return untilTimer(action);
      case 'group':
        return advanceTo(world.node(action.node).disk.groupDueAt ?? now);
      case 'wait':
        return advanceTo(now + halfLeaseMicros(world.header.config));
      case 'retry':
        return untilRetry(action.session);
      case 'command': {
        const { elapsed: _, ...input } = action;
        return applyAfterGap(input);
      }
      case 'crash':
        return applyAfterGap({ kind: 'crash', node: action.node, keeps: action.keeps });
      case 'restart':
      case 'campaign':
        return applyAfterGap({ kind: action.kind, node: action.node });
    }
  }

  function applyAfterGap(input: SimulationInput): boolean {
    if (!advanceTo(now + gap)) return false;
    if (input.kind === 'campaign' || input.kind === 'election-timer') wake(input.node);
    return apply(input) && deliverSelfMessages();
  }

  // Leaders with higher ballots are paused for the request, because the simulator would give it to them.
  function reconfigure(action: Extract<ExplorerAction, { kind: 'reconfigure' }>): boolean {
    if (!advanceTo(now + gap)) return false;
    wake(action.node);
    const { nodes, rules } = world;
    const rivals = nodes.filter((n) => n.status === 'up' && rules.reign(n.node) > rules.reign(world.node(action.node).node));
    for (const { id } of rivals) apply({ kind: 'pause', node: id });
    const isAccepted = apply(toReconfigureInput(action));
    if (violation === null) for (const { id } of rivals) wake(id);
    return isAccepted && deliverSelfMessages();
  }

  function duplicate(original: AnyInFlightMessage | undefined): boolean {
    if (original === undefined || !apply({ kind: 'duplicate', flight: original.id })) return false;
    for (const f of world.flights()) if (f.copyOf === original.id) hold(f);
    evaluateQuery(null);
    return true;
  }

  function deliver(letter: ExplorerMessage, again: boolean): boolean {
    const flight = findFlight(letter);
    // A message that waited for the recipient's processor at the start is handled as soon as the processor is free.
    if (flight === undefined) return untilInboxIsEmpty(letter.to);
    const soon = now + gap;
    if (!advanceTo(pace.gap === 'as messages travel' ? Math.max(soon, flight.arrivesAt) : soon)) return false;
    if (again) duplicate(flight);
    wake(letter.to);
    return arrive(flight.id);
  }

  // Prefers an identical message. Send times and heartbeat rounds can differ, because time passes and heartbeats continue in a replay.
  function findFlight({ from, to, message }: ExplorerMessage): AnyInFlightMessage | undefined {
    const candidates = world.flights().filter((f) => f.from === from && f.to === to && f.message.type === message.type);
    const findIgnoring = (fields: object): AnyInFlightMessage | undefined =>
      candidates.find((f) => isStructurallyEqual({ ...f.message, ...fields }, { ...message, ...fields }));
    return findIgnoring({}) ?? findIgnoring({ sentAt: 0 }) ?? findIgnoring({ sentAt: 0, round: 0 });
  }

  function untilInboxIsEmpty(address: number): boolean {
    const n = world.nodes[address - 1];
    if (n === undefined || !queuedAtStart.has(n.id)) return false;
    while (violation === null && n.inbox.length > 0) if (!advanceTo(world.nextAt()!)) return false;
    return true;
  }

  function arrive(flight: number): boolean {
    if (!apply({ kind: 'deliver', flight })) return false;
    const isDelivered = (r: AnyEventRecord | null): boolean => r !== null && 'flight' in r.happening && r.happening.flight.id === flight;
    for (let n = 0; n < 10 && violation === null && !isDelivered(last); n++) step();
    return deliverSelfMessages();
  }

  // Delivering the self-addressed messages that waited for a disk sync is part of the same action.
  function deliverSelfMessages(): boolean {
    return stepWhile(() => hasPendingSelfMessage(world));
  }

  function finishSync(node: NodeId): boolean {
    const { sync } = world.node(node).disk;
    if (sync === null || !advanceTo(sync.dueAt - 1)) return false;
    for (const n of world.nodes) if (n.id !== node && n.disk.sync?.dueAt === sync.dueAt) stallDisk(n.id, sync.dueAt);
    return stepWhile(() => world.node(node).disk.sync === sync) && deliverSelfMessages();
  }

  function untilTimer({ node, timer }: Extract<ExplorerAction, { kind: 'timer' }>): boolean {
    const due = (): Micros | undefined => world.node(node).timers.get(timer)?.dueAt;
    const at = due();
    return at !== undefined && advanceTo(at - 1) && stepWhile(() => due() === at);
  }

  function untilRetry(session: number): boolean {
    const timer = (): number | undefined => world.session(session)?.timer;
    const before = timer();
    while (violation === null && timer() === before) {
      const next = world.nextAt();
      if (next === null || !advanceTo(Math.max(next, now + 1_000))) return false;
    }
    return true;
  }

  // Advances time. Stalls syncs that must not finish yet and holds the messages that nodes and clients send meanwhile. Fails if a node
  // would start an unplanned election.
  function advanceTo(until: Micros): boolean {
    for (let next = world.agenda.peek(); next !== undefined && next.at <= until; next = world.agenda.peek()) {
      if (violation !== null) return true;
      if (++eventCount > MAX_REPLAY_EVENTS) return false;
      const { what } = next;
      if (what.kind === 'timer' && (what.timer === 'election' || what.timer === 'candidacy')) {
        if (!pace.sleep || !apply({ kind: 'pause', node: what.node })) return false;
        if (!step()) return false;
      } else if (what.kind === 'sync') stallDisk(what.node, until);
      else if (!step()) return false;
      for (let beat = pendingHeartbeats.shift(); beat !== undefined; beat = pendingHeartbeats.shift()) {
        alive.add(beat.id);
        arrive(beat.id);
      }
    }
    now = Math.max(now, until);
    return true;
  }

  // Delays the node's pending disk sync until about the time of the matching `sync` action in the replayed path.
  function stallDisk(node: NodeId, until: Micros): void {
    const { sync } = world.node(node).disk;
    const actions = steps.slice(stepIndex + 1);
    const ends = actions.findIndex((a) => a.kind === 'sync' && a.node === node);
    const later = (ends < 0 ? actions.length : ends) * gap;
    apply({ kind: 'stall', node, micros: Math.max(1, until - sync!.dueAt + 1 + later) });
  }

  function apply(input: SimulationInput): boolean {
    const at = Math.min(now, world.nextAt() ?? Infinity);
    journal.push({ event: world.events, at, input });
    const record = world.apply(input, at);
    observe(record);
    return !record.worldNotes.some((n) => n.kind === 'refused');
  }

  function stepWhile(condition: () => boolean): boolean {
    while (violation === null && condition()) if (!step()) return false;
    return true;
  }

  function step(): boolean {
    if (++eventCount > MAX_REPLAY_EVENTS) return false;
    const record = world.step();
    if (record !== null) observe(record);
    return record !== null;
  }

  function observe(record: AnyEventRecord): void {
    if (record.happening.kind !== 'input' || !('flight' in record.happening.input)) last = record;
    now = Math.max(now, world.now);
    violation ??= checks.observe(record, world);
    evaluateQuery(record);
    const { happening } = record;
    if (violation !== null || (happening.kind === 'input' && 'flight' in happening.input)) return;
    for (const f of record.sent) hold(f);
    if ((pace.alive && happening.kind === 'timer') || (happening.kind === 'deliver' && alive.has(happening.flight.id)))
      pendingHeartbeats.push(...record.sent.filter((f) => modelCheckerAdapterFor(world).keepsAlive(f.message)));
  }

  // Suspends a message's delivery. This also applies to client messages and to messages in flight before the replay.
  function hold(f: AnyInFlightMessage): void {
    const isNeeded = f.fate === 'arrive' || f.fate === 'lost' || query?.aboutMessages === true;
    if (f.waits !== true && isNeeded && f.from !== f.to) apply({ kind: 'hold', flight: f.id });
  }

  // Holding or delivering a message by hand lists it as sent again, which must not count as a `sent` event.
  function evaluateQuery(record: AnyEventRecord | null): void {
    if (query !== null && (record === null || record === last))
      hasQueryHeld ||= conditionHolds(query.condition, record, world, violation, checks);
  }
}
