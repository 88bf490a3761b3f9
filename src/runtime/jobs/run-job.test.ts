// Tests the page side and the worker side of the job runner together, with test jobs in place of the registered jobs.
import { afterEach, describe, expect, expectTypeOf, it, vi } from 'vitest';
import { JOB_LOAD_ERROR, type Job, type JobContext, type JobInput, type JobProgress, type JobResult } from './job.ts';
import { LatestJobController } from './job-slot.ts';
import { JobWorker, runJob, setJobWorkerFactory } from './run-job.ts';
import { FakeJobWorker, makeTestJobContext, serveJobsInProcess } from './testing.ts';

type TestJob = Job<number, number, number>;

declare module './job.ts' {
  interface JobRegistry {
    test: () => Promise<TestJob>;
  }
}

const serve = (job: TestJob): void => serveJobsInProcess({ test: () => Promise.resolve(job) });
const installFakeWorker = (): FakeJobWorker<'test'> => FakeJobWorker.install();
const errorEvent = (message: string): ErrorEvent => ({ message, preventDefault: () => undefined }) as ErrorEvent;

async function countUntilStopped(_: number, context: JobContext<number>): Promise<number> {
  let count = 0;
  while (!context.isStopRequested()) {
    context.emit(++count);
    await context.yieldIfDue();
  }
  return count;
}

afterEach(() => vi.useRealTimers());

describe('a job', () => {
  it('has the types of its function', () => {
    expectTypeOf<[JobInput<'test'>, JobProgress<'test'>, JobResult<'test'>]>().toEqualTypeOf<[number, number, number]>();
  });

  it('receives its input and delivers progress before the result', async () => {
    serve((input, context) => {
      for (const n of [1, 2, 3]) context.emit(n);
      return input * 2;
    });
    const progress: number[] = [];
    expect(await runJob('test', 21, { onProgress: (n) => progress.push(n) })).toBe(42);
    expect(progress).toEqual([1, 2, 3]);
  });

  it('has its reports throttled without computing the dropped reports', () => {
    const { context, progress } = makeTestJobContext<number>();
    const computed: number[] = [];
    for (let n = 0; n < 7; n++) context.report(() => (computed.push(n), n));
    expect([progress, computed]).toEqual([
      [0, 3, 6],
      [0, 3, 6],
    ]);
  });

  it('lets other tasks run while it drives a generator', async () => {
    const events: (number | string)[] = [];
    function* work(): Generator<number, string> {
      yield* [1, 2];
      return 'done';
    }
    setImmediate(() => events.push('other task'));
    events.push(await makeTestJobContext().context.drive(work(), (step) => events.push(step)));
    expect(events).toEqual([1, 'other task', 2, 'done']);
  });

  it('returns a partial result when stopped, even if the request came before it started', async () => {
    serve(countUntilStopped);
    const stop = new AbortController();
    expect(await runJob('test', 0, { stopSignal: stop.signal, onProgress: (n) => n === 3 && stop.abort() })).toBe(3);
    expect(await runJob('test', 0, { stopSignal: stop.signal })).toBe(0);
  });

  it('has its worker terminated after a result or an error', async () => {
    const succeeding = installFakeWorker();
    await Promise.all([runJob('test', 0), succeeding.finish(1)]);
    const failing = installFakeWorker();
    await Promise.allSettled([runJob('test', 0), failing.fail('No.')]);
    expect([succeeding.terminated, failing.terminated]).toEqual([true, true]);
  });

  it('is terminated on abort, and its later messages are ignored', async () => {
    const worker = installFakeWorker();
    const [cancel, onProgress] = [new AbortController(), vi.fn()];
    const running = runJob('test', 0, { signal: cancel.signal, onProgress });
    cancel.abort();
    worker.progress(1);
    await expect(running).rejects.toMatchObject({ name: 'AbortError' });
    expect([worker.terminated, onProgress.mock.calls]).toEqual([true, []]);
  });

  it('is not started if its signal is already aborted', async () => {
    const worker = installFakeWorker();
    await expect(runJob('test', 0, { signal: AbortSignal.abort() })).rejects.toMatchObject({ name: 'AbortError' });
    expect(worker.input).toBeNull();
  });
});

