/** Fault kinds and their relative weights. */
export const FAULT_WEIGHTS = [
  ['crash', 10],
  ['bounce', 10],
  ['restart', 12],
  ['pause', 4],
  ['resume', 6],
  ['partition', 5],
  ['isolate', 5],
  ['cut', 4],
  ['deafen', 2],
  ['chain', 1],
  ['heal', 10],
  ['flight', 14],
  ['hold', 4],
  ['thin', 8],
  ['strand', 5],
  ['usurp', 6],
  ['power-failure', 2],
  ['campaign', 10],
  ['set', 6],
  ['command', 8],
  ['lose-disk', 3],
  ['damage', 2],
  ['add-node', 2],
  ['reconfigure', 6],
  ['reshape', 4],
  ['depose', 5],
  ['stall', 3],
  ['fill-disk', 2],
  ['free-disk', 3],
] as const;

/** Fault kinds that are injected only when they are needed to expose the bug caused by a disabled protocol rule. */
export const OPT_IN_FAULT_KINDS = ['alone', 'rare-script'] as const;

export type FaultKind = (typeof FAULT_WEIGHTS)[number][0] | (typeof OPT_IN_FAULT_KINDS)[number];
