// Drives an engine's generator-based tasks and reports their progress.
import type { ChunkedTask } from '../runtime/engines/engine.ts';
import { writeOutput } from './output.ts';
import type { ProgressReporter } from './progress-reporter.ts';

/** Runs a generator-based task that produces no output text, reports its progress and returns its result. */
export async function runEngineTask<T>(work: ChunkedTask<T>, reporter: ProgressReporter): Promise<T> {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    reporter.report(next.value.done, next.value.total);
    if (reporter.shouldYield()) await reporter.yieldToEventLoop();
  }
}

/** Streams a task's text to a file or stdout. Returns the task's result, or null if the reader closed the pipe. */
export async function streamEngineTask<T>(out: string | null, work: ChunkedTask<T>, reporter: ProgressReporter): Promise<T | null> {
  let result: T | null = null;
  function* texts(): Generator<string> {
    let next = work.next();
    for (; next.done !== true; next = work.next()) {
      reporter.report(next.value.done, next.value.total);
      yield next.value.text;
    }
    result = next.value;
  }
  await writeOutput(out, texts(), reporter);
  return result;
}
