// What a server writes to its disk. Values.
import type { NodeId, Slot } from '../../../base/units.ts';
import type { Snapshot } from './snapshot.ts';
import type { LogEntry } from './log.ts';

export type RaftRecord =
  /** Who this disk belongs to. Always its first record: a disk without one is lost or emptied, never new (RP2). */
  | { readonly type: 'identity'; readonly node: NodeId; readonly incarnation: number }
  /** RP1: the current term, and whom it voted for in it; 0: nobody. */
  | { readonly type: 'term'; readonly term: number; readonly votedFor: NodeId }
  /** An entry of the log. Whatever stood at its index, and after it, is gone. */
  | ({ readonly type: 'append'; readonly index: Slot } & LogEntry)
  /** RS1: takes the place of all entries up to its index. Of what was written before it, entries after `last` are gone. It carries term and vote, which it outlives. */
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot; readonly last: Slot; readonly term: number; readonly votedFor: NodeId };

/** The types that only Raft writes. */
export const RAFT_RECORDS: readonly string[] = ['term', 'append', 'snapshot'] satisfies RaftRecord['type'][];

/** An index that these records skip, in the order written; 0: none. No server writes a log with a gap (RL3). */
export function missingIndex(records: readonly RaftRecord[]): Slot {
  const covered = records.reduce((most, r) => (r.type === 'snapshot' ? Math.max(most, r.snapshot.index) : most), 0);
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
