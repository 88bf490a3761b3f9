// Verifies What if's verdict on each built-in scenario with several changes.
import '../../../src/protocols/register/all.ts';
import { describe, expect, it } from 'vitest';
import { makeRandomWhatIfRun, runFromScenario, runWhatIfSync, wordVerdict } from '../../../src/addons/experiments/what-if/model/testing.ts';
import type { VerdictClaim } from '../../../src/addons/experiments/what-if/model/verdict-claims.ts';
import type { WhatIfResult } from '../../../src/addons/experiments/what-if/model/what-if.ts';
import { makeRandomStream, pickRandom } from '../../../src/base/prng.ts';
import { propertySeeds } from '../../../src/base/seed-testing.ts';
import { eachByTier } from '../../../src/base/tier-testing.ts';
import { mapPair } from '../../../src/core/compare/comparison.ts';
import { BUILT_IN_SCENARIOS, findBuiltInScenario } from '../../../src/core/scenario/built-in-scenarios.ts';
import { applyConfigChange, printConfigChange, type ConfigChange } from '../../../src/core/scenario/config-change.ts';
import type { RunHeader } from '../../../src/core/sim/types.ts';
import { findRunHeaderError } from '../../../src/core/sim/validate-input.ts';
import { findRejection } from './ensure.ts';
import { CheckedSide, checkVerdict, checkVerdictClaim, type CheckedComparison } from './verdict-checks.ts';

/** Leaves out the changes that What if refuses for this header. */
function listChanges(header: RunHeader): readonly ConfigChange[] {
  const { protocol, syncMicros, lossPpm, nodes, window, switches } = header.config;
  const isRaft = protocol === 'raft';
  const changes: readonly ConfigChange[] = [
    { syncMicros: 2 * syncMicros + 12_000 },
    ...(header.disks === undefined ? [{ protocol: isRaft ? 'multi-paxos' : 'raft' } as const] : []),
    { lossPpm: lossPpm + 100_000 },
    { nodes: nodes === 3 ? 5 : 3 },
    { window: window === 1 ? 8 : 1 },
    { switches: switches.length > 0 ? [] : [isRaft ? 'any-log' : 'own-value'] },
  ];
  return changes.filter((change) => findRunHeaderError({ ...header, config: applyConfigChange(header.config, change) }) === null);
}

const recordComparison = ({ sides, until }: WhatIfResult, changedAt = 0): CheckedComparison => ({
  sides: mapPair(sides, ({ run }) => new CheckedSide(run)),
  changedAt,
  until,
});

function expectTrueVerdict(result: WhatIfResult, title: string, changedAt = 0): void {
  const sentences = wordVerdict(result);
  const rejection = findRejection(() => checkVerdict(result.verdict, recordComparison(result, changedAt)));
  expect.soft(rejection, `${title}: ${sentences.join(' ')}`).toBeNull();
  for (const sentence of sentences) expect(sentence, title).toMatch(/^[A-Z](?!.*(undefined|null|NaN|Infinity)).*\.$/);
}

describe('the verdict of What if', () => {
  const SAMPLE = ['busy', 'leader-dies', 'phantom-write'];
  // What if needs a log.
  const scenarios = BUILT_IN_SCENARIOS.filter(({ text }) => !text.includes('one-value=yes'));

  eachByTier(
    it,
    { slow: ({ id }) => SAMPLE.includes(id) },
    scenarios,
  )('is true for $id', ({ text }) => {
    const run = runFromScenario(text);
    for (const change of listChanges(run.header)) expectTrueVerdict(runWhatIfSync(run, change), printConfigChange(change));
  });

  eachByTier(
    it,
    { slow: 1 },
    propertySeeds(60),
  )('is true for a random run, also with other seeds: seed %i', (seed) => {
    const run = makeRandomWhatIfRun(seed);
    const change = pickRandom(makeRandomStream(seed, 'changes'), listChanges(run.header));
    expectTrueVerdict(runWhatIfSync(run, change, { repeatsWithOtherSeeds: true }), printConfigChange(change));
  });

  it('measures the latency of both runs from the change on', { tags: ['slow'] }, () => {
    const run = runFromScenario('cluster 3 clients=2\ntimeout n1\nrun 900ms\nset delay=2ms\nrun 600ms');
    const from = run.journal.at(-1)!.event + 1;
    const result = runWhatIfSync(run, { syncMicros: 20_000 }, { from });
    expect(result.verdict.map(({ kind }) => kind)).toContain('latency');
    expectTrueVerdict(result, 'a later change', run.journal.at(-1)!.at);
  });

  it('is rejected if the runs are swapped, or a rescue is invented', { tags: ['slow'] }, () => {
    const result = runWhatIfSync(runFromScenario(findBuiltInScenario('phantom-write')!.text), { switches: [] });
    const comparison = recordComparison(result);
    const isRejected = (claim: VerdictClaim): boolean => findRejection(() => checkVerdictClaim(claim, comparison)) !== null;
    const swapped = result.verdict.flatMap((claim) => ('sides' in claim ? ({ ...claim, sides: claim.sides.toReversed() } as never) : []));
    expect(swapped.length).toBeGreaterThan(3);
    expect(swapped.filter((claim) => !isRejected(claim))).toEqual([]);
    const [original, changed] = result.verdict.find((claim) => claim.kind === 'write')!.sides;
    const { at, actor: leader } = comparison.sides[0].elections.at(-1)!;
    expect(isRejected({ kind: 'write', sides: [{ ...original, rescue: { at, leader, reporters: [] } }, changed] })).toBe(true);
  });
});
