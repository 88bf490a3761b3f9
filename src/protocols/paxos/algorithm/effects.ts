// What a node is told, and what it wants done in return. The node itself touches nothing: `step` is pure.
import type { Address, Micros, NodeId, SessionId, Slot } from '../../../base/units.ts';
import type { Ballot } from './ballot.ts';
import type { Entry, OperationResult } from '../../common/entry.ts';
import type { Message, MessageType, Outgoing, ReadMode } from './messages.ts';
import type { DiskRecord } from './records.ts';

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

export type NodeInput =
  /** `isNew`: its disk has just been made, and it has never run. */
  | { readonly kind: 'start'; readonly isNew: boolean }
  | { readonly kind: 'message'; readonly from: Address; readonly message: Message }
  | { readonly kind: 'timer'; readonly timer: TimerName }
  /** A person or a scenario asks for what a time-out would do. */
  | { readonly kind: 'campaign'; readonly round?: number; readonly proposer?: true }
  /** An operator asks the leader to let another node lead (H1). */
  | { readonly kind: 'transfer'; readonly to: NodeId }
  /** An operator asks the leader for other members (M1). `policy`: M2 or M3. */
  | { readonly kind: 'reconfigure'; readonly members: readonly NodeId[]; readonly policy: MembershipPolicy }
  /** An operator gives the change up that is under way (M7). */
  | { readonly kind: 'cancel-reconfigure' };

export type WhyCandidate = 'timeout' | 'retry' | 'request' | 'asked' | 'transfer' | 'elected';
export type TransferRefusal = 'no-leader' | 'leads' | 'no-member' | 'witness' | 'membership' | 'too-slow';
export type MembershipPolicy = 'stop-the-world' | 'alpha-window';

export type Effect =
  | { readonly kind: 'send'; readonly to: Address; readonly message: Message }
  /**
   * A record for the log, and the messages that must wait until it, and all written before it, is synced. Nothing else releases them.
   * A message to the node itself is delivered at the sync, without the network. `record` null: only wait for what is written already.
   * `lazy`: the record may ride along with a later sync.
   */
  | { readonly kind: 'write'; readonly record: DiskRecord | null; readonly then: readonly Outgoing[]; readonly lazy?: boolean }
  /** Fires once, after a time drawn from [min, max]; replaces the timer of that name. */
  | { readonly kind: 'timer'; readonly timer: TimerName; readonly min: Micros; readonly max: Micros }
  | { readonly kind: 'cancel'; readonly timer: TimerName }
  /** C5: the node handles nothing for this long. */
  | { readonly kind: 'busy'; readonly micros: Micros }
  | Note;

/** One command's outcome when its slot was applied. */
export interface AppliedResult {
  readonly session: SessionId;
  readonly sequence: number;
  readonly result: OperationResult;
  /** S2: the session table answered; nothing changed. */
  readonly repeated: boolean;
}

