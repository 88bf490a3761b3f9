// Checks how a stored condition is displayed in a notation.
import { expect, it } from 'vitest';
import { withNotation } from '../../base/index.ts';
import { parseCondition, formatConditionText } from './condition-syntax.ts';

const NOTATION = { names: 'S1', values: 'plain' } as const;
const display = (text: string) => withNotation(NOTATION, () => formatConditionText(text));

it.each([
  ['voted 1 2.n1 del n2 on n2', 'voted 1 2.S1 del n2 on S2'],
  ['leader n2 and acknowledged n2? or chosen 1 x=3.n1 in fact', 'leader S2 and acknowledged n2? or chosen 1 x=3.n1 in fact'],
  ['in flight 1 Accept 1 n2? n1 -> n2', 'in flight 1 Accept 1 n2? S1 -> S2'],
  ['arrival Accept del n2 n1 -> n2', 'arrival Accept del n2 S1 -> S2'],
  ['committed 1 v=add on n2', 'committed 1 add on S2'],
])('displays “%s” as a condition with the same meaning', (stored, displayed) => {
  expect(display(stored)).toBe(displayed);
  expect(parseCondition(displayed, undefined, NOTATION)).toEqual(parseCondition(stored));
});

it('does not convert an invalid condition', () => {
  expect(display('explode n2')).toBe('explode n2');
});
