// Test support for jobs and for the stores that start them.
import type { JobContext, JobInput, JobLoaders, JobName, JobProgress, JobReply, JobRequest, JobResult } from './job.ts';
import { setJobWorkerFactory, type JobWorkerPort } from './run-job.ts';
import { makeJobContext, makeJobServer } from './serve-jobs.ts';

const nextTask = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Returns a context for calling a job directly, and the progress that the job sends. The fake clock advances 50 ms on each read. */
export function makeTestJobContext<Progress>(shouldStop: (progress: Progress) => boolean = () => false): {
  readonly context: JobContext<Progress>;
  readonly progress: readonly Progress[];
} {
  const progress: Progress[] = [];
  const stop = new AbortController();
  let time = 0;
  const emit = (update: Progress): void => {
    progress.push(update);
    if (shouldStop(update)) stop.abort();
  };
  return { context: makeJobContext({ now: () => (time += 50), sleep: nextTask }, emit, stop.signal), progress };
}

/** Makes `runJob` execute these jobs in the test's own thread. */
export function serveJobsInProcess(loaders: JobLoaders): void {
  setJobWorkerFactory(() => {
    const post = (data: JobReply): void => port.onmessage?.(new MessageEvent('message', { data }));
    const receive = makeJobServer(loaders, post, { now: () => performance.now(), sleep: nextTask });
    const port: JobWorkerPort = { onmessage: null, onerror: null, postMessage: receive, terminate: () => undefined };
    return port;
  });
}

/** A worker whose replies to its first job are scripted by the test. */
export class FakeJobWorker<Name extends JobName> implements JobWorkerPort {
  onmessage: JobWorkerPort['onmessage'] = null;
  onerror: JobWorkerPort['onerror'] = null;
  input: JobInput<Name> | null = null;
  stopRequested = false;
  terminated = false;

  /** Installs a fake worker for subsequent background jobs and returns it. */
  static install<Name extends JobName>(): FakeJobWorker<Name> {
    const worker = new FakeJobWorker<Name>();
    setJobWorkerFactory(() => worker);
    return worker;
  }

  postMessage(request: JobRequest): void {
    if (request.type === 'stop') this.stopRequested = true;
    else this.input = request.input as JobInput<Name>;
  }

  terminate(): void {
    this.terminated = true;
  }

  progress(progress: JobProgress<Name>): void {
    this.reply({ type: 'progress', id: 1, progress });
  }

  /** Resolves after the page has handled the result. */
  finish(result: JobResult<Name>): Promise<void> {
    this.reply({ type: 'result', id: 1, result });
    return nextTask();
  }

  /** Resolves after the page has handled the error. */
  fail(message: string): Promise<void> {
    this.reply({ type: 'error', id: 1, message });
    return nextTask();
  }

  reply(data: JobReply): void {
    this.onmessage?.(new MessageEvent('message', { data }));
  }
}
