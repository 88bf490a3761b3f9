import { holds, type Condition } from '../../../core/scenario/condition.ts';
import type { AnyFlight } from '../../../core/sim/events.ts';
import { Agenda } from '../../../core/sim/agenda.ts';
import type { AnyProtocol } from '../../../core/sim/protocol.ts';
import type { Space } from './space.ts';

/** Evaluates a scenario condition, such as "can n3 still become leader?", on every explored state. Use one instance per exploration. */
export class Question {
  answered = false;
  /** If the condition refers to events, their order matters. If it refers to in-flight messages, no message may be pruned. */
  readonly aboutEvents: boolean;
  readonly aboutMessages: boolean;
  readonly condition: Condition;

  constructor(condition: Condition) {
    this.condition = condition;
    this.aboutEvents = mentions(condition, 'moment');
    this.aboutMessages = mentions(condition, 'in-flight');
  }

  /** `effect` is the effect that led to the state, or -1 for the initial state or a time step. */
  holds(space: Space, row: Int32Array, effect: number): boolean {
    const { world } = space.rig;
    world.nodes = Array.from({ length: space.size }, (_, i) => space.nodes.at(row[i]!));
    world.sessions = [...space.clients.at(row[space.size]!)];
    if (this.aboutMessages) this.launch(space, row[space.size + 1]!);
    const { violation } = space.judgements.at(row[space.size + 2]!);
    const seen = effect < 0 ? [] : space.effects[effect]!.seen;
    if (seen.length === 0) return holds(this.condition, null, world, violation);
    return seen.some(({ record }) => holds(this.condition, record, world, violation));
  }

  private launch(space: Space, air: number): void {
    const { world } = space.rig;
    world.agenda = new Agenda<AnyProtocol>();
    space.airs.at(air).forEach((letter, i) => {
      const { now, events } = world;
      const times = { sentAt: now, endsAt: now, arrivesAt: now, sentBy: events };
      const flight: AnyFlight = { id: i + 1, ...space.letters.at(letter), ...times, fate: 'arrive', waits: true };
      world.agenda.hold(flight);
    });
  }
}

function mentions(c: Condition, kind: Condition['kind']): boolean {
  return c.kind === kind || ((c.kind === 'all' || c.kind === 'any') && c.of.some((part) => mentions(part, kind)));
}
