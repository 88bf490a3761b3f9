// A bounded model checker. It explores every interleaving from a given state breadth first, so the first path to a finding is a shortest
// one. docs/reference/model-checker.md explains why the reductions miss nothing.
import type { Slot } from '../../../base/index.ts';
import type { InvariantChecks, AnyWorld } from '../../../core/sim/types.ts';
import type { ExplorerStep } from './actions.ts';
import {
  EXPLORATION_BOUND_NAMES,
  packedFaultIncrement,
  unpackFaultCount,
  type ExplorationBoundName,
  type ExplorationBounds,
  type ModelCheckerFault,
} from '../../../core/search/bounds.ts';
import { firstUnchosenSlot } from '../../../core/search/configurations.ts';
import { ExplorerFindings, type ExplorerFinding, type ExplorerOutcome } from './findings.ts';
import type { ReachabilityQuery } from './reachability-query.ts';
import { toStartingState } from './action-executor.ts';
import { ExplorerStateSpace, type ActionEffect } from './state-space.ts';
import { VisitedStates, type ExplorerState } from './visited-states.ts';

/** A gap in the search that no bound can close. `verdict.ts` describes each. */
export type ExplorationLimitation = 'lease-steps' | 'workload' | 'timings' | 'battery' | 'condition' | 'new-commands' | 'coincidence';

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
  readonly cutBy: readonly ExplorationBoundName[];
  readonly limitations: readonly ExplorationLimitation[];
  readonly shown: readonly ExplorerFinding[];
  /** The entries above every commit index that are chosen at the start. */
  readonly alreadyChosen: readonly { readonly slot: Slot; readonly entry: string }[];
  /** The outcomes that the search reached but could not replay with this run's timeouts. */
  readonly unconfirmed: readonly ExplorerOutcome[];
}

export interface ExplorationSettings {
  /** Repeats the search with a higher slot bound while that bound may hide the first open slot's entry or the query's answer. */
  readonly raiseSlots?: boolean;
  /** Disables the state space reductions, so that tests can compare the results. */
  readonly unreduced?: boolean;
}

const STATES_PER_YIELD = 500;
/** With membership changes, one state of a large cluster can have thousands of successors. */
const STATES_PER_YIELD_WITH_CHANGES = 10;

