import { randomBelow, randomChance, type RandomStream } from '../../base/prng.ts';
import type { NodeId } from '../../base/units.ts';
import type { SimulationInput } from '../sim/inputs.ts';
import type { AnyWorld } from '../sim/world.ts';

// Returns inputs that disconnect links so that each node is connected only to its neighbors in `nodes`.
export const chainPartitionInputs = (nodes: readonly NodeId[]): readonly SimulationInput[] =>
  nodes.flatMap((from, i) => nodes.flatMap((to, j): SimulationInput[] => (Math.abs(i - j) > 1 ? [{ kind: 'cut', from, to }] : [])));

export function randomPartitionGroups(world: AnyWorld, s: RandomStream): readonly (readonly NodeId[])[] {
  const groups: NodeId[][] = [[], [], []];
  const count = randomChance(s, 800_000) ? 2 : 3;
  for (const n of world.nodes) groups[randomBelow(s, count)]!.push(n.id);
  return groups.filter((g) => g.length > 0);
}
