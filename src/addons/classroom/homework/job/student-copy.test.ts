import { expect, it } from 'vitest';
import { listPrivateContent } from '../../../../core/documents/student-copy.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { findStamp, withStamp } from '../../../../core/trace/document-stamp.ts';
import { readChallengeStartState } from '../../../../runtime/traces/grade.ts';
import { verifyTraceDigests } from '../../../../runtime/traces/replay-trace.ts';
import { BUILT_IN_ASSIGNMENTS } from '../model/assignments.ts';
import { assignmentContentKey } from './grading.ts';
import { readGradingAssignment } from './load-assignment.ts';
import { makeStudentCopy } from './student-copy.ts';
import { makeTestSubmission } from './submission-testing.ts';
import { createVariant } from './variants.ts';

const STAMP = { id: 'task', editor: 'teacher', revision: 2 };
const read = (text: string): ReturnType<typeof readGradingAssignment> => readGradingAssignment('a.txt', text, () => '');
const own = (option: string): string =>
  `title Elect n3\nquestion n1 has sent x=4.\ngoal leader n3\n${option}\nfrom below\ncluster 3 exact\ntimeout n1\nrun until leader n1\ncommand x=4 to n1`;

it.each([
  ['no variants', own('')],
  ['other values', own('variants on')],
  ['other nodes', own('variants nodes:123,231,312')],
  ['a built-in assignment', BUILT_IN_ASSIGNMENTS.find(({ id }) => id === 'bare-majority')!.text],
])('turns a submission with %s into the assignment that was handed out', async (_name, text) => {
  const base = read(text);
  for (const student of ['secret1', 'secret2', 'secret3']) {
    const options = { author: 'secret', answer: 'secret', ...(base.variants !== undefined && { student }) };
    const submission = withStamp(makeTestSubmission(base, 'crash n2\nrun 10ms', options), STAMP);
    const copy = await makeStudentCopy(submission);
    expect(copy).not.toContain('secret');
    expect(findStamp(copy)).toEqual(STAMP);
    expect([listPrivateContent(submission), listPrivateContent(copy)]).toEqual([['work'], []]);
    expect(assignmentContentKey(read(copy))).toBe(assignmentContentKey(base));
    const [copied, handedOut] = [read(copy), base].map((assignment) => readChallengeStartState(createVariant(assignment, 'bob').scenario));
    expect(copied).toEqual(handedOut);
    expect(drainGenerator(verifyTraceDigests({ name: 'copy', text: copy })).equal).toBe(true);
    expect(await makeStudentCopy(submission, 'work')).toBe(submission);
  }
});
