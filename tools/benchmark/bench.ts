// npm run bench: measures the cost per event in Node and in a browser worker. Results are ratios to a bare heap loop over the same events,
// so they are comparable across machines. Sections are interleaved over several rounds, and the best round is reported.
import '../../src/protocols/register/all.ts';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Timeline } from '../../src/core/history/timeline.ts';
import { readArgumentsOrExit } from '../arguments.ts';
import { benchmarkApp } from './bench-app.ts';
import { benchmarkNodeBesideBaseline, findBaselineCheckout } from './bench-baseline.ts';
import { benchmarkInBrowser } from './bench-browser.ts';
import { benchmarkComparison } from './bench-comparison.ts';
import { describeRunLength, measureLongRunQueries } from './bench-long-run.ts';
import { BENCH_USAGE, parseBenchOptions, selectBenchParts, type BenchOptions } from './bench-options.ts';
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
import { benchmarkCalls } from './calls/bench-calls.ts';

async function main(): Promise<void> {
  const options = readArgumentsOrExit(BENCH_USAGE, parseBenchOptions);
  const print = (text: string): void => void (options.json || process.stdout.write(`${text}\n`));
  const parts = selectBenchParts(options);
  const engine = parts.includes('node') ? await benchmarkEngine(options, print) : {};
  const app = parts.includes('firstStep') || parts.includes('load') ? await benchmarkApp(options) : {};
  for (const result of Object.values(app)) print('why' in result ? result.why : formatTable(result.name, result.figures));
  const calls = parts.includes('calls') ? await benchmarkCalls(options, print) : [];
  if (options.json) process.stdout.write(`${JSON.stringify({ node: process.version, ...options, ...engine, ...app, calls }, null, 1)}\n`);
}

async function benchmarkEngine(options: BenchOptions, print: (text: string) => void): Promise<object> {
  const figures = [
    ...benchmarkEventCost(options),
    ...benchmarkScaling(options),
    ...benchmarkSeeks(options),
    ...benchmarkComparison(options),
    ...benchmarkModelChecker(options),
    ...benchmarkTableSolvers(options),
    ...(await benchmarkRuleCheck(options)),
  ];
  print(formatTable(`Node ${process.version}, ${describeOptions(options)}`, figures));
  const baselineCheckout = options.baseline === null ? null : findBaselineCheckout(options.baseline);
  const paired = baselineCheckout === null ? undefined : { figures: benchmarkNodeBesideBaseline(baselineCheckout, options) };
  if (paired !== undefined) print(formatTable('Node, in turn with the baseline', paired.figures));
  else if (options.baseline !== null) print('The baseline is not in a checkout with installed packages, so its engine was not measured.');
  const browser = selectBenchParts(options).includes('worker')
    ? await benchmarkInBrowser(options, baselineCheckout)
    : { why: 'The browser was left out, as asked.' };
  print('why' in browser ? browser.why : formatTable(`${browser.name}, in a worker, ${describeOptions(options)}`, browser.figures));
  return { figures, paired, browser };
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
  const million = describeRunLength(timeline);
  return [
    metricWithUpperLimit(1.2, `last three tenths : early three tenths of ${million}`, late, '×'),
    ...measureLongRunQueries({ limitSamples, measureRandomSeeks, measureNextStep, measureWhy }, timeline, params),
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

const describeOptions = (o: BenchOptions): string => `${o.events} events per section, best of ${o.rounds} rounds`;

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
