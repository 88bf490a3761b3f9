import { expect, it } from 'vitest';
import { HANDOUT_FORMATS } from '../../../src/addons/classroom/handouts/model/handouts.ts';
import * as library from '../../../src/api/index.ts';
import { CLI_EXPORT_FORMAT_IDS, COMMAND_NAMES } from '../../../src/cli/commands.ts';
import { ALL_CALLS, selectCalls } from './all-calls.ts';
import { formatCallRow } from './bench-calls.ts';
import { CLI_CALLS } from './cli-calls.ts';
import { LIBRARY_CALLS } from './library-calls.ts';

it('has a row for every command, export format and kind of handout', () => {
  const patterns = [
    ...COMMAND_NAMES,
    ...CLI_EXPORT_FORMAT_IDS.map((id) => `export \\S+ --format ${id}`),
    ...HANDOUT_FORMATS.map(({ id }) => `handout ${id}`),
  ];
  expect(patterns.filter((pattern) => !CLI_CALLS.some(({ commandLine }) => new RegExp(`^${pattern}( |$)`).test(commandLine)))).toEqual([]);
});

it('has a row for every function of the library', () => {
  expect(Object.keys(library).filter((name) => !LIBRARY_CALLS.some(({ description }) => description.includes(`\`${name}`)))).toEqual([]);
});

it('selects each row by its name, and several by the start of theirs', () => {
  for (const call of ALL_CALLS) expect(selectCalls([call.name])).toEqual([call]);
  expect(selectCalls(['grade*', 'run']).map(({ name }) => name)).toEqual(['run', 'grade-runs', 'grade-levels']);
  expect(() => selectCalls(['run', 'grad'])).toThrow(/grad matches nothing.*grade-runs/);
});

it('prints both sizes, and marks a missed target and a figure that the baseline lacks', () => {
  const costs = [
    { scale: 1, cpuSeconds: 0.3, baselineCpuSeconds: 1, memoryBytes: 70e6 },
    { scale: 10, cpuSeconds: 2, memoryBytes: 90e6 },
  ] as const;
  expect(formatCallRow(selectCalls(['library-read'])[0]!, costs)).toBe(
    '| library-read | 3,000 times `step()` and `read()` | 0.30 / 2.00 | 0.30 / – (target: 0.25, missed) | 70 / 90 |',
  );
});
