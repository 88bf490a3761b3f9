import { ok, type Result } from '../../../../base/index.ts';
import { readTrace, writeTrace } from '../../../../core/trace/trace-file.ts';

/** Returns the trace with the code for its levels. Fails if a trace cannot hold that code. */
export function withSubmittedCode(trace: string, submittedCode: string): Result<string> {
  const file = readTrace(trace);
  if (!file.ok) return file;
  const written = writeTrace({ ...file.value.run, submittedCode }, file.value.digests);
  const check = readTrace(written);
  return check.ok ? ok(written) : check;
}
