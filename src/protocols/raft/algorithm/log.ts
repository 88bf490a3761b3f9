// A server's log: entries with the term in which a leader created them, from the one after its snapshot on. Owned; copy with `clone()`.
import { Chunked } from '../../../base/chunked.ts';
import type { NodeId, Slot } from '../../../base/units.ts';
import type { Entry } from '../../common/entry.ts';
import type { RaftConfiguration } from './configuration.ts';

/** A value, shared by log, disk and messages. */
export interface LogEntry {
  readonly term: number;
  readonly entry: Entry;
}

export class RaftLog {
  private rows = new Chunked<LogEntry>();
  /** The index before the first of the rows. */
  private base: Slot = 0;
  /** Up to here a snapshot stands in for the log, and the term of the last entry that it covers. */
  floor: Slot = 0;
  floorTerm = 0;
  /** The one that holds at the floor, then those of the entries after it. */
  private configurations: readonly RaftConfiguration[];

  /** `members`: those that the cluster began with. */
  constructor(members: readonly NodeId[]) {
    this.configurations = [{ index: 0, members, old: null }];
  }

  /** RM1: the latest configuration, committed or not. */
  configuration(): RaftConfiguration {
    return this.configurations.at(-1)!;
  }

  /** The latest up to the index, which is not below the floor. */
  configurationAt(index: Slot): RaftConfiguration {
    return this.configurations.findLast((c) => c.index <= index)!;
  }

  last(): Slot {
    return this.base + this.rows.length;
  }

  lastTerm(): number {
    return this.termAt(this.last())!;
  }

  get(index: Slot): LogEntry | undefined {
    return index > this.floor && index <= this.last() ? this.rows.get(index - this.base - 1) : undefined;
  }

  /** Undefined where the log does not reach, or its snapshot covers more than the index. */
  termAt(index: Slot): number | undefined {
    return index === this.floor ? this.floorTerm : this.get(index)?.term;
  }

  append(e: LogEntry): Slot {
    this.rows.push(e);
    const index = this.last();
    if (e.entry.type === 'configuration')
      this.configurations = [...this.configurations, { index, members: e.entry.members, old: e.entry.old ?? null }];
    return index;
  }

  /** Removes every entry after the index, which is not below the floor. */
  cutAfter(index: Slot): void {
    this.rows.truncate(index - this.base);
    this.configurations = this.configurations.filter((c) => c.index <= index);
  }

  /** A snapshot covers everything up to the index: what stands after it stays. */
  compact(index: Slot): void {
    if (index <= this.floor) return;
    this.floorTerm = this.termAt(index)!;
    this.floor = index;
    this.rows.forget(index - this.base);
    this.configurations = [this.configurationAt(index), ...this.configurations.filter((c) => c.index > index)];
  }

  /** A snapshot takes the place of the whole log. */
  replace(index: Slot, term: number, configuration: RaftConfiguration): void {
    this.configurations = [configuration];
    this.rows = new Chunked();
    this.base = this.floor = index;
    this.floorTerm = term;
  }

  /** The entries from the index on, so many at most. */
  from(index: Slot, most: number): readonly LogEntry[] {
    const found: LogEntry[] = [];
    for (let i = index; i <= this.last() && found.length < most; i++) found.push(this.get(i)!);
    return found;
  }

  /** RL4: the last index, not after the given one, whose entry is of the term or of an earlier one. */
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
