// Collects the results by which two runs are compared: elections, the outcome of each write, the longest outage and message counts. The
// invariant checks determine which entries are chosen.
import { USER_CLIENT_ID, type EventNumber, type Micros, type NodeId, type SessionId, type Slot } from '../../../base/units.ts';
import type { Moment } from '../../../core/history/moment.ts';
import {
  clientOfSession,
  formatCommandId,
  formatEntry,
  type Command,
  type Entry,
  type Operation,
} from '../../../protocols/common/entry.ts';
import type { ProtocolName } from '../../../protocols/catalog.ts';
import type { AnyEventRecord } from '../../../core/sim/events.ts';
import { RunMetricsCollector } from '../../../core/metrics/meter.ts';
import { nodeStateReaderOf } from '../../../core/sim/reader.ts';
import type { NodeEvent } from '../../../core/sim/node-event.ts';

export interface ElectionRecord {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly node: NodeId;
}

/** A slot for which a quorum has voted on one entry. */
export interface ChosenSlotRecord {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly entry: string;
  readonly protocol: ProtocolName;
}

export interface WriteOutcome {
  readonly name: string;
  readonly operation: Operation;
  /** True if the user sent the write. */
  readonly own: boolean;
  answeredAt: Micros | null;
  /** The slot in which the write was first proposed. */
  slot: Slot | null;
  /** Set if a new leader proposed the write again because `reporters` reported a vote for it. */
  rescue: { readonly at: Micros; readonly leader: NodeId; readonly reporters: readonly NodeId[] } | null;
  /** `kept`: a quorum voted for the write. `lost`: another entry was chosen in its slot. `open`: undecided. */
  end: 'kept' | 'lost' | 'open';
}

/** Only this many of the most recent client writes are tracked. */
const MAX_TRACKED_WRITES = 50_000;

/** Accumulates the results of one run, event by event. Mutable; do not share. */
export class RunOutcomeTracker {
  readonly elected: ElectionRecord[] = [];
  readonly choices = new Map<Slot, ChosenSlotRecord>();
  readonly meter = new RunMetricsCollector();
  readonly writes = new Map<string, WriteOutcome>();
  /** The longest period since the first election in which a client was waiting and no client got a reply. */
  silence: Micros = 0;
  violatedAt: Micros | null = null;
  private readonly waiting = new Set<SessionId>();
  /** Time since which clients have been waiting without any reply, or null if no client is waiting. */
  private quietSince: Micros | null = null;
  private readonly open = new Map<Slot, Set<string>>();

  observe(event: AnyEventRecord, moment: Moment): void {
    const record = nodeStateReaderOf(moment.world).common(event);
    this.meter.observe(record);
    if (moment.violation !== null) this.violatedAt ??= record.at;
    for (const n of record.notes) this.note(n, event);
    for (const n of record.worldNotes) {
      if (n.kind === 'invoke') {
        this.waiting.add(n.session);
        this.quietSince ??= record.at;
        if (n.attempt === 1 && n.operation.op !== 'get') this.trackWrite(n);
      } else if (n.kind === 'answered') {
        this.waiting.delete(n.session);
        this.closeSilentPeriod(record.at);
        const write = this.writes.get(formatCommandId(n.session, n.sequence));
        if (write !== undefined) write.answeredAt = record.at;
      }
    }
    if (record.sent.some((f) => f.message.type === 'Accepted') || record.notes.some((n) => n.kind === 'chosen'))
      this.resolveOpenSlots(event, moment);
  }

  /** Call when the run ends, to close the current period without replies. */
  end(at: Micros): void {
    this.closeSilentPeriod(at);
  }

  private closeSilentPeriod(at: Micros): void {
    const firstElectionAt = this.elected[0]?.at;
    if (this.quietSince !== null && firstElectionAt !== undefined)
      this.silence = Math.max(this.silence, at - Math.max(firstElectionAt, this.quietSince));
    this.quietSince = this.waiting.size === 0 ? null : at;
  }

  private trackWrite({ session, sequence, operation }: Command): void {
    const name = formatCommandId(session, sequence);
    const own = clientOfSession(session) === USER_CLIENT_ID;
    this.writes.set(name, { name, operation, own, answeredAt: null, slot: null, rescue: null, end: 'open' });
    if (this.writes.size > MAX_TRACKED_WRITES) this.writes.delete(this.writes.keys().next().value!);
  }

  private note(n: NodeEvent, { number: event, at, actor: node }: AnyEventRecord): void {
    if (n.kind === 'elected') this.elected.push({ event, at, node });
    if (n.kind !== 'propose') return;
    const proposed = this.open.get(n.slot) ?? new Set();
    if (!this.choices.has(n.slot)) this.open.set(n.slot, proposed);
    for (const write of this.writesIn(n.entry)) {
      proposed.add(write.name);
      write.slot ??= n.slot;
      if (n.why === 'adopted') write.rescue = { at, leader: node, reporters: n.reporters ?? [] };
    }
  }

  // Resolves the writes proposed in slots that are now chosen. Called after votes are sent, because they may complete a quorum.
  private resolveOpenSlots({ number: event, at }: AnyEventRecord, { checks, world }: Moment): void {
    for (const [slot, proposed] of this.open) {
      const entry = checks.chosen(slot)?.entry;
      if (entry === undefined) continue;
      this.open.delete(slot);
      this.choices.set(slot, { event, at, entry: formatEntry(entry), protocol: world.config.protocol });
      for (const name of proposed) {
        const write = this.writes.get(name);
        if (write?.end === 'open') write.end = 'lost';
      }
      for (const write of this.writesIn(entry)) write.end = 'kept';
    }
  }

  private writesIn(entry: Entry): WriteOutcome[] {
    if (entry.type !== 'commands') return [];
    return entry.commands.flatMap((c) => this.writes.get(formatCommandId(c.session, c.sequence)) ?? []);
  }
}
