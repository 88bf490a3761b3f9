// Collects run metrics from events: messages by class, answered commands, latencies and elections. Only the newest latencies are retained.
import { percentileOf } from '../../base/percentile.ts';
import type { Micros, Slot } from '../../base/units.ts';
import type { AppliedResult } from '../../protocols/common/effects.ts';
import type { AnyEventRecord } from '../sim/events.ts';
import { classifyFlight, type MessageClass } from './message-class.ts';

const MAX_LATENCIES = 65_536;

/** Counts the results that are not duplicates (S2). */
export const countNewCommands = (results: readonly AppliedResult[]): number => results.reduce((n, r) => n + (r.repeated ? 0 : 1), 0);

/** Metrics since the meter was created or `reset`. */
export class RunMeter {
  /** Messages sent over the network, by class. */
  messages: Record<MessageClass, number> = { phase1: 0, phase2: 0, client: 0, learning: 0, heartbeat: 0 };
  /** Requests answered, including reads that bypassed the log. */
  answered = 0;
  /** Commands applied from the log, each counted once regardless of retries (S2). */
  commands = 0;
  /** Elections started (`candidacies`) and won (`elections`). */
  candidacies = 0;
  elections = 0;
  private latencies: Micros[] = [];
  private appliedUpTo: Slot = 0;
  private since: Micros | null = null;
  private until: Micros = 0;

  observe(r: AnyEventRecord): void {
    this.since ??= r.at;
    this.until = r.at;
    for (const f of r.sent) {
      const name = classifyFlight(f, r);
      if (name !== null) this.messages[name]++;
    }
    for (const n of r.notes)
      if (n.kind === 'lead') this.elections++;
      else if (n.kind === 'candidate' || (n.kind === 'start-election' && !n.pre)) this.candidacies++;
      else if (n.kind === 'apply' && n.slot > this.appliedUpTo) {
        this.appliedUpTo = n.slot;
        this.commands += countNewCommands(n.results);
      }
    for (const n of r.worldNotes) if (n.kind === 'answered') this.recordLatency(n.afterMicros);
  }

  /** Answered commands per second of virtual time, between the first and last observed events. */
  throughput(): number {
    const span = this.until - (this.since ?? this.until);
    return span === 0 ? 0 : (this.answered * 1_000_000) / span;
  }

  /** Returns the given percentiles of the retained latencies in µs, or nulls if there are none. */
  latencyAt(...percents: readonly number[]): (Micros | null)[] {
    const sorted = [...this.latencies].sort((a, b) => a - b);
    return percents.map((percent) => percentileOf(sorted, percent));
  }

  latency(percent: number): Micros | null {
    return this.latencyAt(percent)[0]!;
  }

  /** Returns the number of messages of this class per applied command. */
  perCommand(name: MessageClass): number {
    return this.commands === 0 ? 0 : this.messages[name] / this.commands;
  }

  /** Resets the counters. Keeps the applied index, so that slots are not counted again when other nodes apply them. */
  reset(): void {
    const { appliedUpTo } = this;
    Object.assign(this, new RunMeter());
    this.appliedUpTo = appliedUpTo;
  }

  private recordLatency(after: Micros): void {
    this.answered++;
    if (this.latencies.length >= MAX_LATENCIES) this.latencies.splice(0, MAX_LATENCIES >> 1);
    this.latencies.push(after);
  }
}
