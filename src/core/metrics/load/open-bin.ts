// Measures the current bin. Commands, records and messages are counted, and the queues are sampled at fixed instants.
import { isClient, type Address, type Micros, type NodeId } from '../../../base/index.ts';
import { repliesBeforeSync } from '../../sim/config/config.ts';
import { isBlockedBySync } from '../../sim/cluster/disk.ts';
import { BATTERY_CACHE_SYNC_MICROS } from '../../sim/config/disk-speeds.ts';
import { MAX_TOTAL_NODES } from '../../sim/config/node-limits.ts';
import { configuredQuorumSize } from '../../sim/config/quorums.ts';
import { windowOf } from '../../sim/config/node-settings.ts';
import { nodeStateReaderOf } from '../../sim/protocol/reader.ts';
import type { AnySimNode, AnyWorld, NormalizedEventRecord, WorldConfig } from '../../sim/types.ts';
import { findWorkingLeader } from '../../sim/working-leader.ts';
import { groupLatencies } from './latencies.ts';
import type { CommandCounts, LeaderLoad, LinkTraffic, LoadBin, NodeLoad } from './load-bin.ts';
import { countUnsentCommands, isSentOverNetwork, listNewCommands } from '../../sim/event-facts.ts';
import { listWaitingSessions } from '../../sim/cluster/clients.ts';

/** A prime, so that the samples do not keep step with periodic work such as heartbeats. */
export const SAMPLES_PER_BIN = 31;
/** The nodes, and all clients together. */
const ENDPOINTS = MAX_TOTAL_NODES + 1;

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** While the bin is open, the means and shares are sums over the samples. */
type NodeSums = Mutable<Omit<NodeLoad, 'backlog'>>;

const NO_NODE_SUMS: NodeSums = { written: 0, syncs: 0, synced: 0, syncMicros: 0, meanUnsynced: 0, diskBusy: 0 };

const NO_LEADER_SUMS: LeaderLoad = {
  absent: 0,
  checkpointing: 0,
  cpuBusy: 0,
  cardBusy: 0,
  linksBusy: 0,
  cpuWaitMicros: 0,
  cardWaitMicros: 0,
  linksWaitMicros: 0,
  windowFull: 0,
  windowUsed: 0,
  meanQueued: 0,
};

const LEADER_FIGURES = Object.keys(NO_LEADER_SUMS) as (keyof LeaderLoad)[];

const NO_MESSAGES: readonly number[] = Array.from({ length: ENDPOINTS * ENDPOINTS }, () => 0);

const endpointOf = (address: Address): Address => (isClient(address) ? 0 : address);

function measureDiskWork({ id, disk: { sync } }: AnySimNode, config: WorldConfig): number {
  if (sync === null || repliesBeforeSync(config)) return 0;
  if (config.syncPolicy === 'each') return 1;
  const latency = config.battery ? BATTERY_CACHE_SYNC_MICROS : (config.nodeSyncMicros[id - 1] ?? config.syncMicros);
  return Math.max(0, 1 - latency / (sync.dueAt - sync.began));
}

function measureBacklog({ status, node, disk }: AnySimNode, leader: AnySimNode | undefined): number {
  if (status !== 'up') return 0;
  return Math.max(disk.rows.length - disk.durable, (leader?.node.commitIndex ?? 0) - Math.max(node.log.last(), node.appliedIndex));
}

export class OpenBin {
  private counts: Mutable<CommandCounts> = { offered: 0, unsent: 0, done: 0, timeouts: 0 };
  private campaigns = 0;
  private lostMessages = 0;
  private latencies: Micros[] = [];
  private leader: Mutable<LeaderLoad> = { ...NO_LEADER_SUMS };
  private nodes: NodeSums[] = [];
  /** The messages on each link, at the index `from × ENDPOINTS + to`. */
  private messages: number[] = NO_MESSAGES.slice();

  /** By how many the commands without a reply have grown since the bin began. */
  get backlogGrowth(): number {
    return this.counts.offered - this.counts.unsent - this.counts.done;
  }

  /** Runs for every event. */
  count(record: NormalizedEventRecord): void {
    const { happening, worldNotes, notes, sent, written, actor, at } = record;
    const { counts } = this;
    if (happening.kind === 'client' && happening.what === 'timeout') counts.timeouts++;
    if (happening.kind === 'lose' && happening.why === 'loss') this.lostMessages++;
    const unsent = countUnsentCommands(record);
    counts.offered += listNewCommands(record).length + unsent;
    counts.unsent += unsent;
    for (const note of worldNotes) if (note.kind === 'answered') counts.done = this.latencies.push(note.afterMicros);
    for (const note of notes) if (note.kind === 'campaigned') this.campaigns++;
    for (const flight of sent)
      if (isSentOverNetwork(flight, record)) this.messages[endpointOf(flight.from) * ENDPOINTS + endpointOf(flight.to)]!++;
    if (written.length > 0 && actor > 0) this.sumsOf(actor).written += written.length;
    if (happening.kind !== 'sync' || happening.rows === 0) return;
    const sums = this.sumsOf(happening.node);
    sums.syncs++;
    sums.synced += happening.rows;
    sums.syncMicros += at - happening.began;
  }

