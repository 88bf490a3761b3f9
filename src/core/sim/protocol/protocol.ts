// The interface between the simulator and a consensus protocol. Nodes recover from disk records, handle one input at a time and return
// effects. The network, disks, clocks, clients and faults depend only on this interface.
import type { SerializableClasses } from '../../../base/graph-serializer.ts';
import type { Digest, Micros, NodeId, Slot } from '../../../base/index.ts';
import type { AddressedMessage, GenericNodeInput, HostEffect } from '../../../consensus/index.ts';
import type { CommonSettings, DisabledRules } from '../../../consensus/settings.ts';
import type { WorldConfig, InvariantChecks, NodeStateReader, World } from '../types.ts';
import type { TableDiskCodec } from './table-disks.ts';
import { ProtocolRegistry, type AnyRuleSwitch, type HasProtocolName } from './protocol-registry.ts';

/**
 * The node, message, trace event, disk record and timer types of each protocol. A protocol adds its entry by module augmentation, so shared
 * code is type-checked against all protocols without imports. @public
 */
export interface ProtocolTypes {
  /** Placeholder that keeps `ProtocolTypes` from being an empty interface. `never` adds nothing to the `AnyProtocol` union. */
  readonly none: never;
}

export type AnyProtocol = ProtocolTypes[keyof ProtocolTypes];

/** Settings passed to every node. Each protocol reads only the fields it knows. */
export type NodeSettings = WorldConfig & CommonSettings & { readonly broken: DisabledRules<AnyRuleSwitch> };

export type OutgoingMessage<P extends AnyProtocol> = AddressedMessage<P['message']>;

export type NodeInput<P extends AnyProtocol> = GenericNodeInput<P['message'], P['timer']>;

/** An output of a node: a request to send, write or set a timer, or a trace event that reports an in-memory change. */
export type NodeEffect<P extends AnyProtocol> = HostEffect<P['message'], P['record'], P['timer']> | P['note'];

/** A protocol implementation. Stateless, so worlds can share it. */
export interface Protocol<P extends AnyProtocol> {
  readonly name: string;
  /** Rebuilds a node from its disk records. `damage` is the reason the disk cannot be trusted, or null. */
  recover(id: NodeId, settings: NodeSettings, records: Iterable<P['record']>, damage: string | null): P['node'];
  /** Handles one input at the node's local time. The returned effects must be executed in order. */
  step(node: P['node'], input: NodeInput<P>, now: Micros): readonly NodeEffect<P>[];
  clone(node: P['node']): P['node'];
  /** Returns the ballot round or term if the node believes it is the leader, otherwise 0. Higher values are more recent. */
  reign(node: P['node']): number;
  /** Returns the members of the newest configuration that the node knows, and the slot of that configuration. */
  membersBy(node: P['node']): { readonly members: readonly NodeId[]; readonly slot: Slot };
  /** Hashes the node's state into the run digest (rule T6). */
  mixNode(digest: Digest, node: P['node']): void;
  messageBytes(message: P['message']): number;
  recordBytes(record: P['record']): number;
  /** True if the message tells a node that its own checkpoint is synced. Even unsafe sync policies delay it until the sync. */
  isOwnCheckpoint(message: P['message']): boolean;
  /** Returns the last slot covered by the checkpoint in this record, or 0 if it is not a checkpoint (rule D6). */
  checkpointIn(record: P['record']): Slot;
  /** True if a later checkpoint at `index` makes this record redundant (rule D6). */
  isCovered(record: P['record'], index: Slot): boolean;
}

/** Everything needed to run, check and store a protocol. Each protocol exports one from its `simulation.ts`. */
export interface ProtocolSimulation<P extends AnyProtocol> {
  readonly rules: Protocol<P>;
  readonly reader: NodeStateReader<P>;
  /** Serializable protocol classes by name. Snapshots store these names, so renaming a key needs a new `SNAPSHOT_VERSION`. */
  readonly classes: SerializableClasses;
  /** Creates the invariant checks. Called before the world's first event. */
  makeChecks(world: World<P>): InvariantChecks;
  /** Required if the protocol has the capability `supportsTables`. */
  readonly tableDisks?: TableDiskCodec;
}

export const PROTOCOL_SIMULATIONS = new ProtocolRegistry<ProtocolSimulation<AnyProtocol>>('simulation');

export const protocolSimulationOf = ({ protocol }: HasProtocolName): ProtocolSimulation<AnyProtocol> => PROTOCOL_SIMULATIONS.get(protocol);
