// Checks the figures of the claims about load against the run's commands. The limits are checked by experiment, in `tools/search/limits`.
import type { Micros } from '../../../src/base/units.ts';
import type { Claim } from '../../../src/core/claims/claim.ts';
import { ensure, ensureEqual, ensureList } from './ensure.ts';
import type { RunEvent } from './run-record.ts';
import type { Checks, Scene } from './scene.ts';

/** The length of the intervals at whose end a report is made. */
const BIN_MICROS = 250_000;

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

function checkFigures({ report }: Claim<'load'>, scene: Scene): void {
  const { from, to } = report;
  ensure(from % BIN_MICROS === 0 && to % BIN_MICROS === 0 && from < to, 'the interval is not a run of bins');
  ensure(scene.previous.world.now < to && to <= scene.event.at, 'the interval does not end at the event');
  const isInside = (at: Micros): boolean => from <= at && at < to;
  const perSecond = (count: number): number => Math.round((count * 1_000_000) / (to - from));
  const events = scene.past.filter(({ at }) => isInside(at));
  const commands = listCommandTimes(scene);
  const waitingAt = (at: Micros): number => commands.filter(({ sentAt, answeredAt }) => sentAt < at && at <= answeredAt).length;
  const unsent = events.filter(isUnsent).length;
  const latencies = commands.filter(({ answeredAt }) => isInside(answeredAt)).map(({ sentAt, answeredAt }) => answeredAt - sentAt);
  const timeouts = events.filter(({ happening }) => happening.kind === 'client' && happening.what === 'timeout');
  ensureEqual(report.offered, perSecond(unsent + commands.filter(({ sentAt }) => isInside(sentAt)).length), 'offered');
  ensureEqual(report.unsent, perSecond(unsent), 'unsent');
  ensureEqual(report.done, perSecond(latencies.length), 'done');
  ensureEqual(report.timeouts, perSecond(timeouts.length), 'timeouts');
  const lost = events.filter(({ happening }) => happening.kind === 'lose' && happening.why === 'loss');
  ensure(report.lostMessages === 0 || report.lostMessages === lost.length, 'another number of messages was lost');
  ensureEqual([report.waitingBefore, report.waiting], [waitingAt(from), waitingAt(to)], 'waiting commands');
  ensure(report.medianMicros === null ? latencies.length === 0 : latencies.includes(report.medianMicros), 'no reply had that latency');
}

function checkState({ report }: Claim<'load'>): void {
  const { state, waiting, waitingBefore } = report;
  ensure(state !== 'draining' || waiting < waitingBefore, 'the queue has not shrunk');
  ensure(state !== 'retrying' || report.timeouts > 0, 'no command has timed out');
  ensure(state !== 'unavailable' || waiting > 0, 'no command waits');
  ensure(state !== 'keeping-up' || report.unsent === 0, 'commands were not sent');
  ensure(report.limits.length <= 2 && new Set(report.limits).size === report.limits.length, 'the limits are not one or two');
}

export const LOAD_CHECKS: Checks<'load' | 'follower-lag' | 'load-unchanged'> = {
  load(claim, now) {
    const scene = now.eventOf(claim);
    const { setup } = claim;
    const { config } = scene.previous;
    checkFigures(claim, scene);
    checkState(claim);
    for (const name of ['clients', 'batchSize', 'syncPolicy', 'clientTimeoutMicros', 'electionTimeoutMicros'] as const)
      ensureEqual(setup[name], config[name], name);
    ensureEqual(setup.perSecond, config.load === 'open' ? config.clients * config.openPerSecond : null, 'rate');
    ensure(setup.hasReads || config.readPercent === 0, 'the clients also read');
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
  'load-unchanged'({ micros, latencyMicros, events }, scene) {
    const [reportedIn = scene.count] = events;
    ensureEqual(micros, scene.event.at - scene.run.events[reportedIn]!.at, 'time');
    const later = scene.past.slice(reportedIn + 1);
    ensure(!later.some(({ input }) => input !== null && input.kind !== 'command'), 'an input has followed');
    if (latencyMicros === null) return;
    const [before, now] = latencyMicros;
    const binEnd = scene.event.at - (scene.event.at % BIN_MICROS);
    const inLastBin = listCommandTimes(scene).filter(({ answeredAt }) => binEnd - BIN_MICROS <= answeredAt && answeredAt < binEnd);
    ensure(before < now, 'the latency has not risen');
    ensure(
      inLastBin.some(({ sentAt, answeredAt }) => answeredAt - sentAt === now),
      'no recent reply had that latency',
    );
  },
};
