// Finds and times the write that the fsync slider reports on. Only the events of that write are replayed.
import { USER_CLIENT_ID, type EventNumber, type Micros, type SessionId } from '../../base/index.ts';
import type { Moment } from '../../core/history/moment.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import { splitWriteTime, type WriteTime } from '../../core/metrics/write-time.ts';
import {
  nodeStateReaderOf,
  type AnyEventRecord,
  type InputJournalEntry,
  type SimulationInput,
  type WorldConfig,
} from '../../core/sim/index.ts';
import type { LiveRun } from './live-run.ts';
import { MAX_REPLAY_EVENTS, planReplay } from './plan-replay.ts';
import type { WriteTimeReport } from './protocol.ts';

/** A write that waits longer is stuck, and replaying it would take the user too far back. */
const MAX_WRITE_MICROS: Micros = 5_000_000;

interface WriteId {
  readonly sentAt: Micros;
  /** If absent, the first write to be answered among those sent at that time. */
  readonly session?: SessionId;
}

export interface PendingWrite extends Required<WriteId> {
  /** The state just after the client sent the request. */
  readonly start: Moment;
}

/** Executes events until the write is answered. Returns null if that does not happen by `deadline`. */
function timeWrite(moment: Moment, journal: readonly InputJournalEntry[], write: WriteId, deadline: Micros): WriteTime | null {
  const records: AnyEventRecord[] = [];
  while (records.length < MAX_REPLAY_EVENTS && moment.at <= deadline && !moment.stops(journal)) {
    const record = moment.step(journal);
    if (record === null) break;
    records.push(record);
    const answer = record.worldNotes.find((note) => note.kind === 'answered');
    if (answer === undefined || answer.operation.op === 'get' || record.at - answer.afterMicros !== write.sentAt) continue;
    if (answer.session === (write.session ?? answer.session))
      return { totalMicros: answer.afterMicros, parts: splitWriteTime(records, nodeStateReaderOf(moment.world)) };
  }
  return null;
}

export const timePendingWrite = (write: PendingWrite, journal: readonly InputJournalEntry[]): WriteTime | null =>
  timeWrite(write.start.clone(), journal, write, write.sentAt + MAX_WRITE_MICROS);

const momentBefore = (timeline: Timeline, at: Micros): Moment =>
  at === 0 ? timeline.momentAt(0) : timeline.momentOfTime(timeline.current, at - 1);

/** Returns the oldest write that waits for its reply after `event` events and can be replayed. The user's own writes come first. */
export function findPendingWrite(run: LiveRun, event: EventNumber): PendingWrite | null {
  const { timeline } = run;
  const { shown, current } = timeline;
  if (shown.event - event > MAX_REPLAY_EVENTS) return null;
  const { world } = event >= shown.event ? shown : timeline.momentAt(event);
  const waiting = world.sessions
    .filter(({ operation, since }) => operation !== null && operation.op !== 'get' && world.now - since < MAX_WRITE_MICROS)
    .sort((a, b) => a.since - b.since);
  const session = waiting.find(({ client }) => client === USER_CLIENT_ID) ?? waiting[0];
  if (session === undefined) return null;
  const start = momentBefore(timeline, session.since);
  while (start.world.session(session.id)?.sequence !== session.sequence) start.step(current.journal);
  const canReplay = shown.event - start.event <= MAX_REPLAY_EVENTS && !run.isBeforeAssignment(start.event);
  return canReplay ? { sentAt: session.since, session: session.id, start } : null;
}

interface AnsweredWrite extends WriteId {
  readonly totalMicros: Micros;
}

// The counters forget their replies when a setting changes, but the user's sessions do not.
function findLastWrite({ world, counters }: Moment): AnsweredWrite | undefined {
  const sampled = counters.answers
    .filter(({ read }) => read === null)
    .map((a) => ({ sentAt: a.at - a.afterMicros, totalMicros: a.afterMicros }));
  const own = world.sessions.flatMap(({ id, answers }) =>
    answers.filter((a) => a.operation.op !== 'get').map((a) => ({ sentAt: a.since, totalMicros: a.afterMicros, session: id })),
  );
  return [...sampled, ...own].sort((a, b) => a.sentAt + a.totalMicros - (b.sentAt + b.totalMicros)).at(-1);
}

/** Sends a write in a copy of the displayed state, after `changes`. */
function timeTrialWrite({ shown, current }: Timeline, changes: readonly SimulationInput[]): WriteTime | null {
  const inputs: SimulationInput[] = [...changes, { kind: 'command', operation: { op: 'put', key: 'x', value: '0' } }];
  const trial = inputs.map((input, i) => ({ event: shown.event + i, at: shown.at, input }));
  const journal = [...current.journal.filter(({ event }) => event < shown.event), ...trial];
  return timeWrite(shown.clone(), journal, { sentAt: shown.at }, shown.at + MAX_WRITE_MICROS);
}

const hasSameDiskSpeeds = (a: WorldConfig, b: WorldConfig): boolean =>
  a.syncMicros === b.syncMicros &&
  [...a.nodeSyncMicros.keys(), ...b.nodeSyncMicros.keys()].every((i) => (a.nodeSyncMicros[i] ?? null) === (b.nodeSyncMicros[i] ?? null));

/** Reports what the slider would do if it were released with this latency. `event` is the position at which the user took hold of it. */
export function previewWriteTime(run: LiveRun, syncMicros: Micros, event: EventNumber): WriteTimeReport {
  const { timeline } = run;
  const change: SimulationInput = { kind: 'set', field: 'syncMicros', value: syncMicros };
  const write = findPendingWrite(run, event);
  if (write === null)
    return { write: 'next', time: timeTrialWrite(timeline, [change]), previousMicros: findLastWrite(timeline.shown)?.totalMicros ?? null };
  return {
    write: 'current',
    time: timePendingWrite(write, planReplay(run, write.start, change, write.sentAt)),
    previousMicros: timePendingWrite(write, timeline.current.journal)?.totalMicros ?? null,
  };
}

/** Reports the last write. If the disks' speed has changed since, reports the current or the next write instead. */
export function reportWriteTime(run: LiveRun): WriteTimeReport | null {
  const { timeline, replayedWrite } = run;
  const { shown, current } = timeline;
  const replayed = replayedWrite !== null && current.journal.includes(replayedWrite.entry) ? replayedWrite : null;
  const originalMicrosOf = ({ sentAt, session }: WriteId): Micros | null =>
    replayed?.entry.at === sentAt && (session ?? replayed.session) === replayed.session ? replayed.originalMicros : null;
  const isReplaying = shown.world.sessions.some(
    (s) => s.operation !== null && originalMicrosOf({ sentAt: s.since, session: s.id }) !== null,
  );
  const last = findLastWrite(shown);
  if (last === undefined && hasSameDiskSpeeds(timeline.header.config, shown.world.config) && !isReplaying) return null;
  if (last !== undefined && !isReplaying) {
    const moment = momentBefore(timeline, last.sentAt);
    const time = timeWrite(moment, current.journal, last, shown.at) ?? { totalMicros: last.totalMicros, parts: null };
    if (hasSameDiskSpeeds(moment.world.config, shown.world.config)) return { write: 'last', time, previousMicros: originalMicrosOf(last) };
  }
  const pending = findPendingWrite(run, shown.event);
  if (pending === null) return { write: 'next', time: timeTrialWrite(timeline, []), previousMicros: last?.totalMicros ?? null };
  return { write: 'current', time: timePendingWrite(pending, current.journal), previousMicros: originalMicrosOf(pending) };
}
