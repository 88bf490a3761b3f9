// A bounded model checker. It explores every interleaving from a given state breadth first, so the first path to a finding is a shortest
// one. docs/reference/model-checker.md explains why the reductions miss nothing.
import type { Slot } from '../../../base/units.ts';
import type { InvariantChecks } from '../../../core/checks/invariant-checks.ts';
import type { Violation } from '../../../core/sim/events.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import type { ExplorerAction } from './actions.ts';
import { packedFaultIncrement, unpackFaultCount, type ExplorationBounds } from '../../../core/search/bounds.ts';
import type { ReachabilityQuery } from './reachability-query.ts';
import { reproduceExplorerFinding, type ReproducedFinding } from './replay.ts';
import { hasPendingSelfMessage } from './action-executor.ts';
import { ExplorerStateSpace, waitActionCount } from './state-space.ts';
import { IntTupleHashSet } from './state-table.ts';

/** A reachable outcome, and a shortest sequence of actions that leads to it. */
export interface ExplorerFinding {
  readonly what:
    | { readonly kind: 'chosen'; readonly slot: Slot; readonly entry: string }
    | { readonly kind: 'violation'; readonly violation: Violation }
    | { readonly kind: 'condition' };
  readonly acts: readonly ExplorerAction[];
  /** The result of replaying the model checker's actions for this outcome in the simulator, continuing the run. */
  readonly replayed: ReproducedFinding;
}

export interface ExplorationResult {
  /**
   * Why the exploration ended. `every`: all states within the bounds were visited. `states`: the state limit was reached. `violation`: a
   * check failed. `asked`: the caller stopped it.
   */
  readonly end: 'every' | 'states' | 'violation' | 'asked';
  readonly states: number;
  readonly tried: number;
  /** The breadth-first search depth reached. */
  readonly depth: number;
  readonly shown: readonly ExplorerFinding[];
  /** Number of outcomes that the protocol allows but that could not be replayed with this run's timeouts. */
  readonly unconfirmed: number;
}

/** Maximum replay attempts per outcome. Some paths need timing that the run's configuration cannot produce. */
const MAX_REPLAYS = 30;

/** Which state space reductions are enabled. Only tests disable them. */
interface StateSpaceReductions {
  readonly order: boolean;
  readonly spent: boolean;
}
const ALL_REDUCTIONS: StateSpaceReductions = { order: true, spent: true };

const STATES_PER_YIELD = 500;

/** Explores the state space, periodically yielding the results so far. Call `next(true)` to stop early. */
export function* exploreStates(
  world: AnyWorld,
  checks: InvariantChecks,
  bounds: ExplorationBounds,
  question: ReachabilityQuery | null = null,
  reductions = ALL_REDUCTIONS,
): Generator<ExplorationResult, ExplorationResult, boolean | undefined> {
  const explorer = new Explorer(world, checks, bounds, question, reductions);
  for (let n = 1; explorer.next(); n++)
    if (n % STATES_PER_YIELD === 0 && (yield explorer.result('asked')) === true) return explorer.result('asked');
  return explorer.result(explorer.end);
}

// Prepares the initial state: resumes paused nodes and delivers the self-addressed messages whose disk sync has completed.
function prepareStart(world: AnyWorld, checks: InvariantChecks): readonly [AnyWorld, InvariantChecks] {
  const [first, startChecks] = [world.clone(), checks.clone()];
  const deliverSelfMessages = (): void => {
    while (hasPendingSelfMessage(first)) startChecks.observe(first.step()!, first);
  };
  deliverSelfMessages();
  for (const n of first.nodes)
    if (n.status === 'paused') startChecks.observe(first.apply({ kind: 'resume', node: n.id }, first.now), first);
  deliverSelfMessages();
  return [first, startChecks];
}

/** Runs one exploration. Single use. */
class Explorer {
  end: ExplorationResult['end'] = 'every';
  private readonly space: ExplorerStateSpace;
  private readonly table: IntTupleHashSet;
  private readonly bounds: ExplorationBounds;
  private readonly question: ReachabilityQuery | null;
  private readonly reductions: StateSpaceReductions;
  /** Indexed by state: the parent state, action and action result on the first path that reached the state. */
  private readonly from: number[] = [-1];
  private readonly by: number[] = [-1];
  private readonly effectBy: number[] = [-1];
  private readonly depthOf: number[] = [0];
  private readonly shown: ExplorerFinding[] = [];
  private readonly known = new Set<string>();
  private readonly replays = new Map<string, number>();
  private readonly start: { readonly world: AnyWorld; readonly checks: InvariantChecks };
  private readonly inspectedCheckStates = new Set<number>();
  private tried = 0;
  private at = 0;
  private readonly row: Int32Array;
  private readonly before: Int32Array;
  private readonly after: Int32Array;

