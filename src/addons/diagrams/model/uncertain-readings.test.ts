import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { answerLines } from './solve/testing.ts';

const PHASE_1 = 'P -> A1, A2, A3: Prepare(1) | A1, A2 -> P: Promise(1, none)';
const ACCEPTS = 'P -> A1, A2: Accept(1, X)';
const PHASE_2 = `${ACCEPTS} | A1, A2 -> P: Accepted(1, X)`;
const RIVAL = 'Q -> A1, A2: Prepare(2) | A1, A2 -> Q: Promise(2, none)';
const CHOSEN = 'Chosen: X in ballot 1.';

const answer = (...parts: string[]): ReturnType<typeof answerLines> => answerLines(parts.flatMap((part) => part.split(' | ')));

describe('a violation is undecided', () => {
  it.each([
    ['another spelling', `${PHASE_1} | ${ACCEPTS} | A1 -> P: Accepted(1, x)`, 'may be the same value'],
    ['a variable', `${PHASE_1} | ${ACCEPTS} | P -> A3: Accept(1, value)`, 'may be the same value'],
    ['a second scenario', `${PHASE_1} | ${PHASE_2} | Note over Q: Scenario B | ${RIVAL}`, 'Line 5 may begin a separate run'],
    ['a repeated attempt', `${PHASE_1} | ${PHASE_2} | Note over P: Take two | ${PHASE_1} | P -> A1: Accept(1, Y)`, 'a separate run'],
    [
      'a branch',
      `P -> A: Prepare(5) | alt | A -> P: Promise(5, 3, Y) | else | A -> P: Promise | end | P -> A: Accept(5, X)`,
      'Another path',
    ],
    ['parallel lines', 'par | P -> A: Prepare(1) | P -> A: Accept(1, X) | and | P -> B, C: Prepare(1) | end', 'Another order'],
    ['a group', 'P -> Acceptors: Prepare(5) | Acceptors -> P: Promise(5, none) | Acceptors -> P: Promise(5, 3, X)', 'different acceptors'],
    ['an outline', 'P -> A: Prepare(n) | A -> P: Promise | A -> P: Nack', 'may outline the protocol'],
    [
      'unordered ballots',
      'P -> A: Prepare(k) | Q -> A: Prepare(m) | A -> Q: Promise | P -> A: Accept(k, X) | A -> P: OK',
      'order of its ballots',
    ],
    ['a copy for a learner', `${PHASE_1} | ${ACCEPTS} | P -> Learner: Accept(1, X) | A1, A2 -> P: OK`, 'may not mean Decided'],
  ])('if it may come from %s', (_cause, text, reason) => {
    expect(answer(text)[0]!.findings[0]).toMatchObject({ verdict: 'undecided', reason: expect.stringContaining(reason) as string });
  });

  it('only within the range of the guess', () => {
    const parallel = 'par | P -> A1: Prepare(1) | and | P -> A2, A3: Prepare(1) | end';
    expect(answer(parallel, PHASE_2, RIVAL, 'Note over P: Scenario B')[0]!.findings[0]).toMatchObject({ verdict: 'no', line: 9 });
  });
});

it.each([
  [`${RIVAL} | ${ACCEPTS} ✓`, 'undecided'],
  [`${RIVAL} | ${ACCEPTS} | Note over P: the write succeeds`, 'undecided'],
  [`${RIVAL} | ${ACCEPTS} | Note over P: the write fails`, 'yes'],
  [`${PHASE_2} | Note over P: this violates agreement`, 'undecided'],
  [`${PHASE_2} | Note over P: nothing violates agreement`, 'yes'],
  [`${PHASE_2} | P -> Client: Chosen(Y)`, 'no'],
])('compares the outcome in “%s” with the messages', (text, verdict) => {
  expect(answer(PHASE_1, text)[0]!.findings[0]!.verdict).toBe(verdict);
});

