import { csvParseRows, dsvFormat } from 'd3-dsv';
import { describe, expect, test } from 'vitest';
import { DEFAULT_CONFIG, type ConfigFieldName } from '../../../../core/sim/config/config.ts';
import type { SweepPoint } from '../model/sweep.ts';
import type { SweepResult } from '../state/sweep-store.ts';
import { findNearestValue, makeSweepXAxis, makeYAxis, type ChartDimensions } from '../../../../ui/kit/axis.ts';
import { buildSweepCharts, describeSweepChart, selectSweepCharts } from './sweep-charts.ts';
import { describeSweepSettings, summarizeSweep } from './sweep-summary.ts';
import { sweepToCsv } from './csv.ts';
import { placeLineLabels } from './SweepChart.tsx';
import { parseSweepValues, sweepValuesHint, formatSweepValue, serializeSweepValues } from './values.ts';
import { TOO_FEW_SEEDS_TEXT } from '../../../../core/metrics/seed-statistics.ts';

const POINT: SweepPoint = {
  value: 10_000,
  warmUpMicros: 2_000_000,
  spanMicros: 10_000_000,
  events: 9_000,
  digest: 7,
  answered: 330,
  perSecond: 33,
  p50Micros: 40_000,
  p99Micros: 45_000,
  phase1: 0,
  phase2: 8,
  others: 5,
  phase1Share: 0,
  candidacies: 0,
  elections: 0,
  unsynced: 0.1,
  gone: 0,
  model: { phase1: 0, phase2: 8, perSecond: 32.8, latencyMicros: 41_000 },
};
const CHURNED: SweepPoint = { ...POINT, value: 5_000, perSecond: 1.5, phase1: 180, phase2: 120, phase1Share: 0.6, elections: 210 };
const SILENT: SweepPoint = { ...POINT, value: 2_000, perSecond: 0, p50Micros: null, phase1: null, phase2: null, phase1Share: null };

const withSeeds = (point: SweepPoint, ...rates: readonly number[]): SweepPoint => ({
  ...point,
  otherSeeds: rates.map((perSecond) => ({ ...point, perSecond })),
});

const measured = (...points: readonly SweepPoint[]): SweepResult => ({
  sweep: {
    base: DEFAULT_CONFIG,
    field: 'electionTimeoutMicros',
    values: points.map((p) => p.value),
    warmUpMicros: 2_000_000,
    spanMicros: 10_000_000,
  },
  points,
});
const FRAME: ChartDimensions = { width: 300, height: 136, left: 44, right: 12, top: 12, bottom: 20 };

