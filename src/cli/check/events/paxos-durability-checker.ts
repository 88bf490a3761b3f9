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
import { SyncTracker, type DurableRecordListener } from './sync-tracker.ts';

interface Disk {
  promised: Ballot;
  votes: Set<string>;
  checkpoint: number;
  /** The highest ballot in any Prepare, Promise or Accepted that the node has sent. */
  highestSent: Ballot;
}

const emptyDisk = (): Disk => ({ promised: 'none', votes: new Set(), checkpoint: 0, highestSent: 'none' });

export class DurabilityChecker {
  private readonly disks = new Map<string, Disk>();
  private readonly report: ViolationReporter;
  private readonly syncs: SyncTracker<DiskRecord>;

  constructor(header: EventLogHeader, report: ViolationReporter, onDurable: DurableRecordListener<DiskRecord>) {
    this.report = report;
    this.syncs = new SyncTracker(header, report, (node, record, line) => {
      this.onDurable(node, record);
      onDurable(node, record, line);
    });
  }

  take(line: EventLogLine): void {
    const node = line.node ?? '';
    if (line.kind === 'write') this.syncs.write(node, line.lsn, line.record);
    else if (line.kind === 'sync') this.syncs.sync(line, line.lsn);
    else if (line.kind === 'crash') this.syncs.crash(line, line.lost);
    else if (line.kind === 'restart') this.restart(node, line);
    else if (line.kind === 'send') this.send(line);
    else if (line.kind === 'truncate') this.truncate(node, line);
    else if (line.kind === 'fault' && line.what === 'disk-lost') {
      this.syncs.loseDisk(node);
      this.disks.set(node, { ...emptyDisk(), highestSent: this.diskOf(node).highestSent });
    }
  }

  private diskOf(node: string): Disk {
    let disk = this.disks.get(node);
    if (disk === undefined) this.disks.set(node, (disk = emptyDisk()));
    return disk;
  }

  private onDurable(node: string, record: DiskRecord): void {
    const disk = this.diskOf(node);
    if ('ballot' in record) disk.promised = higherBallot(disk.promised, record.ballot);
    if (record.type === 'vote') disk.votes.add(`${record.slot}@${record.ballot}`);
    if (record.type === 'checkpoint') disk.checkpoint = Math.max(disk.checkpoint, record.checkpoint.index);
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
