// A verdict rests on no acceptor that the text lacks, and on no further copy of a request that it draws.
import { describe, expect, it } from 'vitest';
import { NO_CLUSTER_CHOICES, type ClusterChoices } from './cluster-choices.ts';
import { judgeDiagram } from './multi-paxos/testing.ts';

const FOUR = 'participant A1 | participant A2 | participant A3 | participant A4';

describe.each([
  ['one value', '', '', ''],
  ['a log', 'slot=1, ', ' in slot 1', ' | P1 -> A1: Accept(1, slot=2, rum)'],
])('a diagram about %s', (_kind, slot, place, secondSlot) => {
  const judge = (text: string, choices?: ClusterChoices) => judgeDiagram(`${text}${secondSlot}`.replaceAll(' | ', '\n'), choices);
  const accept = `Accept(1, ${slot}tea)`;
  const twoOfFour = `P1 -> A1, A2: Prepare(1) | P1 -x A3, A4: Prepare(1) | P1 -> A1, A2: ${accept}`;
  const oneVote = `P1 -> A1, A2, A3: Prepare(1) | P1 -> A1: ${accept}`;

  it.each([
    ['two promises of four', twoOfFour, 'L1', 3],
    ['one promise of three', `P1 -> A1: Prepare(1) | P1 -x A2, A3: Prepare(1) | P1 -> A1: ${accept}`, 'L1', 3],
    ['one vote of three', `${oneVote} | P1 -x A2, A3: ${accept} | tea is chosen${place}`, 'R1', 4],
    ['a reply without a request', `${oneVote} | P1 -x A2: ${accept} | A2 -> P1: Accepted(1, ${slot}tea)`, 'A3', 4],
  ])('is impossible with %s if the other requests are lost', (_title, text, rule, line) => {
    expect(judge(text)).toMatchObject({ verdict: 'no', rule, line });
  });

  it('has the same verdict if the user sets the number of acceptors that it draws', () => {
    expect(judge(twoOfFour, { ...NO_CLUSTER_CHOICES, acceptorCount: 4 })).toEqual(judge(twoOfFour));
  });

  it.each([
    ['one promise of three', `P1 -> A1: Prepare(1) | P1 -> A1, A2, A3: ${accept}`, 2, /Draw Prepare\(1\) from P1 to .*A2/],
    ['two promises of four', `${FOUR} | P1 -> A1, A2: Prepare(1) | P1 -> A1: ${accept}`, 6, /Draw Prepare\(1\) from P1 to .*A3/],
    ['one vote of three', `${oneVote} | tea is chosen${place}`, 3, /Draw Accept\(1.*\) from P1 to .*A2/],
    [
      'a reply without a request',
      `P1 -> A1, A2: Prepare(1) | A2, A3 -> P1: Promise(1, none) | P1 -> A1: ${accept}`,
      2,
      /Draw Prepare\(1\) from P1 to A3 before line 2/,
    ],
    [
      'a Reject without a request',
      `P1 -> A1, A2: Prepare(1) | P1 -> A1: ${accept} | P2 -> A3: Prepare(2) | A3 -> P1: Reject(1)`,
      4,
      /Draw \w+\(1.*\) from P1 to A3/,
    ],
  ])('is undecided with %s, and says what to draw', (_title, text, line, advice) => {
    const finding = judge(text);
    expect(finding).toMatchObject({ verdict: 'undecided', line, scenario: null, chosen: [] });
    expect(finding.reason).toMatch(advice);
  });

  it('chooses nothing with two votes of four, and plays on four acceptors', () => {
    const { verdict, chosen, scenario } = judge(`P1 -> A1, A2, A3, A4: Prepare(1) | P1 -> A1, A2: ${accept}`);
    expect([verdict, chosen]).toEqual(['yes', []]);
    expect(scenario).toContain('cluster 4 ');
  });
});

it.each([
  [
    'the first Accept of a split brain',
    'P1 -> A1, A2: Prepare(1) | P1 -> A1, A2: Accept(1, tea) | A1, A2 -> P1: Accepted | P2 -> A3, A4: Prepare(2) | P2 -> A3, A4: Accept(2, milk)',
    { rule: 'L1', line: 2 },
  ],
  [
    'a premature note, and not the Promises that contradict it',
    'P1 -> A1, A2, A3: Prepare(1) | P1 -> A1: Accept(1, tea) | tea is chosen | P2 -> A2, A3: Prepare(2) | A2, A3 -> P2: Promise(2, none)',
    { rule: 'R1', line: 3 },
  ],
  [
    'a second value, and not an earlier reply to an undrawn request',
    'P1 -> A1: Prepare(1) | A1, A2 -> P1: Promise(1, none) | P1 -> A1: Accept(1, tea) | P1 -> A3: Accept(1, milk)',
    { rule: 'L5', line: 4 },
  ],
])('blames %s', (_title, text, blame) => {
  expect(judgeDiagram(text.replaceAll(' | ', '\n'))).toMatchObject({ verdict: 'no', ...blame });
});
