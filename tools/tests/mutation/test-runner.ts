// Runs test suites with one mutant at a time. A Vite plugin substitutes the mutant in memory, so no source file is ever written. All runs
// share one Vitest instance and its transform cache.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Worker } from 'node:worker_threads';
import { normalizePath } from 'vite';
import { createVitest, type TestModule } from 'vitest/node';
import { SETUP_FILES } from '../setup-files.ts';
import { applyMutant, formatMutant, type Mutant } from './mutants.ts';

export interface TestSuite {
  readonly name: string;
  /** Parts of the paths of the test files. */
  readonly paths: readonly string[];
  /** Selects tests by their full name. */
  readonly titles?: RegExp;
}

export interface MutantTestRunner {
  /** Returns the first failure, or null if the suite passes. Throws if the suite fails without the mutant, or if Vitest itself fails. */
  findFailure(suite: TestSuite, mutant: Mutant): Promise<string | null>;
  close(): Promise<void>;
}

/** A run counts as endless after this multiple of the suite's CPU time without a mutant. Wall time would depend on the machine's load. */
const MAX_SLOWDOWN = 4;
/** An endless loop that allocates must be stopped before it exhausts the heap. */
const MAX_MEMORY_GROWTH_BYTES = 1e9;
const WATCHDOG_INTERVAL_MS = 100;

const cpuMicros = (): number => process.cpuUsage().user + process.cpuUsage().system;
const moduleIdOf = (mutant: Mutant): string => normalizePath(resolve(mutant.file));

export async function startMutantTestRunner(): Promise<MutantTestRunner> {
  let active: Mutant | null = null;
  let worker: Worker | null = null;
  let finished: readonly TestModule[] = [];
  const baselineMicros = new Map<TestSuite, number>();
  const load = (id: string): string | null => (active && id === moduleIdOf(active) ? applyMutant(readFileSync(id, 'utf8'), active) : null);
  const vitest = await createVitest(
    {
      config: false,
      watch: false,
      cache: false,
      // This cache identifies a module by its file, so it would return the original in place of the mutant.
      fsModuleCache: false,
      pool: 'threads',
      maxWorkers: 1,
      isolate: false,
      bail: 1,
      include: ['src/**/*.test.ts'],
      setupFiles: SETUP_FILES,
      env: { REWRITE: '' },
      update: 'none',
      testTimeout: 0,
      tags: [{ name: 'slow' }, { name: 'soak' }],
      tagsFilter: ['!soak'],
      reporters: [{ onTestRunEnd: (modules) => void (finished = modules) }],
    },
    { plugins: [{ name: 'mutant', enforce: 'pre', load }] },
  );
  await vitest.standalone();
  process.on('worker', (started) => (worker = started));

  async function runSuite(suite: TestSuite, limitMicros: number): Promise<string | null> {
    const files = await vitest.globTestSpecifications([...suite.paths]);
    const specifications = files.map((file) =>
      file.project.createSpecification(file.moduleId, suite.titles && { testNamePattern: suite.titles }),
    );
    const deadline = cpuMicros() + limitMicros;
    const maxMemory = process.memoryUsage.rss() + MAX_MEMORY_GROWTH_BYTES;
    let isEndless = false;
    const watchdog = setInterval(() => {
      isEndless ||= cpuMicros() > deadline || process.memoryUsage.rss() > maxMemory;
      if (isEndless) void worker?.terminate();
    }, WATCHDOG_INTERVAL_MS);
    const { unhandledErrors } = await vitest.runTestSpecifications(specifications).finally(() => clearInterval(watchdog));
    if (isEndless) return 'endless loop';
    const testsThat = (state: 'passed' | 'failed') => finished.flatMap((module) => [...module.children.allTests(state)]);
    const failure = testsThat('failed')[0]?.fullName;
    if (failure !== undefined) return failure;
    const errors = [...unhandledErrors, ...finished.flatMap((module) => module.errors())];
    if (errors.length > 0 || testsThat('passed').length === 0) throw new Error(`Could not run the ${suite.name}.`, { cause: errors });
    return null;
  }

  async function findFailure(suite: TestSuite, mutant: Mutant): Promise<string | null> {
    if (!baselineMicros.has(suite)) {
      const start = cpuMicros();
      const failure = await runSuite(suite, Infinity);
      if (failure !== null) throw new Error(`The ${suite.name} fail without a mutant: ${failure}`);
      baselineMicros.set(suite, cpuMicros() - start);
    }
    const id = moduleIdOf(mutant);
    try {
      active = mutant;
      vitest.invalidateFile(id);
      await vitest.vite.environments.ssr.transformRequest(id); // A mutant that does not compile throws here instead of counting as killed.
      return await runSuite(suite, MAX_SLOWDOWN * baselineMicros.get(suite)!);
    } catch (cause) {
      throw new Error(`Could not test ${formatMutant(mutant)}`, { cause });
    } finally {
      active = null;
      vitest.invalidateFile(id);
    }
  }

  return { findFailure, close: () => vitest.close() };
}
