// Messages between clients and nodes. They are the same in every protocol.
import type { NodeId, Slot } from '../base/index.ts';
import type { OperationResult, CommandId, Command } from './entry.ts';

/** Rules Q1–Q5: how a read is served. Writes always go through the log. */
export type ReadMode = 'log' | 'quorum' | 'leader-lease' | 'follower-lease' | 'stale';
export interface ClientRequest extends Command {
  readonly type: 'Request';
  readonly mode: ReadMode;
}
export interface ClientReply extends CommandId {
  readonly type: 'Reply';
  readonly result: OperationResult;
  readonly appliedIndex: Slot;
  readonly mode: ReadMode;
  /** Rule Q5: how many slots the replying node lagged behind the highest commit index that it knew of. */
  readonly behind: number;
}
export interface RedirectMessage extends CommandId {
  readonly type: 'Redirect';
  /** The leader known to the sender, or 0 if unknown. */
  readonly leader: NodeId;
}

export type ClientMessage = ClientRequest | ClientReply | RedirectMessage;
