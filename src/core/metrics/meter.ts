// What a run costs and gives, counted from its events: messages by phase, commands answered and how long they took, leaders and elections,
// and the wait for them. Bounded: of the latencies the newest are kept, and that many are said.
import { percentileOf } from '../../base/percentile.ts';
import type { Micros, Slot } from '../../base/units.ts';
import type { AppliedResult } from '../../protocols/paxos/algorithm/effects.ts';
import type { AnyRecord } from '../sim/events.ts';
import { classOf, type MessageClass } from './message-class.ts';

/** Latencies kept, the newest. */
const MAX_LATENCIES = 65_536;

/** Commands applied that were not applied before (S2). */
export const newIn = (results: readonly AppliedResult[]): number => results.reduce((n, r) => n + (r.repeated ? 0 : 1), 0);

/** What has been counted since the meter was made or `reset`. */
export class Meter {
  /** Messages sent over the network, by class. */
  messages: Record<MessageClass, number> = { phase1: 0, phase2: 0, client: 0, learning: 0, heartbeat: 0 };
  /** Commands that clients were answered, reads that took no slot among them. */
  answered = 0;
  /** Commands of the log that have taken effect: each once, however often it was proposed or sent (S2). */
  commands = 0;
  /** Elections started, and those that made a leader. */
  candidacies = 0;
  elections = 0;
  private latencies: Micros[] = [];
  private appliedUpTo: Slot = 0;
  private since: Micros | null = null;
  private until: Micros = 0;

  observe(r: AnyRecord): void {
    this.since ??= r.at;
    this.until = r.at;
    for (const f of r.sent) {
      const name = classOf(f, r);
      if (name !== null) this.messages[name]++;
    }
    for (const n of r.notes)
      if (n.kind === 'lead') this.elections++;
      else if (n.kind === 'candidate' || (n.kind === 'start-election' && !n.pre)) this.candidacies++;
      else if (n.kind === 'apply' && n.slot > this.appliedUpTo) {
        this.appliedUpTo = n.slot;
        this.commands += newIn(n.results);
      }
    for (const n of r.worldNotes) if (n.kind === 'answered') this.noteAnswer(n.afterMicros);
  }

  /** Commands answered in a second of virtual time: of the time between the first event counted and the last. */
  throughput(): number {
    const span = this.until - (this.since ?? this.until);
    return span === 0 ? 0 : (this.answered * 1_000_000) / span;
  }

  /** The latencies below which so many per cent of the newest answers lie, in µs; null: there are none. */
  latencyAt(...percents: readonly number[]): (Micros | null)[] {
    const sorted = [...this.latencies].sort((a, b) => a - b);
    return percents.map((percent) => percentileOf(sorted, percent));
  }

  latency(percent: number): Micros | null {
    return this.latencyAt(percent)[0]!;
  }

  /** Messages of the class for each command of the log. */
  perCommand(name: MessageClass): number {
    return this.commands === 0 ? 0 : this.messages[name] / this.commands;
  }

  /** Counts from here on. What has taken effect before is not new when others apply it. */
  reset(): void {
    const { appliedUpTo } = this;
    Object.assign(this, new Meter());
    this.appliedUpTo = appliedUpTo;
  }

  private noteAnswer(after: Micros): void {
    this.answered++;
    if (this.latencies.length >= MAX_LATENCIES) this.latencies.splice(0, MAX_LATENCIES >> 1);
    this.latencies.push(after);
  }
}
