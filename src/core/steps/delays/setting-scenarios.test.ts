// The built-in scenarios about one setting state their point soon after they open, and their suggestions have the promised effect.
import '../../../protocols/register/all.ts';
import { expect, it } from 'vitest';
import { assert } from '../../../base/index.ts';
import { eachByTier } from '../../../base/tier-testing.ts';
import { LISTED_SCENARIOS } from '../../scenario/built-in-scenarios.ts';
import { loadAndSetUpScenario } from '../../scenario/open-scenario.ts';
import type { Step } from '../../view/board/step.ts';
import { makeSteppedRun } from '../testing.ts';

const MAX_STEPS = 15;
const EVENTS_AFTER_SCENARIO = 300;

const textOf = (id: string): string => LISTED_SCENARIOS.find((scenario) => scenario.id === id)!.text;
const joinSteps = (steps: readonly Step[]): string => steps.flatMap((step) => [step.headline, ...step.sentences]).join(' ');

function stepsAfterOpening(text: string): Step[] {
  const opened = loadAndSetUpScenario(text);
  assert(opened.ok, 'the scenario runs', opened);
  const { header, journal, opening, startEvent } = opened.value;
  return [...makeSteppedRun(header, journal).index.between(0, startEvent + EVENTS_AFTER_SCENARIO)].filter(
    ({ event }) => event > opening.event,
  );
}

eachByTier(it, { quick: 1, slow: 'all' }, [
  ['blocking-fsync', /fsync blocks the node.*Real systems differ.*n1 is blocked by its fsync.*becomes the leader/],
  ['blocking-checkpoint', /takes 149 ms to serialize\. In blocking mode.*queued at n1.*done, after 180 ms/],
  ['idle-checkpoint', /not become idle within the maximum wait.*has been idle long enough/],
  ['own-checkpoints', /in the background.*each node truncates independently/],
  ['thrifty-leader', /only to n2 and n3.*did not include n4.*sends Accept for slot 3 to n2, n4 and n5/],
  ['follower-read', /n3 holds your.*n3 answers your.*n1 waits for n3.*has expired/],
] as const)('%s states its point', (id, point) => {
  expect(joinSteps(stepsAfterOpening(textOf(id)).slice(0, MAX_STEPS))).toMatch(point);
});

/** Returns the steps of a user who acts at the scenario's start or end. `lines` are separated by semicolons. */
function trySuggestion(id: string, from: 'start' | 'end', lines: string): Step[] {
  const [setup, rest] = textOf(id).split('open here\n');
  return stepsAfterOpening(`${setup}${from === 'end' ? rest : ''}\nopen here\n${lines.replaceAll('; ', '\n')}`);
}

const STALL = 'stall n1 1s; command x=2 to n1';

eachByTier(it, { slow: 'all' }, [
  ['blocking-fsync', 'start', `${STALL}; run 20ms; set blocking-sync=no; run 2s`, /^(?!.*times out).*with n1 as the leader/],
  ['blocking-fsync', 'end', 'run 1s', /n1 steps down/],
  ['blocking-checkpoint', 'end', 'set checkpoint-mode=background; checkpoint n1; command x=3 to n1', /done, after 41 ms/],
  ['blocking-checkpoint', 'end', 'set serialise=1s; checkpoint n1', /blocked by its checkpoint.*becomes the leader/],
  ['idle-checkpoint', 'start', 'set clients=0', /^(?!.*maximum wait).*has been idle long enough/],
  [
    'idle-checkpoint',
    'end',
    'set checkpoint-wait=2s; set clients=3; run 2500ms',
    /maximum wait, and now starts the checkpoint of slot 2\d\d/,
  ],
  ['own-checkpoints', 'start', 'command z=3 to n1; run 100ms; crash n3; restart n3', /n3 has restarted .* and a log up to slot 3/],
  ['own-checkpoints', 'start', 'crash n3; command z=3 to n1; run 300ms; restart n3', /n3 installs the checkpoint/],
  ['thrifty-leader', 'end', 'command x=4 to n1', /done after 50 ms/],
  ['thrifty-leader', 'start', 'set thrifty=no; command x=4 to n1', /and sends Accept\./],
  ['follower-read', 'end', 'command x=3 to n1', /done after 41 ms/],
  ['follower-read', 'start', 'command x? quorum to n1; run 100ms; isolate n3; command x=2 to n1', /x=2 is done, after 41 ms/],
] as const)('a suggestion of %s works from its %s: %s', (id, from, lines, effect) => {
  expect(joinSteps(trySuggestion(id, from, lines))).toMatch(effect);
});

it('the suggestions of churn reduce the elections', { tags: ['slow'] }, () => {
  const countElections = (lines: string): number =>
    trySuggestion('churn', 'end', `${lines}; run 2s`).filter(({ kind }) => kind === 'elected').length;
  expect(countElections('set timeout=200ms')).toBeLessThanOrEqual(1);
  const withPreVote = countElections('set pre-vote=yes');
  expect(withPreVote).toBeGreaterThan(5);
  expect(withPreVote).toBeLessThan(countElections('set pre-vote=no'));
});
