// Benchmark page: starts the workers and talks to them as the app does. Driven by tools/benchmark/bench-browser.ts.
import type { WorldConfig } from '../../src/core/sim/config/config.ts';
import type { BenchMetric, BenchParams } from './bench-sections.ts';

/** Engine worker timings: the events and milliseconds of each round, and the duration of each seek. */
export interface EngineBenchResult {
  readonly kind: string;
  readonly rounds: readonly { readonly events: number; readonly millis: number }[];
  readonly seeks: readonly number[];
  readonly tip: number;
}

/** Timings for reopening a long stored run. */
export interface ReopenBenchResult {
  readonly events: number;
  /** Time until the engine reports that the run is open. */
  readonly millis: number;
  /** Duration of the first seek, to the middle of the run. */
  readonly seekMillis: number;
}

export interface BenchPage {
  readonly reopen: (script: string, events: number, config: WorldConfig) => Promise<ReopenBenchResult>;
  readonly sections: (measure: BenchParams) => Promise<BenchMetric[]>;
  readonly engine: (script: string, rounds: number, seeks: number, config: WorldConfig) => Promise<EngineBenchResult>;
}

const sections = (measure: BenchParams): Promise<BenchMetric[]> =>
  new Promise((resolve, reject) => {
    const worker = new Worker(new URL('./bench-worker.ts', import.meta.url), { type: 'module' });
    worker.onmessage = ({ data }) => {
      worker.terminate();
      resolve(data as BenchMetric[]);
    };
    worker.onerror = (e) => reject(new Error(e.message));
    worker.postMessage(measure);
  });

type SendRequest = (type: string, body?: object) => Promise<unknown>;
interface WorkerState {
  run: { readonly token: string; readonly storage: { readonly kind: string } } | null;
}

function connectToWorker(worker: Worker, workerState: WorkerState): SendRequest {
  const waiting = new Map<number, readonly [(value: unknown) => void, (error: Error) => void]>();
  let last = 0;
  const request: SendRequest = (type, body = {}) =>
    new Promise((resolve, reject) => {
      waiting.set(++last, [resolve, reject]);
      worker.postMessage({ ...body, type, id: last });
    });
  worker.onmessage = ({ data }) => {
    if (data.type === 'reply' && data.ok) waiting.get(data.id)![0](data.value);
    else if (data.type === 'reply') waiting.get(data.id)![1](new Error(data.error));
    else if (data.type === 'frame') requestAnimationFrame(() => void request('painted'));
    else if (data.type === 'run') workerState.run = data.run;
  };
  worker.onerror = (event) => {
    for (const [, reject] of waiting.values()) reject(new Error(`The engine worker failed: ${event.message}`));
  };
  return request;
}

// Runs at full speed by waiting for a condition that never holds. Each request ends after 100,000 events, and is answered once they are
// durable.
async function engine(script: string, rounds: number, seeks: number, config: WorldConfig): Promise<EngineBenchResult> {
  const worker = new Worker(script, { type: 'module' });
  const workerState: WorkerState = { run: null };
  const request = connectToWorker(worker, workerState);
  await request('start', { fallback: { title: 'bench', scenario: 'title Bench\nabout Bench.\n\ncluster 3\n' } });
  await request('open-config', { title: 'bench', config });
  await request('pause');
  const roundTimings: { events: number; millis: number }[] = [];
  let { event } = (await request('digest')) as { event: number };
  for (let round = 0; round < rounds; round++) {
    const startedAt = performance.now();
    const reached = (await request('run-until', { condition: 'violation', speed: null })) as { event: number };
    roundTimings.push({ events: reached.event - event, millis: performance.now() - startedAt });
    event = reached.event;
  }
  const seekTiming: number[] = [];
  for (let i = 0; i < seeks; i++) {
    const startedAt = performance.now();
    await request('seek', { event: Math.floor(((i * 0.618_034) % 1) * event) });
    seekTiming.push(performance.now() - startedAt);
  }
  worker.terminate();
  return { kind: workerState.run?.storage.kind ?? 'unknown', rounds: roundTimings, seeks: seekTiming, tip: event };
}

async function reopen(script: string, events: number, config: WorldConfig): Promise<ReopenBenchResult> {
  const start = { fallback: { title: 'bench', scenario: 'title Bench\nabout Bench.\n\ncluster 3\n' }, home: '/long/' };
  const first = new Worker(script, { type: 'module' });
  const workerState: WorkerState = { run: null };
  const request = connectToWorker(first, workerState);
  await request('start', start);
  await request('open-config', { title: 'A long run', config });
  let event = 0;
  while (event < events) ({ event } = (await request('run-until', { condition: 'violation', speed: null })) as { event: number });
  const before = JSON.stringify(await request('digest'));
  first.terminate();
  const startedAt = performance.now();
  const second = new Worker(script, { type: 'module' });
  const requestSecond = connectToWorker(second, { run: null });
  // Report the previous tab as closed, as a real tab would, so that the engine does not check whether it is still open.
  await requestSecond('start', { ...start, left: [workerState.run!.token] });
  const millis = performance.now() - startedAt;
  if (JSON.stringify(await requestSecond('digest')) !== before) throw new Error('The reopened run differs from the stored run.');
  const seekTiming = performance.now();
  await requestSecond('seek', { event: Math.floor(event / 2) });
  const seekMillis = performance.now() - seekTiming;
  second.terminate();
  return { events: event, millis, seekMillis };
}

(globalThis as unknown as { bench: BenchPage }).bench = { sections, engine, reopen };
