// Builds the data of the zoomed-out board from a moment's load summary and its live queues. The cost does not grow with the run.
import type { Address, Micros, Slot } from '../../../base/index.ts';
import type { Moment } from '../../history/moment.ts';
import { LOAD_BIN_MICROS, perSecondOverBins, sumForNode, type LoadBin } from '../../metrics/load/load-bin.ts';
import { TREND_BINS } from '../../metrics/load/steady-state.ts';
import { newestRecords } from '../../sim/cluster/disk.ts';
import { syncLatencyOf } from '../../sim/config/disk-speeds.ts';
import { findChosenByQuorum, findCurrentLeader, nodeStateReaderOf, windowOf } from '../../sim/index.ts';
import type { AnySimNode, AnyWorld, InputJournalEntry } from '../../sim/types.ts';
import {
  NO_DIAGNOSIS,
  STREAM_BINS,
  type DiskLoad,
  type LeaderQueues,
  type LoadDiagnosis,
  type LoadFrame,
  type LoadPoint,
  type MessageStream,
  type ResourceQueue,
} from '../../view/load/load-frame.ts';
import { frameBuilderOf } from '../../view/protocol-view.ts';
import { listActionMarks } from './action-marks.ts';

const CHART_BINS = 40;
const RECENT_BINS = 4;
const DOT_SIZES = [1, 10, 20, 50, 100, 200, 500, 1000, 10_000];
const MAX_DOTS_PER_BIN = 7;
/** For this many bins, a burst may have this multiple of the usual number of dots. */
const MAX_BURST_BINS = 6;
const MAX_BURST_DENSITY = 3;
/** The slots and records that a search for the end of a range reads at most. */
const MAX_SCANNED_SLOTS = 2048;
const MAX_SCANNED_RECORDS = 64;
/** A disk is part of the limit if its fsync takes at least this share of the deciding disk's time. */
const LIMITING_DISK_SHARE = 0.7;

/** `commitIndex` is that of the log's view model. */
export function buildLoadFrame(moment: Moment, journal: readonly InputJournalEntry[], commitIndex: Slot): LoadFrame {
  const { world, load } = moment;
  const { bins, binNumber } = load;
  const shown = bins.slice(1 - CHART_BINS);
  const from = (binNumber - shown.length) * LOAD_BIN_MICROS;
  const marks = listActionMarks(moment, journal, from);
  const binsSinceAction = binNumber - Math.ceil((marks.at(-1)?.at ?? 0) / LOAD_BIN_MICROS);
  const recent = takeSteadyEnd(bins.slice(-Math.max(1, Math.min(RECENT_BINS, binsSinceAction))));
  const disks = world.nodes.map((node): DiskLoad => ({ syncedSlot: findSyncedSlot(world, node), recentSync: measureSyncs(recent, node) }));
  return {
    from,
    to: from + CHART_BINS * LOAD_BIN_MICROS,
    points: shown.map((bin, i) => ({ ...measureRates([bin]), isOutage: isOutage(bin) || isInStall(shown, i) })),
    recent: recent.length === 0 ? null : measureRates(recent),
    marks,
    waiting: load.waiting,
    unsent: load.unsent,
    isLosingCommands: bins.slice(-RECENT_BINS).some(({ unsent }) => unsent > 0),
    streams: listStreams(world, bins, binNumber * LOAD_BIN_MICROS),
    messagesPerDot: chooseDotSize(shown),
    disks,
    chosenSlot: findChosenSlot(moment, commitIndex),
    leader: measureLeaderQueues(world, bins.at(-1)),
    diagnosis: readDiagnosis(moment),
  };
}

const isOutage = ({ waiting, stranded, offered, done, leader }: LoadBin): boolean =>
  waiting > 0 && (leader.absent >= 0.5 || (stranded >= 0.8 * waiting && done <= 0.2 * offered));

