// Invariants I1–I14, independent of the protocol code. They observe sent messages, writes, crashes, applied entries,
// replies and disks, never a node's internal state. Amortized O(1) per event. Cloned with each saved simulation state.
import { nodeName, type EventNumber, type NodeId, type Slot } from '../../../base/index.ts';
import type { PaxosDecision, PaxosDecisionOfKind } from '../algorithm/effects.ts';
import type { Message } from '../algorithm/messages.ts';
import type { EventRecord, Flight, Violation, SimNode, World, InvariantChecks } from '../../../core/sim/types.ts';
import { codeTraitsOf, isConfiguredWitness, quorumSettings } from '../../../core/sim/config/quorums.ts';
import { initialMembers } from '../../../core/sim/config/config.ts';
import { ReplyChecker } from './reply-checker.ts';
import { ApplyChecker } from './apply-checker.ts';
import { CheckpointChecker, checkpointIndexOnDisk } from './checkpoint-checker.ts';
import { ChosenEntryTracker, MembershipTracker, type ChosenEntry, type ObservedVote } from './choice-tracker.ts';
import { initCheckersFromDisks } from './seed-from-disks.ts';
import { AcceptorPromiseChecker } from './promise-checker.ts';
import { ReadChecker } from '../../../core/checks/read-checker.ts';
import { hasOldBehavior } from '../../../consensus/old-behavior.ts';
import { emptyInvariantCounts } from './titles.ts';
import {
  makeInvariantFinding,
  formatNodesOrNobody,
  type InvariantFinding,
  type InvariantCheckCounts,
} from '../../../core/checks/findings.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { nodeBitmask, type Ballot, sameEntry, formatEntry } from '../../../consensus/index.ts';
import { PaxosRecoverabilityChecker } from './paxos-recoverability.ts';

const IGNORED_COUNTS = emptyInvariantCounts();

/** Whether rule code leaves a vote in the slot that is not the one that the Accept asks for. This affects only the text of a violation. */
function altersVote(note: PaxosDecision, slot: Slot): boolean {
  if (note.kind !== 'rule-call' || note.slot !== slot || note.call.name !== 'onAccept') return false;
  const [, accept] = note.call.args;
  const { vote } = note.call.result;
  return vote?.ballot !== accept.ballot || vote.value !== accept.value;
}

/** All Multi-Paxos invariant checks for one run. Create before the first event. Mutable; clone with the simulation state. */
export class PaxosChecks implements InvariantChecks {
  private counts: InvariantCheckCounts = emptyInvariantCounts();
  /** The entries that the invariants treat as chosen. A vote counts once it is synced or its Accepted is sent. */
  private choices: ChosenEntryTracker;
  /**
   * The entries that are chosen: a copy of `choices` that counts only synced votes. Null until a node reports an unsynced vote, or a ballot
   * proposes a second entry.
   */
  private syncedChoices: ChosenEntryTracker | null = null;
  private promises: AcceptorPromiseChecker;
  private applied: ApplyChecker;
  private answers = new ReplyChecker();
  private reads = new ReadChecker();
  private checkpoints: CheckpointChecker;
  recoverability: PaxosRecoverabilityChecker;
  /** Violations found in the current event. */
  private found: InvariantFinding[] = [];
  /** A violation already present on the initial disks, reported at the first event. */
  private before: InvariantFinding | null = null;

  constructor(world: World<MultiPaxos>) {
    const { nodes } = world;
    const fresh = world.header.disks === undefined && world.events === 0;
    this.choices = new ChosenEntryTracker(
      new MembershipTracker(
        initialMembers(world.header.config.nodes),
        quorumSettings(world.config),
        hasOldBehavior(world.config, 'votes-name-configuration'),
      ),
      world.config.oneValue,
    );
    this.checkpoints = new CheckpointChecker(nodes.length);
    this.recoverability = new PaxosRecoverabilityChecker(world);
    this.promises = new AcceptorPromiseChecker(nodes.length, world.config.oneValue, world.config.rules !== undefined);
    this.applied = new ApplyChecker(nodes.length, fresh);
    const initialViolation = fresh
      ? null
      : initCheckersFromDisks(world, this.choices, this.promises, this.applied, this.answers, this.reads);
    if (world.config.rules !== undefined) for (const n of nodes) this.promises.assumeVotesSent(n.id, n.disk);
    if (world.events === 0) this.before = initialViolation;
  }

