// Collects the metrics by which two runs are compared: replies, latencies, the longest outage, elections and message counts.
import { USER_CLIENT_ID, type Micros } from '../../../../base/index.ts';
import type { CommandId, Operation } from '../../../../consensus/index.ts';
import type { Moment } from '../../../../core/history/moment.ts';
import { listWaitingSessions } from '../../../../core/sim/cluster/clients.ts';
import { listNewCommands } from '../../../../core/sim/event-facts.ts';
import { nodeStateReaderOf, type AnyEventRecord, type AnyWorld } from '../../../../core/sim/index.ts';
import { RunMetricsCollector } from '../../../../core/metrics/meter.ts';

interface UserReply {
  readonly id: CommandId;
  readonly operation: Operation;
  readonly micros: Micros;
}

/** Accumulates the results of one run, event by event. Mutable; do not share. */
export class RunOutcomeTracker {
  readonly userReplies: UserReply[] = [];
  readonly meter = new RunMetricsCollector();
  /** The longest period since the first election in which a client was waiting and no client got a reply. */
  silence: Micros = 0;
  private firstElectionAt: Micros | null = null;
  /** Time since which clients have been waiting without any reply, or null if no client is waiting. */
  private quietSince: Micros | null = null;

  observe(event: AnyEventRecord, { world }: Moment): void {
    const record = nodeStateReaderOf(world).common(event);
    const { at } = record;
    const reply = this.meter.observe(record);
    if (this.firstElectionAt === null && this.meter.totals.elections > 0) {
      this.firstElectionAt = at;
      this.meter.extendWarmUp(at);
    }
    if (listNewCommands(record).length > 0) this.quietSince ??= at;
    if (reply === null) return;
    this.closeSilentPeriod(at, world);
    const { session, sequence, operation, afterMicros: micros } = reply;
    if (record.actor === USER_CLIENT_ID) this.userReplies.push({ id: { session, sequence }, operation, micros });
  }

  /** Ends the current period without replies. Call it when the run ends, too. */
  closeSilentPeriod(at: Micros, world: AnyWorld): void {
    if (this.quietSince !== null && this.firstElectionAt !== null)
      this.silence = Math.max(this.silence, at - Math.max(this.firstElectionAt, this.quietSince));
    this.quietSince = listWaitingSessions(world).length === 0 ? null : at;
  }
}

export const RUN_METRIC_NAMES = ['pace', 'latency', 'silence', 'elections', 'messages'] as const;
export type RunMetricName = (typeof RUN_METRIC_NAMES)[number];

/**
 * `pace`: number of client replies. `latency`: median latency. `silence`: longest period without a reply. `elections`: number of leaders
 * elected. `messages`: Phase 1 and Phase 2 messages per command. A metric is null if the run has no data for it.
 */
export type RunMetrics = Readonly<Record<RunMetricName, number | null>>;

export const runMetricsOf = ({ meter, silence }: RunOutcomeTracker): RunMetrics => ({
  pace: meter.totals.acknowledged,
  latency: meter.latency().p50Micros,
  silence: silence === 0 ? null : silence,
  elections: meter.totals.elections,
  messages: meter.totals.commands === 0 ? null : meter.perCommand('phase1') + meter.perCommand('phase2'),
});
