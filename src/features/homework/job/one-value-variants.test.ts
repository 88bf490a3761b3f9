import { expect, it } from 'vitest';
import { readChallengeStartState } from '../../../runtime/traces/grade.ts';
import { readGradingAssignment } from './load-assignment.ts';
import { createVariant } from './variants.ts';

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
