// Divides the recovery of one node into stages (rules D7, RP1). The engine recovers within one event, so the stages come from the node's
// disk and the event's notes. The cost is one pass over each.
import type { Lsn, NodeId, Slot } from '../../../base/index.ts';
import { compareBallots, sameBallot, NO_BALLOT, type CommonNodeDecision } from '../../../consensus/index.ts';
import type { RecoveryAction, RecoveryActionClaims, ReplayedMemory, StateValues } from '../../claims/recovery-claims.ts';
import type { VoidCause } from '../../claims/void-cause.ts';
import { nodeStateReaderOf, type AnySimNode, type DiskRow, type NodeEvent } from '../../sim/index.ts';
import { frameBuilderOf, type RecordContents } from '../../view/protocol-view.ts';
import { findVoidRecords } from '../../view/record-status.ts';
import { isApplyNote, isWitnessNode, type StepContext } from '../step-context.ts';
import { hasAlwaysBeenSafe, isTornRecordHarmless } from './sync-doubts.ts';

/** A longer replay has three stages: its first entry, those in between, and its last entry. */
const MAX_SINGLE_ENTRIES = 4;
const MAX_CURSOR_RECORDS = 32;
const MAX_SHOWN_VALUES = 4;

export type RecoveryStage = {
  [K in RecoveryAction]: {
    readonly action: K;
    readonly fields: RecoveryActionClaims[K];
    /** The records that the action uses. */
    readonly lsns: readonly Lsn[];
    /** The node's memory after the action. */
    readonly memory: ReplayedMemory;
    /** Why the records of `entries-skipped` are void. */
    readonly voidCauses?: readonly VoidCause[];
  };
}[RecoveryAction];

export const EMPTY_MEMORY: ReplayedMemory = { promise: null, values: [], keyCount: 0, appliedIndex: 0 };

type ApplyNote = Extract<CommonNodeDecision, { kind: 'apply' }>;
type Stored<K extends keyof RecordContents> = NonNullable<RecordContents[K]> & { readonly lsn: Lsn };

/** The records that decide a recovery. */
interface DiskSummary {
  damaged: DiskRow | null;
  checkpoint: Stored<'checkpoint'> | null;
  /** The first record with the highest ballot, and in Raft with the last vote in that term. */
  promise: Stored<'promise'> | null;
  /** The last vote and the learned entry of each slot. */
  readonly votes: Map<Slot, Lsn>;
  readonly learned: Map<Slot, Lsn>;
}

function summarizeDisk({ world }: StepContext, { disk }: AnySimNode): DiskSummary {
  const builder = frameBuilderOf(world);
  const found: DiskSummary = { damaged: null, checkpoint: null, promise: null, votes: new Map(), learned: new Map() };
  // Any later row was written after the recovery.
  for (let i = 0; i < disk.durable; i++) {
    const row = disk.rows.get(i)!;
    if (row.flaw !== undefined) return { ...found, damaged: row };
    const { lsn } = row;
    const { checkpoint, promise, stored } = builder.recordContents(row.record);
    if (checkpoint && checkpoint.index >= (found.checkpoint?.index ?? 0)) found.checkpoint = { ...checkpoint, lsn };
    if (stored) (stored.ballot === null ? found.learned : found.votes).set(stored.slot, lsn);
    if (promise === undefined) continue;
    const order = compareBallots(promise.ballot, found.promise?.ballot ?? NO_BALLOT);
    if (order > 0 || (order === 0 && found.promise !== null && promise.votedFor !== found.promise.votedFor))
      found.promise = { ...promise, lsn };
  }
  return found;
}

class RecoveryStageBuilder {
  private readonly c: StepContext;
  private readonly sim: AnySimNode;
  private readonly disk: DiskSummary;
  private readonly stages: RecoveryStage[] = [];
  /** The state so far. The key that was written last comes last. */
  private readonly values = new Map<string, string>();
  private promise: ReplayedMemory['promise'] = null;
  private appliedIndex: Slot = 0;

  constructor(c: StepContext, node: NodeId) {
    this.c = c;
    this.sim = c.world.node(node);
    this.disk = summarizeDisk(c, this.sim);
  }

  build(notes: readonly NodeEvent[], isFolded: boolean): RecoveryStage[] {
    this.checkRecords();
    if (this.sim.node.damage !== null) return this.stages;
    this.loadCheckpoint();
    this.restorePromise();
    const applied = notes.filter(isApplyNote);
    for (const part of isFolded ? [applied] : divideReplay(applied)) if (part.length > 0) this.replayEntries(part);
    this.restoreEntries();
    // A witness passes its chosen slots without a note.
    const { appliedIndex } = this.sim.node;
    const stages = this.stages.map((stage) =>
      stage === this.stages.at(-1) ? { ...stage, memory: { ...stage.memory, appliedIndex } } : stage,
    );
    // Stored stops count the substeps, so this stage follows those of earlier releases.
    return [...stages, ...this.skipVoidRecords(stages.at(-1)?.memory ?? EMPTY_MEMORY)];
  }

  private skipVoidRecords(memory: ReplayedMemory): RecoveryStage[] {
    const records = findVoidRecords(this.c.world, this.sim.disk);
    if (records.length === 0) return [];
    const slots = [...new Set(records.map(({ slot }) => slot))].sort((a, b) => a - b);
    const fields = { node: this.sim.id, count: records.length, slots, ...(records.length === 1 && { entry: records[0]!.entry }) };
    const lsns = records.slice(-MAX_CURSOR_RECORDS).map(({ lsn }) => lsn);
    return [{ action: 'entries-skipped', fields, lsns, memory, voidCauses: [...new Set(records.map(({ cause }) => cause))] }];
  }

