// Projects one node and its disk into a frame. A crashed node shows only its disk state.
import { formatSpan } from '../../base/words.ts';
import { NO_BALLOT } from '../../protocols/paxos/algorithm/ballot.ts';
import { leadingNode } from '../scenario/facts.ts';
import { localTime } from '../sim/clock.ts';
import { readerOf } from '../sim/reader.ts';
import { hasRegions, regionLabel, regionOf } from '../sim/regions.ts';
import type { AnyNode } from '../sim/sim-node.ts';
import type { AnyWorld } from '../sim/world.ts';
import type { BallotFrame, DiskFrame, NodeFrame } from './frame.ts';
import { projectHeld } from './project-flight.ts';
import { viewOf } from './protocol-view.ts';
import { ballotFrame } from './words.ts';

/** Maximum number of messages awaiting a sync that are listed individually. */
const MAX_HELD = 12;

export function projectNode(world: AnyWorld, n: AnyNode, cutTo: NodeFrame['cutTo']): NodeFrame {
  const down = n.status === 'crashed';
  return {
    id: n.id,
    ...(hasRegions(world.config) && { region: regionLabel(regionOf(world.config, n.id)) }),
    status: n.status,
    protocol: world.config.protocol,
    ...viewOf(world).card(world, n),
    disk: projectDisk(world, n),
    queued: down ? 0 : readerOf(world).queued(n.node),
    processor: { busyUntil: down ? 0 : n.busyUntil, waiting: n.inbox.length },
    ...(world.config.cardKibPerSecond > 0 ? { cardBusyUntil: world.network.cardBusyUntil(n.id) } : {}),
    clock: clockText(world, n),
    cutTo,
  };
}

function projectDisk(world: AnyWorld, n: AnyNode): DiskFrame {
  const { disk } = n;
  const held = [];
  let heldCount = 0;
  for (const { sends } of disk.held) {
    heldCount += sends.length;
    for (const s of sends) if (held.length < MAX_HELD) held.push(projectHeld(s));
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
export function leaderOf(world: AnyWorld): { readonly node: number; readonly ballot: BallotFrame } | null {
  const best = leadingNode(world);
  return best === null
    ? null
    : { node: best.id, ballot: ballotFrame(readerOf(world).ballot(best.node)) ?? ballotFrame({ ...NO_BALLOT, node: best.id })! };
}

function clockText(world: AnyWorld, n: AnyNode): string {
  const off = localTime(n.clock, world.now) - world.now;
  if (n.clock.driftPpm === 0 && n.clock.offsetMicros === 0) return '';
  return `${off < 0 ? '−' : '+'}${formatSpan(Math.abs(off))}`;
}
