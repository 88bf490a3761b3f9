// Exports run metrics as CSV (RFC 4180). All values are integers, and latencies are in microseconds.
import type { Micros } from '../../../base/units.ts';
import type { AnyProtocol } from '../../sim/protocol.ts';
import type { NormalizedRecord } from '../../sim/node-event.ts';
import type { ProtocolReader } from '../../sim/reader.ts';
import type { ExportEvent } from './replay-events.ts';
import type { ExportWriter } from './writer.ts';

const COLUMNS = [
  'from_micros',
  'events',
  'messages_sent',
  'messages_delivered',
  'messages_lost',
  'records_written',
  'syncs',
  'records_synced',
  'slots_chosen',
  'elections',
  'requests',
  'timeouts',
  'answers',
  'mean_latency_micros',
  'max_latency_micros',
] as const;

type Row = Record<(typeof COLUMNS)[number] | 'latency', number>;

/** Writes one CSV row per interval of virtual time, including intervals without events. */
export class MetricsCsvWriter implements ExportWriter {
  private readonly every: Micros;
  private readonly read: ProtocolReader<AnyProtocol>;
  private row = emptyRow(0);
  private readonly chosen = new Set<number>();

  constructor(every: Micros, read: ProtocolReader<AnyProtocol>) {
    this.read = read;
    this.every = every;
  }

  begin(): readonly string[] {
    return [COLUMNS.join(',')];
  }

  *take({ record }: ExportEvent): Generator<string> {
    while (record.at >= this.row.from_micros + this.every) {
      yield print(this.row);
      this.row = emptyRow(this.row.from_micros + this.every);
    }
    count(this.row, this.read.common(record), this.chosen);
  }

  end(): readonly string[] {
    return this.row.events > 0 ? [print(this.row)] : [];
  }
}

const emptyRow = (from: Micros): Row => ({ ...(Object.fromEntries(COLUMNS.map((c) => [c, 0])) as Row), from_micros: from, latency: 0 });

function print(row: Row): string {
  const mean = row.answers === 0 ? 0 : Math.floor(row.latency / row.answers);
  return COLUMNS.map((c) => (c === 'mean_latency_micros' ? mean : row[c])).join(',');
}

function count(row: Row, r: NormalizedRecord, chosen: Set<number>): void {
  const { happening: h } = r;
  row.events++;
  row.messages_sent += r.sent.filter((f) => f.from !== f.to).length;
  row.records_written += r.written.length;
  if (h.kind === 'deliver' && h.flight.from !== h.flight.to && !isDeferred(r)) row.messages_delivered++;
  if (h.kind === 'lose') row.messages_lost++;
  if (h.kind === 'sync' && !isDeferred(r)) {
    row.syncs++;
    row.records_synced += h.rows;
  }
  if (h.kind === 'client' && h.what === 'timeout') row.timeouts++;
  for (const n of r.notes) {
    if (n.kind === 'campaigned') row.elections++;
    if (n.kind === 'committed' && !chosen.has(n.slot)) row.slots_chosen += chosen.add(n.slot).size > 0 ? 1 : 0;
  }
  countClients(row, r);
}

const isDeferred = (r: NormalizedRecord): boolean => r.worldNotes.some((n) => n.kind === 'deferred' || n.kind === 'busy');

function countClients(row: Row, r: NormalizedRecord): void {
  for (const n of r.worldNotes) {
    if (n.kind === 'invoke' && n.attempt === 1) row.requests++;
    if (n.kind !== 'answered') continue;
    row.answers++;
    row.latency += n.afterMicros;
    row.max_latency_micros = Math.max(row.max_latency_micros, n.afterMicros);
  }
}
