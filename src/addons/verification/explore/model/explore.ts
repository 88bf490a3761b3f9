// A bounded model checker. It explores every interleaving from a given state breadth first, so the first path to a finding is a shortest
// one. docs/development/model-checker.md explains why the reductions miss nothing.
import type { Slot } from '../../../../base/index.ts';
import type { InvariantChecks, AnyWorld } from '../../../../core/sim/types.ts';
import type { ExplorerStep } from './actions.ts';
import {
  EXPLORATION_BOUND_NAMES,
  packedFaultIncrement,
  unpackFaultCount,
  type ExplorationBoundName,
  type ExplorationBounds,
  type ModelCheckerFault,
} from '../../model/search/bounds.ts';
import { firstUnchosenSlot } from '../../model/search/configurations.ts';
import { ExplorerFindings, type ExplorerFinding, type ExplorerOutcome } from './findings.ts';
import type { ReachabilityQuery } from './reachability-query.ts';
import { toStartingState } from './action-executor.ts';
import { ExplorerStateSpace, type ActionEffect } from './state-space.ts';
import { VisitedStates, type ExplorerState } from './visited-states.ts';
import { quorumSettings } from '../../../../core/sim/index.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';

/** A gap in the search that no bound can close. `verdict.ts` describes each. */
export type ExplorationLimitation =
  | 'lease-steps'
  | 'workload'
  | 'timings'
  | 'battery'
  | 'condition'
  | 'new-commands'
  | 'new-values'
  | 'coincidence';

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
  /** The bounds in effect. `slots` may be higher than requested; see `raiseSlots`. */
  readonly bounds: ExplorationBounds;
  /** The bounds that prevented an action or ended a history. */
  /** Set for a run of Paxos for one value. */
  readonly oneValue?: true;
  readonly cutBy: readonly ExplorationBoundName[];
  readonly limitations: readonly ExplorationLimitation[];
  readonly shown: readonly ExplorerFinding[];
  /** The entries above every commit index that are chosen at the start. */
  readonly alreadyChosen: readonly { readonly slot: Slot; readonly entry: string }[];
  /** The outcomes that the search reached but could not replay with this run's timeouts. */
  readonly unconfirmed: readonly ExplorerOutcome[];
}

/** The reductions of the state space, in the order of the documentation. */
export const REDUCTIONS = ['merge-states', 'skip-subsumed', 'remove-obsolete', 'order-actions'] as const;
export type Reduction = (typeof REDUCTIONS)[number];

export interface ExplorationSettings {
  /** Repeats the search with a higher slot bound while that bound may hide the first open slot's entry or the query's answer. */
  readonly raiseSlots?: boolean;
  /** Defaults to all. Tests compare the results with fewer. */
  readonly reductions?: readonly Reduction[];
}

const STATES_PER_YIELD = 500;
/** With membership changes, one state of a large cluster can have thousands of successors. */
const STATES_PER_YIELD_WITH_CHANGES = 10;

/** Explores the state space, periodically yielding the results so far. Call `next(true)` to stop early. Does not modify its arguments. */
export function* exploreStates(
  world: AnyWorld,
  checks: InvariantChecks,
  bounds: ExplorationBounds,
  query: ReachabilityQuery | null = null,
  settings: ExplorationSettings = {},
): Generator<ExplorationResult, ExplorationResult, boolean | undefined> {
  const explorer = new Explorer(world, copyChecksForExploration(world, checks), bounds, query, new Set(settings.reductions ?? REDUCTIONS));
  const statesPerYield = bounds.changes > 0 ? STATES_PER_YIELD_WITH_CHANGES : STATES_PER_YIELD;
  do {
    for (let n = 1; explorer.next(); n++)
      if (n % statesPerYield === 0 && (yield explorer.result('asked')) === true) return explorer.result('asked');
  } while (settings.raiseSlots === true && explorer.raiseSlotBoundIfNeeded());
  return explorer.result(explorer.end);
}

