// What the simulator asks of a protocol: nodes that recover from their records, take one input at a time and say what they want done. Network,
// disks, clocks, clients and faults know a protocol only by this.
import type { Digest } from '../../base/digest.ts';
import type { Address, Micros, NodeId, SessionId, Slot } from '../../base/units.ts';
import type { NodeInput as PaxosInput } from '../../protocols/paxos/algorithm/effects.ts';
import type { Settings } from '../../protocols/paxos/algorithm/settings.ts';
import type { RaftSettings } from '../../protocols/raft/algorithm/settings.ts';
import type { ProtocolName } from './config.ts';
import type { MultiPaxos } from '../../protocols/paxos/simulation/multi-paxos.ts';
import type { Raft } from '../../protocols/raft/simulation/raft.ts';

/** The protocols that a world can run, each by the types of its node, messages, notes, records and timers. */
export type AnyProtocol = MultiPaxos | Raft;

/** What every node is told; a protocol reads what it knows of it. */
export type NodeSettings = Settings & RaftSettings;

export interface Outgoing<P extends AnyProtocol> {
  readonly to: Address;
  readonly message: P['message'];
}

/** What a node is told. Start, campaign and what an operator asks for are the same in every protocol. */
export type NodeInput<P extends AnyProtocol> =
  | Exclude<PaxosInput, { readonly kind: 'message' | 'timer' }>
  | { readonly kind: 'message'; readonly from: Address; readonly message: P['message'] }
  | { readonly kind: 'timer'; readonly timer: P['timer'] };

/** What a node wants done; its notes say what took effect in its memory. See `protocols/paxos/algorithm/effects.ts` for what each promises. */
export type Effect<P extends AnyProtocol> =
  | ({ readonly kind: 'send' } & Outgoing<P>)
  | { readonly kind: 'write'; readonly record: P['record'] | null; readonly then: readonly Outgoing<P>[]; readonly lazy?: boolean }
  | { readonly kind: 'timer'; readonly timer: P['timer']; readonly min: Micros; readonly max: Micros }
  | { readonly kind: 'cancel'; readonly timer: P['timer'] }
  | { readonly kind: 'busy'; readonly micros: Micros }
  | P['note'];

/** The rules of one protocol, as a world uses them. Without state: worlds share it. */
export interface Protocol<P extends AnyProtocol> {
  readonly name: ProtocolName;
  /** A node with an empty memory, as its records leave it. `damage`: why its disk cannot be trusted, or null. */
  recover(id: NodeId, settings: NodeSettings, records: Iterable<P['record']>, damage: string | null): P['node'];
  /** Handles one input at the node's own time; the effects are carried out in order. */
  step(node: P['node'], input: NodeInput<P>, now: Micros): readonly Effect<P>[];
  clone(node: P['node']): P['node'];
  /** The number of its reign, if the node leads by its own account: of two, the higher came later. 0: it does not lead. */
  reign(node: P['node']): number;
  /** The members by the newest configuration that the node knows, and the slot that holds it. */
  membersBy(node: P['node']): { readonly members: readonly NodeId[]; readonly slot: Slot };
  /** Mixes in what of a node belongs into a run's digest (T7). */
  mixNode(digest: Digest, node: P['node']): void;
  messageBytes(message: P['message']): number;
  recordBytes(record: P['record']): number;
  /** Whether it tells the node that its own checkpoint is synced: not even the unsafe sync policies let it go earlier. */
  isOwnCheckpoint(message: P['message']): boolean;
  /** D6: the last slot that a checkpoint in this record covers; 0: it holds none. */
  checkpointIn(record: P['record']): Slot;
  /** D6: whether a checkpoint of `index` that was written after this record makes it superfluous. */
  isCovered(record: P['record'], index: Slot): boolean;
  /** The sessions of clients that the record knows. */
  sessionsIn(record: P['record']): readonly SessionId[];
}
