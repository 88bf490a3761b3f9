// Selects the core: the nodes that the liveness check keeps healthy and connected, and that must be enough for the cluster to work.
import { randomBelow, type RandomStream, type NodeId } from '../../../../../base/index.ts';
import type { QuorumPhase } from '../../../../../consensus/index.ts';
import {
  configuredQuorumSize,
  initialMembers,
  isConfiguredWitness,
  nodeSettingsOf,
  nodeStateReaderOf,
  type AnySimNode,
  type AnyWorld,
} from '../../../../../core/sim/index.ts';
import type { CheckedRun } from '../checked-run.ts';
import { newestAppliedConfiguration } from '../configurations.ts';

type Members = readonly NodeId[];

/** Returns the nodes that can be repaired. A node with a lost or corrupt disk never participates again (rules D7, D8, RP2). */
export const repairableNodes = (world: AnyWorld): Members => world.nodes.filter(hasIntactDisk).map((n) => n.id);

function hasIntactDisk({ disk: { rows } }: AnySimNode): boolean {
  for (let i = 0; i < rows.length; i++) if (rows.get(i)!.flaw === 'damaged') return false;
  return rows.length > 0;
}

/** Returns the initial configuration and every requested configuration. After a fault phase, any of them may still be needed. */
export const possibleConfigurations = ({ world, journal }: CheckedRun): readonly Members[] => [
  initialMembers(world.config.nodes),
  ...journal.flatMap(({ input }) => (input.kind === 'reconfigure' && hasReplica(world, input.members) ? [input.members] : [])),
];

/** Whether the newest configuration replaces all others, because each of its members in the core has applied it. */
export function isMembershipKnown(world: AnyWorld, core: Members): boolean {
  const { members, slot } = newestAppliedConfiguration(world);
  return members.every((id) => !core.includes(id) || world.rules.membersBy(world.node(id).node).slot === slot);
}

export const replicasOf = (world: AnyWorld, nodes: Members): Members => nodes.filter((id) => !isConfiguredWitness(world.config, id));

const hasReplica = (world: AnyWorld, nodes: Members): boolean => replicasOf(world, nodes).length > 0;

/** Whether the core contains a quorum of each configuration, including a node that can lead. */
export const isViableCore = (world: AnyWorld, core: Members, configurations: readonly Members[], phase: QuorumPhase = 'both'): boolean =>
  configurations.every((members) => {
    const healthy = members.filter((id) => core.includes(id));
    return healthy.length >= configuredQuorumSize(world.config, phase, members.length) && hasReplica(world, healthy);
  }) && hasStateForWitnesses(world, core);

// A witness need not have the slots of former members, so a replica must supply them (see “Recoverability” in the Multi-Paxos SPEC.md).
function hasStateForWitnesses(world: AnyWorld, core: Members): boolean {
  const checkpointIndex = (id: NodeId): number => nodeStateReaderOf(world).checkpoint(world.node(id).node)?.index ?? 0;
  const { members, slot } = newestAppliedConfiguration(world);
  const lastFormerSlot = slot === 0 ? 0 : slot + nodeSettingsOf(world).alpha - 1;
  const covered = Math.max(0, ...replicasOf(world, members).map((id) => (core.includes(id) ? checkpointIndex(id) : 0)));
  if (covered >= lastFormerSlot) return true;
  return core.every((id) => !isConfiguredWitness(world.config, id) || !members.includes(id) || checkpointIndex(id) <= covered);
}

/** Removes up to `count` random nodes from the core, skipping those without which `isViable` fails. */
export function shrinkCore(core: Members, count: number, isViable: (core: Members) => boolean, s: RandomStream): Members {
  const candidates = [...core];
  let rest = core;
  while (candidates.length > 0 && core.length - rest.length < count) {
    const [removed] = candidates.splice(randomBelow(s, candidates.length), 1);
    const smaller = rest.filter((id) => id !== removed);
    if (isViable(smaller)) rest = smaller;
  }
  return rest;
}