describe('values', () => {
  test('round-trip through text in the unit of their setting', () => {
    for (const [field, text, values] of [
      ['syncMicros', '0.1, 1, 12.5', [100, 1_000, 12_500]],
      ['lossPpm', '0, 2.5, 20', [0, 25_000, 200_000]],
      ['nodes', '1, 3', [1, 3]],
      ['syncPolicy', 'each, early', ['each', 'early']],
    ] as const) {
      expect(parseSweepValues(field, text)).toEqual({ ok: true, value: values });
      expect(serializeSweepValues(field, values)).toBe(text);
    }
    expect(parseSweepValues('nodes', ' 5;3  3,')).toEqual({ ok: true, value: [3, 5] });
    expect(formatSweepValue('checkpointEvery', 0)).toBe('never');
  });

  test.each([
    ['syncMicros', '', 'Found nothing; expected numbers from 0.001 to 5000 ms.'],
    ['syncMicros', '1, x', 'Found “x”; expected numbers from 0.001 to 5000 ms, separated by commas.'],
    ['syncMicros', '9999', 'Found “9999”; expected numbers from 0.001 to 5000 ms, separated by commas.'],
    ['syncMicros', '0.0001', 'Found “0.0001”; expected numbers from 0.001 to 5000 ms, separated by commas.'],
    ['nodes', '2.5', 'Found “2.5”; expected whole numbers from 1 to 9, separated by commas.'],
    ['nodes', '-1', 'Found “-1”; expected whole numbers from 1 to 9, separated by commas.'],
    ['syncPolicy', 'never', 'Found “never”; expected one or more of group, each, early, background, separated by commas.'],
    ['window', Array.from({ length: 17 }, (_, i) => i + 1).join(), 'Found 17 values; expected at most 16.'],
  ] as const)('%s: rejects %s', (field, text, error) => {
    expect(parseSweepValues(field, text)).toEqual({ ok: false, error });
  });

  test.each([
    ['syncMicros', '1,5; 2,5', [1500, 2500]],
    ['syncMicros', '0,125 3 7,25', [125, 3000, 7250]],
    ['syncMicros', '0,5;', [500]],
    ['syncMicros', '1,2,4', [1000, 2000, 4000]],
    ['syncMicros', '0.5,1.5', [500, 1500]],
    ['lossPpm', '0,5;1', [5000, 10_000]],
    ['nodes', '3,5', [3, 5]],
  ] as const)('%s: reads the commas in %s', (field, text, value) => {
    expect(parseSweepValues(field, text)).toEqual({ ok: true, value });
  });

  test.each([
    ['syncMicros', '1,5'],
    ['syncMicros', '1,5, 2,5'],
    ['syncMicros', '0.5; 1,5'],
    ['syncMicros', '500; 1,000'],
    ['delayMicros', '500 1 000'],
    ['checkpointEvery', '1,000'],
    ['checkpointEvery', '500,1,000'],
    ['bandwidthKibPerSecond', '500, 1,500'],
    ['window', '1,5; 2,5'],
  ] as const)('%s: does not guess the meaning of %s', (field, text) => {
    expect(parseSweepValues(field, text).ok).toBe(false);
  });

  test('have a hint that describes valid input', () =>
    expect(sweepValuesHint('lossPpm')).toBe('Numbers from 0 to 90 %. Enter up to 16 values.'));
});

describe('axes', () => {
  test('start at zero and end at a round number above the maximum', () => {
    const { y, ticks, cap } = makeYAxis([3, null, 37], FRAME);
    expect(ticks[0]).toBe(0);
    expect(y(0)).toBe(FRAME.height - FRAME.bottom);
    expect(y(37)).toBeGreaterThanOrEqual(FRAME.top);
    expect(cap).toBeNull();
    expect(makeYAxis([null], FRAME).y(0)).toBe(FRAME.height - FRAME.bottom);
  });
  test('end at the cap when an outlier would flatten the other values', () => {
    const { cap, y } = makeYAxis([8, 300], FRAME, 48);
    expect(cap).toBeGreaterThanOrEqual(48);
    expect(y(cap!)).toBe(FRAME.top);
  });
  test('are logarithmic for wide ranges without zero, and categorical for names', () => {
    const room = (): number => 30;
    expect(makeSweepXAxis([1, 32], FRAME, room).kind).toBe('log');
    expect(makeSweepXAxis([0, 32], FRAME, room).kind).toBe('linear');
    expect(makeSweepXAxis(['each', 'group'], FRAME, room).kind).toBe('names');
    expect(makeSweepXAxis([5], FRAME, room).x(5)).toBeGreaterThan(FRAME.left);
    const many = makeSweepXAxis([0, 1, 2, 3, 100], FRAME, room);
    expect(many.labels).toEqual([0, 100]);
    expect(findNearestValue([0, 1, 100], many.x, FRAME.width)).toBe(100);
  });
});

