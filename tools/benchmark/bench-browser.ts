// Browser benchmark: drives the production build's engine worker in Chromium, and measures throughput and seek latency with and without
// IndexedDB. A second worker runs the engine alone for comparison.
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { least } from 'd3-array';
import { build } from 'vite';
import { serveFolder } from '../../src/cli/static-server.ts';
import { BROWSER_TARGETS } from '../build/browser-support.ts';
import { findBrowser } from '../setup/browser.mjs';
import { countTurns, engineNanosOf, OWN_CHECKOUT, pairWithBaseline } from './bench-baseline.ts';
import type { BenchPage, EngineBenchResult, ReopenBenchResult } from './bench-page.ts';
import {
  metricWithUpperLimit,
  BENCH_CONFIG,
  limitSamples,
  seekLatencyMetrics,
  type BenchMetric,
  type BenchParams,
} from './bench-sections.ts';
import { withCopyOfBuild, withProductionBuild, withServedPage } from './bench-site.ts';

export type BrowserBenchResult = { readonly name: string; readonly figures: readonly BenchMetric[] } | { readonly why: string };

/** Global defined in the page by bench-page.ts. */
declare const bench: BenchPage;

interface BrowserBenchParams extends BenchParams {
  /** The number of events in the run that is closed and reopened. */
  readonly long: number;
}

const SEEKS = 300;
/** Starts the production worker as if the browser had no persistent storage, which isolates the cost of IndexedDB. */
const MEMORY_WORKER = 'worker-in-memory.js';
const HIDE_STORAGE = `Object.defineProperty(globalThis, 'indexedDB', { value: undefined });
Object.defineProperty(navigator, 'storage', { value: undefined });`;

/** The benchmark's page for one checkout, and the relative URL of that checkout's production worker. */
interface BenchSite {
  readonly page: Page;
  readonly worker: string;
}

/** Runs the benchmark in a browser worker, or returns the reason that it cannot. `baseline` is another checkout with a built page. */
export async function benchmarkInBrowser(params: BrowserBenchParams, baseline: string | null): Promise<BrowserBenchResult> {
  const executablePath = await findBrowser();
  if (executablePath === null) return { why: 'No Chromium or Chrome was found: the worker and IndexedDB were not measured.' };
  const withSite = async <T>(checkout: string, folder: string, work: (site: BenchSite) => Promise<T>): Promise<T> => {
    const worker = await findProductionWorker(folder);
    await writeBenchPage(checkout, folder, worker);
    // Cross-origin isolation gives the page a higher-resolution clock.
    const server = serveFolder(folder).prependListener('request', (_request, response) => {
      response.setHeader('cross-origin-opener-policy', 'same-origin').setHeader('cross-origin-embedder-policy', 'require-corp');
    });
    return withServedPage(executablePath, server, (page) => work({ page, worker }));
  };
  const measureBeside = (baselineSite?: BenchSite): Promise<BrowserBenchResult> =>
    withProductionBuild((folder) => withSite(OWN_CHECKOUT, folder, (site) => measureWorkers(site, params, baselineSite)));
  if (baseline === null) return measureBeside();
  return withCopyOfBuild(join(baseline, 'dist'), (folder) => withSite(baseline, folder, measureBeside));
}

/** Returns the relative URL of the worker's entry point, which vite.config.ts names. */
async function findProductionWorker(folder: string): Promise<string> {
  const names = (await readdir(join(folder, 'assets'))).filter((name) => name.startsWith('worker-main-'));
  if (names.length !== 1) throw new Error(`Expected one assets/worker-main-*.js in the build; found ${names.length}.`);
  return `./assets/${names[0]}`;
}

/** Replaces the app's page in `folder` with the checkout's benchmark page. */
async function writeBenchPage(checkout: string, folder: string, worker: string): Promise<void> {
  await build({
    configFile: false,
    root: checkout,
    publicDir: false,
    logLevel: 'error',
    worker: { format: 'es' },
    build: {
      outDir: folder,
      assetsDir: 'bench',
      emptyOutDir: false,
      target: BROWSER_TARGETS,
      rolldownOptions: { input: join(checkout, 'tools/benchmark/bench-page.ts'), output: { entryFileNames: 'bench-page.js' } },
    },
  });
  await writeFile(join(folder, 'index.html'), '<title>bench</title><script type="module" src="bench-page.js"></script>');
  await writeFile(join(folder, 'hide-storage.js'), HIDE_STORAGE);
  await writeFile(join(folder, MEMORY_WORKER), `import './hide-storage.js'; import '${worker}';`);
}

