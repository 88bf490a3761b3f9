// The checks reconstruct each Raft server's log from its disk writes and never read the server's own copy.
import { ChunkedArray } from '../../../base/chunked-array.ts';
import type { Slot } from '../../../base/units.ts';
import type { RaftLogEntry } from '../algorithm/log.ts';
import type { RaftRecord } from '../algorithm/records.ts';
import type { SimDisk } from '../../../core/sim/disk.ts';
import type { Raft } from '../simulation/raft.ts';
import type { RaftConfiguration } from '../algorithm/configuration.ts';

/** A Raft log reconstructed from disk records. Mutable; copy with `cloneReconstructedLog`. */
export interface ReconstructedLog {
  /** Index and term of the last entry covered by a snapshot. */
  floor: Slot;
  floorTerm: number;
  /** Log index of the first item in `entries`. */
  first: Slot;
  entries: ChunkedArray<RaftLogEntry>;
  /** The snapshot's configuration, if there is a snapshot, followed by those in later entries. */
  configurations: readonly RaftConfiguration[];
}

export const lastLogIndex = (log: ReconstructedLog): Slot => log.first + log.entries.length - 1;

export const logEntryAt = (log: ReconstructedLog, index: Slot): RaftLogEntry | undefined =>
  index > log.floor ? log.entries.get(index - log.first) : undefined;

export const logTermAt = (log: ReconstructedLog, index: Slot): number | undefined =>
  index === log.floor ? log.floorTerm : logEntryAt(log, index)?.term;

export const cloneReconstructedLog = (log: ReconstructedLog): ReconstructedLog => ({ ...log, entries: log.entries.clone() });

export function applyRecordToLog(log: ReconstructedLog, r: RaftRecord): void {
  if (r.type === 'append') {
    // Earlier entries may already be deleted from disk if a later snapshot record covers them.
    if (r.index <= log.floor || r.index > lastLogIndex(log) + 1) resetLogAfter(log, r.index - 1);
    log.entries.truncate(r.index - log.first);
    log.entries.push(r);
    if ((log.configurations.at(-1)?.index ?? 0) >= r.index) log.configurations = log.configurations.filter((c) => c.index < r.index);
    if (r.entry.type === 'configuration')
      log.configurations = [...log.configurations, { index: r.index, members: r.entry.members, old: r.entry.old ?? null }];
  } else if (r.type === 'snapshot') {
    const { index, term } = r.snapshot;
    if (Math.min(r.last, lastLogIndex(log)) <= index || r.last < log.first) resetLogAfter(log, index);
    log.entries.truncate(r.last + 1 - log.first);
    log.entries.forget(Math.max(0, index + 1 - log.first));
    log.floor = index;
    log.floorTerm = term;
    log.configurations = [r.snapshot.configuration, ...log.configurations.filter((c) => c.index > index && c.index <= lastLogIndex(log))];
  }
}

function resetLogAfter(log: ReconstructedLog, index: Slot): void {
  Object.assign(log, { floor: index, floorTerm: 0, first: index + 1, entries: new ChunkedArray() });
}

/** Yields a disk's records, stopping at the first unreadable row. */
export function* readableRecords({ rows }: SimDisk<Raft>): Generator<RaftRecord> {
  for (let i = 0; i < rows.length && rows.get(i)!.flaw === undefined; i++) yield rows.get(i)!.record;
}

export function readLogFromDisk(disk: SimDisk<Raft>): ReconstructedLog {
  const log: ReconstructedLog = { floor: 0, floorTerm: 0, first: 1, entries: new ChunkedArray(), configurations: [] };
  for (const record of readableRecords(disk)) applyRecordToLog(log, record);
  return log;
}
