import { expect, it } from 'vitest';
import { ok } from '../../../base/result.ts';
import { NO_FAULTS } from '../../../core/search/bounds.ts';
import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import type { Sweep } from '../../sweep/model/sweep.ts';
import { usualValues, VARIED } from '../../sweep/model/varied.ts';
import { clusterOf, standardComparison, TOPICS, type Comparison } from './comparison.ts';
import {
  comparisonFragment,
  explorationFragment,
  otherEngine,
  readComparison,
  readExploration,
  readSweep,
  sweepFragment,
} from './links.ts';

const params = (fragment: string): URLSearchParams => new URLSearchParams(fragment);

it('round-trips a comparison', () => {
  const own: Comparison = {
    topic: 'leader',
    seeds: 3,
    cluster: clusterOf({ regions: 'site-a,east-us', roundTrips: 'site-a:east-us:300.5ms' }),
  };
  for (const asked of [own, ...TOPICS.map(standardComparison)])
    expect(readComparison(params(comparisonFragment(asked)))).toEqual(ok(asked));
});

it('round-trips a sweep of any setting', () => {
  const base = { ...DEFAULT_CONFIG, protocol: 'raft', lossPpm: 15_000, switches: ['any-log'] } as const;
  for (const field of VARIED) {
    const sweep: Sweep = { base, field, values: usualValues(field, base), warmUpMicros: 0, spanMicros: 1_500_000 };
    expect(readSweep(params(sweepFragment(sweep)))).toEqual(ok(sweep));
  }
});

it('round-trips an exploration', () => {
  for (const asked of [
    { faults: NO_FAULTS, condition: '' },
    { faults: { ...NO_FAULTS, crashes: 2, timers: 1 }, condition: 'chosen 1 x=a&b+#' },
  ])
    expect(readExploration(params(explorationFragment(asked)))).toEqual(ok(asked));
});

it.each([
  [readComparison, 'compare=speed', 'expected one of leader'],
  [readComparison, 'compare=costs&seeds=1e9', 'expected 1 to 100'],
  [readComparison, 'compare=costs&with=regions=moon', 'west-us'],
  [readComparison, 'compare=costs&with=window=1', 'chooses itself'],
  [readSweep, 'measure=constructor&values=1', 'cannot be varied'],
  [readSweep, 'measure=window&values=1&warm-up=1s&span=9999s', 'span=9999s'],
  [readExploration, 'explore=crashes:99', 'counts up to 15'],
])('rejects a malformed link %#', (read, fragment, says) => {
  expect(read(params(fragment))).toEqual({ ok: false, error: expect.stringContaining(says) as string });
});

it('warns about a link from a different engine version', () => {
  expect(otherEngine(params(comparisonFragment(standardComparison('costs'))))).toBeNull();
  expect(otherEngine(params('engine=99'))).toContain('engine 99');
});
