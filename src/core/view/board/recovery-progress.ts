// How far a restarting node has come at one substep of its recovery. The engine recovers in one event, so no frame has these states.
import type { Lsn, NodeId, Slot } from '../../../base/units.ts';
import type { Ballot } from '../../../consensus/index.ts';

/** In the order of a recovery. `promise` reads all records, and `unapplied` passes the entries that are not known to be chosen. */
export const RECOVERY_STAGES = ['start', 'cut', 'damage', 'checkpoint', 'promise', 'apply', 'unapplied'] as const;
export type RecoveryStage = (typeof RECOVERY_STAGES)[number];

export interface RecoveryProgress {
  readonly node: NodeId;
  readonly stage: RecoveryStage;
  /** The cursor: the records that the substep is about, in the order written. Of a long stretch, it has only the last ones. */
  readonly lsns: readonly Lsn[];
  /** Null until the promise is restored. */
  readonly promised: Ballot | null;
  /** Raft only, once the term is restored. */
  readonly votedFor?: NodeId;
  readonly appliedIndex: Slot;
  /** The state machine's keys and values, sorted by key. */
  readonly values: readonly (readonly [string, string])[];
}
