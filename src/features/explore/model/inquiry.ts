// Replays a run up to a given event and starts an exploration from that state.
import { refuse, ok, type Result } from '../../../base/result.ts';
import type { EventNumber, Slot } from '../../../base/units.ts';
import { Moment } from '../../../core/history/moment.ts';
import { parseCondition, printCondition } from '../../../core/scenario/condition.ts';
import type { AnyChecks } from '../../../core/checks/any-checks.ts';
import { explorableOf } from '../../../core/search/explorable.ts';
import type { ProtocolName } from '../../../core/sim/config.ts';
import type { JournalEntry, RunHeader } from '../../../core/sim/inputs.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import { checkBounds, type Bounds } from '../../../core/search/bounds.ts';
import { explore, type Explored } from './explore.ts';
import { Question } from './question.ts';
import { firstOpen } from './space.ts';
import { whyUnsupported } from './unsupported.ts';

export interface Inquiry {
  readonly header: RunHeader;
  readonly journal: readonly JournalEntry[];
  /** The number of events to replay before exploring. */
  readonly event: EventNumber;
  /**
   * If `slots` is null, it defaults to the last used slot or the first unchosen slot, whichever is higher. Raft adds one slot per election.
   */
  readonly bounds: Omit<Bounds, 'slots'> & { readonly slots: Slot | null };
  /** An optional condition to search for, in the scenario language. */
  readonly condition: string | null;
}

/** A prepared exploration and its resolved parameters. */
export interface Begun {
  readonly protocol: ProtocolName;
  readonly nodes: number;
  readonly firstSlot: Slot;
  readonly bounds: Bounds;
  /** The condition in canonical form. */
  readonly condition: string | null;
  readonly work: Generator<Explored, Explored, boolean | undefined>;
}

const PIECE = 1000;

/**
 * Replays to the requested event, yielding progress, then returns the prepared exploration. Fails if the bounds or the condition are
 * invalid.
 */
export function* begin({ header, journal, event, bounds, condition }: Inquiry): Generator<EventNumber, Result<Begun>> {
  const asked = condition === null ? null : parseCondition(condition);
  if (asked !== null && !asked.ok) return asked;
  const moment = Moment.first(header);
  while (moment.event < event) {
    if (moment.step(journal) === null) return refuse(`The run ends at event ${moment.event}; expected ${event}.`);
    if (moment.event % PIECE === 0) yield moment.event;
  }
  if (moment.violation !== null && !moment.wentOn)
    return refuse('A check has failed here: nothing can happen any more. Step back before it.');
  const { world, checks } = moment;
  const unsupported = whyUnsupported(world);
  if (unsupported !== null) return refuse(unsupported);
  const checked = checkBounds({
    ...bounds,
    slots: bounds.slots ?? lastSlot(world, checks) + (explorableOf(world).slotsForElections?.(world, bounds) ?? 0),
  });
  if (!checked.ok) return checked;
  return ok({
    protocol: header.config.protocol,
    nodes: world.nodes.length,
    firstSlot: firstOpen(world, checks),
    bounds: checked.value,
    condition: asked === null ? null : printCondition(asked.value),
    work: explore(world, checks, checked.value, asked === null ? null : new Question(asked.value)),
  });
}

const lastSlot = (world: AnyWorld, checks: AnyChecks): Slot =>
  Math.max(firstOpen(world, checks), ...world.nodes.map((n) => n.node.log.last()));
