// Computes metrics over virtual time for the displayed branch. The branch is replayed on a cached copy, so each request executes only new
// events and the run can continue meanwhile.
import type { EventNumber } from '../../base/units.ts';
import { Moment } from '../../core/history/moment.ts';
import { TrendCollector } from '../../core/metrics/trend.ts';
import type { JournalEntry } from '../../core/sim/inputs.ts';
import { queueQuery } from './handler-context.ts';
import type { HandlerContext, RequestHandler } from './host.ts';
import type { LiveRun } from './live-run.ts';

/** Cached progress of replaying a branch for its trend. */
export interface TrendProgressCache {
  readonly run: LiveRun;
  readonly branch: number;
  /** The branch's journal at the time of the last replay. */
  readonly journal: readonly JournalEntry[];
  readonly moment: Moment;
  readonly trend: TrendCollector;
}

export const handleTrend: RequestHandler<'trend'> = async (context) => {
  const { from, journal, tip, at } = await queueQuery(context, (run) => {
    const { current, tipEvent, live } = run.timeline;
    const all = [...current.journal];
    return { from: takeCachedProgress(context, run, current.id, all, tipEvent), journal: all, tip: tipEvent, at: live.at };
  });
  await replayToTip(context, from, journal, tip);
  if (context.run === from.run) context.trend = { ...from, journal };
  return { branch: from.branch, event: tip, at, ...from.trend.series() };
};

// Reuses the cached progress if it matches this branch. The cache is cleared while in use so that no other request shares it.
function takeCachedProgress(
  context: HandlerContext,
  run: LiveRun,
  branch: number,
  journal: readonly JournalEntry[],
  tip: EventNumber,
): TrendProgressCache {
  const cached = context.trend;
  context.trend = null;
  const reusable =
    cached !== null &&
    cached.run === run &&
    cached.branch === branch &&
    cached.moment.event <= tip &&
    cached.journal.every((e, i) => e === journal[i] || e.event >= cached.moment.event);
  return reusable ? cached : { run, branch, journal, moment: Moment.first(run.timeline.header), trend: new TrendCollector() };
}

async function replayToTip(
  context: HandlerContext,
  { moment, trend: fold }: TrendProgressCache,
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
