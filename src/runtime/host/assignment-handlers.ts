// Handlers that export the run up to the displayed event as an assignment and check a student's goals. Goal checking replays the branch on
// a cached copy, so each request executes only new events.
import { Moment } from '../../core/history/moment.ts';
import { parseCondition } from '../../core/scenario/condition.ts';
import { GoalTracker } from '../../core/scenario/goal-tracker.ts';
import type { JournalEntry } from '../../core/sim/inputs.ts';
import { truncateRun, truncatedRunDigests } from '../../core/trace/truncate-run.ts';
import { writeTrace } from '../../core/trace/trace-file.ts';
import { titleToFileName } from '../../base/slug.ts';
import { queueQuery, unwrapOrReject } from './handler-context.ts';
import type { HandlerContext, RequestHandler } from './host.ts';
import type { LiveRun } from './live-run.ts';
import type { EngineRequest } from './protocol.ts';

type GoalsRequest = Extract<EngineRequest, { type: 'goals' }>;

/** Cached progress of replaying a branch to check an assignment's goals. */
export interface GoalProgressCache {
  readonly run: LiveRun;
  readonly branch: number;
  readonly queryKey: string;
  /** The branch's journal at the time of the last replay. */
  readonly journal: readonly JournalEntry[];
  readonly moment: Moment;
  readonly watch: GoalTracker;
}

export const handleExportAssignment: RequestHandler<'assignment'> = (context, { title, text }) =>
  queueQuery(context, ({ timeline }) => {
    const { shown, current } = timeline;
    const run = truncateRun(timeline.run(), current.id, shown.event, { title, text });
    return {
      name: `${titleToFileName(title)}.synod.json`,
      text: writeTrace(run, truncatedRunDigests(shown.world.digest(), shown.event)),
      event: shown.event,
    };
  });

export const handleCheckGoals: RequestHandler<'goals'> = async (context, query) => {
  const { from, journal, tip } = await queueQuery(context, (run) => {
    const { current, tipEvent } = run.timeline;
    const all = [...current.journal];
    return { from: takeCachedProgress(context, run, current.id, all, tipEvent, query), journal: all, tip: tipEvent };
  });
  const { moment, watch } = from;
  const slice = context.queue.slice();
  while (moment.event < tip && !watch.finished) {
    const record = moment.step(journal);
    if (record === null) break;
    watch.observe(record, moment.world, moment.violation);
    if (slice.over()) await slice.pause();
  }
  if (context.run === from.run) context.goals = { ...from, journal };
  return { branch: from.branch, goals: watch.state };
};

// Reuses the cached progress if it matches this branch and these goals. The cache is cleared while in use so that no other request shares
// it.
function takeCachedProgress(
  context: HandlerContext,
  run: LiveRun,
  branch: number,
  journal: readonly JournalEntry[],
  tip: number,
  { goals: texts, from, by }: GoalsRequest,
): GoalProgressCache {
  const cached = context.goals;
  context.goals = null;
  const query = JSON.stringify([texts, from, by]);
  const reusable =
    cached !== null &&
    cached.run === run &&
    cached.branch === branch &&
    cached.queryKey === query &&
    cached.moment.event <= tip &&
    cached.journal.every((e, i) => e === journal[i] || e.event >= cached.moment.event);
  if (reusable) return cached;
  const watched = texts.map((text) => ({ text, condition: unwrapOrReject(parseCondition(text)) }));
  return { run, branch, queryKey: query, journal, moment: Moment.first(run.timeline.header), watch: new GoalTracker(watched, from, by) };
}
