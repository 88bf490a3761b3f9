// Data model of the space-time diagram. `SpaceTimeCollector` builds it in the worker; the renderer and the text alternative read it.
import type { Address, ClientId, EventNumber, Micros, NodeId, Slot } from '../../../base/index.ts';
import type { TimelineMarker } from '../../narration/described-event.ts';
import type { BallotViewModel, NodeViewModel } from '../frame.ts';
import type { MessageAppearance } from '../project-flight.ts';

/** The messages, events, node states, disk syncs and client operations between times `from` and `to`. */
export interface SpaceTimeData {
  readonly from: Micros;
  readonly to: Micros;
  /** The range covers events `first` to `end - 1`. */
  readonly first: EventNumber;
  readonly end: EventNumber;
  readonly nodes: readonly NodeId[];
  /** Clients that were active in the range. */
  readonly clients: readonly ClientId[];
  readonly flights: readonly DiagramMessage[];
  readonly events: readonly DiagramEvent[];
  readonly stretches: readonly NodeStateSpan[];
  readonly syncs: readonly DiagramDiskSync[];
  readonly operations: readonly DiagramOperation[];
  /** Whether the requested range was truncated before `from` or after `to`. */
  readonly leftOut: { readonly earlier: boolean; readonly later: boolean };
  /** If false, heartbeats that changed nothing are omitted from the diagram's messages. */
  readonly heartbeats: boolean;
  /** Set if the run's mode has no leader. */
  readonly isLeaderless?: true;
}

export type MessageOutcome = 'arrived' | 'lost' | 'cut' | 'standing-loss' | 'down' | 'dropped' | 'under way';

/** A message's whole lifetime. Its line runs from (`sentAt`, `from`) toward (`arrivesAt`, `to`) and stops at `endsAt`. */
export interface DiagramMessage extends MessageAppearance {
  readonly endsAt: Micros;
  readonly end: MessageOutcome;
  /** The event that sent the message, or null if unknown. */
  readonly sentBy: EventNumber | null;
  /** The event at which the message arrived or was lost, or null if it is still in flight. */
  readonly endedBy: EventNumber | null;
}

export const isMessageLost = ({ end }: DiagramMessage): boolean => end !== 'arrived' && end !== 'under way';

/** Marks a message that ends after `to` as still in flight. */
export const clipMessage = (f: DiagramMessage, to: Micros): DiagramMessage =>
  f.endsAt <= to ? f : { ...f, end: 'under way', endedBy: null };

export interface DiagramEvent {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly actor: Address;
  readonly kind: 'deliver' | 'lose' | 'sync' | 'group' | 'timer' | 'client' | 'input';
  /** Direct causes of the event. For a quorum, includes every counted response. */
  readonly because: readonly EventNumber[];
  /** ID of the message that arrived or was lost. */
  readonly flight?: number;
  /** Set for a heartbeat or timer event that changed nothing. */
  readonly faint?: true;
  readonly learned?: readonly LearnedSlot[];
  readonly marks?: readonly Pick<TimelineMarker, 'kind' | 'text'>[];
  /** The ballot in which the node becomes a candidate or leader. */
  readonly ballot?: BallotViewModel;
  readonly becomes?: 'candidate' | 'leader';
  readonly command?: string;
}

/** A slot that a node applied or learned to be chosen. */
export interface LearnedSlot {
  readonly slot: Slot;
  /** The slot's ballot, or null if the event does not record it. */
  readonly ballot: BallotViewModel | null;
  readonly applied: boolean;
  readonly noop: boolean;
  /** Set in Paxos for one value, which names the value instead of the slot. */
  readonly value?: string;
}

type NodeState = Pick<NodeViewModel, 'status' | 'role' | 'leader' | 'ballot'>;

/** A time span in which a node's state is constant. */
export interface NodeStateSpan extends NodeState {
  readonly node: NodeId;
  readonly from: Micros;
  readonly to: Micros;
}

export const isSameNodeState = (a: NodeState, b: NodeState): boolean =>
  a.status === b.status && a.role === b.role && a.leader === b.leader && a.ballot?.text === b.ballot?.text;

/** One disk sync, from the first write it covers to its completion. */
export interface DiagramDiskSync {
  readonly node: NodeId;
  readonly writtenAt: Micros;
  /** Start time of the disk sync, or null if the records are written but the sync has not started. */
  readonly began: Micros | null;
  readonly endsAt: Micros;
  readonly end: 'synced' | 'lost' | 'under way';
  readonly rows: number;
  /** Number of outgoing messages that waited for the disk sync to complete. */
  readonly held: number;
  readonly writtenBy: EventNumber | null;
  readonly beganBy: EventNumber | null;
  readonly endedBy: EventNumber | null;
}

/** A client operation from its first attempt to its response. */
export interface DiagramOperation {
  readonly client: ClientId;
  readonly command: string;
  readonly label: string;
  readonly from: Micros;
  /** Time of the response, or null if it is pending. */
  readonly to: Micros | null;
  readonly answeredBy: EventNumber | null;
}

/** Maximum number of messages in a diagram. More would be indistinguishable. */
export const MAX_DIAGRAM_MESSAGES = 1500;
