import { expect, it } from 'vitest';
import { withNotation } from '../../../src/base/index.ts';
import { seedRangesByTier } from '../../../src/base/tier-testing.ts';
import { checkPlantedErrors, checkRun, scenarioToRun } from './check-run.ts';
import { makeRandomOneValueRun } from './one-value-runs.ts';

const LOG_WORDS = /\b(leader|lead|elect(ion|ed)|candidate|follower|heartbeat|client|slot|log|no-op|entry|you|your|undefined)s?\b/i;
/** A switch keeps its name in both vocabularies. */
const BALLOT_WORDS = /(?<![-“])\b(ballots?|vote[sd]?)\b/i;

for (const { seeds, label, tags } of seedRangesByTier({ quick: 6, soak: 100 }))
  it(`the claims about one value are true, and use only the words of the mode, in the random runs of ${label}`, { tags }, () => {
    for (const seed of seeds) {
      const usesProposals = seed % 2 === 0;
      const { explanations, rejected } = withNotation(usesProposals ? { words: 'proposal' } : {}, () =>
        checkRun(makeRandomOneValueRun(seed)),
      );
      const misworded = explanations
        .map(({ text }) => text.replace(/^\(Why .*? events\) /, ''))
        .filter((text) => LOG_WORDS.test(text) || (usesProposals && BALLOT_WORDS.test(text)));
      expect([...rejected.map(({ reason }) => reason), ...misworded], `seed ${seed}`).toEqual([]);
    }
  });

it('rejects every planted error in the actions of two proposers', () => {
  const script = [
    'cluster 3 exact one-value=yes proposers=2',
    'crash n3',
    'propose n4 tea',
    'run until sent Promise',
    'propose n5 milk',
    'run 2s',
    'propose n4 tea',
  ];
  const planted = checkPlantedErrors(checkRun(scenarioToRun(script.join('\n'))));
  const kinds = [
    'attempt',
    'broadcast',
    'promises-made',
    'requests-rejected',
    'value-selected',
    'votes-cast',
    'reply-sync',
    'value-chosen',
    'decision-learned',
    'attempt-ended',
    'messages-lost',
  ];
  for (const kind of kinds)
    expect(new Set(planted.filter(({ claim }) => claim.kind === kind).map((p) => p.isRejected)), kind).toEqual(new Set([true]));
});

it('confirms the explanation of why the highest reported ballot wins', () => {
  const script = [
    'cluster 3 exact one-value=yes proposers=2',
    ...['propose n4 tea to n1 n2', 'send Accept n4 to n1', 'propose n5 milk to n2 n3', 'send Accept n5 to n2', 'propose n4 tea'],
  ];
  const { explanations, rejected } = checkRun(scenarioToRun(script.join('\nrun 50ms\n')));
  expect(rejected).toEqual([]);
  expect(explanations.map(({ text }) => text).join(' ')).toContain('The highest ballot wins, because its proposer');
});
