// Test support for the checkers of event lines.
import { makeEventLinesWriter } from '../../../core/trace/exports/event-lines.ts';
import { replayFlattenedRun, type FlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { writeExportLines } from '../../../core/trace/exports/testing.ts';
import { type EventLogCheckResult, EventLogChecker } from './event-log-checker.ts';

/** Checks an event log. The first line must be the header. */
export function checkEventLog(lines: Iterable<string>): EventLogCheckResult {
  const checker = new EventLogChecker();
  for (const text of lines) if (!checker.take(text)) break;
  return checker.finish();
}

export const checkRun = (course: FlattenedRun): EventLogCheckResult =>
  checkEventLog(writeExportLines(makeEventLinesWriter(course.header), replayFlattenedRun(course)));
