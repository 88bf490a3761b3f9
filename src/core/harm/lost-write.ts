// Tells a write that is gone from one that the replying node has only not seen yet.
import { isSameCommand } from '../../consensus/index.ts';
import { storedVersionOf, type StaleRead } from '../metrics/command-times/stale-reads.ts';
import { nodeStateReaderOf, type AnySimNode, type AnyWorld } from '../sim/index.ts';

/** A node with more entries left to apply is not searched, and may have the write. */
const MAX_SEARCHED_SLOTS = 256;

function mayHaveWrite(world: AnyWorld, { id, node }: AnySimNode, { earlier, missedValue, missedVersion }: StaleRead): boolean {
  const reader = nodeStateReaderOf(world);
  const item = node.machine.get(earlier.operation.key);
  // A state that includes the write has its value, or that of a later write.
  const mayBeOverwritten = storedVersionOf(world, id, earlier.operation.key) > missedVersion;
  if (item?.value === missedValue || mayBeOverwritten || node.log.last() - node.appliedIndex > MAX_SEARCHED_SLOTS) return true;
  for (let slot = node.appliedIndex + 1; slot <= node.log.last(); slot++) {
    const entry = reader.chosen(node, slot) ?? reader.vote(node, slot)?.entry;
    if (entry?.type === 'commands' && entry.commands.some((command) => isSameCommand(command, earlier))) return true;
  }
  return false;
}

export const isMissedWriteLost = (world: AnyWorld, read: StaleRead): boolean =>
  read.mode === 'log' &&
  'value' in read.earlier.operation &&
  !world.nodes.some((n) => (n.status === 'up' || n.status === 'paused') && mayHaveWrite(world, n, read));
