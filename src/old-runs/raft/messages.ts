// Raft messages. They are immutable, because the sender, network and receiver share the same object.
import type { Micros, NodeId, Slot } from '../../base/units.ts';
import type { ClientMessage } from '../../consensus/client-messages.ts';
import type { RaftLogEntry } from '../../protocols/raft/algorithm/log.ts';
import type { RaftSnapshot } from './snapshot.ts';
import type { AddressedMessage } from '../../consensus/effects.ts';

export interface RequestVote {
  readonly type: 'RequestVote';
  /** The election's term. In a pre-vote, the candidate has not started this term yet. */
  readonly term: number;
  /** Rule RE6: true for a pre-vote, whose reply is not binding. */
  readonly pre: boolean;
  readonly lastIndex: Slot;
  readonly lastTerm: number;
  /** Set if an operator (rule RE9) or the leader (rule RT2) started the election instead of a timeout. */
  readonly forced?: 'asked' | 'transfer';
}
export interface VoteReply {
  readonly type: 'Vote';
  /** The voter's current term. */
  readonly term: number;
  /** The term of the RequestVote that this message answers. */
  readonly election: number;
  readonly pre: boolean;
  readonly granted: boolean;
  /** Rule RM8: set by the leader if the candidate is not a member of the configuration committed at `index`. */
  readonly removed?: { readonly index: Slot; readonly members: readonly NodeId[] };
}
/** Rule RT1: the leader tells a follower to start an election immediately. */
export interface TimeoutNow {
  readonly type: 'TimeoutNow';
  readonly term: number;
  /** Rule RT4: set if the leader started the transfer because the recipient is the preferred leader. */
  readonly preferred?: true;
}
/** Fields that a follower echoes so that the leader can confirm its leadership. */
export interface HeartbeatEchoFields {
  readonly term: number;
  /** Rule RR1: the heartbeat round of the message. */
  readonly round: number;
  /** Rule RR2: send time on the leader's clock. */
  readonly sentAt: Micros;
}
export interface AppendEntries extends HeartbeatEchoFields {
  readonly type: 'AppendEntries';
  readonly prevIndex: Slot;
  readonly prevTerm: number;
  /** Empty for a heartbeat. */
  readonly entries: readonly RaftLogEntry[];
  readonly commitIndex: Slot;
}
/** Rule RS2: transfers a snapshot. `snapshot.bytes` determines the transmission time. */
export interface InstallSnapshot extends HeartbeatEchoFields {
  readonly type: 'InstallSnapshot';
  readonly snapshot: RaftSnapshot;
}
/** The reply to AppendEntries and InstallSnapshot. */
export interface AppendReply extends HeartbeatEchoFields {
  readonly type: 'AppendReply';
  /** The follower's log matches the leader's and is synced through this index; 0 if the reply does not report a match. */
  readonly match: Slot;
  /**
   * Rule RL3: set if the log has no entry with `prevTerm` at `prevIndex`. Rule RL4: the logs may still agree through `hint`, whose term is
   * `hintTerm`.
   */
  readonly refused: { readonly prevIndex: Slot; readonly hint: Slot; readonly hintTerm: number } | null;
}
/** Sent by a leader to itself when its own append is synced. */
export interface AppendSyncedMessage {
  readonly type: 'Appended';
  readonly term: number;
  readonly index: Slot;
}
/** Sent by a server to itself when its snapshot is synced. */
interface SnapshotSaved {
  readonly type: 'SnapshotSaved';
  readonly snapshot: RaftSnapshot;
}

export type RaftMessage =
  | RequestVote
  | VoteReply
  | TimeoutNow
  | AppendEntries
  | InstallSnapshot
  | AppendReply
  | AppendSyncedMessage
  | SnapshotSaved
  | ClientMessage;

export type RaftMessageType = RaftMessage['type'];

export type RaftOutgoingMessage = AddressedMessage<RaftMessage>;
