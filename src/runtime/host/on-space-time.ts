// Read-only handlers for the space-time diagram: a time range of the run, and the details of one message. Both replay on copies. A new
// range request cancels the previous one.
import type { EventNumber } from '../../base/units.ts';
import { projectFlight } from '../../core/view/project-flight.ts';
import { looking } from './handler-context.ts';
import type { Handler } from './host.ts';
import { Refused } from './refused.ts';
import { beginSpaceTime } from './space-time.ts';

/** Maximum events searched, after a message is sent, for its delivery or loss. */
const MAX_UNTIL_END = 20_000;

/** Returns the diagram data for a time range, or null if a newer request superseded this one. */
export const spaceTime: Handler<'space-time'> = async (context, wanted) => {
  const turn = ++context.stretches;
  const made = await looking(context, ({ timeline }) => ({
    branch: timeline.current.id,
    work: context.stretches === turn ? beginSpaceTime(timeline, wanted) : null,
  }));
  if (made.work === null) return null;
  const slice = context.queue.slice();
  for (;;) {
    const piece = made.work.next();
    if (piece.done === true) return { ...piece.value, branch: made.branch };
    if (slice.over()) await slice.pause();
    if (context.stretches !== turn) return null;
  }
};

export const pastFlight: Handler<'past-flight'> = (context, { flight, sentBy }) =>
  looking(context, ({ timeline: t }) => {
    if (sentBy >= t.tipEvent) throw new Refused(`There is no event ${sentBy} in this branch; expected one below ${t.tipEvent}.`);
    const moment = t.momentAt(sentBy);
    const { journal } = t.current;
    const found = moment.step(journal)!.sent.find((f) => f.id === flight);
    if (found === undefined) throw new Refused(`Event ${sentBy} does not send message ${flight}.`);
    const sent = projectFlight(moment.world, found);
    let ended: { readonly event: EventNumber; readonly at: number; readonly lost: boolean } | null = null;
    for (let n = 0; n < MAX_UNTIL_END && ended === null && moment.event < t.tipEvent; n++) {
      const { happening: h, worldNotes, number, at } = moment.step(journal)!;
      const here = (h.kind === 'deliver' || h.kind === 'lose') && h.flight.id === flight;
      const dropped = worldNotes.some((w) => w.kind === 'dropped' && w.flight.id === flight);
      if (here || dropped) ended = { event: number, at, lost: dropped || h.kind === 'lose' };
    }
    return { flight: sent, ended };
  });
