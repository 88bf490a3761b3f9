// A violating run from the search, once shrunk and written as a scenario, must reproduce the same violation.
import { describe, expect, it } from 'vitest';
import type { PaxosRuleSwitch } from '../../protocols/paxos/algorithm/switches.ts';
import { failingRunOf, PAXOS_SAFETY_SWITCHES, PAXOS_VIOLATION_SEEDS } from '../../addons/verification/model/search/known-seeds-testing.ts';
import type { FailingRun } from '../../addons/verification/model/search/shrink.ts';
import { shrinkFailingRun } from '../../../tools/search/fuzz-runs.ts';
import { loadAndSetUpScenario } from './open-scenario.ts';
import { violatingRunToScenario } from './write-scenario.ts';

const SHRINK_ATTEMPTS = 120;

function violatingRun(name: PaxosRuleSwitch, seed: number): FailingRun {
  const { header, journal, violation } = failingRunOf(seed, { switches: [name] });
  expect(violation).not.toBeNull();
  return { header, journal, violation: violation! };
}

const SWITCHES_IN_CI: readonly PaxosRuleSwitch[] = [
  'vote-before-sync',
  'own-value',
  'checkpoint-past-chosen',
  'forget-lease-holders',
  'two-memberships',
  'retry-fsync',
];

describe('writing a violating run as a scenario', () => {
  for (const name of PAXOS_SAFETY_SWITCHES)
    for (const [i, seed] of PAXOS_VIOLATION_SEEDS[name].any.entries())
      it(
        `${name}, seed ${seed}: the scenario reproduces the violation`,
        { tags: [i === 0 && SWITCHES_IN_CI.includes(name) ? 'slow' : 'soak'] },
        () => {
          const shrunk = shrinkFailingRun(violatingRun(name, seed), SHRINK_ATTEMPTS);
          const written = violatingRunToScenario(shrunk);
          if (!written.ok) throw new Error(written.error);
          expect(written.value).toMatch(/^engine \d+$/m);
          const opened = loadAndSetUpScenario(written.value);
          if (!opened.ok) throw new Error(opened.error);
          const { invariant, slot, nodes } = opened.value.violation!;
          expect({ invariant, slot, nodes }).toEqual({
            invariant: shrunk.violation.invariant,
            slot: shrunk.violation.slot,
            nodes: shrunk.violation.nodes,
          });
          expect(opened.value.description).toBe(shrunk.violation.says);
          expect(written.value).toContain(`break=${name}`);
        },
      );

  it('fails with an error message if the run started from the disks of an earlier run', () => {
    const found = violatingRun('own-value', PAXOS_VIOLATION_SEEDS['own-value'].any[0]);
    const written = violatingRunToScenario({ ...found, header: { ...found.header, disks: [[], [], []] } });
    expect(written).toMatchObject({ ok: false, error: expect.stringMatching(/disks of an earlier run.*empty disks/) });
  });
});
