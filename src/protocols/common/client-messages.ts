// Messages between clients and nodes. They are the same in every protocol.
import type { NodeId, SessionId, Slot } from '../../base/units.ts';
import type { Operation, OperationResult } from './entry.ts';

/** Q1–Q5: how a read is served. Writes always go through the log. */
export type ReadMode = 'log' | 'quorum' | 'leader-lease' | 'follower-lease' | 'stale';
export interface ClientRequest {
  readonly type: 'Request';
  readonly session: SessionId;
  readonly sequence: number;
  readonly operation: Operation;
  readonly mode: ReadMode;
}
export interface ClientReply {
  readonly type: 'Reply';
  readonly session: SessionId;
  readonly sequence: number;
  readonly result: OperationResult;
  readonly appliedIndex: Slot;
  readonly mode: ReadMode;
  /** Q5: how many slots the replying node lagged behind the highest commit index that it knew of. */
  readonly behind: number;
}
export interface RedirectMessage {
  readonly type: 'Redirect';
  readonly session: SessionId;
  readonly sequence: number;
  /** The leader known to the sender, or 0 if unknown. */
  readonly leader: NodeId;
}

export type ClientMessage = ClientRequest | ClientReply | RedirectMessage;