  constructor(
    world: AnyWorld,
    checks: InvariantChecks,
    bounds: ExplorationBounds,
    question: ReachabilityQuery | null,
    reductions: StateSpaceReductions,
  ) {
    this.start = { world, checks };
    this.bounds = bounds;
    this.question = question;
    this.reductions = {
      order: reductions.order && question?.aboutEvents !== true,
      spent: reductions.spent && question?.aboutMessages !== true,
    };
    const [first, startChecks] = prepareStart(world, checks);
    this.space = new ExplorerStateSpace(first, startChecks, bounds);
    this.row = this.space.start(first, startChecks);
    this.before = new Int32Array(this.space.width);
    this.after = new Int32Array(this.space.width);
    this.table = new IntTupleHashSet(this.space.width);
    this.table.add(this.row);
    for (const [slot, entry] of this.space.checkStates.at(this.row[this.space.size + 2]!).chosen) this.known.add(`${slot} ${entry}`);
    this.evaluateQuery(-1, this.row, -1);
  }

  result(end: ExplorationResult['end']): ExplorationResult {
    const depth = this.depthOf[this.at] ?? this.depthOf.at(-1)!;
    return { end, states: this.table.size, tried: this.tried, depth, shown: this.shown.slice(), unconfirmed: this.unconfirmed() };
  }

  /** Visits the successors of the next queued state. Returns false if no state remains or the exploration has ended. */
  next(): boolean {
    if (this.at >= this.table.size || this.end !== 'every') return false;
    const { row, table } = this;
    table.read(this.at, row);
    if (!this.isBeyond(row) && this.space.checkStates.at(row[this.space.size + 2]!).violation === null) {
      if (this.from[this.at]! >= 0) table.read(this.from[this.at]!, this.before);
      for (const action of this.enabledActions(row)) {
        this.tryAction(action);
        if (this.end !== 'every') return false;
      }
    }
    this.at++;
    return true;
  }

  private isBeyond(row: Int32Array): boolean {
    for (let i = 0; i < this.space.size; i++) if (this.space.isBeyond(row[i]!)) return true;
    return false;
  }

  // Returns the integer labels that identify the actions enabled in a state, in ascending order.
  private enabledActions(row: Int32Array): number[] {
    const { space, bounds } = this;
    const used = row[space.size + 3]!;
    const found: number[] = [];
    const offer = (label: number): void => {
      const { fault } = space.acts.at(label);
      if (fault === null || unpackFaultCount(used, fault) < bounds[fault]) found.push(label);
    };
    for (let part = 0; part <= space.size; part++) for (const label of space.spontaneousActions(part, row[part]!)) offer(label);
    let last = -1;
    for (const messageId of space.inFlightSets.at(row[space.size + 1]!)) {
      if (messageId === last) continue; // Skip duplicate messages.
      last = messageId;
      found.push(space.delivery(messageId));
      if (bounds.copies > 0) offer(space.duplicateDelivery(messageId));
    }
    if (bounds.commands > 0) for (let n = 1; n <= space.size; n++) offer(space.command(1 + unpackFaultCount(used, 'commands'), n));
    if (bounds.waits > 0) offer(space.wait());
    return found.sort((a, b) => a - b);
  }

  private tryAction(label: number): void {
    const { space, row, after } = this;
    const { part, takes, fault, act } = space.acts.at(label);
    const IN_FLIGHT_COLUMN = space.size + 1;
    const CHECK_STATE_COLUMN = space.size + 2;
    const FAULTS_COLUMN = space.size + 3;
    after.set(row);
    if (fault !== null) after[FAULTS_COLUMN] = row[FAULTS_COLUMN]! + packedFaultIncrement(fault);
    if (part < 0) return this.visit(label, -1); // This action only advances time.
    const waits = waitActionCount(row[FAULTS_COLUMN]!);
    const effect = space.effect(part, row[part]!, label, waits);
    if (this.isRedundantOrder(label, effect)) return;
    this.tried++;
    const { after: state, sent } = space.effects[effect]!;
    after[part] = state;
    after[IN_FLIGHT_COLUMN] = space.inFlightAfter(row[IN_FLIGHT_COLUMN]!, act.kind === 'deliver' && act.again ? -1 : takes, effect);
    after[CHECK_STATE_COLUMN] = space.applyChecks(row[CHECK_STATE_COLUMN]!, effect, after);
    // The action only consumed a message, which is equivalent to delivering the message late and adds no new behavior.
    if (takes >= 0 && state === row[part] && sent.length === 0 && after[CHECK_STATE_COLUMN] === row[CHECK_STATE_COLUMN]) return;
    if (this.reductions.spent) {
      after[IN_FLIGHT_COLUMN] = space.withoutSpent(after[IN_FLIGHT_COLUMN], part, state, waits);
      for (const messageId of sent) {
        const to = space.partOf(space.messages.at(messageId));
        after[IN_FLIGHT_COLUMN] = space.withoutSpent(after[IN_FLIGHT_COLUMN], to, after[to]!, waits);
      }
    }
    this.visit(label, effect);
  }

