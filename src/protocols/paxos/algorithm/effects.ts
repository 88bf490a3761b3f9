// The inputs of a node and the effects that it returns. `step` performs no I/O; the caller executes the effects.
import type { Micros, NodeId, SessionId, Slot } from '../../../base/index.ts';
import type { Ballot, Entry, CommonNodeDecision, HostEffect, GenericNodeInput, ReadMode } from '../../../consensus/index.ts';
import type { Message, MessageType } from './messages.ts';
import type { DiskRecord } from './records.ts';
import type { RuleCallNote } from '../../../consensus/rule-code.ts';

export type TimerName =
  | 'election'
  | 'candidacy'
  | 'heartbeat'
  | 'probe'
  | 'resend'
  | 'catch-up'
  | 'learn'
  | 'batch'
  | 'checkpoint'
  | 'checkpoint-idle'
  | 'checkpoint-bound'
  | 'lease';

export type NodeInput = GenericNodeInput<Message, TimerName>;

export type CandidacyReason = 'timeout' | 'retry' | 'request' | 'asked' | 'transfer' | 'elected';
export type TransferRejectionReason = 'no-leader' | 'leads' | 'no-member' | 'witness' | 'membership' | 'no-quorum' | 'too-slow';

export type PaxosNodeEffect = HostEffect<Message, DiskRecord, TimerName> | PaxosDecision;

/**
 * Describes an in-memory state change of a node, for the event list, exports and invariant checks. Only earlier engines report the
 * membership stage `draining`, and ignore a message for `old-members`.
 */
