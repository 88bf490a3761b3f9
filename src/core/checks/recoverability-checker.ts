// The shared part of invariants I14 and R6: the intact disks of any quorum that can elect a leader can rebuild every chosen slot. A slot is
// checked when it is chosen, when a disk loses a copy of it, and when other members become responsible for it.
import { ChunkedArray } from '../../base/chunked-array.ts';
import type { EventNumber, NodeId, Slot } from '../../base/index.ts';
import { nodeBit } from '../../consensus/index.ts';
import { hasFailedBattery, intactRecords } from '../sim/cluster/disk.ts';
import type { AnyProtocol, EventRecord, SimNode, World } from '../sim/types.ts';
import { isUnsafeConfig } from '../sim/config/unsafe-config.ts';
import type { InvariantCheckCounts, InvariantFinding } from './findings.ts';

/** What a node would recover from its synced records. Mutable. */
export interface SyncedLog<P extends AnyProtocol> {
  /** The index of the newest checkpoint that contains the state. */
  checkpointIndex: Slot;
  /** The log is truncated through this slot. */
  floor: Slot;
  /** For each slot above `floor`, the record from which the node would recover the entry. */
  readonly records: ChunkedArray<P['record']>;
}

interface SlotRange {
  readonly first: Slot;
  readonly last: Slot;
  /** Whether the same members are responsible for all of these slots. */
  readonly hasSameMembers: boolean;
}

const makeEmptyLog = <P extends AnyProtocol>(): SyncedLog<P> => ({ checkpointIndex: 0, floor: 0, records: new ChunkedArray() });

/** `Choices` is the protocol's tracker of chosen entries. Mutable; copy with `clone()`. */
export abstract class RecoverabilityChecker<P extends AnyProtocol, Choices> {
  /** False once the check has ended. It assumes a safe run that starts from empty disks, and ends at its first violation. */
  private isActive: boolean;
  /** Indexed by node ID - 1. */
  private logs: SyncedLog<P>[];
  /** A bitmask of the nodes whose disks were lost or corrupted. */
  private damagedNodes = 0;
  /** The slots to check at the end of the current event. */
  private pending: SlotRange[] = [];

  constructor({ header, events, config, nodes }: World<P>) {
    this.isActive = header.disks === undefined && events === 0 && !isUnsafeConfig(config);
    this.logs = nodes.map(makeEmptyLog<P>);
  }

  protected abstract get invariant(): string;
  /** Adds a synced record to the node's log, and calls `scheduleCheck` for the slots whose entries it replaces. */
  protected abstract addRecord(node: NodeId, log: SyncedLog<P>, record: P['record']): void;
  /** Calls `scheduleCheck` for the slots that have passed to other members. */
  protected abstract updateResponsibility(choices: Choices): void;
  protected abstract isChosen(slot: Slot, choices: Choices): boolean;
  protected abstract holdsChosenEntry(record: P['record'], slot: Slot, choices: Choices): boolean;
  /** Returns those of `nodes` that are responsible for the slot if they can elect a leader, and otherwise 0. Both are bitmasks. */
  protected abstract findQuorum(nodes: number, slot: Slot, choices: Choices): number;
  protected abstract describeViolation(quorum: number, slot: Slot, event: EventNumber, choices: Choices): InvariantFinding;

  scheduleCheck(first: Slot, last: Slot, hasSameMembers = false): void {
    if (this.isActive && first <= last) this.pending.push({ first, last, hasSameMembers });
  }

  /** Call after `choices` has seen the event. */
  observe(record: EventRecord<P>, world: World<P>, choices: Choices, counts: InvariantCheckCounts): InvariantFinding | null {
    if (this.isActive && record.happening.kind === 'input') this.onInput(record, world);
    if (!this.isActive) return null;
    const { happening, worldNotes, notes, noteActors, actor, number: event } = record;
    if (happening.kind === 'sync') this.onSync(world.node(actor), happening.rows);
    for (const note of worldNotes) if (note.kind === 'crashed') this.onCrash(world.node(note.node));
    for (let i = 0; i < notes.length; i++) {
      const note: AnyProtocol['note'] = notes[i]!;
      if (note.kind === 'truncate') this.onTruncate(noteActors?.[i] ?? actor, note.index);
    }
    if (happening.kind === 'sync' || happening.kind === 'input' || this.pending.length > 0) this.updateResponsibility(choices);
    for (let range = this.pending.pop(); range !== undefined; range = this.pending.pop()) {
      const finding = this.checkRange(range, event, choices, counts);
      if (finding === null) continue;
      this.stop();
      return finding;
    }
    return null;
  }

