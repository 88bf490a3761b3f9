// Runs a job in its own worker, with a watchdog. The worker is terminated when the job ends, fails or times out. Messages from a replaced
// worker are ignored.
import type { SideWorker } from './side-workers.ts';

/** Watchdog interval. The timeout counts ticks instead of elapsed time, so that a suspended page does not trigger it. */
const LOOK_MILLIS = 1000;

interface Running<To, From> {
  readonly worker: SideWorker<To, From>;
  readonly watch: ReturnType<typeof setInterval>;
  silentLooks: number;
}

export class SideJob<To, From> {
  private readonly hear: (message: From) => void;
  private readonly failed: (why: string) => void;
  private readonly patience: number;
  private running: Running<To, From> | null = null;

  /**
   * `onFailure` receives the reason, without a final period, after the job has ended. The job fails after `timeoutSeconds` without a
   * message.
   */
  constructor(hear: (message: From) => void, failed: (why: string) => void, patience = Infinity) {
    this.hear = hear;
    this.failed = failed;
    this.patience = patience;
  }

  get isRunning(): boolean {
    return this.running !== null;
  }

  /** Starts a worker and posts `first` to it. Cancels any job in progress. */
  begin(make: () => SideWorker<To, From>, first: To): void {
    this.end();
    try {
      const worker = make();
      this.running = { worker, watch: setInterval(() => this.look(), LOOK_MILLIS), silentLooks: 0 };
      worker.onmessage = ({ data }) => {
        if (this.running?.worker !== worker) return;
        this.running.silentLooks = 0;
        this.hear(data);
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

  say(message: To): void {
    this.running?.worker.postMessage(message);
  }

  end(): void {
    const { running } = this;
    this.running = null;
    if (running === null) return;
    clearInterval(running.watch);
    running.worker.onmessage = null;
    running.worker.onerror = null;
    running.worker.terminate();
  }

  private look(): void {
    if (this.running !== null && ++this.running.silentLooks >= this.patience) this.fail('it no longer answered');
  }

  private fail(why: string): void {
    this.end();
    this.failed(why.replace(/\.$/, ''));
  }
}
