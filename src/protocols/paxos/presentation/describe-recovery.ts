// Describes a Multi-Paxos node's recovery (rule D7): each disk record, then the reapplied slots, then the final state. It uses the engine's
// own replay code (`protocols/paxos/algorithm/recovery.ts`) and the rows that the node actually read, so it cannot diverge from the real
// recovery.
import { pluralize, formatAddress, maxOf, phrase, byVocabulary, type Lsn, type Slot } from '../../../base/index.ts';
import { compareBallots, formatBallot } from '../../../consensus/index.ts';
import { beginDiskReplay, type DiskReplayState } from '../algorithm/recovery.ts';
import type { DiskRecord } from '../algorithm/records.ts';
import type { EventRecord, DiskRow, SimNode } from '../../../core/sim/types.ts';
import { formatEntryPhrase, formatSlotRanges } from '../../../core/narration/narration-helpers.ts';
import { summarizeDamage, type RecoveredState, type RecoveryStep } from '../../../core/narration/recovery.ts';
import { paxosAlgorithmOf, type MultiPaxos } from '../simulation/multi-paxos.ts';
import { logFloorOf } from '../algorithm/checkpoint.ts';
import type { RuleCall } from '../../../consensus/rule-code.ts';
import { fromCodeBallot } from '../algorithm/decisions/code-call.ts';

/** `rows` are the disk rows before recovery, including torn ones. `after` is the node after the event. */
export function describePaxosRecovery(
  rows: readonly DiskRow<MultiPaxos>[],
  after: SimNode<MultiPaxos>,
  record: EventRecord<MultiPaxos>,
): readonly RecoveryStep[] {
  return new RecoveryStepBuilder(rows, after, record).build();
}

class RecoveryStepBuilder {
  private readonly rows: readonly DiskRow<MultiPaxos>[];
  private readonly after: SimNode<MultiPaxos>;
  private readonly record: EventRecord<MultiPaxos>;
  private readonly nodeName: string;
  private readonly steps: RecoveryStep[] = [];
  /** The state that the records described so far have restored. */
  private readonly replay: DiskReplayState = beginDiskReplay();
  /** The slots with a restored vote that the checkpoint does not cover. */
  private readonly voted = new Set<Slot>();
  /** The last slot that the checkpoint contains or that has been applied again. */
  private appliedUpTo: Slot = 0;

  constructor(rows: readonly DiskRow<MultiPaxos>[], after: SimNode<MultiPaxos>, record: EventRecord<MultiPaxos>) {
    this.rows = rows;
    this.after = after;
    this.record = record;
    this.nodeName = formatAddress(after.id);
  }

  build(): readonly RecoveryStep[] {
    const remainder = this.cutTail();
    const damaged = remainder.findIndex((row) => row.flaw !== undefined);
    this.replayRows(damaged < 0 ? remainder : remainder.slice(0, damaged));
    if (damaged < 0) this.describeApplied();
    else this.describeDamage(remainder[damaged]!, remainder.length - damaged - 1);
    this.describeEnd();
    return this.steps;
  }

  /** Describes the torn tail and returns the rows without it. Checksums are verified before any record is replayed. */
  private cutTail(): readonly DiskRow<MultiPaxos>[] {
    const { rows } = this;
    let end = rows.length;
    while (end > 0 && rows[end - 1]!.flaw === 'torn') end--;
    for (const row of rows.slice(end).reverse())
      this.addStep(
        'cut',
        `Record ${row.lsn} (${formatDiskRecord(row.record)}) fails its checksum and has no completion mark, so ${this.nodeName} crashed before the fsync completed. The torn record is discarded.`,
        ['D7'],
        row.lsn,
      );
    return rows.slice(0, end);
  }

  /** Describes the disk's node identity record, the newest checkpoint, and then the other records in order. */
  private replayRows(intact: readonly DiskRow<MultiPaxos>[]): void {
    const newest = newestCheckpoint(intact);
    const first = intact.filter((r) => r.record.type === 'identity');
    if (first.length === 0) this.describeMissingIdentity();
    const { notes, noteActors, actor } = this.record;
    const calls = notes.flatMap((n, i) =>
      n.kind === 'rule-call' && n.call.name === 'restore' && (noteActors?.[i] ?? actor) === this.after.id ? n.call : [],
    );
    if (calls.length > 0) return this.replayRowsByCode(intact, calls);
    for (const row of [
      ...first,
      ...(newest === null ? [] : [newest]),
      ...intact.filter((r) => r !== newest && r.record.type !== 'identity'),
    ])
      this.replayRow(row);
  }

