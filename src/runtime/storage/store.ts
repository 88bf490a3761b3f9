// The options and results of opening a run's store. Recovery decisions are in recover.ts, and the caller supplies the replay.
import type { EventNumber, NodeId } from '../../base/index.ts';
import type { Run } from '../../core/history/run.ts';
import type { StorageCommitPoint, StoredRun } from './run-database.ts';
import type { KeyframeTable } from './keyframe-table.ts';
import type { KeyframeStore } from './keyframe-store.ts';
import type { RunStartOptions, Notice } from '../host/protocol.ts';
import type { RunStore } from './persistent-store.ts';

/** `disks` has each node's durable rows after the replay. `why` says why the run could not be replayed to the requested event. */
export type StoreReplayResult =
  | { readonly ok: true; readonly cut: StorageCommitPoint; readonly disks: StoredRun['disks'] }
  | { readonly ok: false; readonly why: string };

/**
 * Replays `branch` up to `event` events, from the start or from a persisted keyframe. May be called more than once while the store opens.
 * The caller may reuse the state from the last call, which is the resumed run at its commit point.
 */
export type StoreReplayFunction = (run: Run, branch: number, event: EventNumber, past: KeyframeStore) => Promise<StoreReplayResult>;

export type StoreRecoveryResult =
  /** There is no run to resume. If a stored run was lost, `notices` tells the user. */
  | { readonly kind: 'nothing'; readonly notices: readonly Notice[] }
  /**
   * A run to resume. Replaying it to its last stored position reproduced the stored disks. Inputs at or after that position have not taken
   * effect and must be applied next.
   */
  | {
      readonly kind: 'run';
      readonly run: StoredRun;
      readonly notices: readonly Notice[];
      /** Whether recovery rewrote the stored disk rows or input journal from another source. */
      readonly rebuilt: boolean;
      /** Nodes whose disks are permanently lost. Their `run.header.disks` entries are empty, so they never vote (rule D8). */
      readonly lostDisks: readonly NodeId[];
    };

/** A run to be stored. The store assigns its session ID. */
export type NewStoredRun = Omit<StoredRun, 'session' | 'damage' | 'engine'>;

export interface OpenedStore {
  readonly store: RunStore;
  readonly found: StoreRecoveryResult;
}

export interface OpenStoreOptions extends Pick<RunStartOptions, 'left' | 'take' | 'look'> {
  readonly replay: StoreReplayFunction;
  /** Called when writing the backup journal fails. The run continues with IndexedDB only. */
  readonly notice?: (notice: Notice) => void;
  /** Set if a frozen engine executes the run, because its configuration does not name the engine. */
  readonly frozenEngine?: number;
  /**
   * Creates the keyframe store. The run's engine supplies it because keyframes contain that engine's state. If omitted, no keyframes are
   * persisted.
   */
  readonly pastOf?: (table: KeyframeTable | null, mayWrite: boolean) => KeyframeStore;
  /** Called when another tab takes over the run. */
  readonly lost?: () => void;
}
