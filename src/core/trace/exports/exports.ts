// Entry point for all text exports. Output is generated lazily in chunks, so the caller can pause, report progress or cancel.
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { Run } from '../../history/run.ts';
import type { RunHeader } from '../../sim/inputs.ts';
import { readerOf } from '../../sim/reader.ts';
import { ChromeTrace } from './chrome.ts';
import { ClientHistory } from './client-history.ts';
import { EventLines } from './event-lines.ts';
import { EdnHistory } from './edn.ts';
import { courseOf, execute, type Course, type Executed, type Told } from './executed.ts';
import { EXPORTS, type ExportFormat, type ExportId } from './formats.ts';
import { ItfTrace } from './itf.ts';
import { MermaidSequence } from './mermaid.ts';
import { MetricsCsv } from './metrics.ts';
import { ShivizLog } from './shiviz.ts';
import type { Writer } from './writer.ts';

export { EXPORTS, type ExportFormat, type ExportId } from './formats.ts';

export interface ExportOptions {
  /** The branch to export, including its inherited history. Defaults to the current branch. */
  readonly branch?: number;
  /** Virtual time covered by each metrics row. */
  readonly every?: Micros;
  /** Number of initial events to skip, for formats that support it. */
  readonly from?: EventNumber;
}

/** A chunk of export text, possibly empty, with the number of events processed so far. */
export interface ExportPart {
  readonly text: string;
  readonly done: EventNumber;
  readonly total: EventNumber;
}

const EVERY: Micros = 100_000;

/** A chunk is yielded after this many events or characters. */
const PART_EVENTS = 200;
const PART_CHARACTERS = 32_768;

type Make<E extends Told> = (header: RunHeader, every: Micros, from: EventNumber) => Writer<E>;

/** Writers that need only event records, and so work with every engine version. */
const OF_EVENTS = {
  shiviz: () => new ShivizLog(),
  chrome: () => new ChromeTrace(),
  mermaid: (header, _, from) => new MermaidSequence(header, from),
  history: () => new ClientHistory(),
  edn: () => {
    const edn = new EdnHistory();
    return new ClientHistory((line) => edn.of(line));
  },
  csv: (header, every) => new MetricsCsv(every, readerOf(header)),
} satisfies Readonly<Record<string, Make<Told>>>;

/** Writers that inspect node and disk state. They support only Multi-Paxos (see `findExportError`). */
const OF_WORLDS = {
  events: (header) => new EventLines(header),
  itf: (header) => new ItfTrace(header),
} satisfies Readonly<Record<string, Make<Executed>>>;

const WRITERS: Readonly<Record<ExportId, Make<Executed>>> = { ...OF_EVENTS, ...OF_WORLDS };

/** True if the format needs only event records, so that legacy engines can export it too. */
export const isOfEvents = (id: string): id is keyof typeof OF_EVENTS => Object.hasOwn(OF_EVENTS, id);

export const exportNamed = (id: string): (ExportFormat & { readonly id: ExportId }) | undefined => EXPORTS.find((e) => e.id === id);

/**
 * Exports a run in the given format, in chunks that each take a few milliseconds.
 * @throws AssertionFailure if the journal is inconsistent.
 */
export const exportTrace = (run: Run, id: ExportId, options: ExportOptions = {}): Generator<ExportPart> =>
  exportCourse(courseOf(run, options.branch), id, options);

/** Like `exportTrace`, but for an already flattened branch. */
export const exportCourse = (course: Course, id: ExportId, { every = EVERY, from = 0 }: ExportOptions = {}): Generator<ExportPart> =>
  inParts(WRITERS[id](course.header, every, from), execute(course), course.events);

/** Like `exportTrace`, but for `total` events supplied by another engine. */
export const exportTold = (
  header: RunHeader,
  told: Iterable<Told>,
  total: EventNumber,
  id: keyof typeof OF_EVENTS,
  { every = EVERY, from = 0 }: ExportOptions = {},
): Generator<ExportPart> => inParts((OF_EVENTS[id] as Make<Told>)(header, every, from), told, total);

function* inParts<E extends Told>(writer: Writer<E>, events: Iterable<E>, total: EventNumber): Generator<ExportPart> {
  let text = joined(writer.begin());
  let done = 0;
  let given = 0;
  for (const event of events) {
    text += joined(writer.take(event));
    done = event.record.number + 1;
    if (writer.isFull?.() === true) break;
    if (done - given < PART_EVENTS && text.length < PART_CHARACTERS) continue;
    yield { text, done, total };
    text = '';
    given = done;
  }
  yield { text: text + joined(writer.end()), done: total, total };
}

function joined(lines: Iterable<string>): string {
  let text = '';
  for (const line of lines) text += `${line}\n`;
  return text;
}
