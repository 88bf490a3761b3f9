// The current engine's operations on traces. Verifying and exporting are here; the others have their own files.
import { formatDigest } from '../../base/index.ts';
import { type KnownFaultOccurrence, type KnownFault } from '../../consensus/known-faults.ts';
import { describeEngineFaults } from '../../core/trace/describe-engine-faults.ts';
import { exportFlattenedRun, findExportFormat, type ExportChunk } from '../../core/trace/exports/exports.ts';
import { toFlattenedRun } from '../../core/trace/exports/replay-events.ts';
import type { TraceFile } from '../../core/trace/trace-file.ts';
import { describeEngineMismatch } from '../../core/trace/version.ts';
import type { ChunkedTask, TraceExportOptions, TraceOperationInput, TraceOperations, TraceVerification } from '../engines/engine.ts';
import { UserFacingError } from '../host/rejected-error.ts';
import { describeRunAsText } from './describe-run.ts';
import { executeBranchOrThrow, openTraceOrScenario, wrapAssertionFailures } from './open-source.ts';
import { makeRunCursor } from './run-walker.ts';

export function* verifyTraceDigests(source: TraceOperationInput): ChunkedTask<TraceVerification> {
  const { file, course } = openTraceOrScenario(source);
  if (file === null) throw new UserFacingError(`${source.name} is a scenario; expected a trace.`);
  const faults = new Map<KnownFault, KnownFaultOccurrence>();
  const found = yield* findFirstMismatch(file, faults);
  if (found !== null) return { equal: false, says: `${found}${describeEngineMismatch(file)}` };
  const { notices } = describeEngineFaults(course.header.config.engine, course, null, [...faults.values()]);
  return { equal: true, says: `equal, ${describeSize(file)}`, ...(notices.length === 0 ? {} : { faultNotices: notices }) };
}

// Describes the first mismatch, or returns null if there is none. Adds the known faults that the branches meet to `faults`.
function* findFirstMismatch(file: TraceFile, faults: Map<KnownFault, KnownFaultOccurrence>): Generator<ExportChunk, string | null> {
  for (const b of file.run.branches) {
    const expected = new Map((file.digests.get(b.id) ?? []).map((d) => [d.event, d.digest]));
    const course = toFlattenedRun(file.run, b.id);
    let equal = 0;
    let tip = 0;
    for (const { world } of executeBranchOrThrow(course)) {
      tip = world.events;
      for (const occurrence of world.knownFaults) if (!faults.has(occurrence.fault)) faults.set(occurrence.fault, occurrence);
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
  yield* wrapAssertionFailures(exportFlattenedRun({ ...course, events: Math.min(course.events, to) }, known.id, options));
}

export const currentTraceOperations: TraceOperations = {
  verify: verifyTraceDigests,
  show: describeRunAsText,
  write: writeRunExport,
  walk: makeRunCursor,
};
