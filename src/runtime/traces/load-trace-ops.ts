import type { TraceOperationInput, TraceOperations, RunCursor } from '../engines/engine.ts';
import { detectTraceEngine } from '../engines/trace-engine.ts';
import { resolveEngineVersion, loadEngine } from '../engines/load.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { upgradeLegacyFrame } from '../host/legacy-messages.ts';
import { currentTraceOperations } from './current-traces.ts';
import { makeLegacyExporter } from './write-legacy.ts';

/**
 * Returns the trace operations of the engine version that `text` needs. A trace names its engine; for a scenario, pass the `engine` from
 * `chooseEngine`.
 */
export async function loadTraceOperations({
  text,
  engine = detectTraceEngine(text),
}: Pick<TraceOperationInput, 'text'> & { readonly engine?: number }): Promise<TraceOperations> {
  const version = resolveEngineVersion(engine);
  if (version === ENGINE_VERSION) return currentTraceOperations;
  const { traces: legacy } = await loadEngine(version);
  return { ...legacy, write: makeLegacyExporter(legacy), walk: (source) => withUpgradedFrames(legacy.walk(source)) };
}

function withUpgradedFrames(walker: RunCursor): RunCursor {
  const [frame, fork] = [walker.frame.bind(walker), walker.fork.bind(walker)];
  return Object.assign(walker, { frame: () => upgradeLegacyFrame(frame()), fork: () => withUpgradedFrames(fork()) });
}
