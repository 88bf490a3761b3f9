import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { makeRandomStream, pickRandom, randomBelow } from '../../../../base/index.ts';
import { propertySeed, propertySeeds } from '../../../../base/seed-testing.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { readSequence } from '../parse/read-sequence.ts';
import { answerSequence } from './answer-sequence.ts';
import type { MessageAnswer, MessageFinding } from './message-answer.ts';
import { answerLines, multicast, replies, sequenceOf } from './testing.ts';

const findingOf = (lines: readonly string[]): MessageFinding => answerLines(lines)[0]!.findings[0]!;
const PREPARED = multicast('P', 'A B C', 'Prepare(1)');
const CHOSEN = [...PREPARED, ...multicast('P', 'A B', 'Accept(1, X)')];
const SEEN = [...PREPARED, 'P -> A: Accept(1, X)', ...multicast('Q', 'A B', 'Prepare(2)')];

describe('a possible sequence', () => {
  it.each([
    ['omitted promises', CHOSEN, 'P receives Promise(1) from A, B and C.', 'Chosen: X in ballot 1.'],
    ['an omitted Phase 1', multicast('P', 'A B C', 'Accept(1, X)'), 'Prepare(1) from P reaches A and B.', 'Chosen: X in ballot 1.'],
    ['an omitted Reject', [...SEEN, 'P -> B: Accept(1, X)'], 'At line 7, B rejects Accept(1), because it has promised ballot 2.', 'None.'],
    [
      'a vote from before the text',
      [...multicast('P', 'A B C', 'Prepare(5)'), 'C -> P: Promise(5, 3, X)'],
      'Accept(3) from Other reaches C.',
      'Not determined: X in ballot 3.',
    ],
    [
      'a vote without a ballot',
      [...PREPARED, 'C -> P: Promise(1, value="X")'],
      'ballot old1 of Other',
      'Not determined: X in ballot old1.',
    ],
    ['a Reject without a cause', [...PREPARED, 'C -> P: Reject'], 'Prepare(1+) from Other reaches C.', 'None.'],
    ['an omitted Phase 2', [...PREPARED, 'P -> C: Decided(X)'], 'Accept(1) from P reaches A and B.', 'Chosen: X in ballot 1.'],
    [
      'a promise that must be lost',
      [...SEEN, 'Q -> C: Prepare(2)', 'Q -> B: Accept(2, Y)'],
      'Q does not receive Promise(2) from A',
      'None.',
    ],
    [
      'a promise beyond the majority',
      [...SEEN, 'Q -> C: Prepare(2)', ...replies('B C A', 'Q', 'Promise(2)'), 'Q -> B: Accept(2, Y)'],
      'without Promise(2) from A',
      'None.',
    ],
    [
      'a value that depends on the promises',
      [...SEEN, 'Q -> C: Prepare(2)', ...multicast('Q', 'B C', 'Accept(2)')],
      'Q receives',
      'Chosen: the value of ballot 2.',
    ],
    ['a value that the promises force', [...SEEN, ...multicast('Q', 'B C', 'Accept(2)')], 'Q receives', 'Chosen: X in ballot 2.'],
    [
      'an omitted own vote',
      [...multicast('S2', 'S1 S3', 'Prepare(1)'), 'S1 -> S2: Prepare(2)', 'S1 -> S2: Accept(2, X)'],
      'S1 also handles its own Prepare(2) and Accept(2).',
      'Chosen: X in ballot 2.',
    ],
  ])('may have %s', (_title, lines, inference, chosen) => {
    const [possible, answer] = answerLines(lines);
    expect(possible!.findings[0]).toMatchObject({ verdict: 'yes', scenario: expect.stringContaining('expect') as string });
    expect(possible!.findings[0]!.inferences!.join(' ')).toContain(inference);
    expect(answer!.summary).toBe(chosen);
  });

  it('names the line that breaks a rule unless requests are added', () => {
    const [{ summary, findings }] = answerLines(multicast('P', 'A B C', 'Accept(1, X)')) as [MessageAnswer];
    expect(summary).toBe('Yes, with 2 requests that the text does not show.');
    expect(findings[0]!.reason).toContain('line 1 would break rule L1');
  });
});

