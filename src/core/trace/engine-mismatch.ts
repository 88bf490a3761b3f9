import type { TraceFile } from './version.ts';
import { BUILT_IN_ENGINES, ENGINE_VERSION } from '../sim/engines.ts';

/** Returns a sentence, with a leading space, to append to a replay error if this source lacks the trace's engine. Otherwise returns ''. */
export function describeEngineMismatch({ run }: TraceFile): string {
  const { engine } = run.header.config;
  return BUILT_IN_ENGINES.includes(engine) ? '' : ` It was saved by version ${engine} of the engine; this is version ${ENGINE_VERSION}.`;
}
