// Describes a Multi-Paxos node's recovery (rule D7): each disk record, then the reapplied slots, then the final state. It uses the engine's
// own replay code (`protocols/paxos/algorithm/recovery.ts`) and the rows that the node actually read, so it cannot diverge from the real
// recovery.
import { pluralize } from '../../../base/format.ts';
import { formatAddress, type Lsn, type Slot } from '../../../base/units.ts';
import { compareBallots, formatBallot } from '../../common/ballot.ts';
import { beginDiskReplay, replayRecord, type DiskReplayState } from '../algorithm/recovery.ts';
import type { DiskRecord } from '../algorithm/records.ts';
import type { EventRecord } from '../../../core/sim/events.ts';
import type { DiskRow } from '../../../core/sim/inputs.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import { formatEntryPhrase, formatSlotRanges } from '../../../core/narration/narration-helpers.ts';
import type { RecoveredState, RecoveryStep } from '../../../core/narration/recovery.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

/** `rows` are the disk rows before recovery, including torn ones. `after` is the node after the event. */
export function describePaxosRecovery(
  rows: readonly DiskRow<MultiPaxos>[],
  after: SimNode<MultiPaxos>,
  record: EventRecord<MultiPaxos>,
): readonly RecoveryStep[] {
  const builder = new RecoveryStepBuilder(after);
  const remainder = builder.cutTail(rows);
  const damaged = remainder.findIndex((row) => row.flaw !== undefined);
  if (damaged >= 0) {
    builder.records(remainder.slice(0, damaged));
    builder.damage(remainder[damaged]!, remainder.length - damaged - 1);
  } else {
    builder.records(remainder);
    builder.applied(record);
  }
  builder.end();
  return builder.steps;
}

class RecoveryStepBuilder {
  readonly steps: RecoveryStep[] = [];
  private readonly replay: DiskReplayState = beginDiskReplay();
  private readonly voted = new Set<Slot>();
  private readonly after: SimNode<MultiPaxos>;
  private readonly nodeName: string;
  private appliedUpTo: Slot = 0;

  constructor(after: SimNode<MultiPaxos>) {
    this.after = after;
    this.nodeName = formatAddress(after.id);
  }

  /** Describes the torn tail and returns the rows without it. Checksums are verified before any record is replayed. */
  cutTail(rows: readonly DiskRow<MultiPaxos>[]): readonly DiskRow<MultiPaxos>[] {
    let end = rows.length;
    while (end > 0 && rows[end - 1]!.flaw === 'torn') end--;
    for (const row of rows.slice(end).reverse())
      this.addStep(
        'cut',
        `Record ${row.lsn}, ${formatDiskRecord(row.record)}, does not fit its checksum, and the mark that is written after it is missing: ${this.nodeName} crashed before it was synced. It is cut off; nothing that depended on it had left.`,
        ['D7'],
        row.lsn,
      );
    return rows.slice(0, end);
  }

  /** Describes the disk's node identity record, the newest checkpoint, and then the other records in order. */
  records(rows: readonly DiskRow<MultiPaxos>[]): void {
    const newest = newestCheckpoint(rows);
    const first = rows.filter((r) => r.record.type === 'identity');
    if (first.length === 0) this.noIdentity();
    for (const row of [...first, ...(newest === null ? [] : [newest]), ...rows.filter((r) => r !== newest && r.record.type !== 'identity')])
      this.record(row);
  }

  damage(row: DiskRow<MultiPaxos>, behind: number): void {
    const remainder =
      behind === 0
        ? 'though its mark is there: it may have been synced, and others may rely on it'
        : `and ${pluralize(behind, 'record')} follow${behind === 1 ? 's' : ''} it: a crash never leaves that`;
    this.addStep(
      'damage',
      `Record ${row.lsn} does not fit its checksum, ${remainder}. ${this.nodeName} cannot know what it promised.`,
      ['D7', 'D8'],
      row.lsn,
    );
  }

