// What has happened to each command, from its request through the disks to its reply. A history can start in the middle of a run. Every
// fact in it is true, but a missing fact proves nothing, unless `isComplete` says so.
import { storedVersionOf } from '../../metrics/command-times/stale-reads.ts';
import { appendAt, type EventNumber, type NodeId, type SessionId, type Slot } from '../../../base/index.ts';
import { clientOfSession, compareBallots, sameEntry, type Command, type CommandId } from '../../../consensus/index.ts';
import type { SlotEntry } from '../../claims/parts.ts';
import { isCommandAcknowledged, lastAcknowledgedSequence, type SimClientSession } from '../../sim/cluster/clients.ts';
import {
  messageBallotOf,
  nodeStateReaderOf,
  type AnyEventRecord,
  type AnyInFlightMessage,
  type AnyWorld,
  type InvariantChecks,
  type NodeEvent,
  type SimulationInput,
} from '../../sim/index.ts';
import {
  BEFORE_HISTORY,
  factsOf,
  findErasure,
  type AcknowledgedCommand,
  type Acknowledgment,
  type CommandRecord,
  type EntryFact,
  type EntryRecord,
  type Installation,
} from './facts.ts';
import { contentsOf, LogTracker, type DiskLoss, type Replacement } from './log-tracker.ts';
import { entriesInMessage } from './message-entries.ts';

/** How many of a session's replies from before the history are known. Another number would change the steps of stored runs. */
const RECALLED_ANSWERS = 3;

export class CommandHistory {
  /** The first event that the history has observed. */
  readonly start: EventNumber;
  /** The votes that the current event has replaced with another entry. */
  readonly replacements: Replacement[] = [];
  /** What the current event has removed from the disks. Every crash has an item, even if it loses no row. */
  readonly diskLosses: DiskLoss[] = [];
  /** The checkpoints that nodes have installed from their peers, oldest first. */
  readonly installations: Installation[] = [];
  private readonly bySession = new Map<SessionId, Map<number, CommandRecord>>();
  private readonly bySlot = new Map<Slot, EntryRecord[]>();
  private readonly writesByKey = new Map<string, AcknowledgedCommand[]>();
  private readonly trackers = new Map<NodeId, LogTracker>();
  private readonly world: AnyWorld;
  private readonly checks: InvariantChecks;

  /** `world` and `checks` must be the objects on which the later events are executed. */
  constructor(world: AnyWorld, checks: InvariantChecks) {
    this.world = world;
    this.checks = checks;
    this.start = world.events;
    for (const { id } of world.nodes) this.trackNode(id);
    for (const session of world.sessions) this.readSession(session);
    for (const writes of this.writesByKey.values()) writes.sort((a, b) => a.acknowledgment.at - b.acknowledgment.at);
  }

  /** Call for every event, before its steps are found. `events` are those of the acting node. */
  observe(record: AnyEventRecord, events: readonly NodeEvent[]): void {
    const { number: event, at, actor, happening, worldNotes } = record;
    if (this.replacements.length > 0) this.replacements.length = 0;
    if (this.diskLosses.length > 0) this.diskLosses.length = 0;
    if (this.trackers.size < this.world.nodes.length) this.trackNode(this.world.nodes.length);
    for (const nodeEvent of events) this.observeNodeEvent(record, nodeEvent);
    if (happening.kind === 'sync') this.trackerOf(actor).sync(happening.rows, event);
    // The rows of a power failure have no single writer. They are checkpoints that the nodes take after their restart.
    if (record.noteActors === null) this.observeWrites(record);
    for (const note of worldNotes) {
      if (note.kind === 'invoke') this.addCommand(note).sent.push({ event, to: note.to });
      else if (note.kind === 'answered') this.acknowledge(note, { event, at, sentAt: at - note.afterMicros, result: note.result });
      else if (note.kind === 'crashed') this.diskLosses.push(this.trackerOf(note.node).crash(event));
    }
    if (happening.kind !== 'input') for (const flight of record.sent) this.observeReply(flight);
    else if (!worldNotes.some((note) => note.kind === 'refused')) this.observeInput(happening.input, event);
  }

