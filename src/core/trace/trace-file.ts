// Reads and writes trace files (docs/reference/trace-format.md): JSON lines with a header, disks, branches, bookmarks, inputs, digests and
// an end line. Replay and digest verification happen elsewhere. The reader never repairs input: it returns a complete run, or an error with
// the line number and the found and expected values.
import { ok, errorResult, type Result } from '../../base/index.ts';
import { parseJsonLines, TraceFormatError } from './read-lines.ts';
import { TraceReader } from './trace-reader.ts';
import type { TraceFile } from './version.ts';

export { TRACE_FILE_VERSION, type TraceFile } from './version.ts';
export type { TraceDigest } from '../history/branch.ts';
export { writeTrace } from './trace-writer.ts';

/** Parses a trace file. The limits on the text bound the time and memory used. */
export function readTrace(text: string): Result<TraceFile> {
  const reader = new TraceReader();
  try {
    for (const line of parseJsonLines(text)) reader.readLine(line);
    return ok(reader.finish());
  } catch (error) {
    if (!(error instanceof TraceFormatError)) throw error;
    return errorResult(error.message);
  }
}
