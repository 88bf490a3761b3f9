// Read-only handlers for events, slots, stored rows, recoveries, metrics, the digest, the client history, assignments and the space-time
// diagram.
import { titleToFileName } from '../../../base/index.ts';
import { TrendCollector } from '../../../core/metrics/trend.ts';
import { parseCondition } from '../../../core/scenario/condition.ts';
import { GoalTracker, type TrackedGoal } from '../../../core/scenario/goal-tracker.ts';
import { answerWhy } from '../../../core/steps/why/answer-why.ts';
import { writeTrace } from '../../../core/trace/trace-writer.ts';
import { digestAfterReplay, truncatedRunDigests, truncateRun } from '../../../core/trace/truncate-run.ts';
import { queueQuery, type RequestHandler, type RequestHandlerMap, type RunQuery } from '../handler-context.ts';
import type { EngineRequest } from '../protocol.ts';
import { unwrapOrReject, UserFacingError } from '../rejected-error.ts';
import { checkHistory } from './check-history.ts';
import { listStoredRows, readStoredRecord, reportDigest } from './disk-queries.ts';
import { findEvents, findPastFlight, listEvents } from './event-queries.ts';
import { collectSpaceTimeData } from './space-time-query.ts';
import type { ComparedRun } from '../../../core/compare/comparison.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import { toFlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { formatBranchName } from './branch-names.ts';

function queued<K extends EngineRequest['type']>(query: RunQuery<K>): RequestHandler<K> {
  return (context, request) => queueQuery(context, (run) => query(run, request, context));
}

export const queryHandlers = {
  why: (context, { question }) =>
    queueQuery(context, ({ timeline, steps }) => {
      if (question.kind !== 'client' && (question.node ?? 1) > timeline.shown.world.nodes.length)
        throw new UserFacingError('There is no such node in this cluster.');
      return answerWhy(steps.inquiry(), question);
    }),

  events: queued(listEvents),
  'find-events': queued(findEvents),
  'past-flight': queued(findPastFlight),
  'stored-record': queued(readStoredRecord),
  'stored-rows': queued(listStoredRows),
  digest: queued(reportDigest),

  trend: async (context) => {
    const { branch, tip, tipAt, observer } = await context.trend.toTip(context, () => new TrendCollector());
    return { branch, event: tip, at: tipAt, ...observer.series() };
  },

  'compared-branches': (context, { branches: [left, right] }) =>
    queueQuery(context, ({ timeline }) => [toComparedRun(timeline, left), toComparedRun(timeline, right)] as const),

  'check-history': (context) => queueQuery(context, ({ timeline }) => context.queue.drive(checkHistory(timeline))),

  assignment: (context, { title, text }) =>
    queueQuery(context, ({ timeline }) => {
      const { shown, current } = timeline;
      const run = truncateRun(timeline.run(), current.id, shown.event, { title, text });
      // An assignment made from a student's variant must not carry that student's ID, which is part of the digest.
      const { student, ...header } = run.header;
      const digest = student === undefined ? shown.world.digest() : digestAfterReplay(header, run.journal.get(run.current)!, shown.event);
      return {
        name: `${titleToFileName(title)}.synod.json`,
        text: writeTrace({ ...run, header }, truncatedRunDigests(digest, shown.event)),
        event: shown.event,
      };
    }),

  goals: async (context, { goals, from, by }) => {
    const parseGoal = (text: string): TrackedGoal => ({ text, condition: unwrapOrReject(parseCondition(text)) });
    const makeTracker = (): GoalTracker => new GoalTracker(goals.map(parseGoal), from, by);
    const { branch, observer } = await context.goals.toTip(context, makeTracker, JSON.stringify([goals, from, by]));
    return { branch, goals: observer.state };
  },

  /** Returns the diagram data for a time range, or null if a newer request superseded this one. */
  'space-time': async (context, request) => {
    const generation = ++context.spaceTimeGeneration;
    const job = await queueQuery(context, ({ timeline }) => {
      const work = context.spaceTimeGeneration === generation ? collectSpaceTimeData(timeline, request) : null;
      return { branch: timeline.current.id, work };
    });
    if (job.work === null) return null;
    const slice = context.queue.slice();
    for (;;) {
      const step = job.work.next();
      if (step.done === true) return { ...step.value, branch: job.branch };
      if (slice.over()) await slice.pause();
      if (context.spaceTimeGeneration !== generation) return null;
    }
  },
} satisfies Partial<RequestHandlerMap>;

function toComparedRun(timeline: Timeline, id: number): ComparedRun {
  const branch = timeline.branches.get(id);
  if (branch === undefined) throw new UserFacingError(`There is no branch ${id}.`);
  return { name: formatBranchName(timeline, branch), run: toFlattenedRun(timeline.run(), id) };
}
