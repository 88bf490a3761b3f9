// Loads frozen engines (bundled builds of earlier simulator versions) on demand and selects the engine for a run.
import type { SimulatorEngine } from './engine.ts';
import { BUILT_IN_ENGINES, ENGINE_VERSION } from '../../core/sim/engines.ts';
import { describeEngineLoadFailure } from './load-released.ts';

/** Loaders of earlier engine versions. `npm run freeze` builds each bundle; add its entry here by hand. */
const FROZEN_LOADERS: Readonly<Record<number, () => Promise<SimulatorEngine>>> = {
  3: () => import('./engine-3.frozen.js'),
};

export const FROZEN_ENGINE_VERSIONS: readonly number[] = Object.keys(FROZEN_LOADERS)
  .map(Number)
  .sort((a, b) => a - b);

/** Every engine that this build can run, oldest first. */
export const AVAILABLE_ENGINES: readonly number[] = [...new Set([...FROZEN_ENGINE_VERSIONS, ...BUILT_IN_ENGINES])];

/** Loads the bundle of an earlier engine version. Rejects with a user-facing message if the file cannot be loaded. */
export const loadEngine = (version: number): Promise<SimulatorEngine> =>
  FROZEN_LOADERS[version]!().catch((cause: unknown) => {
    throw new Error(describeEngineLoadFailure(version), { cause });
  });

/**
 * Returns the oldest available engine whose version is at least `recordedVersion`. For a run from a newer engine, returns the current
 * engine, which reports the mismatch.
 */
export const resolveEngineVersion = (recordedVersion: number): number =>
  AVAILABLE_ENGINES.find((v) => v >= recordedVersion) ?? ENGINE_VERSION;
