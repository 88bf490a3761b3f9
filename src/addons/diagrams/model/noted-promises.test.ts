import { describe, expect, it } from 'vitest';
import { judgeDiagram } from './multi-paxos/testing.ts';
import { answerLines } from './solve/testing.ts';

const judge = (...parts: string[]): ReturnType<typeof judgeDiagram> => judgeDiagram(parts.join('\n').replaceAll(' | ', '\n'));

describe.each([
  ['one value', (ballot: number, value: string): string => `Accept(${ballot}, ${value})`, ''],
  ['Multi-Paxos', (ballot: number, value: string): string => `Accept(${ballot}, slot=1, ${value})`, 'Q -> A: Accept(6, slot=2, fig)'],
])('an unread note in a diagram of %s', (_protocol, accept, secondSlot) => {
  const PREPARE = 'Q -> A, B, C: Prepare(6)';
  const PEAR = `Q -> A, B, C: ${accept(6, 'pear')} | A, B -> Q: Accepted | ${secondSlot}`;
  const judgeMermaid = (...parts: string[]): ReturnType<typeof judgeDiagram> =>
    judge('sequenceDiagram | participant Q | participant A | participant B | participant C', ...parts);

  it.each([
    ['over two acceptors', `Note over A,B: hatten schon Pflaume | ${PREPARE}`],
    ['that covers an acceptor in between', `Note over Q,B: hatten schon Pflaume | ${PREPARE}`],
    ['that names the acceptors', `Note over Q: B und C hatten schon Pflaume | ${PREPARE}`],
    ['as a sentence about votes', `a majority has accepted plum earlier | ${PREPARE}`],
    ['between the phases', `${PREPARE} | Note over B,C: melden Pflaume`],
    [
      'that suggests a vote, before promises that name none',
      `Note over A,B: already accepted (1, plum) | ${PREPARE} | A, B -> Q: Promise(6)`,
    ],
    ['before one such Promise of a majority', `Note over B: already accepted (1, plum) | ${PREPARE} | A, B -> Q: Promise(6)`],
    ['before an omitted Phase 1', 'Note over A,B: hatten schon Pflaume'],
    [
      'over the acceptor that completes a majority',
      'Note right of B: hatte schon Pflaume | Q -> A, B: Prepare(6) | A -> Q: Promise(6, none)',
    ],
  ])('makes the answer undecided %s', (_title, lines) => {
    expect(judgeMermaid(lines, PEAR)).toMatchObject({
      verdict: 'undecided',
      chosen: [],
      reason: expect.stringContaining('The text does not say what Promise(6) from') as string,
    });
  });

  it.each([
    ['over the proposer', `Note over Q: denkt nach | ${PREPARE}`, ''],
    ['over an acceptor that no majority needs', `Note over C: hatte schon Pflaume | ${PREPARE}`, ''],
    ['if a majority’s promises are drawn', `Note over A,C: ganz neu | ${PREPARE} | A, B -> Q: Promise(6, none)`, ''],
    ['if the other drawn promises are a majority', `Note over C: already accepted (1, plum) | ${PREPARE} | A, B, C -> Q: Promise(6)`, ''],
    ['if the acceptor’s Promise arrives after the Accept', `Note over C: already accepted (1, plum) | ${PREPARE}`, 'C -> Q: Promise(6)'],
    ['that suggests no vote, before drawn promises', `Note over A,B: idle | ${PREPARE} | A, B -> Q: Promise(6)`, ''],
    ['after the Accept', PREPARE, 'Note over A,C: fertig'],
  ])('has no effect %s', (_title, before, after) => {
    expect(judgeMermaid(before, PEAR, after)).toMatchObject({ verdict: 'yes', scenario: expect.any(String) as string });
  });

  it.each([
    ['B', '', 'undecided'],
    ['A', '', 'no'],
    ['B', 'B -> Q: Promise(6) | C -> Q: Promise(6)', 'undecided'],
    ['A', 'B -> Q: Promise(6) | C -> Q: Promise(6)', 'no'],
    ['C', 'B -> Q: Promise(6) | C -> Q: Promise(6, none)', 'no'],
  ])('over %s, with the promises “%s”, gives an ignored vote the verdict %s', (acceptor, promises, verdict) => {
    const plum = `P -> A, B: Prepare(4) | P -> B: ${accept(4, 'plum')} | B -> P: Accepted`;
    expect(judge(plum, `Note over ${acceptor}: also accepted (5, pear) | Q -> B, C: Prepare(6)`, promises, PEAR).verdict).toBe(verdict);
  });

  it('keeps the chosen values if it may state a violation', () => {
    const { verdict, chosen } = judge(PREPARE, PEAR, 'Note over Q: a violation, with two winners');
    expect([verdict, chosen]).toEqual(['undecided', [expect.stringContaining('pear')]]);
  });
});

it('still lists the outcome of the messages', () => {
  const lines = [
    'Note over A,B: neu',
    'P -> A, B: Prepare(4)',
    'P -> A: Accept(4, plum)',
    'Q -> B, C: Prepare(6)',
    'Q -> B, C: Accept(6, pear)',
  ];
  expect(answerLines(lines)[1]!.summary).toBe('Depends on an unread note: pear in ballot 6. Not chosen: plum in ballot 4.');
});

it('calls no value chosen before a violation if that rests on such a Promise', () => {
  const text = 'Note over A,B: hatten schon Pflaume | Q -> A, B: Prepare(6) | Q -> A, B: Accept(6, pear) | A, B -> Q: Accepted';
  expect(judge(text, 'Q -> C: Accept(6, fig)')).toMatchObject({ verdict: 'no', rule: 'L5', chosen: [] });
});
