// npm run bench: measures the cost per event in Node and in a browser worker. Results are ratios to a bare heap loop over the same events,
// so they are comparable across machines. Sections are interleaved over several rounds, and the best round is reported.
import '../../src/protocols/register/all.ts';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Timeline } from '../../src/core/history/timeline.ts';
import { parseCountOption, parseArguments, UsageError } from '../../src/cli/arguments.ts';
import { readArgumentsOrExit } from '../arguments.ts';
import { benchmarkApp } from './bench-app.ts';
import { benchmarkInBrowser } from './bench-browser.ts';
import {
  metricWithUpperLimit,
  BENCH_CONFIG,
  benchmarkModelChecker,
  clearRecordedEventQueues,
  benchmarkEventCost,
  benchmarkSeeks,
  limitSamples,
  measureNextStep,
  measureWhy,
  measureRandomSeeks,
  type BenchMetric,
  type BenchParams,
} from './bench-sections.ts';
import { benchmarkTableSolvers } from './bench-tables.ts';
import { benchmarkRuleCheck } from './bench-rule-code.ts';

const USAGE = `npm run bench -- [--events N] [--rounds N] [--samples N] [--long N] [--quick] [--node | --page | --first-step] [--baseline FOLDER] [--json]

  --events N         the number of events in each section (default: 100000)
  --rounds N         the number of rounds, of which the best is reported (default: 7)
  --samples N        time at most N seeks, presses, questions or tables for each figure
  --long N           the number of events in the run that is closed and reopened (default: 3000000)
  --quick            use fewer events and rounds
  --node             measure only the engine in Node
  --page             measure only the whole page
  --first-step       measure only the page's first load
  --baseline FOLDER  also measure the page in the dist folder of another checkout
  --json             print the result as JSON`;

interface Options extends BenchParams {
  readonly long: number;
  readonly json: boolean;
  /** Skip the browser benchmarks. */
  readonly nodeOnly: boolean;
  readonly pageOnly: boolean;
  readonly firstStepOnly: boolean;
  readonly baseline: string | null;
}

async function main(): Promise<void> {
  const options = readArgumentsOrExit(USAGE, readOptions);
  const print = (text: string): void => void (options.json || process.stdout.write(`${text}\n`));
  const engine = options.pageOnly || options.firstStepOnly ? {} : await benchmarkEngine(options, print);
  const app = options.nodeOnly ? {} : await benchmarkApp(options);
  for (const result of Object.values(app)) print('why' in result ? result.why : formatTable(result.name, result.figures));
  if (options.json) process.stdout.write(`${JSON.stringify({ node: process.version, ...options, ...engine, ...app }, null, 1)}\n`);
}

async function benchmarkEngine(options: Options, print: (text: string) => void): Promise<object> {
  const figures = [
    ...benchmarkEventCost(options),
    ...benchmarkScaling(options),
    ...benchmarkSeeks(options),
    ...benchmarkModelChecker(options),
    ...benchmarkTableSolvers(options),
    ...(await benchmarkRuleCheck(options)),
  ];
  print(formatTable(`Node ${process.version}, ${describeOptions(options)}`, figures));
  const browser = options.nodeOnly ? { why: 'The browser was left out, as asked.' } : await benchmarkInBrowser(options);
  print('why' in browser ? browser.why : formatTable(`${browser.name}, in a worker, ${describeOptions(options)}`, browser.figures));
  return { figures, browser };
}

function readOptions(args: readonly string[]): Options {
  let options: Options = {
    events: 100_000,
    rounds: 7,
    samples: null,
    long: 3_000_000,
    json: false,
    nodeOnly: false,
    pageOnly: false,
    firstStepOnly: false,
    baseline: null,
  };
  const given = parseArguments(args, {
    command: 'bench',
    flags: ['--json', '--node', '--page', '--first-step', '--quick'],
    values: ['--events', '--rounds', '--samples', '--long', '--baseline'],
  });
  for (const option of given.options) {
    const { name } = option;
    if (name === '--json') options = { ...options, json: true };
    else if (name === '--node') options = { ...options, nodeOnly: true };
    else if (name === '--page') options = { ...options, pageOnly: true };
    else if (name === '--first-step') options = { ...options, firstStepOnly: true };
    else if (name === '--baseline') options = { ...options, baseline: option.value ?? '' };
    else if (name === '--quick') options = { ...options, events: 30_000, rounds: 3, long: 500_000 };
    else options = { ...options, [name.slice(2)]: parseCountOption(option, name === '--rounds' || name === '--samples' ? 1 : 1000) };
  }
  if (options.nodeOnly && options.pageOnly) throw new UsageError('--node and --page cannot be used together.');
  if (options.nodeOnly && (options.firstStepOnly || options.baseline !== null))
    throw new UsageError('--node cannot be used with --first-step or --baseline.');
  if (options.baseline !== null && !existsSync(join(options.baseline, 'offline.js')))
    throw new UsageError(`--baseline: “${options.baseline}” is not a built page; expected the dist folder of another checkout.`);
  return options;
}

/** Checks that the cost per event does not grow, by comparing an early and a late tenth of a run ten times the usual length. */
function benchmarkScaling(params: BenchParams): BenchMetric[] {
  const { events } = params;
  clearRecordedEventQueues();
  const timeline = new Timeline({ config: BENCH_CONFIG });
  const tenths: number[] = [];
  for (let tenth = 0; tenth < 10; tenth++) {
    const startedAt = performance.now();
    for (let i = 0; i < events; i++) timeline.forward();
    tenths.push(performance.now() - startedAt);
  }
  collectGarbage();
  const heap = process.memoryUsage().heapUsed;
  const late = median(tenths.slice(7)) / median(tenths.slice(1, 4));
  const million = `${((10 * events) / 1e6).toFixed(1)} million events`;
  return [
    metricWithUpperLimit(1.2, `last three tenths : early three tenths of ${million}`, late, '×'),
    ...measureRandomSeeks(timeline, million, limitSamples(400, params)),
    ...measureNextStep(timeline, million, limitSamples(400, params)),
    ...measureWhy(timeline, million, limitSamples(60, params)),
    metricWithUpperLimit(200, `heap with ${million} behind`, heap / 1e6, 'MB'),
  ];
}

// Forces garbage collection, so that the heap size reflects only retained memory.
function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  const gc = runInNewContext('gc') as () => void;
  gc();
}

function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[sorted.length >> 1]!;
}

const describeOptions = (o: Options): string => `${o.events} events per section, best of ${o.rounds} rounds`;

function formatTable(title: string, figures: readonly BenchMetric[]): string {
  const width = Math.max(...figures.map((f) => f.name.length));
  const lines = figures.map((f) => {
    const value = f.value >= 100 ? Math.round(f.value).toLocaleString('en') : f.value.toFixed(2);
    const aim = f.aim === undefined ? '' : `   (target: ${f.aim}${f.holds === true ? '' : ', missed'})`;
    return `${f.name.padEnd(width)}  ${value.padStart(10)} ${f.unit}${aim}`;
  });
  return `${title}\n${lines.join('\n')}\n`;
}

await main();
