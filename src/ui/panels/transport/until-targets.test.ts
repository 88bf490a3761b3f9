import { expect, test } from 'vitest';
import { parseCondition } from '../../../core/scenario/condition.ts';
import { runUntilTargets, toRunUntilCondition } from './RunUntilDialog.tsx';
import { paxosTerms } from '../../../protocols/paxos/terms.ts';

test.each(runUntilTargets(paxosTerms()).map((a) => a.name))('%s is a valid scenario condition', (name) => {
  const condition = toRunUntilCondition(name, { next: 7, slot: ' 14 ', text: ' applied 14 everywhere ' });
  expect(parseCondition(condition, 3)).toMatchObject({ ok: true });
});

test('slot targets use the next slot or the entered slot', () => {
  expect(toRunUntilCondition('next', { next: 7, slot: '', text: '' })).toBe('chosen 7');
  expect(toRunUntilCondition('slot', { next: 7, slot: '14', text: '' })).toBe('chosen 14');
});
