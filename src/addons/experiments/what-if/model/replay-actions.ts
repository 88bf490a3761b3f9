// Replays what-if actions under other settings, performing each action when its trigger condition holds. The result is an ordinary run,
// plus the actions that could not be performed and why.
import {
  formatExactDuration,
  isClient,
  nodeName,
  sameJson,
  type EventNumber,
  type Micros,
  type NodeId,
  type Slot,
} from '../../../../base/index.ts';
import { Moment } from '../../../../core/history/moment.ts';
import { conditionHolds, formatCondition, type ScenarioCondition } from '../../../../core/scenario/condition.ts';
import { findCurrentLeader, highestLogSlot } from '../../../../core/sim/protocol/reader.ts';
import type { SimulationInput, InputJournalEntry, RunHeader, AnyWorld } from '../../../../core/sim/types.ts';
import { RunBuilder } from './run-builder.ts';
import type { WhatIfAction } from './what-if-actions.ts';
import { findConditionWarnings } from '../../../../core/scenario/warnings.ts';
import { matchesMessagePattern, formatMessagePattern, type MessagePattern } from '../../../../core/scenario/message-pattern.ts';
import type { ActionDirective } from '../../../../core/scenario/print-directive.ts';
import { INPUT_ADDRESS_FIELDS, traitsOf } from '../../../../core/sim/input-kinds.ts';

/** What became of an action in the alternative run. An `omitted` action would undo the change. A replay that has
 * ended early has `not-reached` the later actions. */
export type ActionOutcome =
  | ({ readonly kind: 'done' } & Pick<PerformedAction, 'at' | 'remappedAction'>)
  | { readonly kind: 'omitted' | 'not-reached' }
  | { readonly kind: 'impossible'; readonly why: string };

/** An action that was performed in the alternative run. */
interface PerformedAction {
  /** Index of the what-if action. */
  readonly step: number;
  readonly event: EventNumber;
  readonly at: Micros;
  /** The action as it was performed, if other nodes have the roles of those that the original action names. */
  readonly remappedAction?: Pick<WhatIfAction, 'directive' | 'leader' | 'protocol'> | undefined;
}

/** An action that could not be performed, with the reason. */
interface UnperformedAction {
  readonly step: number;
  readonly why: string;
}

export interface ActionReplayResult {
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  readonly done: readonly PerformedAction[];
  /** Actions that were skipped because their target, such as a node or a message, does not exist in the alternative run. */
  readonly skipped: readonly UnperformedAction[];
  /** The action at which the replay had to stop, or null if all actions were replayed. */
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

/** The replay waits for a trigger for this multiple of the wait in the original run, and at least `MIN_WAIT_MICROS`. */
const TIMEOUT_FACTOR = 10;
const MIN_WAIT_MICROS: Micros = 5_000_000;

/** Replays the actions, skipping null entries. Yields the number of events executed, for progress reporting. */
export function* replayWhatIfActions(
  header: RunHeader,
  actions: readonly (WhatIfAction | null)[],
  forkPoint?: ReplayForkPoint,
): Generator<EventNumber, ActionReplayResult> {
  const replayer = new ActionReplayer(forkPoint ?? { moment: Moment.first(header), journal: [], at: 0, inputs: [] });
  const done: PerformedAction[] = [];
  const skipped: UnperformedAction[] = [];
  let ends: UnperformedAction | null = null;
  for (const [step, action] of actions.entries()) {
    if (action === null) continue;
    const result = yield* replayer.runStep(action);
    if ('at' in result) done.push({ step, ...result });
    else if (result.skippable) skipped.push({ step, why: result.why });
    else {
      ends = { step, why: result.why };
      break;
    }
  }
  return { header, journal: replayer.run.journal, done, skipped, ends };
}

type Outcome = Omit<PerformedAction, 'step'> | { readonly why: string; readonly skippable: boolean };

class ActionReplayer {
  readonly run: RunBuilder;
  /** Maps each node of the original run to the node that has its role in the replay. */
  private roleMapping: NodeRoleMapping = new Map();
  /** The highest log slot after the last action. */
  private reached: Slot;
  /** The offset from the original run's slots to the replay's. */
  private shift = 0;

