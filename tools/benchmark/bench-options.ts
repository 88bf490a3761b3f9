// Parses the arguments of `npm run bench`.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseChoiceOption, parseCountOption, parseArguments, parseTextOption, UsageError } from '../../src/cli/arguments.ts';
import type { BenchParams } from './bench-sections.ts';
import { ALL_CALLS, selectCalls } from './calls/all-calls.ts';
import { SCALES, type Scale, type TimedCall } from './calls/timed-call.ts';

export const BENCH_USAGE = `npm run bench -- [--events N] [--rounds N] [--samples N] [--long N] [--overload N] [--quick] [--node | --page | --first-step | --load | --calls] [--only ROWS] [--scale N] [--seed N] [--baseline FOLDER] [--json]

  --events N         the number of events in each section (default: 100000)
  --rounds N         the number of rounds, of which the best is reported (default: 7)
  --samples N        time at most N seeks, presses, questions or tables for each figure
  --long N           the number of events in the run that is closed and reopened (default: 3000000)
  --overload N       the seconds for which the page plays an overload (default: 30)
  --quick            use fewer events and rounds
  --node             measure only the engine in Node
  --page             measure only the whole page
  --first-step       measure only the page's first load
  --load             measure only the page under load
  --calls            measure only the table of commands, exports and library calls
  --only ROWS        measure only these rows of that table, such as verify,export*
  --scale N          measure that table only at the ordinary size (1), or at ten times that (10)
  --seed N           the seed of that table's inputs (default: 1)
  --baseline FOLDER  also measure another checkout, given by its dist folder, and print the ratios
  --json             print the result as JSON`;

export interface BenchOptions extends BenchParams {
  readonly long: number;
  readonly overload: number;
  readonly json: boolean;
  /** Skip the browser benchmarks. */
  readonly nodeOnly: boolean;
  readonly pageOnly: boolean;
  readonly firstStepOnly: boolean;
  readonly loadOnly: boolean;
  readonly callsOnly: boolean;
  readonly calls: readonly TimedCall[];
  readonly scales: readonly Scale[];
  readonly seed: number;
  readonly baseline: string | null;
}

export function parseBenchOptions(args: readonly string[]): BenchOptions {
  let options: BenchOptions = {
    events: 100_000,
    rounds: 7,
    samples: null,
    long: 3_000_000,
    overload: 30,
    json: false,
    nodeOnly: false,
    pageOnly: false,
    firstStepOnly: false,
    loadOnly: false,
    callsOnly: false,
    calls: ALL_CALLS,
    scales: SCALES,
    seed: 1,
    baseline: null,
  };
  const given = parseArguments(args, {
    command: 'bench',
    flags: ['--json', '--node', '--page', '--first-step', '--load', '--calls', '--quick'],
    values: ['--events', '--rounds', '--samples', '--long', '--overload', '--only', '--scale', '--seed', '--baseline'],
  });
  for (const option of given.options) {
    const { name } = option;
    if (name === '--json') options = { ...options, json: true };
    else if (name === '--node') options = { ...options, nodeOnly: true };
    else if (name === '--page') options = { ...options, pageOnly: true };
    else if (name === '--first-step') options = { ...options, firstStepOnly: true };
    else if (name === '--load') options = { ...options, loadOnly: true };
    else if (name === '--calls') options = { ...options, callsOnly: true };
    else if (name === '--only') options = { ...options, callsOnly: true, calls: selectCalls(parseTextOption(option, 'rows').split(',')) };
    else if (name === '--scale') options = { ...options, scales: [parseChoiceOption(option, ['1', '10']) === '1' ? 1 : 10] };
    else if (name === '--baseline') options = { ...options, baseline: option.value ?? '' };
    else if (name === '--quick') options = { ...options, events: 30_000, rounds: 3, long: 500_000 };
    else options = { ...options, [name.slice(2)]: parseCountOption(option, name === '--events' || name === '--long' ? 1000 : 1) };
  }
  if (options.nodeOnly && options.pageOnly) throw new UsageError('--node and --page cannot be used together.');
  if (options.nodeOnly && options.firstStepOnly) throw new UsageError('--node and --first-step cannot be used together.');
  if (options.callsOnly && (options.nodeOnly || options.pageOnly || options.firstStepOnly || options.loadOnly))
    throw new UsageError('--calls and --only cannot be used with --node, --page, --first-step or --load.');
  if (options.loadOnly && (options.nodeOnly || options.firstStepOnly || options.baseline !== null))
    throw new UsageError('--load cannot be used with --node, --first-step or --baseline.');
  if (options.baseline !== null && !existsSync(join(options.baseline, 'offline.js')))
    throw new UsageError(`--baseline: “${options.baseline}” is not a built page; expected the dist folder of another checkout.`);
  return options;
}

type BenchPart = 'node' | 'worker' | 'firstStep' | 'playback' | 'load' | 'calls';

export function selectBenchParts({ nodeOnly, pageOnly, firstStepOnly, loadOnly, callsOnly }: BenchOptions): readonly BenchPart[] {
  if (callsOnly) return ['calls'];
  if (nodeOnly) return ['node'];
  if (firstStepOnly) return ['firstStep'];
  if (loadOnly) return ['load'];
  return pageOnly ? ['firstStep', 'playback', 'load'] : ['node', 'worker', 'firstStep', 'playback', 'load', 'calls'];
}
