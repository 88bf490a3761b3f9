// @module-tag slow
// Checks the comparisons against hand-calculated values and the Omni-Paxos paper.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { Timeline } from '../../../../core/history/timeline.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../../core/sim/config/config.ts';
import { measureComparison } from './compare.ts';
import {
  comparisonClusterOfRun,
  toComparisonCluster,
  COMPARED_PROTOCOLS,
  defaultProtocolComparison,
  type ComparisonReport,
  type ComparisonTopicId,
} from './comparison.ts';
import { describeComparisonCluster } from './report-parts.ts';
import { measureSteadyState, MeasurementTrial, measureFailover } from './trial.ts';
import { MIN_SEEDS, TOO_FEW_SEEDS_TEXT } from '../../../../core/metrics/seed-statistics.ts';

function reportOf(topic: ComparisonTopicId, change: Partial<WorldConfig> = {}, seeds = 1): ComparisonReport {
  const report = drainGenerator(
    measureComparison({ topic, seeds, cluster: toComparisonCluster({ ...defaultProtocolComparison(topic).cluster, ...change }) }),
  );
  if (!report.ok) throw new Error(report.error);
  return report.value;
}

describe.each(COMPARED_PROTOCOLS)('$name', ({ settings }) => {
  it('commits with 2(n − 1) messages, in a round trip to the nearest majority and a sync', () => {
    const steady = measureSteadyState({ ...defaultProtocolComparison('leader').cluster, ...settings, jitterMicros: 0 }, 3, '');
    expect(steady.messages).toBeCloseTo(4, 0);
    expect(steady.roundTrips).toBeCloseTo(1, 1);
    expect(steady.commitMicros / 1000).toBeCloseTo(86 + 1, 0);
    [152.5, 86, 1].forEach((toLeader, i) => expect(steady.latencyMicros[i]! / 1000).toBeCloseTo(toLeader + 87, 0));
  });

  it('the scenario of a measured run reproduces that run', () => {
    const trial = new MeasurementTrial({ ...defaultProtocolComparison('leader').cluster, ...settings });
    trial.apply({ kind: 'crash', node: trial.warmUp() });
    trial.run(5);
    const opened = loadAndSetUpScenario(trial.asRun('A crash').scenario);
    if (!opened.ok) throw new Error(opened.error);
    const timeline = new Timeline(opened.value.header, opened.value.journal);
    while (timeline.tipEvent < opened.value.startEvent && timeline.forward() !== null);
    expect(timeline.live.world.digest()).toBe(trial.world.digest());
  });

  it('elects a leader within four timeouts of a crash and then replies to clients', () => {
    const { electionMicros, downMicros } = measureFailover({ ...DEFAULT_CONFIG, ...settings }, '');
    expect(electionMicros).toBeGreaterThan(2 * DEFAULT_CONFIG.delayMicros);
    expect(electionMicros).toBeLessThan(4 * DEFAULT_CONFIG.electionTimeoutMicros);
    expect(downMicros).toBeGreaterThan(electionMicros);
  });
});

describe('leader placement', () => {
  const line = { regions: 'site-a,site-b,site-c', roundTrips: 'site-a:site-b:40ms,site-b:site-c:40ms,site-a:site-c:80ms' };

  eachByTier<[Partial<WorldConfig>, RegExp]>(it, { slow: (_, index) => index !== 2 && index !== 3 }, [
    [{}, /^Partly\..*faster than in West Europe.*no measurable difference from West US.*lower with the leader in East US/],
    [line, /^No\..*no measurable difference from Site A .* and Site C.*lower with the leader in Site B/],
    [
      {
        ...line,
        nodes: 4,
        regions: 'site-a,site-b,site-c,site-d',
        roundTrips: `${line.roundTrips},site-d:site-b:40ms,site-d:site-a:80ms,site-d:site-c:80ms`,
      },
      /^Yes\./,
    ],
    [{ ...line, nodes: 5, regions: 'site-a,site-a,site-a,site-b,site-c' }, /^No\..*slower than in Site A/],
    [{ regions: 'west-us,east-us' }, /^No single region is central\. Commit latency is lower with the leader in West US/],
  ])('derives the answer from the measurements of %j', (change, answer) => {
    expect(reportOf('leader', change, MIN_SEEDS).answer).toMatch(answer);
  });

  it('explains why a cluster cannot be measured', () => {
    expect(() => reportOf('leader', { regions: 'west-us' })).toThrow('All nodes are in one region');
    expect(() => reportOf('costs', { nodes: 2 })).toThrow('at least 3');
  });
});

it('costs: shows the spread over seeds, and names only measurable differences', () => {
  const { answer, tables } = reportOf('costs', { nodes: 3 }, MIN_SEEDS);
  expect(answer).toMatch(/^Commit latency: no measurable difference\. /);
  expect(answer).not.toMatch(/higher in (Raft|Multi-Paxos) than/);
  const otherMessages = tables[0]!.rows.find(([name]) => name!.text === 'Other messages per second')!;
  expect(otherMessages.at(-1)!.text).toMatch(/^Higher in Multi-Paxos with BLE than in Multi-Paxos and Raft; no measurable difference/);
  expect(tables[1]!.rows[0]![1]!.details).toEqual([expect.stringMatching(/^range \d+ to \d+ ms$/)]);
});

it.each(['leader', 'costs'] as const)('%s: draws no conclusion from one seed', (topic) => {
  const { answer, tables } = reportOf(topic);
  expect(answer).toBe(TOO_FEW_SEEDS_TEXT);
  expect(tables.flatMap((table) => table.rows.flat()).filter((cell) => cell.tone !== undefined)).toEqual([]);
});

it(
  'partial connectivity: reports which protocols recover and explains each difference from the paper [RE4] [RE6] [RE8]',
  { tags: ['slow'] },
  () => {
    const { tables, notes } = reportOf('outages');
    expect(tables[0]!.rows.map((row) => row.map((cell) => cell.text).join(' | '))).toEqual([
      'Multi-Paxos | Stable | Stable | Leaders keep changing',
      'Multi-Paxos + PV/CQ | Stable | Stable | Stable',
      'Multi-Paxos with BLE | Stable | Stable | Stable',
      'Multi-Paxos with BLE + PV/CQ | Stable | Stable | Stable',
      'Raft | Stable | Unavailable | Stable',
      'Raft + PV/CQ | Stable | Unavailable | Stable',
    ]);
    expect(notes.join()).not.toContain('Open the run to see why');
  },
);

it('copies from a run only what it can measure, and names the timers that it copies', () => {
  const directed = { ...DEFAULT_CONFIG, nodes: 1, byHand: true, election: 'lazy', heartbeatMicros: 5_000_000 } as const;
  expect(comparisonClusterOfRun(directed)).toEqual({ ...DEFAULT_CONFIG, nodes: 3 });
  expect(describeComparisonCluster(comparisonClusterOfRun({ ...DEFAULT_CONFIG, heartbeatMicros: 80_000 }))).toMatch(
    /, heartbeat interval 80 ms\.$/,
  );
});