// The check of I14 or R6 remembers every disk, which multiplies the states of the checks. Only a witness discards entries without state.
function copyChecksForExploration({ config }: AnyWorld, checks: InvariantChecks): InvariantChecks {
  const copy = checks.clone();
  if (quorumSettings(config).witnesses === 0) copy.recoverability?.stop();
  return copy;
}

const CONDITION: ExplorerOutcome = { kind: 'condition' };

/** Runs one exploration. Single use. */
class Explorer {
  end: ExplorationResult['end'] = 'every';
  private bounds: ExplorationBounds;
  private readonly world: AnyWorld;
  private readonly space: ExplorerStateSpace;
  private readonly findings: ExplorerFindings;
  private readonly reductions: ReadonlySet<Reduction>;
  /** The first slot that is not chosen at the start. */
  private readonly firstSlot: Slot;
  /** Null once the query is answered, which enables the reductions that the query ruled out. */
  private query: ReachabilityQuery | null;
  private visited!: VisitedStates;
  /** Indexed by state: the parent state, action label and effect ID on the first path that reached the state. */
  private parents: number[] = [];
  private labels: number[] = [];
  private effectIds: number[] = [];
  private readonly cutBy = new Set<ExplorationBoundName>();
  /** The states of the checks whose outcomes need no further replay. */
  private readonly reportedCheckStates = new Set<number>();
  /** Caches the last log slot of each node state, by the state's ID. */
  private readonly lastSlots: Slot[] = [];
  private tried = 0;
  /** The index of the state being expanded. `state`, `parent` and `successor` are reused to avoid allocations. */
  private current = 0;
  private readonly state: ExplorerState;
  private readonly parent: ExplorerState;
  private readonly successor: ExplorerState;
  /** The index of the checks among a state's parts. */
  private readonly checksPart: number;

  constructor(
    world: AnyWorld,
    checks: InvariantChecks,
    bounds: ExplorationBounds,
    query: ReachabilityQuery | null,
    reductions: ReadonlySet<Reduction>,
  ) {
    this.world = world;
    this.bounds = bounds;
    this.query = query;
    this.reductions = reductions;
    this.firstSlot = firstUnchosenSlot(world, checks);
    const options = {
      usesAbstraction: reductions.has('merge-states'),
      readsDisks: query?.aboutDisks === true,
      keepsLostMessages: query?.aboutMessages === true,
    };
    const space = (this.space = new ExplorerStateSpace(toStartingState(world), checks, bounds, options));
    this.checksPart = space.nodeCount + 1;
    const makeState = (): ExplorerState => ({ parts: space.startParts.slice(), inFlight: [], faults: 0 });
    [this.state, this.parent, this.successor] = [makeState(), makeState(), makeState()];
    const { chosen } = space.checkStates.at(space.startParts[this.checksPart]!);
    const existing = chosen.map(([slot, entry]) => ({ kind: 'chosen', slot, entry }) as const);
    this.findings = new ExplorerFindings({ world, checks, query }, existing);
    this.begin();
  }

  result(end: ExplorationResult['end']): ExplorationResult {
    let depth = 0;
    for (let s = Math.min(this.current, this.visited.size - 1); s > 0; s = this.parents[s]!) depth++;
    return {
      end,
      states: this.visited.size,
      tried: this.tried,
      depth,
      bounds: this.bounds,
      ...(this.world.config.oneValue && { oneValue: true }),
      cutBy: EXPLORATION_BOUND_NAMES.filter((name) => this.cutBy.has(name)),
      limitations: this.limitations(),
      shown: this.findings.confirmed.slice(),
      alreadyChosen: this.space.checkStates.at(this.space.startParts[this.checksPart]!).chosen.map(([slot, entry]) => ({ slot, entry })),
      unconfirmed: this.findings.unconfirmed(),
    };
  }

