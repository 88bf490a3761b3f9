// Runs a job in its own worker, with a watchdog. The worker is terminated when the job ends, fails or times out. Messages from a replaced
// worker are ignored.
import type { BackgroundWorker } from './worker-factories.ts';

/** Watchdog interval. The timeout counts ticks instead of elapsed time, so that a suspended page does not trigger it. */
const WATCHDOG_INTERVAL_MS = 1000;

interface RunningJob<To, From> {
  readonly worker: BackgroundWorker<To, From>;
  readonly watchdog: ReturnType<typeof setInterval>;
  idleTicks: number;
}

export class BackgroundJob<To, From> {
  private readonly onMessage: (message: From) => void;
  private readonly onFailure: (reason: string) => void;
  private readonly timeoutSeconds: number;
  private running: RunningJob<To, From> | null = null;

  /**
   * `onFailure` receives the reason, without a final period, after the job has ended. The job fails after `timeoutSeconds` without a
   * message.
   */
  constructor(onMessage: (message: From) => void, onFailure: (reason: string) => void, timeoutSeconds = Infinity) {
    this.onMessage = onMessage;
    this.onFailure = onFailure;
    this.timeoutSeconds = timeoutSeconds;
  }

  get isRunning(): boolean {
    return this.running !== null;
  }

  /** Starts a worker and posts `first` to it. Cancels any job in progress. */
  start(makeWorker: () => BackgroundWorker<To, From>, first: To): void {
    this.end();
    try {
      const worker = makeWorker();
      this.running = { worker, watchdog: setInterval(() => this.checkTimeout(), WATCHDOG_INTERVAL_MS), idleTicks: 0 };
      worker.onmessage = ({ data }) => {
        if (this.running?.worker !== worker) return;
        this.running.idleTicks = 0;
        this.onMessage(data);
      };
      worker.onerror = (event) => {
        event.preventDefault();
        if (this.running?.worker === worker) this.fail(event.message || 'its script could not be loaded');
      };
      worker.postMessage(first);
    } catch (error) {
      this.fail(error instanceof Error ? error.message : String(error));
    }
  }

  post(message: To): void {
    this.running?.worker.postMessage(message);
  }

  end(): void {
    const { running } = this;
    this.running = null;
    if (running === null) return;
    clearInterval(running.watchdog);
    running.worker.onmessage = null;
    running.worker.onerror = null;
    running.worker.terminate();
  }

  private checkTimeout(): void {
    if (this.running !== null && ++this.running.idleTicks >= this.timeoutSeconds) this.fail('it no longer answered');
  }

  private fail(reason: string): void {
    this.end();
    this.onFailure(reason.replace(/\.$/, ''));
  }
}