it.each([
  [
    'A1',
    [...multicast('Q', 'A B C', 'Prepare(2)'), 'A -> Q: Promise(2)', 'P -> A: Prepare(1)', 'A -> P: Promise(1)'],
    'A must reject Prepare(1), because Prepare(2) at line 1',
    undefined,
  ],
  [
    'A2',
    [...PREPARED, 'P -> A: Accept(1, X)', 'A -> P: Accepted', 'Q -> A: Prepare(2)', 'A -> Q: Promise(2, none)'],
    'A has last voted for X in ballot 1',
    undefined,
  ],
  ['A3', [...SEEN, 'B -> Q: Promise(2)', 'P -> B: Accept(1, X)', 'B -> P: Accepted(1, X)'], 'B must reject Accept(1)', 'ignore-promise'],
  [
    'L1',
    ['P -> A: Prepare(1)', 'P -x B: Prepare(1)', 'P -x C: Prepare(1)', 'P -> A: Accept(1, X)'],
    'from P to B is lost at line 2',
    'small-quorum',
  ],
  [
    'L3',
    [...CHOSEN, ...multicast('Q', 'B C', 'Prepare(2)'), ...replies('A B', 'P', 'Accepted(1)'), 'Q -> C: Accept(2, Y)'],
    'B reports X in ballot 1',
    'own-value',
  ],
  [
    'L3',
    [...SEEN, 'B -> Q: Promise(2, none)', 'A -> Q: Promise(2, 1, X)', 'Q -> B: Accept(2, Y)'],
    'A reports X in ballot 1 and B reports no vote',
    'own-value',
  ],
  ['L5', [...CHOSEN, 'P -> C: Accept(1, Y)'], 'X at line 4, and Y here', undefined],
  ['R1', [...CHOSEN, 'P -> C: Decided(Y)'], 'a majority has voted for X in ballot 1', undefined],
])('finds that a line breaks rule %s (case %#)', (rule, lines, reason, ruleSwitch) => {
  const finding = findingOf([...lines, 'P -> A: Prepare(1)']);
  expect(finding).toMatchObject({ verdict: 'no', rule, line: lines.length, reason: expect.stringContaining(reason) as string });
  expect(finding.switchOffers![0]?.ruleSwitch).toBe(ruleSwitch);
});

describe('a request that must arrive later than drawn', () => {
  const OVERTAKEN = [...SEEN, 'P -> B: Accept(1, X)', 'B -> P: Accepted(1, X)'];

  it('is impossible, with the delay as a footnote', { tags: ['slow'] }, () => {
    const { completion, switchOffers, ...finding } = findingOf(OVERTAKEN);
    const { description, inferences, scenario } = completion!;
    expect(finding).toMatchObject({ verdict: 'no', line: 8, rule: 'A3' });
    expect(description).toBe('The lines would be legal if a request arrives later than drawn.');
    expect(inferences).toContain('After line 7, the delayed Prepare(2) of line 6 reaches B.');
    expect(loadAndSetUpScenario(scenario!)).toMatchObject({ ok: true, value: { violation: null } });
    expect(switchOffers![0]!.ruleSwitch).toBe('ignore-promise');
  });

  it('is played if its acceptor crashes', () => {
    const lines = [...SEEN, 'A -> Q: Promise(2, none)', 'A crashes'];
    expect(findingOf(lines)).toMatchObject({ verdict: 'no', completion: { scenario: expect.any(String) as string } });
  });

  it('has no footnote if a later line rules out the delay', () => {
    const finding = findingOf([...OVERTAKEN, 'B -> Q: Promise(2, none)']);
    expect(finding).toMatchObject({ verdict: 'no', line: 8, rule: 'A3' });
    expect(finding.completion).toBeUndefined();
  });

  it('keeps its verdict if the search for delays reaches its limit', () => {
    const prepares = [1, 2, 3, 4, 5, 6].map((ballot) => `P${ballot} -> A, B, C: Prepare(${ballot})`);
    const lines = [...prepares, 'A -> P6: Promise(6)', 'P1 -> A: Accept(1, X)', 'A -> P1: Accepted'];
    expect(answerSequence(sequenceOf(lines), 400_000)[0]!.findings[0]).toMatchObject({ verdict: 'no', line: 9 });
  });
});

