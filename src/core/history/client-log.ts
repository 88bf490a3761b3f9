// On-demand linearizability check (invariant I10) for any point in a run. It replays the run to collect the client history.
import { clientOfSession, type Command } from '../../consensus/index.ts';
import type { DiskRow, RunHeader } from '../sim/types.ts';
import { checkOperationsLinearizable, type LinearizabilityResult } from '../checks/linearizability/check.ts';
import { ABSENT_KEY_STATE } from '../checks/linearizability/linearize.ts';
import {
  ClientHistory,
  MAX_HISTORY_OPERATIONS,
  toUnansweredOperation,
  type ClientOperation,
} from '../checks/linearizability/client-history.ts';
import { replayEventRange } from './searching.ts';
import type { Timeline } from './timeline.ts';

/** A linearizability result, with counts of the operations that were not checked. */
export interface CheckedClientHistory extends LinearizabilityResult {
  /** Number of stale-mode reads. They guarantee only a prefix of the log (rule Q5). */
  readonly stale: number;
  /** Number of old operations dropped from the history. */
  readonly forgotten: number;
}

/** Checks the client history up to the displayed point by replaying the run, or only its last part if it is long. Yields between chunks. */
export function* checkTimelineLinearizable(t: Timeline): Generator<void, CheckedClientHistory> {
  const { event, counters } = t.shown;
  const start = t.findLatestKeyframeState((m) =>
    counters.acknowledged <= MAX_HISTORY_OPERATIONS
      ? m.event === 0
      : counters.acknowledged - m.counters.acknowledged >= MIN_CHECKED_OPERATIONS,
  );
  const history = ClientHistory.from(start.world, start.counters.acknowledged);
  yield* replayEventRange(t, start.event, event - start.event, (record) => history.observe(record));
  return checkClientHistory(history, t.header);
}

/** Minimum number of client operations to check for linearizability when the history is too long to check in full. */
const MIN_CHECKED_OPERATIONS = MAX_HISTORY_OPERATIONS >> 1;

/** Checks a client history for linearizability, taking the run's initial disks into account. */
export function checkClientHistory(history: ClientHistory, header: RunHeader): CheckedClientHistory {
  const operations = history.operations();
  const before = header.disks ?? [];
  const unknown = history.forgotten > 0 || before.some((rows) => rows.length > 1);
  const verdict = checkOperationsLinearizable([...pendingOnDisks(before), ...operations], unknown ? null : ABSENT_KEY_STATE);
  const open = operations.filter((o) => o.answered === null).length;
  const stale = operations.filter((o) => o.mode === 'stale').length;
  return { ...verdict, operations: operations.length, unknown: open, stale, forgotten: history.forgotten };
}

/** Pseudo event number for operations invoked before the run started. */
const BEFORE_RUN = -1;

// Returns commands on the initial disks that are not known to be chosen. They may still take effect in this run.
function pendingOnDisks(disks: readonly (readonly DiskRow[])[]): ClientOperation[] {
  let chosenUpTo = 0;
  for (const { record } of disks.flat()) if ('commitIndex' in record) chosenUpTo = Math.max(chosenUpTo, record.commitIndex);
  const found = new Map<string, Command>();
  for (const { record } of disks.flat())
    if ((record.type === 'append' || (record.type === 'vote' && record.slot > chosenUpTo)) && record.entry.type === 'commands')
      for (const c of record.entry.commands) found.set(`${c.session}#${c.sequence}`, c);
  return [...found.values()].map(({ session, sequence, operation }) =>
    toUnansweredOperation({ client: clientOfSession(session), session, sequence, operation, invoked: BEFORE_RUN, invokedAt: 0 }),
  );
}
