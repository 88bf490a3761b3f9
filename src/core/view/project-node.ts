// Builds the display data for one node and its disk. A crashed node shows only its disk state.
import { formatDuration } from '../../base/format.ts';
import { NO_BALLOT } from '../../protocols/common/ballot.ts';
import { findCurrentLeader } from '../sim/ground-truth.ts';
import { localTime } from '../sim/clock.ts';
import { nodeStateReaderOf } from '../sim/reader.ts';
import { hasRegions, regionLabel, regionOfAddress } from '../sim/regions.ts';
import type { AnySimNode } from '../sim/sim-node.ts';
import type { AnyWorld } from '../sim/world.ts';
import type { DiskViewModel, Frame, NodeViewModel } from './frame.ts';
import { toHeldMessageViewModel } from './project-flight.ts';
import { frameBuilderOf } from './protocol-view.ts';
import { toBallotViewModel } from './labels.ts';

/** Maximum number of messages awaiting a sync that are listed individually. */
const MAX_HELD = 12;

export function buildNodeFrame(world: AnyWorld, n: AnySimNode, cutTo: NodeViewModel['cutTo']): NodeViewModel {
  const down = n.status === 'crashed';
  return {
    id: n.id,
    ...(hasRegions(world.config) && { region: regionLabel(regionOfAddress(world.config, n.id)) }),
    status: n.status,
    protocol: world.config.protocol,
    ...frameBuilderOf(world).card(world, n),
    disk: projectDisk(world, n),
    queued: down ? 0 : nodeStateReaderOf(world).queued(n.node),
    processor: { busyUntil: down ? 0 : n.busyUntil, waiting: n.inbox.length },
    ...(world.config.cardKibPerSecond > 0 ? { cardBusyUntil: world.network.cardBusyUntil(n.id) } : {}),
    clock: clockText(world, n),
    cutTo,
  };
}

function projectDisk(world: AnyWorld, n: AnySimNode): DiskViewModel {
  const { disk } = n;
  const held = [];
  let heldCount = 0;
  for (const { sends } of disk.held) {
    heldCount += sends.length;
    for (const s of sends) if (held.length < MAX_HELD) held.push(toHeldMessageViewModel(s));
  }
  const { sync } = disk;
  return {
    synced: disk.durable,
    written: disk.rows.length,
    sync: sync === null || n.status === 'crashed' ? null : { covers: sync.covers, began: sync.began, dueAt: sync.dueAt },
    held,
    heldCount,
    lost: disk.lost,
    ...(disk.full ? { full: true } : {}),
    ...(world.config.battery ? { battery: disk.batteryFailed ? ('failed' as const) : ('works' as const) } : {}),
    syncMicros: world.config.nodeSyncMicros[n.id - 1] ?? world.config.syncMicros,
  };
}

/** Returns the running node that considers itself leader with the highest ballot, or null. */
export function buildLeaderFrame(world: AnyWorld): Frame['leader'] {
  const best = findCurrentLeader(world);
  if (best === null) return null;
  const ballot = toBallotViewModel(nodeStateReaderOf(world).ballot(best.node)) ?? toBallotViewModel({ ...NO_BALLOT, node: best.id })!;
  return { node: best.id, ballot };
}

function clockText(world: AnyWorld, n: AnySimNode): string {
  const offset = localTime(n.clock, world.now) - world.now;
  if (n.clock.driftPpm === 0 && n.clock.offsetMicros === 0) return '';
  return `${offset < 0 ? '−' : '+'}${formatDuration(Math.abs(offset))}`;
}
