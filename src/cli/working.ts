// Drives an engine's generator-based tasks and reports their progress.
import type { Part, Work } from '../runtime/engines/engine.ts';
import { writeTexts } from './output.ts';
import type { Pace } from './pace.ts';

/** Runs a task that produces no text and returns its result. */
export async function done<T>(work: Work<T>, pace: Pace): Promise<T> {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    saying(next.value, pace);
    if (pace.due()) await pace.rest();
  }
}

/** Streams a task's text to a file or stdout. Returns the task's result, or null if the reader closed the pipe. */
export async function written<T>(out: string | null, work: Work<T>, pace: Pace): Promise<T | null> {
  let result: T | null = null;
  function* texts(): Generator<string> {
    let next = work.next();
    for (; next.done !== true; next = work.next()) {
      saying(next.value, pace);
      yield next.value.text;
    }
    result = next.value;
  }
  await writeTexts(out, texts(), pace);
  return result;
}

const saying = ({ done: events, total }: Part, pace: Pace): void => pace.at(events, total);