  /** Describes the chosen slots being reapplied in order (rule R3). */
  applied(record: EventRecord<MultiPaxos>): void {
    record.notes.forEach((n, i) => {
      if (n.kind !== 'apply' || (record.noteActors?.[i] ?? record.actor) !== this.after.id) return;
      this.appliedUpTo = n.slot;
      const results = n.results.map((r) => (r.repeated ? 'answered from the session table' : `version ${r.result.version}`));
      const outcome = results.length === 0 ? '' : `: ${[...new Set(results)].join(', ')}`;
      this.addStep(
        'applied',
        `Slot ${n.slot} is known to be chosen: ${formatEntryPhrase(n.entry)} is run through the state machine again${outcome}.`,
        ['R3'],
        0,
      );
    });
  }

  end(): void {
    const { node } = this.after;
    if (node.damage !== null)
      return this.addStep(
        'end',
        `${this.nodeName} takes no part, since ${node.damage}. It does not vote under its old name.`,
        ['D7', 'D8'],
        0,
      );
    const promised = node.promised.round === 0 ? 'it has promised nothing' : `it keeps its promise of ${formatBallot(node.promised)}`;
    const open = [...this.voted].filter((s) => s > node.commitIndex).sort((a, b) => a - b);
    const unknown =
      open.length === 0
        ? ''
        : ` It does not know whether ${formatSlotRanges(open)} ${open.length === 1 ? 'is' : 'are'} chosen: it has voted there, and will hear.`;
    const bound = node.barredUntil > 0 ? ' It refuses every candidate for one whole lease first.' : '';
    this.addStep(
      'end',
      `${this.nodeName} is back: ${promised}, ${node.commitIndex === 0 ? 'knows no slot to be chosen' : `knows slots up to ${node.commitIndex} to be chosen`}, and has applied ${node.appliedIndex === 0 ? 'none' : `up to slot ${node.appliedIndex}`}. It has forgotten who leads.${unknown}${bound}`,
      bound === '' ? ['D7'] : ['D7', 'Q3'],
      0,
    );
  }

  private noIdentity(): void {
    const continues = this.after.node.damage === null;
    this.addStep(
      'identity',
      `No record says whose disk this is: the disk was lost or emptied, and with it what the node had promised.${continues ? ` Rule D8 is off: ${this.nodeName} goes on all the same.` : ''}`,
      ['D8'],
      0,
    );
  }

  private record({ lsn, record: r }: DiskRow<MultiPaxos>): void {
    const { replay: fold } = this;
    const before = { promised: fold.promised, chosenUpTo: fold.commitIndex };
    const covered = isCovered(r, fold);
    const replaced = r.type === 'vote' ? fold.log.vote(r.slot) : undefined;
    replayRecord(fold, r);
    if (r.type === 'vote' && !covered) this.voted.add(r.slot);
    if (r.type === 'checkpoint' && !covered) this.appliedUpTo = r.checkpoint.index;
    const raised = compareBallots(fold.promised, before.promised) > 0 ? formatBallot(fold.promised) : '';
    const chosen = r.type !== 'identity' && r.type !== 'checkpoint' && r.commitIndex > before.chosenUpTo;
    const known = chosen ? ` When it was written, slots up to ${fold.commitIndex} were known to be chosen.` : '';
    const { kind, text, rules } = covered ? this.describeCovered(r, raised) : this.describeRecord(r, raised, replaced !== undefined);
    this.addStep(kind, `Record ${lsn}: ${text}${known}`, known === '' ? rules : [...rules, 'R2'], lsn);
  }

