// Combines the notation of a trace or scenario with that of `--notation`, which takes precedence.
import { currentNotation, printNotation, setCurrentNotation } from '../base/index.ts';
import { withStampOf } from '../core/trace/document-stamp.ts';
import { readTrace, writeTrace } from '../core/trace/trace-file.ts';
import { readRunSettings } from '../runtime/traces/open-source.ts';

/** Returns the line of the combined notation. */
export const printRunNotation = (text: string): string => printNotation({ ...readRunSettings(text)?.notation, ...currentNotation() });

/** Makes the combined notation the current one. An invalid file has none, and the command reports its error. */
export function applyRunNotation(text: string): void {
  const run = readRunSettings(text);
  if (run !== null) setCurrentNotation({ ...run.notation, ...currentNotation() });
}

/** Returns a trace with the combined notation. Without `--notation`, the text stays as it is. */
export function withOptionNotation(trace: string): string {
  const read = printNotation(currentNotation()) === '' ? null : readTrace(trace);
  if (read?.ok !== true) return trace;
  return withStampOf(trace, writeTrace({ ...read.value.run, notation: printRunNotation(trace) }, read.value.digests));
}