/** What took effect in the node's memory at this event: for the event list, the exports and the checks. */
export type Note =
  | {
      readonly kind: 'recover';
      readonly replayed: number;
      readonly promised: Ballot;
      readonly applied: Slot;
      readonly damage: string | null;
    }
  /** A1: promised `ballot`; `previous` was promised before. */
  | { readonly kind: 'promise'; readonly ballot: Ballot; readonly previous: Ballot; readonly votes: number }
  /** A1, A3, A5: refused because `promised` is higher. */
  | { readonly kind: 'refuse'; readonly what: MessageType; readonly ballot: Ballot; readonly promised: Ballot; readonly slot?: Slot }
  /** E5: asks whether it may start an election (`node`: itself); says yes or no to another; counts the answer of another. */
  | {
      readonly kind: 'pre-vote';
      readonly stage: 'asked' | 'granted' | 'refused' | 'counted';
      readonly ballot: Ballot;
      readonly node: NodeId;
      readonly why?: WhyCandidate;
      readonly granted?: boolean;
      readonly count?: number;
      readonly needed?: number;
    }
  /** E1–E4: starts an election. */
  | {
      readonly kind: 'candidate';
      readonly ballot: Ballot;
      readonly firstSlot: Slot;
      readonly why: WhyCandidate;
    }
  /** A promise counted by the candidate. */
  | { readonly kind: 'promised'; readonly ballot: Ballot; readonly by: NodeId; readonly count: number; readonly needed: number }
  | { readonly kind: 'lead'; readonly ballot: Ballot; readonly quorum: readonly NodeId[] }
  /** L7: `seen`: the higher ballot; none where others have chosen what its own did not propose, or (E6) no quorum answers. */
  | {
      readonly kind: 'step-down';
      readonly ballot: Ballot;
      readonly seen: Ballot;
      readonly was: 'leader' | 'candidate';
      readonly why: 'higher-ballot' | 'overtaken' | 'no-quorum' | 'transfer';
    }
  /** E7, E8: what a round of ballot leader election changed. `ballot`: the one elected, or else its own. */
  | { readonly kind: 'ble'; readonly stage: 'connected' | 'disconnected' | 'raised' | 'elected'; readonly ballot: Ballot }
  /** F4: Accepts go to these from now on. */
  | { readonly kind: 'thrifty'; readonly quorum: readonly NodeId[] }
  /** H1–H3: where a leadership transfer stands. `sent`: the leader has stepped down. */
  | {
      readonly kind: 'transfer';
      readonly stage: 'asked' | 'preferred' | 'refused' | 'draining' | 'sent' | 'given-up';
      readonly to: NodeId;
      readonly why?: TransferRefusal;
    }
  /** E4: its command is chosen; in Basic mode nobody stays leader. */
  | { readonly kind: 'abdicate'; readonly ballot: Ballot }
  /** E1, E3: nothing heard of the leader for a time-out, and no reason to start an election. */
  | { readonly kind: 'lose-leader'; readonly leader: NodeId }
  /** E2: waits before it starts another election. */
  | { readonly kind: 'back-off'; readonly attempts: number }
  /** A follower hears of a leader for the first time. */
  | { readonly kind: 'follow'; readonly leader: NodeId; readonly ballot: Ballot }
  /** L3, L4: `adopted`: the entry of the highest ballot (`from`) that the quorum reported, by `reporters`; `filled`: none was reported. */
  | {
      readonly kind: 'propose';
      readonly slot: Slot;
      readonly ballot: Ballot;
      readonly entry: Entry;
      readonly why: 'new' | 'adopted' | 'filled';
      readonly from?: Ballot;
      readonly reporters?: readonly NodeId[];
    }
  /** A3: voted; in memory from now on, on disk after the sync. `again`: the vote was there already. */
  | { readonly kind: 'vote'; readonly slot: Slot; readonly ballot: Ballot; readonly entry: Entry; readonly again: boolean }
  /** R1: the leader counts a vote. */
  | {
      readonly kind: 'count';
      readonly slot: Slot;
      readonly ballot: Ballot;
      readonly by: NodeId;
      readonly count: number;
      readonly needed: number;
    }
  /** This node has just learned that the slot is chosen. */
  | {
      readonly kind: 'chosen';
      readonly slot: Slot;
      readonly ballot: Ballot;
      readonly entry: Entry;
      readonly how: 'quorum' | 'commit-index' | 'catch-up';
    }
  /** R3. `digest`: of state and sessions after it. */
  | {
      readonly kind: 'apply';
      readonly slot: Slot;
      readonly entry: Entry;
      readonly digest: number;
      readonly results: readonly AppliedResult[];
    }
  /** C1, C5: `begun`: frozen, being serialised; `written`: in the write cache; `saved`: synced. */
  | {
      readonly kind: 'checkpoint';
      readonly index: Slot;
      readonly digest: number;
      readonly bytes: number;
      readonly stage: 'begun' | 'written' | 'saved';
    }
  /** C4: the leader names the index at which all take a checkpoint. */
  | { readonly kind: 'name-checkpoint'; readonly index: Slot }
  /** D6: the log up to here is cut; whoever runs the effects removes the rows. */
  | { readonly kind: 'truncate'; readonly index: Slot }
  /** R5: the checkpoint goes to a node whose next slot is gone here. */
  | { readonly kind: 'offer'; readonly to: NodeId; readonly index: Slot; readonly bytes: number }
  /** C6. */
  | { readonly kind: 'install'; readonly index: Slot; readonly digest: number; readonly from: NodeId; readonly members: readonly NodeId[] }
  /** M1: `members` govern from slot `from` on. */
  | { readonly kind: 'configuration'; readonly slot: Slot; readonly from: Slot; readonly members: readonly NodeId[] }
  /** M2, M5, M6, M7, A4: where a change of membership stands. */
  | {
      readonly kind: 'membership';
      readonly stage:
        | 'asked'
        | 'refused'
        | 'cancelled'
        | 'not-cancelled'
        | 'caught-up'
        | 'draining'
        | 'proposed'
        | 'resumed'
        | 'promises'
        | 'removed'
        | 'handed-over';
      readonly members: readonly NodeId[];
    }
  /** Q2–Q5: a read that did not go through the log. */
  | {
      readonly kind: 'read';
      readonly session: SessionId;
      readonly sequence: number;
      readonly mode: ReadMode;
      /** asked: waits for a quorum or a lease; confirmed: by what; answered, with the applied index and how far behind that was. */
      readonly stage: 'asked' | 'confirmed' | 'answered';
      readonly by?: 'quorum' | 'lease' | 'nothing';
      /** The ballot in which it was confirmed. */
      readonly ballot?: Ballot;
      readonly index: Slot;
      readonly behind: number;
    }
  /** Q3, Q4: `granted`: an acceptor, or the leader to a follower, is bound until `until`; `held`: this node may answer until then; `refused`: a Prepare, because of it. Own clock. */
  | {
      readonly kind: 'lease';
      readonly what: 'granted' | 'held' | 'refused';
      readonly whose: 'leader' | 'follower';
      readonly node: NodeId;
      readonly until: Micros;
    }
  /** A request waits for room in the window (L4), for this node to lead, for a batch to fill (B1), or for a change of members (M2). */
  | {
      readonly kind: 'queue';
      readonly session: SessionId;
      readonly sequence: number;
      readonly why: 'window' | 'no-leader' | 'learning' | 'batch' | 'membership' | 'transfer';
      readonly length: number;
    }
  /** The request is known: already proposed here, or answered before (S2). */
  | { readonly kind: 'known'; readonly session: SessionId; readonly sequence: number; readonly why: 'in-flight' | 'answered' }
  /** R2, L2: asks a peer for chosen entries. */
  | { readonly kind: 'ask'; readonly from: NodeId; readonly fromSlot: Slot; readonly upTo: Slot }
  /** L6: sends again to those who have not answered. */
  | { readonly kind: 'resend'; readonly what: 'Prepare' | 'Accept'; readonly slots: readonly Slot[]; readonly to: readonly NodeId[] }
  /** The message changes nothing here. */
  | {
      readonly kind: 'ignore';
      readonly what: MessageType;
      readonly why: 'stale' | 'repeated' | 'proposing' | 'not-leading' | 'damaged' | 'removed' | 'witness';
    };

export type NoteKind = Note['kind'];
