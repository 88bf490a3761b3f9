// The inputs of a Raft server and the side effects that it requests, such as sends and disk writes. The caller executes them.
import type { NodeId, Slot } from '../../base/units.ts';
import type { Entry } from '../../consensus/entry.ts';
import type { RaftConfiguration } from './configuration.ts';
import type { RaftMessage, RaftMessageType } from './messages.ts';
import type { RaftRecord } from './records.ts';
import type { CommonNodeDecision, HostEffect, GenericNodeInput } from '../../consensus/effects.ts';

export type RaftTimer = 'election' | 'heartbeat' | 'resend' | 'checkpoint';

export type RaftInput = Exclude<GenericNodeInput<RaftMessage, RaftTimer>, { kind: 'checkpoint' | 'propose' | 'send' }>;

export type RaftEffect = HostEffect<RaftMessage, RaftRecord, RaftTimer> | RaftDecision;

export type RaftMembershipChangeStatus =
  | 'asked'
  /** Rule RM4: another change or a transfer is in progress, or the membership would not change. */
  | 'refused'
  /** Rule RM6: the new servers have caught up. */
  | 'caught-up'
  /**
   * Rule RM6: `cancelled` on request, `not-cancelled` if no change was pending, and `aborted` if a new server is too slow or the leader
   * steps down.
   */
  | 'cancelled'
  | 'not-cancelled'
  | 'aborted'
  /** The new configuration is committed. */
  | 'done'
  /** Rule RM8: this server learned that it was removed. */
  | 'removed';

/** Rules RM4, RT1: the reason why a server refuses a membership change or a leadership transfer. */
export type RaftRefusalReason = 'not-leader' | 'transfer' | 'membership' | 'same-members' | 'no-members' | 'leads' | 'not-member';

/** Describes an in-memory state change of a server, for event lists and invariant checks. */
type RaftDecision =
  | CommonNodeDecision
  | { readonly kind: 'restart'; readonly replayed: number; readonly term: number; readonly applied: Slot; readonly damage: string | null }
  /** Rule RE1: the server requested votes, or pre-votes if `pre` is set. */
  | { readonly kind: 'start-election'; readonly term: number; readonly pre: boolean; readonly why: 'timeout' | 'asked' | 'transfer' }
  /** Rules RE3, RE4, RE6: the server's reply to a candidate, with the reason. */
  | {
      readonly kind: 'ballot';
      readonly term: number;
      readonly pre: boolean;
      readonly candidate: NodeId;
      readonly granted: boolean;
      readonly why: 'granted' | 'old-term' | 'voted' | 'log-behind' | 'hears-leader' | 'not-member';
    }
  /** The candidate counted a vote. */
  | {
      readonly kind: 'voted';
      readonly term: number;
      readonly pre: boolean;
      readonly by: NodeId;
      readonly count: number;
      readonly needed: number;
    }
  | { readonly kind: 'lead'; readonly term: number; readonly quorum: readonly NodeId[] }
  | { readonly kind: 'resign'; readonly term: number; readonly why: 'higher-term' | 'no-quorum' | 'removed' }
  | { readonly kind: 'hear'; readonly leader: NodeId; readonly term: number }
  /** Rules RL1, RL3: an entry was appended. `removed` counts the conflicting entries that it replaced. */
  | {
      readonly kind: 'append';
      readonly index: Slot;
      readonly term: number;
      readonly entry: Entry;
      readonly why: 'new' | 'first' | 'copied';
      readonly removed: number;
      /** Set if the log already had this entry, so that the removed entries did not conflict. Needs the switch `always-truncate`. */
      readonly rewritten?: true;
    }
  /** Rule RL3: the server rejected entries because the preceding entry is missing or has another term. */
  | { readonly kind: 'mismatch'; readonly prevIndex: Slot; readonly hint: Slot }
  /** Rule RL4: the leader moved a follower's next index back. */
  | { readonly kind: 'back-up'; readonly to: NodeId; readonly next: Slot }
  | { readonly kind: 'resend'; readonly to: NodeId; readonly from: Slot }
  /** Rules RC1, RC3: all entries through `index` are committed. */
  | { readonly kind: 'commit'; readonly index: Slot; readonly how: 'majority' | 'told' }
  | { readonly kind: 'install'; readonly index: Slot; readonly digest: number; readonly from: NodeId }
  /** Rule RM1: the latest configuration in the log changed. `reverted` means that the previous configuration's entry was overwritten. */
  | ({ readonly kind: 'use-configuration'; readonly reverted: boolean } & RaftConfiguration)
  /** Rules RM2–RM8: progress of a membership change. */
  | {
      readonly kind: 'change';
      readonly stage: RaftMembershipChangeStatus;
      readonly members: readonly NodeId[];
      readonly refusal?: RaftRefusalReason;
    }
  /**
   * Rules RT1–RT4: progress of a leadership transfer. `sent` means that TimeoutNow was sent.
   */
  | {
      readonly kind: 'hand-over';
      readonly stage: 'begun' | 'sent' | 'timed-out' | 'refused';
      readonly to: NodeId;
      readonly why: 'asked' | 'preferred' | 'removed';
      readonly refusal?: RaftRefusalReason;
    }
  /** Rules RR1–RR3: progress of a read that bypasses the log. */
  | {
      readonly kind: 'read';
      readonly session: number;
      readonly sequence: number;
      readonly stage: 'asked' | 'confirmed' | 'answered';
      readonly by?: 'quorum' | 'lease' | 'nothing';
      readonly index: Slot;
    }
  | {
      readonly kind: 'ignore';
      readonly what: RaftMessageType;
      readonly why: 'stale' | 'damaged' | 'not-leading' | 'backing-off';
    };
