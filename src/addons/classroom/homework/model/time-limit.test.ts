import { expect, it } from 'vitest';
import { parseTimeLimit } from './time-limit.ts';

it.each([
  ['', null],
  ['1.5', 1_500],
  [' 1,5 ', 1_500],
  ['1.', 1_000],
  ['.25', 250],
  ['1.001', 1_001],
  ['5000', 5_000_000],
])('reads the time limit “%s”', (text, value) => expect(parseTimeLimit(text)).toEqual({ ok: true, value }));

it.each(['0', '-5', '2s', '1e3', '5,000', '1 500', '1.2.3', '0.0001', '999999999'])('refuses the time limit “%s”', (text) =>
  expect(parseTimeLimit(text).ok).toBe(false),
);