  private checkRecords(): void {
    const { c, sim } = this;
    const { id: node, disk } = sim;
    const cut = c.record.worldNotes.find((note) => note.kind === 'cut-tail' && note.node === node);
    if (cut?.kind === 'cut-tail') this.add('tail-cut', { node, isHarmless: isTornRecordHarmless(c, node) }, cut.lsns);
    const { damaged } = this.disk;
    if (damaged !== null)
      this.add('damage-found', { node, lsn: damaged.lsn, isLast: damaged === disk.rows.get(disk.durable - 1) }, [damaged.lsn]);
    if (disk.durable === 0) this.add('disk-found-empty', { node }, []);
  }

  private loadCheckpoint(): void {
    const { checkpoint } = this.disk;
    if (checkpoint === null) return;
    for (const [key, value] of checkpoint.state.items) if (value !== null) this.values.set(key, value);
    this.appliedIndex = checkpoint.index;
    const { id: node } = this.sim;
    const values = this.values.size > MAX_SHOWN_VALUES ? null : [...this.values];
    this.add('checkpoint-loaded', { node, slot: checkpoint.index, values, isWitness: isWitnessNode(this.c, node) }, [checkpoint.lsn]);
  }

  private restorePromise(): void {
    const { c, sim } = this;
    const stored = this.disk.promise;
    if (stored === null) return;
    const reader = nodeStateReaderOf(c.world);
    const ballot = reader.promised(sim.node);
    const promise = { ballot, ...(reader.votedFor && { votedFor: reader.votedFor(sim.node) }) };
    this.promise = ballot.round === 0 ? null : promise;
    if (sameBallot(ballot, stored.ballot))
      this.add('promise-restored', { node: sim.id, ...promise, isSafe: hasAlwaysBeenSafe(c) }, [stored.lsn]);
    else this.add('promise-misread', { node: sim.id, ballot, stored: stored.ballot }, [stored.lsn]);
  }

  private replayEntries(notes: readonly ApplyNote[]): void {
    const { learned, votes } = this.disk;
    const details = notes.length === 1 ? this.describeEffect(notes[0]!) : {};
    for (const note of notes) this.apply(note);
    const range = { first: notes[0]!.slot, last: notes.at(-1)!.slot, count: notes.length };
    const lsns = notes.slice(-MAX_CURSOR_RECORDS).flatMap(({ slot }) => learned.get(slot) ?? votes.get(slot) ?? []);
    this.add('entries-replayed', { node: this.sim.id, ...range, ...details }, lsns);
  }

  private describeEffect({
    entry,
    results,
  }: ApplyNote): Pick<RecoveryActionClaims['entries-replayed'], 'entry' | 'overwritten' | 'isDuplicate'> {
    if (entry.type !== 'commands' || entry.commands.length !== 1) return { entry };
    const [{ operation }, { repeated, result }] = [entry.commands[0]!, results[0]!];
    if (repeated) return { entry, isDuplicate: true };
    const old = this.values.get(operation.key);
    const overwrites = old !== undefined && 'value' in operation && result.ok !== false && operation.value !== old;
    return overwrites ? { entry, overwritten: [operation.key, old] } : { entry };
  }

  private apply({ slot, entry, results }: ApplyNote): void {
    this.appliedIndex = slot;
    if (entry.type !== 'commands') return;
    entry.commands.forEach(({ operation }, i) => {
      const { repeated, result } = results[i]!;
      if (repeated || result.ok === false || operation.op === 'get') return;
      this.values.delete(operation.key);
      if (operation.op !== 'delete') this.values.set(operation.key, operation.value);
    });
  }

  private restoreEntries(): void {
    const { c, sim } = this;
    const { id, node } = sim;
    if (frameBuilderOf(c.world).storesOnlyProposals?.(sim) === true) return;
    const reader = nodeStateReaderOf(c.world);
    const isWitness = isWitnessNode(c, id);
    const slots: Slot[] = [];
    for (let slot = (isWitness ? node.log.floor : node.commitIndex) + 1; slot <= node.log.last(); slot++)
      if (reader.vote(node, slot) !== undefined && (isWitness || reader.chosen(node, slot) === undefined)) slots.push(slot);
    if (slots.length === 0) return;
    const range = { first: slots[0]!, last: slots.at(-1)!, count: slots.length };
    const only = slots.length === 1 && { entry: reader.vote(node, range.first)!.entry };
    const lsns = slots.slice(-MAX_CURSOR_RECORDS).flatMap((slot) => this.disk.votes.get(slot) ?? []);
    this.add('entries-restored', { node: id, ...range, ...only, isWitness, isSafe: hasAlwaysBeenSafe(c) }, lsns);
  }

  private add<K extends RecoveryAction>(action: K, fields: RecoveryActionClaims[K], lsns: readonly Lsn[]): void {
    const { promise, appliedIndex } = this;
    const values: StateValues = [...this.values].slice(-MAX_SHOWN_VALUES).sort(([a], [b]) => (a < b ? -1 : 1));
    const memory = { promise, values, keyCount: this.values.size, appliedIndex };
    this.stages.push({ action, fields, lsns: lsns.toSorted((a, b) => a - b), memory } as RecoveryStage);
  }
}

const divideReplay = (notes: readonly ApplyNote[]): (readonly ApplyNote[])[] =>
  notes.length <= MAX_SINGLE_ENTRIES ? notes.map((note) => [note]) : [notes.slice(0, 1), notes.slice(1, -1), notes.slice(-1)];

/** `notes` are the node's own in the event. If `isFolded`, one stage applies all entries. */
export const listRecoveryStages = (c: StepContext, node: NodeId, notes: readonly NodeEvent[], isFolded: boolean): RecoveryStage[] =>
  new RecoveryStageBuilder(c, node).build(notes, isFolded);
