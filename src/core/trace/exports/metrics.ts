// Exports run metrics as CSV (RFC 4180). All values are integers, and latencies are in microseconds.
import type { Micros } from '../../../base/index.ts';
import type { AnyProtocol, NormalizedEventRecord, NodeStateReader } from '../../sim/types.ts';
import { addEventToTotals, makeEventTotals, type EventTotals } from '../../metrics/totals.ts';
import type { ExportWriter } from './replay-events.ts';
import { listNewCommands, type EndedMessage } from '../../sim/event-facts.ts';

interface Row {
  from: Micros;
  totals: EventTotals;
  events: number;
  delivered: number;
  lost: number;
  written: number;
  syncs: number;
  synced: number;
  chosen: number;
  requests: number;
  timeouts: number;
  latencySum: number;
  maxLatency: number;
}

/** Creates the CSV row for one time interval. `totals` holds the shared counters; the other fields are specific to this export. */
const emptyRow = (from: Micros, previous?: EventTotals): Row => ({
  from,
  totals: makeEventTotals(previous?.appliedUpTo),
  events: 0,
  delivered: 0,
  lost: 0,
  written: 0,
  syncs: 0,
  synced: 0,
  chosen: 0,
  requests: 0,
  timeouts: 0,
  latencySum: 0,
  maxLatency: 0,
});

const COLUMNS: Readonly<Record<string, (row: Row) => number>> = {
  from_micros: (r) => r.from,
  events: (r) => r.events,
  messages_sent: (r) => r.totals.messages,
  messages_delivered: (r) => r.delivered,
  messages_lost: (r) => r.lost,
  records_written: (r) => r.written,
  syncs: (r) => r.syncs,
  records_synced: (r) => r.synced,
  slots_chosen: (r) => r.chosen,
  // This column counts elections started. Everywhere else, "elections" are elections won.
  elections: (r) => r.totals.phase1Rounds,
  requests: (r) => r.requests,
  timeouts: (r) => r.timeouts,
  answers: (r) => r.totals.acknowledged,
  mean_latency_micros: (r) => Math.floor(r.latencySum / Math.max(1, r.totals.acknowledged)),
  max_latency_micros: (r) => r.maxLatency,
};

/** Writes one CSV row per interval of virtual time, including intervals without events. */
export function makeMetricsWriter(every: Micros, read: NodeStateReader<AnyProtocol>): ExportWriter {
  let row = emptyRow(0);
  const chosen = new Set<number>();
  return {
    begin: () => [Object.keys(COLUMNS).join(',')],
    *take({ record, endedMessages }) {
      while (record.at >= row.from + every) {
        yield print(row);
        row = emptyRow(row.from + every, row.totals);
      }
      count(row, read.common(record), endedMessages, chosen);
    },
    end: () => (row.events > 0 ? [print(row)] : []),
  };
}

const print = (row: Row): string =>
  Object.values(COLUMNS)
    .map((column) => column(row))
    .join(',');

function count(row: Row, r: NormalizedEventRecord, endedMessages: readonly EndedMessage[], chosen: Set<number>): void {
  const { happening: h } = r;
  const latency = addEventToTotals(row.totals, r)?.afterMicros ?? 0;
  row.latencySum += latency;
  row.maxLatency = Math.max(row.maxLatency, latency);
  row.events++;
  row.written += r.written.length;
  row.requests += listNewCommands(r).length;
  for (const { flight, fate } of endedMessages) if (flight.from !== flight.to) row[fate === 'lost' ? 'lost' : 'delivered']++;
  if (h.kind === 'sync' && h.rows > 0) {
    row.syncs++;
    row.synced += h.rows;
  }
  if (h.kind === 'client' && h.what === 'timeout') row.timeouts++;
  const known = chosen.size;
  for (const n of r.notes) if (n.kind === 'chosen') chosen.add(n.slot);
  row.chosen += chosen.size - known;
}