it.each([
  [[...CHOSEN, 'Phase 3: Learn', 'X is chosen', 'A crashes'], 'Yes.'],
  [[...CHOSEN, 'Phase 2 went wrong'], 'Yes. This answer covers the messages only, not the notes or remarks on line 6.'],
  [[...SEEN, 'P -> B: Accept(1, X)'], 'Yes. B must reject the request of line 7.'],
])('qualifies the summary with unchecked notes and omitted Rejects (case %#)', (lines, summary) => {
  expect(answerLines(lines)[0]!.summary).toBe(summary);
});

describe('the answer is undecided', () => {
  it('if an acceptor notifies a preempted proposer', () => {
    const lines = [...PREPARED, 'A -> P: Promise(1)', 'Q -> A: Prepare(2)', 'A -> P: Reject(1, promised=2)'];
    expect(findingOf(lines)).toMatchObject({ verdict: 'undecided', line: 6 });
  });

  it('if two proposers use one ballot', () => {
    expect(findingOf([...PREPARED, 'Q -> A: Prepare(1)'])).toMatchObject({ verdict: 'undecided', line: 4 });
  });

  it('if the search reaches its limit', () => {
    expect(answerSequence(sequenceOf(CHOSEN), 100)).toMatchObject([{ summary: 'Undecided.' }]);
  });
});

eachByTier(it, { slow: 1 }, [[8, propertySeed(1)], ...propertySeeds(2).map((seed): [number, number] => [50, seed])])(
  'answers random lines, and plays those that are possible (%i texts, seed %i)',
  (count, seed) => {
    const random = makeRandomStream(seed, 'random lines');
    const randomLine = (proposers: readonly string[]): string => {
      const ballot = 1 + randomBelow(random, 3);
      const [proposer, acceptor] = [proposers[ballot % 2]!, pickRandom(random, ['S1', 'S2', 'S3'])];
      const [value, arrow] = [pickRandom(random, ['X', 'X', 'Y']), randomBelow(random, 10) === 0 ? '-x' : '->'];
      const requests = [
        `Prepare(${ballot})`,
        `Prepare(${ballot})`,
        `Accept(${ballot})`,
        `Accept(${ballot}, ${value})`,
        `Decided(${value})`,
      ];
      const promises = ['', ', none', `, 1, ${value}`, `, value="${value}"`].map((vote) => `Promise(${ballot}${vote})`);
      const faulty = pickRandom(random, [proposer, acceptor]);
      return pickRandom(random, [
        ...requests.map((request) => `${proposer} ${arrow} ${acceptor}: ${request}`),
        ...[pickRandom(random, promises), `Accepted(${ballot}, ${value})`, 'Reject'].map(
          (reply) => `${acceptor} ${arrow} ${proposer}: ${reply}`,
        ),
        `${acceptor} -> Learner: Accepted(${ballot}, ${value})`,
        `Note over ${faulty}: crashes\nNote over ${faulty}: restarts`,
      ]);
    };
    for (let n = 0; n < count; n++) {
      const proposers = pickRandom(random, [
        ['P', 'Q'],
        ['S1', 'S3'],
      ]);
      const text = Array.from({ length: 3 + randomBelow(random, 8) }, () => randomLine(proposers)).join('\n');
      const read = readSequence(text);
      if (!read.ok) continue;
      const {
        verdict,
        reason,
        scenario,
        runNotes = [],
        inferences = [],
        switchOffers = [],
        correctedRun,
      } = answerSequence(read.value)[0]!.findings[0]!;
      expect([reason, ...inferences, ...runNotes].join(' '), text).not.toMatch(/undefined|null|cannot play/);
      if (verdict === 'yes') expect(loadAndSetUpScenario(scenario!), text).toMatchObject({ ok: true, value: { violation: null } });
      if (correctedRun) expect(loadAndSetUpScenario(correctedRun.scenario), text).toMatchObject({ ok: true, value: { violation: null } });
      for (const offer of switchOffers) expect(loadAndSetUpScenario(offer.scenario).ok, text).toBe(true);
    }
  },
);
