// The view data of Records: a part of each node's write-ahead log, in the order written.
import type { Lsn, NodeId, Slot } from '../../../base/index.ts';
import type { VoidCause } from '../../claims/void-cause.ts';
import type { StoredPromise } from '../disk-contents.ts';
import type { CheckpointContents, LogCellViewModel } from '../frame.ts';

export type RecordState =
  | 'synced'
  | 'unsynced'
  /** The record was not synced, but has survived the crash in this event. */
  | 'kept'
  /** The record counts as synced, although its fsync failed. */
  | 'unwritten'
  | 'torn'
  | 'damaged'
  /** These three are no longer on the disk. A crash has erased a `lost` record, and recovery removes a torn one, which is then `cut`. */
  | 'lost'
  | 'cut'
  | 'truncated';

export type LogRecordContents =
  | { readonly kind: 'identity'; readonly node: NodeId }
  /** In Raft, a promise is a term with the server's vote. A proposer that is not an acceptor stores only the `ballot` that it has used. */
  | { readonly kind: 'promise' | 'ballot'; readonly promise: StoredPromise }
  /** A `proposal` is the record of a proposer that is not an acceptor. `replacesEntries` is set if Raft discards the entries from `slot` on. */
  | {
      readonly kind: 'vote' | 'learned' | 'proposal';
      readonly slot: Slot;
      readonly cell: LogCellViewModel;
      readonly replacesEntries?: true;
    }
  | { readonly kind: 'checkpoint'; readonly checkpoint: CheckpointContents };

export type LogRecord = LogRecordContents & {
  readonly lsn: Lsn;
  readonly state: RecordState;
  /** The record also says that the log is chosen up to this slot. */
  readonly chosenUpTo?: Slot;
  /** Set if a recovery skips the record's entry. */
  readonly voidCause?: VoidCause;
};

export interface DiskRecords {
  readonly node: NodeId;
  /** Consecutive records, ordered by LSN. */
  readonly records: readonly LogRecord[];
  /** The number of rows on the disk before and after `records`. */
  readonly earlier: number;
  readonly later: number;
  /** The record at which the row ends, if the user has scrolled it. */
  readonly anchor?: Lsn;
  /** The record to keep in view until the user scrolls: the one at a recovery's cursor, or a damaged one. The default is the log's end. */
  readonly focus?: Lsn;
  /** The last record that an fsync has covered, or 0. It can lie outside `records`. */
  readonly lastSynced: Lsn;
  /** The last record that the running fsync covers. */
  readonly syncingUpTo?: Lsn;
}

/** Scrolls a node's row so that it ends at a record. */
export interface RecordAnchor {
  readonly node: NodeId;
  readonly lsn: Lsn;
}

/** A row shows at most this many records. */
export const MAX_SHOWN_RECORDS = 16;

export const isOnDisk = ({ state }: LogRecord): boolean => state !== 'lost' && state !== 'cut' && state !== 'truncated';
