// Benchmark page: starts the workers and talks to them as the app does. Driven by tools/bench-browser.ts.
import type { Config } from '../src/core/sim/config.ts';
import type { Figure, Measure } from './bench-sections.ts';

/** Engine worker timings: the events and milliseconds of each round, and the duration of each seek. */
export interface EngineRun {
  readonly kind: string;
  readonly rounds: readonly { readonly events: number; readonly millis: number }[];
  readonly seeks: readonly number[];
  readonly tip: number;
}

/** Timings for reopening a long stored run. */
export interface Reopened {
  readonly events: number;
  /** Time until the engine reports that the run is open. */
  readonly millis: number;
  /** Duration of the first seek, to the middle of the run. */
  readonly seekMillis: number;
  readonly same: boolean;
}

export interface BenchPage {
  readonly reopen: (script: string, events: number, config: Config) => Promise<Reopened>;
  readonly sections: (measure: Measure) => Promise<Figure[]>;
  readonly engine: (script: string, rounds: number, seeks: number, config: Config) => Promise<EngineRun>;
}

const sections = (measure: Measure): Promise<Figure[]> =>
  new Promise((resolve, reject) => {
    const worker = new Worker('bench-worker.js', { type: 'module' });
    worker.onmessage = ({ data }) => resolve(data as Figure[]);
    worker.onerror = (e) => reject(new Error(e.message));
    worker.postMessage(measure);
  });

type Ask = (type: string, body?: object) => Promise<unknown>;
interface Seen {
  run: { readonly token: string; readonly storage: { readonly kind: string } } | null;
}

function talkTo(worker: Worker, seen: Seen): Ask {
  const waiting = new Map<number, readonly [(value: unknown) => void, (why: Error) => void]>();
  let last = 0;
  const ask: Ask = (type, body = {}) =>
    new Promise((resolve, reject) => {
      waiting.set(++last, [resolve, reject]);
      worker.postMessage({ ...body, type, id: last });
    });
  worker.onmessage = ({ data }) => {
    if (data.type === 'reply' && data.ok) waiting.get(data.id)![0](data.value);
    else if (data.type === 'reply') waiting.get(data.id)![1](new Error(data.error));
    else if (data.type === 'frame') requestAnimationFrame(() => void ask('painted'));
    else if (data.type === 'run') seen.run = data.run;
  };
  return ask;
}

// Runs at full speed by waiting for a condition that never holds. Each request ends after 100,000 events, and is answered once they are
// durable.
async function engine(script: string, rounds: number, seeks: number, config: Config): Promise<EngineRun> {
  const worker = new Worker(script, { type: 'module' });
  const seen: Seen = { run: null };
  const ask = talkTo(worker, seen);
  await ask('start', { fallback: { title: 'bench', scenario: 'title Bench\nabout Bench.\n\ncluster 3\n' }, powerFailure: false });
  await ask('open-config', { title: 'bench', config });
  await ask('pause');
  const took: { events: number; millis: number }[] = [];
  let { event } = (await ask('digest')) as { event: number };
  for (let round = 0; round < rounds; round++) {
    const began = performance.now();
    const reached = (await ask('run-until', { condition: 'violation', speed: null })) as { event: number };
    took.push({ events: reached.event - event, millis: performance.now() - began });
    event = reached.event;
  }
  const sought: number[] = [];
  for (let i = 0; i < seeks; i++) {
    const began = performance.now();
    await ask('seek', { event: Math.floor(((i * 0.618_034) % 1) * event) });
    sought.push(performance.now() - began);
  }
  worker.terminate();
  return { kind: seen.run?.storage.kind ?? 'unknown', rounds: took, seeks: sought, tip: event };
}

async function reopen(script: string, events: number, config: Config): Promise<Reopened> {
  const start = { fallback: { title: 'bench', scenario: 'title Bench\nabout Bench.\n\ncluster 3\n' }, powerFailure: false, home: '/long/' };
  const first = new Worker(script, { type: 'module' });
  const seen: Seen = { run: null };
  const ask = talkTo(first, seen);
  await ask('start', start);
  await ask('open-config', { title: 'A long run', config });
  let event = 0;
  while (event < events) ({ event } = (await ask('run-until', { condition: 'violation', speed: null })) as { event: number });
  const before = JSON.stringify(await ask('digest'));
  first.terminate();
  const began = performance.now();
  const second = new Worker(script, { type: 'module' });
  const again = talkTo(second, { run: null });
  // Report the old tab as closed, as a real tab would, so that the engine does not probe it.
  await again('start', { ...start, left: [seen.run!.token] });
  const millis = performance.now() - began;
  const same = JSON.stringify(await again('digest')) === before;
  const sought = performance.now();
  await again('seek', { event: Math.floor(event / 2) });
  const seekMillis = performance.now() - sought;
  second.terminate();
  return { events: event, millis, seekMillis, same };
}

(globalThis as unknown as { bench: BenchPage }).bench = { sections, engine, reopen };
