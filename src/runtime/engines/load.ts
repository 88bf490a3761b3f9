// The frozen engines, each loaded when the first run asks for it; and which engine is the right one for a run.
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import type { Engine } from './engine.ts';

/** By version, rising. `npm run freeze` makes the file; its line here is written by hand. */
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

/** The version that executes a run of engine `made` as it was, or most like it: the first that is here from `made` on. Of a newer run, today’s says that it is. */
export const engineFor = (made: number): number => FROZEN_VERSIONS.find((v) => v >= made && v < ENGINE_VERSION) ?? ENGINE_VERSION;
