import { expect, it } from 'vitest';
import { truncateText } from './format.ts';

it.each([
  ['abcd', 'abcd'],
  ['abcde', 'abc…'],
  ['a😀de', 'a😀…'],
  ['ab😀e', 'ab…'],
])('truncates %s to four code units without splitting a character', (text, expected) => {
  expect(truncateText(text, 4)).toBe(expected);
});
