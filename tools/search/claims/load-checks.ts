// Checks the figures of the claims about load against the run's commands. The limits are checked by experiment, in `tools/search/limits`.
import type { Micros, NodeId } from '../../../src/base/units.ts';
import type { Claim } from '../../../src/core/claims/claim.ts';
import type { LoadFault } from '../../../src/core/metrics/load/load-faults.ts';
import type { LoadState } from '../../../src/core/metrics/load/load-report.ts';
import type { AnySimNode } from '../../../src/core/sim/types.ts';
import { findWorkingLeader } from '../../../src/core/sim/working-leader.ts';
import { ensure, ensureEqual, ensureList, isEqual, reject } from './ensure.ts';
import type { RunEvent } from './run-record.ts';
import type { Checks, Scene } from './scene.ts';

/** The length of the intervals at whose end a report is made. */
const BIN_MICROS = 250_000;
const MAX_BINS = 16;
/** Fewer waiting commands of an open loop are no queue. */
const MIN_QUEUE = 24;

const isUnsent = ({ happening, worldNotes }: RunEvent): boolean =>
  happening.kind === 'client' && worldNotes.some(({ kind }) => kind === 'refused');

/** Returns the times at which each command was first sent and was answered, as far as the scene has come. */
function listCommandTimes({ run, count }: Scene): { readonly sentAt: Micros; readonly answeredAt: Micros }[] {
  return [...run.commands.values()]
    .filter(({ requests }) => requests[0]!.sentIn < count)
    .map(({ requests, answer }) => ({
      sentAt: run.events[requests[0]!.sentIn]!.at,
      answeredAt: answer !== null && answer.event < count ? run.events[answer.event]!.at : Infinity,
    }));
}

/** What the clients have done in an interval. */
interface Figures {
  readonly offered: number;
  readonly unsent: number;
  readonly timeouts: number;
  readonly lostMessages: number;
  /** In ascending order, one for each reply. */
  readonly latencies: readonly Micros[];
  readonly waitingBefore: number;
  readonly waiting: number;
}

function measureFigures(scene: Scene, from: Micros, to: Micros): Figures {
  const isInside = (at: Micros): boolean => from <= at && at < to;
  const events = scene.past.filter(({ at }) => isInside(at));
  const commands = listCommandTimes(scene);
  const waitingAt = (at: Micros): number => commands.filter(({ sentAt, answeredAt }) => sentAt < at && at <= answeredAt).length;
  const unsent = events.filter(isUnsent).length;
  const answered = commands.filter(({ answeredAt }) => isInside(answeredAt));
  return {
    offered: unsent + commands.filter(({ sentAt }) => isInside(sentAt)).length,
    unsent,
    timeouts: events.filter(({ happening }) => happening.kind === 'client' && happening.what === 'timeout').length,
    lostMessages: events.filter(({ happening }) => happening.kind === 'lose' && happening.why === 'loss').length,
    latencies: answered.map(({ sentAt, answeredAt }) => answeredAt - sentAt).sort((a, b) => a - b),
    waitingBefore: waitingAt(from),
    waiting: waitingAt(to),
  };
}

function checkLatency(micros: Micros | null, { latencies }: Figures): void {
  const median = latencies[latencies.length >> 1];
  if (micros === null || median === undefined) return ensureEqual(micros, median ?? null, 'latency');
  // A caption rounds the latency to two digits.
  ensure(Math.abs(Number(micros.toPrecision(2)) - median) <= median / 10, `the median latency is ${median} µs`);
  ensure(latencies.includes(micros), 'no reply had that latency');
}

function checkFigures({ report }: Claim<'load'>, figures: Figures): void {
  const perSecond = (count: number): number => (count === 0 ? 0 : Math.max(1, Math.round((count * 1_000_000) / (report.to - report.from))));
  for (const name of ['offered', 'unsent', 'timeouts'] as const) ensureEqual(report[name], perSecond(figures[name]), name);
  for (const name of ['lostMessages', 'waitingBefore', 'waiting'] as const) ensureEqual(report[name], figures[name], name);
  ensureEqual(report.done, perSecond(figures.latencies.length), 'done');
  checkLatency(report.medianMicros, figures);
}

/** Returns why the figures do not show the state, or null if they do. */
function findContradiction(state: LoadState, figures: Figures, isOpenLoop: boolean): string | null {
  const { offered, unsent, timeouts, waiting, waitingBefore } = figures;
  const done = figures.latencies.length;
  if ((state === 'keeping-up' || state === 'draining') && unsent > 0) return 'the clients could not send every command';
  if (state === 'keeping-up' && (isOpenLoop ? done < 0.9 * offered : done === 0)) return `only ${done} of ${offered} commands complete`;
  if (state === 'keeping-up' && isOpenLoop && waiting - waitingBefore >= MIN_QUEUE) return 'the queue has grown';
  if (state === 'draining' && waiting >= waitingBefore) return 'the queue has not shrunk';
  if ((state === 'overloaded' || state === 'retrying') && isOpenLoop && unsent === 0 && waiting < MIN_QUEUE) return 'there is no queue';
  if (state === 'retrying' && timeouts === 0) return 'no command has timed out';
  if (state === 'unavailable' && waiting === 0) return 'no command waits';
  return null;
}