/** Whether the bin belongs to a time without replies that is long, or that includes an outage. */
function isInStall(bins: readonly LoadBin[], index: number): boolean {
  const isStalled = (i: number): boolean => bins[i]?.done === 0 && bins[i].waiting > 0;
  let [first, end] = [index, index];
  while (isStalled(end)) end++;
  while (end > index && isStalled(first - 1)) first--;
  return end - first >= TREND_BINS || bins.slice(first, end).some(isOutage);
}

/** Leaves out the bins before a change of the throughput that random arrivals cannot explain, such as the start of an outage. */
function takeSteadyEnd(bins: readonly LoadBin[]): readonly LoadBin[] {
  const last = bins.at(-1);
  const differs = (bin: LoadBin): boolean =>
    isOutage(bin) !== isOutage(last!) || Math.abs(bin.done - last!.done) > 3 * Math.sqrt(bin.done + last!.done);
  return bins.slice(bins.findLastIndex(differs) + 1);
}

const measureRates = (bins: readonly LoadBin[]): Omit<LoadPoint, 'isOutage'> => ({
  offered: perSecondOverBins(bins, (bin) => bin.offered),
  done: perSecondOverBins(bins, (bin) => bin.done),
  medianMicros: bins.at(-1)!.medianMicros,
});

function measureSyncs(bins: readonly LoadBin[], { id }: AnySimNode): DiskLoad['recentSync'] {
  const syncs = sumForNode(bins, id, 'syncs');
  return syncs === 0 ? null : { records: sumForNode(bins, id, 'synced') / syncs, micros: sumForNode(bins, id, 'syncMicros') / syncs };
}

/** Returns the last slot from `start` on up to which every slot passes the test. */
function extendRange(start: Slot, includes: (slot: Slot) => boolean): Slot {
  let slot = start;
  while (slot < start + MAX_SCANNED_SLOTS && includes(slot + 1)) slot++;
  return slot;
}

/** The range ends at the node's first gap, or at its newest synced entry. */
function findSyncedSlot(world: AnyWorld, { node, disk }: AnySimNode): Slot {
  const [reader, builder] = [nodeStateReaderOf(world), frameBuilderOf(world)];
  let newest = 0;
  for (const record of newestRecords(disk, disk.durable, disk.durable - MAX_SCANNED_RECORDS)) {
    const { stored, checkpoint } = builder.recordContents(record);
    newest = Math.max(newest, stored?.slot ?? reader.voteIn(record)?.slot ?? 0, checkpoint?.index ?? 0);
  }
  // A long series of elections can push every entry out of the scanned records.
  if (newest === 0 && disk.durable > MAX_SCANNED_RECORDS) newest = node.log.last();
  const isStored = (slot: Slot): boolean => slot <= newest && (reader.vote(node, slot) ?? reader.chosen(node, slot)) !== undefined;
  return extendRange(Math.min(newest, Math.max(node.commitIndex, node.log.floor)), isStored);
}

/** A leader that does not wait for fsync counts a slot as chosen too early, and any other learns of it late. */
function findChosenSlot({ world, checks }: Moment, commitIndex: Slot): Slot {
  const floor = Math.max(...world.nodes.map(({ node }) => node.log.floor));
  const isChosen = (slot: Slot): boolean => slot <= floor || findChosenByQuorum(world, slot, checks) !== null;
  let slot = Math.max(floor, commitIndex);
  while (slot > commitIndex - MAX_SCANNED_SLOTS && !isChosen(slot)) slot--;
  return extendRange(slot, isChosen);
}

function canCarryMessages(world: AnyWorld, from: Address, to: Address, measuredUntil: Micros): boolean {
  if (from !== 0 && world.node(from).status !== 'up') return false;
  // The measured messages of a node that has restarted since are from before its crash.
  if ([from, to].some((address) => address !== 0 && world.node(address).readyAt >= measuredUntil)) return false;
  // A follower only answers, so its stream to a node that has just gone down is already over.
  if (from !== 0 && to !== 0)
    return !world.isCut(from, to) && (world.node(to).status === 'up' || world.node(from).node.role !== 'follower');
  return world.sessions.some(({ client }) => !world.isCut(from || client, to || client));
}

