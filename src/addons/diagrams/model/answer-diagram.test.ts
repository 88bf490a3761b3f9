import { describe, expect, it } from 'vitest';
import { answerDiagram } from './answer-diagram.ts';
import type { ClusterChoices } from './cluster-choices.ts';
import { readAnySequence } from './parse/read-any-sequence.ts';

function answer(text: string, choices?: ClusterChoices) {
  const read = readAnySequence(text.replaceAll(' | ', '\n'), choices);
  if (!read.ok) throw new Error(read.error);
  const [possible, chosen] = answerDiagram(read.value);
  const { verdict, reason, scenario } = possible!.findings[0]!;
  const chosenReason = chosen?.findings.at(-1)?.reason ?? '';
  return { verdict, reason, scenario, chosen: chosen?.summary ?? '', chosenReason };
}

describe.each([
  ['one value', 'S1 -> S2, S3: Prepare(1)', '', 'blue in ballot 1'],
  ['a log', 'S1 -> S2: Accept(1, slot=1, red) | S2 -> S1: Accepted(1, slot=1)', 'slot=2, ', 'slot 2 (blue)'],
])('an unread note about %s', (_kind, start, slot, entry) => {
  const accepts = `S1 -> S2, S3: Accept(1, ${slot}blue)`;
  const takeover = `S3 -> S2: Prepare(2) | S3 -> S2: Accept(2, ${slot}green)`;
  const note = 'Note over S1: 断网了';

  it('makes a violation undecided that needs a later Accept without a reply', () => {
    expect(answer(`${start} | ${accepts} | ${takeover}`).verdict).toBe('no');
    const { verdict, reason } = answer(`${start} | ${note} | ${accepts} | ${takeover}`);
    expect(verdict).toBe('undecided');
    expect(reason).toMatch(
      /the note “断网了” on line \d, which may mean that the Accept on line \d is lost\. Draw a lost Accept with “-x”/,
    );
  });

  it('makes such an entry conditional', () => {
    expect(answer(`${start} | ${note} | ${accepts}`).chosen).toContain(`Chosen if these Accepts arrive: ${entry}.`);
  });

  it('has no effect on an Accept with a reply', () => {
    const answered = `${start} | ${note} | ${accepts} | S2, S3 -> S1: Accepted(1, ${slot}blue)`;
    expect(answer(answered).chosen).not.toContain('if');
    expect(answer(`${answered} | ${takeover}`).verdict).toBe('no');
  });

  it('has no effect on a violation that needs no arrival', () => {
    expect(answer(`${start} | ${note} | ${accepts} | S1 -> S2: Accept(1, ${slot}green)`).verdict).toBe('no');
  });
});

describe('a cluster that leaves out declared servers', () => {
  const declared = ['London', 'Paris', 'Rome', 'Oslo', 'Bern'].map((name) => `participant ${name}`).join(' | ');
  const text = `${declared} | London -> Paris: Accept(1, slot=1, x) | London -> Paris: Accept(1, slot=2, y)`;

  it('leaves the chosen entries undecided, and says what to write', () => {
    const { verdict, chosen, chosenReason } = answer(text);
    expect([verdict, chosen]).toEqual(['yes', 'Undecided until the acceptors are named: slot 1 (x) and slot 2 (y).']);
    expect(chosenReason).toMatch(
      /whether London, Rome, Oslo and Bern are acceptors.*“5 acceptors”.*“participant London as London \(acceptor\)”/,
    );
  });

  it('is settled in each way that the answer names, and by the controls', () => {
    const notChosen = 'Not chosen by these messages: slot 1 (x) and slot 2 (y).';
    expect(answer(`5 acceptors | ${text}`).chosen).toBe(notChosen);
    expect(answer(text.replace(/participant (\w+)/g, '$& as $1 (acceptor)')).chosen).toBe(notChosen);
    expect(answer(text, { roles: [], acceptorCount: 5 }).chosenReason).toMatch(/^London and Paris voted/);
  });

  it('leaves a verdict undecided that depends on them', () => {
    const overwrite = 'Rome -> Paris: Prepare(2) | Rome -> Paris: Accept(2, slot=1, z)';
    expect(answer(`${text} | ${overwrite}`)).toMatchObject({
      verdict: 'undecided',
      reason: expect.stringContaining('Oslo and Bern') as string,
    });
  });

  it('also doubts the servers that get only heartbeats', () => {
    const heartbeats = 'Oslo -> Lima, Kyiv, Rome, Bern: Heartbeat';
    expect(answer(`${heartbeats} | Oslo -> Lima, Kyiv: Prepare(1) | Oslo -> Lima: Accept(1, tea)`).chosen).toMatch(/^Undecided until/);
  });

  it('does not doubt a text that calls its acceptors so', () => {
    expect(answer('participant Network | P -> A1, A2, A3: Prepare(1) | P -> A1, A2: Accept(1, x)').chosen).toBe('Chosen: x in ballot 1.');
  });
});

it('plays a diagram with the names that Mermaid draws', () => {
  const declared = 'sequenceDiagram | participant A as Oslo (leader) | participant B as Follower Lima | participant D as Node 3';
  const { scenario } = answer(`${declared} | A->>B: Accept(1, slot=1, x) | A->>D: Accept(1, slot=2, y)`);
  expect(scenario).toContain('names=Oslo,Lima,Node3');
});

it('does not take the vote in a group’s Promise for that of every member', () => {
  const { chosen } = answer(
    'L -> Acceptors: Prepare(5) | Acceptors -> L: Promise(5, slot 1: (4, x)) | L -> Acceptors: Accept(5, slot=2, y)',
  );
  expect(chosen).toBe('Chosen: slot 2 (y). Depends on the history: slot 1 (x).');
});