  /** Visits the successors of the next queued state. Returns false if no state remains or the exploration has ended. */
  next(): boolean {
    if (this.current >= this.visited.size || this.end !== 'every') return false;
    const { state, space } = this;
    this.visited.read(this.current, state);
    if (this.exceedsSlotBound(state)) this.cutBy.add('slots');
    else if (space.checkStates.at(state.parts[this.checksPart]!).violation === null) {
      if (this.current > 0) this.visited.read(this.parents[this.current]!, this.parent);
      for (const label of this.enabledActions()) {
        this.tryAction(label);
        if (this.end !== 'every') return false;
      }
    }
    this.current++;
    return true;
  }

  /** Restarts a finished search with one more slot if the slot bound may have hidden an answer. Returns whether it did. */
  raiseSlotBoundIfNeeded(): boolean {
    const outcomes = [...this.findings.confirmed.map((f) => f.what), ...this.findings.unconfirmed()];
    const hasFirstEntry = outcomes.some((o) => o.kind === 'chosen' && o.slot === this.firstSlot);
    const hasAnswer = this.query === null || outcomes.some((o) => o.kind === 'condition');
    if (this.end !== 'every' || !this.cutBy.has('slots') || (hasFirstEntry && hasAnswer)) return false;
    this.bounds = { ...this.bounds, slots: this.bounds.slots + 1 };
    this.begin();
    return true;
  }

  // Creates the initial state. The messages that nodes have already sent to themselves are delivered first, as in the simulator.
  private begin(): void {
    const { space, state, successor } = this;
    this.visited = new VisitedStates(space.nodeCount + 2, this.reductions.has('skip-subsumed'));
    [this.parents, this.labels, this.effectIds] = [[-1], [-1], [-1]];
    this.current = 0;
    this.cutBy.clear();
    this.reportedCheckStates.clear();
    successor.parts.set(space.startParts);
    successor.inFlight = space.startMessages.toSorted((a, b) => a - b);
    successor.faults = 0;
    this.evaluateQuery(-1, null);
    for (const id of space.startMessages) {
      const { from, to } = space.messages.at(id);
      if (from !== to) continue;
      state.parts.set(successor.parts);
      state.inFlight = successor.inFlight;
      const effect = space.effectsOf(space.delivery(id), state.parts[to - 1]!, 0)[0]!;
      this.computeSuccessor(space.delivery(id), effect, 0);
      this.reportFindings(-1, effect);
      this.evaluateQuery(-1, effect);
    }
    this.visited.add(successor);
  }

  private limitations(): ExplorationLimitation[] {
    const { world, space, bounds } = this;
    const applies: Readonly<Record<ExplorationLimitation, boolean>> = {
      'lease-steps': space.scope.leases,
      workload: modeOf(world.config).hasClients && world.config.clients > 0,
      timings: space.hasSkippedTimings,
      battery: bounds.crashes > 0 && world.nodes.some((n) => n.disk.batteryFailed),
      condition: this.query?.isUnmodeled === true,
      'new-commands': bounds.commands + bounds.reads > 0 && this.query?.needsOtherCommand(world) === true,
      'new-values': modeOf(world.config).hasProposers && bounds.candidacies > 0 && this.query?.needsOtherCommand(world) === true,
      coincidence: this.query?.needsUnmodeledMoment(world, bounds) === true,
    };
    return (Object.keys(applies) as ExplorationLimitation[]).filter((name) => applies[name]);
  }

  private exceedsSlotBound({ parts }: ExplorerState): boolean {
    for (let part = 0; part < this.space.nodeCount; part++) if (this.usesSlotAboveBound(parts[part]!)) return true;
    return false;
  }

  private usesSlotAboveBound(node: number): boolean {
    return (this.lastSlots[node] ??= this.space.nodes.at(node).node.log.last()) > this.bounds.slots;
  }

