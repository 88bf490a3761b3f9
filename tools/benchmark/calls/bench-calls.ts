// Measures the rows of the table of calls, in turn with a baseline, and prints each as a line of Markdown when it is finished.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { least, sum } from 'd3-array';
import { errorMessageOf } from '../../../src/base/index.ts';
import { OWN_CHECKOUT } from '../bench-baseline.ts';
import type { BenchOptions } from '../bench-options.ts';
import { withTempFolder } from '../bench-site.ts';
import { SCALES, type CallContext, type Cost, type Scale, type TimedCall } from './timed-call.ts';

/**
 * A call is repeated while it has taken less than this in both versions together, because short times vary most. A call in the page is
 * not, because it starts a browser.
 */
const REPEAT_SECONDS = 2;
const MAX_ROUNDS = 3;
const MAX_TASK_MILLIS = 200;

interface PairedCost extends Cost {
  readonly scale: Scale;
  /** Absent without a baseline, or if the call fails there. */
  readonly baselineCpuSeconds?: number | undefined;
}

export interface CallResult {
  readonly name: string;
  readonly costs: readonly PairedCost[];
}

export async function benchmarkCalls(options: BenchOptions, print: (line: string) => void): Promise<CallResult[]> {
  const { calls, scales, seed, baseline, rounds } = options;
  const checkouts = baseline === null ? [OWN_CHECKOUT] : [OWN_CHECKOUT, resolve(baseline, '..')];
  return withTempFolder(async (root) => {
    const packages = checkouts.map((checkout, i) => installPackage(checkout, join(root, `package-${i}`)));
    const toContext = (packageFolder: string, scale: Scale): CallContext => {
      const folder = `${packageFolder}-inputs-${scale}`;
      mkdirSync(folder, { recursive: true });
      return { packageFolder, folder, scale, seed };
    };
    const results: CallResult[] = [];
    for (const [i, call] of calls.entries()) {
      if (i === 0 || call.isInPage !== calls[i - 1]!.isInPage) print(formatTableHead(call));
      const costs: PairedCost[] = [];
      for (const scale of scales.filter((each) => each === 1 || call.hasOneSize !== true)) {
        const [own, before] = packages.map((packageFolder) => toContext(packageFolder, scale));
        costs.push(await measureInTurn(call, call.isInPage === true ? 1 : Math.min(rounds, MAX_ROUNDS), own!, before));
      }
      print(formatCallRow(call, costs));
      results.push({ name: call.name, costs });
    }
    return results;
  });
}

/** Copies a checkout's package, so that it runs as an installed one does. A baseline is built only if it has no `lib`. Returns `folder`. */
function installPackage(checkout: string, folder: string): string {
  // Build output goes to standard error, because standard output may be JSON.
  if (checkout === OWN_CHECKOUT || !existsSync(join(checkout, 'lib')))
    execFileSync(process.execPath, ['tools/build/package.mjs'], { cwd: checkout, stdio: ['ignore', 2, 2] });
  for (const name of ['package.json', 'lib', 'dist']) cpSync(join(checkout, name), join(folder, name), { recursive: true });
  return folder;
}

async function measureInTurn(call: TimedCall, rounds: number, own: CallContext, baseline?: CallContext): Promise<PairedCost> {
  const costs: Cost[] = [];
  const baselineCosts: Cost[] = [];
  const secondsOf = ({ cpuSeconds }: Cost): number => cpuSeconds;
  while (costs.length < rounds && sum([...costs, ...baselineCosts], secondsOf) < REPEAT_SECONDS) {
    costs.push(await call.measure(own));
    if (baseline === undefined || baselineCosts.length < costs.length - 1) continue;
    try {
      baselineCosts.push(await call.measure(baseline));
    } catch (error) {
      console.error(`${call.name} fails in the baseline. ${errorMessageOf(error).split('\n')[0]}`);
    }
  }
  return { scale: own.scale, ...least(costs, secondsOf)!, baselineCpuSeconds: least(baselineCosts, secondsOf)?.cpuSeconds };
}

const formatTableHead = ({ isInPage }: TimedCall): string =>
  `\n| Row | Call | CPU time, s | Relative to the baseline | ${isInPage === true ? 'Longest task, ms' : 'Memory, MB'} |\n|---|---|---|---|---|`;

/** Each cell has the figure for the ordinary size, and then for ten times that. */
export function formatCallRow({ name, description, maxRatio, hasOneSize, isInPage }: TimedCall, costs: readonly PairedCost[]): string {
  const toCell = (digits: number, figureOf: (cost: PairedCost) => number | undefined): string =>
    SCALES.slice(0, hasOneSize === true ? 1 : undefined)
      .map((scale) => costs.find((cost) => cost.scale === scale))
      .map((cost) => (cost && figureOf(cost))?.toFixed(digits) ?? '–')
      .join(' / ');
  const ratioOf = ({ cpuSeconds, baselineCpuSeconds }: PairedCost): number | undefined =>
    baselineCpuSeconds && cpuSeconds / baselineCpuSeconds;
  const isMissed = maxRatio !== undefined && costs.some((cost) => (ratioOf(cost) ?? 0) > maxRatio);
  const target = maxRatio === undefined ? '' : ` (target: ${maxRatio}${isMissed ? ', missed' : ''})`;
  const memory = toCell(0, ({ memoryBytes }) => memoryBytes && memoryBytes / 1e6);
  const isBlocking = costs.some(({ longestTaskMillis = 0 }) => longestTaskMillis > MAX_TASK_MILLIS);
  const longestTask = toCell(0, ({ longestTaskMillis }) => longestTaskMillis) + (isBlocking ? ` (target: ${MAX_TASK_MILLIS}, missed)` : '');
  return `| ${[name, description, toCell(2, ({ cpuSeconds }) => cpuSeconds), toCell(2, ratioOf) + target, isInPage === true ? longestTask : memory].join(' | ')} |`;
}