describe('a failure', () => {
  it('has the message of a thrown error, as a sentence', async () => {
    serve(() => Promise.reject(new TypeError('x is undefined')));
    await expect(runJob('test', 0)).rejects.toThrow(new Error('x is undefined.'));
  });

  it('is reported if the job cannot be imported or is not served', async () => {
    serveJobsInProcess({ test: () => Promise.reject(new TypeError('Failed to fetch')) });
    await expect(runJob('test', 0)).rejects.toThrow(JOB_LOAD_ERROR);
    serveJobsInProcess({});
    await expect(runJob('test', 0)).rejects.toThrow('The job “test” is not available in this page.');
  });

  it.each([
    ['out of memory', 'The background task failed: out of memory.'],
    ['', JOB_LOAD_ERROR],
  ])('is reported after the worker error "%s"', async (message, expected) => {
    const worker = installFakeWorker();
    const running = runJob('test', 0);
    worker.onerror?.(errorEvent(message));
    await expect(running).rejects.toThrow(expected);
    expect(worker.terminated).toBe(true);
  });

  it('reaches the page’s load error handler only if the code could not be loaded', async () => {
    const [worker, onLoadError] = [installFakeWorker(), vi.fn()];
    setJobWorkerFactory(() => worker, onLoadError);
    for (const message of ['out of memory', '']) {
      const running = runJob('test', 0);
      worker.onerror?.(errorEvent(message));
      await running.catch(() => undefined);
    }
    expect(onLoadError.mock.calls).toEqual([[new Error(JOB_LOAD_ERROR)]]);
  });

  it('is reported if the worker cannot be created', async () => {
    setJobWorkerFactory(() => {
      throw new Error('Workers are blocked.');
    });
    await expect(runJob('test', 0)).rejects.toThrow('Workers are blocked.');
  });
});

describe('the watchdog', () => {
  it('terminates a worker after 60 seconds without a message', async () => {
    vi.useFakeTimers();
    const worker = installFakeWorker();
    const running = runJob('test', 0);
    vi.advanceTimersByTime(59_000);
    worker.progress(1);
    vi.advanceTimersByTime(59_000);
    expect(worker.terminated).toBe(false);
    vi.advanceTimersByTime(1000);
    await expect(running).rejects.toThrow('The background task stopped responding.');
    expect([worker.terminated, vi.getTimerCount()]).toEqual([true, 0]);
  });

  it('tolerates a job that waits without reporting progress, and an idle worker', async () => {
    vi.useFakeTimers();
    serve((delayMs) => new Promise((resolve) => setTimeout(resolve, delayMs, delayMs)));
    const worker = new JobWorker();
    await vi.advanceTimersByTimeAsync(200_000);
    const running = worker.run('test', 200_000);
    await vi.advanceTimersByTimeAsync(200_000);
    expect(await running).toBe(200_000);
    worker.terminate();
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe('a long-lived worker', () => {
  it('runs jobs in order, survives a failed job, and rejects jobs after termination', async () => {
    let total = 0;
    serve(async (delayMs) => {
      if (delayMs < 0) throw new Error('Negative delay.');
      await new Promise((resolve) => setTimeout(resolve, delayMs));
      return (total += delayMs);
    });
    const worker = new JobWorker();
    const results = await Promise.allSettled([worker.run('test', 10), worker.run('test', -1), worker.run('test', 1)]);
    expect(results).toMatchObject([{ value: 10 }, { reason: { message: 'Negative delay.' } }, { value: 11 }]);
    worker.terminate(new Error('Closed.'));
    await expect(worker.run('test', 1)).rejects.toThrow('Closed.');
  });
});

describe('a slot', () => {
  function makeSlot() {
    const slot = new LatestJobController();
    const outcomes: (number | string)[] = [];
    const start = (): FakeJobWorker<'test'> => {
      const worker = installFakeWorker();
      void slot.run(
        async (signals) => void outcomes.push(await runJob('test', 0, signals)),
        (message) => outcomes.push(message),
      );
      return worker;
    };
    return { slot, outcomes, start };
  }

  it('discards the outcome of a superseded or canceled task', async () => {
    const { slot, outcomes, start } = makeSlot();
    const [first, second] = [start(), start()];
    expect([first.terminated, second.terminated]).toEqual([true, false]);
    await first.finish(1);
    await second.finish(2);
    const third = start();
    slot.cancel();
    await third.fail('Too late.');
    expect(outcomes).toEqual([2]);
  });

  it('stops only the current task, and reports its error', async () => {
    const { slot, outcomes, start } = makeSlot();
    const first = start();
    slot.stop();
    const second = start();
    await second.fail('No.');
    expect([first.stopRequested, second.stopRequested, outcomes]).toEqual([true, false, ['No.']]);
  });
});