  private describeRecord(r: DiskRecord, raised: string, replaces: boolean): Pick<RecoveryStep, 'kind' | 'text' | 'rules'> {
    switch (r.type) {
      case 'identity': {
        const own = r.node === this.after.id;
        return {
          kind: 'identity',
          text: own ? `this is ${this.nodeName}’s own disk.` : `this disk is ${formatAddress(r.node)}’s.`,
          rules: ['D8'],
        };
      }
      case 'checkpoint': {
        const { index, state } = r.checkpoint;
        const keys = state.items.filter(([, value]) => value !== null).length;
        const promise = raised === '' ? '' : ` The promise of ${raised} was written with it.`;
        const holds = `${pluralize(keys, 'key')} and ${pluralize(state.sessions.length, 'session')}`;
        return {
          kind: 'checkpoint',
          text: `the newest checkpoint is loaded: the state after slot ${index}, with ${holds}.${promise}`,
          rules: ['D7', 'C2'],
        };
      }
      case 'promise':
        return raised === ''
          ? { kind: 'promise', text: `a promise of ${formatBallot(r.ballot)}: a higher one has come back already.`, rules: ['D7'] }
          : { kind: 'promise', text: `the promise of ${raised} is back.`, rules: ['D7', 'A1'] };
      case 'vote': {
        const instead = replaces ? ' It takes the place of an earlier vote there.' : '';
        const promise = raised === '' ? '' : ` A vote is a promise too: ${raised}.`;
        const vote = `the vote for ${formatEntryPhrase(r.entry)} in slot ${r.slot}, ballot ${formatBallot(r.ballot)}, is back`;
        return { kind: 'vote', text: `${vote}.${instead}${promise}`, rules: ['D7', 'A3'] };
      }
      case 'learned':
        return {
          kind: 'learned',
          text: `${formatEntryPhrase(r.entry)} is chosen in slot ${r.slot}: ${this.nodeName} had learned it from another node.`,
          rules: ['D7', 'R2'],
        };
    }
  }

  private describeCovered(r: DiskRecord, raised: string): Pick<RecoveryStep, 'kind' | 'text' | 'rules'> {
    const promise = raised === '' ? '' : ` Its promise counts: ${raised}.`;
    return { kind: 'covered', text: `${formatDiskRecord(r)}: the checkpoint covers it.${promise}`, rules: ['D7', 'D6'] };
  }

  private addStep(kind: RecoveryStep['kind'], text: string, rules: readonly string[], lsn: Lsn): void {
    const { replay: fold, after } = this;
    const end = kind === 'end' && after.node.damage === null;
    const checkpoint = fold.checkpoint?.index ?? 0;
    const then: RecoveredState = {
      promised: fold.promised.round === 0 ? '' : formatBallot(fold.promised),
      checkpoint,
      votes: this.voted.size,
      chosenUpTo: end ? after.node.commitIndex : Math.max(fold.commitIndex, checkpoint),
      appliedUpTo: end ? after.node.appliedIndex : this.appliedUpTo,
    };
    this.steps.push({ kind, lsn, text, rules, then });
  }
}

function newestCheckpoint(rows: readonly DiskRow<MultiPaxos>[]): DiskRow<MultiPaxos> | null {
  let newest: DiskRow<MultiPaxos> | null = null;
  let index = 0;
  for (const row of rows) {
    if (row.record.type !== 'checkpoint' || row.record.checkpoint.index < index) continue;
    newest = row;
    index = row.record.checkpoint.index;
  }
  return newest;
}

// The newest checkpoint is loaded first, and supersedes older checkpoints and all slots up to its index.
function isCovered(r: DiskRecord, { checkpoint }: DiskReplayState): boolean {
  if (checkpoint === null) return false;
  if (r.type === 'checkpoint') return true;
  return (r.type === 'vote' || r.type === 'learned') && r.slot <= checkpoint.index;
}

function formatDiskRecord(r: DiskRecord): string {
  switch (r.type) {
    case 'identity':
      return 'whose disk this is';
    case 'promise':
      return `a promise of ${formatBallot(r.ballot)}`;
    case 'vote':
      return `a vote for ${formatEntryPhrase(r.entry)} in slot ${r.slot}`;
    case 'learned':
      return `${formatEntryPhrase(r.entry)}, learned in slot ${r.slot}`;
    case 'checkpoint':
      return `a checkpoint of slot ${r.checkpoint.index}`;
  }
}
