// Loads frozen engines on demand and selects the engine for a run.
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import type { Engine } from './engine.ts';

/** Loaders by version. `npm run freeze` builds the file; add its entry here by hand. */
const FROZEN: Readonly<Record<number, () => Promise<Engine>>> = {
  3: () => import('./engine-3.frozen.js'),
};

export const FROZEN_VERSIONS: readonly number[] = Object.keys(FROZEN)
  .map(Number)
  .sort((a, b) => a - b);

/** Loads a frozen engine. Rejects with a message for the user if its file cannot be read. */
export const loadEngine = (version: number): Promise<Engine> =>
  FROZEN[version]!().catch((cause: unknown) => {
    throw new Error(`Engine ${version} could not be loaded. Check the network connection and try again.`, { cause });
  });

/**
 * Returns the oldest available engine whose version is at least `recordedVersion`. For a run from a newer engine, returns the current
 * engine, which reports the mismatch.
 */
export const engineFor = (made: number): number => FROZEN_VERSIONS.find((v) => v >= made && v < ENGINE_VERSION) ?? ENGINE_VERSION;
