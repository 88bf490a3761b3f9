// Measures one interval of a run: its totals, messages by class, and latencies. Only the newest latencies are retained.
import type { Micros } from '../../base/index.ts';
import type { NormalizedEventRecord } from '../sim/types.ts';
import {
  addEventToTotals,
  makeEventTotals,
  type ClientReplyNote,
  type EventTotals,
  type EventTotalsObserver,
  type MessageMetricsCategory,
} from './totals.ts';
import { latencyPercentiles, type LatencyPercentiles } from './counters.ts';

const MAX_LATENCIES = 65_536;

/** Collects message counts and latencies since construction or the last `reset`. */
export class RunMetricsCollector implements EventTotalsObserver<EventTotals> {
  totals = makeEventTotals();
  messages: Record<MessageMetricsCategory, number> = { phase1: 0, phase2: 0, client: 0, learning: 0, heartbeat: 0 };
  private latencies: Micros[] = [];
  private since: Micros | null = null;
  private until: Micros = 0;
  private warmUpEnd: Micros = 0;

  /** Returns the reply that a client received in this event, if any. */
  observe(record: NormalizedEventRecord): ClientReplyNote | null {
    this.since ??= record.at;
    this.until = record.at;
    const reply = addEventToTotals(this.totals, record, this);
    if (reply === null || record.at - reply.afterMicros < this.warmUpEnd) return reply;
    if (this.latencies.length >= MAX_LATENCIES) this.latencies.splice(0, MAX_LATENCIES >> 1);
    this.latencies.push(reply.afterMicros);
    return reply;
  }

  /** Excludes the requests sent before `at` from the latencies of later replies. */
  extendWarmUp(at: Micros): void {
    this.warmUpEnd = Math.max(this.warmUpEnd, at);
  }

  onMessage(_: EventTotals, name: MessageMetricsCategory): void {
    this.messages[name]++;
  }

  /** Replies per second of virtual time. The span defaults to the time between the first and last observed events. */
  throughput(spanMicros: Micros = this.until - (this.since ?? this.until)): number {
    return spanMicros === 0 ? 0 : (this.totals.acknowledged * 1_000_000) / spanMicros;
  }

  latency(): LatencyPercentiles {
    return latencyPercentiles(this.latencies);
  }

  perCommand(name: MessageMetricsCategory): number {
    return this.totals.commands === 0 ? 0 : this.messages[name] / this.totals.commands;
  }

  /** Starts a new interval of the same run. */
  reset(): void {
    Object.assign(this, new RunMetricsCollector(), { totals: makeEventTotals(this.totals.appliedUpTo) });
  }
}
