// Tracks disk contents from the event log alone and checks durability. A Promise or Prepare needs its ballot synced before it is sent, and
// an Accepted needs its vote synced. A restarted node remembers every ballot that it sent.
import type { Findings } from '../../../addons/verification/model/specification/findings.ts';
import { compareBallots, higherBallot, type Ballot } from '../../../addons/verification/model/specification/ballots.ts';
import type {
  DiskRecord,
  EventLogHeader,
  EventLogLine,
  EventLogLineOfKind,
} from '../../../addons/verification/model/specification/event-file.ts';
import type { ShownFacts } from '../../../addons/verification/model/specification/shown-facts.ts';
import { initialRows } from '../../../addons/verification/model/specification/sync-tracker.ts';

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
  private readonly findings: Findings;
  private readonly showsWrites: boolean;

  constructor(header: EventLogHeader, findings: Findings, shown: ShownFacts) {
    this.showsWrites = shown.has('write');
    this.findings = findings;
    for (const { node, record } of initialRows(header)) this.onDurable(node, record);
  }

  /** `durable` are the records that the line makes durable. */
  take(line: EventLogLine, durable: readonly DiskRecord[]): void {
    const node = line.node ?? '';
    for (const record of durable) this.onDurable(node, record);
    if (line.kind === 'restart') this.restart(node, line);
    else if (line.kind === 'send') this.send(line);
    else if (line.kind === 'truncate' && this.showsWrites) this.truncate(node, line);
    else if (line.kind === 'fault' && line.what === 'disk-lost')
      this.disks.set(node, { ...emptyDisk(), highestSent: this.diskOf(node).highestSent });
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
      this.findings.report(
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
    if (this.showsWrites && (!known || !voted))
      this.findings.report('sent-before-sync', line, `${from} sends ${m.type} in ${m.ballot} before its record is synced.`);
  }

  private truncate(node: string, line: EventLogLineOfKind<'truncate'>): void {
    if (this.diskOf(node).checkpoint < line.index)
      this.findings.report(
        'cut-before-sync',
        line,
        `${node} truncates its log up to ${line.index} before a checkpoint of those slots is synced.`,
      );
  }
}
