// Reads a range of slots from the records on a disk. It never consults the node's memory.
import type { Slot } from '../../base/index.ts';
import { compareBallots, sameEntry } from '../../consensus/index.ts';
import type { AnySimNode, DiskRow } from '../sim/index.ts';
import type { RecordContents, StoredEntry } from './protocol-view.ts';

type RecordReader = (record: DiskRow['record']) => RecordContents;

/** Without checkpoints a disk grows without bound, so a scan reads at most this many synced rows. */
const MAX_SYNCED_ROWS = 768;

/** The state that results from the rows scanned so far. */
export class DiskScan {
  /** Whether the scan has skipped the oldest rows. */
  readonly isPartial: boolean;
  promise: RecordContents['promise'];
  checkpoint: RecordContents['checkpoint'];
  /** The highest commit index in any record. */
  commitIndex: Slot = 0;
  /** The lowest slot of any record, even outside the range. */
  firstSlot: Slot | null = null;
  hasDamagedRecord = false;
  readonly damagedEntries = new Set<StoredEntry>();
  /** The entries that are recorded as chosen, and the last vote, in each slot of the range. */
  readonly learned = new Map<Slot, StoredEntry>();
  private readonly votes = new Map<Slot, StoredEntry>();
  /** The index of the next row. */
  private position: number;
  private readonly disk: AnySimNode['disk'];
  private readonly read: RecordReader;
  private readonly range: { readonly first: Slot; readonly last: Slot };

  constructor(disk: AnySimNode['disk'], read: RecordReader, first: Slot, last: Slot) {
    this.disk = disk;
    this.position = Math.max(0, disk.durable - MAX_SYNCED_ROWS);
    this.isPartial = this.position > 0;
    this.read = read;
    this.range = { first, last };
  }

  /** Continues the scan until it has covered `rowCount` rows. */
  advanceTo(rowCount: number): void {
    while (this.position < rowCount) this.addRow(this.disk.rows.get(this.position++)!);
  }

  /** A learned entry supersedes a vote for another entry. */
  entryAt(slot: Slot): StoredEntry | undefined {
    const [vote, learned] = [this.votes.get(slot), this.learned.get(slot)];
    return learned === undefined || (vote !== undefined && sameEntry(vote.entry, learned.entry)) ? vote : learned;
  }

  private addRow({ record, flaw }: DiskRow): void {
    // A torn record was never completely written, and recovery removes it.
    if (flaw === 'torn') return;
    const { promise, checkpoint, stored, commitIndex = 0, deletesAfter = Infinity } = this.read(record);
    if (flaw !== undefined) this.hasDamagedRecord = true;
    if (promise && (!this.promise || compareBallots(promise.ballot, this.promise.ballot) >= 0)) this.promise = promise;
    if (checkpoint && checkpoint.index >= (this.checkpoint?.index ?? 0)) this.checkpoint = checkpoint;
    this.commitIndex = Math.max(this.commitIndex, commitIndex);
    if (deletesAfter < this.range.last) for (const slot of this.votes.keys()) if (slot > deletesAfter) this.votes.delete(slot);
    if (stored === undefined) return;
    this.firstSlot = Math.min(this.firstSlot ?? Infinity, stored.slot);
    if (stored.slot < this.range.first || stored.slot > this.range.last) return;
    (stored.ballot === null ? this.learned : this.votes).set(stored.slot, stored);
    if (flaw !== undefined) this.damagedEntries.add(stored);
  }
}
