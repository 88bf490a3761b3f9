// Claims about Paxos for one value. Their wordings load with the mode (`protocols/paxos/steps/actions`). A claim with a list of actions
// cites one event for each of them, in the same order.
import type { Micros, NodeId } from '../../base/index.ts';
import type { Ballot, Entry, OneValueRole, Vote } from '../../consensus/index.ts';
import type { LossReason, MessageRef } from './parts.ts';

/** The last vote of an acceptor, as its promise reports it. */
export interface VoteReport {
  readonly node: NodeId;
  readonly vote: Vote | null;
}

/** The actions of the nodes and the network. */
export interface OneValueEventClaims {
  /** The node starts an attempt, on request or (`isRetry`) on its timer. If it `isAcceptor`, it thereby promises the ballot. */
  attempt: { node: NodeId; ballot: Ballot; wanted: Entry; isRetry: boolean; isAcceptor: boolean };
  /** The event sends this Prepare, Accept or Decided to exactly these other nodes. A Prepare has no `entry`. */
  broadcast: { ballot: Ballot; entry: Entry | null; messages: readonly MessageRef[] };
  /** Each node handles its Prepare, raises its promise to the ballot, and answers with this report. */
  'promises-made': { ballot: Ballot; reports: readonly VoteReport[]; messages: readonly MessageRef[] };
  /** Each receiver answers the Accept for `entry`, or the Prepare, with Reject, because it has promised a higher ballot. */
  'requests-rejected': {
    ballot: Ballot;
    entry: Entry | null;
    rejections: readonly { readonly message: MessageRef; readonly promised: Ballot }[];
  };
  /**
   * The node fixes the value of its ballot. `reports` are from all promises that it has counted. The basis is `free` if they have no vote,
   * `highest` if the value is that of the vote with the highest ballot, and otherwise `broken-rule`.
   */
  'value-selected': Vote & { node: NodeId; wanted: Entry; reports: readonly VoteReport[]; basis: 'free' | 'highest' | 'broken-rule' };
  /** Each node writes this vote. `messages` are the Accepts that they handle; a proposer needs none for its own vote. */
  'votes-cast': Vote & { nodes: readonly NodeId[]; messages: readonly MessageRef[] };
  /**
   * Each node writes the promise or vote that a request asks for. If it `waits`, it holds its reply until a sync, and otherwise sends it at
   * once. `micros` is the time until the running sync ends, or null if that sync releases no such reply. Runs with rule code use it too.
   */
  'reply-sync': {
    /** The writers that waited, and hold no such reply any more at the end of the step. An empty list is left out. */
    released?: readonly NodeId[];
    reply: 'Promise' | 'Accepted';
    waits: boolean;
    writers: readonly { readonly node: NodeId; readonly micros: Micros | null }[];
  };
  /** The event makes this the first chosen value: these of the acceptors, a quorum, have synced the vote. */
  'value-chosen': Vote & { voters: readonly NodeId[]; acceptors: number };
  /** Each node takes this as the decision, from the Accepted or Decided messages of its `senders`. `isChosen` if the value is chosen. */
  'decision-learned': Vote & {
    source: 'Accepted' | 'Decided';
    learners: readonly { readonly node: NodeId; readonly senders: readonly NodeId[] }[];
    isChosen: boolean;
    messages: readonly MessageRef[];
  };
  /**
   * The node ends its attempt, on a timeout or because `message` tells it of the higher ballot `seen`. `retry` is the timer that it sets
   * for the next attempt, whose duration is random if it `isBackoff`.
   */
  'attempt-ended': {
    node: NodeId;
    ballot: Ballot;
    phase: 1 | 2;
    preemption: { readonly message: MessageRef; readonly seen: Ballot } | null;
    retry: { readonly micros: Micros; readonly isBackoff: boolean } | null;
  };
  /** The receiver counts this Promise or Accepted for `ballot`, and then has `count` of them. */
  'reply-counted': { message: MessageRef; ballot: Ballot; count: number; needed: number };
  /**
   * The message arrives, and its receiver writes, counts and learns nothing. `queued`: it is paused. `repeated`: it already has that promise,
   * vote, reply or a decision. `stale`: it is not in that phase of that ballot. `directed`: its attempt continues after a Reject.
   * `damaged`: it takes no part, because of its disk.
   */
  'message-unused': { message: MessageRef; reason: 'queued' | 'damaged' | 'repeated' | 'stale' | 'directed' };
  /** Inputs change the delivery of these messages, of one type and sender or receiver. `micros` is the added delay. */
  'deliveries-changed': { action: 'delay' | 'hold' | 'duplicate'; micros: Micros; messages: readonly MessageRef[] };
  /** These messages, of one type and sender or receiver, are lost in these ways. */
  'messages-lost': { losses: readonly { readonly message: MessageRef; readonly why: LossReason }[] };
}

/** The state after the step's event. */
export interface OneValueStateClaims {
  /** The nodes that have each role. */
  roles: { acceptors: readonly NodeId[]; proposers: readonly NodeId[]; learners: readonly NodeId[] };
  /** The first chosen value, and the ballot that chose it. */
  'value-outcome': { chosen: Vote | null };
  /** These acceptors, a quorum, have synced this vote, although `first` is another value and was chosen first. */
  'conflicting-choice': Vote & { voters: readonly NodeId[]; first: Entry };
  /** Nothing is chosen. Exactly these acceptors have this vote on disk or in their write cache, and a quorum is `needed` of them. */
  'vote-count': Vote & { nodes: readonly NodeId[]; needed: number };
  /** The decisions of all nodes that are up or paused. `isChosen` if that value is the first chosen one. */
  'decisions-known': { decisions: readonly { readonly entry: Entry; readonly nodes: readonly NodeId[]; readonly isChosen: boolean }[] };
  /** This many messages wait for delivery by hand. */
  'messages-held': { count: number };
  /** Exactly these acceptors are up and have no cut link to or from `node`, if it is set. `needed` is the larger quorum of the two phases. */
  'acceptors-available': { node: NodeId | null; nodes: readonly NodeId[]; needed: number };
  'node-status': { node: NodeId; role: OneValueRole; status: 'up' | 'paused' | 'crashed' | 'damaged' };
  /** The promise and the last vote of an acceptor that is up or paused. Of another acceptor, those in the intact records of its disk. */
  'acceptor-state': VoteReport & { promised: Ballot | null; isFromDisk: boolean };
  /** The node wants this value. Its attempt has counted these promises or, once it has an `entry`, these votes. */
  'proposer-state': {
    node: NodeId;
    wanted: Entry;
    attempt: { readonly ballot: Ballot; readonly entry: Entry | null; readonly nodes: readonly NodeId[]; readonly needed: number } | null;
  };
  /** The decision of a node that is up or paused. `isChosen` if that value is the first chosen one. */
  'node-decision': { node: NodeId; entry: Entry | null; isChosen: boolean };
}

export interface OneValueClaims extends OneValueEventClaims, OneValueStateClaims {}
