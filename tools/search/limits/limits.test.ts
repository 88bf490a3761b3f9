// @module-tag slow
import '../../../src/protocols/register/all.ts';
import { expect, it } from 'vitest';
import { eachByTier, seedRangesByTier } from '../../../src/base/tier-testing.ts';
import { describeExperiment, runLimitExperiment } from './experiment.ts';
import { drawLoadedCluster } from './random-load.ts';

eachByTier(it, { slow: 'all' }, [
  ['disks', 6],
  ['window', 1],
  ['cpu', 8],
  ['card', 9],
  ['elections', 16],
  ['clients', 11],
] as const)('the steps name %s where relieving it gives the largest gain', (cause, seed) => {
  const result = runLimitExperiment(drawLoadedCluster(seed));
  expect(result, describeExperiment(result)).toMatchObject({ clearLimit: cause, verdict: 'right' });
});

// More clients give the largest gain, although a resource is saturated or the run begins with repeated elections.
eachByTier(
  it,
  { slow: 'all' },
  [3166, 3172, 3192, 3212, 3235],
)('the steps name no other limit than the clients with seed %i', (seed) => {
  const result = runLimitExperiment(drawLoadedCluster(seed));
  expect(result.clearLimit).toBe('clients');
  expect(result.verdict, describeExperiment(result)).not.toBe('wrong');
});

for (const { seeds, label, tags } of seedRangesByTier({ soak: 60 }))
  it(`no named limit fails its experiment, and 90% are named, with ${label}`, { tags }, () => {
    const clear = seeds.map((seed) => runLimitExperiment(drawLoadedCluster(seed))).filter(({ verdict }) => verdict !== 'unclear');
    expect(clear.filter(({ verdict }) => verdict === 'wrong').map(describeExperiment)).toEqual([]);
    expect(clear.filter(({ verdict }) => verdict === 'right').length).toBeGreaterThanOrEqual(0.9 * clear.length);
  });
