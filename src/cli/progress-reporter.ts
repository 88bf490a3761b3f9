// Shows how much of a long task is done.
import { formatInteger, type Micros } from '../base/index.ts';
import type { ChunkedTask } from '../runtime/traces/trace-operations.ts';
import { clearStatus, showStatus } from './status-line.ts';

const formatSeconds = (micros: Micros): string => `${(micros / 1_000_000).toFixed(1)} s`;

const REDRAW_INTERVAL_MS = 200; // Progress redraw interval when stderr is a terminal.
const UNITS_PER_LINE = 50_000; // Progress line interval when stderr is not a terminal.

interface ProgressOptions {
  readonly unit?: 'events' | 'states' | 'lines' | 'variants' | 'submissions' | 'slides';
}

/** Reports progress for one task. Create it with `withProgress`. */
export class ProgressReporter {
  private shownAt = performance.now();
  private shown = 0;
  private readonly label: string;
  private readonly unit: string;
  private readonly forceProgress: boolean;

  /** `forceProgress` prints progress even if stderr is not a terminal. */
  constructor(label: string, forceProgress: boolean, { unit = 'events' }: ProgressOptions) {
    this.unit = unit;
    this.label = label;
    this.forceProgress = forceProgress;
  }

  /** Reports how many units are done. If `total` is unknown, shows the virtual time instead. */
  report(done: number, total: number | null, at: Micros | null = null, until: Micros | null = null): void {
    if (!process.stderr.isTTY) {
      if (!this.forceProgress || done - this.shown < (this.unit === 'variants' || this.unit === 'submissions' ? 1 : UNITS_PER_LINE)) return;
      this.shown = done;
      showStatus(this.text(done, total, at, until));
    } else if (performance.now() - this.shownAt > REDRAW_INTERVAL_MS) {
      this.shownAt = performance.now();
      showStatus(this.text(done, total, at, until));
    }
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
  work: (reporter: ProgressReporter) => Promise<T> | T,
  options: ProgressOptions = {},
): Promise<T> {
  const reporter = new ProgressReporter(label, forceProgress, options);
  try {
    return await work(reporter);
  } finally {
    clearStatus();
  }
}

/** Runs a generator to its end and returns its result. */
export function runTask<Step, T>(work: Iterator<Step, T>, onStep: (step: Step) => void): T {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    onStep(next.value);
  }
}

/** Runs an engine's task that produces no output text, and reports its progress. */
export const runEngineTask = <T>(work: ChunkedTask<T>, reporter: ProgressReporter): T =>
  runTask(work, ({ done, total }) => reporter.report(done, total));
