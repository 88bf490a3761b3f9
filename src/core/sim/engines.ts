// Engine versions. `WorldConfig.engine` selects the rules of a run.

/** Version of the simulator's behavior. Increment it when a digest of a released run would change. */
export const ENGINE_VERSION = 6;
/** The engine versions that this source can run. Earlier engines are frozen bundles. */
export const BUILT_IN_ENGINES: readonly number[] = [4, 5, ENGINE_VERSION];

export const isFrozenEngine = (engine: number): boolean => engine < BUILT_IN_ENGINES[0]!;

/** Whether the nodes of this built-in engine run the code in `protocols/released`. */
export const usesReleasedAlgorithm = (engine: number): boolean => engine < ENGINE_VERSION;

/** The trace file version of the first release of each engine. */
export const FILE_VERSION_BY_ENGINE: Readonly<Record<number, number>> = { 3: 3, 4: 4, 5: 5, 6: 6 };
