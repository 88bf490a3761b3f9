// An immutable record on a Raft server's disk.
import type { NodeId, Slot } from '../../../base/index.ts';
import type { RaftSnapshot } from './snapshot.ts';
import type { RaftLogEntry } from './log.ts';
import type { DiskIdentityRecord } from '../../../consensus/node.ts';

export type RaftRecord =
  | DiskIdentityRecord
  /** Rule RP1: the current term and the vote in that term (0 if none). */
  | { readonly type: 'term'; readonly term: number; readonly votedFor: NodeId }
  /** A log entry. It replaces any earlier entries at or after its index. */
  | ({ readonly type: 'append'; readonly index: Slot } & RaftLogEntry)
  /**
   * Rule RS1: replaces all entries through the snapshot's index, and discards previously written entries after `last`. Includes the term
   * and vote, because it outlives their records.
   */
  | { readonly type: 'snapshot'; readonly snapshot: RaftSnapshot; readonly last: Slot; readonly term: number; readonly votedFor: NodeId };

/** Returns an index that the records skip, in write order, or 0 if there is no gap. A server never writes a log with a gap (rule RL3). */
export function findRaftLogGap(records: readonly RaftRecord[]): Slot {
  const covered = records.reduce((max, r) => (r.type === 'snapshot' ? Math.max(max, r.snapshot.index) : max), 0);
  let previous: Slot | null = null;
  for (const r of records) {
    if (r.type === 'snapshot') previous = Math.max(r.snapshot.index, Math.min(previous ?? 0, r.last));
    if (r.type !== 'append') continue;
    const last = previous ?? covered;
    if (r.index > last + 1) return last + 1;
    previous = r.index;
  }
  return 0;
}