  constructor({ moment, journal, at, inputs }: ReplayForkPoint) {
    this.run = new RunBuilder(moment, journal, at);
    for (const input of inputs) this.run.act(input);
    this.reached = highestLogSlot(moment.world);
  }

  private get moment(): Moment {
    return this.run.moment;
  }

  /** Waits until the action's trigger condition holds, then performs the action. */
  *runStep(step: WhatIfAction): Generator<EventNumber, Outcome> {
    if (step.directive.kind === 'input' && step.directive.input.kind === 'go-on') return yield* this.continuePastViolation(step);
    if (step.keepsOriginalTime === true) return yield* this.atSameTime(step);
    if (step.waitedMicros > 0) this.shift = this.reached - step.slot;
    const missing = findMissingNode(applyRoleMapping(step.directive, this.roleMappingFor(step.leader)), this.moment.world);
    if (missing !== 0 && !this.replace(missing, step.directive))
      return { why: `The other run has no ${nodeName(missing)}.`, skippable: isNetworkAction(step.directive) };
    const why = step.trigger === null ? null : yield* this.until(step, Math.max(MIN_WAIT_MICROS, TIMEOUT_FACTOR * step.waitedMicros));
    if (why !== null) return { why, skippable: false };
    yield* this.run.runFor(
      step.delayMicros,
      step.simultaneousEventsBefore,
      step.trigger === null ? undefined : () => this.holds(step, true),
    );
    return this.perform(step);
  }

  private *atSameTime(step: WhatIfAction): Generator<EventNumber, Outcome> {
    this.shift = 0;
    if (step.at > this.run.at) yield* this.run.runFor(step.at - this.run.at, step.simultaneousEventsBefore);
    const isMessage = step.directive.kind === 'message';
    const timeoutMicros = (isMessage ? 1 : TIMEOUT_FACTOR) * this.moment.world.config.electionTimeoutMicros;
    if (step.trigger !== null && !(yield* this.run.tryRunUntil((hasStepped) => this.holds(step, hasStepped), timeoutMicros))) {
      const why = isMessage ? 'The other protocol sends no such message at that time.' : 'The other run has no leader.';
      return { why, skippable: true };
    }
    const outcome = this.perform(step);
    return 'why' in outcome ? { ...outcome, skippable: true } : outcome;
  }

  private perform(step: WhatIfAction): Outcome {
    this.roleMapping = this.roleMappingFor(step.leader);
    const directive = applyRoleMapping(step.directive, this.roleMapping, this.shift);
    const inputs = actionToInputs(directive, this.moment.world, step.nodeCount);
    if (typeof inputs === 'string') return { why: inputs, skippable: false };
    const { event } = this.moment;
    for (const input of inputs) {
      const rejection = this.run.act(input);
      if (rejection !== null) return { why: rejection, skippable: false };
    }
    this.reached = highestLogSlot(this.moment.world);
    if (sameJson(applyRoleMapping(step.directive, this.roleMapping), step.directive)) return { event, at: this.run.at };
    const leader = mappedNodeId(this.roleMapping, step.leader);
    return { event, at: this.run.at, remappedAction: { directive, leader, protocol: this.moment.world.config.protocol } };
  }

  // Performs a `go-on` action (continue past a violation). Skips it if no invariant fails in this run.
  private *continuePastViolation(step: WhatIfAction): Generator<EventNumber, Outcome> {
    // Without a trigger, the input precedes the violation, or follows it at once.
    if (step.trigger === null) yield* this.run.runFor(step.delayMicros, step.simultaneousEventsBefore);
    else if (!(yield* this.run.tryRunUntil(() => this.moment.violation !== null, TIMEOUT_FACTOR * step.waitedMicros)))
      return { why: 'No invariant is violated in the other run.', skippable: true };
    const { event } = this.moment;
    this.run.act({ kind: 'go-on' });
    return { event, at: this.run.at };
  }

