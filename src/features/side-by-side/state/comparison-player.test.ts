import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { ComparisonFrame } from '../../../core/compare/comparison.ts';
import type { JobReply, JobRequest } from '../../../runtime/jobs/job.ts';
import { setJobWorkerFactory, type JobWorkerPort } from '../../../runtime/jobs/run-job.ts';
import { goToStop, loadComparison, stopComparison, useComparisonLoad } from './comparison-player.ts';
import type { ComparisonRequest } from './open-comparison.ts';
import { useShownComparison } from './shown-comparison.ts';

const [FIRST_STOP, LAST_STOP] = [-2, 5];
const REQUEST = { title: 'Two branches', runs: [{ name: 'Original' }, { name: 'n1 crashes' }] } as unknown as ComparisonRequest;

/** A worker that replies only when the test tells it to. */
class HeldWorker implements JobWorkerPort {
  readonly requests: Extract<JobRequest, { type: 'run' }>[] = [];
  isTerminated = false;
  onmessage: JobWorkerPort['onmessage'] = null;
  onerror: JobWorkerPort['onerror'] = null;

  postMessage(request: JobRequest): void {
    if (request.type === 'run') this.requests.push(request);
  }

  terminate(): void {
    this.isTerminated = true;
  }

  async send(data: JobReply): Promise<void> {
    this.onmessage!({ data } as MessageEvent<JobReply>);
    await vi.advanceTimersByTimeAsync(0);
  }

  /** Answers the latest request. */
  reply(): Promise<void> {
    const { id, input } = this.requests.at(-1)!;
    const stop = typeof input === 'number' ? Math.max(FIRST_STOP, input) : 0;
    const result: Partial<ComparisonFrame> = { stop, lastStop: LAST_STOP, isFirst: stop === FIRST_STOP };
    return this.send({ type: 'result', id, result });
  }
}

let worker: HeldWorker;
const shownStop = (): number | undefined => useShownComparison.getState().shown?.frame.stop;
const requestedStops = (): unknown[] => worker.requests.slice(1).map(({ input }) => input);

function press(target: 'next' | 'previous', times: number): void {
  for (let n = 0; n < times; n++) void goToStop(target);
}

beforeEach(() => {
  vi.useFakeTimers();
  setJobWorkerFactory(() => (worker = new HeldWorker()));
  void loadComparison(REQUEST);
});

afterEach(() => {
  stopComparison();
  vi.useRealTimers();
});

it('counts every quick press, but requests only the latest target', async () => {
  await worker.reply();
  press('next', 4);
  await worker.reply();
  await worker.reply();
  expect([requestedStops(), shownStop()]).toEqual([[1, 4], 4]);
});

it('forgets the presses beyond either end', async () => {
  await worker.reply();
  press('next', 20);
  press('previous', 1);
  await worker.reply();
  await worker.reply();
  expect(shownStop()).toBe(LAST_STOP - 1);
  press('previous', 20);
  await worker.reply();
  await worker.reply();
  press('previous', 3);
  press('next', 1);
  await worker.reply();
  expect([requestedStops(), shownStop()]).toEqual([[1, 4, 3, -16, -1], FIRST_STOP + 1]);
});

it('reports progress, and ignores a press until the first stop is shown', async () => {
  await worker.send({ type: 'progress', id: worker.requests[0]!.id, progress: 0.5 });
  expect(useComparisonLoad.getState().progress).toBe(0.5);
  press('next', 1);
  await worker.reply();
  expect([requestedStops(), shownStop()]).toEqual([[], 0]);
});

it('shows an error in place of the comparison, and can try again', async () => {
  await worker.reply();
  press('next', 1);
  await worker.send({ type: 'error', id: worker.requests[1]!.id, message: 'Out of memory' });
  expect([useComparisonLoad.getState().error, shownStop(), worker.isTerminated]).toEqual(['Out of memory.', undefined, true]);
  void loadComparison(REQUEST);
  await worker.reply();
  expect([useComparisonLoad.getState().error, shownStop()]).toEqual([null, 0]);
});

it('terminates the worker of a canceled comparison, and discards a reply that has just arrived', async () => {
  const replied = worker.reply();
  stopComparison();
  await replied;
  expect([useComparisonLoad.getState().error, shownStop(), worker.isTerminated]).toEqual([null, undefined, true]);
});
