import type { Run } from '../history/run.ts';
import type { TraceDigest } from '../history/branch.ts';

export const TRACE_FORMAT = 'synod-trace';
/** Version of the trace file syntax. The reader supports all released versions. */
export const TRACE_FILE_VERSION = 10;
export const FIRST_TRACE_FILE_VERSION = 3;
/** Browsers store checksums of received traces in this version. It never changes, or their files would no longer find their copies. */
export const IDENTITY_FILE_VERSION = 9;

/** Maximum events between digests in a saved branch, so that a forged file is detected early. */
export const MAX_EVENTS_BETWEEN_DIGESTS = 10_000;
/**
 * Maximum consecutive events without a digest that the trace reader accepts. A run saved without a replay has few digests, so the limit is
 * larger than an overnight run.
 */
export const MAX_UNVERIFIED_EVENTS = 100_000_000;

export interface TraceFile {
  readonly run: Run;
  /** Digests in event order, by branch ID. */
  readonly digests: ReadonlyMap<number, readonly TraceDigest[]>;
}
