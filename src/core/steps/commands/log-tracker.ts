// Follows one node's disk from event to event, and reports which entries it writes, syncs and erases.
import type { EventNumber, NodeId, Slot } from '../../../base/index.ts';
import { sameEntry, type Entry } from '../../../consensus/index.ts';
import type { ErasureCause } from '../../claims/disk-claims.ts';
import type { SlotEntry, SlotVote } from '../../claims/parts.ts';
import { diskRowsBetween } from '../../sim/cluster/disk.ts';
import { nodeStateReaderOf, type AnySimNode, type AnyWorld, type DiskRow } from '../../sim/index.ts';
import { frameBuilderOf, type RecordContents } from '../../view/protocol-view.ts';
import { BEFORE_HISTORY, type EntryFact } from './facts.ts';
import { canLoseSyncedRows } from '../../narration/durability.ts';

/** Limits the open slots whose votes are read from a node's state. */
const MAX_OPEN_VOTES = 256;

export const contentsOf = (world: AnyWorld, { record }: DiskRow): RecordContents => frameBuilderOf(world).recordContents(record);

export interface Replacement {
  readonly old: SlotVote;
  readonly entry: Entry;
}

/** What a crash or a disk fault has removed from one disk. */
export interface DiskLoss {
  readonly node: NodeId;
  readonly rows: readonly DiskRow[];
  /** The cause for the oldest of the rows. */
  readonly cause: ErasureCause;
  /** The number of rows that survive a crash although no sync had covered them. */
  readonly keptUnsynced: number;
}

type FactListener = (entry: SlotEntry, fact: EntryFact) => void;

export class LogTracker {
  private readonly world: AnyWorld;
  private readonly node: NodeId;
  private readonly report: FactListener;
  /** A wipe gives the node a new disk, so this one still has the lost rows. */
  private disk: AnySimNode['disk'];
  /** The rows that no sync has covered, oldest first. */
  private unsynced: DiskRow[];
  /** The node's open votes at the last `rereadVotes`, and all that it has written since. */
  private readonly votes = new Map<Slot, SlotVote>();

  /** Reports what the disk shows of the past: the rows lost in the last crash and, before a run's first event, all rows. */
  constructor(world: AnyWorld, node: NodeId, report: FactListener) {
    this.world = world;
    this.node = node;
    this.report = report;
    const { disk, status } = world.node(node);
    this.disk = disk;
    this.unsynced = diskRowsBetween(disk, disk.durable, disk.rows.length);
    if (world.events === 0) this.reportSynced(diskRowsBetween(disk, 0, disk.durable), BEFORE_HISTORY);
    if (status === 'crashed') this.reportErased(disk.lost, canLoseSyncedRows(world, node) ? 'crash' : 'unsynced', BEFORE_HISTORY);
    this.rereadVotes();
  }

  /** Returns the vote for another entry that the row replaces, or null. */
  write(row: DiskRow, { stored, deletesAfter }: RecordContents, event: EventNumber): Replacement | null {
    const { node, votes } = this;
    this.unsynced.push(row);
    if (stored === undefined) return null;
    const { slot, ballot, entry } = stored;
    this.report(stored, { kind: 'written', event, node, ballot, waitsForCheckpoint: this.isSyncingOnlyCheckpoint() });
    if (ballot === null) return null;
    const old = votes.get(slot);
    const isReplaced = old !== undefined && !sameEntry(old.entry, entry);
    if (isReplaced) this.deleteVote(slot, event);
    if (deletesAfter !== undefined) for (let later = deletesAfter + 1; votes.has(later); later++) this.deleteVote(later, event);
    votes.set(slot, { slot, ballot, entry });
    return isReplaced ? { old, entry } : null;
  }

  sync(rowCount: number, event: EventNumber): void {
    this.reportSynced(this.unsynced.splice(0, rowCount), event);
  }

  crash(event: EventNumber): DiskLoss {
    const { lost } = this.disk;
    const unsynced = this.unsynced.splice(0);
    const kept = unsynced.slice(0, Math.max(0, unsynced.length - lost.length));
    const lostSynced = lost.slice(0, Math.max(0, lost.length - unsynced.length));
    const cause = lostSynced.length > 0 ? 'false-sync' : 'unsynced';
    this.reportSynced(kept, event);
    this.reportErased(lostSynced, 'false-sync', event);
    this.reportErased(lost.slice(lostSynced.length), 'unsynced', event);
    return { node: this.node, rows: lost, cause, keptUnsynced: kept.length };
  }

  wipe(event: EventNumber): DiskLoss {
    const rows = this.allRows().filter(({ flaw }) => flaw === undefined);
    this.disk = this.world.node(this.node).disk;
    this.unsynced = [];
    this.reportErased(rows, 'wipe', event);
    return { node: this.node, rows, cause: 'wipe', keptUnsynced: 0 };
  }

  damage(lsn: number, event: EventNumber): DiskLoss {
    const rows = this.allRows().filter((row) => row.lsn === lsn);
    this.reportErased(rows, 'damage', event);
    return { node: this.node, rows, cause: 'damage', keptUnsynced: 0 };
  }

  /** Call after the node has rebuilt its log from its disk or from a checkpoint. */
  rereadVotes(): void {
    const { node } = this.world.node(this.node);
    this.votes.clear();
    for (let slot = node.commitIndex + 1; slot <= Math.min(node.log.last(), node.commitIndex + MAX_OPEN_VOTES); slot++) {
      const vote = nodeStateReaderOf(this.world).vote(node, slot);
      if (vote !== undefined) this.votes.set(slot, { slot, ballot: vote.ballot, entry: vote.entry });
    }
  }

  /** Whether a sync is running that has a checkpoint and no vote, so that the disk would be free without the checkpoint. */
  private isSyncingOnlyCheckpoint(): boolean {
    const upTo = this.disk.sync?.upTo ?? 0;
    let hasCheckpoint = false;
    for (const { lsn, record } of this.unsynced) {
      if (lsn > upTo) break;
      if (nodeStateReaderOf(this.world).voteIn(record) !== null) return false;
      hasCheckpoint ||= this.world.rules.checkpointIn(record) > 0;
    }
    return hasCheckpoint;
  }

  private allRows(): DiskRow[] {
    return diskRowsBetween(this.disk, 0, this.disk.rows.length);
  }

  private deleteVote(slot: Slot, event: EventNumber): void {
    const vote = this.votes.get(slot)!;
    this.votes.delete(slot);
    this.report(vote, { kind: 'erased', event, node: this.node, ballot: vote.ballot, cause: 'replaced' });
  }

  private reportSynced(rows: readonly DiskRow[], event: EventNumber): void {
    for (const row of rows) {
      const { stored } = contentsOf(this.world, row);
      if (stored !== undefined && row.flaw === undefined)
        this.report(stored, { kind: 'synced', event, node: this.node, ballot: stored.ballot });
    }
  }

  private reportErased(rows: readonly DiskRow[], cause: ErasureCause, event: EventNumber): void {
    for (const row of rows) {
      const { stored } = contentsOf(this.world, row);
      if (stored !== undefined) this.report(stored, { kind: 'erased', event, node: this.node, ballot: stored.ballot, cause });
    }
  }
}
