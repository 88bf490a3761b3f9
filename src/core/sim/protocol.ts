// The interface between the simulator and a consensus protocol. Nodes recover from disk records, handle one input at a time and return
// effects. The network, disks, clocks, clients and faults depend only on this interface.
import type { Digest } from '../../base/digest.ts';
import type { Micros, NodeId, SessionId, Slot } from '../../base/units.ts';
import type { PaxosSettings } from '../../protocols/paxos/algorithm/settings.ts';
import type { RaftSettings } from '../../protocols/raft/algorithm/settings.ts';
import type { ProtocolName } from './config.ts';
import type { MultiPaxos } from '../../protocols/paxos/simulation/multi-paxos.ts';
import type { Raft } from '../../protocols/raft/simulation/raft.ts';
import type { HostEffect, NodeInputOf, Outgoing } from '../../protocols/common/effects.ts';

/** The supported protocols, each described by its node, message, note, record and timer types. */
export type AnyProtocol = MultiPaxos | Raft;

/** Settings passed to every node. Each protocol reads only the fields it knows. */
export type NodeSettings = PaxosSettings & RaftSettings;

export type OutgoingMessage<P extends AnyProtocol> = Outgoing<P['message']>;

export type NodeInput<P extends AnyProtocol> = NodeInputOf<P['message'], P['timer']>;

/** An action that a node asks its host to perform, or a note reporting an in-memory change. */
export type Effect<P extends AnyProtocol> = HostEffect<P['message'], P['record'], P['timer']> | P['note'];

/** A protocol implementation. Stateless, so worlds can share it. */
export interface Protocol<P extends AnyProtocol> {
  readonly name: ProtocolName;
  /** Rebuilds a node from its disk records. `damage` is the reason the disk cannot be trusted, or null. */
  recover(id: NodeId, settings: NodeSettings, records: Iterable<P['record']>, damage: string | null): P['node'];
  /** Handles one input at the node's local time. The returned effects must be executed in order. */
  step(node: P['node'], input: NodeInput<P>, now: Micros): readonly Effect<P>[];
  clone(node: P['node']): P['node'];
  /** Returns the ballot round or term if the node believes it is the leader, otherwise 0. Higher values are more recent. */
  reign(node: P['node']): number;
  /** Returns the members of the newest configuration that the node knows, and the slot of that configuration. */
  membersBy(node: P['node']): { readonly members: readonly NodeId[]; readonly slot: Slot };
  /** Hashes the node's state into the run digest (T7). */
  mixNode(digest: Digest, node: P['node']): void;
  messageBytes(message: P['message']): number;
  recordBytes(record: P['record']): number;
  /** True if the message tells a node that its own checkpoint is synced. Even unsafe sync policies hold it until the sync. */
  isOwnCheckpoint(message: P['message']): boolean;
  /** Returns the last slot covered by the checkpoint in this record, or 0 if it is not a checkpoint (D6). */
  checkpointIn(record: P['record']): Slot;
  /** True if a later checkpoint at `index` makes this record redundant (D6). */
  isCovered(record: P['record'], index: Slot): boolean;
  /** Returns the client sessions that the record mentions. */
  sessionsIn(record: P['record']): readonly SessionId[];
}
