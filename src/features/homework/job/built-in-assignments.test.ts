// Grades a correct and an almost correct solution for every built-in assignment. The latter is an obvious first attempt or a shortcut that
// avoids the question.
import { describe, expect, it } from 'vitest';
import { BUILT_IN_ASSIGNMENTS } from '../model/assignments.ts';
import { parseAssignment, printAssignment } from '../../../core/scenario/assignment.ts';
import { readGradingAssignment, type GradableAssignment } from './load-assignment.ts';
import { SubmissionGrader } from './submission-grader.ts';
import { makeTestSubmission } from './submission-testing.ts';
import { SAMPLE_SOLUTIONS } from './solutions-testing.ts';
import type { ChunkedTask } from '../../../runtime/engines/engine.ts';

const runToCompletion = <T>(work: ChunkedTask<T>): Promise<T> => {
  for (;;) {
    const next = work.next();
    if (next.done === true) return Promise.resolve(next.value);
  }
};

const gradingAssignment = (text: string): GradableAssignment =>
  readGradingAssignment('The assignment', text, () => {
    throw new Error('no other file');
  });

it('has a solution and a near miss for every assignment', () => {
  expect(Object.keys(SAMPLE_SOLUTIONS).sort()).toEqual(BUILT_IN_ASSIGNMENTS.map((a) => a.id).sort());
  expect(BUILT_IN_ASSIGNMENTS.length).toBeGreaterThanOrEqual(15);
});

describe.each(BUILT_IN_ASSIGNMENTS.map((a) => [a.id, a] as const))('%s', (id, { title, about, text }) => {
  const assignment = gradingAssignment(text);
  const grader = new SubmissionGrader(assignment);
  const verdict = async (lines: string) =>
    (await grader.grade({ name: id, text: makeTestSubmission(assignment, lines) }, runToCompletion)).verdict;

  it('has a description and round-trips through its printed form', () => {
    expect([title, about, assignment.question].every((t) => t.length > 10)).toBe(true);
    expect(parseAssignment(printAssignment(assignment))).toEqual({
      question: assignment.question,
      goals: assignment.goals,
      by: assignment.by,
    });
  });
  it('can be solved', async () => expect(await verdict(SAMPLE_SOLUTIONS[id]!.solution)).toBe('passed'));
  it('is not solved by an almost correct solution or by doing nothing', async () => {
    expect(await verdict(SAMPLE_SOLUTIONS[id]!.nearMiss)).toBe('failed');
    expect(await verdict('')).toBe('failed');
  });
});