eachByTier(it, { quick: 1, slow: 'all' }, [
  [`${ACCEPTS} (verloren)`, 'Chosen if these Accepts arrive: X in ballot 1.'],
  [`${ACCEPTS} | A2 -> A2: discard it`, 'Chosen if these Accepts arrive: X in ballot 1.'],
  [`Note over A1,A2: a partition begins | ${ACCEPTS}`, 'Chosen if these Accepts arrive: X in ballot 1.'],
  [`${ACCEPTS} | Note over P: the write succeeds`, CHOSEN],
  [`${PHASE_2} | Note over P: Feierabend`, CHOSEN],
  ['P -> A1: Accept(1, X) | P -> Client: success', 'Not determined: X in ballot 1.'],
  ['Note over A1,A2: later they accept X', 'None by the messages alone, but line 3 may state more.'],
  [`Note over A2: A2 crashes at some point | ${ACCEPTS}`, 'Not determined: X in ballot 1.'],
  [`A2 crashes | ${ACCEPTS}`, 'None.'],
  [`Note over P: crash-safe storage | ${PHASE_2}`, CHOSEN],
  [`${ACCEPTS} (Y ignored) | A1, A2 -> P: OK`, CHOSEN],
  ['Q -> A1, A2: Prepare(2) | A1, A2 -> Q: Promise(2, prev=1) | Q -> A1, A2: Accept(2, Y)', 'Chosen: Y in ballot 2.'],
  ['Q -> A1, A2, A3: Prepare(9) | A1, A2 -> Q: Promise(9, none) | A3 -> Q: Promise(9, 6, Z)', 'None.'],
  ['P -> A1, A2: never sends Accept(1, X)', 'None.'],
  [`${ACCEPTS} just before a crash | A1, A2 -> P: OK`, CHOSEN],
  [`${ACCEPTS} | A1 -> P: Accepted(1, A1)`, CHOSEN],
  [`alt too few | P -> A1: Prepare(2) | else | ${PHASE_2} | end`, CHOSEN],
  [`${PHASE_2} | opt | A1 -> P: Nack | end | A2 -> P: Nack if it is stale`, CHOSEN],
  [`P -> Learner: Prepare(1) | P -> A1: Read | A1 -> P: rows | ${PHASE_2}`, CHOSEN],
  [`Note over A1: the old leader crashed | ${PHASE_2}`, CHOSEN],
  ['P -> A1, A2: Accept(1, v1=X) | A1, A2 -> P: Accepted(1, v1)', CHOSEN],
  ['P -> A1, A2: Accept(1, v=max(a, b)) | A1, A2 -> P: OK', 'Chosen: the value of ballot 1.'],
  ['P -> A1, A2: Accept broadcast | A1, A2 -> P: OK', 'Chosen: the value of ballot 1.'],
  [`${PHASE_2} | Note over P: a cluster of five acceptors`, 'None.'],
])('says what “%s” chooses', (text, summary) => {
  expect(answer(PHASE_1, text)[1]?.summary).toBe(summary);
});

it.each([
  'Accepted(1, false)',
  'Accept ❌',
  '❌ (Promise für 2 gegeben)',
  'Already promised 2',
  'No, I promised 2',
  "I won't accept",
  '未接受',
  'nicht akzeptiert',
])('reads “%s” as a rejection', (label) => {
  expect(answer(PHASE_1, RIVAL, ACCEPTS, `A1 -> P: ${label}`)[1]?.summary).toBe('None.');
});

it.each(['OK I will ignore anything below 1', 'Reject or Promise', 'Promise(0)'])('reads “%s” as a promise', (label) => {
  expect(answer('P -> A1, A2: Prepare(1)', `A1, A2 -> P: ${label}`, PHASE_2)[0]!.summary).toMatch(/^Yes\./);
});

it('prefers the field that is called a value to a word before the reported vote', () => {
  const promises = 'A1 -> P: Promise(8, none) | A2 -> P: Promise(8, 投过(6,v=TAN))';
  expect(answer('P -> A1, A2: Prepare(8)', promises, 'P -> A1, A2: Accept(8, TAN)')[1]!.summary).toMatch(/^Chosen: TAN/);
});

it('orders symbolic ballots by a comparison in any label', () => {
  expect(answer('P -> A: Prepare(n) | Q -> A: Prepare(m) | A -> Q: Nack (m < n) | P -> A: Accept(n, X)')[1]!.summary).toBe(
    'Chosen: X in ballot n.',
  );
});

it('names the alternatives that it has not checked', () => {
  expect(answer(PHASE_1, 'alt', ACCEPTS, 'else | P -> A1: Accept(1, Y) | end')[0]!.summary).toBe(
    'Yes. The alternatives on line 6 are not checked.',
  );
});
