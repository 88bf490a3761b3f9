import { expect, it } from 'vitest';
import { withNotation } from '../../base/index.ts';
import { parseCondition } from './condition.ts';
import { describeCondition } from './describe-condition.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { paxosTerms } from '../../protocols/paxos/terms.ts';
import { RAFT_TERMS } from '../../protocols/raft/terms.ts';

it.each([
  ['chosen 3 slot=vote', 'slot=vote is chosen in slot 3', 'slot=vote is committed at index 3'],
  ['applied 9 everywhere', 'Every running node has applied slot 9', 'Every running node has applied index 9'],
  ['voted 2 x=1 on n2', 'n2 has voted for x=1 in slot 2', 'n2 stores x=1 at index 2'],
  ['voted 2 on n2', 'n2 has voted in slot 2', 'n2 stores an entry at index 2'],
  ['promised t3 on n1', 'n1 has promised ballot t3', 'n1 has reached term t3'],
])('%s', (text, paxos, raft) => {
  const read = parseCondition(text);
  if (!read.ok) throw new Error(read.error);
  expect([describeCondition(read.value, paxosTerms()), describeCondition(read.value, RAFT_TERMS)]).toEqual([paxos, raft]);
});

it.each([
  ['chosen 1 v=tea in fact', 'v=tea is chosen'],
  ['chosen 1 on n2', 'n2 knows that a value is chosen'],
  ['voted 1 v=tea on n1', 'n1 has voted for v=tea'],
  ['proposal', 'A node proposes a value'],
])('describes “%s” without a slot in Paxos for one value', (goal, sentence) => {
  const read = parseCondition(goal);
  expect(read.ok && describeCondition(read.value, termsOf({ oneValue: true }))).toBe(sentence);
});

it.each([
  ['chosen 3 v=milk in fact', 'milk is chosen in slot 3'],
  ['leader n1', 'a leads'],
  ['leader', 'A node leads'],
])('keeps the case of a name or a value in %s', (text, sentence) => {
  const read = parseCondition(text);
  if (!read.ok) throw new Error(read.error);
  expect(withNotation({ names: 'a', values: 'plain' }, () => describeCondition(read.value, paxosTerms()))).toBe(sentence);
});