describe('the charts of a sweep', () => {
  const charts = buildSweepCharts(measured(CHURNED, POINT), measured(POINT));
  const chart = (id: string) => charts.find((c) => c.id === id)!;

  test('include the measurements, the available model predictions and the previous sweep', () => {
    expect(chart('throughput').measured).toEqual([
      [5_000, 1.5],
      [10_000, 33],
    ]);
    expect(chart('throughput').model).toEqual([
      [5_000, 32.8],
      [10_000, 32.8],
    ]);
    expect(chart('throughput').before).toEqual([[10_000, 33]]);
    expect(chart('p99').model).toBeNull();
  });
  test('compare messages with Basic Paxos, capped at three times its cost', () => {
    expect(chart('messages').reference?.places).toEqual([
      [5_000, 16],
      [10_000, 16],
    ]);
    expect(chart('messages').cap).toBe(48);
  });
  test('label their lines without overlap', () => {
    for (const c of charts) {
      const y = makeYAxis(
        [...c.measured, ...(c.model ?? []), ...(c.reference?.places ?? [])].map(([, v]) => v),
        FRAME,
        c.cap,
      );
      const labels = placeLineLabels({ chart: c, xAxis: makeSweepXAxis([5_000, 10_000], FRAME, () => 20), yAxis: y, frame: FRAME, em: 11 });
      expect(labels[0]?.of).toBe('measured');
      for (const a of labels) for (const b of labels) if (a !== b && a.anchor === b.anchor) expect(Math.abs(a.y - b.y)).toBeGreaterThan(11);
    }
  });
  test('have a text description', () => {
    expect(describeSweepChart(buildSweepCharts(measured(SILENT, POINT), null)[2]!, (v) => `${v} µs`)).toBe(
      'Median latency: 2000 µs no value; 10000 µs 40 ms.',
    );
  });
  test('show the mean and the range over seeds', () => {
    expect(buildSweepCharts(measured(withSeeds(POINT, 20, 37)), null)[0]).toMatchObject({
      measured: [[10_000, 30]],
      ranges: [[10_000, 20, 37]],
    });
  });
});

/** A sweep whose five seeds agree. */
function sweepOf(field: ConfigFieldName, ...changes: readonly Partial<SweepPoint>[]): SweepResult {
  const runs = changes.map((change) => ({ ...POINT, ...change }));
  const { sweep, points } = measured(...runs.map((run) => ({ ...run, otherSeeds: [run, run, run, run] })));
  return { sweep: { ...sweep, field }, points };
}

const windowsWith = (...rates: readonly number[]): SweepResult =>
  sweepOf('window', ...rates.map((perSecond, i) => ({ value: i + 1, perSecond })));

describe('the leading charts', () => {
  const leadingOf = (result: SweepResult): string[] => selectSweepCharts(buildSweepCharts(result, null), result).leading.map((c) => c.id);

  test('are those of the question that differ, however much another one does', () => {
    const result = sweepOf('nodes', { value: 3, phase2: 4, unsynced: 0 }, { value: 7, phase2: 12, unsynced: 50 });
    const { leading, folded } = selectSweepCharts(buildSweepCharts(result, null), result);
    expect([leading.map((c) => c.id), folded[0]!.id, folded.length]).toEqual([['messages'], 'unsynced', 7]);
  });
  test('are all of the question if none differs, or while the sweep is incomplete', () => {
    expect(leadingOf(windowsWith(10, 10))).toEqual(['throughput', 'p50']);
    const result = windowsWith(10, 20, 30);
    expect(leadingOf({ ...result, points: result.points.slice(0, 2) })).toEqual(['throughput', 'p50']);
    expect(leadingOf(result)).toEqual(['throughput']);
  });
  test('include any risk to acknowledged writes', () => {
    expect(leadingOf(sweepOf('window', { value: 1, gone: 2 }, { value: 2, gone: 2, perSecond: 66 }))).toEqual(['throughput', 'gone']);
  });
});

