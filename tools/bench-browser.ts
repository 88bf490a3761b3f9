// Browser benchmark: builds and serves the engine and benchmark workers, and drives them in Chromium. Measures throughput and seek latency
// with and without IndexedDB.
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { least } from 'd3-array';
import { build } from 'vite';
import { findBrowser } from './browser.mjs';
import type { BenchPage, EngineBenchResult, ReopenBenchResult } from './bench-page.ts';
import { metricWithUpperLimit, BENCH_CONFIG, seekLatencyMetrics, type BenchMetric, type BenchParams } from './bench-sections.ts';

export type BrowserBenchResult = { readonly name: string; readonly figures: readonly BenchMetric[] } | { readonly why: string };

/** Global defined in the page by bench-page.ts. */
declare const bench: BenchPage;

const resolvePath = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const ENTRIES = {
  'bench-page': resolvePath('./bench-page.ts'),
  'bench-worker': resolvePath('./bench-worker.ts'),
  stored: resolvePath('../src/app/main-worker.ts'),
  unstored: resolvePath('./bench-without-storage.ts'),
};
const SEEKS = 300;

/** Runs the benchmark in a browser worker, or returns the reason that it cannot. */
export async function benchmarkInBrowser(measure: BenchParams & { readonly long: number }): Promise<BrowserBenchResult> {
  const executablePath = await findBrowser();
  if (executablePath === null) return { why: 'No Chromium or Chrome was found: the worker and IndexedDB were not measured.' };
  const folder = await mkdtemp(join(tmpdir(), 'synod-bench-'));
  try {
    await buildInto(folder);
    const server = await serve(folder);
    try {
      return await drive(executablePath, `http://localhost:${(server.address() as AddressInfo).port}/`, measure);
    } finally {
      server.close();
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

const buildInto = (outDir: string): Promise<unknown> =>
  build({
    configFile: false,
    root: resolvePath('..'),
    publicDir: false,
    logLevel: 'error',
    build: {
      outDir,
      emptyOutDir: false,
      target: 'es2023',
      rollupOptions: { input: ENTRIES, output: { format: 'es', entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' } },
    },
  });

// Cross-origin isolation gives the page a higher-resolution clock.
function serve(folder: string): Promise<Server> {
  const headers = { 'cross-origin-opener-policy': 'same-origin', 'cross-origin-embedder-policy': 'require-corp' };
  const server = createServer((request, response) => {
    const name = basename(new URL(request.url ?? '/', 'http://localhost').pathname);
    if (!name.endsWith('.js'))
      return void response
        .writeHead(200, { ...headers, 'content-type': 'text/html' })
        .end('<title>bench</title><script type="module" src="bench-page.js"></script>');
    readFile(join(folder, name)).then(
      (body) => response.writeHead(200, { ...headers, 'content-type': 'text/javascript' }).end(body),
      () => response.writeHead(404).end(),
    );
  });
  return new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(server)));
}

async function drive(executablePath: string, url: string, measure: BenchParams & { readonly long: number }): Promise<BrowserBenchResult> {
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] });
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(0);
    await page.goto(url);
    await page.waitForFunction(() => 'bench' in globalThis);
    const params = { rounds: Math.min(measure.rounds + 1, 8), seeks: SEEKS, config: BENCH_CONFIG };
    const [standalone, inMemory, inStore]: [BenchMetric[][], EngineBenchResult[], EngineBenchResult[]] = [[], [], []];
    // Interleave the variants, so that a temporary slowdown does not skew a ratio.
    for (let turn = 0; turn < Math.ceil(measure.rounds / 2); turn++) {
      standalone.push(await page.evaluate((m) => bench.sections(m), { events: measure.events, rounds: measure.rounds }));
      inMemory.push(await page.evaluate((a) => bench.engine('unstored.js', a.rounds, a.seeks, a.config), params));
      inStore.push(await page.evaluate((a) => bench.engine('stored.js', a.rounds, a.seeks, a.config), params));
    }
    const [figures, unstored, stored] = [least(standalone, standaloneNanos)!, least(inMemory, nanosOf)!, least(inStore, nanosOf)!];
    const bare = figures[0]!.value;
    const long = await page.evaluate((a) => bench.reopen('stored.js', a.events, a.config), { events: measure.long, config: BENCH_CONFIG });
    const name = `Chromium ${browser.version()}`;
    return {
      name,
      figures: [
        ...figures,
        ...engineMetrics(unstored, bare),
        ...engineMetrics(stored, bare),
        ...overheadMetrics(stored, unstored, figures),
        ...reopenMetrics(long),
      ],
    };
  } finally {
    await browser.close();
  }
}

const standaloneNanos = (figures: readonly BenchMetric[]): number => figures.find((f) => f.name === 'world, checks and history')!.value;
const nanosOf = (run: EngineBenchResult): number => Math.min(...run.rounds.map((r) => (r.millis * 1e6) / r.events));

/** The overhead of hosting the engine in its worker, and of storage. */
function overheadMetrics(stored: EngineBenchResult, unstored: EngineBenchResult, figures: readonly BenchMetric[]): BenchMetric[] {
  const baseline = standaloneNanos(figures);
  const [hostingRatio, storageRatio] = [baseline / nanosOf(unstored), nanosOf(unstored) / nanosOf(stored)];
  return [
    { name: 'speed in memory : speed of the engine alone', value: hostingRatio, unit: '', aim: 'at least 0.6', holds: hostingRatio >= 0.6 },
    { name: 'speed with IndexedDB : speed in memory', value: storageRatio, unit: '', aim: 'at least 0.8', holds: storageRatio >= 0.8 },
  ];
}

function reopenMetrics({ events, millis, seekMillis, same }: ReopenBenchResult): BenchMetric[] {
  const name = `a run of ${(events / 1e6).toFixed(1)} million events`;
  const opened = metricWithUpperLimit(1000, `${name} opened again${same ? '' : ', and found another'}`, millis, 'ms');
  return [same ? opened : { ...opened, holds: false }, { name: `${name}: the first seek, to its middle`, value: seekMillis, unit: 'ms' }];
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
