// What the run brought over virtual time, from the beginning of the branch shown to its tip: executed again on a moment of its own, which is kept, so
// that the next time only what is new is executed. Nothing here changes the run, and the run may go on meanwhile.
import type { EventNumber } from '../../base/units.ts';
import { Moment } from '../../core/history/moment.ts';
import { Trend } from '../../core/metrics/trend.ts';
import type { JournalEntry } from '../../core/sim/inputs.ts';
import { looking } from './handler-context.ts';
import type { HandlerContext, Handler } from './host.ts';
import type { LiveRun } from './live-run.ts';

/** How far a branch has been followed. */
export interface TrendSoFar {
  readonly run: LiveRun;
  readonly branch: number;
  /** The branch's, as far as it has been followed. */
  readonly journal: readonly JournalEntry[];
  readonly moment: Moment;
  readonly trend: Trend;
}

export const trend: Handler<'trend'> = async (context) => {
  const { from, journal, tip, at } = await looking(context, (run) => {
    const { current, tipEvent, live } = run.timeline;
    const all = [...current.journal];
    return { from: takeUp(context, run, current.id, all, tipEvent), journal: all, tip: tipEvent, at: live.at };
  });
  await follow(context, from, journal, tip);
  if (context.run === from.run) context.trend = { ...from, journal };
  return { branch: from.branch, event: tip, at, ...from.trend.seen() };
};

// What is there is gone on with where it is of this very branch; while it is at work nobody else has it.
function takeUp(context: HandlerContext, run: LiveRun, branch: number, journal: readonly JournalEntry[], tip: EventNumber): TrendSoFar {
  const known = context.trend;
  context.trend = null;
  const goesOn =
    known !== null &&
    known.run === run &&
    known.branch === branch &&
    known.moment.event <= tip &&
    known.journal.every((e, i) => e === journal[i] || e.event >= known.moment.event);
  return goesOn ? known : { run, branch, journal, moment: Moment.first(run.timeline.header), trend: new Trend() };
}

async function follow(
  context: HandlerContext,
  { moment, trend: fold }: TrendSoFar,
  journal: readonly JournalEntry[],
  tip: EventNumber,
): Promise<void> {
  const slice = context.queue.slice();
  while (moment.event < tip) {
    const record = moment.step(journal);
    if (record === null) return;
    fold.observe(record, moment.world);
    if (slice.over()) await slice.pause();
  }
}
