import { describe, expect, it } from 'vitest';
import { eachByTier, seedRangesByTier } from '../../../../base/tier-testing.ts';
import { ONE_VALUE_SWITCHES } from '../../../../protocols/paxos/algorithm/switches.ts';
import { replayJournal } from '../../../../core/history/replay-journal.ts';
import { describeEvent } from '../../../../core/narration/describe.ts';
import { violatingRunToScenario } from '../../../../core/scenario/write-scenario.ts';
import { makeAnyWorld } from '../../../../core/sim/index.ts';
import { checkRun } from '../../../../cli/check/events/testing.ts';
import { runOneValueSeed } from './one-value-search.ts';
import { DEFAULT_FUZZ_OPTIONS } from './run-seed.ts';
import { searchSeed } from './search-seed.ts';
import { shrinkIncrementally } from './shrink.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { propertySeeds } from '../../../../base/seed-testing.ts';

const OPTIONS = { ...DEFAULT_FUZZ_OPTIONS, oneValue: true };
const WORDS_OF_A_LOG = /lead|elect|candida|follower|heartbeat|client|slot|no-op|entr(y|ies)/i;

describe('the random search of Paxos for one value', () => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 3, soak: 15 }))
    it(`finds no violation, illegal action or stall with every rule on (V3, V4), ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const { worst, chosen } = searchSeed(seed, OPTIONS);
        expect(worst && [seed, worst.why, worst.illegalAction]).toBeNull();
        expect(chosen).toBeGreaterThan(10);
      }
    });

  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    ONE_VALUE_SWITCHES,
  )('finds a violation with %s, and writes it as a scenario', (name) => {
    let worst = null;
    for (const seed of propertySeeds(300)) worst ??= searchSeed(seed, { ...OPTIONS, switches: [name] }).worst;
    const small = drainGenerator(shrinkIncrementally({ ...worst!, violation: worst!.violation! }, 60));
    expect([small.violation.says, ...small.violation.facts, worst!.illegalAction?.says].join(' ')).not.toMatch(WORDS_OF_A_LOG);
    expect(violatingRunToScenario(small)).toMatchObject({ ok: true, value: expect.stringContaining('one-value=yes') as unknown });
  });

  it('removes the nodes that a violation does not need', { tags: ['slow'] }, () => {
    const worst = searchSeed(1, { ...OPTIONS, switches: ['promise-before-sync'] }).worst!;
    const small = drainGenerator(shrinkIncrementally({ ...worst, violation: worst.violation! }));
    expect(worst.header.config).toMatchObject({ nodes: 5, proposers: 3, learners: 1 });
    expect(small.header.config).toMatchObject({ nodes: 1, proposers: 2, learners: 0 });
    expect(violatingRunToScenario(small).ok).toBe(true);
  });

  for (const { seeds, label, tags } of seedRangesByTier({ slow: 8, soak: 40 }))
    it(`has legal event lines, and describes its events without the words of a log, ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const { header, journal, events } = runOneValueSeed(seed, OPTIONS);
        const world = makeAnyWorld(header);
        for (const record of replayJournal(world, journal, events)) expect(describeEvent(record, world).text).not.toMatch(WORDS_OF_A_LOG);
        expect(checkRun({ header, journal, events }).problems).toEqual([]);
      }
    });
});