function checkOutage({ report: { outage, awaitedDisk } }: Claim<'load'>, { world, config }: Scene): void {
  if (outage === null) return;
  ensure((outage === 'no-leader') === (findWorkingLeader(world) === undefined), 'the leader is not as claimed');
  ensure(outage !== 'loss' || config.lossPpm > 0, 'no messages are lost');
  ensure(outage !== 'blocking-checkpoints' || config.checkpointMode === 'blocking', 'checkpoints do not block');
  ensure(outage === 'disks' ? awaitedDisk !== null && world.nodes[awaitedDisk - 1]?.disk.sync : awaitedDisk === null, 'that disk is idle');
}

function isInEffect(fault: LoadFault, { world, config, run }: Scene): boolean {
  const hasStatus = (ids: readonly NodeId[], status: AnySimNode['status']): boolean =>
    isEqual(
      ids,
      world.nodes.flatMap((node) => (node.status === status ? [node.id] : [])),
    );
  switch (fault.kind) {
    case 'crash':
      return hasStatus(fault.nodes, 'crashed');
    case 'pause':
      return hasStatus(fault.nodes, 'paused');
    case 'damage':
      return hasStatus(fault.nodes, 'damaged');
    case 'slow-disk':
      return fault.nodes.every((id) => (config.nodeSyncMicros[id - 1] ?? 0) > config.syncMicros);
    case 'partition':
      return world.network.cuts().length > 0;
    case 'standing-loss':
      return fault.types.every((type) => world.network.standingLosses.some((loss) => loss.type === type));
    case 'manual-delivery':
      return config.byHand;
    case 'loss':
      return fault.ppm === config.lossPpm;
    case 'delay':
      return fault.micros === config.delayMicros && fault.micros > run.header.config.delayMicros;
    case 'blocking-fsync':
      return config.blockingSync;
    case 'blocking-checkpoints':
      return config.checkpointMode === 'blocking';
    case 'disk-stalls':
      return config.stallPpm > 0;
    case 'heavy-tail':
      return config.delayShape === 'heavy';
    case 'duplicates':
      return config.duplicatePpm > 0;
    case 'broken-rule':
      return config.switches.length > 0;
  }
}

/** Whether some run of bins that ends at `to` shows the state. Only a queue that drains or an outage shows in less than three. */
function isShownUpTo(state: LoadState, to: Micros, scene: Scene): boolean {
  for (let bins = state === 'draining' || state === 'unavailable' ? 1 : 3; bins <= MAX_BINS; bins++)
    if (findContradiction(state, measureFigures(scene, to - bins * BIN_MICROS, to), scene.config.load === 'open') === null) return true;
  return false;
}

export const LOAD_CHECKS: Checks<'load' | 'follower-lag' | 'load-unchanged'> = {
  load(claim, now) {
    const scene = now.eventOf(claim);
    const { report, setup } = claim;
    const { from, to, limits } = report;
    const { config } = scene.previous;
    ensure(from % BIN_MICROS === 0 && to % BIN_MICROS === 0 && from < to, 'the interval is not a run of bins');
    ensure(scene.previous.world.now < to && to <= scene.event.at, 'the interval does not end at the event');
    const figures = measureFigures(scene, from, to);
    checkFigures(claim, figures);
    const contradiction = findContradiction(report.state, figures, config.load === 'open');
    if (contradiction !== null) reject(contradiction);
    checkOutage(claim, scene.previous);
    ensure(limits.length <= 2 && new Set(limits).size === limits.length, 'the limits are not one or two');
    for (const fault of setup.faults) ensure(isInEffect(fault, scene.previous), `the fault ${fault.kind} is not in effect`);
    for (const name of ['clients', 'batchSize', 'syncPolicy', 'clientTimeoutMicros', 'electionTimeoutMicros'] as const)
      ensureEqual(setup[name], config[name], name);
    ensureEqual(setup.perSecond, config.load === 'open' ? config.clients * config.openPerSecond : null, 'rate');
    ensure(setup.hasReads || config.readPercent === 0, 'the clients also read');
    ensureEqual(setup.hasUnloggedReads, config.readPercent > 0 && config.readMode !== 'log', 'reads without an entry');
    ensureEqual(setup.hasReceiveCost, config.receiveMicros > 0, 'cost of receiving');
    const { alpha, window } = scene.run.header.config;
    ensureEqual(setup.window, scene.isRaft ? config.window : Math.min(config.window, Math.max(alpha, window)), 'window');
  },
  'follower-lag'(claim, now) {
    const scene = now.eventOf(claim).previous;
    const committed = Math.max(...scene.world.nodes.map(({ node }) => node.commitIndex));
    ensureList(claim.nodes, 'nodes');
    for (const id of claim.nodes) {
      const { status, node, disk } = scene.node(id).sim;
      ensure(status === 'up', `n${id} is not up`);
      ensure(Math.max(disk.rows.length - disk.durable, committed - node.log.last()) > 16, `n${id} has no backlog`);
    }
  },
  'load-unchanged'({ micros, state, latencyMicros, events }, scene) {
    const [reportedIn = scene.count] = events;
    ensureEqual(micros, scene.event.at - scene.run.events[reportedIn]!.at, 'time');
    const later = scene.past.slice(reportedIn + 1);
    ensure(!later.some(({ input }) => input !== null && input.kind !== 'command'), 'an input has followed');
    const binEnd = scene.event.at - (scene.event.at % BIN_MICROS);
    ensure(isShownUpTo(state, binEnd, scene), 'the latest bins do not show the state');
    if (latencyMicros === null) return;
    ensure(latencyMicros[0] < latencyMicros[1], 'the latency has not risen');
    checkLatency(latencyMicros[1], measureFigures(scene, binEnd - BIN_MICROS, binEnd));
  },
};
