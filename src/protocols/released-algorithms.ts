// Holds the node algorithms of engines 4 and 5, once `register/all.ts` or `runtime/engines/load-released.ts` has loaded them.
import type { RELEASED_ALGORITHMS } from './released/index.ts';
import { assert } from '../base/assert.ts';

type ReleasedAlgorithms = typeof RELEASED_ALGORITHMS;

let installed: ReleasedAlgorithms | null = null;

export function setReleasedAlgorithms(algorithms: ReleasedAlgorithms | null): void {
  installed = algorithms;
}

export function releasedAlgorithms(): ReleasedAlgorithms {
  assert(installed !== null, 'The released algorithms are loaded before a run of an earlier engine starts');
  return installed;
}
