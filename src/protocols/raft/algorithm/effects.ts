// What a server is told, and what it wants done in return. The server itself touches nothing: `step` is pure.
import type { Address, Micros, NodeId, Slot } from '../../../base/units.ts';
import type { NodeInput, Note as PaxosNote } from '../../paxos/algorithm/effects.ts';
import type { Entry } from '../../common/entry.ts';
import type { RaftConfiguration } from './configuration.ts';
import type { RaftMessage, RaftMessageType, RaftOutgoing } from './messages.ts';
import type { RaftRecord } from './records.ts';

export type RaftTimer = 'election' | 'heartbeat' | 'resend' | 'checkpoint';

export type RaftInput =
  | Exclude<NodeInput, { readonly kind: 'message' | 'timer' }>
  | { readonly kind: 'message'; readonly from: Address; readonly message: RaftMessage }
  | { readonly kind: 'timer'; readonly timer: RaftTimer };

/** Each means what it means in Multi-Paxos (`protocols/paxos/algorithm/effects.ts`). */
export type RaftEffect =
  | { readonly kind: 'send'; readonly to: Address; readonly message: RaftMessage }
  | { readonly kind: 'write'; readonly record: RaftRecord | null; readonly then: readonly RaftOutgoing[] }
  | { readonly kind: 'timer'; readonly timer: RaftTimer; readonly min: Micros; readonly max: Micros }
  | { readonly kind: 'cancel'; readonly timer: RaftTimer }
  | { readonly kind: 'busy'; readonly micros: Micros }
  | RaftNote;

/** Applied entries, snapshots and requests are told as in Multi-Paxos. */
type Shared = Extract<PaxosNote, { readonly kind: 'apply' | 'checkpoint' | 'truncate' | 'offer' | 'queue' | 'known' }>;

export type ChangeStage =
  | 'asked'
  /** RM4: another change or a transfer is under way, or these are the members already. */
  | 'refused'
  /** RM6: the new servers have the log. */
  | 'caught-up'
  /** RM6: given up on request; or not, since no change waits; or given up since a new server is too slow or the leader resigns. */
  | 'cancelled'
  | 'not-cancelled'
  | 'aborted'
  /** The new configuration is committed. */
  | 'done'
  /** RM8: this server learns that it is not among the members. */
  | 'removed';

/** What took effect in the server's memory at this event: for event lists and checks. */
export type RaftNote =
  | Shared
  | { readonly kind: 'restart'; readonly replayed: number; readonly term: number; readonly applied: Slot; readonly damage: string | null }
  /** RE1: asks for votes; `pre`: asks whether it would get them. */
  | { readonly kind: 'start-election'; readonly term: number; readonly pre: boolean; readonly why: 'timeout' | 'asked' | 'transfer' }
  /** RE3, RE4, RE6: what it answers a candidate, and why not. */
  | {
      readonly kind: 'ballot';
      readonly term: number;
      readonly pre: boolean;
      readonly candidate: NodeId;
      readonly granted: boolean;
      readonly why: 'granted' | 'old-term' | 'voted' | 'log-behind' | 'hears-leader' | 'not-member';
    }
  /** A vote counted by the candidate. */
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
  /** RL1, RL3: an entry is in its log. `removed`: entries of other leaders that gave way to it. */
  | {
      readonly kind: 'append';
      readonly index: Slot;
      readonly term: number;
      readonly entry: Entry;
      readonly why: 'new' | 'first' | 'copied';
      readonly removed: number;
    }
  /** RL3: refuses entries, since the one before them is missing or another. */
  | { readonly kind: 'mismatch'; readonly prevIndex: Slot; readonly hint: Slot }
  /** RL4: the leader goes back in a server's log. */
  | { readonly kind: 'back-up'; readonly to: NodeId; readonly next: Slot }
  | { readonly kind: 'resend'; readonly to: NodeId; readonly from: Slot }
  /** RC1, RC3: everything up to the index is committed. */
  | { readonly kind: 'commit'; readonly index: Slot; readonly how: 'majority' | 'told' }
  | { readonly kind: 'install'; readonly index: Slot; readonly digest: number; readonly from: NodeId }
  /** RM1: the latest configuration in its log is another now. `reverted`: the entry of the one before was replaced. */
  | ({ readonly kind: 'use-configuration'; readonly reverted: boolean } & RaftConfiguration)
  /** RM2–RM8: where a change to these members stands. */
  | { readonly kind: 'change'; readonly stage: ChangeStage; readonly members: readonly NodeId[] }
  /** RT1–RT4: where a transfer of leadership stands. `sent`: TimeoutNow leaves. `refused`: `to` is no other member, or the leader is busy. */
  | {
      readonly kind: 'hand-over';
      readonly stage: 'begun' | 'sent' | 'timed-out' | 'refused';
      readonly to: NodeId;
      readonly why: 'asked' | 'preferred' | 'removed';
    }
  /** RR1–RR3: a read that does not go through the log. */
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
      readonly why: 'stale' | 'damaged' | 'not-leading';
    };
