// Replays a write with slow disks, so that a visitor who never moves the fsync slider still sees its effect.
import type { Micros } from '../../../base/index.ts';
import type { Moment } from '../../history/moment.ts';
import type { InputJournalEntry } from '../../sim/types.ts';

/** The upper end of the fsync slider. */
const SLOW_SYNC_MICROS: Micros = 100_000;
const MAX_EVENTS = 500;

interface TimedWrite {
  readonly syncMicros: Micros;
  readonly totalMicros: Micros;
}

export type WriteComparison = Readonly<Record<'actual' | 'slow', TimedWrite>>;

function timeFirstReply(moment: Moment, journal: readonly InputJournalEntry[]): TimedWrite | null {
  for (let i = 0; i < MAX_EVENTS; i++) {
    const answer = moment.step(journal)?.worldNotes.find((note) => note.kind === 'answered');
    if (answer !== undefined) return { syncMicros: moment.world.config.syncMicros, totalMicros: answer.afterMicros };
  }
  return null;
}

/** `start` is the state just after a command was sent. Returns null if other commands or slow disks would blur the comparison. */
export function compareWithSlowDisks(start: Moment, journal: readonly InputJournalEntry[]): WriteComparison | null {
  const { event, at, world } = start;
  const { clients, syncMicros, nodeSyncMicros } = world.config;
  const isOnlyCommand = clients === 0 && world.sessions.filter(({ operation }) => operation !== null).length === 1;
  const hasFastDisks = 2 * syncMicros <= SLOW_SYNC_MICROS && nodeSyncMicros.every((micros) => micros === null);
  if (!isOnlyCommand || !hasFastDisks) return null;
  const earlier = journal.filter((entry) => entry.event < event);
  const actual = timeFirstReply(start.clone(), earlier);
  const slow = timeFirstReply(start.clone(), [
    ...earlier,
    { event, at, input: { kind: 'set', field: 'syncMicros', value: SLOW_SYNC_MICROS } },
  ]);
  return actual === null || slow === null ? null : { actual, slow };
}
