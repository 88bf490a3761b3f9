// The runs of the durability table. Each is a built-in scenario with the same cluster, load and seed.

/** The table's rows, in order. */
export const DURABILITY_ROWS = ['each', 'group', 'background', 'battery'] as const;

/** `lying-disk` is the run of the row `battery`, with dead batteries. */
export const DURABILITY_RUNS = [...DURABILITY_ROWS, 'lying-disk'] as const;

export type DurabilityRowId = (typeof DURABILITY_ROWS)[number];
export type DurabilityRunId = (typeof DURABILITY_RUNS)[number];

export const durabilityScenarioId = (run: DurabilityRunId): string => `durability-${run}`;
