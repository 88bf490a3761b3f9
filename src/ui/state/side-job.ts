// A worker beside the engine while it is at work: begun with one message, watched, and ended when it is done, fails, or no longer answers. One that
// another has taken the place of is not heard any more.
import type { SideWorker } from './side-workers.ts';

/** One look at the watch. Counted in looks: a page that slept has looked at nothing. */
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

  /** `failed`: it has ended, and this is why, without a full stop. `patience`: after so many seconds without a word it is taken for dead. */
  constructor(hear: (message: From) => void, failed: (why: string) => void, patience = Infinity) {
    this.hear = hear;
    this.failed = failed;
    this.patience = patience;
  }

  get isRunning(): boolean {
    return this.running !== null;
  }

  /** One that is under way ends. */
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
