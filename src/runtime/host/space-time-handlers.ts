// Read-only handlers for the space-time diagram: a time range of the run, and the details of one message. Both replay on copies. A new
// range request cancels the previous one.
import type { EventNumber } from '../../base/units.ts';
import { toMessageFrame } from '../../core/view/project-flight.ts';
import { queueQuery } from './handler-context.ts';
import type { RequestHandler } from './host.ts';
import { UserFacingError } from './rejected-error.ts';
import { collectSpaceTimeData } from './space-time.ts';

/** Maximum events searched, after a message is sent, for its delivery or loss. */
const MAX_DELIVERY_SEARCH = 20_000;

/** Returns the diagram data for a time range, or null if a newer request superseded this one. */
export const handleSpaceTimeQuery: RequestHandler<'space-time'> = async (context, request) => {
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
};

export const handleMessageDetail: RequestHandler<'past-flight'> = (context, { flight, sentBy }) =>
  queueQuery(context, ({ timeline: t }) => {
    if (sentBy >= t.tipEvent) throw new UserFacingError(`There is no event ${sentBy} in this branch; expected one below ${t.tipEvent}.`);
    const moment = t.momentAt(sentBy);
    const { journal } = t.current;
    const found = moment.step(journal)!.sent.find((f) => f.id === flight);
    if (found === undefined) throw new UserFacingError(`Event ${sentBy} does not send message ${flight}.`);
    const sent = toMessageFrame(moment.world, found);
    let ended: { readonly event: EventNumber; readonly at: number; readonly lost: boolean } | null = null;
    for (let n = 0; n < MAX_DELIVERY_SEARCH && ended === null && moment.event < t.tipEvent; n++) {
      const { happening: h, worldNotes, number, at } = moment.step(journal)!;
      const endsHere = (h.kind === 'deliver' || h.kind === 'lose') && h.flight.id === flight;
      const dropped = worldNotes.some((w) => w.kind === 'dropped' && w.flight.id === flight);
      if (endsHere || dropped) ended = { event: number, at, lost: dropped || h.kind === 'lose' };
    }
    return { flight: sent, ended };
  });
