// Exports a legacy run to another tool's format. The legacy engine supplies the events and the current code formats them, so format fixes
// apply to every run. Formats that need more than events are written by the legacy engine.
import type { TraceSource, TraceOperations, RunCursor, ChunkedTask, TraceExportOptions } from '../engines/engine.ts';
import type { ExportEvent } from '../../core/trace/exports/replay-events.ts';
import { exportFromEvents, needsOnlyEventRecords } from '../../core/trace/exports/exports.ts';
import { withLegacyDefaults } from '../../core/trace/upgrade.ts';
import { rejectOnAssertion } from './open-source.ts';

export const makeLegacyExporter = (legacy: TraceOperations): TraceOperations['write'] =>
  function* write(source: TraceSource, options: TraceExportOptions): ChunkedTask<void> {
    const { format, to = Infinity, ...more } = options;
    if (!needsOnlyEventRecords(format)) return yield* legacy.write(source, options);
    const walker = legacy.walk(source);
    const { header } = walker.course;
    const events = Math.min(walker.end, to);
    yield* rejectOnAssertion(
      exportFromEvents({ ...header, config: withLegacyDefaults(header.config) }, describedEvents(walker, events), events, format, more),
    );
  };

function* describedEvents(walker: RunCursor, events: number): Generator<ExportEvent> {
  while (walker.event < events) {
    const record = walker.on();
    if (record === null) return;
    yield { record, getDescription: () => walker.said()! };
  }
}