  // Partial-order reduction: if two actions on different components commute, try them only in label order.
  private isRedundantOrder(label: number, effect: number): boolean {
    const last = this.by[this.at]!;
    if (!this.reductions.order || last <= label) return false;
    const { space, before, row } = this;
    const now = space.acts.at(label);
    const then = space.acts.at(last);
    if (then.part < 0 || then.part === now.part || now.fault === 'crashes' || then.fault === 'crashes') return false;
    const IN_FLIGHT_COLUMN = space.size + 1;
    const CHECK_STATE_COLUMN = space.size + 2;
    if (now.takes >= 0 && !space.inFlightSets.at(before[IN_FLIGHT_COLUMN]!).includes(now.takes)) return false;
    if (now.act.kind === 'command') return false; // Commands are numbered in submission order, so they cannot be reordered.
    const first = space.applyChecks(before[CHECK_STATE_COLUMN]!, effect, before);
    const other = space.applyChecks(first, this.effectBy[this.at]!, before);
    return other === space.applyChecks(row[CHECK_STATE_COLUMN]!, effect, row) && space.checkStates.at(other).violation === null;
  }

  // Adds the successor state in `this.after` to the visited set and, if it is new, records how it was reached.
  private visit(label: number, effect: number): void {
    const isNew = this.table.add(this.after) >= 0;
    if (isNew) {
      this.from.push(this.at);
      this.by.push(label);
      this.effectBy.push(effect);
      this.depthOf.push(this.depthOf[this.at]! + 1);
      this.reportFindings(label);
    }
    if (isNew || this.question?.aboutEvents === true) this.evaluateQuery(label, this.after, effect);
    if (this.end === 'every' && this.table.size >= this.bounds.states) this.end = 'states';
  }

  // Reports newly chosen entries and new violations.
  private reportFindings(label: number): void {
    const checkStateId = this.after[this.space.size + 2]!;
    if (this.inspectedCheckStates.has(checkStateId)) return;
    const { chosen, violation } = this.space.checkStates.at(checkStateId);
    let all = true;
    for (const [slot, entry] of chosen) all = this.confirmFinding({ kind: 'chosen', slot, entry }, label) && all;
    if (violation !== null) all = this.confirmFinding({ kind: 'violation', violation }, label) && all;
    if (all) this.inspectedCheckStates.add(checkStateId);
    if (violation !== null && this.known.has(violation.invariant)) this.end = 'violation';
  }

  private evaluateQuery(label: number, row: Int32Array, effect: number): void {
    const { question, space } = this;
    if (question === null || question.answered || !question.holds(space, row, effect)) return;
    question.answered = this.confirmFinding({ kind: 'condition' }, label);
  }

  // Replays an outcome in the simulator. Returns true if no retry is needed. `label` identifies the last action, or is -1 for the initial
  // state.
  private confirmFinding(outcome: ExplorerFinding['what'], label: number): boolean {
    const key =
      outcome.kind === 'chosen' ? `${outcome.slot} ${outcome.entry}` : outcome.kind === 'violation' ? outcome.violation.invariant : '';
    if (this.known.has(key)) return true;
    const attempts = (this.replays.get(key) ?? 0) + 1;
    if (attempts > MAX_REPLAYS) return true;
    this.replays.set(key, attempts);
    const actions = this.pathTo(label);
    const replayed = reproduceExplorerFinding(this.start.world, this.start.checks, outcome, actions, this.question?.condition ?? null);
    if (replayed === null) return false;
    this.known.add(key);
    this.shown.push({ what: outcome, acts: actions, replayed });
    return true;
  }

  private pathTo(label: number): readonly ExplorerAction[] {
    const { acts } = this.space;
    const found = label < 0 ? [] : [acts.at(label).act];
    for (let s = this.at; this.from[s]! >= 0; s = this.from[s]!) found.push(acts.at(this.by[s]!).act);
    return found.reverse();
  }

  /** Counts the findings that no replay in the simulator reproduced. */
  unconfirmed(): number {
    let n = 0;
    for (const key of this.replays.keys()) if (!this.known.has(key)) n++;
    return n;
  }
}
