// Determines from `write`, `sync` and `crash` lines when each record becomes durable, and checks that no synced record is lost.
import type { ViolationReporter } from './event-file.ts';

interface NodeLine {
  readonly event: number;
  readonly node: string;
}

interface Disk<DiskRecord> {
  /** Records that are written but not yet synced, by LSN, in write order. */
  readonly pending: Map<number, DiskRecord>;
  synced: number;
}

/** Called when a record becomes durable. `line` is the causing event, or null if the record existed before the run. */
export type DurableRecordListener<DiskRecord> = (node: string, record: DiskRecord, line: NodeLine | null) => void;

interface InitialDisks<DiskRecord> {
  readonly nodes: readonly string[];
  readonly disks?: readonly (readonly { readonly lsn: number; readonly record: DiskRecord; readonly flaw?: string }[])[];
}

export class SyncTracker<DiskRecord> {
  private readonly disks = new Map<string, Disk<DiskRecord>>();
  private readonly report: ViolationReporter;
  private readonly onDurable: DurableRecordListener<DiskRecord>;

  /** Calls `onDurable` at once for the intact records of the initial disks. */
  constructor({ nodes, disks }: InitialDisks<DiskRecord>, report: ViolationReporter, onDurable: DurableRecordListener<DiskRecord>) {
    this.report = report;
    this.onDurable = onDurable;
    nodes.forEach((node, i) => {
      for (const { lsn, record, flaw } of disks?.[i] ?? []) if (flaw === undefined) this.markDurable(node, lsn, record, null);
    });
  }

  write(node: string, lsn: number, record: DiskRecord): void {
    this.diskOf(node).pending.set(lsn, record);
  }

  sync(line: NodeLine, upTo: number): void {
    for (const [lsn, record] of this.diskOf(line.node).pending) {
      if (lsn > upTo) return;
      this.markDurable(line.node, lsn, record, line);
    }
  }

  /** Unsynced records that survive a crash become durable. */
  crash(line: NodeLine, lost: readonly number[]): void {
    const disk = this.diskOf(line.node);
    for (const lsn of lost) {
      if (lsn <= disk.synced) this.report('durability', line, `${line.node}’s record ${lsn} was synced, but is lost.`);
      disk.pending.delete(lsn);
    }
    this.sync(line, Infinity);
  }

  loseDisk(node: string): void {
    this.disks.delete(node);
  }

  private diskOf(node: string): Disk<DiskRecord> {
    let disk = this.disks.get(node);
    if (disk === undefined) this.disks.set(node, (disk = { pending: new Map(), synced: 0 }));
    return disk;
  }

  private markDurable(node: string, lsn: number, record: DiskRecord, line: NodeLine | null): void {
    const disk = this.diskOf(node);
    disk.synced = Math.max(disk.synced, lsn);
    disk.pending.delete(lsn);
    this.onDurable(node, record, line);
  }
}
