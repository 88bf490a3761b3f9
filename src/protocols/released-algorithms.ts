// The only module that imports values from `released`.
import { RELEASED_ALGORITHMS } from './released/index.ts';

/** Returns the node algorithms of engines 4 and 5. */
export const releasedAlgorithms = (): typeof RELEASED_ALGORITHMS => RELEASED_ALGORITHMS;