/** Explores the state space, periodically yielding the results so far. Call `next(true)` to stop early. Does not modify its arguments. */
export function* exploreStates(
  world: AnyWorld,
  runChecks: InvariantChecks,
  requestedBounds: ExplorationBounds,
  initialQuery: ReachabilityQuery | null = null,
  settings: ExplorationSettings = {},
): Generator<ExplorationResult, ExplorationResult, boolean | undefined> {
  const checks = runChecks.current ?? runChecks;
  const reduces = settings.unreduced !== true;
  let bounds = requestedBounds;
  /** Null once the query is answered, which enables the reductions that the query ruled out. */
  let query = initialQuery;
  const firstSlot = firstUnchosenSlot(world, checks);
  const options = { abstracts: reduces, readsDisks: query?.aboutDisks === true, keepsLostMessages: query?.aboutMessages === true };
  const space = new ExplorerStateSpace(toStartingState(world), checks, bounds, options);
  /** The index of the checks among a state's parts. */
  const checksPart = space.size + 1;
  const alreadyChosen = space.checkStates.at(space.startParts[checksPart]!).chosen.map(([slot, entry]) => ({ slot, entry }));
  const existing = alreadyChosen.map((choice): ExplorerOutcome => ({ kind: 'chosen', ...choice }));
  const findings = new ExplorerFindings({ world, checks, query }, existing);

  let end: ExplorationResult['end'] = 'every';
  let visited: VisitedStates;
  /** Indexed by state: the parent state, action label and effect ID on the first path that reached the state. */
  let parents: number[], labels: number[], effectIds: number[];
  const cutBy = new Set<ExplorationBoundName>();
  const reportedCheckStates = new Set<number>();
  const lastSlots: Slot[] = [];
  let tried = 0;
  /** The index of the state being expanded. `state`, `parent` and `successor` are reused to avoid allocations. */
  let current = 0;
  const makeState = (): ExplorerState => ({ parts: space.startParts.slice(), inFlight: [], faults: 0 });
  const [state, parent, successor] = [makeState(), makeState(), makeState()];

  const statesPerYield = bounds.changes > 0 ? STATES_PER_YIELD_WITH_CHANGES : STATES_PER_YIELD;
  do {
    begin();
    for (let n = 1; expandNextState(); n++) if (n % statesPerYield === 0 && (yield result('asked')) === true) return result('asked');
  } while (settings.raiseSlots === true && raiseSlotBoundIfNeeded());
  return result(end);

  function result(reason: ExplorationResult['end']): ExplorationResult {
    let depth = 0;
    for (let s = Math.min(current, visited.size - 1); s > 0; s = parents[s]!) depth++;
    return {
      end: reason,
      states: visited.size,
      tried,
      depth,
      bounds,
      cutBy: EXPLORATION_BOUND_NAMES.filter((name) => cutBy.has(name)),
      limitations: limitations(),
      shown: findings.confirmed.slice(),
      alreadyChosen,
      unconfirmed: findings.unconfirmed(),
    };
  }

  /** Visits the successors of the next queued state. Returns false if no state remains or the exploration has ended. */
  function expandNextState(): boolean {
    if (current >= visited.size || end !== 'every') return false;
    visited.read(current, state);
    if (exceedsSlotBound(state)) cutBy.add('slots');
    else if (space.checkStates.at(state.parts[checksPart]!).violation === null) {
      if (current > 0) visited.read(parents[current]!, parent);
      for (const label of enabledActions()) {
        tryAction(label);
        if (end !== 'every') return false;
      }
    }
    current++;
    return true;
  }

  /** Allows a finished search one more slot if the slot bound may have hidden an answer. Returns whether it did. */
  function raiseSlotBoundIfNeeded(): boolean {
    const outcomes = [...findings.confirmed.map((f) => f.what), ...findings.unconfirmed()];
    const hasFirstEntry = outcomes.some((o) => o.kind === 'chosen' && o.slot === firstSlot);
    const hasAnswer = query === null || outcomes.some((o) => o.kind === 'condition');
    if (end !== 'every' || !cutBy.has('slots') || (hasFirstEntry && hasAnswer)) return false;
    bounds = { ...bounds, slots: bounds.slots + 1 };
    return true;
  }

  // Creates the initial state. The messages that nodes have already sent to themselves are delivered first, as in the simulator.
  function begin(): void {
    visited = new VisitedStates(space.size + 2, reduces);
    [parents, labels, effectIds] = [[-1], [-1], [-1]];
    current = 0;
    cutBy.clear();
    reportedCheckStates.clear();
    successor.parts.set(space.startParts);
    successor.inFlight = space.startMessages.toSorted((a, b) => a - b);
    successor.faults = 0;
    evaluateQuery(-1, null);
    for (const id of space.startMessages) {
      const { from, to } = space.messages.at(id);
      if (from !== to) continue;
      state.parts.set(successor.parts);
      state.inFlight = successor.inFlight;
      const effect = space.effectsOf(space.delivery(id), state.parts[to - 1]!, 0)[0]!;
      computeSuccessor(space.delivery(id), effect, 0);
      reportFindings(-1, effect);
      evaluateQuery(-1, effect);
    }
    visited.add(successor);
  }

  function limitations(): ExplorationLimitation[] {
    const applies: Readonly<Record<ExplorationLimitation, boolean>> = {
      'lease-steps': space.scope.leases,
      workload: world.config.clients > 0,
      timings: space.hasSkippedTimings,
      battery: bounds.crashes > 0 && world.nodes.some((n) => n.disk.batteryFailed),
      condition: query?.isUnmodeled === true,
      'new-commands': bounds.commands + bounds.reads > 0 && query?.needsOtherCommand(world) === true,
      coincidence: query?.needsUnmodeledMoment(world, bounds) === true,
    };
    return (Object.keys(applies) as ExplorationLimitation[]).filter((name) => applies[name]);
  }

  function exceedsSlotBound({ parts }: ExplorerState): boolean {
    for (let part = 0; part < space.size; part++) if (usesSlotAboveBound(parts[part]!)) return true;
    return false;
  }

  function usesSlotAboveBound(node: number): boolean {
    return (lastSlots[node] ??= space.nodes.at(node).node.log.last()) > bounds.slots;
  }

  // Returns the labels of the actions that the current state enables, in order of rank.
  function enabledActions(): number[] {
    const { parts, inFlight, faults } = state;
    const enabled: number[] = [];
    for (let part = 0; part <= space.size; part++)
      for (const label of space.spontaneousActions(part, parts[part]!)) {
        let allowed = true;
        for (const fault of space.acts.at(label).faults) allowed = isWithinBound(fault) && allowed;
        if (allowed) enabled.push(label);
      }
    const mayDuplicate = inFlight.length > 0 && isWithinBound('copies');
    for (let i = 0; i < inFlight.length; i++) {
      const id = inFlight[i]!;
      if (i > 0 && id === inFlight[i - 1]) continue;
      enabled.push(space.delivery(id));
      if (mayDuplicate) enabled.push(space.duplicateDelivery(id));
      if (mayDuplicate && query?.aboutMessages === true) enabled.push(space.copy(id));
    }
    if (isWithinBound('commands')) enabled.push(...space.commandActions(1 + unpackFaultCount(faults, 'commands')));
    // A bound of 0 on reads or changes does not count as a cut. The verdict names it instead.
    if (bounds.reads > 0 && isWithinBound('reads')) enabled.push(...space.readActions);
    if (bounds.changes > 0 && isWithinBound('changes'))
      for (let part = 0; part < space.size; part++) enabled.push(...space.changeActions(part, parts[part]!));
    if (space.scope.leases && isWithinBound('waits')) enabled.push(space.wait());
    return enabled.sort((a, b) => space.rankOf(a) - space.rankOf(b));
  }

  // Whether the current state may take another action of this kind. If not, the bound has cut the search.
  function isWithinBound(fault: ModelCheckerFault): boolean {
    if (unpackFaultCount(state.faults, fault) < bounds[fault]) return true;
    cutBy.add(fault);
    return false;
  }

  function tryAction(label: number): void {
    const info = space.acts.at(label);
    let { faults } = state;
    for (const fault of info.faults) faults += packedFaultIncrement(fault);
    if (info.part < 0) {
      successor.parts.set(state.parts);
      successor.inFlight = info.message < 0 ? state.inFlight : [...state.inFlight, info.message].sort((a, b) => a - b);
      successor.faults = faults;
      return visit(label, null);
    }
    for (const effect of space.effectsOf(label, state.parts[info.part]!, unpackFaultCount(faults, 'waits'))) {
      if (end !== 'every' || isRedundantOrder(label, effect)) continue;
      tried++;
      computeSuccessor(label, effect, faults);
      visit(label, effect);
    }
  }

  function computeSuccessor(label: number, effect: ActionEffect, faults: number): void {
    const { act, part, message } = space.acts.at(label);
    const { parts } = successor;
    parts.set(state.parts);
    parts[part] = effect.after;
    parts[checksPart] = space.applyChecks(state.parts[checksPart]!, effect, parts);
    const removesObsolete = reduces && query?.aboutEvents !== true && query?.aboutMessages !== true;
    const waits = unpackFaultCount(faults, 'waits');
    const inFlight: number[] = [];
    let consumed = act.kind === 'deliver' && !act.again ? message : -1;
    for (const id of state.inFlight)
      if (id === consumed) consumed = -1;
      else if (!removesObsolete || space.recipientOf(id) !== part || !space.isObsolete(id, effect.after, waits)) inFlight.push(id);
    for (const id of effect.sent)
      if (!removesObsolete || !space.isObsolete(id, parts[space.recipientOf(id)]!, waits)) insertSorted(inFlight, id);
    successor.inFlight = inFlight;
    successor.faults = faults;
  }

  // Partial-order reduction: if two actions on different parts commute, try them only in order of rank.
  function isRedundantOrder(label: number, effect: ActionEffect): boolean {
    const lastLabel = labels[current]!;
    if (!reduces || lastLabel < 0 || space.rankOf(lastLabel) <= space.rankOf(label) || needsEveryEvent(effect)) return false;
    const action = space.acts.at(label);
    const last = space.acts.at(lastLabel);
    if (last.part < 0 || last.part === action.part || effect.isCrash || last.act.kind === 'crash') return false;
    if (action.message >= 0 && !parent.inFlight.includes(action.message)) return false;
    if (action.part < space.size && usesSlotAboveBound(effect.after)) return false; // The other order would end after this action.
    const first = space.applyChecks(parent.parts[checksPart]!, effect, parent.parts);
    const swapped = space.applyChecks(first, space.effects[effectIds[current]!]!, state.parts);
    return swapped === space.applyChecks(state.parts[checksPart]!, effect, state.parts) && space.checkStates.at(swapped).violation === null;
  }

  // Whether the query can hold during an action even if it does not hold in the resulting state.
  function needsEveryEvent(effect: ActionEffect | null): boolean {
    return query !== null && (query.aboutEvents || (effect !== null && effect.seen.length > 1));
  }

  function visit(label: number, effect: ActionEffect | null): void {
    const isNew = visited.add(successor);
    if (isNew) {
      parents.push(current);
      labels.push(label);
      effectIds.push(effect?.id ?? -1);
      reportFindings(label, effect);
    }
    if (isNew || needsEveryEvent(effect)) evaluateQuery(label, effect);
    if (end !== 'every' || visited.size < bounds.states) return;
    end = 'states';
    cutBy.add('states');
  }

  // Reports the successor's newly chosen entries and its violation.
  function reportFindings(label: number, effect: ActionEffect | null): void {
    const checkState = successor.parts[checksPart]!;
    if (reportedCheckStates.has(checkState)) return;
    const { chosen, violation } = space.checkStates.at(checkState);
    const outcomes: ExplorerOutcome[] = chosen.flatMap(([slot, entry]) => (slot <= bounds.slots ? { kind: 'chosen', slot, entry } : []));
    if (violation !== null) outcomes.push({ kind: 'violation', violation });
    const settled = outcomes.filter((outcome) => findings.confirm(outcome, () => pathTo(label, effect)));
    if (settled.length === outcomes.length) reportedCheckStates.add(checkState);
    if (violation !== null && findings.isConfirmed({ kind: 'violation', violation })) end = 'violation';
  }

  function evaluateQuery(label: number, effect: ActionEffect | null): void {
    if (query?.holds(space, successor, effect) !== true) return;
    if (findings.confirm({ kind: 'condition' }, () => pathTo(label, effect))) query = null;
  }

  // Returns the steps to the successor. `label` is its last action, or -1 for the initial state.
  function pathTo(label: number, effect: ActionEffect | null): readonly ExplorerStep[] {
    const { acts, effects } = space;
    const steps: ExplorerStep[] = label < 0 ? [] : [{ ...acts.at(label).act, elapsed: effect?.elapsed ?? {} }];
    for (let s = current; s > 0; s = parents[s]!)
      steps.push({ ...acts.at(labels[s]!).act, elapsed: effects[effectIds[s]!]?.elapsed ?? {} });
    return steps.reverse();
  }
}

function insertSorted(list: number[], value: number): void {
  let i = list.length;
  for (; i > 0 && list[i - 1]! > value; i--) list[i] = list[i - 1]!;
  list[i] = value;
}