export type PaxosDecision =
  | CommonNodeDecision
  | RuleCallNote
  | {
      readonly kind: 'recover';
      readonly replayed: number;
      readonly promised: Ballot;
      readonly applied: Slot;
      readonly damage: string | null;
    }
  /** Rule A1: the node promised `ballot`, replacing `previous`. */
  | { readonly kind: 'promise'; readonly ballot: Ballot; readonly previous: Ballot; readonly votes: number }
  /** Rules A1, A3, A5: the node rejected a message because `promised` is higher. */
  | { readonly kind: 'refuse'; readonly what: MessageType; readonly ballot: Ballot; readonly promised: Ballot; readonly slot?: Slot }
  /** Rule E5: the node requested pre-votes (`node` is itself), granted or denied another node's request, or counted a reply. */
  | {
      readonly kind: 'pre-vote';
      readonly stage: 'asked' | 'granted' | 'refused' | 'counted';
      readonly ballot: Ballot;
      readonly node: NodeId;
      readonly why?: CandidacyReason;
      readonly granted?: boolean;
      readonly count?: number;
      readonly needed?: number;
    }
  /** Rules E1–E4: the node started an election. */
  | {
      readonly kind: 'candidate';
      readonly ballot: Ballot;
      readonly firstSlot: Slot;
      readonly why: CandidacyReason;
    }
  /** The candidate counted a promise. */
  | { readonly kind: 'promised'; readonly ballot: Ballot; readonly by: NodeId; readonly count: number; readonly needed: number }
  | { readonly kind: 'lead'; readonly ballot: Ballot; readonly quorum: readonly NodeId[] }
  /**
   * Rule L7: the node stepped down. `seen` is the higher ballot, or `NO_BALLOT` if an entry that it did not propose was chosen, no quorum
   * responds (rule E6), or it cannot get the chosen entries as a leader (rules L2, C6).
   */
  | {
      readonly kind: 'step-down';
      readonly ballot: Ballot;
      readonly seen: Ballot;
      readonly was: 'leader' | 'candidate';
      readonly why: 'higher-ballot' | 'overtaken' | 'no-quorum' | 'cannot-learn' | 'transfer';
    }
  /** Rules E7, E8: the result of a ballot leader election round. `ballot` is the elected ballot, or otherwise the node's own. */
  | { readonly kind: 'ble'; readonly stage: 'connected' | 'disconnected' | 'raised' | 'elected'; readonly ballot: Ballot }
  /** Rule F4: the leader sends further Accepts only to `quorum`. */
  | { readonly kind: 'thrifty'; readonly quorum: readonly NodeId[] }
  /** Rules H1–H3: progress of a leadership transfer. When `stage` is 'sent', the leader has stepped down. */
  | {
      readonly kind: 'transfer';
      readonly stage: 'asked' | 'preferred' | 'refused' | 'draining' | 'sent' | 'given-up';
      readonly to: NodeId;
      readonly why?: TransferRejectionReason;
    }
  /** Rule E4: in Basic Paxos mode, the leader stepped down after its command was chosen. */
  | { readonly kind: 'abdicate'; readonly ballot: Ballot }
  /** Rules E1, E3: the leader was silent for a timeout, but the node has no reason to start an election. */
  | { readonly kind: 'lose-leader'; readonly leader: NodeId }
  /** Rule E2: the node waits before starting another election. */
  | { readonly kind: 'back-off'; readonly attempts: number }
  /** A follower learned of a new leader. */
  | { readonly kind: 'follow'; readonly leader: NodeId; readonly ballot: Ballot }
  /**
   * Rules L3, L4: the leader proposed an entry. `adopted` is the entry that `reporters` reported with the highest ballot (`from`). `filled`
   * means that no vote was reported. A `new` no-op brings a membership change into effect (rule M3).
   */
  | {
      readonly kind: 'propose';
      readonly slot: Slot;
      readonly ballot: Ballot;
      readonly entry: Entry;
      readonly why: 'new' | 'adopted' | 'filled';
      readonly from?: Ballot;
      readonly reporters?: readonly NodeId[];
    }
  /** Rule A3: the node voted. The vote is durable only after the sync. `again` marks a duplicate. */
  | {
      readonly kind: 'vote';
      readonly slot: Slot;
      readonly ballot: Ballot;
      readonly entry: Entry;
      readonly again: boolean;
      /** Set, together with `again`, if the slot is chosen and truncated. The node then stores no vote. */
      readonly isTruncated?: true;
    }
  /** Rule R1: the leader counted a vote. */
  | {
      readonly kind: 'count';
      readonly slot: Slot;
      readonly ballot: Ballot;
      readonly by: NodeId;
      readonly count: number;
      readonly needed: number;
    }
  /** The node learned that the slot is chosen. */
  | {
      readonly kind: 'chosen';
      readonly slot: Slot;
      readonly ballot: Ballot;
      readonly entry: Entry;
      readonly how: 'quorum' | 'commit-index' | 'catch-up' | 'decided';
    }
  /** Rule C4: the leader announced the index of a coordinated checkpoint. */
  | { readonly kind: 'name-checkpoint'; readonly index: Slot }
  /** Rule C6: the node installed a checkpoint from a peer. */
  | { readonly kind: 'install'; readonly index: Slot; readonly digest: number; readonly from: NodeId; readonly members: readonly NodeId[] }
  /** Rule M1: `members` take effect at slot `from`. */
  | { readonly kind: 'configuration'; readonly slot: Slot; readonly from: Slot; readonly members: readonly NodeId[] }
  /** Rules M2, M5, M6, M7, A4: progress of a membership change. */
  | {
      readonly kind: 'membership';
      readonly stage:
        | 'asked'
        | 'refused'
        | 'cancelled'
        | 'not-cancelled'
        | 'caught-up'
        | 'holding'
        | 'draining'
        | 'proposed'
        | 'resumed'
        | 'promises'
        | 'removed'
        | 'handed-over';
      readonly members: readonly NodeId[];
    }
  /** Rules Q2–Q5: progress of a read that bypasses the log. */
  | {
      readonly kind: 'read';
      readonly session: SessionId;
      readonly sequence: number;
      readonly mode: ReadMode;
      /** Read status: waiting for a quorum or lease, confirmed by the method in `by`, or answered at `index` with a lag of `behind`. */
      readonly stage: 'asked' | 'confirmed' | 'answered';
      readonly by?: 'quorum' | 'lease' | 'nothing';
      /** The ballot in which the read was confirmed. */
      readonly ballot?: Ballot;
      readonly index: Slot;
      readonly behind: number;
    }
  /**
   * Rules Q3, Q4: a lease event. `granted`: this node granted a lease that expires at `until`. `held`: this node may serve reads until
   * then. `refused`: the lease blocked a Prepare. Times are on the node's local clock.
   */
  | {
      readonly kind: 'lease';
      readonly what: 'granted' | 'held' | 'refused';
      readonly whose: 'leader' | 'follower';
      readonly node: NodeId;
      readonly until: Micros;
    }
  /** Rules R2, L2: the node requested chosen entries from a peer. */
  | { readonly kind: 'ask'; readonly from: NodeId; readonly fromSlot: Slot; readonly upTo: Slot }
  /** Rule L6: the node resent a message to peers that have not replied. */
  | { readonly kind: 'resend'; readonly what: 'Prepare' | 'Accept'; readonly slots: readonly Slot[]; readonly to: readonly NodeId[] }
  /** The node ignored a message. */
  | {
      readonly kind: 'ignore';
      readonly what: MessageType;
      readonly why: 'stale' | 'repeated' | 'proposing' | 'not-leading' | 'damaged' | 'removed' | 'witness' | 'old-members' | 'directed';
    };

export type PaxosDecisionKind = PaxosDecision['kind'];

export type PaxosDecisionOfKind<K extends PaxosDecisionKind> = Extract<PaxosDecision, { kind: K }>;

export function reportIgnoredMessage(what: MessageType, why: PaxosDecisionOfKind<'ignore'>['why'], out: PaxosNodeEffect[]): void {
  out.push({ kind: 'ignore', what, why });
}