  command({ session, sequence }: CommandId): CommandRecord | undefined {
    return this.bySession.get(session)?.get(sequence);
  }

  commands(): CommandRecord[] {
    return [...this.bySession.values()].flatMap((commands) => [...commands.values()]);
  }

  entriesInSlot(slot: Slot): readonly EntryRecord[] {
    return this.bySlot.get(slot) ?? [];
  }

  /** Returns the record of an entry that has been proposed in its slot. It has no facts if they all precede the history. */
  addEntry({ slot, entry }: SlotEntry): EntryRecord {
    for (const known of this.entriesInSlot(slot)) if (known.entry === entry || sameEntry(known.entry, entry)) return known;
    const added: EntryRecord = { slot, entry, facts: [] };
    appendAt(this.bySlot, slot, added);
    if (entry.type === 'commands') for (const command of entry.commands) this.addCommand(command).entries.push(added);
    return added;
  }

  /** The acknowledged commands that have changed the key, in the order of their replies. */
  writesTo(key: string): readonly AcknowledgedCommand[] {
    return this.writesByKey.get(key) ?? [];
  }

  isAcknowledged(command: CommandId): boolean {
    return isCommandAcknowledged(this.world, command);
  }

  /** Whether the record has all that has happened to the entry in this run. */
  isComplete({ facts: [first], entry }: EntryRecord): boolean {
    if (this.start === 0) return true;
    // After a retry, two leaders can each propose the same command as a new entry in one slot.
    const isRecent = (command: Command): boolean => (this.command(command)!.sent[0]?.event ?? BEFORE_HISTORY) >= this.start;
    return first?.kind === 'proposed' && first.isNew && entry.type === 'commands' && entry.commands.some(isRecent);
  }

  private trackNode(node: NodeId): void {
    this.trackers.set(node, new LogTracker(this.world, node, (entry, fact) => this.addFact(entry, fact)));
  }

  private trackerOf(node: NodeId): LogTracker {
    return this.trackers.get(node)!;
  }

  /** A session keeps its open command and its latest replies, however old they are. */
  private readSession(state: SimClientSession): void {
    const { id: session, sequence, operation, last, since } = state;
    // Only the user's sessions keep several replies. The others have the time of the last one only while they are idle.
    const answers =
      state.answers.length === 0 && last !== null && operation === null ? [{ ...last, since }] : state.answers.slice(-RECALLED_ANSWERS);
    const firstSequence = lastAcknowledgedSequence(state) - answers.length + 1;
    for (const [i, { since: sentAt, afterMicros, result, ...answer }] of answers.entries()) {
      const command = { session, sequence: firstSequence + i, operation: answer.operation };
      this.acknowledge(command, { event: BEFORE_HISTORY, at: sentAt + afterMicros, sentAt, result });
    }
    if (operation !== null) this.addCommand({ session, sequence, operation }).sent.push({ event: BEFORE_HISTORY, to: state.to });
  }

  private addCommand({ session, sequence, operation }: Command): CommandRecord {
    if (!this.bySession.has(session)) this.bySession.set(session, new Map());
    const commands = this.bySession.get(session)!;
    if (!commands.has(sequence)) {
      const command = { client: clientOfSession(session), session, sequence, operation };
      commands.set(sequence, { command, sent: [], entries: [], absentKeyVersion: null, acknowledgment: null });
    }
    return commands.get(sequence)!;
  }

  private addFact(entry: SlotEntry, fact: EntryFact): void {
    this.addEntry(entry).facts.push(fact);
  }

  private acknowledge(command: Command, acknowledgment: Acknowledgment): void {
    const record = Object.assign(this.addCommand(command), { acknowledgment });
    if (command.operation.op !== 'get' && acknowledgment.result.ok !== false) appendAt(this.writesByKey, command.operation.key, record);
  }