  get tried(): Readonly<Record<string, number>> {
    return this.counts;
  }

  observe(record: EventRecord<MultiPaxos>, world: World<MultiPaxos>): Violation | null {
    if (this.found.length > 0) this.found = [];
    this.report(this.before);
    this.before = null;
    this.inspectEvent(record, world);
    if (this.found.length > 0) this.recoverability.stop(); // I14 assumes the other invariants.
    this.report(this.recoverability.observe(record, world, this.syncedChoices ?? this.choices, this.counts));
    return this.found.length === 0 ? null : { ...this.found[0]!, event: record.number };
  }

  allFound(event: EventNumber): readonly Violation[] {
    return this.found.map((f) => ({ ...f, event }));
  }

  /** Returns the entry for which a quorum has synced votes in one ballot, even if no node knows it yet. */
  chosen(slot: Slot): ChosenEntry | undefined {
    return (this.syncedChoices ?? this.choices).get(slot);
  }

  lastChosen(): Slot {
    return (this.syncedChoices ?? this.choices).last();
  }

  isQuorum(slot: Slot, voters: number): boolean {
    return this.choices.memberships().isQuorum(slot, voters);
  }

  isForgotten(slot: Slot): boolean {
    return (this.syncedChoices ?? this.choices).isForgotten(slot);
  }

  appliedBy(node: NodeId): Slot {
    return this.applied.appliedIndexOf(node);
  }

  clone(): PaxosChecks {
    const copy = Object.create(PaxosChecks.prototype) as PaxosChecks;
    copy.found = [];
    copy.before = this.before;
    copy.counts = { ...this.counts };
    copy.choices = this.choices.clone();
    copy.syncedChoices = this.syncedChoices?.clone(copy.choices.memberships()) ?? null;
    copy.promises = this.promises.clone();
    copy.applied = this.applied.clone();
    copy.answers = this.answers.clone();
    copy.reads = this.reads.clone();
    copy.checkpoints = this.checkpoints.clone();
    copy.recoverability = this.recoverability.clone();
    return copy;
  }

  // Processes crashes, syncs, writes, node decisions and then sent messages, because later checks depend on earlier ones.
  private inspectEvent(record: EventRecord<MultiPaxos>, world: World<MultiPaxos>): void {
    const { number, actor, happening, written, notes, noteActors, sent } = record;
    if (happening.kind === 'input') this.onInput(record, world);
    else if (happening.kind === 'sync' && world.node(actor).status === 'crashed') this.onCrash(actor, world, number);
    else if (happening.kind === 'sync') this.onSynced(world.node(actor), happening.rows, number);
    for (let i = 0; i < written.length; i++) {
      const r = written[i]!.record;
      if (r.type !== 'vote') continue;
      const isAltered = world.config.rules !== undefined && notes.some((note) => altersVote(note, r.slot));
      this.report(this.onProposal(actor, isAltered ? { ...r, isAltered } : r, number));
    }
    for (let i = 0; i < notes.length; i++) this.onNote(noteActors?.[i] ?? actor, notes[i]!, number, world);
    for (let i = 0; i < record.worldNotes.length; i++) this.reads.onWorldNote(record.worldNotes[i]!, number);
    let last: Message | null = null; // A broadcast message is checked once.
    for (let i = 0; i < sent.length; i++) {
      const flight = sent[i]!;
      if (flight.message !== last && flight.sentBy === number) this.report(this.onSend(flight, number, world));
      last = flight.message;
    }
  }

  private report(found: InvariantFinding | null): void {
    if (found !== null) this.found.push(found);
  }

