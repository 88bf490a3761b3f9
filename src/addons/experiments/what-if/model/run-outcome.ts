// Collects the metrics by which two runs are compared: replies, latencies, the longest outage, elections and message counts.
import { USER_CLIENT_ID, type Micros } from '../../../../base/index.ts';
import { formatOperation, isSameCommand, type CommandId, type Operation } from '../../../../consensus/index.ts';
import type { Moment } from '../../../../core/history/moment.ts';
import { listWaitingSessions } from '../../../../core/sim/cluster/clients.ts';
import { listNewCommands } from '../../../../core/sim/event-facts.ts';
import { nodeStateReaderOf, type AnyEventRecord, type AnyWorld } from '../../../../core/sim/index.ts';
import { RunMetricsCollector } from '../../../../core/metrics/meter.ts';

interface UserCommand {
  /** Identifies the command in another run, as the nth with its operation. Sessions depend on timing. */
  readonly key: string;
  readonly id: CommandId;
  readonly operation: Operation;
  /** The latency, or null without a reply. */
  readonly micros: Micros | null;
}

/** Accumulates the results of one run, event by event. Mutable; do not share. */
export class RunOutcomeTracker {
  /** In the order of sending. */
  readonly userCommands: UserCommand[] = [];
  readonly meter = new RunMetricsCollector();
  /** The longest period since the first election in which a client was waiting and no client got a reply. */
  silence: Micros = 0;
  private readonly sentByOperation = new Map<string, number>();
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
    for (const { client, session, sequence, operation } of listNewCommands(record)) {
      this.quietSince ??= at;
      if (client === USER_CLIENT_ID) this.addUserCommand({ session, sequence }, operation);
    }
    if (reply === null) return;
    this.closeSilentPeriod(at, world);
    if (record.actor !== USER_CLIENT_ID) return;
    const index = this.userCommands.findLastIndex(({ id }) => isSameCommand(id, reply));
    this.userCommands[index] = { ...this.userCommands[index]!, micros: reply.afterMicros };
  }

  private addUserCommand(id: CommandId, operation: Operation): void {
    const text = formatOperation(operation);
    const count = (this.sentByOperation.get(text) ?? 0) + 1;
    this.sentByOperation.set(text, count);
    this.userCommands.push({ key: `${count} ${text}`, id, operation, micros: null });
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
type RunMetrics = Readonly<Record<RunMetricName, number | null>>;

export const runMetricsOf = ({ meter, silence }: RunOutcomeTracker): RunMetrics => ({
  pace: meter.totals.acknowledged,
  latency: meter.latency().p50Micros,
  silence: silence === 0 ? null : silence,
  elections: meter.totals.elections,
  messages: meter.totals.commands === 0 ? null : meter.perCommand('phase1') + meter.perCommand('phase2'),
});
