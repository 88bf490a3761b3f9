// Counts the commands that a cluster-wide power failure would lose because they exist only in write caches, split by whether the client has
// a reply. Read-only and bounded: it inspects only unsynced rows and their slots. Random extra losses from a failed write-cache battery are
// not counted.
import type { Slot } from '../../base/index.ts';
import type { Command, Entry } from '../../consensus/index.ts';
import { nodeStateReaderOf, type AnySimNode, type AnyWorld } from '../sim/index.ts';
import { isCommandAcknowledged } from '../sim/cluster/clients.ts';

/** Numbers of client commands that a cluster-wide power failure would lose. */
export interface PowerFailureLoss {
  readonly acknowledged: number;
  readonly unacknowledged: number;
}

/** Maximum unsynced rows inspected per disk, oldest first. */
const MAX_UNSYNCED_ROWS = 4096;
/** Number of newest synced disk records to scan for a durable copy of a cached vote. Cached votes are recent, so their copies are too. */
const MAX_LOOKBACK_ROWS = 256;
const NO_COST: PowerFailureLoss = { acknowledged: 0, unacknowledged: 0 };

const commandKey = (c: Command): string => `${c.session}#${c.sequence}`;

export function estimatePowerFailureLoss(world: AnyWorld): PowerFailureLoss {
  const cached = new Map<Slot, Map<string, Command>>();
  const inCache = world.nodes.map((n) => collectCachedVotes(world, n, cached));
  if (cached.size === 0) return NO_COST;
  for (const [i, n] of world.nodes.entries()) excludeDurable(world, n, inCache[i]!, cached);
  const cost = { acknowledged: 0, unacknowledged: 0 };
  for (const commands of cached.values())
    for (const c of commands.values()) cost[isCommandAcknowledged(world, c) ? 'acknowledged' : 'unacknowledged']++;
  return cost;
}

// Rule D3: adds the commands of the node's unsynced votes to `cached` and returns their slots. Rule D6: truncated slots are skipped,
// because a durable checkpoint covers them.
function collectCachedVotes(world: AnyWorld, n: AnySimNode, cached: Map<Slot, Map<string, Command>>): ReadonlySet<Slot> {
  const { rows, durable } = n.disk;
  const slots = new Set<Slot>();
  for (let i = durable; i < Math.min(rows.length, durable + MAX_UNSYNCED_ROWS); i++) {
    const record = nodeStateReaderOf(world).voteIn(rows.get(i)!.record);
    if (record === null || record.entry.type !== 'commands') continue;
    if (world.nodes.some((other) => record.slot <= other.node.log.floor)) continue;
    slots.add(record.slot);
    const commands = cached.get(record.slot) ?? new Map<string, Command>();
    for (const c of record.entry.commands) commands.set(commandKey(c), c);
    cached.set(record.slot, commands);
  }
  return slots;
}

// Removes the commands that are durable on this node. A running node's last vote in a slot is durable unless it is in the write cache.
// Otherwise, reads the disk.
function excludeDurable(world: AnyWorld, n: AnySimNode, inCache: ReadonlySet<Slot>, cached: Map<Slot, Map<string, Command>>): void {
  const read = nodeStateReaderOf(world);
  if (n.status !== 'crashed')
    for (const [slot, commands] of cached) {
      const vote = inCache.has(slot) ? undefined : read.vote(n.node, slot);
      if (vote !== undefined) excludeEntry(vote.entry, commands);
    }
  if (n.status !== 'crashed' && inCache.size === 0) return;
  const { rows, durable } = n.disk;
  for (let i = durable - 1; i >= Math.max(0, durable - MAX_LOOKBACK_ROWS); i--) {
    const { record, flaw } = rows.get(i)!;
    const vote = flaw === undefined ? read.voteIn(record) : null;
    if (vote !== null && cached.has(vote.slot)) excludeEntry(vote.entry, cached.get(vote.slot)!);
  }
}

function excludeEntry(entry: Entry, commands: Map<string, Command>): void {
  if (entry.type === 'commands') for (const c of entry.commands) commands.delete(commandKey(c));
}
