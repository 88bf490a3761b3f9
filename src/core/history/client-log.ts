// Whether what the clients of a run saw is linearizable (I10), judged when somebody asks, for any moment: the run is executed once more, and what
// its clients sent and heard is noted.
import { clientOfSession, type Command } from '../../protocols/common/entry.ts';
import type { DiskRow, RunHeader } from '../sim/inputs.ts';
import { checkOperations, type HistoryVerdict } from '../checks/linearizability/check.ts';
import { ABSENT } from '../checks/linearizability/model.ts';
import { ClientHistory, MAX_OPERATIONS, type ClientOperation } from '../checks/linearizability/operations.ts';
import { replay } from './searching.ts';
import type { Timeline } from './timeline.ts';

/** The verdict, and what it does not speak of. */
export interface JudgedHistory extends HistoryVerdict {
  /** Answered in mode stale: they promise a prefix, not the present (Q5). */
  readonly stale: number;
  /** Operations of long ago that are not kept any more. */
  readonly forgotten: number;
}

/** Judges what the clients had seen at the shown moment, by executing the run again; of a long one, its last part. In pieces. */
export function* judgeClients(t: Timeline): Generator<void, JudgedHistory> {
  const { event, counters } = t.shown;
  const start = t.latestWith((m) =>
    counters.acknowledged <= MAX_OPERATIONS ? m.event === 0 : counters.acknowledged - m.counters.acknowledged >= LEAST_KEPT,
  );
  const history = ClientHistory.from(start.world, start.counters.acknowledged);
  yield* replay(t, start.event, event - start.event, (record) => history.observe(record));
  return judge(history, t.header);
}

/** Of a history that is too long to be judged whole. */
const LEAST_KEPT = MAX_OPERATIONS >> 1;

/** The verdict on a history, the disks that its run began with taken into account. */
export function judge(history: ClientHistory, header: RunHeader): JudgedHistory {
  const operations = history.operations();
  const before = header.disks ?? [];
  const unknown = history.forgotten > 0 || before.some((rows) => rows.length > 1);
  const verdict = checkOperations([...leftOver(before), ...operations], unknown ? null : ABSENT);
  const { forgotten } = history;
  const open = operations.filter((o) => o.answered === null).length;
  const stale = operations.filter((o) => o.mode === 'stale').length;
  return { ...verdict, operations: operations.length, unknown: open, stale, forgotten };
}

/** The event before the first. */
const BEFORE = -1;

// A run that begins from disks may find votes there for commands whose outcome nobody knew: they may take effect in it yet.
function leftOver(disks: readonly (readonly DiskRow[])[]): ClientOperation[] {
  let chosenUpTo = 0;
  for (const { record } of disks.flat()) if ('commitIndex' in record) chosenUpTo = Math.max(chosenUpTo, record.commitIndex);
  const found = new Map<string, Command>();
  for (const { record } of disks.flat())
    if ((record.type === 'append' || (record.type === 'vote' && record.slot > chosenUpTo)) && record.entry.type === 'commands')
      for (const c of record.entry.commands) found.set(`${c.session}#${c.sequence}`, c);
  return [...found.values()].map(({ session, sequence, operation }) => ({
    client: clientOfSession(session),
    session,
    sequence,
    operation,
    invoked: BEFORE,
    invokedAt: 0,
    answered: null,
    answeredAt: null,
    result: null,
    mode: 'log',
  }));
}
