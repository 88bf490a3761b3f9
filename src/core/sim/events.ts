// What happened at one event, in full: made by `world.step()`, read by checks, event wording, exports and pictures. Values.
// Records are not kept by the world; any stretch of a run can be had again by re-execution.
import type { Address, ClientId, EventNumber, Lsn, Micros, NodeId, SessionId } from '../../base/units.ts';
import type { Operation, OperationResult } from '../../protocols/common/entry.ts';
import type { ReadMode } from '../../protocols/paxos/algorithm/messages.ts';
import type { DiskRow, Input } from './inputs.ts';
import type { MultiPaxos } from '../../protocols/paxos/simulation/multi-paxos.ts';
import type { AnyProtocol } from './protocol.ts';

/** A message under way. */
export interface Flight<P extends AnyProtocol = MultiPaxos> {
  readonly id: number;
  readonly from: Address;
  readonly to: Address;
  readonly message: P['message'];
  readonly sentAt: Micros;
  /** When it arrives, or, where `fate` says that it is lost, when that happens. */
  readonly endsAt: Micros;
  /** When it would arrive; after `endsAt` where it is lost on the way. */
  readonly arrivesAt: Micros;
  readonly fate: 'arrive' | 'lost' | 'cut';
  /** The event that sent it. */
  readonly sentBy: EventNumber;
  /** The flight that it is a copy of. */
  readonly copyOf?: number;
  /** It stays at its receiver until somebody delivers it. */
  readonly waits?: true;
}

export type Happening<P extends AnyProtocol = MultiPaxos> =
  /** A message arrives and is handled. To a node itself (`from` = `to`): released by a sync, no network. */
  | { readonly kind: 'deliver'; readonly flight: Flight<P> }
  /** A message is gone: lost by the network, at a cut link, at a node that is down, or by hand. */
  | { readonly kind: 'lose'; readonly flight: Flight<P>; readonly why: 'loss' | 'cut' | 'down' | 'hand' }
  /** A disk begins a sync of all rows up to `upTo` (when a group's time is over). */
  | { readonly kind: 'group'; readonly node: NodeId }
  /** A sync is complete: rows up to `upTo` are durable, `released` leaves or is delivered to the node itself. */
  | { readonly kind: 'sync'; readonly node: NodeId; readonly upTo: Lsn; readonly rows: number; readonly began: Micros }
  | { readonly kind: 'timer'; readonly node: NodeId; readonly timer: P['timer'] }
  /** A client sends its next command, stops waiting and sends the same again, or asks again where nobody led. */
  | { readonly kind: 'client'; readonly client: ClientId; readonly session: SessionId; readonly what: 'next' | 'timeout' | 'retry' }
  | { readonly kind: 'input'; readonly input: Input };

/** What a client or the world did, beside the nodes' notes. */
export type WorldNote<P extends AnyProtocol = MultiPaxos> =
  | {
      readonly kind: 'invoke';
      readonly client: ClientId;
      readonly session: SessionId;
      readonly sequence: number;
      readonly operation: Operation;
      readonly to: NodeId;
      readonly attempt: number;
    }
  | {
      readonly kind: 'answered';
      readonly client: ClientId;
      readonly session: SessionId;
      readonly sequence: number;
      readonly operation: Operation;
      readonly result: OperationResult;
      readonly afterMicros: Micros;
      readonly mode: ReadMode;
      readonly behind: number;
    }
  | {
      readonly kind: 'redirected';
      readonly client: ClientId;
      readonly session: SessionId;
      readonly sequence: number;
      readonly leader: NodeId;
    }
  /** A crash: the rows that are gone, and whether the last that is left is torn. */
  | { readonly kind: 'crashed'; readonly node: NodeId; readonly lost: readonly Lsn[]; readonly torn: boolean }
  /** Rows that recovery cut from the tail. */
  | { readonly kind: 'cut-tail'; readonly node: NodeId; readonly lsns: readonly Lsn[] }
  | { readonly kind: 'sync-begins'; readonly node: NodeId; readonly upTo: Lsn; readonly dueAt: Micros }
  /** A paused node put the event aside. */
  | { readonly kind: 'deferred'; readonly node: NodeId }
  /** The node's processor is busy: the message or timer waits its turn. */
  | { readonly kind: 'busy'; readonly node: NodeId; readonly waiting: number }
  /** D6: rows that were cut from the log. */
  | { readonly kind: 'truncated'; readonly node: NodeId; readonly lsns: readonly Lsn[] }
  /** A write failed: the disk is full, and the node stops. */
  | { readonly kind: 'disk-full'; readonly node: NodeId }
  /** A new node is there. */
  | { readonly kind: 'added'; readonly node: NodeId }
  /** Taken out of the air by hand. */
  | { readonly kind: 'dropped'; readonly flight: Flight<P> }
  /** The input could not take effect. */
  | { readonly kind: 'refused'; readonly why: string };

export interface EventRecord<P extends AnyProtocol = MultiPaxos> {
  readonly number: EventNumber;
  readonly at: Micros;
  /** The event that made this one happen; null for inputs and the start. */
  readonly cause: EventNumber | null;
  /** Who acts: a node, a client, or 0 for the world. */
  readonly actor: Address;
  readonly happening: Happening<P>;
  /** The acting node's notes, in order. (A power failure has notes of all nodes: see `noteActors`.) */
  readonly notes: readonly P['note'][];
  /** For each note the node it is of; null where all are the actor's. */
  readonly noteActors: readonly NodeId[] | null;
  readonly worldNotes: readonly WorldNote<P>[];
  readonly sent: readonly Flight<P>[];
  readonly written: readonly DiskRow<P>[];
  /** How many messages wait for `written` to be synced. */
  readonly held: number;
}

/** What an invariant found. */
export interface Violation {
  /** `I1` … */
  readonly invariant: string;
  readonly event: EventNumber;
  readonly nodes: readonly NodeId[];
  readonly slot: number | null;
  /** One sentence: which rule of safety does not hold, here. */
  readonly says: string;
  /** The two facts that disagree, a sentence each. */
  readonly facts: readonly [string, string];
}

/** For what is the same in every protocol. */
export type AnyRecord = EventRecord<AnyProtocol>;
export type AnyFlight = Flight<AnyProtocol>;
export type AnyMessage = AnyProtocol['message'];
export type AnyNote = AnyProtocol['note'];