  private onInput(record: EventRecord<MultiPaxos>, world: World<MultiPaxos>): void {
    const { happening, worldNotes, number } = record;
    for (const n of worldNotes) {
      if (n.kind === 'refused') return;
      if (n.kind === 'added') {
        this.promises.onAdded(n.node);
        this.checkpoints.reset(n.node);
      }
      if (n.kind === 'crashed') this.onCrash(n.node, world, number);
    }
    if (happening.kind === 'input' && (happening.input.kind === 'lose-disk' || happening.input.kind === 'damage')) {
      this.promises.onDiskDamaged(happening.input.node, number);
      this.checkpoints.reset(happening.input.node);
    }
  }

  private onCrash(node: NodeId, world: World<MultiPaxos>, event: EventNumber): void {
    const crashed = world.node(node);
    this.onSynced(crashed, crashed.disk.durable, event); // Unsynced records that survive a crash are durable from then on.
    this.report(this.promises.onCrash(node, crashed.disk, event, this.counts));
    const harmed = (n: NodeId): boolean => this.promises.isDiskDamaged(n);
    this.report(this.answers.onCrash(crashed, world.nodes, harmed, this.choices, event, this.counts));
  }

  private onNote(node: NodeId, note: PaxosDecision, event: EventNumber, world: World<MultiPaxos>): void {
    switch (note.kind) {
      case 'apply':
        return this.applied.onApply(node, note, this.choices, this.reads, this.counts, this.found);
      case 'recover':
        return this.onRecover(node, event, world);
      case 'lead':
        return this.onLead(note.ballot, note.quorum, event);
      case 'read':
        return this.report(
          this.reads.onLeaseRead(node, note, this.choices.memberships().configurationAt(note.index + 1).slot, event, this.counts),
        );
      case 'chosen':
        if (world.config.oneValue) return this.onDecisionLearned(node, note);
        return note.how === 'quorum' ? this.onCounted(node, note.slot) : undefined;
      case 'install':
        this.applied.resetAppliedIndex(node, note.index);
        return this.onCheckpoint(node, note, world);
      case 'checkpoint':
        if (note.stage === 'written') this.onCheckpoint(node, note, world);
        return;
      case 'truncate':
        return this.onTruncate(node, note.index, world);
      default:
        return;
    }
  }

  private onCheckpoint(node: NodeId, note: PaxosDecisionOfKind<'checkpoint' | 'install'>, world: World<MultiPaxos>): void {
    const digest = isConfiguredWitness(world.config, node) ? undefined : this.applied.digestAt(note.index); // Rule W2: a witness stores no state.
    this.report(this.checkpoints.onCheckpoint(node, note, this.choices, digest, this.counts));
  }

  // Ignores a leader elected by an obsolete configuration, because it cannot propose in any slot.
  private onLead(ballot: Ballot, quorum: readonly NodeId[], event: EventNumber): void {
    const members = this.choices.memberships();
    const next = this.choices.chosenPrefix() + 1;
    if (members.isQuorum(next, nodeBitmask(quorum), 'phase1'))
      this.reads.onLead({ ballot, configuration: members.configurationAt(next).slot, event });
  }

  private onRecover(node: NodeId, event: EventNumber, world: World<MultiPaxos>): void {
    const n = world.node(node);
    this.promises.onRestart(node);
    this.applied.resetAppliedIndex(node, checkpointIndexOnDisk(n, n.disk.rows.length));
    this.report(this.promises.onCrash(node, n.disk, event, this.counts));
    if (world.config.rules !== undefined) this.promises.assumeVotesSent(node, n.disk);
  }

  private onTruncate(node: NodeId, index: Slot, world: World<MultiPaxos>): void {
    const found = this.checkpoints.onTruncate(world.node(node), index, this.counts);
    this.report(found);
    if (found !== null) return;
    this.promises.onTruncate(node, index);
    const truncatedIndex = this.checkpoints.commonFloor(world.nodes.length);
    this.choices.forget(truncatedIndex);
    this.syncedChoices?.forget(truncatedIndex);
    this.applied.forget(truncatedIndex);
  }

