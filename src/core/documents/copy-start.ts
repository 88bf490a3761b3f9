// Describes a received run, so that the user's work on it can later be told apart.
import type { Run } from '../history/run.ts';
import { writeTrace } from '../trace/trace-writer.ts';
import type { CopyStart } from './copy.ts';
import { fingerprintOf } from './work.ts';

/** Each page reads all records when it starts. */
const MAX_START_CHARACTERS = 200_000;

export function makeStart(run: Run): CopyStart {
  const trace = writeTrace(run, new Map());
  return { work: fingerprintOf(run), trace: trace.length <= MAX_START_CHARACTERS ? trace : '' };
}
