import { expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { DEFAULT_CONFIG } from '../../../../core/sim/config/config.ts';
import { ruleSwitchesOf } from '../../../../core/sim/config/switches.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { MODEL_CHECKER_FAULTS, type ExplorationBounds } from '../../model/search/bounds.ts';
import { ACTIONS_FOR_VIOLATION, suggestBounds, toSmallCluster } from './suggested-bounds.ts';
import { exploreScenario, momentOf } from './testing.ts';
import { listBoundsToRaise } from './verdict.ts';

const MODES = { 'protocol=multi-paxos': {}, 'protocol=raft': { protocol: 'raft' }, 'one-value=yes': { oneValue: true } } as const;

const NEW_CLUSTERS = Object.entries(MODES).flatMap(([option, mode]) =>
  ruleSwitchesOf({ ...DEFAULT_CONFIG, ...mode })
    .filter((name) => name in ACTIONS_FOR_VIOLATION)
    .map((name) => `cluster 3 clients=0 ${option} break=${name}`),
);
const WITH_LEADER = NEW_CLUSTERS.filter((text) => !text.includes('one-value')).map(
  (text) => `${text}; timeout n1; run until leader n1; run 100ms`,
);

eachByTier(it, { quick: 2, slow: 2 }, [...NEW_CLUSTERS, ...WITH_LEADER])('the suggested bounds reach a violation: %s', (lines) => {
  const scenario = lines.replaceAll('; ', '\n');
  expect(exploreScenario(scenario, suggestBounds(momentOf(scenario).world.config)!.faults).end).toBe('violation');
});

eachByTier(it, { slow: 1 }, [
  ['protocol=raft break=vote-twice', ['candidacies']],
  ['protocol=raft break=any-log', ['candidacies']],
  ['break=ignore-promise', ['candidacies', 'commands']],
  ['break=own-value', ['candidacies', 'commands']],
] as const)('with %s, the offers after a search with one election lead to the violation', (options, raises) => {
  const scenario = `cluster 3 clients=0 ${options}`;
  let bounds: Partial<ExplorationBounds> = { candidacies: 1 };
  for (const bound of raises) {
    const result = exploreScenario(scenario, bounds);
    const offer = listBoundsToRaise({ ...result, chosenBounds: MODEL_CHECKER_FAULTS }, termsOf()).find(({ name }) => name === bound)!;
    expect(result.end).toBe('every');
    bounds = { ...bounds, [bound]: offer.raised };
  }
  expect(exploreScenario(scenario, bounds).end).toBe('violation');
});

it('suggests nothing for a run with every rule on', () => {
  expect(suggestBounds(DEFAULT_CONFIG)).toBeNull();
});

it('offers a small cluster with the same rules, unless the quorums depend on the size', () => {
  const run = { ...DEFAULT_CONFIG, switches: ['own-value'] } as const;
  expect(toSmallCluster(run)).toEqual({ ...run, nodes: 3, clients: 0 });
  expect([{ nodes: 3 }, { quorum2: 2 }, { witnesses: 1 }].map((change) => toSmallCluster({ ...run, ...change }))).toEqual([
    null,
    null,
    null,
  ]);
});
