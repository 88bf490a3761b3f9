import { expect, it } from 'vitest';
import { parseFragment } from '../../../../base/url-fragment.ts';
import { ok } from '../../../../base/result.ts';
import { ZERO_FAULT_COUNTS } from '../../../verification/model/search/bounds.ts';
import { DEFAULT_CONFIG, defaultConfigOf, toStoredConfig } from '../../../../core/sim/config/config.ts';
import type { ParameterSweep } from '../../sweep/model/sweep.ts';
import { defaultSweepValues, SWEEPABLE_FIELDS, parseSweepUrlHash, formatSweepUrlHash } from '../../sweep/model/sweep-options.ts';
import {
  toComparisonCluster,
  defaultProtocolComparison,
  COMPARISON_TOPIC_IDS,
  comparisonFragment,
  parseComparisonFragment,
  type ProtocolComparison,
} from './comparison.ts';
import { engineMismatchWarning } from '../../sweep/model/measurement-link.ts';
import { explorationFragment, parseExplorationFragment } from '../../../verification/explore/model/exploration-link.ts';
import { ENGINE_VERSION } from '../../../../core/sim/engines.ts';

it('round-trips a comparison', () => {
  const custom: ProtocolComparison = {
    topic: 'leader',
    seeds: 3,
    cluster: toComparisonCluster({ regions: 'site-a,east-us', roundTrips: 'site-a:east-us:300.5ms' }),
  };
  for (const request of [custom, ...COMPARISON_TOPIC_IDS.map((topic) => defaultProtocolComparison(topic))])
    expect(parseComparisonFragment(parseFragment(comparisonFragment(request)))).toEqual(ok(request));
});

it('round-trips a sweep of any setting', () => {
  const base = { ...DEFAULT_CONFIG, protocol: 'raft', lossPpm: 15_000, switches: ['any-log'] } as const;
  for (const field of SWEEPABLE_FIELDS) {
    const sweep: ParameterSweep = { base, field, values: defaultSweepValues(field, base), warmUpMicros: 0, spanMicros: 1_500_000 };
    expect(parseSweepUrlHash(parseFragment(formatSweepUrlHash(sweep)))).toEqual(ok(sweep));
  }
});

it('round-trips an exploration', () => {
  for (const request of [
    { faults: ZERO_FAULT_COUNTS, condition: '' },
    { faults: { ...ZERO_FAULT_COUNTS, crashes: 2, timers: 1, reads: 1, changes: 2 }, condition: 'chosen 1 x=a&b+#' },
  ])
    expect(parseExplorationFragment(parseFragment(explorationFragment('abc', 12, request)))).toEqual(ok(request));
});

it.each([
  [parseComparisonFragment, 'compare=speed', 'expected one of leader'],
  [parseComparisonFragment, 'compare=costs&seeds=1e9', 'expected 1 to 100'],
  [parseComparisonFragment, 'compare=costs&with=regions=moon', 'west-us'],
  [parseComparisonFragment, 'compare=costs&with=window=1', 'chooses itself'],
  [parseSweepUrlHash, 'measure=constructor&values=1', 'cannot be varied'],
  [parseSweepUrlHash, 'measure=window&values=1&warm-up=1s&span=9999s', 'span=9999s'],
  [parseExplorationFragment, 'explore=crashes:99', 'counts up to 15'],
])('rejects a malformed link %#', (read, fragment, expectedError) => {
  expect(read(parseFragment(fragment))).toEqual({ ok: false, error: expect.stringContaining(expectedError) as string });
});

it('formats links', () => {
  const engine = `&engine=${ENGINE_VERSION}`;
  const cluster = toComparisonCluster({ nodes: 3 });
  expect(comparisonFragment({ topic: 'costs', seeds: 20, cluster })).toBe(`compare=costs&seeds=20&with=nodes=3${engine}`);
  const sweep: ParameterSweep = { base: DEFAULT_CONFIG, field: 'window', values: [1, 4], warmUpMicros: 1_000_000, spanMicros: 1_000_000 };
  expect(formatSweepUrlHash(sweep)).toBe(`measure=window&values=1,4&warm-up=1s&span=1s${engine}`);
  expect(explorationFragment('abc', 12, { faults: ZERO_FAULT_COUNTS, condition: '' })).toBe(`trace=abc&event=12&explore=none${engine}`);
});

it.each([4, 5, 6, 99])('keeps the settings of a link of engine %i, and measures on the current engine with a warning', (engine) => {
  const link = (start: string, version: number) => parseFragment(`${start}&engine=${version}`);
  const sweep = 'measure=window&values=1,4&warm-up=1s&span=1s&with=nodes=3+pre-vote=no+break=own-value';
  const base = { ...DEFAULT_CONFIG, nodes: 3, preVote: false, switches: ['own-value'] };
  expect(parseSweepUrlHash(link(sweep, engine))).toMatchObject(ok({ base }));
  for (const comparison of ['compare=leader', 'compare=costs&with=nodes=3+delay=7ms', 'compare=outages'])
    expect(parseComparisonFragment(link(comparison, engine))).toEqual(parseComparisonFragment(link(comparison, ENGINE_VERSION)));
  expect([engine, ENGINE_VERSION].map((version) => engineMismatchWarning(link(sweep, version)))).toEqual([
    `The link was made with engine ${engine}, but Synod measures only on engine ${ENGINE_VERSION}.`,
    null,
  ]);
});

it('opens a link with a switch whose rule the current engine lacks', () => {
  const link = parseFragment('measure=window&values=1&warm-up=1s&span=1s&with=break=adopt-stale-stop,own-value&engine=5');
  expect(parseSweepUrlHash(link)).toMatchObject(ok({ base: { engine: ENGINE_VERSION, switches: ['own-value'] } }));
});

// A link omits the settings that have their defaults. If a default changes, earlier links must still get the earlier value.
it.each([4, 5, 6, 7])('has the same defaults as the links of engine %i', (engine) => {
  expect(toStoredConfig(defaultConfigOf(engine))).toEqual(toStoredConfig(DEFAULT_CONFIG));
});
