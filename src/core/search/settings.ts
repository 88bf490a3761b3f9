import { randomBelow, pickRandom, type RandomStream } from '../../base/prng.ts';
import type { SimulationInput } from '../sim/inputs.ts';
import type { AnyWorld } from '../sim/world.ts';

/** Returns a random setting change, within limits that let the run finish. */
export function randomConfigChangeInput(world: AnyWorld, s: RandomStream): SimulationInput {
  const micros = pickRandom(s, [1, 500, 5_000, 40_000]);
  return pickRandom<() => SimulationInput>(s, [
    () => ({ kind: 'set', field: 'lossPpm', value: pickRandom(s, [0, 50_000, 300_000]) }),
    () => ({ kind: 'set', field: 'duplicatePpm', value: pickRandom(s, [0, 300_000]) }),
    () => ({ kind: 'set', field: 'delayMicros', value: pickRandom(s, [200, 5_000, 30_000]) }),
    () => ({ kind: 'set', field: 'syncMicros', value: micros }),
    () => ({ kind: 'set', field: 'window', value: pickRandom(s, [1, 3, 16]) }),
    () => ({ kind: 'set', field: 'clients', value: randomBelow(s, 6) }),
    () => ({ kind: 'set', field: 'electionTimeoutMicros', value: pickRandom(s, [5_000, 50_000, 200_000]) }),
    () => ({ kind: 'set', field: 'groupSize', value: pickRandom(s, [1, 8]) }),
    () => ({ kind: 'set-node-sync', node: pickRandom(s, world.nodes).id, micros: pickRandom(s, [null, micros]) }),
  ])();
}
