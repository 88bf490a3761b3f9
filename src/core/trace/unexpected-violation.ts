// Checks a whole run for a fault of its engine. The linearizability checker is not part of the first load, so this has its own file.
import { checkLinearizability } from '../checks/linearizability/check.ts';
import { ClientHistory } from '../checks/linearizability/client-history.ts';
import type { AnyEventRecord, Violation } from '../sim/index.ts';
import { isUnexpectedViolation } from './describe-engine-faults.ts';
import type { FlattenedRun } from './exports/replay-events.ts';

export interface CheckedEvent {
  readonly record: AnyEventRecord;
  readonly violation: Violation | null;
}

/** Like `isUnexpectedViolation`, but finds the violation in the run's events, and also checks the whole history for linearizability. */
export function hasUnexpectedViolation(run: FlattenedRun, events: Iterable<CheckedEvent>): boolean {
  const history = new ClientHistory();
  let first: Violation | null = null;
  for (const { record, violation } of events) {
    history.observe(record);
    first ??= violation;
  }
  return isUnexpectedViolation(run, first ?? (checkLinearizability(history).window === null ? null : { event: run.events }));
}
