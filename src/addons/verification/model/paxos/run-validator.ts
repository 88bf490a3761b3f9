// Translates each event of a run to actions of the proved specification, and keeps the first illegal one
// (docs/reference/specifications.md). The specification's state changes only through these actions.
import { assert, spellAddress, type EventNumber, type Lsn, type NodeId, type Slot } from '../../../../base/index.ts';
import { sameBallot, spellBallot, type Ballot, type Entry } from '../../../../consensus/index.ts';
import type { IllegalAction, RunValidator } from '../search/protocol-search.ts';
import { initialMembers } from '../../../../core/sim/config/config.ts';
import type { RunHeader } from '../../../../core/sim/inputs.ts';
import { configuredQuorumSize } from '../../../../core/sim/config/quorums.ts';
import type { DiskRow, EventRecord, SimNode, World, WorldConfig } from '../../../../core/sim/types.ts';
import type { PaxosAction } from '../specification/paxos-actions.ts';
import { PaxosSpecification } from '../specification/paxos-specification.ts';
import type { Entry as SpecificationEntry, Proposal } from '../specification/paxos-voting.ts';
import type { PaxosDecision } from '../../../../protocols/paxos/algorithm/effects.ts';
import type { Message, ReportedVote } from '../../../../protocols/paxos/algorithm/messages.ts';
import type { PaxosNode } from '../../../../protocols/paxos/algorithm/node.ts';
import type { DiskRecord } from '../../../../protocols/paxos/algorithm/records.ts';
import type { MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';
import { describeViolatedPrecondition } from './describe-precondition.ts';

export function makePaxosRunValidator({ config, disks }: RunHeader): RunValidator<MultiPaxos> {
  assert(disks === undefined, 'a validated run starts from empty disks, as the specification does');
  return new PaxosRunValidator(config);
}

/** All nodes share an entry's object, so it is serialized only once. */
const convertedEntries = new WeakMap<Entry, SpecificationEntry>();

function toEntry(entry: Entry): SpecificationEntry {
  let converted = convertedEntries.get(entry);
  if (converted === undefined) {
    converted = { value: JSON.stringify(entry), ...(entry.type === 'configuration' && { members: entry.members.map(spellAddress) }) };
    convertedEntries.set(entry, converted);
  }
  return converted;
}

const toProposal = ({ ballot, slot, entry }: ReportedVote): Proposal => ({ ballot: spellBallot(ballot), slot, entry: toEntry(entry) });

// A row is two records of the specification: its content, and then its commit index.
const contentLsn = (row: Lsn): number => 2 * row;
const commitIndexLsn = (row: Lsn): number => 2 * row + 1;

/** The type of the record that a node writes for this change of its state, if it writes one. */
function recordTypeOf(note: PaxosDecision): DiskRecord['type'] | null {
  if (note.kind === 'promise' && !sameBallot(note.ballot, note.previous)) return 'promise';
  if (note.kind === 'vote' && !note.again) return 'vote';
  if (note.kind === 'chosen' && note.how === 'catch-up') return 'learned';
  return note.kind === 'install' ? 'checkpoint' : null;
}

/** The messages that the event has built, whether they have left or wait for a sync. */
function builtMessages({ sent, held }: EventRecord<MultiPaxos>, { disk }: SimNode<MultiPaxos>): Message[] {
  const waiting = held === 0 ? [] : disk.held.slice(-held).flatMap(({ sends }) => sends);
  return [...sent, ...waiting.slice(-held)].map(({ message }) => message);
}

class PaxosRunValidator implements RunValidator<MultiPaxos> {
  firstIllegalAction: IllegalAction | null = null;
  private readonly specification: PaxosSpecification;
  private readonly oneValue: boolean;
  private event: EventNumber = 0;
  /** The nodes whose promises each node has counted in its latest campaign. */
  private readonly heard = new Map<string, readonly string[]>();
  /** The nodes that have crashed and not recovered yet. */
  private readonly down = new Set<NodeId>();
  /** Set when a failed battery has lost a synced record. The specification assumes that this never happens, so validation ends. */
  private hasLostSyncedRecord = false;

  constructor(config: WorldConfig) {
    this.oneValue = config.oneValue;
    this.specification = new PaxosSpecification({
      members: initialMembers(config.nodes).map(spellAddress),
      alpha: Math.max(config.alpha, config.window),
      quorums: { phase1: configuredQuorumSize(config, 'phase1'), phase2: configuredQuorumSize(config, 'phase2') },
    });
  }

  observe(record: EventRecord<MultiPaxos>, world: World<MultiPaxos>): void {
    const { happening } = record;
    this.event = record.number;
    // A failed fsync makes no rows durable. If the node goes on, its log has a gap, so later syncs do not count either.
    if (happening.kind === 'sync' && happening.rows > 0 && world.node(happening.node).disk.unwritten.length === 0)
      this.sync(happening.node, happening.upTo);
    for (const note of record.worldNotes) if (note.kind === 'crashed') this.crash(world.node(note.node), note.lost);
    this.translateNotesAndRows(record, world);
    // `sent` also lists the earlier messages that an input has delayed or duplicated.
    for (const { from, message, sentBy } of record.sent) if (sentBy === record.number) this.send(spellAddress(from), message);
  }

  forgetHistory(keptSlots: number): void {
    this.specification.forgetHistory(keptSlots);
  }

  private apply(action: PaxosAction): void {
    if (this.firstIllegalAction !== null || this.hasLostSyncedRecord) return;
    if ('slot' in action && action.slot <= this.specification.lastForgottenSlot) {
      // Of the actions in a forgotten slot, only a vote affects other slots, because it is also a promise.
      if (action.kind === 'vote') this.apply({ kind: 'promise', node: action.node, lsn: action.lsn, ballot: action.ballot });
      return;
    }
    const [precondition] = this.specification.apply(action);
    if (precondition !== undefined)
      this.firstIllegalAction = {
        event: this.event,
        precondition,
        says: describeViolatedPrecondition(action, precondition, this.oneValue),
      };
  }

  private sync(id: NodeId, lastRow: Lsn): void {
    this.apply({ kind: 'sync', node: spellAddress(id), lsn: commitIndexLsn(lastRow) });
  }

  /** The rows that survive a crash count as synced. The restart discards the others. */
  private crash({ id, disk }: SimNode<MultiPaxos>, lost: readonly Lsn[]): void {
    const { syncedLsn } = this.specification.node(spellAddress(id)).log;
    if (disk.batteryFailed && lost.some((row) => contentLsn(row) <= syncedLsn)) this.hasLostSyncedRecord = true;
    // A node that a full disk has stopped can crash again, but has already lost its unsynced rows.
    if (!this.down.has(id)) this.sync(id, (lost[0] ?? disk.nextLsn) - 1);
    this.down.add(id);
  }

  /** An event lists its notes and its rows separately. Each note's record, and the rows before it, are written at that note. */
  private translateNotesAndRows(record: EventRecord<MultiPaxos>, world: World<MultiPaxos>): void {
    const { notes, noteActors, written, actor } = record;
    assert(noteActors === null || written.length === 0, 'only the acting node writes rows');
    let nextRow = 0;
    for (const [i, note] of notes.entries()) {
      const type = recordTypeOf(note);
      const ownRow = type === null ? -1 : written.findIndex((row, j) => j >= nextRow && row.record.type === type);
      while (nextRow <= ownRow) this.write(spellAddress(actor), written[nextRow++]!);
      this.translateNote(note, world.node(noteActors?.[i] ?? actor), record);
    }
    while (nextRow < written.length) this.write(spellAddress(actor), written[nextRow++]!);
  }

  private write(node: string, { lsn: row, record }: DiskRow<MultiPaxos>): void {
    if (record.type === 'identity') return;
    const lsn = contentLsn(row);
    if (record.type === 'promise') this.apply({ kind: 'promise', node, lsn, ballot: spellBallot(record.ballot) });
    else if (record.type === 'vote') this.apply({ kind: 'vote', node, lsn, ...toProposal(record) });
    else if (record.type === 'learned') this.apply({ kind: 'write-learned', node, lsn, slot: record.slot, entry: toEntry(record.entry) });
    else this.apply({ kind: 'write-checkpoint', node, lsn, index: record.checkpoint.index });
    this.apply({ kind: 'write-commit-index', node, lsn: commitIndexLsn(row), index: record.commitIndex });
  }

  private translateNote(note: PaxosDecision, actor: SimNode<MultiPaxos>, record: EventRecord<MultiPaxos>): void {
    const node = spellAddress(actor.id);
    switch (note.kind) {
      case 'candidate':
        this.heard.delete(node);
        return this.apply({ kind: 'campaign', node, ballot: spellBallot(note.ballot) });
      case 'promise':
        return this.report(node, note.ballot, builtMessages(record, actor));
      case 'promised':
        this.heard.set(node, [...(this.heard.get(node) ?? []), spellAddress(note.by)]);
        return;
      case 'propose':
        return this.apply({ kind: 'propose', node, heard: this.heard.get(node) ?? [], ...toProposal(note) });
      case 'vote':
        if (note.isTruncated) this.apply({ kind: 'accept-truncated', node, ballot: spellBallot(note.ballot), slot: note.slot });
        return;
      case 'chosen':
        // The specification learns through a log. A decision on one value never affects a vote, and invariant I6 checks it instead.
        if (note.how !== 'catch-up' && !actor.node.settings.oneValue)
          this.apply({ kind: note.how === 'quorum' ? 'choose' : 'learn', node, ...toProposal(note) });
        return;
      case 'truncate':
        return this.apply({ kind: 'truncate', node, index: note.index });
      case 'recover':
        if (note.damage === null) this.restart(actor.node, note.promised);
    }
  }

  /** A separate proposer, or a node that a full disk stops, promises without building a message. */
  private report(node: string, ballot: Ballot, messages: readonly Message[]): void {
    const { lastForgottenSlot } = this.specification;
    for (const message of messages) {
      if (message.type !== 'Promise' || !sameBallot(message.ballot, ballot)) continue;
      const firstSlot = Math.max(message.firstSlot, message.checkpointIndex + 1, lastForgottenSlot + 1);
      const votes = new Map(message.votes.filter(({ slot }) => slot > lastForgottenSlot).map((vote) => [vote.slot, toProposal(vote)]));
      this.apply({ kind: 'report', node, ballot: spellBallot(ballot), firstSlot, votes });
    }
  }

  private restart({ id, log, checkpoint }: PaxosNode, promised: Ballot): void {
    const node = spellAddress(id);
    const entries = new Map<Slot, SpecificationEntry>();
    for (let slot = Math.max(log.floor, this.specification.lastForgottenSlot) + 1; slot <= log.last(); slot++) {
      const entry = log.chosen(slot);
      if (entry !== undefined) entries.set(slot, toEntry(entry));
    }
    this.down.delete(id);
    this.apply({ kind: 'restart', node, ballot: spellBallot(promised), index: checkpoint?.index ?? 0, entries });
    if (log.floor > 0) this.apply({ kind: 'truncate', node, index: log.floor });
  }

  private send(node: string, message: Message): void {
    switch (message.type) {
      case 'Promise':
        return this.apply({ kind: 'send-promise', node, ballot: spellBallot(message.ballot) });
      case 'Accepted': {
        const action = { kind: 'send-accepted', node, ballot: spellBallot(message.ballot), slot: message.slot } as const;
        // The specification already has this message if it is repeated, or if `accept-truncated` has sent it.
        if (!this.specification.hasAccepted(action)) this.apply(action);
        return;
      }
      case 'Accept':
      case 'Heartbeat':
      case 'TakeOver':
        if (message.commitIndex > 0)
          this.apply({ kind: 'announce', node, ballot: spellBallot(message.ballot), index: message.commitIndex });
        return;
      case 'CatchUpReply':
        for (const [i, entry] of message.entries.entries())
          this.apply({ kind: 'send-entry', node, slot: message.fromSlot + i, entry: toEntry(entry) });
        return;
      case 'InstallCheckpoint':
        return this.apply({ kind: 'send-checkpoint', node, index: message.checkpoint.index });
    }
  }
}
