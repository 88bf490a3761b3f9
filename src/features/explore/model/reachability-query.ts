import { conditionHolds, type ScenarioCondition } from '../../../core/scenario/condition.ts';
import type { AnyInFlightMessage } from '../../../core/sim/events.ts';
import { EventQueue } from '../../../core/sim/event-queue.ts';
import type { AnyProtocol } from '../../../core/sim/protocol.ts';
import type { ExplorerStateSpace } from './state-space.ts';

/** Evaluates a scenario condition, such as "can n3 still become leader?", on every explored state. Use one instance per exploration. */
export class ReachabilityQuery {
  answered = false;
  /** If the condition refers to events, event order matters. If it refers to in-flight messages, no message may be pruned. */
  readonly aboutEvents: boolean;
  readonly aboutMessages: boolean;
  readonly condition: ScenarioCondition;

  constructor(condition: ScenarioCondition) {
    this.condition = condition;
    this.aboutEvents = mentions(condition, 'moment');
    this.aboutMessages = mentions(condition, 'in-flight');
  }

  /** `effect` is the ID of the action result that produced the state, or -1 for the initial state or a time step. */
  holds(space: ExplorerStateSpace, row: Int32Array, effect: number): boolean {
    const { world } = space.executor;
    world.nodes = Array.from({ length: space.size }, (_, i) => space.nodes.at(row[i]!));
    world.sessions = [...space.clients.at(row[space.size]!)];
    if (this.aboutMessages) this.loadInFlightMessages(space, row[space.size + 1]!);
    const { violation } = space.checkStates.at(row[space.size + 2]!);
    const seen = effect < 0 ? [] : space.effects[effect]!.seen;
    if (seen.length === 0) return conditionHolds(this.condition, null, world, violation);
    return seen.some(({ record }) => conditionHolds(this.condition, record, world, violation));
  }

  private loadInFlightMessages(space: ExplorerStateSpace, messageSetId: number): void {
    const { world } = space.executor;
    world.agenda = new EventQueue<AnyProtocol>();
    space.inFlightSets.at(messageSetId).forEach((messageId, i) => {
      const { now, events } = world;
      const times = { sentAt: now, endsAt: now, arrivesAt: now, sentBy: events };
      const flight: AnyInFlightMessage = { id: i + 1, ...space.messages.at(messageId), ...times, fate: 'arrive', waits: true };
      world.agenda.hold(flight);
    });
  }
}

function mentions(c: ScenarioCondition, kind: ScenarioCondition['kind']): boolean {
  return c.kind === kind || ((c.kind === 'all' || c.kind === 'any') && c.of.some((part) => mentions(part, kind)));
}
