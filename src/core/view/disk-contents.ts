// The contents of one node's disk, as a row of the board's log shows them.
import type { NodeId, Slot } from '../../base/index.ts';
import type { BallotViewModel, CheckpointContents, LogCellViewModel } from './frame.ts';

/** A promise, or in Raft a term with the server's vote in it. */
export interface StoredPromise {
  readonly ballot: BallotViewModel;
  /** 0 if the server has not voted. Absent in Multi-Paxos. */
  readonly votedFor?: NodeId;
}

/** The entry and its ballot come from the disk. Only the states `chosen`, `applied` and `gap` can depend on a running node's memory. */
export interface DiskCell extends LogCellViewModel {
  /** Set if the cell stands for the no-ops that its row has in a range of slots. */
  readonly noOpCount?: number;
  /** Set until fsync returns, even if the node already knows that the entry is chosen. */
  readonly isUnsynced?: true;
  /** The synced entry that an unsynced record replaces or deletes. A crash can bring it back. */
  readonly replaced?: DiskCell;
  /** The entry that the last crash erased. */
  readonly lost?: LogCellViewModel;
  readonly isDamaged?: true;
  /** Set if the node knew that the entry is chosen, and lost that knowledge with its memory. */
  readonly wasKnownChosen?: true;
}

export interface DiskContents {
  readonly syncedPromise: StoredPromise | null;
  /** Null unless it differs from the synced promise. */
  readonly unsyncedPromise: StoredPromise | null;
  /** The newest checkpoint, which may be unsynced. */
  readonly checkpoint: CheckpointContents | null;
  /** The lowest slot that has a record, or null if none has. */
  readonly firstSlot: Slot | null;
  readonly hasDamagedRecord: boolean;
  /** One cell for each slot of the log's view model. */
  readonly cells: readonly DiskCell[];
}