  // Nothing is applied in Paxos for one value, so invariant I6 checks what a node learns.
  private onDecisionLearned(node: NodeId, { slot, entry }: PaxosDecisionOfKind<'chosen'>): void {
    this.counts.I6!++;
    const chosen = this.choices.get(slot);
    if (chosen !== undefined && sameEntry(chosen.entry, entry)) return;
    const summary = `${nodeName(node)} learns a value that ${chosen === undefined ? 'is not chosen' : 'differs from the first chosen value'}.`;
    const belief = `${nodeName(node)} treats ${formatEntry(entry)} as chosen.`;
    this.report(makeInvariantFinding('I6', [node], slot, summary, belief, `However, ${this.choices.describeVotes(slot)}.`));
  }

  // Invariant I13: when a leader treats a slot as chosen, the votes must form a quorum of that slot's configuration.
  private onCounted(node: NodeId, slot: Slot): void {
    const members = this.choices.memberships();
    if (!members.changed()) return;
    this.counts.I13!++;
    if (this.choices.isForgotten(slot) || this.choices.get(slot) !== undefined) return;
    const summary = `${nodeName(node)} treats slot ${slot} as chosen without a quorum of that slot’s members.`;
    const governed = `The members for slot ${slot} are ${formatNodesOrNobody(members.membersForSlot(slot))}.`;
    this.report(makeInvariantFinding('I13', [node], slot, summary, governed, `In that slot, ${this.choices.describeVotes(slot)}.`));
  }

  private onSend(flight: Flight<MultiPaxos>, event: EventNumber, { config }: World<MultiPaxos>): InvariantFinding | null {
    const { from, message: m } = flight;
    switch (m.type) {
      case 'Prepare':
        return this.promises.onOwnBallot(from, m.ballot, event, this.counts);
      case 'Promise':
        if (config.rules !== undefined) return this.promises.onPromiseOfCode(from, m.ballot, event, this.counts);
        return this.promises.onPromise(from, m.ballot, event, this.counts);
      case 'Accept':
        this.report(this.promises.onOwnBallot(from, m.ballot, event, this.counts));
        return this.onProposal(from, m, event);
      case 'Accepted':
        if (config.rules !== undefined)
          this.report(this.promises.onVoteOfCode(from, m, codeTraitsOf(config)!.guardsEachSlot, event, this.counts));
        else this.report(this.promises.onVote(from, m.ballot, m.slot, event, this.counts));
        if (this.syncedChoices === null) {
          if (!this.choices.needsVote(from, m.ballot, m.slot)) return null;
          this.syncedChoices = this.choices.clone(this.choices.memberships());
        }
        return this.onVote(from, m.ballot, m.slot, event);
      case 'Reply':
        if (m.mode === 'log') return this.answers.onReply(from, m, event, this.applied, this.counts);
        return this.reads.onReply(from, m, event, this.counts);
      default:
        return null;
    }
  }

  private onProposal(node: NodeId, proposal: ObservedVote & { readonly slot: Slot }, event: EventNumber): InvariantFinding | null {
    const found = this.choices.onProposal(node, proposal, event, this.counts);
    if (found?.invariant === 'I2') this.syncedChoices ??= this.choices.clone(this.choices.memberships());
    return found;
  }

  // Counts the votes in the last `rows` durable rows of the node's disk.
  private onSynced({ id, disk }: SimNode<MultiPaxos>, rows: number, event: EventNumber): void {
    for (let i = disk.durable - rows; i < disk.durable; i++) {
      const { record, flaw } = disk.rows.get(i)!;
      if (record.type !== 'vote' || flaw !== undefined) continue;
      this.syncedChoices?.onSyncedVote(id, record, event, IGNORED_COUNTS);
      this.report(this.onVote(id, record.ballot, record.slot, event));
    }
  }

  private onVote(node: NodeId, ballot: Ballot, slot: Slot, event: EventNumber): InvariantFinding | null {
    const outcome = this.choices.onVote(node, ballot, slot, event, this.counts);
    if (outcome === null || 'invariant' in outcome) return outcome;
    this.answers.onChosen(outcome.entry, slot);
    this.recoverability.scheduleCheck(slot, slot);
    return null;
  }
}
