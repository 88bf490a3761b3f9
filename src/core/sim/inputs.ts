// Everything that reaches a world from outside. An input is journalled before it takes effect (T6); with the header, the journal is the run.
import type { EventNumber, Lsn, Micros, NodeId } from '../../base/units.ts';
import type { MembershipPolicy } from '../../protocols/paxos/algorithm/effects.ts';
import type { Operation } from '../../protocols/common/entry.ts';
import type { ReadMode } from '../../protocols/paxos/algorithm/messages.ts';
import type { Config, FieldName } from './config.ts';
import type { AnyProtocol } from './protocol.ts';

export type Input =
  /** Changes a live field of the configuration. */
  | { readonly kind: 'set'; readonly field: FieldName; readonly value: number | string | boolean }
  /** Sync latency of one node; null: as the others. */
  | { readonly kind: 'set-node-sync'; readonly node: NodeId; readonly micros: Micros | null }
  /** `keeps`: how many of the records that are not synced are on the disk all the same; absent: chance has it. */
  | { readonly kind: 'crash'; readonly node: NodeId; readonly keeps?: number }
  | { readonly kind: 'restart'; readonly node: NodeId }
  /** The node handles nothing until it is resumed; its messages and timers wait. */
  | { readonly kind: 'pause'; readonly node: NodeId }
  | { readonly kind: 'resume'; readonly node: NodeId }
  /** The node's disk is emptied; the node must be down. */
  | { readonly kind: 'lose-disk'; readonly node: NodeId }
  /** The record is damaged where it lies; the node must be down. */
  | { readonly kind: 'damage'; readonly node: NodeId; readonly lsn: Lsn }
  /** Messages pass only within a group. Nodes in no group are cut off from all. */
  | { readonly kind: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  /** Cuts one direction of one link. */
  | { readonly kind: 'cut'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'mend'; readonly from: NodeId; readonly to: NodeId }
  /** Cuts every link of the node, both ways, its clients' as well. */
  | { readonly kind: 'isolate'; readonly node: NodeId }
  /** Mends every link. */
  | { readonly kind: 'heal' }
  /** On a message under way, by its flight's id. */
  | { readonly kind: 'drop'; readonly flight: number }
  | { readonly kind: 'delay'; readonly flight: number; readonly byMicros: Micros }
  | { readonly kind: 'duplicate'; readonly flight: number }
  /** It waits at its receiver until it is delivered. */
  | { readonly kind: 'hold'; readonly flight: number }
  /** It arrives now, before everything else that is under way. */
  | { readonly kind: 'deliver'; readonly flight: number }
  /** The person sends a command, to a node or to whoever seems to lead. */
  | { readonly kind: 'command'; readonly operation: Operation; readonly to?: NodeId; readonly mode?: ReadMode }
  /** The node's election time-out fires now. E10: `round` numbers its ballot, and `proposer` lets a node do it that is no acceptor. */
  | { readonly kind: 'campaign'; readonly node: NodeId; readonly round?: number; readonly proposer?: true }
  /** An operator asks whoever leads to let this node lead (H1). */
  | { readonly kind: 'transfer'; readonly to: NodeId }
  /** The disk's sync under way, or its next one, takes this much longer. */
  | { readonly kind: 'stall'; readonly node: NodeId; readonly micros: Micros }
  /** Writes fail from now on: at its next write the node stops and says so. Freed: it comes back from its disk. */
  | { readonly kind: 'fill-disk'; readonly node: NodeId }
  | { readonly kind: 'free-disk'; readonly node: NodeId }
  /** The battery behind the write cache fails: what a crash finds there is gone, synced in name or not. */
  | { readonly kind: 'battery-failure'; readonly node: NodeId }
  /** A new node with an empty disk, a learner until the log makes it a member (M5). */
  | { readonly kind: 'add-node' }
  /** An operator asks whoever leads for other members (M1). */
  | { readonly kind: 'reconfigure'; readonly members: readonly NodeId[]; readonly policy: MembershipPolicy }
  /** An operator asks whoever leads to give up the change of members that is under way (M7). */
  | { readonly kind: 'cancel-reconfigure' }
  /** Every node loses its memory and what its disk had not synced, every message is gone, and all nodes restart from their disks. */
  | { readonly kind: 'power-failure' }
  /** A person has read what a check found, and the run goes on in spite of it (core/history/moment.ts). Nothing in the world changes. */
  | { readonly kind: 'go-on' };

export type InputKind = Input['kind'];
/** Those on one message under way. */
export type FlightInput = Extract<Input, { readonly flight: number }>;

/** `input` takes effect as event number `event`, at virtual time `at`. */
export interface JournalEntry {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly input: Input;
  /** Made by the same press as the one before it: both are one act, which is undone as a whole. The store keeps it, a trace file does not. */
  readonly joined?: true;
}

/** A row of a node's disk. `torn`: its checksum does not fit, and its mark (D7) is missing. `damaged`: its checksum does not fit, and its mark is there. */
export interface DiskRow<P extends AnyProtocol = AnyProtocol> {
  readonly lsn: Lsn;
  readonly record: P['record'];
  readonly flaw?: 'torn' | 'damaged';
}

/** What a run starts from. */
export interface RunHeader<P extends AnyProtocol = AnyProtocol> {
  readonly config: Config;
  /** Disks to recover from, in node order; absent: new, empty disks. */
  readonly disks?: readonly (readonly DiskRow<P>[])[];
  /** How many inputs the run came with, its first ones: what a scenario’s script did, not a person. Absent: none. */
  readonly scripted?: number;
}
