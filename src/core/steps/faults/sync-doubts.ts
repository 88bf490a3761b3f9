// Decides whether a node's reply shows that its record is safe on the disk.
import type { NodeId } from '../../../base/index.ts';
import { sameBallot, sameEntry } from '../../../consensus/index.ts';
import type { SlotVote, DurabilityRisks } from '../../claims/parts.ts';
import { diskRowsBetween } from '../../sim/cluster/disk.ts';
import { isUnsafeConfig, nodeStateReaderOf, repliesBeforeSync, type AnyWorld } from '../../sim/index.ts';
import type { StepContext } from '../step-context.ts';

function isUnwritten(world: AnyWorld, node: NodeId, { slot, ballot, entry }: SlotVote): boolean {
  const { disk } = world.node(node);
  if (disk.unwritten.length === 0) return false;
  const copies = diskRowsBetween(disk, 0, disk.durable).filter(({ record }) => {
    const vote = nodeStateReaderOf(world).voteIn(record);
    return vote?.slot === slot && sameBallot(vote.ballot, ballot) && sameEntry(vote.entry, entry);
  });
  return copies.length > 0 && copies.every(({ lsn }) => disk.unwritten.includes(lsn));
}

/** Call for nodes that have synced the vote. */
export function findSyncDoubts(world: AnyWorld, nodes: readonly NodeId[], vote: SlotVote): DurabilityRisks {
  const unwritten = nodes.filter((id) => isUnwritten(world, id, vote));
  const unprotected = nodes.filter((id) => world.config.battery && world.node(id).disk.batteryFailed && !unwritten.includes(id));
  return { ...(unwritten.length > 0 && { unwritten }), ...(unprotected.length > 0 && { unprotected }) };
}

/** Whether the run is safe, and no reply has preceded its sync under an earlier setting. */
export function hasAlwaysBeenSafe({ world, journal }: StepContext): boolean {
  const { config } = world.header;
  const hasRepliedEarly = journal.some(
    ({ event, input }) => event < world.events && input.kind === 'set' && repliesBeforeSync({ ...config, [input.field]: input.value }),
  );
  return !isUnsafeConfig(world.config) && !repliesBeforeSync(config) && !hasRepliedEarly;
}

/** Whether the node cannot have acknowledged a record that a crash has torn. After a battery failure, even a synced record can tear. */
export const isTornRecordHarmless = (c: StepContext, node: NodeId): boolean =>
  hasAlwaysBeenSafe(c) && !c.world.node(node).disk.batteryFailed;
