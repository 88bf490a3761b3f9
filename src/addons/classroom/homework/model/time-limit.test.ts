import { expect, it } from 'vitest';
import { describeTimeLeft, describeTimeLimit, parseTimeLimit } from './time-limit.ts';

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

it.each([
  [50_000, 'Time left: 100 ms'],
  [149_500, 'Time left: 0.5 ms'],
  [150_000, 'Time left: 0 ms'],
  [160_250, '10.25 ms past the limit'],
])('describes the time %i before a deadline at 150 ms', (now, text) => expect(describeTimeLeft(now, 150_000)).toBe(text));

it('states the limit from the start of the assignment', () =>
  expect(describeTimeLimit(90_000, 1_090_000)).toBe('Time limit: 1,000 ms of simulated time, from 90 ms until 1,090 ms.'));
