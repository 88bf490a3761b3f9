// Requires that checkpoints keep coming. A cluster that has stopped taking them still answers its clients, while its logs grow forever.
import { nodeName, type NodeId, type Slot } from '../../../../../base/index.ts';
import { nodeStateReaderOf, type AnyWorld } from '../../../../../core/sim/index.ts';
import { termsOf } from '../../../../../core/sim/protocol/protocol-catalog.ts';
import type { CheckedRun } from '../checked-run.ts';
import { firstUncommittedSlot, newestAppliedConfiguration } from '../configurations.ts';
import { replicasOf } from './healthy-core.ts';
import { repairUntilViable, requireSolved } from './progress.ts';

/**
 * Requires each healthy member to checkpoint and truncate a slot that is not committed yet, with as few repairs as possible. The run must
 * have clients that write, and a checkpoint interval. It stays unchanged unless the check fails.
 */
export const requireCheckpoints = (original: CheckedRun): void =>
  original.checkOnCopy((run) => {
    const core = repairUntilViable(run);
    const slot = firstUncommittedSlot(run.world);
    if (core !== null) requireSolved(run, core, () => findMissingCheckpoint(run.world, core, slot));
  });

function findMissingCheckpoint(world: AnyWorld, core: readonly NodeId[], slot: Slot): string | null {
  const { members } = newestAppliedConfiguration(world);
  const replicas = replicasOf(world, members);
  const terms = termsOf(world.config);
  // Rule W2: a witness keeps its log while a replica is down.
  const required = replicas.every((id) => core.includes(id)) ? members : replicas;
  for (const id of required.filter((member) => core.includes(member))) {
    const { node } = world.node(id);
    if (node.log.floor >= slot) continue;
    const isCovered = (nodeStateReaderOf(world).checkpoint(node)?.index ?? 0) >= slot;
    const problem = isCovered ? 'has not truncated' : `has no ${terms.checkpoint.singular} that covers`;
    return `${nodeName(id)}, with commit index ${node.commitIndex}, ${problem} ${terms.slot.singular} ${slot}`;
  }
  return null;
}
