import { expect, it } from 'vitest';
import { findLongestTaskMillis } from './longest-task.ts';

const [MAIN, WORKER] = [1, 2];
const nameThread = (tid: number, name: string) => ({ name: 'thread_name', pid: 1, tid, ts: 0, args: { name } });
const task = (tid: number, ts: number, tdur: number) => ({ name: 'ThreadControllerImpl::RunTask', pid: 1, tid, ts, tdur });
const microtasks = (tid: number, ts: number, tdur: number) => ({
  name: 'BlinkScheduler_PerformMicrotaskCheckpoint',
  pid: 1,
  tid,
  ts,
  tdur,
});

it('counts promise callbacks toward the task before them, and ignores other threads', () => {
  const events = [
    nameThread(MAIN, 'CrRendererMain'),
    nameThread(WORKER, 'DedicatedWorker thread'),
    microtasks(MAIN, 60_000, 160_000),
    task(MAIN, 0, 50_000),
    task(WORKER, 55_000, 900_000),
    task(MAIN, 300_000, 100_000),
  ];
  expect(findLongestTaskMillis(events)).toBe(210);
});

it('refuses a trace without the main thread', () => {
  expect(() => findLongestTaskMillis([task(WORKER, 0, 1)])).toThrow('no task of the main thread');
});
