// A table of logs, as an exam prints it: one row for each node, one column for each slot.
import type { NodeId } from '../../base/units.ts';
import type { ProtocolName } from '../../protocols/catalog.ts';
import type { Ballot } from '../../protocols/common/ballot.ts';
import type { QuorumSettings } from '../../protocols/common/quorums.ts';
import type { SlotEntry } from '../sim/table-disks.ts';

/** The size of the largest cluster that a run can start with. */
export const MAX_TABLE_NODES = 9;
export const MAX_TABLE_SLOTS = 200;

export type TableEntry = Omit<SlotEntry, 'slot'>;

export interface TableRow {
  /** The highest promise, or the current term. Null means unknown; `NO_BALLOT` means that the node has promised nothing. */
  readonly promised: Ballot | null;
  /** Raft only: the vote in the current term. Absent means unknown; null means that the server has not voted. */
  readonly votedFor?: NodeId | null;
  /** Element 0 is slot 1. Null is a slot without a vote, which a Raft log cannot contain. Rows may differ in length. */
  readonly entries: readonly (TableEntry | null)[];
}

export interface LogTable {
  readonly protocol: ProtocolName;
  /** Element 0 is node n1. */
  readonly rows: readonly TableRow[];
  /** Paxos only: flexible quorum sizes and witnesses. Absent means majorities and no witnesses. */
  readonly quorums?: Omit<QuorumSettings, 'nodes'>;
}
