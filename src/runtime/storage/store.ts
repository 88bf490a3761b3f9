// What a store of one run is to the worker: it is opened with what was found in it, takes commits, and says what it holds. Never imported by the
// page; never decides by itself what follows from a loss (recover.ts) and never executes the run (the caller replays).
import type { EventNumber, NodeId } from '../../base/units.ts';
import type { Run } from '../../core/history/run.ts';
import type { DiskRow } from '../../core/sim/inputs.ts';
import type { Commit, Cut, StoredRow, StoredRun } from './durable.ts';
import type { StorageNotice } from './notices.ts';
import type { MomentTable } from './moments.ts';
import type { Past } from './past.ts';

export type { StorageNotice } from './notices.ts';

/** The disks of a run at one moment, by re-execution. */
export type Replayed =
  | { readonly ok: true; readonly cut: Cut; /** Per node its durable rows. */ readonly disks: readonly (readonly DiskRow[])[] }
  | { readonly ok: false; /** One sentence: why the run could not be executed that far. */ readonly why: string };

/**
 * Executes branch `branch` of the run until `event` events are executed, from its beginning or from what `past` knows. Called at most once or twice by `openStore`; the
 * caller may keep what it built for the last call that it answered (that is the run it is given back, at its cut).
 */
export type Replay = (run: Run, branch: number, event: EventNumber, past: Past) => Promise<Replayed>;

export type Found =
  /** Nothing to resume. A notice says so where something should have been there. */
  | { readonly kind: 'nothing'; readonly notices: readonly StorageNotice[] }
  /**
   * A run to resume: re-executing it to `run.cut` gives exactly the stored disks (checked). Its journal may have entries at or beyond the cut: inputs
   * that were journalled and had not taken effect; go on from the cut through them.
   */
  | {
      readonly kind: 'run';
      readonly run: StoredRun;
      readonly notices: readonly StorageNotice[];
      /** Rows or journal were written anew from another source. */
      readonly rebuilt: boolean;
      /** Nodes whose disk is gone for good: in `run.header.disks` they are empty, so that D8 holds. */
      readonly lostDisks: readonly NodeId[];
    };

/** A run to begin: the session is chosen by the store. */
export type NewRun = Omit<StoredRun, 'session' | 'damage' | 'engine'>;

export interface Store {
  readonly kind: 'memory' | 'indexeddb';
  /** Memory: why, in one sentence. Null with IndexedDB. */
  readonly why: string | null;
  /** The run is open in another tab: `begin` and `commit` fail, nothing is written. */
  readonly readOnly: boolean;
  /** What this tab holds the run by. */
  readonly token: string;
  /** The moments that are kept of the run. */
  readonly past: Past;
  /** What the second copy is, in one sentence, or why there is none. */
  readonly secondCopy: { readonly kept: boolean; readonly words: string };
  /** Replaces all that is stored by this run; resolves to its session when it is safe. @throws StorageFailure */
  begin(run: NewRun): Promise<string>;
  /** Inputs and branches go to the second copy, then everything to IndexedDB; resolves when it is safe. One at a time: await each. @throws StorageFailure */
  commit(commit: Commit): Promise<void>;
  /** After a failure: the same run, whole, written again (a lost connection is opened anew). @throws StorageFailure */
  rewrite(run: NewRun): Promise<void>;
  /** After a failure, when the person chooses to go on: the run in memory only, from now on. */
  retreat(run: NewRun, why: string): Promise<void>;
  /** The stored rows of one node as they are, from the `from`th (0-based) on. */
  rows(node: NodeId, from: number, count: number): Promise<readonly StoredRow[]>;
  counts(): { readonly commits: number; readonly rows: number; readonly rowsOf: readonly number[] };
  /** How much it takes, about. */
  bytes(): number;
  /** Tells whoever opened it that another tab has the run. */
  lost(): void;
  close(): Promise<void>;
}

export interface Opened {
  readonly store: Store;
  readonly found: Found;
}

export interface OpenOptions {
  readonly replay: Replay;
  /** Told from time to time what is going on ("Loading the stored run: 40,000 rows."). */
  readonly progress?: (words: string) => void;
  /** Told when the second copy can no longer be written: the run goes on with IndexedDB alone. */
  readonly notice?: (notice: StorageNotice) => void;
  /** The version of the engine that executes the run; absent: today's. */
  readonly engine?: number;
  /** The moments of the run's past, by the engine that executes it: they are its own worlds. Absent: none are kept. */
  readonly pastOf?: (table: MomentTable | null, mayWrite: boolean) => Past;
  /** Told when another tab has gone on with the run. */
  readonly lost?: () => void;
  /** Tokens of tabs that are known to be gone: they need not be asked. */
  readonly left?: readonly string[];
  /** Goes on here, where another tab has the run: that one gives it up. */
  readonly take?: boolean;
  /** Only looks, whoever has the run: another tab has just taken it, and may not be ready to say so. */
  readonly look?: boolean;
}
