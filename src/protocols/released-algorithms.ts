// Holds the node algorithms of engines 4 and 5. Under Node.js they are always present, so the library and the CLI need no loading step. A
// page or worker gets them from `runtime/engines/load-released.ts`.
import { RELEASED_ALGORITHMS } from '#preloaded-algorithms';
import { assert } from '../base/assert.ts';

type ReleasedAlgorithms = typeof RELEASED_ALGORITHMS;

let installed: ReleasedAlgorithms | null = RELEASED_ALGORITHMS;

export function setReleasedAlgorithms(algorithms: ReleasedAlgorithms | null): void {
  installed = algorithms;
}

export function releasedAlgorithms(): ReleasedAlgorithms {
  assert(installed !== null, 'The released algorithms are loaded before a run of an earlier engine starts');
  return installed;
}
