// Loads `old-runs`. A thread must do so before it creates a world of an earlier engine.
import { isOldEngine } from '../../core/sim/engines.ts';
import type * as oldRuns from '../../old-runs/index.ts';
import { UserFacingError } from '../host/rejected-error.ts';
import { loadSandboxIfNeeded, type RunSource } from '../sandbox/load-sandbox.ts';
import { detectTraceEngine, isTraceText } from './trace-engine.ts';

/** Rejects with a message for the user if the file cannot be loaded. */
export const loadOldRuns = (): Promise<typeof oldRuns> =>
  import('../../old-runs/index.ts').catch((cause: unknown) => {
    throw new UserFacingError('The code for older runs could not be loaded. Check the network connection, or reload the page.', { cause });
  });

/** An `engine` line or field, also in the scenario or the trace that a challenge includes. */
const ENGINE_NAMES = /(?:^[ \t]*engine[ \t]+|"engine"\s*:\s*)(\d+)/gm;

function listEnginesOf(source: RunSource): readonly number[] {
  if (typeof source !== 'string') return [source.engine];
  return isTraceText(source) ? [detectTraceEngine(source)] : [...source.matchAll(ENGINE_NAMES)].map(([, engine]) => Number(engine));
}

/** Loads the earlier engines and the sandbox if one of the traces, scenarios, challenges or configurations needs them. */
export async function loadCodeForText(sources: RunSource | readonly RunSource[]): Promise<void> {
  await Promise.all([loadSandboxIfNeeded(sources), [sources].flat().flatMap(listEnginesOf).some(isOldEngine) && loadOldRuns()]);
}
