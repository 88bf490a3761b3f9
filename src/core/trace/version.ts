// The two versions of a trace file, and the form of what it carries beside the run. Constants and types only.
import type { EventNumber } from '../../base/units.ts';
import type { Run } from '../history/run.ts';

export const TRACE_FORMAT = 'synod-trace';
/** The file’s syntax. A reader knows all versions up to its own. */
export const FILE_VERSION = 4;
/** The engine’s behaviour: raised when a golden digest changes, since an older trace then runs differently. */
export const ENGINE_VERSION = 4;

/** The file version that an earlier engine writes, by its version. */
export const FILE_OF_ENGINE: Readonly<Record<number, number>> = { 3: 3 };

/** A saved branch has a digest at least every so many events, so that a file that lies is found out soon. */
export const MAX_DIGEST_GAP = 10_000;
/** So many events may be without one: a run that was saved without being executed has fewer. More than a night makes. */
export const MAX_UNCONFIRMED = 100_000_000;

/** The digest after so many events of a branch. */
export interface DigestAt {
  readonly event: EventNumber;
  readonly digest: number;
}

export interface TraceFile {
  readonly run: Run;
  /** The engine that wrote it. Where it differs from `ENGINE_VERSION`, digests may differ from some event on. */
  readonly engine: number;
  /** Per branch id, in order. */
  readonly digests: ReadonlyMap<number, readonly DigestAt[]>;
}