  private observeNodeEvent({ number: event, actor: node, happening }: AnyEventRecord, e: NodeEvent): void {
    if (e.kind === 'propose') this.addFact(e, { kind: 'proposed', event, node, ballot: e.ballot, isNew: e.why === 'new' });
    else if (e.kind === 'chosen') this.confirmChoice(this.addEntry(e));
    else if (e.kind === 'apply') this.addFact(e, { kind: 'applied', event, node, results: e.results });
    else if (e.kind === 'recovered') this.trackerOf(node).rereadVotes();
    else if (e.kind === 'installed') {
      this.trackerOf(node).rereadVotes();
      if (happening.kind === 'deliver')
        this.installations.push({ event, node, index: e.index, from: e.from, sentBy: happening.flight.sentBy });
    } else if ((e.kind === 'rejected' || e.kind === 'ignore') && happening.kind === 'deliver')
      this.observeRejection(happening.flight, event);
  }

  /** A node that treats an entry as chosen can be wrong, so the fact comes from the invariant checks, which forget it after a checkpoint. */
  private confirmChoice({ slot, entry, facts }: EntryRecord): void {
    const chosen = facts.some((fact) => fact.kind === 'chosen') ? undefined : this.checks.chosen(slot);
    if (chosen !== undefined && sameEntry(chosen.entry, entry)) facts.push({ kind: 'chosen', event: chosen.event });
  }

  private observeRejection({ to: node, message }: AnyInFlightMessage, event: EventNumber): void {
    if (message.type !== 'Accept' && message.type !== 'AppendEntries') return;
    const { status, node: state } = this.world.node(node);
    if (status !== 'up' || compareBallots(nodeStateReaderOf(this.world).promised(state), messageBallotOf(message)!) <= 0) return;
    for (const entry of entriesInMessage(message)) this.addFact(entry, { kind: 'rejected', event, node });
  }

  private observeWrites({ number: event, actor: node, written }: AnyEventRecord): void {
    for (const row of written) {
      const contents = contentsOf(this.world, row);
      const replacement = this.trackerOf(node).write(row, contents, event);
      if (replacement !== null) this.replacements.push(replacement);
      if (contents.checkpoint !== undefined) this.observeCheckpoint(node, contents.checkpoint.index, event);
    }
  }

  /** Marks the chosen entries from `index` back to the node's previous checkpoint. */
  private observeCheckpoint(node: NodeId, index: Slot, event: EventNumber): void {
    for (let slot = index; slot > 0; slot--) {
      const facts = this.entriesInSlot(slot).find((entry) => entry.facts.some((fact) => fact.kind === 'chosen'))?.facts;
      if (facts === undefined || facts.some((fact) => fact.kind === 'checkpointed' && fact.node === node)) return;
      facts.push({ kind: 'checkpointed', event, node });
    }
  }

  private observeReply({ from, message }: AnyInFlightMessage): void {
    const read = message.type === 'Reply' && message.result.version === 0 ? this.command(message) : undefined;
    if (read?.command.operation.op !== 'get') return;
    const { key } = read.command.operation;
    if (!this.writesByKey.has(key)) return;
    read.absentKeyVersion = Math.max(read.absentKeyVersion ?? 0, storedVersionOf(this.world, from, key));
  }

  private observeInput(input: SimulationInput, event: EventNumber): void {
    if (input.kind === 'power-failure') for (const { id } of this.world.nodes) this.trackNode(id);
    else if (input.kind === 'damage') this.diskLosses.push(this.trackerOf(input.node).damage(input.lsn, event));
    else if (input.kind === 'lose-disk') this.observeWipe(input.node, event);
  }

  private observeWipe(node: NodeId, event: EventNumber): void {
    const loss = this.trackerOf(node).wipe(event);
    this.diskLosses.push(loss);
    const covered = loss.rows.reduce((slot, row) => Math.max(slot, this.world.rules.checkpointIn(row.record)), 0);
    for (const entry of [...this.bySlot.values()].flat()) {
      const wasInCheckpoint = entry.slot <= covered && factsOf(entry, 'checkpointed').some((fact) => fact.node === node);
      if (wasInCheckpoint && findErasure(entry, node) === undefined)
        entry.facts.push({ kind: 'erased', event, node, ballot: null, cause: 'wipe' });
    }
  }
}
