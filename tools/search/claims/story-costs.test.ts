// Plays the story's chapters about the cost of a write with other clusters and settings, and gives their captions to the checker.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { assert, makeRandomStream, pickRandom, randomBelow } from '../../../src/base/index.ts';
import { seedRangesByTier } from '../../../src/base/tier-testing.ts';
import { Moment } from '../../../src/core/history/moment.ts';
import { planContinuation, planScript } from '../../../src/core/scripts/plan-script.ts';
import { PROTOCOL_NAMES } from '../../../src/core/sim/protocol/protocol-registry.ts';
import { scriptEndOf, type ScriptName } from '../../../src/core/sim/script-mark.ts';
import type { InputJournalEntry, RunHeader } from '../../../src/core/sim/types.ts';
import type { Step } from '../../../src/core/view/board/step.ts';
import { findFault } from './check-claims.ts';
import { listFalseCaptions, listShownSteps, scenarioToRun } from './check-run.ts';
import { plantErrors } from './plant-errors.ts';
import { RunRecord } from './run-record.ts';

interface ToldStory {
  readonly record: RunRecord;
  readonly steps: readonly Step[];
}

function tellStory(cluster: string, scripts: readonly ScriptName[] = ['election', 'three-writes', 'failover']): ToldStory {
  const header: RunHeader = { ...scenarioToRun(`cluster ${cluster} clients=0`).header, storyId: 'story' };
  const journal: InputJournalEntry[] = [];
  const moment = Moment.first(header);
  for (const script of scripts) {
    const plan = planScript(script, { world: moment.world, journal, at: moment.at }, true);
    assert(plan.ok, 'the chapter is possible', { cluster, script, plan });
    journal.push(...plan.value);
    while (moment.event < scriptEndOf(plan.value[0]!.script!)) moment.step(journal);
  }
  const record = new RunRecord(header, journal, moment.event);
  return { record, steps: listShownSteps(record) };
}

const findCostStep = ({ steps }: ToldStory): Step | undefined =>
  steps.find(({ claims }) => claims.some(({ kind }) => kind === 'failover-cost'));

describe('the cost of a failover', () => {
  it.each([
    ['one timeout', '3 seed=5 pre-vote=no client-timeout=600ms', /until your own timeout ended/],
    ['a timeout before the election', '3 seed=98 pre-vote=no client-timeout=60ms sync=60ms', /timeout had ended by then/],
    ['a pause after a Redirect', '4 protocol=raft seed=70 pre-vote=no client-timeout=250ms sync=20ms', /pause between retries/],
    ['several timeouts after the election', '3 seed=68 pre-vote=no client-timeout=100ms sync=100us', /2 timeouts of your own/],
  ])('is divided correctly with %s', (_name, cluster, words) => {
    const story = tellStory(cluster);
    expect(listFalseCaptions(story.record)).toEqual([]);
    const { headline, sentences } = findCostStep(story)!;
    expect(sentences[0]).toMatch(words);
    const parts = sentences[0]!.match(/\d+(?= ms)/g)!.map(Number);
    expect(headline).toContain(`took ${parts.reduce((sum, part) => sum + part)} ms`);
  });

  it('is rejected with a wrong figure, node or event', () => {
    const story = tellStory('3 seed=5 pre-vote=no client-timeout=600ms');
    const { event, claims } = findCostStep(story)!;
    const cost = claims.find((claim) => claim.kind === 'failover-cost')!;
    const shifted = { ...cost, timerMicros: cost.timerMicros + 1, restMicros: cost.restMicros - 1 };
    const wrong = [shifted, ...plantErrors(cost).map(({ claim }) => claim)];
    expect(wrong.length).toBeGreaterThan(5);
    expect(wrong.filter((claim) => findFault(story.record, event, claim, claims) === null)).toEqual([]);
  });
});

it('the shorter chapters of a stored run keep their captions, and continue after an input', () => {
  const { record, steps } = tellStory('3 seed=5 pre-vote=no client-timeout=600ms', ['election', 'send', 'crash-leader']);
  const { journal } = record;
  expect(steps.filter(({ kind }) => kind === 'summary').slice(1)).toMatchObject([
    { episode: 'A write', headline: 'Every write waits for the disks of a majority.' },
    { episode: 'The leader crashes', headline: 'n2 has taken over, and nothing chosen is lost.' },
  ]);
  for (const { event, at, script } of journal.slice(1)) {
    const origin = { world: record.stateAfter(event + 1), journal, at };
    const plan = planContinuation(origin, [{ kind: 'set', field: 'syncMicros', value: 2_000 }]);
    expect(plan).toMatchObject([{ script: { name: script!.name, isChapter: true } }]);
  }
});

describe.each(PROTOCOL_NAMES)('with %s', (protocol) => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 2, soak: 40 }))
    it(`both chapters make their point with the settings of ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const stream = makeRandomStream(seed, 'story settings');
        const cluster = [
          `${3 + randomBelow(stream, 7)} protocol=${protocol} seed=${seed}`,
          `pre-vote=${pickRandom(stream, ['yes', 'no'])}`,
          `client-timeout=${pickRandom(stream, [60, 100, 250, 350, 600, 2000])}ms`,
          `sync=${pickRandom(stream, ['100us', '1ms', '20ms', '60ms'])}`,
          `delay=${pickRandom(stream, [5, 10, 25])}ms`,
        ].join(' ');
        const story = tellStory(cluster);
        expect(listFalseCaptions(story.record), cluster).toEqual([]);
        expect(
          story.steps.filter(({ asserts }) => asserts === 'one-election'),
          cluster,
        ).toHaveLength(3);
        expect(findCostStep(story), cluster).toBeDefined();
      }
    });

  it('a single node says nothing about round trips', () => {
    const { steps } = tellStory(`1 protocol=${protocol}`, ['election', 'three-writes']);
    expect(steps.at(-1)!.headline).toBe('Every write waits for the disks of a majority.');
    expect(steps.filter(({ asserts }) => asserts === 'one-election')).toEqual([]);
  });
});
