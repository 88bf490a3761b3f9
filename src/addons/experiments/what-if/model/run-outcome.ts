// Collects the results by which two runs are compared: elections, chosen entries, the longest outage and message counts. The invariant
// checks determine which entries are chosen.
import type { Micros, NodeId, Slot } from '../../../../base/index.ts';
import type { Moment } from '../../../../core/history/moment.ts';
import { formatEntry } from '../../../../consensus/index.ts';
import { listWaitingSessions } from '../../../../core/sim/cluster/clients.ts';
import { listNewCommands } from '../../../../core/sim/event-facts.ts';
import { nodeStateReaderOf, type AnyEventRecord, type AnyWorld } from '../../../../core/sim/index.ts';
import { RunMetricsCollector } from '../../../../core/metrics/meter.ts';
import type { ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';

export interface ElectionRecord {
  readonly at: Micros;
  readonly node: NodeId;
}

/** A slot for which a quorum has voted on one entry. */
export interface ChosenSlotRecord {
  readonly at: Micros;
  readonly entry: string;
  readonly protocol: ProtocolName;
}

/** Accumulates the results of one run, event by event. Mutable; do not share. */
export class RunOutcomeTracker {
  readonly elected: ElectionRecord[] = [];
  readonly choices = new Map<Slot, ChosenSlotRecord>();
  readonly meter = new RunMetricsCollector();
  /** The longest period since the first election in which a client was waiting and no client got a reply. */
  silence: Micros = 0;
  violatedAt: Micros | null = null;
  /** Time since which clients have been waiting without any reply, or null if no client is waiting. */
  private quietSince: Micros | null = null;
  /** The slots with a proposal in which nothing is chosen yet. */
  private readonly openSlots = new Set<Slot>();

  observe(event: AnyEventRecord, moment: Moment): void {
    const record = nodeStateReaderOf(moment.world).common(event);
    const { at, actor: node } = record;
    const reply = this.meter.observe(record);
    if (moment.violation !== null) this.violatedAt ??= at;
    for (const note of record.notes) {
      if (note.kind === 'elected') this.recordElection({ at, node });
      if (note.kind === 'propose' && !this.choices.has(note.slot)) this.openSlots.add(note.slot);
    }
    if (listNewCommands(record).length > 0) this.quietSince ??= at;
    if (reply !== null) this.closeSilentPeriod(at, moment.world);
    this.recordChoices(at, moment);
  }

  /** Ends the current period without replies. Call it when the run ends, too. */
  closeSilentPeriod(at: Micros, world: AnyWorld): void {
    const firstElectionAt = this.elected[0]?.at;
    if (this.quietSince !== null && firstElectionAt !== undefined)
      this.silence = Math.max(this.silence, at - Math.max(firstElectionAt, this.quietSince));
    this.quietSince = listWaitingSessions(world).length === 0 ? null : at;
  }

  private recordElection(election: ElectionRecord): void {
    if (this.elected.length === 0) this.meter.extendWarmUp(election.at);
    this.elected.push(election);
  }

  private recordChoices(at: Micros, { checks, world }: Moment): void {
    for (const slot of this.openSlots) {
      const entry = checks.chosen(slot)?.entry;
      if (entry === undefined) continue;
      this.openSlots.delete(slot);
      this.choices.set(slot, { at, entry: formatEntry(entry), protocol: world.config.protocol });
    }
  }
}

export const RUN_METRIC_NAMES = ['pace', 'latency', 'silence', 'elections', 'messages'] as const;
export type RunMetricName = (typeof RUN_METRIC_NAMES)[number];

/**
 * `pace`: number of client replies. `latency`: median latency. `silence`: longest period without a reply. `elections`: number of leaders
 * elected. `messages`: Phase 1 and Phase 2 messages per command. A metric is null if the run has no data for it.
 */
export type RunMetrics = Readonly<Record<RunMetricName, number | null>>;

export const runMetricsOf = ({ meter, silence, elected }: RunOutcomeTracker): RunMetrics => ({
  pace: meter.totals.acknowledged,
  latency: meter.latency().p50Micros,
  silence: silence === 0 ? null : silence,
  elections: elected.length,
  messages: meter.totals.commands === 0 ? null : meter.perCommand('phase1') + meter.perCommand('phase2'),
});