  /** Rule code gets one call for each record with a ballot, in the order of the disk. */
  private replayRowsByCode(intact: readonly DiskRow<MultiPaxos>[], calls: readonly RuleCall<'restore'>[]): void {
    const { replay, after } = this;
    let next = 0;
    for (const row of intact) {
      const { record: r, lsn } = row;
      if (!('ballot' in r)) {
        this.replayRow(row);
        continue;
      }
      const { promised, vote } = calls[next++]!.result;
      paxosAlgorithmOf(after.node.settings).replayRecord(replay, r);
      replay.promised = fromCodeBallot(promised);
      if (r.type === 'vote' && vote !== null && r.slot > after.node.log.floor) this.voted.add(r.slot);
      else if (r.type === 'vote') this.voted.delete(r.slot);
      this.appliedUpTo = replay.checkpoint?.index ?? 0;
      const promise = promised === 0 ? 'no promise' : `a promise for ${phrase('ballot')} ${formatBallot(replay.promised)}`;
      const kept = vote === null ? `no ${phrase('vote')}` : `${phrase('a vote')} from ${formatBallot(fromCodeBallot(vote.ballot))}`;
      this.addStep(
        r.type,
        `Record ${lsn}: restore receives ${formatDiskRecord(r)}. ${this.nodeName} then has ${promise}${r.type === 'vote' ? `, and ${kept} there` : ''}.`,
        [],
        lsn,
      );
    }
  }

  private describeDamage(row: DiskRow<MultiPaxos>, behind: number): void {
    const remainder =
      behind === 0
        ? 'but has its completion mark. It may have been durable, so other nodes may rely on it'
        : `and ${pluralize(behind, 'record')} follow${behind === 1 ? 's' : ''} it. A crash cannot cause that, so the disk is corrupted`;
    this.addStep(
      'damage',
      `Record ${row.lsn} fails its checksum, ${remainder}. ${this.nodeName} cannot know what it promised.`,
      ['D7', 'D8'],
      row.lsn,
    );
  }

  /** Describes the chosen slots being reapplied in order (rule R3). */
  private describeApplied(): void {
    const { record } = this;
    record.notes.forEach((n, i) => {
      if (n.kind !== 'apply' || (record.noteActors?.[i] ?? record.actor) !== this.after.id) return;
      this.appliedUpTo = n.slot;
      const results = n.results.map((r) => (r.repeated ? 'a duplicate' : `version ${r.result.version}`));
      const outcome = results.length === 0 ? '' : ` (${[...new Set(results)].join(', ')})`;
      this.addStep(
        'applied',
        `Slot ${n.slot} is ${this.after.node.settings.rules ? 'treated as' : 'known to be'} chosen, so ${formatEntryPhrase(n.entry)} is applied again${outcome}.`,
        ['R3'],
      );
    });
  }

  private describeEnd(): void {
    const { node } = this.after;
    if (node.damage !== null)
      return this.addStep(
        'end',
        `${this.nodeName} cannot participate, because ${summarizeDamage(node.damage)}. It must not ${phrase('vote:verb')} under its old identity.`,
        ['D7', 'D8'],
      );
    const promised =
      node.promised.round === 0
        ? `It has ${node.settings.rules ? 'restored' : 'made'} no promise`
        : `It has promised ${phrase('ballot')} ${formatBallot(node.promised)}`;
    const open = [...this.voted].filter((s) => s > node.commitIndex).sort((a, b) => a - b);
    const unknown = open.length === 0 ? '' : ` It has ${phrase('voted')} in ${formatSlotRanges(open)}, but does not know the outcome yet.`;
    const bound = node.barredUntil > 0 ? ' It rejects all candidates for one lease period.' : '';
    this.addStep(
      'end',
      `${this.nodeName} has recovered. ${promised}. Its commit index is ${node.commitIndex} and its applied index is ${node.appliedIndex}. It does not know the leader.${unknown}${bound}`,
      bound === '' ? ['D7'] : ['D7', 'Q3'],
    );
  }

  private describeMissingIdentity(): void {
    const continues = this.after.node.damage === null;
    this.addStep(
      'identity',
      `The disk has no identity record, so it was lost or wiped, along with the node’s promises.${continues ? ` ${this.nodeName} rejoins anyway, because rule D8 is disabled.` : ''}`,
      ['D8'],
    );
  }

  private replayRow({ lsn, record: r }: DiskRow<MultiPaxos>): void {
    const { replay } = this;
    const before = { promised: replay.promised, chosenUpTo: replay.commitIndex };
    const covered = isCovered(r, replay);
    const replaced = r.type === 'vote' ? replay.log.vote(r.slot) : undefined;
    paxosAlgorithmOf(this.after.node.settings).replayRecord(replay, r);
    if (r.type === 'vote' && !covered) this.voted.add(r.slot);
    if (r.type === 'checkpoint' && !covered) this.appliedUpTo = r.checkpoint.index;
    const raised = compareBallots(replay.promised, before.promised) > 0 ? formatBallot(replay.promised) : '';
    const chosen = r.type !== 'identity' && r.type !== 'checkpoint' && r.commitIndex > before.chosenUpTo;
    const known = chosen ? ` The record also stores commit index ${replay.commitIndex}.` : '';
    const { kind, text, rules } = covered ? this.describeCovered(r, raised) : this.describeRecord(r, raised, replaced !== undefined);
    this.addStep(kind, `Record ${lsn}: ${text}${known}`, known === '' ? rules : [...rules, 'R2'], lsn);
  }

