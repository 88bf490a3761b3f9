// How far a restarted node has replayed its log. The substeps of a recovery carry it, and the board draws it.
import type { Lsn, NodeId, Slot } from '../../base/index.ts';
import type { Ballot } from '../../consensus/index.ts';

export interface ReplayCursor {
  readonly action: 'cut' | 'damage' | 'checkpoint' | 'promise' | 'read' | 'apply' | 'skip';
  /** The records that the action uses. A step that folds a long log has several. */
  readonly lsns: readonly Lsn[];
}

export interface ReplayProgress {
  readonly node: NodeId;
  /** Null if the step is about another node. */
  readonly cursor: ReplayCursor | null;
  /** Whether an earlier step has removed the torn records. */
  readonly isTailCut: boolean;
  /** What the node has restored so far. `values` are the first few of `keyCount` keys, such as `x=4`. */
  readonly memory: {
    readonly promise: { readonly ballot: Ballot; readonly votedFor?: NodeId } | null;
    readonly values: readonly string[];
    readonly keyCount: number;
    readonly appliedIndex: Slot;
  };
}
