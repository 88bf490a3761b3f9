// The transitions of the model checker: one action of a node, the clients or time. Each action has an integer label, and actions are tried
// in label order throughout the exploration.
import type { Address, NodeId, SessionId } from '../../../base/units.ts';
import type { AnyProtocol } from '../../../core/sim/protocol.ts';

/** An in-flight message without timing information. */
export interface ExplorerMessage {
  readonly from: Address;
  readonly to: Address;
  readonly message: AnyProtocol['message'];
}

export type ExplorerAction =
  /** If `again` is true, a duplicate of the message stays in flight. */
  | { readonly kind: 'deliver'; readonly letter: ExplorerMessage; readonly again: boolean }
  /** The node's pending disk sync completes. */
  | { readonly kind: 'sync'; readonly node: NodeId }
  | { readonly kind: 'campaign'; readonly node: NodeId }
  /** A timer other than the election timer fires. */
  | { readonly kind: 'timer'; readonly node: NodeId; readonly timer: AnyProtocol['timer'] }
  /** `keeps` is the number of unsynced records that survive the crash. */
  | { readonly kind: 'crash'; readonly node: NodeId; readonly keeps: number }
  | { readonly kind: 'restart'; readonly node: NodeId }
  | { readonly kind: 'command'; readonly nth: number; readonly to: NodeId }
  | { readonly kind: 'retry'; readonly session: SessionId }
  /** Half of the lease duration passes. */
  | { readonly kind: 'wait' };

export type ExplorerNodeAction = Extract<ExplorerAction, { kind: 'deliver' | 'sync' | 'campaign' | 'timer' | 'crash' | 'restart' }>;
export type ExplorerClientAction = Extract<ExplorerAction, { kind: 'deliver' | 'command' | 'retry' }>;
