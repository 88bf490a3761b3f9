// Streaming interface for exports. A writer holds only in-flight state, so memory is bounded and the caller can stop between events.
import type { ExecutedEvent, ExportEvent } from './replay-events.ts';
import type { AnyProtocol } from '../../sim/protocol.ts';

/** Produces the lines of one export, without line endings. Use one instance per run. `E` is the event data that it needs. */
export interface ExportWriter<E extends ExportEvent = ExportEvent> {
  readonly begin: () => Iterable<string>;
  take(event: E): Iterable<string>;
  readonly end: () => Iterable<string>;
  /** True once the output has reached the target tool's size limit. */
  readonly isFull?: () => boolean;
}

/** Runs a writer over all events and yields its lines. */
export function* writeExportLines(
  writer: ExportWriter<ExecutedEvent<AnyProtocol>>,
  run: Iterable<ExecutedEvent<AnyProtocol>>,
): Generator<string> {
  yield* writer.begin();
  for (const executed of run) {
    yield* writer.take(executed);
    if (writer.isFull?.() === true) break;
  }
  yield* writer.end();
}
