// Runs a what-if comparison incrementally: replays a run's script under other settings, executes both runs to the same virtual time and
// compares the results.
import { ok, refuse, type Result } from '../../../base/result.ts';
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { Moment } from '../../../core/history/moment.ts';
import type { Observer } from '../../../core/history/timeline.ts';
import type { Condition } from '../../../core/scenario/condition.ts';
import type { Config } from '../../../core/sim/config.ts';
import { longestDelay } from '../../../core/sim/regions.ts';
import type { Course } from '../../../core/trace/exports/executed.ts';
import { canChangeLive, changedFields, inputsOf, takesBack, withChange, type Change } from './change.ts';
import { firstDifference, type Difference } from './difference.ts';
import { Side } from './follow.ts';
import { forOtherProtocol } from './other-protocol.ts';
import { retell, type Opening, type Retold } from './retell.ts';
import type { Step, Story } from './story.ts';
import { verdictOf, type Clause, type Pair, type Told } from './verdict.ts';

export interface Ask {
  readonly course: Course;
  /** The actions of the original run (see derive-script.ts). */
  readonly story: Story;
  readonly change: Change;
  /** The event from which the change applies. 0 means from the start. */
  readonly from: EventNumber;
  /** User-written triggers that replace the derived ones, keyed by script index. The action is performed as soon as its trigger holds. */
  readonly whens: ReadonlyMap<number, Condition>;
  /** Additional observers of each run's events. */
  readonly observers?: Pair<Pick<Observer, 'onEvent'>>;
}

export interface Answer {
  readonly story: Story;
  /** Script indexes of the actions that are omitted because they would undo the change. */
  readonly leftOut: readonly number[];
  readonly retold: Retold;
  /** The original run and the alternative run. */
  readonly sides: Pair<Side>;
  /** The virtual time up to which both runs are executed. */
  readonly until: Micros;
  readonly difference: Difference | null;
  readonly verdict: readonly Clause[];
}

/** The current phase of a comparison and the number of events executed in that phase. */
export interface Progress {
  readonly part: 'retelling' | 'following';
  readonly events: EventNumber;
}

export function* whatIf({ course, story: derived, change, from, whens, observers }: Ask): Generator<Progress, Result<Answer>> {
  const story = derived.map((step, i): Step => (whens.has(i) ? { ...step, when: whens.get(i)!, after: 0, then: 0, own: true } : step));
  const here = new Side(course.header, course.journal, observers?.[0]);
  yield* telling('following', here.upTo(course.events));
  const start = here.timeline.momentAt(Math.min(from, course.events));
  const leftOut = story.flatMap(({ act, event }, i) => (event >= from && act.kind === 'input' && takesBack(act.input, change) ? [i] : []));
  if (changedFields(start.world.config, change).length === 0 && leftOut.length === 0)
    return refuse('The other run would be the same: expected a setting that differs.');
  const opening = from === 0 ? undefined : openingAt(start, course, change);
  if (typeof opening === 'string') return refuse(opening);
  const { header } = course;
  const otherHeader = opening === undefined ? { ...header, config: withChange(header.config, change) } : header;
  const across = otherHeader.config.protocol !== header.config.protocol;
  if (across && header.disks !== undefined)
    return refuse('This run begins with records on its disks, and the other protocol cannot read them.');
  const steps = story.map((step, i) =>
    leftOut.includes(i) || step.event < from ? null : across && step.own !== true ? forOtherProtocol(step) : step,
  );
  const retold = yield* telling('retelling', retell(otherHeader, steps, opening));
  const there = new Side(retold.header, retold.journal, observers?.[1]);
  const until = endOf(here, retold, story);
  for (const side of [here, there]) {
    yield* telling('following', side.until(until, side === there));
    side.account.end(until);
  }
  const difference = firstDifference(here.account, there.account);
  const verdict = verdictOf(toldBy(here), toldBy(there), retold.ends, across ? retold.skipped.length : 0);
  return ok({ story, leftOut, retold, sides: [here, there], until, difference, verdict });
}

function* telling<T>(part: Progress['part'], work: Generator<EventNumber, T>): Generator<Progress, T> {
  for (;;) {
    const piece = work.next();
    if (piece.done === true) return piece.value;
    yield { part, events: piece.value };
  }
}

// A comparison that forks mid-run can only change settings that a running world accepts.
function openingAt(moment: Moment, { journal }: Course, change: Change): Opening | string {
  const { config } = moment.world;
  if (!canChangeLive(config, change)) return 'A running cluster does not take this change; expected it from the beginning on.';
  return { moment, journal: journal.filter((e) => e.event < moment.event), at: moment.at, inputs: inputsOf(config, change) };
}

const toldBy = ({ timeline, account }: Side): Told => ({
  config: timeline.live.world.config,
  account,
  violation: timeline.violation,
  stopped: timeline.stopped() !== null,
});

/** The comparison continues after the last action, long enough for an election and the client replies that follow. */
function endOf({ timeline }: Side, { done, header }: Retold, story: Story): Micros {
  const last = Math.max(story.at(-1)?.at ?? 0, done.at(-1)?.at ?? 0);
  const rest = Math.max(restOf(timeline.live.world.config), restOf(header.config));
  return Math.max(timeline.live.at, last + rest);
}

const LEAST_REST: Micros = 500_000;
const MOST_REST: Micros = 20_000_000;
const restOf = (config: Config): Micros =>
  Math.min(MOST_REST, Math.max(LEAST_REST, 4 * config.electionTimeoutMicros + 20 * longestDelay(config)));
