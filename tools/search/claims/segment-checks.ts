// Checks where a command's time went, by walking back through the recorded events from its reply.
import type { Micros } from '../../../src/base/units.ts';
import type { TimeSegment } from '../../../src/core/metrics/command-times/time-segments.ts';
import type { CommandId } from '../../../src/consensus/entry.ts';
import { ensure, ensureEqual } from './ensure.ts';
import type { CommandRecord, RunEvent, RunRecord } from './run-record.ts';

interface Interval {
  readonly kind: TimeSegment['kind'];
  readonly start: Micros;
  readonly end: Micros;
}

const isFor = (a: object, { session, sequence }: CommandId): boolean =>
  'session' in a && 'sequence' in a && a.session === session && a.sequence === sequence;

const handlesOwn = ({ handled }: RunEvent, command: CommandId, type: 'Request' | 'Redirect'): boolean =>
  handled?.message.type === type && isFor(handled.message, command);

/** Returns the event and its causes, latest first, back to a timer or an input. */
function listCauses(run: RunRecord, last: RunEvent): RunEvent[] {
  const causes: RunEvent[] = [];
  for (let event: RunEvent | undefined = last; event !== undefined; event = run.events[event.cause ?? -1]) {
    if (!['deliver', 'sync', 'group'].includes(event.happening.kind)) break;
    causes.push(event);
    // The run's start schedules events with the cause 0.
    if (event.cause === event.number) break;
  }
  return causes;
}

/** Returns the message or the fsync that the event ends. A paused or busy node handles it later than its first event. */
function intervalsOf(run: RunRecord, { happening, number }: RunEvent): Interval[] {
  const findFirst = (matches: (trigger: RunEvent['happening']) => boolean): Micros =>
    run.events.find((event) => event.number <= number && matches(event.happening))!.at;
  if (happening.kind === 'sync') {
    const { node, began } = happening;
    const isSame = ({ happening: other }: RunEvent): boolean => other.kind === 'sync' && other.node === node && other.began === began;
    // If a stall has postponed an fsync that its paused node had not yet seen, its last deferral counts.
    const deferral = run.events.slice(0, number).findLast(isSame);
    return [{ kind: 'fsync', start: began, end: (deferral ?? run.events[number]!).at }];
  }
  if (happening.kind !== 'deliver' || happening.flight.from === happening.flight.to) return [];
  const { id, sentAt } = happening.flight;
  const arrival = findFirst(
    (other) => other.kind === 'deliver' && other.flight.id === id && other.flight.arrivesAt === happening.flight.arrivesAt,
  );
  return [{ kind: 'network', start: sentAt, end: arrival }];
}

/** Returns the event that handles a request, and before it the command's redirects and the requests that they answer. */
function listRequestEvents(run: RunRecord, request: RunEvent, command: CommandId): RunEvent[] {
  const causes = listCauses(run, request).filter((event) => intervalsOf(run, event).length > 0);
  const end = causes.findIndex((event) => !handlesOwn(event, command, 'Request') && !handlesOwn(event, command, 'Redirect'));
  return end < 0 ? causes : causes.slice(0, end);
}

const proposes = ({ notes, written }: RunEvent, command: CommandId): boolean =>
  [...notes.filter(({ kind }) => kind === 'propose'), ...written.map(({ record }) => record).filter(({ type }) => type === 'append')].some(
    (item) => 'entry' in item && item.entry.type === 'commands' && item.entry.commands.some((each) => isFor(each, command)),
  );

/** Returns every message and fsync that counts for the command, in order. */
function listIntervals(run: RunRecord, command: CommandRecord): Interval[] {
  const { event: answeredIn, reply } = command.answer!;
  const toIntervals = (events: readonly RunEvent[]): Interval[] => events.toReversed().flatMap((event) => intervalsOf(run, event));
  const causes = listCauses(run, run.events[answeredIn]!);
  const own = causes.findIndex((event) => handlesOwn(event, command, 'Request'));
  if (own >= 0) return toIntervals([...causes.slice(0, own), ...listRequestEvents(run, causes[own]!, command)]);
  // The causes lead elsewhere, so they count from the node's proposal of the command, or else from its request.
  const atNode = run.events.slice(command.requests[0]!.sentIn, reply.sentIn + 1).filter(({ actor }) => actor === reply.from);
  const isRequest = (event: RunEvent): boolean => handlesOwn(event, command, 'Request');
  const start =
    atNode.findLast((event) => event.after[reply.from - 1]!.role !== 'follower' && proposes(event, command)) ?? atNode.findLast(isRequest);
  ensure(start !== undefined, 'the replying node has neither proposed nor received the command');
  const request = atNode.findLast((event) => event.number <= start.number && isRequest(event));
  return [
    ...(request === undefined ? [] : toIntervals(listRequestEvents(run, request, command))),
    ...toIntervals(causes).map((interval) => ({ ...interval, start: Math.max(interval.start, start.at) })),
  ];
}

export function ensureSegments(segments: readonly TimeSegment[], command: CommandRecord, run: RunRecord): void {
  let time = run.events[command.requests[0]!.sentIn]!.at;
  const claimed = segments.map(({ kind, micros }): Interval => ({ kind, start: time, end: (time += micros) }));
  ensureEqual(time, run.events[command.answer!.event]!.at, 'the end of the last segment');
  ensure(
    segments.every(({ micros }) => micros > 0),
    'a segment is empty',
  );
  ensureEqual(
    claimed.filter(({ kind }) => kind !== 'waiting'),
    listIntervals(run, command).filter(({ start, end }) => end > start),
    'messages and fsyncs',
  );
}
