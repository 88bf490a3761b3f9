import '../../../../protocols/register/all.ts';
import { expect, it } from 'vitest';
import { assert } from '../../../../base/index.ts';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { BUILT_IN_SCENARIOS, findBuiltInScenario } from '../../../../core/scenario/built-in-scenarios.ts';
import { parseScenario } from '../../../../core/scenario/parse-scenario.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../../core/sim/config/config.ts';
import { explainUnmeasurable, toMeasurableConfig } from './measurable-config.ts';
import { measureSweepPoint } from './sweep.ts';

function configOf(id: string): WorldConfig {
  const scenario = parseScenario(findBuiltInScenario(id)!.text);
  assert(scenario.ok, 'the scenario is valid');
  return scenario.value.config;
}

it('replaces manual delivery, and the timers of a directed run', () => {
  const run = configOf('by-hand');
  expect(toMeasurableConfig(run)).toEqual({ ...DEFAULT_CONFIG, nodes: run.nodes, seed: run.seed });
  expect(toMeasurableConfig({ ...run, delayMicros: 200_000 }).electionTimeoutMicros).toBeGreaterThan(1_000_000);
  const ordinary = { ...DEFAULT_CONFIG, election: 'lazy', electionTimeoutMicros: 900_000 } as const;
  expect(toMeasurableConfig({ ...ordinary, byHand: true })).toEqual(ordinary);
});

it('refuses a link to a cluster that cannot answer', () => {
  const refusalOf = (change: Partial<WorldConfig>): string | null => explainUnmeasurable({ ...DEFAULT_CONFIG, ...change }, 'window');
  expect([{ byHand: true }, { clients: 0 }, { oneValue: true }, {}].map(refusalOf)).toEqual([
    expect.stringContaining('manual delivery'),
    expect.stringContaining('Without clients'),
    expect.stringContaining('one value'),
    null,
  ]);
  expect(explainUnmeasurable({ ...DEFAULT_CONFIG, clients: 0 }, 'clients')).toBeNull();
});

const OTHER_IDS = BUILT_IN_SCENARIOS.map(({ id }) => id).filter((id) => id !== 'by-hand' && !configOf(id).oneValue);

eachByTier(it, { quick: 1, slow: 1 }, ['by-hand', ...OTHER_IDS])('a measurement with the settings of %s gets replies', (id) => {
  // A rule switch can really stop the replies, and the dialog names it.
  const base = toMeasurableConfig({ ...configOf(id), switches: [] });
  const sweep = { base, field: 'syncMicros', values: [1_000], warmUpMicros: 2_000_000, spanMicros: 4_000_000 } as const;
  expect(drainGenerator(measureSweepPoint(sweep, 1_000)).answered).toBeGreaterThan(0);
});
