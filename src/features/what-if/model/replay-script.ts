// Replays a what-if script under other settings, performing each action when its trigger condition holds. The result is an ordinary run,
// plus the actions that could not be performed and why.
import { formatExactDuration, isClient, type EventNumber, type Micros, type NodeId } from '../../../base/index.ts';
import { Moment } from '../../../core/history/moment.ts';
import { conditionHolds, printCondition, type ScenarioCondition } from '../../../core/scenario/condition.ts';
import { findCurrentLeader, highestLogSlot } from '../../../core/sim/reader.ts';
import type { SimulationInput, InputJournalEntry, RunHeader, AnyWorld } from '../../../core/sim/types.ts';
import type { WhatIfStep } from './what-if-script.ts';
import { findConditionWarnings } from '../../../core/scenario/warnings.ts';
import { matchesMessagePattern, printMessagePattern, type MessagePattern } from '../../../core/scenario/message-pattern.ts';
import type { ActionDirective } from '../../../core/scenario/print-directive.ts';

/** An action that was performed in the alternative run. */
interface PerformedAction {
  /** Index of the action in the what-if script. */
  readonly step: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

/** An action that could not be performed, with the reason. */
interface UnperformedAction {
  readonly step: number;
  readonly why: string;
}

export interface ScriptReplayResult {
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  readonly done: readonly PerformedAction[];
  /** Actions that were skipped because their target, such as a node or a message, does not exist in the alternative run. */
  readonly skipped: readonly UnperformedAction[];
  /** The action at which the replay had to stop, or null if the script completed. */
  readonly ends: UnperformedAction | null;
}

/** The point at which a what-if replay diverges from the original run. Earlier events are the same in both. */
export interface ReplayForkPoint {
  readonly moment: Moment;
  readonly journal: readonly InputJournalEntry[];
  readonly at: Micros;
  /** Simulation inputs that apply the changed settings at the point where the replay diverges from the original run. */
  readonly inputs: readonly SimulationInput[];
}

type Outcome = Omit<PerformedAction, 'step'> | { readonly why: string; readonly skippable: boolean };

const EVENTS_PER_YIELD = 500;
const MAX_WAIT_EVENTS = 300_000;
/** The replay waits for a trigger for this multiple of the wait in the original run, and at least `MIN_WAIT_MICROS`. */
const TIMEOUT_FACTOR = 10;
const MIN_WAIT_MICROS: Micros = 5_000_000;

/** Replays the script's actions, skipping null entries. Yields the number of events executed, for progress reporting. */
export function* replayWhatIfScript(
  header: RunHeader,
  script: readonly (WhatIfStep | null)[],
  forkPoint?: ReplayForkPoint,
): Generator<EventNumber, ScriptReplayResult> {
  const start = forkPoint ?? { moment: Moment.first(header), journal: [], at: 0, inputs: [] };
  const journal = [...start.journal];
  let moment = start.moment.clone();
  let { at } = start;
  let roleMapping: NodeRoleMapping = new Map();
  /** `reached`: the highest log slot after the last action. `shift`: the offset from the original run's slots to the replay's. */
  let reached = highestLogSlot(moment.world);
  let shift = 0;
  for (const input of start.inputs) act(input);

  const done: PerformedAction[] = [];
  const skipped: UnperformedAction[] = [];
  for (const [step, scriptStep] of script.entries()) {
    if (scriptStep === null) continue;
    const result = yield* runStep(scriptStep);
    if ('at' in result) done.push({ step, ...result });
    else if (result.skippable) skipped.push({ step, why: result.why });
    else return { header, journal, done, skipped, ends: { step, why: result.why } };
  }
  return { header, journal, done, skipped, ends: null };

  /** Waits until the script step's trigger condition holds, then performs the step's action. */
  function* runStep(step: WhatIfStep): Generator<EventNumber, Outcome> {
    if (step.act.kind === 'input' && step.act.input.kind === 'go-on') return yield* continuePastViolation(step);
    if (step.sameTime === true) return yield* atSameTime(step);
    if (step.waited > 0) shift = reached - step.slot;
    const missing = findMissingNode(applyRoleMapping(step.act, roleMappingFor(step.leader)), moment.world);
    if (missing !== 0 && !replace(missing, step.act))
      return { why: `The other run has no n${missing}.`, skippable: isNetworkAction(step.act) };
    const why = step.when === null ? null : yield* until(step, Math.max(MIN_WAIT_MICROS, TIMEOUT_FACTOR * step.waited));
    if (why !== null) return { why, skippable: false };
    yield* waitForDelay(step);
    return perform(step);
  }

  function* atSameTime(step: WhatIfStep): Generator<EventNumber, Outcome> {
    shift = 0;
    if (step.at > at) yield* waitForDelay({ ...step, when: null, after: step.at - at });
    const from = { moment: moment.clone(), at };
    const isMessage = step.act.kind === 'message';
    const timeoutMicros = (isMessage ? 1 : TIMEOUT_FACTOR) * moment.world.config.electionTimeoutMicros;
    if (step.when !== null && (yield* until(step, timeoutMicros)) !== null) {
      rewindTo(from.moment.event, from);
      const why = isMessage ? 'The other protocol sends no such message at that time.' : 'The other run has no leader.';
      return { why, skippable: true };
    }
    const outcome = perform(step);
    return 'why' in outcome ? { ...outcome, skippable: true } : outcome;
  }

  function perform(step: WhatIfStep): Outcome {
    roleMapping = roleMappingFor(step.leader);
    const inputs = actionToInputs(applyRoleMapping(step.act, roleMapping, shift), moment.world, step.nodes);
    if (typeof inputs === 'string') return { why: inputs, skippable: false };
    const { event } = moment;
    for (const input of inputs) {
      const rejection = act(input);
      if (rejection !== null) return { why: rejection, skippable: false };
    }
    reached = highestLogSlot(moment.world);
    return { event, at };
  }

  // Performs a `go-on` action (continue past a violation). Skips it if no invariant fails in this run.
  function* continuePastViolation(step: WhatIfStep): Generator<EventNumber, Outcome> {
    const before = { moment, at };
    moment = moment.clone();
    if (step.when !== null && (yield* until(step, TIMEOUT_FACTOR * step.waited)) === null) {
      const { event } = moment;
      act({ kind: 'go-on' });
      return { event, at };
    }
    ({ moment, at } = before);
    return { why: 'No invariant is violated in the other run.', skippable: true };
  }

  function act(input: SimulationInput): string | null {
    if (input.kind !== 'go-on' && moment.stops(journal)) act({ kind: 'go-on' });
    journal.push({ event: moment.event, at, input });
    const rejection = moment.step(journal)!.worldNotes.find((n) => n.kind === 'refused');
    return rejection?.kind === 'refused' ? rejection.why : null;
  }

  /** Maps the original run's leader to the replay's current leader. The node mapping is unchanged if either run has no leader. */
  function roleMappingFor(leader: NodeId): NodeRoleMapping {
    const currentLeader = findCurrentLeader(moment.world)?.id ?? 0;
    return leader === 0 || currentLeader === 0 ? roleMapping : swapNodeMapping(roleMapping, leader, currentLeader);
  }

  /** In a smaller cluster, substitutes another follower for a missing node. Actions on links and messages get no substitute. */
  function replace(missing: NodeId, action: ActionDirective): boolean {
    const leader = findCurrentLeader(moment.world)?.id;
    const free = moment.world.nodes.findLast((n) => n.status === 'up' && n.id !== leader);
    if (free === undefined || isNetworkAction(action)) return false;
    roleMapping = new Map(roleMapping).set(nodeMappedTo(roleMapping, missing), free.id);
    return true;
  }

  /** Executes events until the step's condition holds; none if it already holds. Returns an error message if it never does. */
  function* until(step: WhatIfStep, timeoutMicros: Micros): Generator<EventNumber, string | null> {
    const from = at;
    const first = moment.event;
    let satisfied = holds(step, true);
    while (!satisfied) {
      const next = moment.world.nextAt();
      if (next === null) return describeMissedTrigger(step, 'never holds: the other run has no more events');
      if (next > from + timeoutMicros || moment.event - first >= MAX_WAIT_EVENTS)
        return describeMissedTrigger(step, `does not hold within ${formatExactDuration(Math.min(timeoutMicros, next - from))}`);
      executeEvent();
      satisfied = holds(step, false);
      if (moment.event % EVENTS_PER_YIELD === 0) yield moment.event;
    }
    return null;
  }

  function describeMissedTrigger(step: WhatIfStep, predicate: string): string {
    const condition = mappedCondition(step);
    const warnings = findConditionWarnings(condition, { header: moment.world.header, journal });
    return [`“${printCondition(condition)}” ${predicate}.`, ...warnings].join(' ');
  }

  /** Advances time by `step.after`, then runs `step.then` more events at that time. Stops before the trigger turns false. */
  function* waitForDelay(step: WhatIfStep): Generator<EventNumber, void> {
    const from = { moment: moment.clone(), at };
    const end = at + step.after;
    let remainingEvents = step.then;
    for (;;) {
      const next = moment.world.nextAt();
      if (next === null || next > end || (next === end && remainingEvents-- === 0)) break;
      executeEvent();
      if (step.when !== null && !holds(step, false)) return rewindTo(moment.event - 1, from);
      if (moment.event % EVENTS_PER_YIELD === 0) yield moment.event;
    }
    at = Math.max(at, Math.min(end, moment.world.nextAt() ?? end));
  }

  function rewindTo(event: EventNumber, from: { readonly moment: Moment; readonly at: Micros }): void {
    ({ moment, at } = from);
    while (moment.event < event) executeEvent();
    while ((journal.at(-1)?.event ?? -1) >= event) journal.pop();
  }

  // Executes one event, even after an invariant violation, because the comparison includes the violation's consequences.
  function executeEvent(): void {
    if (moment.stops(journal)) act({ kind: 'go-on' });
    moment.step(journal);
    at = moment.at;
  }

  /** `before` is true if no event has occurred since the previous action. */
  function holds(step: WhatIfStep, before: boolean): boolean {
    const { record, world, violation, checks } = moment;
    return conditionHolds(mappedCondition(step), before ? null : record, world, violation, checks);
  }

  /** Translates the node IDs and slots in a trigger condition from the original run to the replay. */
  function mappedCondition({ when, leader, own }: WhatIfStep): ScenarioCondition {
    return applyRoleMapping(when!, roleMappingFor(leader), own === true ? 0 : shift);
  }
}

// Converts an action of a what-if script to the equivalent simulation inputs for the alternative run.

/** Returns the ID of a node that the action refers to but that is not in the cluster, or 0 if there is none. */
function findMissingNode(action: ActionDirective, { nodes }: AnyWorld): NodeId {
  const target = action.kind === 'message' ? action.pattern : action.input;
  const named = ['node' in target ? target.node : null, 'from' in target ? target.from : null, 'to' in target ? target.to : null];
  return named.find((n) => n !== null && n !== undefined && !isClient(n) && n > nodes.length) ?? 0;
}

/** Whether the action targets a link or a message. A replay skips such an action if its node is not in the cluster. */
const isNetworkAction = (action: ActionDirective): boolean =>
  action.kind === 'message' || ['cut', 'mend', 'drop-every', 'stop-dropping'].includes(action.input.kind);

/** Returns an error message if no in-flight message matches. `nodes` is the size of the original cluster at that point. */
function actionToInputs(action: ActionDirective, world: AnyWorld, nodes: number): readonly SimulationInput[] | string {
  if (action.kind === 'input') return [action.input.kind === 'partition' ? withNewNodes(action.input, world, nodes) : action.input];
  const matching = world.flights().filter((f) => matchesMessagePattern(action.pattern, f));
  const nth = typeof action.which === 'number' ? action.which : 1;
  const flights = action.which === 'all' ? matching : matching.slice(nth - 1, nth);
  if (flights.length === 0) return `No message “${printMessagePattern(action.pattern)}” is in flight at that time.`;
  return flights.map(({ id: flight }): SimulationInput =>
    action.act === 'delay' ? { kind: 'delay', flight, byMicros: action.byMicros } : { kind: action.act, flight },
  );
}

// Adapts a network partition to another cluster size: extra nodes join the largest group, and missing nodes are dropped.
function withNewNodes(input: Extract<SimulationInput, { kind: 'partition' }>, world: AnyWorld, nodes: number): SimulationInput {
  const added = world.nodes.map((n) => n.id).filter((id) => id > nodes);
  const largest = input.groups.reduce((a, b) => (b.length > a.length ? b : a));
  const existingNodes = (g: readonly NodeId[]): readonly NodeId[] => g.filter((id) => id <= world.nodes.length);
  return {
    ...input,
    groups: input.groups.map((g) => (g === largest ? [...existingNodes(g), ...added] : existingNodes(g))).filter((g) => g.length > 0),
  };
}

// Maps nodes and slots between two runs. An action on the leader of one run applies to the leader of the other, whatever its ID, and slots
// are shifted to the same relative log position.

/** Maps node IDs in the original run to IDs in the alternative run. Unlisted nodes keep their IDs. */
type NodeRoleMapping = ReadonlyMap<NodeId, NodeId>;

/** The fields of inputs, patterns and conditions that contain node IDs. */
const NODE_FIELDS: readonly string[] = ['node', 'to', 'from', 'who', 'where', 'members', 'groups'];

export const mappedNodeId = (mapping: NodeRoleMapping, node: NodeId): NodeId => mapping.get(node) ?? node;

/** Copies an input, message pattern or condition, translating node IDs with `mapping` and adding `shift` to message slots. */
export const applyRoleMapping = <T>(data: T, mapping: NodeRoleMapping, shift = 0): T =>
  mapping.size === 0 && shift === 0 ? data : (rename(data, mapping, shift, false) as T);

function rename(data: unknown, mapping: NodeRoleMapping, shift: number, isNodeField: boolean): unknown {
  if (typeof data === 'number') return isNodeField && !isClient(data) ? mappedNodeId(mapping, data) : data;
  if (Array.isArray(data)) return data.map((item) => rename(item, mapping, shift, isNodeField));
  if (typeof data !== 'object' || data === null) return data;
  const moved = 'pattern' in data ? { ...data, pattern: shiftSlots(data.pattern as MessagePattern | null, shift) } : data;
  return Object.fromEntries(Object.entries(moved).map(([key, value]) => [key, rename(value, mapping, shift, NODE_FIELDS.includes(key))]));
}

function shiftSlots(p: MessagePattern | null, shift: number): MessagePattern | null {
  if (p === null || p.slot === null) return p;
  const slot = Math.max(1, p.slot + shift);
  return p.lastSlot === undefined ? { ...p, slot } : { ...p, slot, lastSlot: Math.max(1, p.lastSlot + shift) };
}

/** Returns the node of the original run that maps to `target`. */
const nodeMappedTo = (mapping: NodeRoleMapping, target: NodeId): NodeId => [...mapping].find(([, id]) => id === target)?.[0] ?? target;

/** Returns a mapping in which `node` maps to `by`. The node that mapped to `by` gets the previous target of `node`. */
export function swapNodeMapping(mapping: NodeRoleMapping, node: NodeId, by: NodeId): NodeRoleMapping {
  const before = mappedNodeId(mapping, node);
  return before === by ? mapping : new Map(mapping).set(node, by).set(nodeMappedTo(mapping, by), before);
}
