// The worker side of the job runner. Runs the requested jobs one at a time, in order.
import { errorMessageOf, setCurrentNotation } from '../../base/index.ts';
import { SerialQueue, type Clock } from '../host/serial-queue.ts';
import { sleep } from '../host/sleep.ts';
import { JOB_LOAD_ERROR, type JobContext, type JobLoaders, type JobReply, type JobRequest } from './job.ts';

const PROGRESS_INTERVAL_MS = 120;
const HEARTBEAT_INTERVAL_MS = 5000;

export function makeJobContext<Progress>(clock: Clock, emit: (progress: Progress) => void, stopSignal: AbortSignal): JobContext<Progress> {
  const queue = new SerialQueue(clock);
  const slice = queue.slice();
  const startedAt = clock.now();
  let reportedAt = Number.NEGATIVE_INFINITY;
  return {
    report(makeProgress) {
      const now = clock.now();
      if (now - reportedAt < PROGRESS_INTERVAL_MS) return;
      reportedAt = now;
      emit(makeProgress());
    },
    emit,
    yieldIfDue: () => (slice.over() ? slice.pause() : Promise.resolve()),
    drive: (work, onStep) => queue.drive(work, onStep),
    isStopRequested: () => stopSignal.aborted,
    elapsedMs: () => clock.now() - startedAt,
  };
}

/** Returns the handler for the page's messages. */
export function makeJobServer(loaders: JobLoaders, post: (reply: JobReply) => void, clock: Clock): (request: JobRequest) => void {
  const queue = new SerialQueue(clock);
  const stopControllers = new Map<number, AbortController>();

  async function run({ id, name, input, notation = {} }: Extract<JobRequest, { type: 'run' }>, stopSignal: AbortSignal): Promise<void> {
    const heartbeat = setInterval(() => post({ type: 'heartbeat' }), HEARTBEAT_INTERVAL_MS);
    try {
      const load = loaders[name];
      if (load === undefined) throw new Error(`The job “${name}” is not available in this page.`);
      // A job's input can name any engine and protocol, at any depth, so every job gets all of them.
      const [job] = await Promise.all([load(), import('../../protocols/register/all.ts')]).catch((cause: unknown) =>
        Promise.reject(new Error(JOB_LOAD_ERROR, { cause })),
      );
      const context = makeJobContext(clock, (progress) => post({ type: 'progress', id, progress }), stopSignal);
      setCurrentNotation(notation);
      // The signature of `JobWorker.run` ties the input to the job's name.
      post({ type: 'result', id, result: await job(input as never, context) });
    } catch (error) {
      post({ type: 'error', id, message: errorMessageOf(error) });
    } finally {
      clearInterval(heartbeat);
      stopControllers.delete(id);
    }
  }

  return (request) => {
    if (request.type === 'stop') return stopControllers.get(request.id)?.abort();
    const controller = new AbortController();
    stopControllers.set(request.id, controller);
    void queue.run(() => run(request, controller.signal));
  };
}

export function serveJobs(loaders: JobLoaders): void {
  const receive = makeJobServer(loaders, (reply) => self.postMessage(reply), { now: () => performance.now(), sleep });
  self.onmessage = (event: MessageEvent<JobRequest>) => receive(event.data);
}
