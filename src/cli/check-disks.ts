// Tracks disk contents from the event log alone and checks durability. A Promise or Prepare needs its ballot synced before it is sent, and
// an Accepted needs its vote synced. Synced records are never lost, and a restarted node remembers every ballot that it sent.
import {
  compareBallots,
  higherBallot,
  type Ballot,
  type DiskRecord,
  type EventLogHeader,
  type EventLogLine,
  type EventLogLineOfKind,
  type ViolationReporter,
} from './event-file.ts';

interface Disk {
  /** Records that are written but not yet synced, by LSN. */
  pending: Map<number, DiskRecord>;
  synced: number;
  promised: Ballot;
  votes: Set<string>;
  checkpoint: number;
  /** The highest ballot in any Prepare, Promise or Accepted that the node has sent. */
  highestSent: Ballot;
}

const emptyDisk = (): Disk => ({ pending: new Map(), synced: 0, promised: 'none', votes: new Set(), checkpoint: 0, highestSent: 'none' });

/** Called when a disk record becomes durable. `line` is the causing event, or null if the record existed before the run. */
export type DurableRecordListener = (node: string, record: DiskRecord, line: EventLogLine | null) => void;

export class DurabilityChecker {
  private readonly disks = new Map<string, Disk>();
  private readonly report: ViolationReporter;
  private readonly onDurable: DurableRecordListener;

  constructor(header: EventLogHeader, report: ViolationReporter, onDurable: DurableRecordListener) {
    this.report = report;
    this.onDurable = onDurable;
    header.disks?.forEach((rows, i) => {
      const node = header.nodes[i]!;
      for (const { lsn, record, flaw } of rows) if (flaw === undefined) this.markDurable(node, lsn, record, null);
    });
  }

  take(line: EventLogLine): void {
    const node = line.node ?? '';
    if (line.kind === 'write') this.diskOf(node).pending.set(line.lsn, line.record);
    else if (line.kind === 'sync') this.sync(node, line);
    else if (line.kind === 'crash') this.crash(node, line);
    else if (line.kind === 'restart') this.restart(node, line);
    else if (line.kind === 'send') this.send(line);
    else if (line.kind === 'truncate') this.truncate(node, line);
    else if (line.kind === 'fault' && line.what === 'disk-lost')
      this.disks.set(node, { ...emptyDisk(), highestSent: this.diskOf(node).highestSent });
  }

  private diskOf(node: string): Disk {
    let disk = this.disks.get(node);
    if (disk === undefined) this.disks.set(node, (disk = emptyDisk()));
    return disk;
  }

  private markDurable(node: string, lsn: number, record: DiskRecord, line: EventLogLine | null): void {
    const disk = this.diskOf(node);
    disk.synced = Math.max(disk.synced, lsn);
    disk.pending.delete(lsn);
    if ('ballot' in record) disk.promised = higherBallot(disk.promised, record.ballot);
    if (record.type === 'vote') disk.votes.add(`${record.slot}@${record.ballot}`);
    if (record.type === 'checkpoint') disk.checkpoint = Math.max(disk.checkpoint, record.checkpoint.index);
    this.onDurable(node, record, line);
  }

  private sync(node: string, line: EventLogLineOfKind<'sync'>): void {
    for (const [lsn, record] of [...this.diskOf(node).pending]) if (lsn <= line.lsn) this.markDurable(node, lsn, record, line);
  }

  // Unsynced records that survive a crash become durable.
  private crash(node: string, line: EventLogLineOfKind<'crash'>): void {
    const disk = this.diskOf(node);
    for (const lsn of line.lost) {
      if (lsn <= disk.synced) this.report('durability', line, `${node}’s record ${lsn} was synced, but is lost.`);
      disk.pending.delete(lsn);
    }
    for (const [lsn, record] of [...disk.pending]) this.markDurable(node, lsn, record, line);
  }

  private restart(node: string, line: EventLogLineOfKind<'restart'>): void {
    const { highestSent } = this.diskOf(node);
    if (line.damage === null && compareBallots(line.promised, highestSent) < 0)
      this.report(
        'durability',
        line,
        `${node} recovers with the promise ${line.promised}, but had already sent a message in ${highestSent}.`,
      );
  }

  private send(line: EventLogLineOfKind<'send'>): void {
    const { from, message: m } = line;
    if (m.type !== 'Promise' && m.type !== 'Prepare' && m.type !== 'Accepted') return;
    const disk = this.diskOf(from);
    disk.highestSent = higherBallot(disk.highestSent, m.ballot);
    const known = compareBallots(disk.promised, m.ballot) >= 0;
    const voted = m.type !== 'Accepted' || disk.votes.has(`${m.slot}@${m.ballot}`) || disk.checkpoint >= m.slot;
    if (!known || !voted) this.report('sent-before-sync', line, `${from} sends ${m.type} in ${m.ballot} before its record is synced.`);
  }

  private truncate(node: string, line: EventLogLineOfKind<'truncate'>): void {
    if (this.diskOf(node).checkpoint < line.index)
      this.report('cut-before-sync', line, `${node} truncates its log up to ${line.index} before a checkpoint of those slots is synced.`);
  }
}
