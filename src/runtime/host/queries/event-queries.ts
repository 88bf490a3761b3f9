// Queries about past events and messages, which are recovered by replay.
import type { Moment } from '../../../core/history/moment.ts';
import { replayEventRange } from '../../../core/history/searching.ts';
import type { DescribedEvent } from '../../../core/narration/described-event.ts';
import type { AnyEventRecord } from '../../../core/sim/types.ts';
import { toMessageFrame } from '../../../core/view/project-flight.ts';
import { describeEventWithViolation } from './describe-checked-event.ts';
import type { RunQuery } from '../handler-context.ts';
import type { EventFilter } from '../protocol.ts';
import { UserFacingError } from '../rejected-error.ts';

/** Real-time budget for one search request, after which it returns partial results. */
const SEARCH_BUDGET_MS = 120;
/** Events searched between deadline checks. */
const SEARCH_BATCH_EVENTS = 300;
/** Maximum events searched, after a message is sent, for its delivery or loss. */
const MAX_DELIVERY_SEARCH = 20_000;

export const listEvents: RunQuery<'events'> = async ({ timeline }, { from, count }, context) => {
  const found: DescribedEvent[] = [];
  await context.queue.drive(
    replayEventRange(timeline, from, count, (record, moment) => found.push(describeEventWithViolation(record, moment))),
  );
  return found;
};

/** Finds events that match a filter, newest first. */
export const findEvents: RunQuery<'find-events'> = async ({ timeline: t }, { filter, before, limit }, context) => {
  const match = makeEventMatcher(filter);
  const until = context.deps.now() + SEARCH_BUDGET_MS;
  const requestsAtStart = context.interactiveRequests;
  const found: DescribedEvent[] = [];
  const top = Math.min(before ?? t.shown.event, t.tipEvent);
  let end = top;
  while (
    end > 0 &&
    found.length < limit &&
    context.deps.now() < until &&
    (context.interactiveRequests === requestsAtStart || end === top)
  ) {
    const start = Math.max(t.keyframeBefore(end), end - SEARCH_BATCH_EVENTS);
    const batch: DescribedEvent[] = [];
    await context.queue.drive(
      replayEventRange(t, start, end - start, (record, moment) => {
        const described = match(record, moment);
        if (described !== null) batch.push(described);
      }),
    );
    found.push(...batch.reverse());
    end = start;
  }
  const results = found.slice(0, limit);
  const back = results.length < found.length ? results.at(-1)!.event : end;
  return { events: results, searchedBackTo: back, done: back === 0 };
};

// Returns a function that describes an event if it matches the filter. The actor is checked first because describing an event is expensive.
function makeEventMatcher(filter: EventFilter): (record: AnyEventRecord, moment: Moment) => DescribedEvent | null {
  const text = filter.text.trim().toLowerCase();
  const contains = (description: string): boolean => description.toLowerCase().includes(text);
  return (record, moment) => {
    if (filter.actor !== 0 && record.actor !== filter.actor) return null;
    const d = describeEventWithViolation(record, moment);
    if (filter.notableOnly && d.interest === 'routine') return null;
    if (filter.topics.length > 0 && !d.topics.some((t) => filter.topics.includes(t))) return null;
    if (text !== '' && !contains(d.text) && d.command.toLowerCase() !== text) return null;
    return d;
  };
}

export const findPastFlight: RunQuery<'past-flight'> = ({ timeline: t }, { flight, sentBy }) => {
  if (sentBy >= t.tipEvent) throw new UserFacingError(`There is no event ${sentBy} in this branch; expected one below ${t.tipEvent}.`);
  const moment = t.momentAt(sentBy);
  const { journal } = t.current;
  const found = moment.step(journal)!.sent.find((f) => f.id === flight);
  if (found === undefined) throw new UserFacingError(`Event ${sentBy} does not send message ${flight}.`);
  const sent = toMessageFrame(moment.world, found);
  for (let n = 0; n < MAX_DELIVERY_SEARCH && moment.event < t.tipEvent; n++) {
    const { happening: h, worldNotes, number, at } = moment.step(journal)!;
    // A message for a paused node stays in the network, where a cut can still lose it.
    const isDeferred = worldNotes.some((w) => w.kind === 'deferred');
    const endsHere = (h.kind === 'deliver' || h.kind === 'lose') && h.flight.id === flight && !isDeferred;
    const dropped = worldNotes.some((w) => w.kind === 'dropped' && w.flight.id === flight);
    if (endsHere || dropped) return { flight: sent, ended: { event: number, at, lost: dropped || h.kind === 'lose' } };
  }
  return { flight: sent, ended: null };
};
