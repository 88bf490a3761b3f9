// Makes the student copy of any run, including a student's variant of an assignment.
import { isVariantTrace, toStudentTrace, type CopyExtent } from '../../../../core/documents/student-copy.ts';
import { withStampOf } from '../../../../core/trace/document-stamp.ts';
import { loadCodeForText } from '../../../../runtime/engines/load-old-runs.ts';
import { readAssignmentTrace } from './assignment-jobs.ts';
import { toBaseTrace } from './variants.ts';

/** Like `toStudentTrace`, but a variant becomes the assignment from which it was derived. */
export async function makeStudentCopy(trace: string, extent?: CopyExtent): Promise<string> {
  if (extent === 'work' || !isVariantTrace(trace)) return toStudentTrace(trace, extent);
  await loadCodeForText(trace);
  return withStampOf(trace, toStudentTrace(toBaseTrace(readAssignmentTrace(trace))));
}
