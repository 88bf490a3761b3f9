// @module-tag slow
import '../../../src/protocols/register/all.ts';
import { expect, it } from 'vitest';
import { eachByTier, seedRangesByTier } from '../../../src/base/tier-testing.ts';
import { LIMITS, runExperiment } from './experiment.ts';
import { drawLoadedCluster } from './random-load.ts';
import { drawTrial, makeUndisturbedTrial, type Trial } from './random-trial.ts';
import { areLimitsWrong, describeScore, listFalseSteps, scoreTrial } from './score.ts';

function judge(trial: Trial) {
  const experiment = runExperiment(trial);
  const score = scoreTrial(trial, experiment);
  return { ...experiment, ...score, trial, kind: trial.kind, text: describeScore(experiment, score) };
}

eachByTier(it, { slow: 3 }, [
  ['disks', 6],
  ['window', 1],
  ['elections', 16],
  ['cpu', 8],
  ['card', 9],
  ['clients', 11],
] as const)('the steps name %s where relieving it gives the largest gain', (limit, seed) => {
  const result = judge(makeUndisturbedTrial(drawLoadedCluster(seed)));
  expect([result.clearLimit, result.verdict], result.text).toEqual([limit, 'right']);
  expect(LIMITS.filter((named) => !areLimitsWrong(result.trial, result, [named]))).toEqual([limit]);
});

// More clients give the largest gain, although a resource is saturated or the run begins with repeated elections.
eachByTier(
  it,
  { slow: 2 },
  [3166, 3172, 3192, 3212, 3235],
)('the steps name no other limit than the clients with seed %i', (seed) => {
  const result = judge(makeUndisturbedTrial(drawLoadedCluster(seed)));
  expect(result.clearLimit).toBe('clients');
  expect(result.verdict, result.text).not.toBe('wrong');
});

eachByTier(it, { slow: 3 }, [
  ['loss', 160],
  ['crash', 4],
  ['delay', 577],
  ['partition', 25],
  ['links', 378],
  ['blocking-checkpoints', 283],
] as const)('the steps name %s where repairing it gives the largest gain', (limit, seed) => {
  const result = judge(drawTrial(seed));
  expect([result.clearLimit, result.verdict], result.text).toEqual([limit, 'right']);
});

// In each run, another limit seems plausible, but relieving it gains little.
eachByTier(
  it,
  { slow: 1 },
  [526, 5070, 6056, 7068, 7077, 7248, 7294],
)('no step under loss or blocking checkpoints names a wrong limit with seed %i', (seed) => {
  const result = judge(drawTrial(seed));
  expect(result.verdict, result.text).not.toBe('wrong');
});

it(
  'a network card that resends fill at twice its rate is a real limit, and the other resources of that run are not',
  { tags: ['soak'] },
  () => {
    const trial = drawTrial(5142);
    const result = judge(trial);
    expect(result.gains.card).toBeLessThan(1);
    expect([result.clearLimit, result.reports.at(-1)!.limits, result.verdict]).toEqual([null, ['card'], 'unclear']);
    expect(LIMITS.filter((limit) => !areLimitsWrong(trial, result, [limit]))).toEqual(['card']);
  },
);

it('a stall that is about to end has a reason', { tags: ['soak'] }, () => {
  const trial = drawTrial(5295);
  const result = judge(trial);
  expect(result.reports[0]!.outage).toBe('retry');
  expect(listFalseSteps(trial, result, result)).toEqual([]);
});

for (const { seeds, label, tags } of seedRangesByTier({ soak: 60 }))
  it(`no step is false, no named limit fails its experiment, and most clear limits are named, with ${label}`, { tags }, () => {
    const results = seeds.map((seed) => judge(drawTrial(seed)));
    expect(results.filter(({ verdict }) => verdict === 'wrong').map(({ text }) => text)).toEqual([]);
    expect(results.flatMap((result, i) => listFalseSteps(drawTrial(seeds[i]!), result, result))).toEqual([]);
    // These seeds have 27 clear limits under a fault, of which 18 are named. The target of 75% needs the larger samples of `npm run limits`.
    for (const [isDisturbed, share] of [
      [false, 0.9],
      [true, 0.65],
    ] as const) {
      const clear = results.filter(({ kind, clearLimit }) => clearLimit !== null && (kind !== 'none') === isDisturbed);
      expect(clear.filter(({ verdict }) => verdict === 'right').length).toBeGreaterThanOrEqual(share * clear.length);
    }
  });
