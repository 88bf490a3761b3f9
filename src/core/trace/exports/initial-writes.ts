// A client history starts with every key absent, so it cannot describe a run whose initial disks hold earlier commands.
import { nodeStateReaderOf, type RunHeader } from '../../sim/index.ts';
import { replayFlattenedRun } from './replay-events.ts';

/** A checkpoint counts, because it may cover commands. */
export function startsWithCommands(header: RunHeader): boolean {
  if (header.disks === undefined) return false;
  const reader = nodeStateReaderOf(header);
  if (header.disks.flat().some(({ record }) => reader.voteIn(record)?.entry.type === 'commands')) return true;
  const [first] = replayFlattenedRun({ header, journal: [], events: 1 });
  return first?.world.nodes.some(({ node }) => (reader.checkpoint(node)?.index ?? 0) > 0) ?? false;
}
