import type { Run } from '../history/run.ts';
import { BUILT_IN_ENGINES, ENGINE_VERSION } from '../sim/engines.ts';
import type { TraceDigest } from '../history/branch.ts';

export const TRACE_FORMAT = 'synod-trace';
/** Version of the trace file syntax. The reader supports all earlier versions. */
export const TRACE_FILE_VERSION = 8;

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

/** Returns a sentence, with a leading space, to append to a replay error if this source lacks the trace's engine. Otherwise returns ''. */
export function describeEngineMismatch({ run }: TraceFile): string {
  const { engine } = run.header.config;
  return BUILT_IN_ENGINES.includes(engine) ? '' : ` It was saved by version ${engine} of the engine; this is version ${ENGINE_VERSION}.`;
}
