import { expect, test } from 'vitest';
import { TrendCollector, type MetricsTimeBucket } from '../../../core/metrics/trend.ts';
import {
  trendBinAt,
  lastLeaderInRange,
  formatTrendBin,
  TREND_CHARTS,
  metricValuesPerBin,
  momentMetricsOf,
  type TimestampedTrendSeries,
  type TrendChartSpec,
} from './trend-rows.ts';
import { assert } from '../../../base/index.ts';
import { Timeline } from '../../../core/history/timeline.ts';
import { loadAndSetUpScenario } from '../../../core/scenario/open-scenario.ts';
import { buildDisplayedFrame } from '../../../runtime/host/update-sender.ts';

const BIN: MetricsTimeBucket = {
  offered: 6,
  answered: 4,
  p50Micros: 40_000,
  p99Micros: 45_000,
  end: { unanswered: 7, queued: 2, cost: { phase1: 4, phase2: 32, commands: 4 } },
};
const EMPTY: MetricsTimeBucket = {
  offered: 3,
  answered: 0,
  p50Micros: null,
  p99Micros: null,
  end: { unanswered: 9, queued: 1, cost: { phase1: 8, phase2: 0, commands: 0 } },
};
const makeTrend = (at: number, ...bins: MetricsTimeBucket[]): TimestampedTrendSeries => ({ binMicros: 100_000, bins, at });
const [rate, latency, queued, messages] = TREND_CHARTS as readonly [
  (typeof TREND_CHARTS)[0],
  (typeof TREND_CHARTS)[0],
  (typeof TREND_CHARTS)[0],
  (typeof TREND_CHARTS)[0],
];

test('the last bin uses its elapsed time, and has no value when it has no data yet', () => {
  const line = rate.lines[0]!;
  expect(metricValuesPerBin(makeTrend(250_000, BIN, EMPTY, BIN), line)).toEqual([40, 0, 80]);
  expect(metricValuesPerBin(makeTrend(210_000, BIN, EMPTY, BIN), line)).toEqual([40, 0, null]);
});

test('formats the values of a bin', () => {
  const s = makeTrend(300_000, BIN, EMPTY, BIN);
  expect(TREND_CHARTS.map((r) => formatTrendBin(r, s, 0))).toEqual([
    '40 · offered 60',
    '40 ms · p99 45 ms',
    '7 · leader’s queue 2',
    '8 · with elections 9',
  ]);
  expect([rate, latency, queued, messages].map((r) => formatTrendBin(r, s, 1))).toEqual([
    '0 · offered 30',
    'no replies',
    '9 · leader’s queue 1',
    'no replies',
  ]);
  expect(formatTrendBin(rate, { ...s, at: 210_000 }, 2)).toBe('no data yet');
});

test('the values at the playhead agree with the totals of the run', () => {
  const writes = ['x=4', 'y=5', 'x=9'].map((write) => `command ${write} to n1\nrun until acknowledged ${write}`);
  const opened = loadAndSetUpScenario(['cluster 3 exact\ntimeout n1\nrun until leader n1', ...writes].join('\n'));
  assert(opened.ok, 'the scenario runs', opened);
  const timeline = new Timeline(opened.value.header, opened.value.journal);
  const collector = new TrendCollector();
  while (timeline.tipEvent < opened.value.startEvent) collector.observe(timeline.forward()!, timeline.live.world);
  const trend = { ...collector.series(), at: timeline.live.at };
  const readPlayhead = (chart: TrendChartSpec): string => {
    const frame = buildDisplayedFrame(timeline, { firstSlot: null, slots: 8 });
    return formatTrendBin(chart, trend, trendBinAt(trend, frame.at)!, momentMetricsOf(frame));
  };

  expect([queued, messages].map(readPlayhead)).toEqual(['0 · leader’s queue 0', '4 · with elections 5.33']);
  expect([queued, messages].map((chart) => formatTrendBin(chart, trend, trend.bins.length - 1))).toEqual(
    [queued, messages].map(readPlayhead),
  );
  timeline.seek(timeline.tipEvent - 1);
  expect(readPlayhead(queued)).toBe('1 · leader’s queue 0');
});

test('finds the bin at a time and the leader in a range', () => {
  expect(trendBinAt(makeTrend(300_000, BIN, BIN, BIN), 199_999)).toBe(1);
  expect(trendBinAt(makeTrend(300_000, BIN, BIN, BIN), 900_000)).toBe(2);
  expect(trendBinAt(makeTrend(0), 5)).toBeNull();
  const leaderSpans = [
    { from: 50, to: 150, node: 1, ballot: '1.n1' },
    { from: 200, to: null, node: 2, ballot: '2.n2' },
  ];
  expect([
    lastLeaderInRange(leaderSpans, 0, 50),
    lastLeaderInRange(leaderSpans, 100, 200),
    lastLeaderInRange(leaderSpans, 160, 190),
    lastLeaderInRange(leaderSpans, 190, 900),
  ]).toEqual([0, 1, 0, 2]);
});
