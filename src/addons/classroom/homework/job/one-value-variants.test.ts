import { expect, it } from 'vitest';
import { readChallengeStartState } from '../../../../runtime/traces/grade.ts';
import { readGradingAssignment } from './load-assignment.ts';
import { createVariant } from './variants.ts';
import { SubmissionGrader } from './submission-grader.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';

const CHALLENGE = `title Finish the attempt
question Why is 5 chosen?
goal chosen 1 v=5 in fact
variants nodes:231
from below
cluster 3 exact one-value=yes proposers=1
propose n4 5 to n1 n2
run 50ms`;

it('a variant of Paxos for one value keeps the values, and renames the recipients of a directed attempt', () => {
  const base = readGradingAssignment('challenge.txt', CHALLENGE, () => '');
  const { goals, scenario } = createVariant(base, 'ann');
  expect(goals).toEqual(base.goals);
  expect(readChallengeStartState(scenario).journal[0]!.input).toEqual({ kind: 'propose', node: 4, value: '5', to: [2, 3] });
});

it('a challenge and its variants have the names and the mode of its scenario', () => {
  const base = readGradingAssignment('challenge.txt', 'goal chosen 1 on n5\nvariants on\nfrom world:late-proposer', () => '');
  const variant = readGradingAssignment('ann.synod.json', createVariant(base, 'ann').scenario, () => '');
  for (const each of [base, variant]) expect(each).toMatchObject({ oneValue: true, notation: 'names=A1,A2,A3,P1,P2 values=plain' });
});

it('a scenario with a forbidden proposal fails', async () => {
  const start = 'cluster 3 exact one-value=yes\nrun 1ms';
  const assignment = readGradingAssignment('challenge.txt', `goal chosen 1 in fact\nallow crashes\nfrom below\n${start}`, () => '');
  const submission = { name: 'ann.txt', text: `${start}\npropose n1 tea\nrun 1s` };
  const { verdict, why } = await new SubmissionGrader(assignment).grade(submission, (work) => Promise.resolve(drainGenerator(work)));
  expect(why).toContain('Students may not propose values');
  expect(verdict).toBe('failed');
});
