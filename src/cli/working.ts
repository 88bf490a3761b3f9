// What an engine does for a command: one part after another, with what it says of how far it is. Its texts are written, or there are none.
import type { Part, Work } from '../runtime/engines/engine.ts';
import { writeTexts } from './output.ts';
import type { Pace } from './pace.ts';

/** Does work that has no texts. */
export async function done<T>(work: Work<T>, pace: Pace): Promise<T> {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    saying(next.value, pace);
    if (pace.due()) await pace.rest();
  }
}

/** Writes the texts of the work to the file, or to standard output, as they come. Null: whoever read them has gone. */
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
