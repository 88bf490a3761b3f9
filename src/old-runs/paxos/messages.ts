// Protocol messages. They are immutable, because the sender, network and receiver share the same object.
import type { Micros, NodeId, Slot } from '../../base/units.ts';
import type { Ballot, Vote } from '../../consensus/ballot.ts';
import type { Checkpoint } from './checkpoint.ts';
import type { Entry } from '../../consensus/entry.ts';
import type { ClientMessage } from '../../consensus/client-messages.ts';
import type { AddressedMessage } from '../../consensus/effects.ts';

/** A vote included in a Promise. */
export interface ReportedVote extends Vote {
  readonly slot: Slot;
}

export interface Prepare {
  readonly type: 'Prepare';
  readonly ballot: Ballot;
  /** The first slot that the candidate does not know to be chosen. */
  readonly firstSlot: Slot;
  /** Rule H2: the ballot of a leader that stepped down in favor of this candidate, ending its lease. */
  readonly resigned?: Ballot;
}
/** Rule H2: tells the successor that the leader of `ballot` has stepped down and that it should start an election immediately. */
export interface TakeOverMessage {
  readonly type: 'TakeOver';
  readonly ballot: Ballot;
  readonly commitIndex: Slot;
}
/** Rule E5: asks whether the recipient would promise this ballot. The reply is not binding. */
export interface PreVote {
  readonly type: 'PreVote';
  readonly ballot: Ballot;
}
export interface PreVoteReply {
  readonly type: 'PreVoteReply';
  readonly ballot: Ballot;
  readonly granted: boolean;
  /** The acceptor's promised ballot. The election must start above it. */
  readonly promised: Ballot;
}
/** Rules E7, H3: a reachability check. */
interface Probe {
  readonly type: 'Probe';
}
export interface ProbeReply {
  readonly type: 'ProbeReply';
  /** The sender's own ballot, or `NO_BALLOT` outside ballot leader election. */
  readonly ballot: Ballot;
  /** Whether the sender reached a quorum in its last round and may lead. */
  readonly connected: boolean;
  /** Rule E9: whether the sender is, or follows, a quorum-connected leader other than the requester. */
  readonly hasLeader: boolean;
}
export interface PromiseMessage {
  readonly type: 'Promise';
  readonly ballot: Ballot;
  readonly firstSlot: Slot;
  /** Rule A2: every vote of the acceptor at or above `firstSlot`, in slot order. */
  readonly votes: readonly ReportedVote[];
  readonly chosenUpTo: Slot;
  readonly checkpointIndex: Slot;
}
export interface Accept extends Vote {
  readonly type: 'Accept';
  readonly slot: Slot;
  readonly commitIndex: Slot;
}
export interface Accepted {
  readonly type: 'Accepted';
  readonly ballot: Ballot;
  readonly slot: Slot;
}
export interface Reject {
  readonly type: 'Reject';
  readonly refused: Ballot;
  readonly promised: Ballot;
}
export interface Heartbeat {
  readonly type: 'Heartbeat';
  readonly ballot: Ballot;
  readonly commitIndex: Slot;
  /** Send time on the leader's clock. */
  readonly sentAt: Micros;
  readonly round: number;
  /** Rule C4: index of the pending coordinated checkpoint, or 0 if there is none. */
  readonly checkpointAt: Slot;
}
export interface HeartbeatAck {
  readonly type: 'HeartbeatAck';
  readonly ballot: Ballot;
  readonly sentAt: Micros;
  readonly round: number;
  readonly appliedIndex: Slot;
  /** Rule C4: index of the sender's newest durable checkpoint. */
  readonly checkpointIndex: Slot;
  /** Rule H3: set if the sender is the preferred leader and can reach a quorum. */
  readonly readyToLead?: true;
}
export interface CatchUpRequest {
  readonly type: 'CatchUpRequest';
  readonly fromSlot: Slot;
}
export interface CatchUpReply {
  readonly type: 'CatchUpReply';
  readonly fromSlot: Slot;
  /** Consecutive chosen entries starting at `fromSlot`. */
  readonly entries: readonly Entry[];
  readonly commitIndex: Slot;
}
/** Rules R5, C6: transfers a checkpoint. `checkpoint.bytes` determines the transmission time. */
export interface InstallCheckpoint {
  readonly type: 'InstallCheckpoint';
  readonly checkpoint: Checkpoint;
}
interface InstalledMessage {
  readonly type: 'Installed';
  readonly index: Slot;
}
/** Rule C4: tells every node to take a checkpoint once it has applied `index`. */
export interface CheckpointAtMessage {
  readonly type: 'CheckpointAt';
  readonly ballot: Ballot;
  readonly index: Slot;
}
interface CheckpointDone {
  readonly type: 'CheckpointDone';
  readonly index: Slot;
}
/** Rule C4: allows the recipient to truncate its log through `index`. */
export interface TruncateLogMessage {
  readonly type: 'Truncate';
  readonly ballot: Ballot;
  readonly index: Slot;
}
/** Sent by a node to itself when its checkpoint is synced. */
interface CheckpointSaved {
  readonly type: 'CheckpointSaved';
  readonly checkpoint: Checkpoint;
}
/** Rule A4: announces the membership to a removed node, or from a removed node to members that may not know of the change. */
export interface MembersMessage {
  readonly type: 'Members';
  readonly slot: Slot;
  readonly members: readonly NodeId[];
  /** Rule M6: set if the sender is a member and has this configuration on disk. */
  readonly confirms?: true;
  /** Rule M6: in an announcement, the last chosen slot that the old members govern, if it is above `slot`. */
  readonly chosenUpTo?: Slot;
}
/** Rule Q4: requests a follower lease. `sentAt` is on the follower's clock. */
export interface LeaseRequest {
  readonly type: 'LeaseRequest';
  readonly ballot: Ballot;
  readonly sentAt: Micros;
}
export interface LeaseGrant {
  readonly type: 'LeaseGrant';
  readonly ballot: Ballot;
  /** The request's send time on the follower's clock. The lease is measured from this time. */
  readonly sentAt: Micros;
  /** Lease duration, or 0 if the request is denied. */
  readonly lastsMicros: Micros;
  /** During the lease, slots above this index cannot be chosen without the holder's vote. */
  readonly upTo: Slot;
}

export type Message =
  | PreVote
  | PreVoteReply
  | Probe
  | ProbeReply
  | TakeOverMessage
  | Prepare
  | PromiseMessage
  | Accept
  | Accepted
  | Reject
  | Heartbeat
  | HeartbeatAck
  | CatchUpRequest
  | CatchUpReply
  | InstallCheckpoint
  | InstalledMessage
  | CheckpointAtMessage
  | CheckpointDone
  | TruncateLogMessage
  | CheckpointSaved
  | MembersMessage
  | LeaseRequest
  | LeaseGrant
  | ClientMessage;

export type MessageType = Message['type'];

export type OutgoingMessage = AddressedMessage<Message>;
