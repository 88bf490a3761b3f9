import { conditionHolds, type ScenarioCondition } from '../../../core/scenario/condition.ts';
import { MAX_FAULT_COUNT, unpackFaultCount } from '../../../core/search/bounds.ts';
import type { AnyInFlightMessage } from '../../../core/sim/events.ts';
import type { ActionEffect, ExplorerStateSpace } from './state-space.ts';
import type { ExplorerState } from './visited-states.ts';
import { NO_OP_KEYWORD } from '../../../core/syntax/token-reader.ts';
import { nodeStateReaderOf } from '../../../core/sim/reader.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import { formatEntry, formatOperation, NOOP, type Operation } from '../../../protocols/common/entry.ts';
import { makeExplorerCommand } from './action-executor.ts';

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

  /** Whether the condition names a read, or a command that is neither in the world nor one that the model checker sends. */
  needsOtherCommand(world: AnyWorld): boolean {
    const reader = nodeStateReaderOf(world);
    const operations: Operation[] = world.sessions.flatMap((s) => [s.operation ?? [], s.last?.operation ?? []].flat());
    for (let nth = 1; nth <= MAX_FAULT_COUNT; nth++) operations.push(makeExplorerCommand(nth));
    for (const { node } of world.nodes)
      for (let slot = node.log.floor + 1; slot <= node.log.last(); slot++) {
        const entry = reader.vote(node, slot)?.entry;
        if (entry?.type === 'commands') operations.push(...entry.commands.map((c) => c.operation));
      }
    const known = new Set([NO_OP_KEYWORD, formatEntry(NOOP), ...operations.map(formatOperation)]);
    return termsOf(this.condition).some(
      (c) => (c.kind === 'moment' && c.moment.name === 'read') || !known.has(contentOf(c) ?? NO_OP_KEYWORD),
    );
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

function contentOf(c: ScenarioCondition): string | null {
  if (c.kind === 'acknowledged-operation') return c.operation;
  const filter = c.kind === 'moment' ? c.moment.pattern : c.kind === 'in-flight' ? c.pattern : c;
  const content = filter !== null && 'content' in filter ? filter.content : null;
  return content?.startsWith('{') === true ? null : content; // Braces name members, not a command.
}

// The model checker does not count events, and it never loses a message explicitly, tears a record, pauses a node or harms a disk.
function isUnmodeled(c: ScenarioCondition): boolean {
  if (c.kind === 'moment') return c.moment.name === 'loss' || c.moment.name === 'disk-full';
  if (c.kind === 'status') return c.status === 'paused' || c.status === 'damaged';
  return c.kind === 'events' || c.kind === 'torn' || c.kind === 'disk-is-full';
}
