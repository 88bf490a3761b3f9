import { expect, test } from 'vitest';
import type { MetricsTimeBucket } from '../../../core/metrics/trend.ts';
import {
  trendBinAt,
  lastLeaderInRange,
  formatTrendBin,
  TREND_CHARTS,
  metricValuesPerBin,
  type TimestampedTrendSeries,
} from './trend-rows.ts';

const BIN: MetricsTimeBucket = {
  offered: 6,
  answered: 4,
  unanswered: 7,
  p50Micros: 40_000,
  p99Micros: 45_000,
  queued: 2,
  phase1: 0,
  phase2: 32,
};
const EMPTY: MetricsTimeBucket = {
  offered: 3,
  answered: 0,
  unanswered: 9,
  p50Micros: null,
  p99Micros: null,
  queued: 1,
  phase1: 8,
  phase2: 0,
};
const makeTrend = (at: number, ...bins: MetricsTimeBucket[]): TimestampedTrendSeries => ({ binMicros: 100_000, bins, at });
const [rate, latency, queued, messages] = TREND_CHARTS as readonly [
  (typeof TREND_CHARTS)[0],
  (typeof TREND_CHARTS)[0],
  (typeof TREND_CHARTS)[0],
  (typeof TREND_CHARTS)[0],
];

test('the last bin uses its elapsed time, and has no value when it has no data yet', () => {
  const of = rate.lines[0]!.of;
  expect(metricValuesPerBin(makeTrend(250_000, BIN, EMPTY, BIN), of)).toEqual([40, 0, 80]);
  expect(metricValuesPerBin(makeTrend(210_000, BIN, EMPTY, BIN), of)).toEqual([40, 0, null]);
});

test('formats the values of a bin', () => {
  const s = makeTrend(300_000, BIN, EMPTY, BIN);
  expect(TREND_CHARTS.map((r) => formatTrendBin(r, s, 0))).toEqual(['40 · offered 60', '40 ms · p99 45 ms', '7 · leader’s queue 2', '8']);
  expect([rate, latency, queued, messages].map((r) => formatTrendBin(r, s, 1))).toEqual([
    '0 · offered 30',
    'no replies',
    '9 · leader’s queue 1',
    'no replies',
  ]);
  expect(formatTrendBin(queued, { ...s, at: 210_000 }, 2)).toBe('no data yet');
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