  /** `at` lies between the world's last event and its next one. `leader` is the leader that can reach a quorum, if any. */
  sample(world: AnyWorld, leader: NodeId | undefined, at: Micros): void {
    for (const node of world.nodes) {
      if (node.status !== 'up' || node.disk.durable === node.disk.rows.length) continue;
      const sums = this.sumsOf(node.id);
      if (node.disk.held.length > 0) sums.meanUnsynced += node.disk.rows.length - node.disk.durable;
      sums.diskBusy += measureDiskWork(node, world.config);
    }
    if (leader === undefined) this.leader.absent++;
    else this.sampleLeader(world, world.node(leader), at);
  }

  /** `world` is the state at the end of the bin. */
  close(world: AnyWorld, previous: LoadBin | undefined): LoadBin {
    const leaderId = findWorkingLeader(world);
    const leader = leaderId === undefined ? undefined : world.node(leaderId);
    const waiting = listWaitingSessions(world);
    const { offered, unsent, done, timeouts } = this.counts;
    const latencies = Float64Array.from(this.latencies).sort();
    const shares = { ...this.leader };
    for (const name of LEADER_FIGURES) shares[name] /= SAMPLES_PER_BIN;
    return {
      offered,
      unsent,
      done,
      timeouts,
      medianMicros: latencies[done >> 1] ?? null,
      latencies: groupLatencies(latencies),
      waiting: waiting.length,
      stranded: waiting.filter(({ to, client }) => to !== leaderId || world.isCut(client, to)).length,
      leaderId: leaderId ?? null,
      campaigns: this.campaigns,
      lostMessages: this.lostMessages,
      leader: shares,
      nodes: world.nodes.map((node) => {
        const { written, syncs, synced, syncMicros, meanUnsynced, diskBusy } = this.sumsOf(node.id);
        return {
          written,
          syncs,
          synced,
          syncMicros,
          meanUnsynced: meanUnsynced / SAMPLES_PER_BIN,
          diskBusy: diskBusy / SAMPLES_PER_BIN,
          backlog: measureBacklog(node, leader),
        };
      }),
      traffic: this.listTraffic(previous),
    };
  }

  clone(): OpenBin {
    const copy = Object.assign(new OpenBin(), this);
    copy.counts = { ...this.counts };
    copy.latencies = this.latencies.slice();
    copy.leader = { ...this.leader };
    copy.nodes = this.nodes.map((sums) => ({ ...sums }));
    copy.messages = this.messages.slice();
    return copy;
  }

  private listTraffic(previous: LoadBin | undefined): LinkTraffic[] {
    const traffic: LinkTraffic[] = [];
    this.messages.forEach((messages, link) => {
      if (messages === 0) return;
      const [from, to] = [Math.floor(link / ENDPOINTS), link % ENDPOINTS];
      const before = previous?.traffic.find((other) => other.from === from && other.to === to);
      traffic.push({ from, to, messages, earlier: before === undefined ? 0 : before.earlier + before.messages });
    });
    return traffic;
  }

  private sampleLeader(world: AnyWorld, { id, node, busyUntil, inbox, disk, timers }: AnySimNode, at: Micros): void {
    const { config, network } = world;
    const { leader } = this;
    const reader = nodeStateReaderOf(world);
    const cpuFreeAtMicros = Math.max(at, busyUntil);
    const queuedEvents = isBlockedBySync(disk, config) ? 0 : inbox.length;
    if (config.checkpointMode === 'blocking' && (timers.get('checkpoint')?.dueAt ?? at) > at) leader.checkpointing++;
    else if (cpuFreeAtMicros > at || queuedEvents > 0) {
      leader.cpuBusy++;
      // On average, the leader sends one message for each that it receives.
      leader.cpuWaitMicros += cpuFreeAtMicros - at + queuedEvents * (config.receiveMicros + config.sendMicros);
    }
    // A message reserves the card and its link while the CPU still prepares it. They are idle for the rest of that preparation.
    const busyShareOf = (waitMicros: Micros): number =>
      Math.min(1, waitMicros / (cpuFreeAtMicros > at ? Math.max(1, config.sendMicros) : 1));
    const cardFreeAtMicros = Math.max(cpuFreeAtMicros, network.cardBusyUntil(id));
    leader.cardBusy += busyShareOf(cardFreeAtMicros - cpuFreeAtMicros);
    leader.cardWaitMicros += cardFreeAtMicros - cpuFreeAtMicros;
    if (config.bandwidthKibPerSecond > 0) {
      const members = reader.members(node);
      const waits = members
        .filter((to) => world.node(to).status === 'up')
        .map((to) => Math.max(0, network.linkBusyUntil(id, to) - cardFreeAtMicros))
        .sort((a, b) => a - b);
      const quorumWaitMicros = waits[configuredQuorumSize(config, 'phase2', members.length) - 1] ?? 0;
      leader.linksBusy += busyShareOf(quorumWaitMicros);
      leader.linksWaitMicros += quorumWaitMicros;
    }
    const used = Math.min(1, Math.max(reader.openSlotCount(node), node.log.last() - node.commitIndex) / windowOf(world));
    leader.windowUsed += used;
    if (used < 1) return;
    leader.meanQueued += reader.queuedRequestCount(node);
    if (reader.queuedRequestCount(node) >= config.batchSize) leader.windowFull++;
  }

  private sumsOf(node: Address): NodeSums {
    while (this.nodes.length < node) this.nodes.push({ ...NO_NODE_SUMS });
    return this.nodes[node - 1]!;
  }
}
