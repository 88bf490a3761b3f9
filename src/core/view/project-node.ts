// Builds the display data for one node and its disk. A crashed node shows only its disk state.
import { formatDuration } from '../../base/index.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { NO_BALLOT, formatOperation, formatStateItem } from '../../consensus/index.ts';
import type { StateMachine } from '../../consensus/state-machine.ts';
import { wordWait, type Wait } from '../claims/wait-claims.ts';
import type { DiskRecordViewModel, DiskViewModel, Frame, NodeViewModel } from './frame.ts';
import { projectDeferredMessages, toHeldMessageViewModel } from './project-flight.ts';
import { frameBuilderOf } from './protocol-view.ts';
import { toBallotViewModel } from './labels.ts';
import {
  findCurrentLeader,
  nodeStateReaderOf,
  localTime,
  messageSlotOf,
  hasRegions,
  regionLabel,
  regionOfAddress,
  diskReplayMicros,
  diskRowsBetween,
  type DiskRow,
  type AnyWorld,
  type AnySimNode,
} from '../sim/index.ts';
import { isBlockedBySync } from '../sim/cluster/disk.ts';
import { recentlyLostRows } from './project-disk.ts';

/** Maximum number of messages awaiting a sync that are listed individually. */
const MAX_HELD = 12;
const MAX_RECORDS = 8;
const MAX_VALUES = 4;
const MAX_QUEUED = 4;

export function buildNodeFrame(
  world: AnyWorld,
  n: AnySimNode,
  cutTo: NodeViewModel['cutTo'],
  userKeys: readonly string[] = [],
): NodeViewModel {
  const down = n.status === 'crashed';
  const queue = down || n.node.role !== 'leader' ? [] : (nodeStateReaderOf(world).queuedRequests?.(n.node, MAX_QUEUED) ?? []);
  const isBlocked = isBlockedBySync(n.disk, world.config);
  return {
    id: n.id,
    ...(hasRegions(world.config) && { region: regionLabel(regionOfAddress(world.config, n.id)) }),
    status: n.status,
    protocol: world.config.protocol,
    ...frameBuilderOf(world).card(world, n),
    waitsFor: wordWait(n.id, findWait(world, n), termsOf(world.config)),
    values: projectValues(down ? [] : n.node.machine.contents(), userKeys),
    disk: projectDisk(world, n),
    logEnd: n.node.log.last(),
    checkpointRefusal: nodeStateReaderOf(world).explainNoCheckpoint?.(n.node) ?? undefined,
    queued: down ? 0 : nodeStateReaderOf(world).queuedRequestCount(n.node),
    ...(queue.length > 0 && { firstQueued: queue.map(({ operation }) => formatOperation(operation)) }),
    processor: { busyUntil: down ? 0 : n.busyUntil, waiting: isBlocked ? 0 : n.inbox.length },
    ...(isBlocked && { blockedBySync: { waiting: n.inbox.length } }),
    ...(world.config.cardKibPerSecond > 0 ? { cardBusyUntil: world.network.cardBusyUntil(n.id) } : {}),
    clock: clockText(world, n),
    cutTo,
    ...(n.status === 'paused' && { deferredMessages: projectDeferredMessages(world, n) }),
  };
}

/** Returns what the node is waiting for, or null. */
export function findWait(world: AnyWorld, n: AnySimNode): Wait | null {
  if (n.status === 'crashed') return { reason: 'down' };
  if (n.status === 'paused') return { reason: 'paused', count: n.deferred.length };
  if (n.status === 'damaged') return { reason: 'damaged', text: n.node.damage ?? 'its disk cannot be trusted' };
  if (n.readyAt > world.now) return { reason: 'replay' };
  if (isBlockedBySync(n.disk, world.config)) return { reason: 'blocking-fsync', count: n.inbox.length };
  if (n.busyUntil > world.now && n.inbox.length > 0) return { reason: 'cpu', count: n.inbox.length };
  // A leader does not depend on its own disk, and a message to the node itself is better explained by what the node does with it.
  const held = n.node.role === 'leader' ? undefined : n.disk.held.flatMap((h) => h.sends).find((s) => s.to !== n.id)?.message;
  return held === undefined ? frameBuilderOf(world).wait(world, n) : { reason: 'fsync', text: held.type, slot: messageSlotOf(held) };
}

/** If a card may lack room, the keys of the user's latest commands come first. */
function projectValues(items: ReturnType<StateMachine['contents']>, userKeys: readonly string[]): NonNullable<NodeViewModel['values']> {
  const rank = (key: string): number => (items.length >= MAX_VALUES ? userKeys.lastIndexOf(key) : 0);
  const first = items.toSorted(([a], [b]) => rank(b) - rank(a)).slice(0, MAX_VALUES);
  return { first: first.map(([key, value]) => formatStateItem(key, value)), count: items.length };
}

function projectDisk(world: AnyWorld, n: AnySimNode): DiskViewModel {
  const { disk } = n;
  const { sync, durable, rows } = disk;
  const held = [];
  let heldCount = 0;
  for (const { sends, afterRows } of disk.held) {
    heldCount += sends.length;
    const release = sync !== null && afterRows <= sync.covers && n.status === 'up' ? { leavesAt: sync.dueAt } : {};
    for (const s of sends) if (held.length < MAX_HELD) held.push({ ...toHeldMessageViewModel(s), ...release });
  }
  const toRecord = ({ record, flaw }: DiskRow): DiskRecordViewModel => ({
    ...frameBuilderOf(world).record(record),
    ...(flaw && { isDamaged: true }),
  });
  const lastRecords = (from: number, to: number): DiskRecordViewModel[] =>
    diskRowsBetween(disk, Math.max(from, to - MAX_RECORDS), to).map(toRecord);
  const isReplaying = n.status === 'up' && n.readyAt > world.now;
  const lost = recentlyLostRows(world, n);
  return {
    records: { synced: lastRecords(0, durable), unsynced: lastRecords(durable, rows.length), lost: lost.slice(-MAX_RECORDS).map(toRecord) },
    ...(isReplaying && { replay: { began: n.readyAt - diskReplayMicros(world.rules, disk, world.config), dueAt: n.readyAt } }),
    synced: disk.durable,
    written: disk.rows.length,
    sync: sync === null || n.status === 'crashed' ? null : { covers: sync.covers, began: sync.began, dueAt: sync.dueAt },
    held,
    heldCount,
    lost: lost.length,
    ...(disk.stall > 0 && { stallMicros: disk.stall }),
    ...(disk.failsNextSync && { failsNextSync: true }),
    ...(disk.unwritten.length > 0 && { unwritten: disk.unwritten.length }),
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
