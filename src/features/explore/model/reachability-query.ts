import { conditionHolds, type ScenarioCondition } from '../../../core/scenario/condition.ts';
import { unpackFaultCount } from '../../../core/search/bounds.ts';
import type { AnyInFlightMessage } from '../../../core/sim/events.ts';
import type { ActionEffect, ExplorerStateSpace } from './state-space.ts';
import type { ExplorerState } from './visited-states.ts';

/** Evaluates a scenario condition, such as "can n3 still become leader?", on explored states. */
export class ReachabilityQuery {
  readonly condition: ScenarioCondition;
  /** If the condition refers to events, the order of events matters. If it refers to messages, no message may be removed. */
  readonly aboutEvents: boolean;
  readonly aboutMessages: boolean;
  readonly aboutDisks: boolean;
  /** True if the condition can become true through something that the model checker has no action for. */
  readonly isUnmodeled: boolean;

  constructor(condition: ScenarioCondition) {
    const terms = termsOf(condition);
    this.condition = condition;
    this.aboutEvents = terms.some((c) => c.kind === 'moment');
    this.aboutMessages = terms.some((c) => c.kind === 'in-flight' || (c.kind === 'moment' && c.moment.name === 'loss'));
    this.aboutDisks = terms.some((c) => c.kind === 'chosen-in-fact' || c.kind === 'torn' || (c.kind === 'voted' && c.synced));
    this.isUnmodeled = terms.some(isUnmodeled);
  }

  /** `effect` produced the state, or is null for the initial state or a time step. The condition is tried after each of its events. */
  holds(space: ExplorerStateSpace, { parts, inFlight, faults }: ExplorerState, effect: ActionEffect | null): boolean {
    const { world } = space.executor;
    space.executor.resetWorld(unpackFaultCount(faults, 'waits'));
    const nodes = Array.from({ length: space.size }, (_, i) => space.nodes.at(parts[i]!));
    world.nodes = nodes;
    world.sessions = [...space.clients.at(parts[space.size]!)];
    if (this.aboutMessages) loadInFlightMessages(space, inFlight);
    const { violation, checks } = space.checkStates.at(parts[space.size + 1]!);
    if (effect === null) return conditionHolds(this.condition, null, world, violation, checks);
    return effect.seen.some(({ record, after }) => {
      if (after !== null) nodes[after.id - 1] = after;
      return conditionHolds(this.condition, record, world, violation, checks);
    });
  }
}

function loadInFlightMessages(space: ExplorerStateSpace, inFlight: readonly number[]): void {
  const { agenda, now, events } = space.executor.world;
  inFlight.forEach((messageId, i) => {
    const times = { sentAt: now, endsAt: now, arrivesAt: now, sentBy: events };
    const flight: AnyInFlightMessage = { id: i + 1, ...space.messages.at(messageId), ...times, fate: 'arrive', waits: true };
    if (flight.from !== flight.to) agenda.hold(flight);
  });
}

const termsOf = (c: ScenarioCondition): readonly ScenarioCondition[] =>
  c.kind === 'all' || c.kind === 'any' ? c.of.flatMap(termsOf) : [c];

// The model checker does not count events, and it never loses a message explicitly, tears a record, pauses a node or harms a disk.
function isUnmodeled(c: ScenarioCondition): boolean {
  if (c.kind === 'moment') return c.moment.name === 'loss' || c.moment.name === 'disk-full';
  if (c.kind === 'status') return c.status === 'paused' || c.status === 'damaged';
  return c.kind === 'events' || c.kind === 'torn' || c.kind === 'disk-is-full';
}
