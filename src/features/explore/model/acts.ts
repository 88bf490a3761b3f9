// What can happen next in a cluster: one act of one node, of the clients, or of time. Each has a label, a whole number; labels have one order for
// the whole exploration, in which acts are tried.
import type { Address, NodeId, SessionId } from '../../../base/units.ts';
import type { AnyProtocol } from '../../../core/sim/protocol.ts';

/** A message under way, without its times. */
export interface Letter {
  readonly from: Address;
  readonly to: Address;
  readonly message: AnyProtocol['message'];
}

export type Act =
  /** `again`: a copy of it stays under way. */
  | { readonly kind: 'deliver'; readonly letter: Letter; readonly again: boolean }
  /** The disk’s sync under way is complete. */
  | { readonly kind: 'sync'; readonly node: NodeId }
  | { readonly kind: 'campaign'; readonly node: NodeId }
  /** One of its other timers fires. */
  | { readonly kind: 'timer'; readonly node: NodeId; readonly timer: AnyProtocol['timer'] }
  /** `keeps`: how many of the records that are not synced are on the disk all the same. */
  | { readonly kind: 'crash'; readonly node: NodeId; readonly keeps: number }
  | { readonly kind: 'restart'; readonly node: NodeId }
  /** The nth new command. */
  | { readonly kind: 'command'; readonly nth: number; readonly to: NodeId }
  | { readonly kind: 'retry'; readonly session: SessionId }
  /** Half a lease passes. */
  | { readonly kind: 'wait' };

export type NodeAct = Extract<Act, { kind: 'deliver' | 'sync' | 'campaign' | 'timer' | 'crash' | 'restart' }>;
export type ClientAct = Extract<Act, { kind: 'deliver' | 'command' | 'retry' }>;
