// What the steps and “Why?” take from the history of a command. `tools/search/claims` checks that every claim is true.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { USER_CLIENT_ID } from '../../../base/index.ts';
import type { Step } from '../../view/board/step.ts';
import { BLOCK_EVENTS } from '../step-detector.ts';
import { openSteppedScenario } from '../testing.ts';
import { answerWhy, type WhyQuestion } from '../why/answer-why.ts';
import { describeEvent } from '../../narration/describe.ts';
import { PROTOCOL_NAMES } from '../../sim/protocol/protocol-registry.ts';

const read = (name: string): string => readFileSync(new URL(`../testdata/${name}.txt`, import.meta.url), 'utf8');
const textOf = ({ headline, sentences }: Step): string => [headline, ...sentences].join(' ');

function stepsOf(scenario: string): Step[] {
  const { index, start } = openSteppedScenario(scenario);
  return [...index.between(0, start)];
}

const LOST = 'You were told that x=1 is done, but no disk has it now: the write is lost.';
const MISSED = 'You read x and got nothing, although the write x=1 was acknowledged. No running node has that write: it is lost.';

/** Each run's steps must contain these phrases, in this order. */
const PHRASES: Readonly<Record<string, readonly string[]>> = {
  'lost-write': ['n1, n2 and n3 lose x=1 in slot 1', LOST, MISSED],
  'raft-lost-write': ['lose x=1 at index 2', LOST, MISSED],
  'lost-before-fsync': ['It loses x=1 in slot 1', 'n3 had written x=1 in slot 1, but went down before fsync and lost it.'],
  'raft-lost-before-fsync': ['n3 lost its new record in a crash.', 'You have sent x=2 again, and it now reaches n1.\nn1 rejects'],
  'checkpoint-delay': ['n2 writes b=2, but its disk is still syncing a checkpoint.', 'waits 30.3 ms', 'after 120 ms'],
  'second-execution': ['your k=5 takes effect a second time', 'has run twice, in slots 1 and 3. The second execution overwrites k=6.'],
  'outdated-request': ['n1 discards an old request for your k=5, and sends no reply.'],
  'duplicated-request': ['recognizes a second request for your n=1'],
  'outdated-vote': ['n1 already has a log', 'said that slot 1 is chosen', 'the earlier ballot 1.n1', 'Only n1 had it on disk'],
  'raft-late-majority': ['It reached n1, n2 and n3, a majority, but too late'],
  'superseded-leader': ['settled, with no leader.', 'n4, which has not stepped down'],
  'failed-fsync': ['n2 stops, because its fsync returns an error. It loses k=1 in slot 1', 'Trying again would be unsafe'],
  'restart-from-checkpoint': ['the checkpoint of slot 4 and the later log', 'z=5 in slot 5 stays chosen', 'from its checkpoint'],
  'late-heartbeat': ['Before n1 crashed, it sent the Heartbeat', 'lost it when its disk was wiped', 'You were told that bal=100'],
  'accept-for-truncated-slot': ['n3 answers the Accept for x=1 with Accepted, but stores no vote.'],
};

eachByTier(
  it,
  { quick: 1, slow: 'all' },
  Object.entries(PHRASES),
)('explains the run %s', (name, phrases) => {
  let rest = stepsOf(read(name)).map(textOf).join('\n');
  for (const phrase of phrases) {
    expect(rest).toContain(phrase);
    rest = rest.slice(rest.indexOf(phrase));
  }
});

it('shows the requests to a crashed node in one step', { tags: ['slow'] }, () => {
  const kinds = stepsOf(read('late-heartbeat')).map(({ kind }) => kind);
  expect(kinds.filter((kind) => kind === 'catch-up-request' || kind === 'message-lost')).toEqual(['catch-up-request']);
});

it.each(PROTOCOL_NAMES)('describes the event in which %s discards an outdated request', { tags: ['slow'] }, (protocol) => {
  const scenario = read('outdated-request').replace('exact', `exact protocol=${protocol}`);
  const { event } = stepsOf(scenario).find(({ kind }) => kind === 'duplicate-request')!;
  const { record, world } = openSteppedScenario(scenario).source.momentAt(event);
  expect(describeEvent(record!, world).text).toContain('discards the old request you#1 without a reply');
});

it('reports what a witness of engine 6 discards, and then the lost writes', () => {
  const scenario = readFileSync(new URL('../../../protocols/testdata/witness-loses-writes.txt', import.meta.url), 'utf8');
  const steps = stepsOf(`engine 6\n${scenario.slice(0, scenario.indexOf('restart n2'))}`);
  const harm = steps.filter(({ kind }) => kind === 'violation' || kind === 'write-lost');
  expect(harm.map(({ kind }) => kind)).toEqual(['violation', 'write-lost']);
  expect(steps.map(textOf).join()).toMatch(/The witness n3 learns from the checkpoint .* but gets no state/);
});

it('continues past a violation that comes after “go on”', () => {
  const scenario = read('lost-write').replace('power failure\ngo on', 'go on\npower failure');
  expect(stepsOf(scenario).map(textOf).join()).toContain(MISSED);
});

it.each<[string, WhyQuestion, string]>([
  ['lost-before-fsync', { kind: 'slot', slot: 1, node: 3 }, 'n3 had written x=1 in slot 1, but went down before fsync'],
  ['lost-write', { kind: 'slot', slot: 1, node: null }, 'n1 had written x=1 in slot 1'],
  ['lost-write', { kind: 'client', client: USER_CLIENT_ID }, LOST],
])('answers “Why?” after the restart in %s, for %j', (name, question, phrase) => {
  const { source, index } = openSteppedScenario(read(name));
  const restart = source.journal.find(({ input }) => input.kind === 'restart' || input.kind === 'power-failure')!;
  const { state } = answerWhy({ moment: source.momentAt(restart.event + 1), source, steps: index }, question);
  expect(textOf(state)).toContain(phrase);
});

describe.each(PROTOCOL_NAMES)('a write of %s that is older than the history', (protocol) => {
  function lastStepAfterWipe(checkpoint: number, laterReads: number): Step {
    const lines = [
      `cluster 3 exact protocol=${protocol} checkpoint=${checkpoint}\ntimeout n1\nrun until leader n1\ncommand x=1\nrun 200ms`,
      ...Array.from({ length: laterReads }, () => 'command y?\nrun 200ms'),
      `step ${BLOCK_EVENTS}`,
      ...['n1', 'n2', 'n3'].map((node) => `crash ${node}\nlose-disk ${node}`),
    ];
    return stepsOf(lines.join('\n')).findLast(({ kind }) => kind !== 'summary')!;
  }

  it('is named if the lost disk had it in its log', () => expect(textOf(lastStepAfterWipe(0, 3))).toBe(LOST));
  it('is named if the client still has its reply', () => expect(textOf(lastStepAfterWipe(1, 0))).toBe(LOST));
  it('is otherwise reported as uncertain', () => expect(lastStepAfterWipe(1, 3).kind).toBe('loss-unknown'));
});