  private describeRecord(r: DiskRecord, raised: string, replaces: boolean): Pick<RecoveryStep, 'kind' | 'text' | 'rules'> {
    switch (r.type) {
      case 'identity': {
        const own = r.node === this.after.id;
        return {
          kind: 'identity',
          text: own ? `this is ${this.nodeName}’s own disk.` : `this disk belongs to ${formatAddress(r.node)}.`,
          rules: ['D8'],
        };
      }
      case 'checkpoint': {
        const { index, state } = r.checkpoint;
        const keys = state.items.filter(([, value]) => value !== null).length;
        const promise = raised === '' ? '' : ` It also restores the promise for ${phrase('ballot')} ${raised}.`;
        const holds = `${pluralize(keys, 'key')} and ${pluralize(state.sessions.length, 'session')}`;
        return {
          kind: 'checkpoint',
          text: `the newest checkpoint is loaded. It contains the state after slot ${index}, with ${holds}.${promise}`,
          rules: ['D7', 'C2'],
        };
      }
      case 'promise':
        return raised === ''
          ? {
              kind: 'promise',
              text: `the promise for ${phrase('ballot')} ${formatBallot(r.ballot)} is skipped, because an equal or higher promise is already restored.`,
              rules: ['D7'],
            }
          : { kind: 'promise', text: `the promise for ${phrase('ballot')} ${raised} is restored.`, rules: ['D7', 'A1'] };
      case 'vote': {
        const instead = replaces ? ` It replaces an earlier ${phrase('vote')} in that slot.` : '';
        const promise = raised === '' ? '' : ` The ${phrase('vote:counted')} also raises the promise to ${raised}.`;
        const vote = `the ${phrase('vote for:noun')} ${formatEntryPhrase(r.entry)} in slot ${r.slot} (${phrase('ballot')} ${formatBallot(r.ballot)}) is restored`;
        return { kind: 'vote', text: `${vote}.${instead}${promise}`, rules: ['D7', 'A3'] };
      }
      case 'learned':
        return {
          kind: 'learned',
          text: `${formatEntryPhrase(r.entry)} is chosen in slot ${r.slot}. ${this.nodeName} had learned this from another node.`,
          rules: ['D7', 'R2'],
        };
    }
  }

  private describeCovered(r: DiskRecord, raised: string): Pick<RecoveryStep, 'kind' | 'text' | 'rules'> {
    const promise = raised === '' ? '' : ` Its ${phrase('ballot')} still raises the promise to ${raised}.`;
    return { kind: 'covered', text: `${formatDiskRecord(r)} is skipped, because the checkpoint covers it.${promise}`, rules: ['D7', 'D6'] };
  }

  private addStep(kind: RecoveryStep['kind'], text: string, rules: readonly string[], lsn: Lsn = 0): void {
    const { after, replay } = this;
    const end = kind === 'end' && after.node.damage === null;
    const checkpoint = replay.checkpoint?.index ?? 0;
    const then: RecoveredState = {
      promised: replay.promised.round === 0 ? '' : formatBallot(replay.promised),
      checkpoint,
      votes: this.voted.size,
      chosenUpTo: end ? after.node.commitIndex : Math.max(replay.commitIndex, checkpoint),
      appliedUpTo: end ? after.node.appliedIndex : this.appliedUpTo,
    };
    this.steps.push({ kind, lsn, text, rules, then });
  }
}

function newestCheckpoint(rows: readonly DiskRow<MultiPaxos>[]): DiskRow<MultiPaxos> | null {
  const indexOf = ({ record }: DiskRow<MultiPaxos>): Slot => (record.type === 'checkpoint' ? record.checkpoint.index : -1);
  const newest = Math.max(0, maxOf(rows.map(indexOf)));
  return rows.findLast((row) => indexOf(row) === newest) ?? null;
}

// The newest checkpoint is loaded first, and supersedes older checkpoints and all slots up to its log floor.
function isCovered(r: DiskRecord, { checkpoint }: DiskReplayState): boolean {
  if (checkpoint === null) return false;
  if (r.type === 'checkpoint') return true;
  return (r.type === 'vote' || r.type === 'learned') && r.slot <= logFloorOf(checkpoint);
}

function formatDiskRecord(r: DiskRecord): string {
  switch (r.type) {
    case 'identity':
      return 'the node’s identity';
    case 'promise':
      return `a promise for ${phrase('ballot')} ${formatBallot(r.ballot)}`;
    case 'vote':
      return `${byVocabulary('a vote for', 'the acceptance of')} ${formatEntryPhrase(r.entry)} in slot ${r.slot}`;
    case 'learned':
      return `the learned entry for slot ${r.slot}`;
    case 'checkpoint':
      return `a checkpoint at slot ${r.checkpoint.index}`;
  }
}
