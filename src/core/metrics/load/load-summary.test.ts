import '../../../protocols/register/all.ts';
import { describe, expect, it } from 'vitest';
import type { Moment } from '../../history/moment.ts';
import { deserializeSimState, serializeSimState } from '../../history/snapshot.ts';
import { FOUR_PHASES, steadyLoad } from '../../steps/load/load-testing.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import { LOAD_BIN_MICROS, sumOverBins } from './load-bin.ts';
import type { LoadReport } from './load-report.ts';

function runUntil(scenario: string, seconds: number): Moment {
  const { source } = openSteppedScenario(scenario);
  const moment = source.momentAt(0);
  while (moment.at < seconds * 1_000_000) moment.step(source.journal);
  return moment;
}

const reportAfter = (scenario: string, seconds = 3): LoadReport => runUntil(scenario, seconds).load.current!.report;

describe('the bins', () => {
  it('account for every command, including those that a client could not send', { tags: ['slow'] }, () => {
    const { load, world, counters } = runUntil(steadyLoad('sync=50ms sync-policy=each client-timeout=60s'), 6);
    const total = (figure: 'offered' | 'unsent' | 'done'): number => sumOverBins(load.bins, (bin) => bin[figure]);
    expect(load.unsent).toBeGreaterThan(0);
    expect(load.unsent).toBe(total('unsent'));
    expect(total('offered') - total('unsent') - total('done')).toBe(load.bins.at(-1)!.waiting);
    expect(load.waiting).toBe(world.sessions.filter(({ state }) => state !== 'idle').length);
    expect(counters.acknowledged - total('done')).toBeLessThanOrEqual(1);
  });

  it('have no latency without a reply', () => {
    const { bins } = runUntil(`${steadyLoad()}\nrun 500ms\ncrash n1\ncrash n2`, 1.3).load;
    expect(bins[1]!.medianMicros).toBeGreaterThan(0);
    expect(bins.at(-1)).toMatchObject({ done: 0, medianMicros: null, leaderId: null });
  });

  it('are bounded', () => {
    const { bins, binNumber } = runUntil(
      'cluster 1 clients=0 heartbeat=1s timeout=5s\nrun until leader n1\ncommand x=1\nrun 30s\ncommand x=2',
      30,
    ).load;
    expect(binNumber).toBeGreaterThanOrEqual(120);
    expect(bins).toHaveLength(64);
  });

  const SLOW_TIMERS = 'cluster 3 clients=0 timeout=10s heartbeat=5s resend=10s client-timeout=60s';
  const ELECTION = 'timeout n1\nrun until leader n1';

  it.each([
    ['an idle cluster', `${SLOW_TIMERS}\n${ELECTION}`],
    ['a command without a quorum', `${SLOW_TIMERS}\n${ELECTION}\ncrash n2\ncrash n3\ncommand x=1`],
    ['a busy network card', `${SLOW_TIMERS} card=1 delay=1s\n${ELECTION}${'\ncommand x=1'.repeat(8)}`],
  ])('of a long pause equal those that are measured one by one, for %s', (_, scenario) => {
    const { source } = openSteppedScenario(scenario);
    const moment = source.momentAt(0);
    while (moment.event < 100) {
      moment.step(source.journal);
      const [atOnce, oneByOne] = [moment.load.clone(), moment.load.clone()];
      const bins = moment.event % 70;
      atOnce.advanceTo(moment.at + bins * LOAD_BIN_MICROS, moment.world);
      for (let n = 1; n <= bins; n++) oneByOne.advanceTo(moment.at + n * LOAD_BIN_MICROS, moment.world);
      expect(atOnce).toEqual(oneByOne);
    }
  });

  it('of a long pause are measured only once', () => {
    const { load, world } = runUntil(SLOW_TIMERS, 0);
    load.advanceTo(10_000 * LOAD_BIN_MICROS, world);
    expect(load.binNumber).toBe(10_000);
    expect(new Set(load.bins).size).toBe(1);
  });

  it('are the same after a copy, and after a stored keyframe', { tags: ['slow'] }, () => {
    const { source } = openSteppedScenario(FOUR_PHASES);
    const original = source.momentAt(3_001);
    const moments = [original, original.clone(), deserializeSimState(serializeSimState(original))];
    for (const moment of moments) while (moment.event < 7_000) moment.step(source.journal);
    expect(moments[1]!.load).toEqual(original.load);
    expect(moments[2]!.load).toEqual(original.load);
  });
});

describe('a report', { tags: ['slow'] }, () => {
  it.each([
    ['overloaded', 'disks', 'sync=40ms sync-policy=each client-timeout=60s'],
    ['retrying', 'disks', 'sync=40ms sync-policy=each client-timeout=300ms'],
    ['overloaded', 'cpu', 'send=4ms receive=4ms client-timeout=60s resend=10s timeout=5s'],
    ['overloaded', 'card', 'card=12 client-timeout=60s resend=10s timeout=5s'],
    ['overloaded', 'links', 'bandwidth=4 client-timeout=60s resend=10s timeout=5s'],
    ['keeping-up', 'clients', ''],
  ])('finds the state %s and the limit %s', (state, limit, options) => {
    expect(reportAfter(steadyLoad(options))).toMatchObject({ state, limits: [limit] });
  });

  it('calls a full, steady queue an overload', () => {
    expect(reportAfter('cluster 3 clients=12 think=0 window=2 alpha=2')).toMatchObject({ state: 'overloaded', limits: ['window'] });
  });

  it('names two limits that are close', () => {
    const { limits } = reportAfter('cluster 3 clients=16 think=0 window=2 alpha=2 delay=200us jitter=0 sync=20ms');
    expect(limits.toSorted()).toEqual(['disks', 'window']);
  });

  it('does not count the network card as busy while the CPU prepares its messages', () => {
    const { bins } = runUntil(steadyLoad('send=4ms receive=4ms card=5000 client-timeout=60s resend=10s timeout=5s'), 2).load;
    expect(bins.at(-1)!.leader.cpuBusy).toBe(1);
    expect(bins.at(-1)!.leader.cardBusy).toBeLessThan(0.05);
  });

  it('names no limit without enough replies', () => {
    expect(reportAfter('cluster 3 clients=1 think=900ms\ntimeout n1', 2.6)).toMatchObject({ state: 'keeping-up', limits: [] });
  });

  it('names the follower that falls behind, while the others keep up', () => {
    expect(reportAfter(steadyLoad('sync-policy=each sync.n3=100ms'))).toMatchObject({ state: 'keeping-up', lagging: [3] });
  });

  it('blames the crashes, not the election timeout, when no quorum is up', () => {
    const report = reportAfter(`${steadyLoad('pre-vote=no')}\nrun 1s\ncrash n1\ncrash n2`, 6);
    expect(report).toMatchObject({ state: 'unavailable', outage: 'no-leader', limits: ['crash'] });
  });

  it.each(['set rate=5', 'set clients=0'])('finds a slow drain after “%s”', (line) => {
    const report = reportAfter(`${steadyLoad('sync=40ms sync-policy=each client-timeout=60s')}\nrun 4s\n${line}`, 6);
    expect(report.state).toBe('draining');
  });

  it('is outdated by a setting until the next one', () => {
    expect(runUntil(FOUR_PHASES, 2.2).load).toMatchObject({ current: null, latest: { report: { state: 'keeping-up' } } });
  });
});
