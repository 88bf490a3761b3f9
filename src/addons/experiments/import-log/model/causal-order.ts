// Orders the events of a vector clock log causally, and infers the messages between hosts from the clocks.
import { errorResult, ok, pluralize, truncateText, type Result } from '../../../../base/index.ts';
import type { VectorClock } from '../../../../core/trace/external-log.ts';

export interface LoggedEvent {
  readonly host: string;
  /** Has an entry for `host`. */
  readonly clock: VectorClock;
  readonly description: string;
  readonly line: number;
}

interface OrderedEvent {
  readonly host: string;
  readonly description: string;
  /** Indexes of the events on other hosts from which this event received a message. */
  readonly from: readonly number[];
}

export interface VectorClockLog {
  readonly hosts: readonly string[];
  /** Every event comes after its causes. */
  readonly events: readonly OrderedEvent[];
  /** Says that arrows are missing, because the clocks name events that are not in the log. Null if there are no such events. */
  readonly warning: string | null;
}

/** The events of each host, by their number on that host. */
type EventsByHost = ReadonlyMap<string, ReadonlyMap<number, LoggedEvent>>;

/** An event that a vector clock refers to, but that is missing from the log. */
interface MissingCause {
  readonly effect: LoggedEvent;
  readonly host: string;
  readonly count: number;
  /** Whether no earlier clock of the effect's host names `host`. */
  readonly isFirst: boolean;
}

interface Causes {
  /** The events on other hosts that an event learned of directly. */
  readonly senders: readonly LoggedEvent[];
  readonly missing: readonly MissingCause[];
}

const MAX_HOSTS = 50;
const MAX_QUOTED_HOST_LENGTH = 80;

const ownCount = ({ host, clock }: LoggedEvent): number => clock.get(host)!;
const happenedBefore = (earlier: LoggedEvent, later: LoggedEvent): boolean => (later.clock.get(earlier.host) ?? 0) >= ownCount(earlier);

export function orderCausally(logged: readonly LoggedEvent[]): Result<VectorClockLog> {
  const byHost = new Map<string, Map<number, LoggedEvent>>();
  for (const event of logged) {
    const byCount = byHost.get(event.host) ?? new Map<number, LoggedEvent>();
    if (byCount.has(ownCount(event)))
      return errorResult(
        `Line ${event.line}: found event ${ownCount(event)} of ${event.host} a second time; expected it once. If the log has several executions, set a delimiter.`,
      );
    byHost.set(event.host, byCount.set(ownCount(event), event));
  }
  if (byHost.size > MAX_HOSTS) return errorResult(`The log has ${byHost.size} hosts; expected at most ${MAX_HOSTS}.`);
  const queues = [...byHost.values()].map((byCount) => [...byCount.values()].sort((a, b) => ownCount(a) - ownCount(b)));
  const causes = new Map(queues.flatMap((queue) => findCauses(queue, byHost)));
  const senders = new Map(logged.map((event) => [event, causes.get(event)!.senders]));
  const missing = logged.flatMap((event) => causes.get(event)!.missing);
  const misspelling = describeMisspelledHost(missing, logged, byHost);
  if (misspelling !== null) return errorResult(misspelling);
  // Keep the order of the file if it is causal. Otherwise, as with concatenated logs, the sum of a clock approximates time.
  const inFileOrder = merge(queues, senders, new Map(logged.map((event, i) => [event, i])));
  const ordered = inFileOrder.every((event, i) => event === logged[i])
    ? inFileOrder
    : merge(queues, senders, new Map(logged.map((event) => [event, [...event.clock.values()].reduce((a, b) => a + b)])));
  const rows = new Map(ordered.map((event, row) => [event, row]));
  const blocked = logged.find((event) => !rows.has(event));
  if (blocked !== undefined)
    return errorResult(`Line ${blocked.line}: the vector clocks that lead to this event form a cycle; expected a causal order.`);
  const events = ordered.map((e) => ({
    host: e.host,
    description: e.description,
    from: senders.get(e)!.map((sender) => rows.get(sender)!),
  }));
  return ok({ hosts: [...byHost.keys()], events, warning: describeMissingCauses(missing, byHost) });
}

/** Finds the causes of each event of one host. An event that is missing from the log sends no message. */
function findCauses(queue: readonly LoggedEvent[], byHost: EventsByHost): (readonly [LoggedEvent, Causes])[] {
  const known = new Map<string, number>();
  return queue.map((event) => {
    const advanced = [...event.clock].filter(([host, count]) => host !== event.host && count > (known.get(host) ?? 0));
    const found = advanced.flatMap(([host, count]) => byHost.get(host)?.get(count) ?? []);
    const senders = found.filter((cause) => !found.some((other) => other !== cause && happenedBefore(cause, other)));
    const missing = advanced
      .filter(([host, count]) => !byHost.get(host)?.has(count))
      .map(([host, count]) => ({ effect: event, host, count, isFirst: !known.has(host) }));
    for (const [host, count] of advanced) known.set(host, count);
    return [event, { senders, missing }];
  });
}

const quoteHost = (host: string): string => `“${truncateText(host, MAX_QUOTED_HOST_LENGTH)}”`;

/**
 * A log may omit a host, but every later clock then has that host too. If one lacks it, the name is a mistake, and the arrow that it
 * stands for would end at a later event.
 */
function describeMisspelledHost(missing: readonly MissingCause[], logged: readonly LoggedEvent[], byHost: EventsByHost): string | null {
  for (const { effect, host, isFirst } of missing) {
    if (byHost.has(host) || !isFirst) continue;
    const later = logged.find((event) => !event.clock.has(host) && happenedBefore(effect, event));
    if (later !== undefined)
      return `Line ${effect.line}: the clock names the host ${quoteHost(host)}, which has no events and is missing from the later clock in line ${later.line}. Check its spelling.`;
  }
  return null;
}

function describeMissingCauses(missing: readonly MissingCause[], byHost: EventsByHost): string | null {
  // A host without events is the more likely mistake, so it comes before a gap in a host's counts.
  const first = missing.find(({ host }) => !byHost.has(host)) ?? missing[0];
  if (first === undefined) return null;
  const { effect, host, count } = first;
  const cause = byHost.has(host)
    ? `event ${count} of ${quoteHost(host)}, which is not in the log`
    : `the host ${quoteHost(host)}, which has no events`;
  const others = new Set(missing.map((each) => each.effect)).size - 1;
  const total = others === 0 ? '' : ` Arrows may also be missing at ${pluralize(others, 'other event')}.`;
  return `Line ${effect.line}: the clock names ${cause}, so no arrow is drawn from it.${total}`;
}

/** Merges the hosts' events by rank, placing each event after its senders. Stops early if the clocks form a cycle. */
function merge(
  queues: readonly (readonly LoggedEvent[])[],
  senders: ReadonlyMap<LoggedEvent, readonly LoggedEvent[]>,
  rank: ReadonlyMap<LoggedEvent, number>,
): readonly LoggedEvent[] {
  const placed = new Set<LoggedEvent>();
  const cursors = queues.map((queue) => ({ queue, index: 0 }));
  for (;;) {
    let best: (typeof cursors)[number] | undefined;
    for (const cursor of cursors) {
      const event = cursor.queue[cursor.index];
      if (event === undefined || (best !== undefined && rank.get(event)! >= rank.get(best.queue[best.index]!)!)) continue;
      if (senders.get(event)!.every((sender) => placed.has(sender))) best = cursor;
    }
    if (best === undefined) return [...placed];
    placed.add(best.queue[best.index++]!);
  }
}
