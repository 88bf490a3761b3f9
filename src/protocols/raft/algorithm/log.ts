// A Raft server's log after its snapshot. Mutable; copy with `clone()`.
import { ChunkedArray } from '../../../base/chunked-array.ts';
import type { NodeId, Slot } from '../../../base/index.ts';
import type { Entry } from '../../../consensus/index.ts';
import type { RaftConfiguration } from './configuration.ts';

/** An entry and the term in which it was created. Immutable; shared by log, disk and messages. */
export interface RaftLogEntry {
  readonly term: number;
  readonly entry: Entry;
}

export class RaftLog {
  private rows = new ChunkedArray<RaftLogEntry>();
  /** The log index just before the first entry held in memory. */
  private base: Slot = 0;
  /** Index and term of the last entry covered by the snapshot. */
  floor: Slot = 0;
  floorTerm = 0;
  /** The cluster configuration at the snapshot's last index (`floor`), followed by those in later log entries. */
  private configurations: readonly RaftConfiguration[];

  constructor(members: readonly NodeId[]) {
    this.configurations = [{ index: 0, members, old: null }];
  }

  /** Rule RM1: the latest configuration, committed or not. */
  configuration(): RaftConfiguration {
    return this.configurations.at(-1)!;
  }

  /** The latest configuration at or before `index`, which must not be below `floor`. */
  configurationAt(index: Slot): RaftConfiguration {
    return this.configurations.findLast((c) => c.index <= index)!;
  }

  last(): Slot {
    return this.base + this.rows.length;
  }

  lastTerm(): number {
    return this.termAt(this.last())!;
  }

  get(index: Slot): RaftLogEntry | undefined {
    return index > this.floor && index <= this.last() ? this.rows.get(index - this.base - 1) : undefined;
  }

  /** Returns undefined for an index beyond the log or below `floor`. */
  termAt(index: Slot): number | undefined {
    return index === this.floor ? this.floorTerm : this.get(index)?.term;
  }

  append(e: RaftLogEntry): Slot {
    this.rows.push(e);
    const index = this.last();
    if (e.entry.type === 'configuration')
      this.configurations = [...this.configurations, { index, members: e.entry.members, old: e.entry.old ?? null }];
    return index;
  }

  /** Removes all entries after `index`, which must not be below `floor`. */
  truncateAfter(index: Slot): void {
    this.rows.truncate(index - this.base);
    this.configurations = this.configurations.filter((c) => c.index <= index);
  }

  /** Discards the entries through `index`, which a snapshot covers. */
  compact(index: Slot): void {
    if (index <= this.floor) return;
    this.floorTerm = this.termAt(index)!;
    this.floor = index;
    this.rows.forget(index - this.base);
    this.configurations = [this.configurationAt(index), ...this.configurations.filter((c) => c.index > index)];
  }

  /** Replaces the entire log with a snapshot. */
  replace(index: Slot, term: number, configuration: RaftConfiguration): void {
    this.configurations = [configuration];
    this.rows = new ChunkedArray();
    this.base = this.floor = index;
    this.floorTerm = term;
  }

  /** Returns up to `limit` entries starting at `index`. */
  from(index: Slot, limit: number): readonly RaftLogEntry[] {
    const found: RaftLogEntry[] = [];
    for (let i = index; i <= this.last() && found.length < limit; i++) found.push(this.get(i)!);
    return found;
  }

  /** Rule RL4: returns the last index, at or before `index`, whose term is at most `term`. */
  lastUpToTerm(term: number, index: Slot): Slot {
    let last = Math.min(index, this.last());
    while (last > this.floor && this.termAt(last)! > term) last--;
    return last;
  }

  clone(): RaftLog {
    const copy = new RaftLog([]);
    copy.configurations = this.configurations;
    copy.rows = this.rows.clone();
    copy.base = this.base;
    copy.floor = this.floor;
    copy.floorTerm = this.floorTerm;
    return copy;
  }
}
