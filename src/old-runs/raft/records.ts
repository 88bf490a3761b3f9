// An immutable record on a Raft server's disk.
import type { NodeId, Slot } from '../../base/units.ts';
import type { RaftSnapshot } from './snapshot.ts';
import type { RaftLogEntry } from '../../protocols/raft/algorithm/log.ts';
import type { DiskIdentityRecord } from '../../consensus/node.ts';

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
