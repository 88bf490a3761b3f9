// A submission with a marker in every field of a student's work. `findMarkers` finds them.
import { writeTrace } from '../../../../core/trace/trace-file.ts';
import { readTraceOrThrow } from '../../../../runtime/traces/open-source.ts';
import { readGradingAssignment } from './load-assignment.ts';
import { makeTestSubmission } from './submission-testing.ts';

export const WORK_MARKERS = ['answer', 'code', 'id', 'input', 'name'];

export function makeMarkedSubmission(): string {
  const challenge = 'title Elect n3\ngoal leader n3\nvariants on\nfrom below\ncluster 3 exact\ntimeout n1\nrun until leader n1';
  const base = readGradingAssignment('a.txt', challenge, () => '');
  const student = { author: 'SECRETname', answer: 'SECRETanswer', student: 'SECRETid' };
  const text = makeTestSubmission(base, 'command x=SECRETinput to n1\nrun 50ms', student);
  const { run, digests } = readTraceOrThrow({ name: 'work', text });
  return writeTrace({ ...run, submittedCode: '// SECRETcode' }, digests);
}
