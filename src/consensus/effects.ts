// The inputs, effects and trace events that all protocols share. A node performs no I/O: it returns effects, and its host executes them.
// Rule IDs refer to the Multi-Paxos specification.
import type { Address, Micros, NodeId, SessionId, Slot } from '../base/index.ts';
import type { Entry, CommandId } from './entry.ts';
import type { CommandOutcome } from './state-machine.ts';
import type { ProposerInput } from './one-value.ts';

export type MembershipPolicy = 'stop-the-world' | 'alpha-window';

export type GenericNodeInput<Message, Timer> =
  /** `isNew` is true on the first start with a fresh disk. */
  | { readonly kind: 'start'; readonly isNew: boolean }
  | { readonly kind: 'message'; readonly from: Address; readonly message: Message }
  /** `held` lists the node's messages that are still waiting for an fsync. */
  | { readonly kind: 'timer'; readonly timer: Timer; readonly held?: readonly MessageBatch<Message>[] }
  /** A user or scenario forces an election. */
  | {
      readonly kind: 'campaign';
      readonly round?: number;
      readonly proposer?: true;
    }
  | ProposerInput
  /** An operator requests a checkpoint (rules C7, RS3). */
  | { readonly kind: 'checkpoint' }
  /** An operator requests a leadership transfer (rule H1). */
  | { readonly kind: 'transfer'; readonly to: NodeId }
  /** An operator requests a membership change (rule M1). `policy` selects whether the leader holds back commands (rule M2). */
  | { readonly kind: 'reconfigure'; readonly members: readonly NodeId[]; readonly policy: MembershipPolicy }
  /** An operator cancels the membership change in progress (rule M7). */
  | { readonly kind: 'cancel-reconfigure' };

/** A message and its recipient. The sender is the node that produced it. */
export interface AddressedMessage<Message> {
  readonly to: Address;
  readonly message: Message;
}

/** The messages that depend on one write. */
export interface MessageBatch<Message> {
  readonly sends: readonly AddressedMessage<Message>[];
}

/** An action that a node asks its host to perform. */
export type HostEffect<Message, Record, Timer> =
  | { readonly kind: 'send'; readonly to: Address; readonly message: Message }
  /**
   * Appends `record` to the log. The messages in `then` are held until this record and all earlier records are synced. A message to the
   * node itself is delivered at the sync, bypassing the network. A null `record` only waits for earlier writes. A `lazy` record may be
   * included in a later sync.
   */
  | { readonly kind: 'write'; readonly record: Record | null; readonly then: readonly AddressedMessage<Message>[]; readonly lazy?: boolean }
  /** Sets a one-shot timer with a random delay in [min, max], replacing any timer with the same name. */
  | { readonly kind: 'timer'; readonly timer: Timer; readonly min: Micros; readonly max: Micros }
  | { readonly kind: 'cancel'; readonly timer: Timer }
  /** Rule C5: blocks the node for this duration. */
  | { readonly kind: 'busy'; readonly micros: Micros };

/** Returns the effect that sets a timer with an exact delay. */
export const fixedTimerEffect = <Timer extends string>(timer: Timer, micros: Micros): HostEffect<never, never, Timer> => ({
  kind: 'timer',
  timer,
  min: micros,
  max: micros,
});

export type AppliedCommandOutcome = CommandId & CommandOutcome;

/** Trace events that report changes to a node's in-memory state: applied entries, checkpoints and client requests. */
export type CommonNodeDecision =
  /** Rule R3: the node applied a slot. `digest` covers the resulting state and sessions. */
  | {
      readonly kind: 'apply';
      readonly slot: Slot;
      readonly entry: Entry;
      readonly digest: number;
      readonly results: readonly AppliedCommandOutcome[];
    }
  /** Rules C1, C5: checkpoint progress: `begun` (captured and being serialized), `written` (in the write cache) or `saved` (synced). */
  | {
      readonly kind: 'checkpoint';
      readonly index: Slot;
      readonly digest: number;
      readonly bytes: number;
      readonly stage: 'begun' | 'written' | 'saved';
    }
  /** Rule D6: the log was truncated through `index`. The caller must delete the corresponding disk records. */
  | { readonly kind: 'truncate'; readonly index: Slot }
  /** Rule R5: the node sent its checkpoint to a peer that needs a truncated slot. */
  | { readonly kind: 'offer'; readonly to: NodeId; readonly index: Slot; readonly bytes: number }
  /**
   * A request was queued until the window has room (rule L4), this node leads, a batch fills (rule B1), or a membership change completes
   * (rule M2).
   */
  | {
      readonly kind: 'queue';
      readonly session: SessionId;
      readonly sequence: number;
      readonly why: 'window' | 'no-leader' | 'learning' | 'batch' | 'membership' | 'transfer';
      readonly length: number;
    }
  /** The request is a duplicate that was already proposed or answered (rule S2). */
  | { readonly kind: 'known'; readonly session: SessionId; readonly sequence: number; readonly why: 'in-flight' | 'answered' };
