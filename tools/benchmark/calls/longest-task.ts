// Finds the longest task of the page's main thread in a trace of Chromium.
import { max, sort } from 'd3-array';

/** An event of a Chromium performance trace, with only the fields that this file uses. */
export interface TraceEvent {
  readonly name: string;
  /** The IDs of the process and the thread. */
  readonly pid: number;
  readonly tid: number;
  /** The start in microseconds. */
  readonly ts: number;
  /** The event's CPU time in microseconds. Unlike wall time, it excludes waiting for a core. */
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/** Chromium traces the promise callbacks that follow a task as a separate event. They block the thread too, so they count toward the task. */
const MICROTASKS = 'BlinkScheduler_PerformMicrotaskCheckpoint';

const threadOf = ({ pid, tid }: TraceEvent): string => `${pid} ${tid}`;

export function findLongestTaskMillis(events: readonly TraceEvent[]): number {
  const mainThreads = events.filter(({ name, args }) => name === 'thread_name' && args?.name === 'CrRendererMain').map(threadOf);
  const micros = max(mainThreads.flatMap((thread) => listTaskMicros(events.filter((event) => threadOf(event) === thread))));
  if (micros === undefined) throw new Error('The trace has no task of the main thread.');
  return micros / 1000;
}

function listTaskMicros(eventsOfThread: readonly TraceEvent[]): number[] {
  const tasks: number[] = [];
  for (const { name, tdur = 0 } of sort(eventsOfThread, ({ ts }) => ts))
    if (name.endsWith('RunTask')) tasks.push(tdur);
    else if (name === MICROTASKS) tasks.push((tasks.pop() ?? 0) + tdur);
  return tasks;
}
