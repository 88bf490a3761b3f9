// Read-only handlers for the space-time diagram: a time range of the run, and the details of one message. Both replay on copies. A new
// range request cancels the previous one.
import type { EventNumber } from '../../base/units.ts';
import { toMessageFrame } from '../../core/view/project-flight.ts';
import { queueQuery, type RequestHandlerMap } from './handler-context.ts';
import { UserFacingError } from './rejected-error.ts';
import type { Moment } from '../../core/history/moment.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import type { InputJournalEntry } from '../../core/sim/inputs.ts';
import { SpaceTimeCollector } from '../../core/view/space-time/collect.ts';
import type { SpaceTimeData } from '../../core/view/space-time/model.ts';
import type { EngineRequest } from './check-request.ts';

type SpaceTimeQuery = Extract<EngineRequest, { type: 'space-time' }>;

/** Maximum events replayed for one diagram. At most `MAX_EVENTS_BEFORE` of them precede the query's focus time. */
const MAX_SPACE_TIME_EVENTS = 8000;
const MAX_EVENTS_BEFORE = 5000;
const EVENTS_PER_YIELD = 200;

/**
 * Collects a time range of the current branch for the space-time diagram. Replays on copies, so the run can continue. The number of events
 * is bounded, and the result reports any truncation. Copies the required state from the timeline, so the returned generator is independent
 * of it.
 */
function collectSpaceTimeData(t: Timeline, query: SpaceTimeQuery): Generator<void, SpaceTimeData> {
  const { current } = t;
  const about = Math.max(query.from, Math.min(query.about, query.to));
  const focusEvent = t.momentOfTime(current, about).event;
  const start = t.momentOfTime(current, Math.max(0, query.from - 1));
  const earlier = focusEvent - start.event > MAX_EVENTS_BEFORE;
  const moment = earlier ? t.momentOf(current, focusEvent - MAX_EVENTS_BEFORE) : start;
  return collect(moment, [...current.journal], current.tipEvent, { ...query, about }, earlier);
}

function* collect(
  moment: Moment,
  journal: readonly InputJournalEntry[],
  tip: EventNumber,
  { to, about, heartbeats }: SpaceTimeQuery,
  earlier: boolean,
): Generator<void, SpaceTimeData> {
  const collector = new SpaceTimeCollector(moment, heartbeats);
  const last = Math.min(tip, moment.event + MAX_SPACE_TIME_EVENTS);
  for (let at = moment.nextAt(journal); moment.event < last && at !== null && at <= to; at = moment.nextAt(journal)) {
    const record = moment.step(journal);
    if (record === null) break;
    collector.add(record, moment);
    if (moment.event % EVENTS_PER_YIELD === 0) yield;
  }
  const next = moment.nextAt(journal);
  const later = moment.event < tip && next !== null && next <= to;
  // Events after the branch tip have not been simulated yet, so end the time range there.
  const end = moment.event >= tip || later ? moment.at : to;
  return collector.finish(moment, end, about, { earlier, later });
}

/** Maximum events searched, after a message is sent, for its delivery or loss. */
const MAX_DELIVERY_SEARCH = 20_000;

export const spaceTimeHandlers = {
  /** Returns the diagram data for a time range, or null if a newer request superseded this one. */
  'space-time': async (context, request) => {
    const generation = ++context.spaceTimeGeneration;
    const job = await queueQuery(context, ({ timeline }) => ({
      branch: timeline.current.id,
      work: context.spaceTimeGeneration === generation ? collectSpaceTimeData(timeline, request) : null,
    }));
    if (job.work === null) return null;
    const slice = context.queue.slice();
    for (;;) {
      const step = job.work.next();
      if (step.done === true) return { ...step.value, branch: job.branch };
      if (slice.over()) await slice.pause();
      if (context.spaceTimeGeneration !== generation) return null;
    }
  },

  'past-flight': (context, { flight, sentBy }) =>
    queueQuery(context, ({ timeline: t }) => {
      if (sentBy >= t.tipEvent) throw new UserFacingError(`There is no event ${sentBy} in this branch; expected one below ${t.tipEvent}.`);
      const moment = t.momentAt(sentBy);
      const { journal } = t.current;
      const found = moment.step(journal)!.sent.find((f) => f.id === flight);
      if (found === undefined) throw new UserFacingError(`Event ${sentBy} does not send message ${flight}.`);
      const sent = toMessageFrame(moment.world, found);
      for (let n = 0; n < MAX_DELIVERY_SEARCH && moment.event < t.tipEvent; n++) {
        const { happening: h, worldNotes, number, at } = moment.step(journal)!;
        const endsHere = (h.kind === 'deliver' || h.kind === 'lose') && h.flight.id === flight;
        const dropped = worldNotes.some((w) => w.kind === 'dropped' && w.flight.id === flight);
        if (endsHere || dropped) return { flight: sent, ended: { event: number, at, lost: dropped || h.kind === 'lose' } };
      }
      return { flight: sent, ended: null };
    }),
} satisfies Partial<RequestHandlerMap>;
