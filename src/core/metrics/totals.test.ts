import { csvParse } from 'd3-dsv';
import { expect, it } from 'vitest';
import { Moment } from '../history/moment.ts';
import { DEFAULT_CONFIG } from '../sim/config/config.ts';
import type { InputJournalEntry } from '../sim/inputs.ts';
import { nodeStateReaderOf } from '../sim/protocol/reader.ts';
import { makeMetricsWriter } from '../trace/exports/metrics.ts';
import { describeEvent } from '../narration/describe.ts';
import { RunMetricsCollector } from './meter.ts';
import { TrendCollector } from './trend.ts';
import { listEndedMessages } from '../sim/event-facts.ts';
import { computeRecentMetrics } from './counters.ts';

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

it.each(['multi-paxos', 'raft'] as const)('the counters, the meter, the trend and the CSV export agree on a %s run', (protocol) => {
  const moment = Moment.first({ config: { ...DEFAULT_CONFIG, protocol, lossPpm: 50_000, duplicatePpm: 50_000 } });
  const { world, counters } = moment;
  const reader = nodeStateReaderOf(world);
  const [meter, trend, csv] = [new RunMetricsCollector(), new TrendCollector(), makeMetricsWriter(100_000, reader)];
  const lines = [...csv.begin!()];
  const journal: InputJournalEntry[] = [];
  const latencies: number[] = [];
  while (moment.event < 2000) {
    const record = moment.step(journal)!;
    meter.observe(reader.common(record));
    trend.observe(record, world);
    lines.push(...csv.take({ record, endedMessages: listEndedMessages(record, []), getDescription: () => describeEvent(record, world) }));
    for (const n of record.worldNotes) if (n.kind === 'answered') latencies.push(n.afterMicros);
    const flight = record.sent.find((f) => f.from !== f.to);
    if (moment.event > 500 && journal.length === 0 && flight !== undefined)
      journal.push({ event: moment.event, at: moment.at, input: { kind: 'delay', flight: flight.id, byMicros: 1000 } });
  }
  const rows = csvParse([...lines, ...csv.end!()].join('\n'));
  const column = (name: string): number[] => rows.map((row) => Number(row[name]));
  const { bins } = trend.series();

  expect(Math.min(counters.phase1, counters.phase2, counters.elections, latencies.length)).toBeGreaterThan(0);
  expect(counters).toMatchObject(meter.totals);
  expect(counters.acknowledged).toBe(latencies.length);
  expect(sum(bins.map((b) => b.answered))).toBe(counters.acknowledged);
  expect(computeRecentMetrics(counters, moment.at)).toMatchObject(bins.at(-1)!.end.cost);
  expect(sum(column('answers'))).toBe(counters.acknowledged);
  expect(Math.max(...column('max_latency_micros'))).toBe(Math.max(...latencies));
  // In the CSV export, `elections` counts elections started.
  expect(sum(column('elections'))).toBe(counters.phase1Rounds);
  expect(sum(column('messages_sent'))).toBe(counters.messages);
});
