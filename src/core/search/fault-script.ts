import type { SimulationInput } from '../sim/inputs.ts';

/** A multi-step fault. Yields the inputs to apply after each event. */
export type FaultScript = Generator<readonly SimulationInput[], void>;
