// A Raft server's log as its disk has it, kept by the checks from what is written. Never the server's own copy.
import { Chunked } from '../../../base/chunked.ts';
import type { Slot } from '../../../base/units.ts';
import type { LogEntry } from '../algorithm/log.ts';
import type { RaftRecord } from '../algorithm/records.ts';
import type { Disk } from '../../../core/sim/disk.ts';
import type { Raft } from '../simulation/raft.ts';

/** Owned; copy with `cloneWritten`. */
export interface WrittenLog {
  /** The last index that a snapshot covers, and its term. */
  floor: Slot;
  floorTerm: number;
  /** The index of the first of `entries`. */
  first: Slot;
  entries: Chunked<LogEntry>;
}

export const lastOf = (log: WrittenLog): Slot => log.first + log.entries.length - 1;

export const entryAt = (log: WrittenLog, index: Slot): LogEntry | undefined =>
  index > log.floor ? log.entries.get(index - log.first) : undefined;

export const termAt = (log: WrittenLog, index: Slot): number | undefined =>
  index === log.floor ? log.floorTerm : entryAt(log, index)?.term;

export const cloneWritten = (log: WrittenLog): WrittenLog => ({ ...log, entries: log.entries.clone() });

export function writeTo(log: WrittenLog, r: RaftRecord): void {
  if (r.type === 'append') {
    // On a disk, entries before it are gone already where a later record is a snapshot that covers them.
    if (r.index <= log.floor || r.index > lastOf(log) + 1) beginAfter(log, r.index - 1);
    log.entries.truncate(r.index - log.first);
    log.entries.push(r);
  } else if (r.type === 'snapshot') {
    const { index, term } = r.snapshot;
    if (Math.min(r.last, lastOf(log)) <= index || r.last < log.first) beginAfter(log, index);
    log.entries.truncate(r.last + 1 - log.first);
    log.entries.forget(Math.max(0, index + 1 - log.first));
    log.floor = index;
    log.floorTerm = term;
  }
}

function beginAfter(log: WrittenLog, index: Slot): void {
  Object.assign(log, { floor: index, floorTerm: 0, first: index + 1, entries: new Chunked() });
}

/** The records of a disk, up to the first that cannot be read. */
export function* readableRecords({ rows }: Disk<Raft>): Generator<RaftRecord> {
  for (let i = 0; i < rows.length && rows.get(i)!.flaw === undefined; i++) yield rows.get(i)!.record;
}

export function readLog(disk: Disk<Raft>): WrittenLog {
  const log: WrittenLog = { floor: 0, floorTerm: 0, first: 1, entries: new Chunked() };
  for (const record of readableRecords(disk)) writeTo(log, record);
  return log;
}
