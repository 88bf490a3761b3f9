// Decides how much of a run the CLI gives to students. The page asks the user, but a command has only the file.
import { makeStudentCopy } from '../addons/classroom/homework/job/student-copy.ts';
import { listPrivateContent, type CopyExtent, type PrivateContent } from '../core/documents/student-copy.ts';
import { parseJsonLines } from '../core/trace/read-lines.ts';
import { isTraceText } from '../runtime/engines/trace-engine.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import type { TraceOperationInput } from '../runtime/traces/trace-operations.ts';

/** From this trace version on, a teacher's file stores the end of its selected steps, and a student copy does not. */
const LECTURE_END_VERSION = 8;

/** A copy ends with the lecture, unless the trace is already a student copy, for which the teacher may have chosen the rest of the run. */
function extentOf(trace: string, isPart: boolean): CopyExtent {
  const { lecture, lectureEnd } = readTraceOrThrow({ name: 'The run', text: trace }).run;
  const [header] = parseJsonLines(trace);
  const version = header!['version'] as number;
  const hasSelectionWithoutEnd = version >= LECTURE_END_VERSION && lecture !== undefined && lectureEnd === undefined;
  return hasSelectionWithoutEnd && listPrivateContent(trace, 'run').length === 0 ? 'run' : isPart ? 'part' : 'lecture';
}

export const copyForStudents = (trace: string, isPart = false): Promise<string> => makeStudentCopy(trace, extentOf(trace, isPart));

/** Lists what `copyForStudents` leaves out. */
export const listOmittedContent = (trace: string, isPart = false): readonly PrivateContent[] =>
  listPrivateContent(trace, extentOf(trace, isPart));

/** For a format that shows all events of the run, and therefore has no student copy. */
export function rejectAssignmentWork({ name, text }: TraceOperationInput, format: string): void {
  if (isTraceText(text) && listOmittedContent(text).includes('work'))
    throw new UserFacingError(`${name} has work on an assignment, which ${format} would show. To export it, add --teacher-copy.`);
}
