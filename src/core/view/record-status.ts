// What a recovery would conclude from a disk's records: which entries are void, and how far the log is chosen. Records, `show disks` and
// the steps of a recovery all read it here.
import type { Lsn, Slot } from '../../base/index.ts';
import type { VoidCause } from '../claims/void-cause.ts';
import type { AnySimNode, AnyWorld } from '../sim/index.ts';
import { frameBuilderOf, type RecordContents, type StoredEntry } from './protocol-view.ts';

interface VoidRecord extends StoredEntry {
  readonly lsn: Lsn;
  readonly cause: VoidCause;
}

/** Returns the slot up to which the record says that the log is chosen, or 0. In Raft, only a snapshot says so. */
export const chosenUpToIn = ({ commitIndex = 0, checkpoint }: RecordContents): Slot => Math.max(commitIndex, checkpoint?.index ?? 0);

/**
 * Returns the void records from the row at index `from` on, in write order. Only a synced record makes another void, because a crash can
 * lose any other. Rule code decides by itself what it restores, so no record is known to be void there.
 */
export function findVoidRecords(world: AnyWorld, disk: AnySimNode['disk'], from = 0): VoidRecord[] {
  if (world.config.rules !== undefined) return [];
  const builder = frameBuilderOf(world);
  const entries: { readonly lsn: Lsn; readonly stored: StoredEntry; readonly cause: VoidCause | null }[] = [];
  const laterSlots = new Set<Slot>();
  let lastSlotByEntries = Infinity;
  let lastSlotBySnapshots = Infinity;
  let newestCheckpoint: RecordContents['checkpoint'];
  const findCause = ({ slot, ballot }: StoredEntry): VoidCause | null => {
    if (ballot !== null && laterSlots.has(slot)) return 'replaced';
    if (slot > lastSlotByEntries) return 'deleted';
    return slot > lastSlotBySnapshots ? 'beyond-end' : null;
  };
  for (let i = disk.durable - 1; i >= Math.max(0, from); i--) {
    const { lsn, record, flaw } = disk.rows.get(i)!;
    if (flaw !== undefined || disk.unwritten.includes(lsn)) continue;
    const { stored, checkpoint, deletesAfter = Infinity } = builder.recordContents(record);
    if (stored !== undefined) {
      entries.push({ lsn, stored, cause: findCause(stored) });
      if (stored.ballot !== null) laterSlots.add(stored.slot);
      lastSlotByEntries = Math.min(lastSlotByEntries, deletesAfter);
    } else if (checkpoint !== undefined) {
      lastSlotBySnapshots = Math.min(lastSlotBySnapshots, deletesAfter);
      if (checkpoint.index > (newestCheckpoint?.index ?? 0)) newestCheckpoint = checkpoint;
    }
  }
  const lastCovered = newestCheckpoint?.logFloor ?? newestCheckpoint?.index ?? 0;
  return entries
    .filter(({ stored, cause }) => cause !== null || stored.slot <= lastCovered)
    .map(({ lsn, stored: { slot, entry, ballot }, cause }): VoidRecord => ({ lsn, slot, entry, ballot, cause: cause ?? 'covered' }))
    .reverse();
}
