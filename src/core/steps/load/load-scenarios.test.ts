// The built-in scenarios under heavy load state their point soon after they open, and their suggestions have the promised effect.
import '../../../protocols/register/all.ts';
import { expect, it } from 'vitest';
import { assert } from '../../../base/index.ts';
import { eachByTier } from '../../../base/tier-testing.ts';
import { findBuiltInScenario } from '../../scenario/built-in-scenarios.ts';
import { loadAndSetUpScenario } from '../../scenario/open-scenario.ts';
import type { Step } from '../../view/board/step.ts';
import { makeSteppedRun } from '../testing.ts';

const MAX_STEPS = 15;

const textOf = (id: string): string => findBuiltInScenario(id)!.text;
const joinSteps = (steps: readonly Step[]): string => steps.flatMap((step) => [step.headline, ...step.sentences]).join(' ');

/** Returns the steps from where the scenario opens to the end of `lines`, which continue it and are separated by semicolons. */
function listSteps(text: string, lines = ''): Step[] {
  const opened = loadAndSetUpScenario(text);
  const continued = lines === '' ? opened : loadAndSetUpScenario(`${text}\n${lines.replaceAll('; ', '\n')}`);
  assert(opened.ok && continued.ok, 'the scenario runs', continued);
  const { header, journal, startEvent } = continued.value;
  const steps = makeSteppedRun(header, journal).index.between(opened.value.opening.event + 1, startEvent + 1);
  return [...steps].filter(({ foldedInto }) => foldedInto === undefined);
}

eachByTier(it, { slow: 1 }, ['raft-under-load', 'under-load'])('%s tells each phase, and ends at the lost writes', (id) => {
  const steps = listSteps(textOf(id));
  expect(steps.map((step) => joinSteps([step]))).toEqual(
    [
      /keeps up with 60 writes per second/,
      /now send 180 writes/,
      /The queue grows: the disks are the limit.*its own fsync/,
      /Group commit is now on/,
      /The queue drains/,
      /keeps up with 180 .* latency of 1\d ms.*With group commit/,
      /now reply before their fsync, which is unsafe/,
      /keeps up with 180 .* latency of [34](\.\d)? ms.*no reply waits for a disk/,
      /The power has failed/,
      /the writes? (is|are) lost\. In all, at least \d+ acknowledged writes/,
    ].map((pattern): unknown => expect.stringMatching(pattern)),
  );
});

eachByTier(it, { quick: 1, slow: 'all' }, [
  ['busy', /the window is the limit.*only 3 open slots/],
  ['leader-busy', /the leader’s CPU is the limit/],
  ['card-full', /the leader’s network card is the limit/],
  ['past-capacity', /time out after 150 ms and retry: the leader’s CPU is the limit/],
  ['batched-writes', /the disks are the limit.*2[45]\d writes per second complete.* 5\d\d writes.*up to 16 writes share one log entry/],
] as const)('%s states its point', (id, point) => {
  expect(joinSteps(listSteps(textOf(id), 'run 1100ms').slice(0, MAX_STEPS))).toMatch(point);
});

eachByTier(it, { slow: 1 }, [
  ['busy', 'set window=8; run 1200ms', / (2[7-9]|3[01])\d commands per second complete/],
  ['leader-busy', 'set batch=8; set batch-time=3ms; run 1s', / (5[6-9]|6[0-3])\d commands per second complete/],
  ['past-capacity', 'run 1s; set batch=8; set batch-time=5ms; set client-timeout=5s; run 3s', /retry.*keeps up with 400/],
] as const)('a suggestion of %s works: %s', (id, lines, effect) => {
  expect(joinSteps(listSteps(textOf(id), lines))).toMatch(effect);
});