function listStreams(world: AnyWorld, bins: readonly LoadBin[], measuredUntil: Micros): MessageStream[] {
  const streams = new Map<string, MessageStream & { readonly counts: MessageStream['counts'][number][] }>();
  for (let i = 0; i < STREAM_BINS; i++)
    for (const { from, to, earlier, messages } of bins.at(i - STREAM_BINS)?.traffic ?? []) {
      const key = `${from} ${to}`;
      if (!streams.has(key)) streams.set(key, { from, to, counts: Array.from({ length: STREAM_BINS }, () => [0, 0]) });
      streams.get(key)!.counts[i] = [earlier, earlier + messages];
    }
  return [...streams.values()]
    .filter(({ from, to }) => canCarryMessages(world, from, to, measuredUntil))
    .sort((a, b) => a.from - b.from || a.to - b.to);
}

/** A burst changes the scale only if its dots would merge into a line. */
function chooseDotSize(bins: readonly LoadBin[]): number {
  const peaks = bins.map(({ traffic }) => Math.max(0, ...traffic.map(({ messages }) => messages)));
  const usual = peaks.toSorted((a, b) => b - a)[Math.min(MAX_BURST_BINS, peaks.length >> 2)] ?? 0;
  const peak = Math.max(usual, Math.max(...peaks.slice(-STREAM_BINS)) / MAX_BURST_DENSITY);
  return DOT_SIZES.find((size) => peak / size <= MAX_DOTS_PER_BIN) ?? DOT_SIZES.at(-1)!;
}

function measureLeaderQueues(world: AnyWorld, bin: LoadBin | undefined): LeaderQueues {
  const { config, now } = world;
  const reader = nodeStateReaderOf(world);
  const leader = findCurrentLeader(world);
  const hasBandwidth = config.cardKibPerSecond > 0 || config.bandwidthKibPerSecond > 0;
  const flights = hasBandwidth ? world.flights().filter(({ from }) => from === leader?.id) : [];
  // A message is sent when it leaves the card, which it reaches once the CPU has prepared it.
  const preparedAt: Micros = Math.max(now, leader?.busyUntil ?? 0);
  const queueIf = (isLimited: boolean, resource: ResourceQueue['resource'], messages: number): ResourceQueue[] =>
    isLimited ? [{ resource, messages, busyShare: bin?.leader.absent === 0 ? bin.leader[`${resource}Busy`] : null }] : [];
  const onLinks = flights.filter(({ sentAt, transmittedAt = 0 }) => sentAt <= now && now < transmittedAt);
  return {
    node: leader?.id ?? null,
    window: windowOf(world),
    openSlots: leader === null ? 0 : Math.max(reader.openSlotCount(leader.node), leader.node.log.last() - leader.node.commitIndex),
    queued: leader === null ? 0 : reader.queuedRequestCount(leader.node),
    resources: [
      ...queueIf(config.receiveMicros + config.sendMicros > 0, 'cpu', leader?.inbox.length ?? 0),
      ...queueIf(config.cardKibPerSecond > 0, 'card', flights.filter(({ sentAt }) => sentAt > preparedAt).length),
      ...queueIf(config.bandwidthKibPerSecond > 0, 'links', onLinks.length),
    ],
  };
}

function readDiagnosis({ load, world: { nodes, config } }: Moment): LoadDiagnosis {
  if (load.current === null) return NO_DIAGNOSIS;
  const { limits, lagging, disk, awaitedDisk } = load.current.report;
  if (awaitedDisk !== null) return { limits, lagging, limitingDisks: [awaitedDisk] };
  const decidingMicros = syncLatencyOf(config, disk?.node ?? null);
  const isLimiting = ({ id, status }: AnySimNode): boolean =>
    status === 'up' && !lagging.includes(id) && syncLatencyOf(config, id) >= LIMITING_DISK_SHARE * decidingMicros;
  return { limits, lagging, limitingDisks: limits.includes('disks') ? nodes.filter(isLimiting).map(({ id }) => id) : [] };
}
