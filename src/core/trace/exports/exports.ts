// Entry point for all text exports. Output is generated lazily in chunks, so the caller can pause, report progress or cancel.
import { currentNotation, formatInteger, withNotation, type EventNumber, type Micros } from '../../../base/index.ts';
import { nodeStateReaderOf, type AnyProtocol, type RunHeader } from '../../sim/index.ts';
import type { DiagramSelection } from '../../view/row-diagram/model.ts';
import { ChromeTraceWriter } from './chrome.ts';
import { makeHistoryWriter } from './client-history.ts';
import { makeEdnFormatter } from './edn.ts';
import { replayFlattenedRun, type FlattenedRun, type ExecutedEvent, type ExportEvent, type ExportWriter } from './replay-events.ts';
import { EXPORT_FORMATS, type ExportFormat, type ExportId } from './formats.ts';
import { makeMermaidWriter } from './mermaid.ts';
import { makeMetricsWriter } from './metrics.ts';
import { makeShivizWriter } from './shiviz.ts';
import { makeEventLinesWriter } from './event-lines.ts';
import { makeItfWriter } from './itf.ts';

export { EXPORT_FORMATS, type ExportId } from './formats.ts';

export interface ExportOptions {
  /** Duration of virtual time covered by each row of the metrics CSV. */
  readonly every?: Micros;
  /** Number of initial events to skip, for formats that support it. */
  readonly from?: EventNumber;
  /** The events of a Mermaid diagram. The default is all of them. */
  readonly selection?: DiagramSelection;
}

/** A chunk of export text, possibly empty, with the number of events processed so far. */
export interface ExportChunk {
  readonly text: string;
  readonly done: EventNumber;
  readonly total: EventNumber;
  /** Set in the last chunk if the export has stopped at its format's size limit. */
  readonly warning?: string;
}

const DEFAULT_INTERVAL_MICROS: Micros = 100_000;

/** A chunk is yielded after this many events or characters. */
const CHUNK_EVENTS = 200;
const CHUNK_CHARACTERS = 32_768;

/** The formats that people read. The others are data for programs, and always have the default notation. */
const DISPLAYED_FORMATS: readonly ExportId[] = ['mermaid', 'shiviz', 'chrome'];

type WriterFactory = (header: RunHeader, options: ExportOptions) => ExportWriter<ExecutedEvent<AnyProtocol>>;

const WRITERS: Readonly<Record<ExportId, WriterFactory>> = {
  shiviz: makeShivizWriter,
  chrome: () => new ChromeTraceWriter(),
  mermaid: (header, { from, selection }) => makeMermaidWriter(header, from, selection),
  history: () => makeHistoryWriter(),
  edn: () => makeHistoryWriter(makeEdnFormatter()),
  csv: (header, { every = DEFAULT_INTERVAL_MICROS }) => makeMetricsWriter(every, nodeStateReaderOf(header)),
  events: makeEventLinesWriter,
  itf: makeItfWriter,
};

export const findExportFormat = (id: string): (ExportFormat & { readonly id: ExportId }) | undefined =>
  EXPORT_FORMATS.find((e) => e.id === id);

/**
 * Exports a flattened branch in the given format, in chunks that each take a few milliseconds.
 * @throws AssertionFailure if the journal is inconsistent.
 */
export function* exportFlattenedRun(run: FlattenedRun, id: ExportId, options: ExportOptions = {}): Generator<ExportChunk> {
  const notation = DISPLAYED_FORMATS.includes(id) ? currentNotation() : {};
  const chunks = writeInChunks(WRITERS[id](run.header, options), replayFlattenedRun(run), run.events);
  const writeNext = (): IteratorResult<ExportChunk> => withNotation(notation, () => chunks.next());
  for (let next = writeNext(); next.done !== true; next = writeNext()) yield next.value;
}

function* writeInChunks<E extends ExportEvent>(writer: ExportWriter<E>, events: Iterable<E>, total: EventNumber): Generator<ExportChunk> {
  let text = joinLines(writer.begin?.());
  let done = 0;
  let lastYielded = 0;
  for (const event of events) {
    text += joinLines(writer.take(event));
    done = event.record.number + 1;
    if (writer.isFull?.() === true) break;
    if (done - lastYielded < CHUNK_EVENTS && text.length < CHUNK_CHARACTERS) continue;
    yield { text, done, total };
    text = '';
    lastYielded = done;
  }
  text += joinLines(writer.end?.());
  const warning = `The export has reached the size limit of its format, and ends after event ${formatInteger(done - 1)} of ${formatInteger(total)}.`;
  yield { text, done: total, total, ...(writer.isFull?.() === true && { warning }) };
}

function joinLines(lines: Iterable<string> = []): string {
  let text = '';
  for (const line of lines) text += `${line}\n`;
  return text;
}
