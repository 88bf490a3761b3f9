import { expect, it } from 'vitest';
import { tableFromText } from '../testing.ts';

const NAMED = 'Alice 1 1 2\nBob 1 1 2\nCarol 1 1';
const NUMBERED = 'S1 1 1 2\nS2 1 1 2\nS3 1 1';

it.each([
  [NAMED, 'Discuss'],
  [NAMED, 'Good luck:'],
  [NAMED, '(a)'],
  [NAMED, 'Points 10'],
  [NAMED, 'term: 3'],
  [NAMED.replaceAll(' ', ','), 'Discuss,,,'],
  [NUMBERED, 'Leader'],
  [NUMBERED, 'Q3 2'],
  ['A 1 1 2\nB 1 1 2\nC 1 1', 'Q'],
  ['1 1 2\n1 1 2\n1 1', '7'],
])('refuses the line after %j that could be a node or a remark: %s', (rows, line) => {
  expect(() => tableFromText(`${rows}\n${line}`)).toThrow(`Line 4: found “${line}”, which could be a node or a remark`);
  expect(tableFromText(`${rows}\n# ${line}`)).toEqual(tableFromText(rows));
});

it('refuses a lone word between the rows', () => {
  expect(() => tableFromText(NAMED.replace('\n', '\nDiscuss\n'))).toThrow('Line 2: found “Discuss”');
});

it.each([
  'Alice 1\nBob 1\nCarol -',
  'Alice: [1]\nBob: [1]\nCarol: []',
  '| Node | 1 |\n|--|--|\n| Alice | 1 |\n| Bob | 1 |\n| Carol | |',
  'S1 1\nS2 1\nS3',
  'A 1\nB 1\nC',
])('reads the empty log in %j', (text) => expect(tableFromText(text)).toEqual(tableFromText('S1 1\nS2 1\nS3 -')));

it('reads a last log of one entry in the form that it suggests', () => {
  expect(() => tableFromText('Alice 1 1\nBob 1\nCarol 2')).toThrow('as in “Carol 2 -”');
  expect(tableFromText('Alice 1 1\nBob 1\nCarol 2 -')).toEqual(tableFromText('S1 1 1\nS2 1\nS3 2'));
});
