import { expect, it } from 'vitest';
import { parseBenchOptions, selectBenchParts } from './bench-options.ts';

it.each([
  [[], ['node', 'worker', 'firstStep', 'playback', 'load', 'calls']],
  [['--calls'], ['calls']],
  [['--only', 'verify'], ['calls']],
  [['--node'], ['node']],
  [['--page'], ['firstStep', 'playback', 'load']],
  [['--first-step'], ['firstStep']],
  [['--load'], ['load']],
  [['--page', '--first-step'], ['firstStep']],
])('%j measures %j', (args, parts) => {
  expect(selectBenchParts(parseBenchOptions(args))).toEqual(parts);
});

it('an option after --quick overrides it', () => {
  expect(parseBenchOptions(['--quick', '--rounds', '1'])).toMatchObject({ events: 30_000, rounds: 1 });
});

it.each(['--page', '--first-step', '--load', '--calls'])('--node excludes %s', (flag) => {
  expect(() => parseBenchOptions(['--node', flag])).toThrow('cannot be used');
});
