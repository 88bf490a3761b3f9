// What can still happen from a moment of a run: the run is executed up to there, and explored from there on.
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
  /** The moment: after so many events. */
  readonly event: EventNumber;
  /** `slots` null: as far as there is something in a log, or the next; in Raft one more for each election. */
  readonly bounds: Omit<Bounds, 'slots'> & { readonly slots: Slot | null };
  /** In the words of the scenario language; null: nothing is asked. */
  readonly condition: string | null;
}

/** What is explored, and whence. */
export interface Begun {
  readonly protocol: ProtocolName;
  readonly nodes: number;
  readonly firstSlot: Slot;
  readonly bounds: Bounds;
  /** As it was understood. */
  readonly condition: string | null;
  readonly work: Generator<Explored, Explored, boolean | undefined>;
}

/** Events between two yields. */
const PIECE = 1000;

/** Goes to the moment, and says how far it is; then the exploration can begin. Refused where the bounds or the condition cannot be kept or read. */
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
