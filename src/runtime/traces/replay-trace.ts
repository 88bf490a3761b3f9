// Replays a trace to verify its digests, or to export its events.
import { formatDigest } from '../../base/index.ts';
import { exportFlattenedRun, findExportFormat, type ExportChunk } from '../../core/trace/exports/exports.ts';
import { startsWithCommands } from '../../core/trace/exports/initial-writes.ts';
import { toFlattenedRun } from '../../core/trace/exports/replay-events.ts';
import type { TraceFile } from '../../core/trace/trace-file.ts';
import type { ChunkedTask, TraceExportOptions, TraceOperationInput, TraceVerification } from './trace-operations.ts';
import { UserFacingError } from '../host/rejected-error.ts';
import { executeBranchOrThrow, openTraceOrScenario, wrapAssertionFailures } from './open-source.ts';

export function* verifyTraceDigests(source: TraceOperationInput): ChunkedTask<TraceVerification> {
  const { file } = openTraceOrScenario(source);
  if (file === null) throw new UserFacingError(`${source.name} is a scenario; expected a trace.`);
  const found = yield* findFirstMismatch(file);
  if (found !== null) return { equal: false, says: found };
  return { equal: true, says: `equal, ${describeSize(file)}` };
}

// Describes the first mismatch, or returns null if there is none.
function* findFirstMismatch(file: TraceFile): Generator<ExportChunk, string | null> {
  for (const b of file.run.branches) {
    const expected = new Map((file.digests.get(b.id) ?? []).map((d) => [d.event, d.digest]));
    const course = toFlattenedRun(file.run, b.id);
    let equal = 0;
    let tip = 0;
    for (const { world } of executeBranchOrThrow(course)) {
      tip = world.events;
      const digest = expected.get(tip);
      if (digest !== undefined && digest !== world.digest())
        return `“${b.name}” differs at event ${tip}: digest ${formatDigest(world.digest())}, the file has ${formatDigest(digest)}; equal up to ${equal}`;
      if (digest !== undefined) equal = tip;
      yield { text: '', done: tip, total: course.events };
    }
    if (tip < b.tip) return `“${b.name}” ends at event ${tip}; the file says ${b.tip}`;
  }
  return null;
}

function describeSize(file: TraceFile): string {
  const { branches } = file.run;
  const events = branches.reduce((n, b) => n + b.tip - b.forkEvent, 0);
  const digests = [...file.digests.values()].reduce((n, d) => n + d.length, 0);
  return `${branches.length} ${branches.length === 1 ? 'branch' : 'branches'}, ${events} events, ${digests} digest${digests === 1 ? '' : 's'}`;
}

export function* writeRunExport(source: TraceOperationInput, { format, to = Infinity, ...options }: TraceExportOptions): ChunkedTask<void> {
  const known = findExportFormat(format);
  if (known === undefined) throw new UserFacingError(`${source.name} cannot be exported: the format ${format} is unknown.`);
  const { course } = openTraceOrScenario(source);
  const isHistory = known.id === 'history' || known.id === 'edn';
  if (isHistory && startsWithCommands(course.header))
    throw new UserFacingError(
      'This run starts from logs with earlier commands, which a client history cannot show. Export the event log instead (--format events).',
    );
  let isEmpty = true;
  for (const chunk of wrapAssertionFailures(exportFlattenedRun({ ...course, events: Math.min(course.events, to) }, known.id, options))) {
    isEmpty &&= chunk.text === '';
    yield chunk;
  }
  // A checker cannot tell an empty history from the output of a failed command.
  if (isHistory && isEmpty)
    throw new UserFacingError(
      'This run has no client requests, so its client history is empty. Export the event log instead (--format events).',
    );
}
