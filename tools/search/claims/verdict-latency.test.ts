// A slower or faster disk and a longer delay must show in the first sentence of What if's verdict.
import '../../../src/protocols/register/all.ts';
import { expect, it } from 'vitest';
import {
  makeInterruptedStory,
  runFromScenario,
  runFromStory,
  runWhatIfSync,
  wordVerdict,
} from '../../../src/addons/experiments/what-if/model/testing.ts';
import type { WhatIfResult } from '../../../src/addons/experiments/what-if/model/what-if.ts';
import { eachByTier } from '../../../src/base/tier-testing.ts';
import { mapPair } from '../../../src/core/compare/comparison.ts';
import { findBuiltInScenario } from '../../../src/core/scenario/built-in-scenarios.ts';
import { printConfigChange, type ConfigChange } from '../../../src/core/scenario/config-change.ts';
import type { ScriptName } from '../../../src/core/sim/script-mark.ts';
import type { FlattenedRun } from '../../../src/core/trace/exports/replay-events.ts';
import { findRejection } from './ensure.ts';
import { CheckedSide, checkVerdict, type CheckedComparison } from './verdict-checks.ts';

const CHAPTERS: readonly ScriptName[] = ['election', 'three-writes', 'failover', 'gap', 'checkpoint'];
const SCENARIO_IDS = [
  'calm',
  'phase-1-once',
  'failover',
  'gap-no-op',
  'basic-writes',
  'lost-accept',
  'split-brain',
  'catch-up',
  'log-replay',
  'transfer',
  'retried-request',
  'witness',
  'minority',
  'own-checkpoints',
  'thrifty-leader',
];

const RUNS: readonly { readonly name: string; readonly make: () => FlattenedRun }[] = [
  { name: 'the interrupted story', make: makeInterruptedStory },
  ...['five-chapters', 'raft-five-chapters'].flatMap((id) =>
    [2, 3, 5].map((count) => ({ name: `${count} chapters of ${id}`, make: () => runFromStory(id, CHAPTERS.slice(0, count)) })),
  ),
  ...SCENARIO_IDS.map((id) => ({ name: id, make: () => runFromScenario(findBuiltInScenario(id)!.text) })),
];

const recordComparison = ({ sides, until }: WhatIfResult): CheckedComparison => ({
  sides: mapPair(sides, ({ run }) => new CheckedSide(run)),
  changedAt: 0,
  until,
});

function expectLatencyFirst(run: FlattenedRun, change: ConfigChange, effect: 'slower' | 'faster'): WhatIfResult {
  const result = runWhatIfSync(run, change, { repeatsWithOtherSeeds: true });
  const title = `${printConfigChange(change)}: ${wordVerdict(result).join(' ')}`;
  expect
    .soft(
      findRejection(() => checkVerdict(result.verdict, recordComparison(result))),
      title,
    )
    .toBeNull();
  const first = result.verdict[0]!;
  const isLatency = first.kind === 'latency' || first.kind === 'command';
  expect.soft(isLatency && (first.sides[1] > first.sides[0] ? 'slower' : 'faster'), title).toBe(effect);
  return result;
}

eachByTier(
  it,
  { slow: 2 },
  RUNS,
)('leads with latency for $name', ({ make }) => {
  const run = make();
  const { syncMicros, delayMicros } = run.header.config;
  const slower = expectLatencyFirst(run, { syncMicros: syncMicros + 54_000 }, 'slower');
  expectLatencyFirst(slower.sides[1].run, { syncMicros }, 'faster');
  expectLatencyFirst(run, { delayMicros: 2 * delayMicros }, 'slower');
});

it.each([
  ['leader-dies', 'write'],
  ['members-pause', 'silence'],
])('puts latency second in %s, where a slow disk has a more serious effect', { tags: ['slow'] }, (id, kind) => {
  const { verdict } = runWhatIfSync(runFromScenario(findBuiltInScenario(id)!.text), { syncMicros: 55_000 });
  expect(verdict.slice(0, 2)).toMatchObject([{ kind }, { kind: 'latency' }]);
});

it('states the latency even if the change has little effect on it', () => {
  const result = runWhatIfSync(runFromStory('five-chapters', CHAPTERS.slice(0, 2)), { syncMicros: 500 });
  expect(wordVerdict(result)[0]).toMatch(/^In these runs, the change makes little difference to the clients\. Your write \w=\d takes/);
});

it('compares a few commands one by one, although one seed has a retry', { tags: ['slow'] }, () => {
  const result = runWhatIfSync(makeInterruptedStory(), { syncMicros: 55_000 }, { repeatsWithOtherSeeds: true });
  expect(wordVerdict(result).slice(0, 3)).toEqual([
    'Your write y=2 takes 95 ms with the change, and 37 ms without it.',
    'Your write z=3 takes 97.7 ms with the change, and 34.2 ms without it.',
    'Your write x=1 takes 90.9 ms with the change, and 36.4 ms without it. The difference has this direction with 9 of 10 seeds, and may be due to chance.',
  ]);
  const withoutLatency = result.verdict.filter(({ kind }) => kind !== 'command');
  const denial = { kind: 'similar', sides: [4, 4], latency: null } as const;
  expect(findRejection(() => checkVerdict([denial, ...withoutLatency], recordComparison(result)))).toMatch(/latency is omitted/);
});
