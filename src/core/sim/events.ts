// Immutable records of events, produced by `world.step()` for checks, event descriptions, exports and diagrams. The world does not store
// them; any range of a run can be recreated by re-execution.
import type { Address, ClientId, EventNumber, Lsn, Micros, NodeId, SessionId } from '../../base/index.ts';
import type { Operation, OperationResult, ReadMode } from '../../consensus/index.ts';
import type { DiskRow, SimulationInput, AnyProtocol } from './types.ts';

/** An in-flight message. */
export interface Flight<P extends AnyProtocol> {
  readonly id: number;
  readonly from: Address;
  readonly to: Address;
  readonly message: P['message'];
  readonly sentAt: Micros;
  /** Time when the message arrives, or when it is lost if `fate` is not `arrive`. */
  readonly endsAt: Micros;
  /** Time when the message would arrive. Later than `endsAt` if it is lost in transit. */
  readonly arrivesAt: Micros;
  readonly fate: 'arrive' | 'lost' | 'cut' | 'standing-loss' | 'down';
  readonly sentBy: EventNumber;
  /** Time when the last byte enters the link. Set only under a bandwidth limit. */
  readonly transmittedAt?: Micros;
  /** ID of the original message, if this message is a duplicate. */
  readonly copyOf?: number;
  /** Set if the message is held at its receiver until it is delivered manually. */
  readonly waits?: true;
}

export type EventTrigger<P extends AnyProtocol> =
  /** A message is delivered and handled. If `from` equals `to`, a sync released it and it bypassed the network. */
  | { readonly kind: 'deliver'; readonly flight: Flight<P> }
  /** A message is lost to packet loss, a cut link, a standing loss of its type, a node that is down, or a manual drop. */
  | { readonly kind: 'lose'; readonly flight: Flight<P>; readonly why: 'loss' | 'cut' | 'standing-loss' | 'down' | 'hand' }
  /** A group commit deadline passes, and the disk starts a sync. */
  | { readonly kind: 'group'; readonly node: NodeId }
  /** A sync ends. Rows through `upTo` are durable, and their messages are released. `rows` is 0 if it is deferred or crashes the node. */
  | { readonly kind: 'sync'; readonly node: NodeId; readonly upTo: Lsn; readonly rows: number; readonly began: Micros }
  | { readonly kind: 'timer'; readonly node: NodeId; readonly timer: P['timer'] }
  /** A client sends its next command, retries after a timeout, or retries after finding no leader. */
  | { readonly kind: 'client'; readonly client: ClientId; readonly session: SessionId; readonly what: 'next' | 'timeout' | 'retry' }
  | { readonly kind: 'input'; readonly input: SimulationInput };

interface RequestId {
  readonly client: ClientId;
  readonly session: SessionId;
  readonly sequence: number;
}

/** A trace event emitted by a client or the simulator. Nodes emit their own protocol-specific trace events. */
export type SimulatorNote<P extends AnyProtocol> =
  | (RequestId & { readonly kind: 'invoke'; readonly operation: Operation; readonly to: NodeId; readonly attempt: number })
  | (RequestId & {
      readonly kind: 'answered';
      readonly operation: Operation;
      readonly result: OperationResult;
      readonly afterMicros: Micros;
      readonly mode: ReadMode;
      readonly behind: number;
    })
  | (RequestId & { readonly kind: 'redirected'; readonly leader: NodeId })
  /** A node crashed, losing the `lost` rows. `torn` is true if the last remaining row is torn. */
  | {
      readonly kind: 'crashed';
      readonly node: NodeId;
      readonly lost: readonly Lsn[];
      readonly torn: boolean;
      /** The number of lost rows that a sync had reported as durable, if any. */
      readonly lostSyncedRows?: number;
    }
  /** Recovery removed torn rows from the end of the log. */
  | { readonly kind: 'cut-tail'; readonly node: NodeId; readonly lsns: readonly Lsn[] }
  | { readonly kind: 'sync-begins'; readonly node: NodeId; readonly upTo: Lsn; readonly dueAt: Micros }
  /** The node is paused, so the event is deferred until the node resumes. */
  | { readonly kind: 'deferred'; readonly node: NodeId }
  /** The node's processor is busy or a sync blocks the node, so the message or timer is queued. */
  | { readonly kind: 'busy'; readonly node: NodeId; readonly waiting: number }
  /** Rule D6: rows were truncated from the log. */
  | { readonly kind: 'truncated'; readonly node: NodeId; readonly lsns: readonly Lsn[] }
  /** A write failed because the disk is full, and the node stopped. */
  | { readonly kind: 'disk-full'; readonly node: NodeId }
  /** The sync of the rows `lsns` returned an error. The node crashes, unless a rule switch makes it retry (rules D9, RP3). */
  | { readonly kind: 'sync-failed'; readonly node: NodeId; readonly lsns: readonly Lsn[]; readonly isRetried: boolean }
  | { readonly kind: 'added'; readonly node: NodeId }
  /** An in-flight message was dropped manually. */
  | { readonly kind: 'dropped'; readonly flight: Flight<P> }
  /** The simulator rejected an external input, such as a fault or a user command. */
  | { readonly kind: 'refused'; readonly why: string };

export interface EventRecord<P extends AnyProtocol> {
  readonly number: EventNumber;
  readonly at: Micros;
  /** The event that caused this event; null for inputs and at startup. */
  readonly cause: EventNumber | null;
  /** The acting node or client, or 0 for the simulator. */
  readonly actor: Address;
  /** What triggered the event, such as a delivery, a timer, a completed fsync or an input. */
  readonly happening: EventTrigger<P>;
  /** State changes reported by the acting node, in order. In a power failure, all nodes report changes; see `noteActors`. */
  readonly notes: readonly P['note'][];
  /** The node that reported each state change in `notes`, or null if `actor` reported all of them. */
  readonly noteActors: readonly NodeId[] | null;
  readonly worldNotes: readonly SimulatorNote<P>[];
  readonly sent: readonly Flight<P>[];
  readonly written: readonly DiskRow<P>[];
  /** Number of outgoing messages held back until this event's disk writes are synced. */
  readonly held: number;
}

/** A violation of a safety invariant. */
export interface Violation {
  /** The invariant's ID, such as `I1`. */
  readonly invariant: string;
  readonly event: EventNumber;
  readonly nodes: readonly NodeId[];
  readonly slot: number | null;
  /** A one-sentence summary of the violation. */
  readonly says: string;
  /** The two conflicting facts that demonstrate the invariant violation, one sentence each. */
  readonly facts: readonly [string, string];
}

/** An event record of either protocol, for protocol-independent code. */
export type AnyEventRecord = EventRecord<AnyProtocol>;
export type AnyInFlightMessage = Flight<AnyProtocol>;
export type AnyMessage = AnyProtocol['message'];
export type AnyProtocolDecision = AnyProtocol['note'];