  /** Ends the check for the rest of the run. */
  stop(): void {
    this.isActive = false;
    this.logs = [];
    this.pending = [];
  }

  clone(): this {
    const copy = Object.assign(Object.create(Object.getPrototypeOf(this) as object) as this, this);
    copy.logs = this.logs.map((log) => ({ ...log, records: log.records.clone() }));
    copy.pending = [];
    return copy;
  }

  private onInput({ happening, worldNotes }: EventRecord<P>, world: World<P>): void {
    if (happening.kind !== 'input' || worldNotes.some((note) => note.kind === 'refused')) return;
    const { input } = happening;
    if (input.kind === 'add-node') this.logs.push(makeEmptyLog());
    if (input.kind === 'lose-disk' || input.kind === 'damage') this.damagedNodes |= nodeBit(input.node);
    if (isUnsafeConfig(world.config) || hasFailedBattery(world)) this.stop();
  }

  private onSync({ id, disk }: SimNode<P>, rows: number): void {
    for (let i = disk.durable - rows; i < disk.durable; i++) this.addRecord(id, this.logs[id - 1]!, disk.rows.get(i)!.record);
  }

  // Rereads the disk, because unsynced records that survive a crash are durable from then on. Linear in the log size, like the restart.
  private onCrash({ id, disk }: SimNode<P>): void {
    if ((this.damagedNodes & nodeBit(id)) !== 0) return;
    const before = this.logs[id - 1]!;
    const log = { ...makeEmptyLog<P>(), floor: before.floor };
    for (const record of intactRecords(disk)) this.addRecord(id, log, record);
    this.logs[id - 1] = log;
    this.scheduleCheck(log.checkpointIndex + 1, before.checkpointIndex);
    this.scheduleCheck(Math.max(log.checkpointIndex, log.floor) + 1, before.records.length - 1);
  }

  private onTruncate(node: NodeId, index: Slot): void {
    const log = this.logs[node - 1]!;
    this.scheduleCheck(Math.max(log.checkpointIndex, log.floor) + 1, index);
    log.floor = Math.max(log.floor, index);
    log.records.forget(index + 1);
  }

  /** Reports the lowest slot of the range that a quorum cannot rebuild. */
  private checkRange(range: SlotRange, event: EventNumber, choices: Choices, counts: InvariantCheckCounts): InvariantFinding | null {
    let lowest: { readonly quorum: number; readonly slot: Slot } | null = null;
    for (let slot = range.last; slot >= range.first; slot--) {
      if (!this.isChosen(slot, choices)) continue;
      counts[this.invariant]!++;
      let withoutCheckpoint = 0;
      let withoutCopy = 0;
      for (let node = 1; node <= this.logs.length; node++) {
        const { checkpointIndex, records } = this.logs[node - 1]!;
        if (checkpointIndex >= slot || (this.damagedNodes & nodeBit(node)) !== 0) continue;
        withoutCheckpoint |= nodeBit(node);
        const record = records.get(slot);
        if (record === undefined || !this.holdsChosenEntry(record, slot, choices)) withoutCopy |= nodeBit(node);
      }
      const quorum = this.findQuorum(withoutCopy, slot, choices);
      if (quorum !== 0) lowest = { quorum, slot };
      // If every quorum has the slot in a checkpoint, it also has the earlier slots.
      if (range.hasSameMembers && this.findQuorum(withoutCheckpoint, slot, choices) === 0) break;
    }
    return lowest && this.describeViolation(lowest.quorum, lowest.slot, event, choices);
  }
}
