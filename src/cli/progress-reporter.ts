// Progress reporting and cancellation for long CLI tasks. A task prints progress to stderr and yields periodically so that signals are
// handled. Outside a task, signals keep their default behavior.
import { setImmediate } from 'node:timers/promises';
import { formatInteger, type Micros } from '../base/index.ts';
import type { ChunkedTask } from '../runtime/traces/trace-operations.ts';

/** Thrown inside a task after SIGINT or SIGTERM. Its `cause` is the signal. */
export class InterruptedError extends Error {
  override readonly name = 'Interrupted';
}

const formatSeconds = (micros: Micros): string => `${(micros / 1_000_000).toFixed(1)} s`;

const YIELD_INTERVAL_MS = 50;
const REDRAW_INTERVAL_MS = 200; // Progress redraw interval when stderr is a terminal.
const UNITS_PER_LINE = 50_000; // Progress line interval when stderr is not a terminal.

interface ProgressOptions {
  readonly unit?: 'events' | 'states' | 'lines' | 'variants' | 'submissions' | 'slides';
  /** Set to false for a task that may block the event loop, because a signal handler would then be unable to run. */
  readonly handleSignals?: boolean;
}

/** Reports progress and handles signals for one task. Create it with `withProgress`. */
export class ProgressReporter {
  private interrupted: InterruptedError | null = null;
  private yieldedAt = performance.now();
  private shownAt = performance.now();
  private shown = 0;
  private width = 0;
  private readonly label: string;
  private readonly unit: string;
  private readonly forceProgress: boolean;
  private readonly onSignal = (signal: NodeJS.Signals): void => {
    this.interrupted = new InterruptedError('Interrupted.', { cause: signal });
  };

  /** `forceProgress` prints progress even if stderr is not a terminal. */
  constructor(label: string, forceProgress: boolean, { unit = 'events', handleSignals = true }: ProgressOptions) {
    this.unit = unit;
    this.label = label;
    this.forceProgress = forceProgress;
    if (handleSignals) process.on('SIGINT', this.onSignal).on('SIGTERM', this.onSignal);
  }

  /** Reports how many units are done. If `total` is unknown, shows the virtual time instead. */
  report(done: number, total: number | null, at: Micros | null = null, until: Micros | null = null): void {
    if (!process.stderr.isTTY) {
      if (!this.forceProgress || done - this.shown < (this.unit === 'variants' || this.unit === 'submissions' ? 1 : UNITS_PER_LINE)) return;
      this.shown = done;
      process.stderr.write(`${this.text(done, total, at, until)}\n`);
    } else if (performance.now() - this.shownAt > REDRAW_INTERVAL_MS) {
      this.shownAt = performance.now();
      const text = this.text(done, total, at, until).slice(0, (process.stderr.columns || 80) - 1);
      process.stderr.write(`\r${text.padEnd(this.width)}`);
      this.width = text.length;
    }
  }

  shouldYield(): boolean {
    return performance.now() - this.yieldedAt > YIELD_INTERVAL_MS;
  }

  /** Yields to the event loop so that signal handlers run. Throws `InterruptedError` if a signal arrived. */
  async yieldToEventLoop(): Promise<void> {
    await setImmediate();
    if (this.interrupted !== null) throw this.interrupted;
    this.yieldedAt = performance.now();
  }

  end(): void {
    if (this.width > 0) process.stderr.write(`\r${' '.repeat(this.width)}\r`);
    process.off('SIGINT', this.onSignal).off('SIGTERM', this.onSignal);
  }

  private text(done: number, total: number | null, at: Micros | null, until: Micros | null): string {
    const count = formatInteger(done);
    if (total !== null && total !== Infinity) return `${this.label}: ${count} of ${formatInteger(total)} ${this.unit}`;
    const time = at === null ? '' : `, ${formatSeconds(at)}${until === null ? '' : ` of ${formatSeconds(until)}`}`;
    return `${this.label}: ${count} ${this.unit}${time}`;
  }
}

/** Runs `work` with a new reporter and cleans up afterward. */
export async function withProgress<T>(
  label: string,
  forceProgress: boolean,
  work: (reporter: ProgressReporter) => Promise<T>,
  options: ProgressOptions = {},
): Promise<T> {
  const reporter = new ProgressReporter(label, forceProgress, options);
  try {
    return await work(reporter);
  } finally {
    reporter.end();
  }
}

/** Runs a generator to its end and returns its result. The user can interrupt it wherever it yields. */
export async function runTask<Step, T>(work: Iterator<Step, T>, reporter: ProgressReporter, onStep?: (step: Step) => void): Promise<T> {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    onStep?.(next.value);
    if (reporter.shouldYield()) await reporter.yieldToEventLoop();
  }
}

/** Runs an engine's task that produces no output text, and reports its progress. */
export const runEngineTask = <T>(work: ChunkedTask<T>, reporter: ProgressReporter): Promise<T> =>
  runTask(work, reporter, ({ done, total }) => reporter.report(done, total));
