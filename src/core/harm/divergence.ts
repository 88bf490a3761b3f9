// Compares the state machines of the replicas.
import { groupBy, type Slot } from '../../base/index.ts';
import { isConfiguredWitness, type AnySimNode, type AnyWorld } from '../sim/index.ts';
import { protocolUsesSetting } from '../sim/protocol/protocol-catalog.ts';
import type { HarmFields } from './harm.ts';

/** A witness has no state machine. */
export const isReplica = ({ config }: AnyWorld, { id }: AnySimNode): boolean =>
  !protocolUsesSetting(config, 'witnesses') || !isConfiguredWitness(config, id);

/** Returns the first key that differs among the replicas that are up and have the applied index `slot`. */
export function findDivergence(world: AnyWorld, slot: Slot): HarmFields['diverged'] | null {
  const replicas = world.nodes.filter((n) => n.status === 'up' && n.node.appliedIndex === slot && isReplica(world, n));
  if (replicas.every(({ node }) => node.machine.digest() === replicas[0]!.node.machine.digest())) return null;
  for (const [key] of replicas.flatMap(({ node }) => node.machine.contents())) {
    const byValue = groupBy(replicas, ({ node }) => node.machine.get(key)?.value ?? null);
    const groups = [...byValue].map(([value, group]) => ({ nodes: group.map(({ id }) => id), value }));
    if (groups.length > 1) return { slot, key, groups };
  }
  return null;
}
