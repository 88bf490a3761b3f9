// Every message of the protocol; those of clients are the same as in Multi-Paxos. Values: made once, shared by sender, network and receiver.
import type { Address, Micros, NodeId, Slot } from '../../../base/units.ts';
import type { Redirect, Reply, Request } from '../../paxos/algorithm/messages.ts';
import type { LogEntry } from './log.ts';
import type { Snapshot } from './snapshot.ts';

export interface RequestVote {
  readonly type: 'RequestVote';
  /** The term of the election; with `pre` the candidate has not begun it. */
  readonly term: number;
  /** RE6: would you vote for me? Nothing is given away by the answer. */
  readonly pre: boolean;
  readonly lastIndex: Slot;
  readonly lastTerm: number;
  /** No time-out began this election: an operator asked for it (RE9), or the leader did (RT2). */
  readonly forced?: 'asked' | 'transfer';
}
export interface Vote {
  readonly type: 'Vote';
  /** The voter's current term. */
  readonly term: number;
  /** The term asked about. */
  readonly election: number;
  readonly pre: boolean;
  readonly granted: boolean;
  /** RM8, from the leader: the candidate is not among the members at this committed index. */
  readonly removed?: { readonly index: Slot; readonly members: readonly NodeId[] };
}
/** RT1: the leader tells a follower to start an election at once. */
export interface TimeoutNow {
  readonly type: 'TimeoutNow';
  readonly term: number;
}
/** What the leader wants to know by it, beside the log: whether it still leads. */
interface FromLeader {
  readonly term: number;
  /** RR1: the round of heartbeats that it belongs to. */
  readonly round: number;
  /** RR2: on the leader's clock. */
  readonly sentAt: Micros;
}
export interface AppendEntries extends FromLeader {
  readonly type: 'AppendEntries';
  readonly prevIndex: Slot;
  readonly prevTerm: number;
  /** Empty: a heartbeat. */
  readonly entries: readonly LogEntry[];
  readonly commitIndex: Slot;
}
/** RS2: `snapshot.bytes` sets how long it travels. */
export interface InstallSnapshot extends FromLeader {
  readonly type: 'InstallSnapshot';
  readonly snapshot: Snapshot;
}
/** Answers both. */
export interface AppendReply extends FromLeader {
  readonly type: 'AppendReply';
  /** Up to here the server's log is the leader's, and synced; 0 where it says nothing about that. */
  readonly match: Slot;
  /** RL3: the log has no entry of `prevTerm` at `prevIndex`. RL4: up to `hint`, whose entry is of `hintTerm`, it may be the leader's. */
  readonly refused: { readonly prevIndex: Slot; readonly hint: Slot; readonly hintTerm: number } | null;
}
/** To the server itself, at the sync of what it wrote as leader of the term. */
export interface Appended {
  readonly type: 'Appended';
  readonly term: number;
  readonly index: Slot;
}
/** To the server itself, at the sync of its snapshot. */
export interface SnapshotSaved {
  readonly type: 'SnapshotSaved';
  readonly snapshot: Snapshot;
}

export type RaftMessage =
  | RequestVote
  | Vote
  | TimeoutNow
  | AppendEntries
  | InstallSnapshot
  | AppendReply
  | Appended
  | SnapshotSaved
  | Request
  | Reply
  | Redirect;

export type RaftMessageType = RaftMessage['type'];

/** A message with its receiver; the sender is whoever returned it. */
export interface RaftOutgoing {
  readonly to: Address;
  readonly message: RaftMessage;
}
