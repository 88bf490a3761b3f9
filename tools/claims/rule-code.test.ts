import { beforeAll, describe, expect, it } from 'vitest';
import { seedRangesByTier } from '../../src/base/tier-testing.ts';
import { REFERENCE_SOURCE } from '../../src/core/rule-code/reference.ts';
import { RULE_CASES } from '../../src/core/rule-code/testdata/cases.ts';
import { NAIVE_SOURCE } from '../../src/features/rule-editor/model/ladder/levels.ts';
import { loadRuleSandbox } from '../../src/runtime/sandbox/load-sandbox.ts';
import { checkRun, type RunResult } from './check-run.ts';
import { makeRandomOneValueRun } from './one-value-runs.ts';
import { makeRandomCodeRun } from './random-runs.ts';

beforeAll(loadRuleSandbox);

const faultsOf = ({ rejected }: RunResult): string[] =>
  rejected.map(({ claim, reason, explanation }) => `${claim.kind} after ${explanation.event} events: ${reason}. ${explanation.text}`);

const SOURCES = Object.entries({ ...RULE_CASES, reference: REFERENCE_SOURCE, naive: NAIVE_SOURCE });

describe.each(SOURCES.map(([name, code], i) => ({ name, code, firstSeed: 100 * i })))('the claims about $name', ({ code, firstSeed }) => {
  for (const { seeds, label, tags } of seedRangesByTier({ quick: 1, soak: 10 }))
    it(`are true in the random runs of ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const rules = { api: 1, source: seed % 2 === 0 ? code : `${REFERENCE_SOURCE}\n${code}` } as const;
        for (const makeRun of [makeRandomCodeRun, makeRandomOneValueRun])
          expect(faultsOf(checkRun(makeRun(firstSeed + seed, rules))), `${makeRun.name}, seed ${seed}`).toEqual([]);
      }
    });
});
