// Replays a run up to a given event and starts an exploration from that state.
import { errorResult, ok, formatInteger, type Result, type EventNumber, type Slot } from '../../../../base/index.ts';
import { Moment } from '../../../../core/history/moment.ts';
import { parseCondition, printCondition } from '../../../../core/scenario/condition.ts';
import type { InvariantChecks, InputJournalEntry, RunHeader, AnyWorld } from '../../../../core/sim/types.ts';
import { modelCheckerAdapterFor } from '../../model/search/protocol-search.ts';
import {
  checkExplorationBounds,
  MODEL_CHECKER_FAULT_LABELS,
  type ExplorationBounds,
  ZERO_FAULT_COUNTS,
  MODEL_CHECKER_FAULTS,
} from '../../model/search/bounds.ts';
import { exploreStates, type ExplorationResult } from './explore.ts';
import { ReachabilityQuery } from './reachability-query.ts';
import { violatingRunToScenario } from '../../../../core/scenario/write-scenario.ts';
import type { ReproducedFinding } from './replay.ts';
import { MAX_NODES_FOR_CHANGES } from './requests.ts';
import { firstUnchosenSlot, firstUncommittedSlot } from '../../model/search/configurations.ts';
import { extraSlotsForSwitches } from './suggested-bounds.ts';
import { hasLeases } from './state-space.ts';
import { findConditionWarnings } from '../../../../core/scenario/warnings.ts';
import type { ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';
import { ENGINE_VERSION, isOldEngine } from '../../../../core/sim/engines.ts';
import { describeRuleCodeConflict } from '../../../../core/sim/config/config.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';

export interface ExplorationSetup {
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  /** The number of events to replay before exploring. */
  readonly event: EventNumber;
  /**
   * A null `slots` bound means the higher of the last used slot and the first unchosen slot. Elections, membership
   * changes and some rule switches add their own slots. The search raises this default if it may hide an answer.
   */
  readonly bounds: Omit<ExplorationBounds, 'slots'> & { readonly slots: Slot | null };
  /** An optional condition to search for, in the scenario language. */
  readonly condition: string | null;
}

/** A prepared exploration and its resolved parameters. */
export interface PreparedExploration {
  readonly protocol: ProtocolName;
  readonly nodes: number;
  /** The first slot that no node has committed. */
  readonly firstSlot: Slot;
  readonly bounds: ExplorationBounds;
  /** The condition in canonical form. */
  readonly condition: string | null;
  /** Warnings about a condition that can never hold, and about bounds without effect. */
  readonly warnings: readonly string[];
  readonly work: Generator<ExplorationResult, ExplorationResult, boolean | undefined>;
  /** Writes the run and its continuation to a violation as a scenario. */
  readonly toScenario: (replayed: ReproducedFinding) => Result<string>;
}

const EVENTS_PER_YIELD = 1000;
/** Writing a scenario replays the run twice without a pause. */
const MAX_SCENARIO_EVENTS = 100_000;

export const describeOldEngineRefusal = (engine: number): string =>
  `The run uses engine ${engine}, but the model checker supports only engine ${ENGINE_VERSION}.`;

/**
 * Replays to the requested event, yielding progress, then returns the prepared exploration. Fails if the bounds or the condition are
 * invalid.
 */
export function* prepareExploration(setup: ExplorationSetup): Generator<EventNumber, Result<PreparedExploration>> {
  const { header, journal, event, condition } = setup;
  if (isOldEngine(header.config.engine)) return errorResult(describeOldEngineRefusal(header.config.engine));
  const { candidacies, crashes, copies, states } = setup.bounds;
  const bounds = modeOf(header.config).hasLog ? setup.bounds : { ...ZERO_FAULT_COUNTS, candidacies, crashes, copies, states, slots: 1 };
  if (bounds.changes > 0 && header.config.rules !== undefined) return errorResult(describeRuleCodeConflict('membership changes'));
  const parsed = condition === null ? ok(null) : parseCondition(condition);
  if (!parsed.ok) return parsed;
  const goal = parsed.value;
  const moment = Moment.first(header);
  while (moment.event < event) {
    if (moment.step(journal) === null) return errorResult(`The run ends at event ${moment.event}; expected ${event}.`);
    if (moment.event % EVENTS_PER_YIELD === 0) yield moment.event;
  }
  if (moment.violation !== null && !moment.wentOn)
    return errorResult('An invariant is already violated at this event. Step back to an earlier event.');
  const { world, checks } = moment;
  const adapter = modelCheckerAdapterFor(world);
  const unsupported = adapter.explainUnexplorable?.(world) ?? null;
  if (unsupported !== null) return errorResult(unsupported);
  if (bounds.changes > 0 && world.nodes.length > MAX_NODES_FOR_CHANGES)
    return errorResult(
      `Membership changes can be explored with at most ${MAX_NODES_FOR_CHANGES} nodes; this run has ${world.nodes.length}.`,
    );
  const slots = bounds.slots ?? defaultSlotBound(world, checks) + adapter.extraSlots(world, bounds) + extraSlotsForSwitches(world.config);
  const checked = checkExplorationBounds({ ...bounds, slots });
  if (!checked.ok) return checked;
  const withNodes = condition === null ? null : parseCondition(condition, world.nodes.length);
  return ok({
    protocol: header.config.protocol,
    nodes: world.nodes.length,
    firstSlot: firstUncommittedSlot(world),
    bounds: checked.value,
    condition: goal && printCondition(goal),
    warnings: [
      ...MODEL_CHECKER_FAULTS.filter((fault) => bounds[fault] < setup.bounds[fault]).map(
        (fault) => `“${MODEL_CHECKER_FAULT_LABELS[fault].label}” has no effect in Paxos for one value.`,
      ),
      ...(withNodes?.ok === false ? [withNodes.error] : []),
      ...(goal === null ? [] : findConditionWarnings(goal, { header, journal })),
      ...(bounds.waits > 0 && !hasLeases(header.config)
        ? [`“${MODEL_CHECKER_FAULT_LABELS.waits.label}” has no effect: leases are off.`]
        : []),
    ],
    toScenario: (replayed) => toScenario(setup, replayed),
    work: exploreStates(world, checks, checked.value, goal && new ReachabilityQuery(goal), { raiseSlots: bounds.slots === null }),
  });
}

function toScenario({ header, journal, event }: ExplorationSetup, { journal: inputs, violation }: ReproducedFinding): Result<string> {
  if (violation === null) return errorResult('No invariant is violated.');
  if (event > MAX_SCENARIO_EVENTS) return errorResult(`The run has more than ${formatInteger(MAX_SCENARIO_EVENTS)} events.`);
  return violatingRunToScenario({ header, journal: [...journal.filter((e) => e.event < event), ...inputs], violation });
}

const defaultSlotBound = (world: AnyWorld, checks: InvariantChecks): Slot =>
  Math.max(firstUnchosenSlot(world, checks), ...world.nodes.map((n) => n.node.log.last()));
