// Network partitions for the random fault generator.
import { below, chance, type Stream } from '../../base/prng.ts';
import type { NodeId } from '../../base/units.ts';
import type { Input } from '../sim/inputs.ts';
import type { AnyWorld } from '../sim/world.ts';

// Returns the link cuts that leave each node connected only to its neighbors in the list.
export const chained = (nodes: readonly NodeId[]): readonly Input[] =>
  nodes.flatMap((from, i) => nodes.flatMap((to, j): Input[] => (Math.abs(i - j) > 1 ? [{ kind: 'cut', from, to }] : [])));

export function drawGroups(world: AnyWorld, s: Stream): readonly (readonly NodeId[])[] {
  const groups: NodeId[][] = [[], [], []];
  const count = chance(s, 800_000) ? 2 : 3;
  for (const n of world.nodes) groups[below(s, count)]!.push(n.id);
  return groups.filter((g) => g.length > 0);
}
