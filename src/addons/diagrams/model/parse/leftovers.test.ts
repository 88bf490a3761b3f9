// Words that remain when the rest of a line has been read become neither a value nor an actor.
import { describe, expect, it } from 'vitest';
import { describeActors, listLineReadings } from '../describe-sequence.ts';
import { judgeDiagram } from '../multi-paxos/testing.ts';
import { readAnySequence } from './read-any-sequence.ts';

const PREPARE = 'P1 -> A1, A2: Prepare(3)';

/** Returns the reading of the last line, or the refusal. */
function readLastLine(...lines: string[]): string {
  const read = readAnySequence(lines.join('\n'));
  return read.ok ? listLineReadings(read.value).at(-1)!.text : read.error;
}

describe.each([
  ['one value', '# One value'],
  ['Multi-Paxos', 'P1 -> A1, A2: Accept(3, slot=90, fig)'],
])('in a diagram about %s', (_kind, line) => {
  const read = (label: string): string => readLastLine(PREPARE, line, `P1 -> A1: ${label}`);

  it.each([
    'play round 2',
    'slot=1, round 2',
    'slot=1, win the round 2',
    'slot=1, meet at noon',
    'play slot 2',
    'next slot',
    'slot 1 only',
    'slots 1-n',
  ])('refuses Accept(3, %s)', (fields) => expect(read(`Accept(3, ${fields})`)).toMatch(/^Line 3: .*with quotes around the value/));

  it.each([
    ['slot=1, green tea', 'green_tea'],
    ['slot=1, "play round 2"', 'play_round_2'],
    ['slot=1, go to 25', 'go_to_25'],
    ['tea for slot 1', 'tea'],
    ['slot 1: tea', 'tea'],
    ['slots 1-1, tea', 'tea'],
    ['slot=1, 12345678901234567', '12345678901234567'],
  ])('reads the value of Accept(3, %s)', (fields, value) => expect(read(`Accept(3, ${fields})`)).toContain(`, ${value})`));

  it.each([
    'Accept(3, slots 1-21)',
    'Accept(3, slots 5-3, X)',
    'Accept(3, slots 1 through 3)',
    'Accept(3, log[1:3])',
    'Accept(3, X) for slots 1..25',
    'Commit(slots 1-25)',
  ])('refuses the range in %s', (label) => expect(read(label)).toMatch(/^Line 3: .*a range of at most 20 slots/));

  it('reads a range up to the limit, and any range in a Prepare', () => {
    expect([read('Accept(3, slots 1-20)'), read('Accept(3) for slots 1-20')]).toEqual(Array(2).fill('P1 → A1: Accept(3, slot 20, ?)'));
    expect(read('Prepare(4, slots 1-100)')).toContain('Prepare(4');
  });

  it.each(['Prepare(12345678901234567)', 'Prepare(n=12345678901234567)', 'Accept(12345678901234567, X)'])(
    'names the limit for %s',
    (label) => expect(read(label)).toMatch(/^Line 3: .*at most 15 digits/),
  );
});

it.each(['(1, play round 2)', '(1, meet at noon)', '(1, 2 apples)'])('refuses the reported vote %s', (vote) => {
  expect(readLastLine(PREPARE, `A1 -> P1: Promise(3, ${vote})`)).toMatch(/^Line 2: .*with quotes around the value/);
});

it.each(['then P1 -> A1', 'P1 (leader) -> A1', 'P1 -> A1, A3 only', 'P1 -> A1 A2', 'P1 -> A1, A2, etc'])(
  'finds no new actor in %s',
  (arrow) => {
    expect(readLastLine(PREPARE, `${arrow}: Accept(3, X)`)).toMatch(/^Line 2: found “.*” in place of an actor/);
  },
);

it('refuses words that continue a value in a label without brackets', () => {
  expect(readLastLine('P1 -> A1: accept n=3, v=X', 'P1 -> A2: accept n=3, v=X second try')).toMatch(
    /^Line 2: .*with quotes around the value/,
  );
});

it.each([
  ['A1 -> P1: Accepted(3, 7)', 'A1 → P1: Accepted(3)'],
  ['P1 -> A1: Commit(3, 7, X)', 'P1 → A1: Decided(X)'],
])('does not take the only slot for the value in %s', (line, reading) => {
  expect(readLastLine('Note over P1: slot 7', 'P1 -> A1: Accept(3, 7, X)', line)).toBe(reading);
});

it('does not take a symbolic ballot for a reported value', () => {
  for (const report of ['b1', 'slot 7: b1'])
    expect(readLastLine('P1 -> A1: Prepare(b)', `A1 -> P1: Promise(b, ${report})`)).toBe('A1 → P1: Promise(b)');
});

it.each(['Server S1 -> S2, S3', 'S1 -> S2, Oslo', 'Node A -> Node B', 'participant etc\nS1 -> S2, etc'])(
  'keeps the actors of %j',
  (arrow) => {
    expect(readLastLine(`${arrow}: Prepare(3)`)).toMatch(/: Prepare\(3\)$/);
  },
);

it('reads a replica’s Propose as a request to the leader', () => {
  const text = [
    'Client -> Replica: Request(tea)',
    'Replica -> Leader: Propose(slot=4, tea)',
    'Leader -> A1, A2: Prepare(2)',
    'Leader -> A1, A2: Accept(2, slot=4, tea)',
    'Leader -x A3: Accept(2, slot=4, tea)',
    'Leader -> Replica: Decision(slot=4, tea)',
    'Replica -> Client: Response(done)',
  ].join('\n');
  const read = readAnySequence(text);
  expect(read.ok && describeActors(read.value)).toBe('Acceptors: A1, A2, A3. Proposer: Leader. Learner: Replica.');
  expect(judgeDiagram(text)).toMatchObject({ verdict: 'yes', chosen: ['tea in ballot 2'] });
});
