import { describe, expect, it } from 'vitest';
import { assert } from '../../../base/index.ts';
import { PROTOCOL_NAMES } from '../../sim/protocol/protocol-registry.ts';
import type { Step } from '../../view/board/step.ts';
import { LISTED_SCENARIOS } from '../../scenario/built-in-scenarios.ts';
import { openSteppedScenario } from '../testing.ts';

const MAX_PRESSES = 70;

/** The steps at which Next stops, from the start of the run. */
const pressNext = (scenario: string): Step[] =>
  openSteppedScenario(scenario).index.after({ event: 0, index: 0 }, MAX_PRESSES, Infinity, 'stepped');

const textOf = ({ headline, sentences }: Step): string => [headline, ...sentences].join(' ');
const ofKind = (steps: readonly Step[], kind: Step['kind']): Step[] => steps.filter((step) => step.kind === kind);

describe.each(PROTOCOL_NAMES)('in %s', (protocol) => {
  const start = (options: string): string =>
    `cluster 5 protocol=${protocol} clients=0 timeout=120ms heartbeat=40ms ${options}\ntimeout n1\nrun until leader n1\nrun 60ms\n`;
  const SLOW_RETRIES = 'check-quorum=no resend=1s client-timeout=7s';
  const WITHOUT_QUORUM = 'crash n3\ncrash n4\ncrash n5\ncommand x=1 to n1\n';

  it('Next shows a futile resend once, and then reaches the end', () => {
    const steps = pressNext(start(SLOW_RETRIES) + WITHOUT_QUORUM);
    expect(ofKind(steps, 'resend')).toHaveLength(1);
    expect(steps.at(-1)!.kind).toBe('summary');
  });

  it('a resend is shown again when its cause has changed, and a client’s retries only until it has tried every node', () => {
    const steps = pressNext(`${start(SLOW_RETRIES)}${WITHOUT_QUORUM}run 100s\npartition n1 n2 | n3 n4 n5\nrestart n3\nrun 20s\nheal`);
    const resends = ofKind(steps, 'resend').map(textOf);
    expect(resends.slice(0, 2)).toEqual([
      expect.stringContaining('n3, n4 and n5 are down'),
      expect.stringContaining('n3 was down and missed'),
    ]);
    expect(new Set(resends).size).toBe(resends.length);
    expect(ofKind(steps, 'retry').filter(({ at }) => at < 100_000_000).length).toBeLessThanOrEqual(6);
    expect(ofKind(steps, 'answered')).toHaveLength(1);
  });

  it('the same loss of a client’s request is shown once', () => {
    const steps = pressNext(
      `${start('')}crash n1\ncrash n2\ncrash n3\ncommand x=1 to n1\nrun 1ms\ncommand y=2 to n1\nrun 1ms\ncommand z=3 to n1`,
    );
    expect(ofKind(steps, 'retry')).toHaveLength(3);
    expect(ofKind(steps, 'message-lost').map(textOf)).toEqual([expect.stringContaining('Your Request to n2 is lost')]);
  });

  it('a leader that resigns for lack of replies names the setting', () => {
    const [resignation] = ofKind(pressNext(`${start('')}partition n1 n2 | n3 n4 n5`), 'step-down');
    expect(textOf(resignation!)).toMatch(/^n1 steps down .* not heard from enough nodes .* check-quorum .* 240 ms without replies/);
  });
});

describe('a leader that stays in a minority', () => {
  it('has no normal operation, and its run ends after the retry that succeeds', () => {
    const steps = pressNext('minority-leader');
    expect(steps.map(({ episode }) => episode)).not.toContain('Normal operation');
    expect(ofKind(steps, 'resend')).toHaveLength(1);
    expect(steps.slice(-2).map(textOf)).toEqual([
      expect.stringContaining('x=1 is done'),
      expect.stringMatching(/settled.* n1 does not know that n3 leads/),
    ]);
  });

  it('keeps a folded resend at its position, from which Back goes to the end of the run', () => {
    const { index } = openSteppedScenario('minority-leader');
    for (const event of [2278, 4409, 20_294]) expect(index.at(event)).toMatchObject([{ kind: 'resend', index: 0, foldedInto: event }]);
    expect(index.upTo({ event: 20_294, index: 0 }, 1, Infinity, 'stepped')).toMatchObject([{ kind: 'summary' }]);
  });
});

it('retries that get stored replies share their steps, and the retry that is proposed again keeps its own', () => {
  const steps = pressNext('failover');
  const retried = steps.slice(steps.findIndex(({ kind }) => kind === 'retry') + 1, -1).filter(({ foldedInto }) => foldedInto === undefined);
  expect(retried.map(({ headline }) => headline)).toEqual([
    'n1 proposes y=4 in slot 6, and sends Accept.',
    'n1 has already applied your x=3 and z=5, so it sends the stored replies.',
    'You hear from n1 that x=3 and z=5 are done.',
    'n1 learns that y=4 in slot 6 is chosen, applies it and replies to you.',
    'You hear from n1 that y=4 is done, after 1.04 s and 1 timeout.',
  ]);
  expect(openSteppedScenario('failover').index.at(297)).toMatchObject([{ kind: 'stored-reply', index: 0, foldedInto: 302 }]);
});

it('the listed Split brain goes on to the overwritten value', () => {
  expect(LISTED_SCENARIOS.map(({ id }) => id).filter((id) => ['split-brain', 'minority-leader'].includes(id))).toEqual(['split-brain']);
  const steps = pressNext('split-brain');
  const text = steps.map(({ headline }) => headline).join('\n');
  expect(text).toMatch(
    /two leaders.*healed.*You send z=3 to n1.*rejects the Accept of n1.*n1 steps down.*n1 had x=1 .* replaces it with y=2/s,
  );
  expect(ofKind(steps, 'learned')[1]!.sentences).toEqual(['n1 had z=3 from ballot 1.n1 there, and has overwritten it.']);
  const [resignation] = ofKind(steps, 'step-down');
  const { source } = openSteppedScenario('split-brain');
  const { happening } = source.momentAt(resignation!.event).record!;
  assert(happening.kind === 'deliver', 'a message deposes the leader');
  expect(source.momentAt(happening.flight.sentBy + 1).record!.happening).toMatchObject({
    flight: { message: { type: 'Accept', slot: 2 } },
  });
  expect(steps.at(-1)!.kind).toBe('summary');
});
