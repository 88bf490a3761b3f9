// Derives what-if actions by replaying a run's recorded inputs. For each action, finds a trigger: a condition that became true once since
// the previous action and still holds. Each interval runs twice: to get the state at the action, then to find when the candidate conditions
// became true.
import { maxOf, USER_CLIENT_ID, type EventNumber, type Micros, type Slot } from '../../../../base/index.ts';
import { Moment } from '../../../../core/history/moment.ts';
import { conditionHolds, type ScenarioCondition } from '../../../../core/scenario/condition.ts';
import { inputToDirective, type ActionDirective } from '../../../../core/scenario/print-directive.ts';
import { matchesMessagePattern, type MessagePattern } from '../../../../core/scenario/message-pattern.ts';
import {
  findCurrentLeader,
  highestLogSlot,
  isHeartbeat,
  maxLinkDelay,
  messageSlotOf,
  type AnyWorld,
  type InputJournalEntry,
  type SimulationInput,
} from '../../../../core/sim/index.ts';
import type { FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { messageTypesWithRole, modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import type { WhatIfAction, WhatIfActions } from './what-if-actions.ts';
import { listWaitingSessions } from '../../../../core/sim/cluster/clients.ts';
import { EVENTS_PER_YIELD } from './run-builder.ts';
import { traitsOf } from '../../../../core/sim/input-kinds.ts';

/** Longer runs would take too long to process (over about ten seconds). */
export const MAX_WHAT_IF_EVENTS = 600_000;
/** A "has a leader" or "has no leader" trigger is preferred only if it became true at most this many round trips earlier. */
const RECENT_ROUND_TRIPS = 10;

export const isOnlyValueChosen = ({ world, checks }: Moment): boolean => !modeOf(world.config).hasLog && checks.chosen(1) !== undefined;

export const countOpenUserCommands = (world: AnyWorld): number =>
  listWaitingSessions(world).filter(({ client }) => client === USER_CLIENT_ID).length;

/** Yields the number of events executed, to report progress. Omits inputs that the simulator rejected (they had no effect). */
export function* deriveWhatIfActions({ header, journal, events }: FlattenedRun): Generator<EventNumber, WhatIfActions> {
  const actions: WhatIfAction[] = [];
  const moment = Moment.first(header);
  const entries = journal.filter((e) => e.event < events);
  let start = moment.clone();
  let from: Micros = 0;
  let slot = 0;
  let reached = 0;
  for (let i = 0; i < entries.length;) {
    const entry = entries[i]!;
    while (moment.event < entry.event) {
      moment.step(journal);
      if (moment.event % EVENTS_PER_YIELD === 0) yield moment.event;
    }
    const { world } = moment;
    if (entry.at > from) slot = reached;
    // A proposer of one value keeps its identity, so no other node takes its role in a replay.
    const leader = modeOf(world.config).hasLeader ? (findCurrentLeader(world)?.id ?? 0) : 0;
    const context = {
      slot,
      leader,
      nodeCount: world.nodes.length,
      openUserCommands: countOpenUserCommands(world),
      followsChoice: isOnlyValueChosen(moment),
      isFromScenario: i < (header.scripted ?? 0),
    };
    const merged = mergeMessageFaultInputs(entries, i, world);
    const action = merged?.act ?? inputToDirective(entry.input, world);
    const candidates = action === null ? [] : candidatesOf(action, world);
    const count = merged?.count ?? 1;
    const rejected = moment.step(journal)!.worldNotes.some((n) => n.kind === 'refused');
    for (let more = 1; more < count; more++) moment.step(journal);
    i += count;
    if (action === null || rejected) continue;
    const maxLeaderConditionAgeMicros = RECENT_ROUND_TRIPS * 2 * maxLinkDelay(world.config);
    const trigger = yield* findTrigger(
      { start, from, entry, candidates, maxLeaderConditionAgeMicros, acceptsAlreadyTrue: action.kind === 'message' },
      journal,
    );
    const { event, at } = entry;
    actions.push({ ...trigger, directive: action, event, at, waitedMicros: at - from, protocol: header.config.protocol, ...context });
    start = moment.clone();
    from = at;
    reached = highestLogSlot(moment.world);
  }
  return actions;
}

/** Candidate triggers, best first: single conditions, protocol activity plus the client reply count, then that count alone. */
function candidatesOf(action: ActionDirective, world: AnyWorld): readonly ScenarioCondition[] {
  const activity = activityConditions(action, world);
  const hasLeader = world.nodes.some((n) => n.status !== 'crashed' && n.node.role === 'leader');
  const leadership: ScenarioCondition = hasLeader ? { kind: 'leader', node: null, ballot: null } : { kind: 'no-leader' };
  const singleConditions = action.kind === 'message' || action.input.kind === 'go-on' ? activity : [...activity, leadership];
  // The number of replies never decreases, so a condition on it becomes true only once.
  const count = world.sessions.reduce((sum, s) => sum + s.acknowledged, 0);
  if (count === 0) return singleConditions;
  const progress: ScenarioCondition = { kind: 'acknowledged', count };
  return [...singleConditions, ...activity.map((c): ScenarioCondition => ({ kind: 'all', of: [progress, c] })), progress];
}

interface ActionInterval {
  readonly start: Moment;
  readonly from: Micros;
  readonly entry: InputJournalEntry;
  readonly candidates: readonly ScenarioCondition[];
  /** A "has a leader" or "has no leader" condition is preferred only if it became true at most this long before the action. */
  readonly maxLeaderConditionAgeMicros: Micros;
  /** Whether to accept a trigger condition that already held right after the previous action. */
  readonly acceptsAlreadyTrue: boolean;
}

/** Picks the action's trigger: the first condition that became true once and still holds at the action, or else a fixed delay. */
function* findTrigger(
  { start, from, entry, candidates, maxLeaderConditionAgeMicros, acceptsAlreadyTrue }: ActionInterval,
  journal: readonly InputJournalEntry[],
): Generator<EventNumber, Pick<WhatIfAction, 'trigger' | 'delayMicros' | 'simultaneousEventsBefore' | 'eventsAtSameTime'>> {
  const moment = start.clone();
  /** Number of events executed so far at the same virtual time as the action. */
  let instant = 0;
  let remaining = candidates
    .map((when) => ({ when, is: conditionHolds(when, null, moment.world, moment.violation, moment.checks), since: from, instant: 0 }))
    .filter((c) => acceptsAlreadyTrue || !c.is);
  while (moment.event < entry.event) {
    const record = moment.step(journal);
    if (moment.at === entry.at) instant++;
    for (const c of remaining) {
      const is = conditionHolds(c.when, record, moment.world, moment.violation, moment.checks);
      // Discard a condition that held and then stopped holding: it would trigger too early.
      if (!is && c.is) remaining = remaining.filter((other) => other !== c);
      else if (is && !c.is) Object.assign(c, { is, since: moment.at, instant });
    }
    if (moment.event % EVENTS_PER_YIELD === 0) yield moment.event;
  }
  const holding = remaining.filter((c) => c.is);
  const found =
    holding.find(({ when, since }) => !isLeadershipCondition(when) || entry.at - since <= maxLeaderConditionAgeMicros) ?? holding[0];
  if (found === undefined)
    return { trigger: null, delayMicros: entry.at - from, simultaneousEventsBefore: instant, eventsAtSameTime: instant };
  return {
    trigger: found.when,
    delayMicros: entry.at - found.since,
    simultaneousEventsBefore: instant - found.instant,
    eventsAtSameTime: instant,
  };
}

const isLeadershipCondition = ({ kind }: ScenarioCondition): boolean => kind === 'leader' || kind === 'no-leader';

/**
 * Merges simultaneous identical inputs on all messages of one kind into one action, such as `drop all Accept 8 n5 -> any`, which also works
 * in a run with a different number of such messages. Returns the action and the number of inputs merged from `index` onward, or null.
 * `world` is the state before the first input.
 */
function mergeMessageFaultInputs(
  entries: readonly InputJournalEntry[],
  index: number,
  world: AnyWorld,
): { readonly act: ActionDirective; readonly count: number } | null {
  const { input: first, at } = entries[index]!;
  if (!('flight' in first) || first.kind === 'duplicate') return null;
  const flights = world.flights();
  const flight = flights.find((f) => f.id === first.flight);
  if (flight === undefined) return null;
  const slot = messageSlotOf(flight.message) || null;
  const pattern: MessagePattern = { type: flight.message.type, slot, ballot: null, content: null, from: flight.from, to: null };
  const matching = flights.filter((f) => matchesMessagePattern(pattern, f));
  const byMicros = first.kind === 'delay' ? first.byMicros : 0;
  const allIdentical = matching.every(({ id }, i) => {
    const entry = entries[index + i];
    if (entry === undefined || entry.at !== at || entry.event !== entries[index]!.event + i) return false;
    const { input } = entry;
    return input.kind === first.kind && input.flight === id && (input.kind !== 'delay' || input.byMicros === byMicros);
  });
  return allIdentical && matching.length > 1
    ? { act: { kind: 'message', act: first.kind, which: 'all', pattern, byMicros }, count: matching.length }
    : null;
}

// Candidate conditions that identify when an action happened, most distinctive first. They describe protocol activity, never time, and name
// nodes only to identify a message, so they keep their meaning under other settings.

/** Whether the effect of the input depends on the messages that are in flight. */
function dependsOnActivity(input: SimulationInput): boolean {
  const { category, subject } = traitsOf(input);
  if (category !== 'request') return category === 'fault';
  const startsNewWork = subject === 'client' || (subject === 'members' && input.kind !== 'cancel-reconfigure');
  return !startsNewWork;
}

// Message types in order of preference: elections before replication. Among several slots, the highest is used.
const DISTINCTIVE_MESSAGE_ROLES = ['electionReply', 'electionRequest', 'replicate', 'replicateReply'] as const;

/** `world` is the simulation state just before the action. */
function activityConditions(action: ActionDirective, world: AnyWorld): ScenarioCondition[] {
  if (action.kind === 'message') return [inFlight(action.pattern)];
  if (action.input.kind === 'go-on') return [{ kind: 'violation', invariant: null }];
  if (!dependsOnActivity(action.input)) return [];
  const flights = world.flights();
  const conditions: ScenarioCondition[] = [];
  for (const type of DISTINCTIVE_MESSAGE_ROLES.flatMap(messageTypesWithRole)) {
    const slots: Slot[] = flights.filter((f) => f.message.type === type && !isHeartbeat(f.message)).map((f) => messageSlotOf(f.message));
    if (slots.length === 0) continue;
    const slot = maxOf(slots);
    conditions.push(inFlight({ type, slot: slot === 0 ? null : slot, ballot: null, content: null, from: null, to: null }));
  }
  if (world.nodes.some((n) => n.status === 'up' && n.node.role === 'candidate')) conditions.push({ kind: 'candidate', node: null });
  return conditions;
}

const inFlight = (pattern: MessagePattern): ScenarioCondition => ({ kind: 'in-flight', count: 1, pattern });
