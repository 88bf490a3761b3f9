// Parses the arguments of `npm run bench`.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseCountOption, parseArguments, UsageError } from '../../src/cli/arguments.ts';
import type { BenchParams } from './bench-sections.ts';

export const BENCH_USAGE = `npm run bench -- [--events N] [--rounds N] [--samples N] [--long N] [--overload N] [--quick] [--node | --page | --first-step | --load] [--baseline FOLDER] [--json]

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
    baseline: null,
  };
  const given = parseArguments(args, {
    command: 'bench',
    flags: ['--json', '--node', '--page', '--first-step', '--load', '--quick'],
    values: ['--events', '--rounds', '--samples', '--long', '--overload', '--baseline'],
  });
  for (const option of given.options) {
    const { name } = option;
    if (name === '--json') options = { ...options, json: true };
    else if (name === '--node') options = { ...options, nodeOnly: true };
    else if (name === '--page') options = { ...options, pageOnly: true };
    else if (name === '--first-step') options = { ...options, firstStepOnly: true };
    else if (name === '--load') options = { ...options, loadOnly: true };
    else if (name === '--baseline') options = { ...options, baseline: option.value ?? '' };
    else if (name === '--quick') options = { ...options, events: 30_000, rounds: 3, long: 500_000 };
    else options = { ...options, [name.slice(2)]: parseCountOption(option, name === '--events' || name === '--long' ? 1000 : 1) };
  }
  if (options.nodeOnly && options.pageOnly) throw new UsageError('--node and --page cannot be used together.');
  if (options.nodeOnly && options.firstStepOnly) throw new UsageError('--node and --first-step cannot be used together.');
  if (options.loadOnly && (options.nodeOnly || options.firstStepOnly || options.baseline !== null))
    throw new UsageError('--load cannot be used with --node, --first-step or --baseline.');
  if (options.baseline !== null && !existsSync(join(options.baseline, 'offline.js')))
    throw new UsageError(`--baseline: “${options.baseline}” is not a built page; expected the dist folder of another checkout.`);
  return options;
}

type BenchPart = 'node' | 'worker' | 'firstStep' | 'playback' | 'load';

export function selectBenchParts({ nodeOnly, pageOnly, firstStepOnly, loadOnly }: BenchOptions): readonly BenchPart[] {
  if (nodeOnly) return ['node'];
  if (firstStepOnly) return ['firstStep'];
  if (loadOnly) return ['load'];
  return pageOnly ? ['firstStep', 'playback', 'load'] : ['node', 'worker', 'firstStep', 'playback', 'load'];
}
