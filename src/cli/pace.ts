// Progress reporting and cancellation for long CLI tasks. A task prints progress to stderr and yields periodically so that signals are
// handled. Outside a task, signals keep their default behavior.
import { setImmediate } from 'node:timers/promises';
import type { Micros } from '../base/units.ts';

/** Thrown inside a task after SIGINT or SIGTERM. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
  readonly signal: 'SIGINT' | 'SIGTERM';

  constructor(signal: 'SIGINT' | 'SIGTERM') {
    super('Interrupted.');
    this.signal = signal;
  }
}

const seconds = (micros: Micros): string => `${(micros / 1_000_000).toFixed(1)} s`;

const REST_EVERY = 50;
const SHOW_EVERY = 200; // Used when stderr is a terminal.
const LINE_EVERY = 50_000; // Used when stderr is not a terminal.

/** Reports progress and handles signals for one task. Create it with `withProgress`. */
export class Pace {
  private interrupted: Interrupted | null = null;
  private restedAt = performance.now();
  private shownAt = performance.now();
  private shown = 0;
  private width = 0;
  private readonly what: string;
  private readonly asked: boolean;
  private readonly onSignal = (signal: NodeJS.Signals): void => {
    this.interrupted = new Interrupted(signal === 'SIGTERM' ? signal : 'SIGINT');
  };

  /** `forceProgress` prints progress even if stderr is not a terminal. Turn `handleSignals` off if the task may block without yielding. */
  constructor(what: string, asked: boolean, listens: boolean) {
    this.what = what;
    this.asked = asked;
    if (listens) process.on('SIGINT', this.onSignal).on('SIGTERM', this.onSignal);
  }

  /** Reports the number of events done out of `total`. If the total is unknown, shows the virtual time instead. */
  at(done: number, of: number | null, at: Micros | null = null, until: Micros | null = null): void {
    if (!process.stderr.isTTY) {
      if (!this.asked || done - this.shown < LINE_EVERY) return;
      this.shown = done;
      process.stderr.write(`${this.text(done, of, at, until)}\n`);
    } else if (performance.now() - this.shownAt > SHOW_EVERY) {
      this.shownAt = performance.now();
      const text = this.text(done, of, at, until).slice(0, (process.stderr.columns || 80) - 1);
      process.stderr.write(`\r${text.padEnd(this.width)}`);
      this.width = text.length;
    }
  }

  due(): boolean {
    return performance.now() - this.restedAt > REST_EVERY;
  }

  /** Yields to the event loop so that signal handlers run. Throws `InterruptedError` if a signal arrived. */
  async rest(): Promise<void> {
    await setImmediate();
    if (this.interrupted !== null) throw this.interrupted;
    this.restedAt = performance.now();
  }

  end(): void {
    if (this.width > 0) process.stderr.write(`\r${' '.repeat(this.width)}\r`);
    process.off('SIGINT', this.onSignal).off('SIGTERM', this.onSignal);
  }

  private text(done: number, of: number | null, at: Micros | null, until: Micros | null): string {
    const events = done.toLocaleString('en');
    if (of !== null && of !== Infinity) return `${this.what}: ${events} of ${of.toLocaleString('en')} events`;
    const time = at === null ? '' : `, ${seconds(at)}${until === null ? '' : ` of ${seconds(until)}`}`;
    return `${this.what}: ${events} events${time}`;
  }
}

/** Runs `work` with a new reporter and cleans up afterward. */
export async function paced<T>(what: string, asked: boolean, work: (pace: Pace) => Promise<T>, listens = true): Promise<T> {
  const pace = new Pace(what, asked, listens);
  try {
    return await work(pace);
  } finally {
    pace.end();
  }
}