/** One measurement of each variant: the engine alone, and the production worker without and with IndexedDB. */
interface Turn {
  readonly standalone: readonly BenchMetric[];
  readonly inMemory: EngineBenchResult;
  readonly inStore: EngineBenchResult;
}

async function measureTurn({ page, worker }: BenchSite, params: BenchParams): Promise<Turn> {
  const engineParams = { rounds: Math.min(params.rounds + 1, 8), seeks: limitSamples(SEEKS, params), config: BENCH_CONFIG };
  const measureEngine = (script: string): Promise<EngineBenchResult> =>
    page.evaluate((a) => bench.engine(a.script, a.rounds, a.seeks, a.config), { ...engineParams, script });
  const { events, rounds, samples } = params;
  const standalone = await page.evaluate((a) => bench.sections(a), { events, rounds, samples });
  const turn = { standalone, inMemory: await measureEngine(MEMORY_WORKER), inStore: await measureEngine(worker) };
  if (turn.inStore.kind !== 'indexeddb') throw new Error('The worker could not use IndexedDB.');
  return turn;
}

/** Reports the best turn of each variant. */
function summarizeTurns(turns: readonly Turn[]): BenchMetric[] {
  const figures = least(turns, ({ standalone }) => engineNanosOf(standalone))!.standalone;
  const unstored = least(turns, ({ inMemory }) => nanosOf(inMemory))!.inMemory;
  const stored = least(turns, ({ inStore }) => nanosOf(inStore))!.inStore;
  const bare = figures[0]!.value;
  return [...figures, ...engineMetrics(unstored, bare), ...engineMetrics(stored, bare), ...overheadMetrics(stored, unstored, figures)];
}

async function measureWorkers(site: BenchSite, params: BrowserBenchParams, baseline?: BenchSite): Promise<BrowserBenchResult> {
  const { page, worker } = site;
  const turns: Turn[] = [];
  const baselineTurns: Turn[] = [];
  // Interleave the variants and the checkouts, so that a temporary slowdown does not skew a ratio.
  while (turns.length < countTurns(params)) {
    turns.push(await measureTurn(site, params));
    if (baseline !== undefined) baselineTurns.push(await measureTurn(baseline, params));
  }
  const figures = summarizeTurns(turns);
  const long = await page.evaluate((a) => bench.reopen(a.worker, a.events, a.config), {
    worker,
    events: params.long,
    config: BENCH_CONFIG,
  });
  const ratios = baseline === undefined ? [] : pairWithBaseline(figures, summarizeTurns(baselineTurns));
  return { name: `Chromium ${page.context().browser()!.version()}`, figures: [...figures, ...reopenMetrics(long), ...ratios] };
}

const nanosOf = (run: EngineBenchResult): number => Math.min(...run.rounds.map((r) => (r.millis * 1e6) / r.events));

/** The overhead of hosting the engine in its worker, and of storage. */
function overheadMetrics(stored: EngineBenchResult, unstored: EngineBenchResult, figures: readonly BenchMetric[]): BenchMetric[] {
  const [hostingRatio, storageRatio] = [engineNanosOf(figures) / nanosOf(unstored), nanosOf(unstored) / nanosOf(stored)];
  return [
    { name: 'speed in memory : speed of the engine alone', value: hostingRatio, unit: '', aim: 'at least 0.6', holds: hostingRatio >= 0.6 },
    { name: 'speed with IndexedDB : speed in memory', value: storageRatio, unit: '', aim: 'at least 0.8', holds: storageRatio >= 0.8 },
  ];
}

function reopenMetrics({ events, millis, seekMillis }: ReopenBenchResult): BenchMetric[] {
  const name = `a run of ${(events / 1e6).toFixed(1)} million events`;
  return [
    metricWithUpperLimit(1000, `${name} opened again`, millis, 'ms'),
    { name: `${name}: the first seek, to its middle`, value: seekMillis, unit: 'ms' },
  ];
}

function engineMetrics(run: EngineBenchResult, bare: number): BenchMetric[] {
  const nanos = nanosOf(run);
  const name = run.kind === 'indexeddb' ? 'engine’s worker with IndexedDB' : 'engine’s worker, in memory';
  return [
    { name, value: nanos, unit: 'ns an event' },
    { name: `${name}, events a second`, value: 1e9 / nanos, unit: 'events/s' },
    { name: `${name} : bare loop`, value: nanos / bare, unit: '×' },
    ...seekLatencyMetrics(`${name}: seek in ${Math.round(run.tip / 1000)} thousand events, answered`, run.seeks),
  ];
}