  // Returns the labels of the actions that the current state enables, in order of rank.
  private enabledActions(): number[] {
    const { space } = this;
    const { parts, inFlight, faults } = this.state;
    const enabled: number[] = [];
    for (let part = 0; part <= space.nodeCount; part++)
      for (const label of space.spontaneousActions(part, parts[part]!)) {
        let allowed = true;
        for (const fault of space.actions.at(label).faults) allowed = this.isWithinBound(fault) && allowed;
        if (allowed) enabled.push(label);
      }
    const mayDuplicate = inFlight.length > 0 && this.isWithinBound('copies');
    for (let i = 0; i < inFlight.length; i++) {
      const id = inFlight[i]!;
      if (i > 0 && id === inFlight[i - 1]) continue;
      enabled.push(space.delivery(id));
      if (mayDuplicate) enabled.push(space.duplicateDelivery(id));
      if (mayDuplicate && this.query?.aboutMessages === true) enabled.push(space.duplicateAction(id));
    }
    if (modeOf(this.world.config).hasClients && this.isWithinBound('commands'))
      enabled.push(...space.commandActions(1 + unpackFaultCount(faults, 'commands')));
    // A bound of 0 on reads or changes does not count as a cut. The verdict names it instead.
    if (this.bounds.reads > 0 && this.isWithinBound('reads')) enabled.push(...space.readActions);
    if (this.bounds.changes > 0 && this.isWithinBound('changes'))
      for (let part = 0; part < space.nodeCount; part++) enabled.push(...space.changeActions(part, parts[part]!));
    if (space.scope.leases && this.isWithinBound('waits')) enabled.push(space.waitAction());
    return enabled.sort((a, b) => space.rankOf(a) - space.rankOf(b));
  }

  // Whether the current state may take another action of this kind. If not, the bound has cut the search.
  private isWithinBound(fault: ModelCheckerFault): boolean {
    if (unpackFaultCount(this.state.faults, fault) < this.bounds[fault]) return true;
    this.cutBy.add(fault);
    return false;
  }

  private tryAction(label: number): void {
    const { space, state, successor } = this;
    const info = space.actions.at(label);
    let { faults } = state;
    for (const fault of info.faults) faults += packedFaultIncrement(fault);
    if (info.statePartIndex < 0) {
      successor.parts.set(state.parts);
      successor.inFlight = info.message < 0 ? state.inFlight : [...state.inFlight, info.message].sort((a, b) => a - b);
      successor.faults = faults;
      return this.visit(label, null);
    }
    for (const effect of space.effectsOf(label, state.parts[info.statePartIndex]!, unpackFaultCount(faults, 'waits'))) {
      if (this.end !== 'every' || this.isRedundantOrder(label, effect)) continue;
      this.tried++;
      this.computeSuccessor(label, effect, faults);
      this.visit(label, effect);
    }
  }

  private computeSuccessor(label: number, effect: ActionEffect, faults: number): void {
    const { space, state, successor, query } = this;
    const { action, statePartIndex, message } = space.actions.at(label);
    const { parts } = successor;
    parts.set(state.parts);
    parts[statePartIndex] = effect.nextStateId;
    parts[this.checksPart] = space.applyChecks(state.parts[this.checksPart]!, effect, parts);
    const removesObsolete = this.reductions.has('remove-obsolete') && query?.aboutEvents !== true && query?.aboutMessages !== true;
    const waits = unpackFaultCount(faults, 'waits');
    const inFlight: number[] = [];
    let consumed = action.kind === 'deliver' && !action.again ? message : -1;
    for (const id of state.inFlight)
      if (id === consumed) consumed = -1;
      else if (!removesObsolete || space.recipientOf(id) !== statePartIndex || !space.isObsolete(id, effect.nextStateId, waits))
        inFlight.push(id);
    for (const id of effect.sent)
      if (!removesObsolete || !space.isObsolete(id, parts[space.recipientOf(id)]!, waits)) insertSorted(inFlight, id);
    successor.inFlight = inFlight;
    successor.faults = faults;
  }

