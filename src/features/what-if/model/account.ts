// Collects the results by which two runs are compared: elections, the outcome of each write, the longest outage and message counts. The
// invariant checks determine which entries are chosen.
import { YOU, type EventNumber, type Micros, type NodeId, type SessionId, type Slot } from '../../../base/units.ts';
import type { Moment } from '../../../core/history/moment.ts';
import type { Note } from '../../../protocols/paxos/algorithm/effects.ts';
import { clientOfSession, commandName, printEntry, type Command, type Entry, type Operation } from '../../../protocols/common/entry.ts';
import type { ProtocolName } from '../../../core/sim/config.ts';
import type { AnyRecord } from '../../../core/sim/events.ts';
import { Meter } from '../../../core/metrics/meter.ts';
import { readerOf } from '../../../core/sim/reader.ts';

/** A successful election. */
export interface Elected {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly node: NodeId;
}

/** A slot for which a quorum has voted on one entry. */
export interface Choice {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly entry: string;
  readonly protocol: ProtocolName;
}

/** A client write and its outcome. */
export interface Fate {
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

/** Only the most recent writes are tracked. */
const MOST_WRITES = 50_000;

/** Accumulates the results of one run, event by event. Mutable; do not share. */
export class Account {
  readonly elected: Elected[] = [];
  readonly choices = new Map<Slot, Choice>();
  readonly meter = new Meter();
  readonly writes = new Map<string, Fate>();
  /** The longest period since the first election in which a client was waiting and no client got a reply. */
  silence: Micros = 0;
  /** The time of the first violation. */
  violatedAt: Micros | null = null;
  private readonly waiting = new Set<SessionId>();
  /** Start of the current period without replies, or null if no client is waiting. */
  private quietSince: Micros | null = null;
  private readonly open = new Map<Slot, Set<string>>();

  observe(event: AnyRecord, moment: Moment): void {
    const record = readerOf(moment.world).common(event);
    this.meter.observe(record);
    if (moment.violation !== null) this.violatedAt ??= record.at;
    for (const n of record.notes) this.note(n, record);
    for (const n of record.worldNotes) {
      if (n.kind === 'invoke') {
        this.waiting.add(n.session);
        this.quietSince ??= record.at;
        if (n.attempt === 1 && n.operation.op !== 'get') this.learn(n);
      } else if (n.kind === 'answered') {
        this.waiting.delete(n.session);
        this.heard(record.at);
        const write = this.writes.get(commandName(n.session, n.sequence));
        if (write !== undefined) write.answeredAt = record.at;
      }
    }
    if (record.sent.some((f) => f.message.type === 'Accepted') || record.notes.some((n) => n.kind === 'chosen'))
      this.settle(record, moment);
  }

  /** Call when the run ends, to close the current period without replies. */
  end(at: Micros): void {
    this.heard(at);
  }

  private heard(at: Micros): void {
    const led = this.elected[0]?.at;
    if (this.quietSince !== null && led !== undefined) this.silence = Math.max(this.silence, at - Math.max(led, this.quietSince));
    this.quietSince = this.waiting.size === 0 ? null : at;
  }

  private learn({ session, sequence, operation }: Command): void {
    const name = commandName(session, sequence);
    const own = clientOfSession(session) === YOU;
    this.writes.set(name, { name, operation, own, answeredAt: null, slot: null, rescue: null, end: 'open' });
    if (this.writes.size > MOST_WRITES) this.writes.delete(this.writes.keys().next().value!);
  }

  private note(n: Note, { number: event, at, actor: node }: AnyRecord): void {
    if (n.kind === 'lead') this.elected.push({ event, at, node });
    if (n.kind !== 'propose') return;
    const proposed = this.open.get(n.slot) ?? new Set();
    if (!this.choices.has(n.slot)) this.open.set(n.slot, proposed);
    for (const write of this.writesIn(n.entry)) {
      proposed.add(write.name);
      write.slot ??= n.slot;
      if (n.why === 'adopted') write.rescue = { at, leader: node, reporters: n.reporters ?? [] };
    }
  }

  // Called after votes are sent, because they may complete a quorum.
  private settle({ number: event, at }: AnyRecord, { checks, world }: Moment): void {
    for (const [slot, proposed] of this.open) {
      const entry = checks.chosen(slot)?.entry;
      if (entry === undefined) continue;
      this.open.delete(slot);
      this.choices.set(slot, { event, at, entry: printEntry(entry), protocol: world.config.protocol });
      for (const name of proposed) {
        const write = this.writes.get(name);
        if (write?.end === 'open') write.end = 'lost';
      }
      for (const write of this.writesIn(entry)) write.end = 'kept';
    }
  }

  private writesIn(entry: Entry): Fate[] {
    if (entry.type !== 'commands') return [];
    return entry.commands.flatMap((c) => this.writes.get(commandName(c.session, c.sequence)) ?? []);
  }
}