  /** Maps the original run's leader to the replay's current leader. The node mapping is unchanged if either run has no leader. */
  private roleMappingFor(leader: NodeId): NodeRoleMapping {
    const currentLeader = findCurrentLeader(this.moment.world)?.id ?? 0;
    return leader === 0 || currentLeader === 0 ? this.roleMapping : swapNodeMapping(this.roleMapping, leader, currentLeader);
  }

  /** In a smaller cluster, substitutes another follower for a missing node. Actions on links and messages get no substitute. */
  private replace(missing: NodeId, action: ActionDirective): boolean {
    const leader = findCurrentLeader(this.moment.world)?.id;
    const free = this.moment.world.nodes.findLast((n) => n.status === 'up' && n.id !== leader);
    if (free === undefined || isNetworkAction(action)) return false;
    this.roleMapping = new Map(this.roleMapping).set(nodeMappedTo(this.roleMapping, missing), free.id);
    return true;
  }

  /** Executes events until the step's condition holds; none if it already holds. Returns an error message if it never does. */
  private *until(step: WhatIfAction, timeoutMicros: Micros): Generator<EventNumber, string | null> {
    const wait = yield* this.run.runUntil((hasStepped) => this.holds(step, hasStepped), timeoutMicros);
    if (wait.kind === 'timeout') return this.describeMissedTrigger(step, `does not hold within ${formatExactDuration(wait.afterMicros)}`);
    return wait.kind === 'idle' ? this.describeMissedTrigger(step, 'never holds: the other run has no more events') : null;
  }

  private describeMissedTrigger(step: WhatIfAction, predicate: string): string {
    const condition = this.mappedCondition(step);
    const warnings = findConditionWarnings(condition, { header: this.moment.world.header, journal: this.run.journal });
    return [`“${formatCondition(condition)}” ${predicate}.`, ...warnings].join(' ');
  }

  /** `hasStepped` is false if no event has occurred since the previous action. */
  private holds(step: WhatIfAction, hasStepped: boolean): boolean {
    const { record, world, violation, checks } = this.moment;
    return conditionHolds(this.mappedCondition(step), hasStepped ? record : null, world, violation, checks);
  }

  /** Translates the node IDs and slots in a trigger condition from the original run to the replay. */
  private mappedCondition({ trigger, leader, hasEditedTrigger }: WhatIfAction): ScenarioCondition {
    return applyRoleMapping(trigger!, this.roleMappingFor(leader), hasEditedTrigger === true ? 0 : this.shift);
  }
}

// Converts a what-if action to the equivalent simulation inputs for the alternative run.

/** Returns the ID of a node that the action refers to but that is not in the cluster, or 0 if there is none. */
function findMissingNode(action: ActionDirective, { nodes }: AnyWorld): NodeId {
  const target = action.kind === 'message' ? action.pattern : action.input;
  const named = ['node' in target ? target.node : null, 'from' in target ? target.from : null, 'to' in target ? target.to : null];
  return named.flat().find((n) => n !== null && n !== undefined && !isClient(n) && n > nodes.length) ?? 0;
}

/** Whether the action targets a link or a message. A replay skips such an action if its node is not in the cluster. */
const isNetworkAction = (action: ActionDirective): boolean =>
  action.kind === 'message' || traitsOf(action.input).addressFields.includes('from');

/** Returns an error message if no in-flight message matches. `nodes` is the size of the original cluster at that point. */
export function actionToInputs(action: ActionDirective, world: AnyWorld, nodes: number): readonly SimulationInput[] | string {
  if (action.kind === 'input') return [action.input.kind === 'partition' ? withNewNodes(action.input, world, nodes) : action.input];
  const matching = world.flights().filter((f) => matchesMessagePattern(action.pattern, f));
  const nth = typeof action.which === 'number' ? action.which : 1;
  const flights = action.which === 'all' ? matching : matching.slice(nth - 1, nth);
  if (flights.length === 0) return `No message “${formatMessagePattern(action.pattern)}” is in flight at that time.`;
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
const NODE_FIELDS: readonly string[] = [...INPUT_ADDRESS_FIELDS, 'who', 'where'];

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