  // Partial-order reduction: if two actions on different parts commute, try them only in order of rank.
  private isRedundantOrder(label: number, effect: ActionEffect): boolean {
    const lastLabel = this.labels[this.current]!;
    const { space, parent, state, checksPart } = this;
    if (!this.reductions.has('order-actions')) return false;
    if (lastLabel < 0 || space.rankOf(lastLabel) <= space.rankOf(label) || this.needsEveryEvent(effect)) return false;
    const action = space.actions.at(label);
    const last = space.actions.at(lastLabel);
    const lastEffect = space.effects[this.effectIds[this.current]!];
    if (lastEffect === undefined || last.statePartIndex === action.statePartIndex || effect.isCrash || lastEffect.isCrash) return false;
    if (action.message >= 0 && !parent.inFlight.includes(action.message)) return false;
    if (action.statePartIndex < space.nodeCount && this.usesSlotAboveBound(effect.nextStateId)) return false; // The other order would end after this action.
    const first = space.applyChecks(parent.parts[checksPart]!, effect, parent.parts);
    const swapped = space.applyChecks(first, lastEffect, state.parts);
    return swapped === space.applyChecks(state.parts[checksPart]!, effect, state.parts) && space.checkStates.at(swapped).violation === null;
  }

  // Whether the query can hold during an action even if it does not hold in the resulting state.
  private needsEveryEvent(effect: ActionEffect | null): boolean {
    return this.query !== null && (this.query.aboutEvents || (effect !== null && effect.events.length > 1));
  }

  private visit(label: number, effect: ActionEffect | null): void {
    const isNew = this.visited.add(this.successor);
    if (isNew) {
      this.parents.push(this.current);
      this.labels.push(label);
      this.effectIds.push(effect?.id ?? -1);
      this.reportFindings(label, effect);
    }
    if (isNew || this.needsEveryEvent(effect)) this.evaluateQuery(label, effect);
    if (this.end !== 'every' || this.visited.size < this.bounds.states) return;
    this.end = 'states';
    this.cutBy.add('states');
  }

  // Reports the successor's newly chosen entries and its violation.
  private reportFindings(label: number, effect: ActionEffect | null): void {
    const checkState = this.successor.parts[this.checksPart]!;
    if (this.reportedCheckStates.has(checkState)) return;
    const { chosen, violation } = this.space.checkStates.at(checkState);
    const outcomes: ExplorerOutcome[] = chosen.flatMap(([slot, entry]) =>
      slot <= this.bounds.slots ? { kind: 'chosen', slot, entry } : [],
    );
    if (violation !== null) outcomes.push({ kind: 'violation', violation });
    const settled = outcomes.filter((outcome) => this.findings.confirm(outcome, () => this.pathTo(label, effect)));
    if (settled.length === outcomes.length) this.reportedCheckStates.add(checkState);
    if (violation !== null && this.findings.isConfirmed({ kind: 'violation', violation })) this.end = 'violation';
  }

  private evaluateQuery(label: number, effect: ActionEffect | null): void {
    if (this.query?.holds(this.space, this.successor, effect) !== true) return;
    if (this.findings.confirm(CONDITION, () => this.pathTo(label, effect))) this.query = null;
  }

  // Returns the steps to the successor. `label` is its last action, or -1 for the initial state.
  private pathTo(label: number, effect: ActionEffect | null): readonly ExplorerStep[] {
    const { actions, effects } = this.space;
    const steps: ExplorerStep[] = label < 0 ? [] : [{ ...actions.at(label).action, elapsed: effect?.elapsed ?? {} }];
    for (let s = this.current; s > 0; s = this.parents[s]!)
      steps.push({ ...actions.at(this.labels[s]!).action, elapsed: effects[this.effectIds[s]!]?.elapsed ?? {} });
    return steps.reverse();
  }
}

function insertSorted(list: number[], value: number): void {
  let i = list.length;
  for (; i > 0 && list[i - 1]! > value; i--) list[i] = list[i - 1]!;
  list[i] = value;
}
