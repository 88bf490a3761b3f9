// Release 0.6.0 locked no setting in a challenge. Its engine recorded this submission, which reaches the goal by changing a setting.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { BUILT_IN_ASSIGNMENTS } from '../model/assignments.ts';
import { summarizeSubmission } from './grading.ts';
import { readGradingAssignment } from './load-assignment.ts';
import { SubmissionGrader } from './submission-grader.ts';

const readFixture = (name: string): string => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8');
const [CHALLENGE, SUBMISSION] = [readFixture('unlocked-challenge.txt'), readFixture('unlocked-0.6.0.synod')];
const OLD_GRADE = { verdict: 'passed', goals: [{ event: 43, at: 144_000 }], changedSettings: ['preferred-leader'], altered: false };

async function gradeAgainst(text: string): Promise<object> {
  const assignment = readGradingAssignment('task', text, () => '');
  const grade = await new SubmissionGrader(assignment).grade({ name: 'run', text: SUBMISSION }, (work) =>
    Promise.resolve(drainGenerator(work)),
  );
  return { ...grade, ...summarizeSubmission(SUBMISSION, assignment) };
}

it('gives no points for changing a setting', async () =>
  expect(await gradeAgainst(CHALLENGE)).toMatchObject({ verdict: 'failed', goals: [{ event: null }] }));

it('gives the old grade after the upgrade step of the changelog', async () =>
  expect(await gradeAgainst(`allow most\nsolvers on\n${CHALLENGE}`)).toMatchObject(OLD_GRADE));

it('gives the old grade against the assignment inside the run', async () =>
  expect(await gradeAgainst(SUBMISSION)).toMatchObject(OLD_GRADE));

it('leaves the solvers on in the built-in warm-ups only', () => {
  for (const { id, text, isWarmUp } of BUILT_IN_ASSIGNMENTS)
    expect(readGradingAssignment(id, text, () => '').solversOff, id).toBe(isWarmUp ? undefined : true);
});
