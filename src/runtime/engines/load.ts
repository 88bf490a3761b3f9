// Loads frozen engines (bundled builds of earlier simulator versions) on demand and selects the engine for a run.
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import type { SimulatorEngine } from './engine.ts';

/** Loaders by version. `npm run freeze` builds the file; add its entry here by hand. */
const FROZEN_LOADERS: Readonly<Record<number, () => Promise<SimulatorEngine>>> = {
  3: () => import('./engine-3.frozen.js'),
};

export const FROZEN_ENGINE_VERSIONS: readonly number[] = Object.keys(FROZEN_LOADERS)
  .map(Number)
  .sort((a, b) => a - b);

/** Loads a frozen engine. Rejects with a message for the user if its file cannot be read. */
export const loadEngine = (version: number): Promise<SimulatorEngine> =>
  FROZEN_LOADERS[version]!().catch((cause: unknown) => {
    throw new Error(`Engine ${version} could not be loaded. Check the network connection and try again.`, { cause });
  });

/**
 * Returns the oldest available engine whose version is at least `recordedVersion`. For a run from a newer engine, returns the current
 * engine, which reports the mismatch.
 */
export const resolveEngineVersion = (recordedVersion: number): number =>
  FROZEN_ENGINE_VERSIONS.find((v) => v >= recordedVersion && v < ENGINE_VERSION) ?? ENGINE_VERSION;