describe('the summary', () => {
  test.each([
    [[10, 20, 30], 'Throughput rises from 10 replies per second at size 1 to 30 at size 3.'],
    [[10, 30, 30.2, 30.1], 'Throughput rises from 10 replies per second at size 1 to 30 at size 2, and then levels off.'],
    [[10, 30, 20], 'Throughput rises from 10 replies per second at size 1 to 30 at size 2, then falls to 20 at size 3.'],
    [[20, 30, 10], 'Throughput rises from 20 replies per second at size 1 to 30 at size 2, then falls to 10 at size 3.'],
    [[30, 30.2], 'There is no measurable difference in throughput (30 to 30.2 replies per second).'],
  ])('describes the course of %j', (rates, sentence) => {
    expect(summarizeSweep(windowsWith(...rates))).toBe(
      `${sentence} There is no measurable difference in the median latency (always 40 ms).`,
    );
  });
  test('does not deny a large change that the seeds fail to confirm', () => {
    const noisy = withSeeds({ ...POINT, value: 9_000 }, 20, 90, 25, 72);
    expect(summarizeSweep(measured(noisy, withSeeds(POINT, 33, 33, 33, 33)))).toMatch(
      /^Throughput is 33 to 48 replies per second, but more seeds are needed to tell that from chance\./,
    );
  });
  test('claims no change that may be chance', () => {
    const noisy = withSeeds({ ...POINT, value: 9_000 }, 20, 55, 25, 47);
    expect(summarizeSweep(measured(noisy, withSeeds(POINT, 33, 33, 33, 33)))).toMatch(
      /^There is no measurable difference in throughput \(33 to 36 /,
    );
    expect(summarizeSweep(measured(CHURNED, POINT))).toBe(
      `Throughput is 1.5 to 33 replies per second. The number of new leaders is 0 to 210. ${TOO_FEW_SEEDS_TEXT}`,
    );
    expect(summarizeSweep(measured(POINT))).toBe('');
  });
  test('lists named values, and the writes at risk', () => {
    expect(summarizeSweep(sweepOf('syncPolicy', { value: 'group' }, { value: 'early', perSecond: 99, gone: 4 }))).toBe(
      'Throughput is 33 replies per second with “Group” and 99 with “Early · unsafe”. A power failure could have lost 4 acknowledged writes with “Early · unsafe”, and none otherwise.',
    );
  });
  test('names the values without a reply, and guesses no cause', () => {
    const silent = { ...SILENT, answered: 0, phase1Share: 1 };
    expect(summarizeSweep(sweepOf('syncMicros', silent, { ...silent, value: 5_000 }))).toBe(
      'No command was answered with any of these values.',
    );
    expect(summarizeSweep(sweepOf('syncMicros', { value: 1_000 }, silent))).toMatch(/ No command was answered at 2 ms\.$/);
  });
  test('says when another setting keeps the swept one from taking effect', () => {
    const { sweep, points } = sweepOf('syncMicros', { value: 1_000 }, { value: 5_000 });
    expect(summarizeSweep({ sweep: { ...sweep, base: { ...DEFAULT_CONFIG, battery: true } }, points })).toMatch(
      /^This setting has no effect: the battery-backed cache determines the sync latency\./,
    );
  });
  test('lists every inherited setting that is not the default', () => {
    const base = { ...DEFAULT_CONFIG, thrifty: true, stallPpm: 10_000, nodeSyncMicros: [null, 9_000], window: 2 };
    expect(describeSweepSettings({ ...windowsWith(1).sweep, base })).toBe(
      'Nodes 5 · Thrifty on · Delay 10 ms · Default fsync latency 1 ms · Stall rate 1 % · Clients 2 · Think time 20 ms · fsync latency of n2 9 ms.',
    );
  });
});

test('CSV has one row per value and a header with units', () => {
  const lines = sweepToCsv(measured(SILENT, POINT)).split('\n');
  expect(lines[0]).toMatch(/^Election timeout \(µs\),throughput \(replies\/s\),/);
  expect(lines[1]).toMatch(/^2000,0,32.8,,41000,45000,,0,,8,/);
  expect(lines).toHaveLength(4);
});

test('decimal-comma CSV has the same cells, separated by semicolons', () => {
  const figures = measured(CHURNED, POINT);
  const german = sweepToCsv(figures, '1,5');
  expect(german).toMatch(/^\uFEFFElection timeout \(µs\);throughput \(replies\/s\);"throughput, model \(replies\/s\)";/);
  const rows = dsvFormat(';').parseRows(german.slice(1));
  const [head, ...points] = csvParseRows(sweepToCsv(figures));
  expect(rows).toEqual([head, ...points.map((row) => row.map((text) => text.replace('.', ',')))]);
  expect(rows[1]!.slice(0, 3)).toEqual(['5000', '1,5', '32,8']);
});
