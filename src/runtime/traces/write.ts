// Exports a run in one of the text formats in src/core/trace/exports.
import type { TraceSource, ChunkedTask, TraceExportOptions } from '../engines/engine.ts';
import { checkExportSupport } from '../../core/trace/exports/formats.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { exportLinearRun, findExportFormat } from '../../core/trace/exports/exports.ts';
import { RejectedError } from '../host/rejected-error.ts';
import { openRunSource, rejectOnAssertion } from './open-source.ts';

export function* writeRunExport(source: TraceSource, { format, to = Infinity, ...options }: TraceExportOptions): ChunkedTask<void> {
  const known = findExportFormat(format);
  if (known === undefined)
    throw new RejectedError(
      `${source.name} is a run of engine ${ENGINE_VERSION}, which does not write ${format}. Move the run to today’s engine.`,
    );
  const { course } = openRunSource(source);
  const why = checkExportSupport(known.id, course.header.config);
  if (why !== null) throw new RejectedError(why);
  yield* rejectOnAssertion(exportLinearRun({ ...course, events: Math.min(course.events, to) }, known.id, options));
}
