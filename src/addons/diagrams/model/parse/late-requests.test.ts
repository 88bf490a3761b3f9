import { describe, expect, it } from 'vitest';
import { makeRandomStream } from '../../../../base/index.ts';
import { seedRangesByTier } from '../../../../base/tier-testing.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { judgeDiagram } from '../multi-paxos/testing.ts';
import { answerLines } from '../solve/testing.ts';
import { makeOvertakingRun } from '../testing/overtaking-run.ts';

const judge = (...parts: string[]): ReturnType<typeof judgeDiagram> => judgeDiagram(parts.join('\n').replaceAll(' | ', '\n'));

const PLUM = 'P -> A, B: Prepare(4) | P -> A, B: Accept(4, plum)';
const OVERTAKER = 'Q -> B, C: Prepare(6) | B, C -> Q: Promise(6, none)';
const PEAR = 'Q -> B, C: Accept(6, pear)';

describe('a Reject that shows a late Accept', () => {
  it('decides the verdict, the chosen value and the run', () => {
    const text = [PLUM, OVERTAKER, 'B -> P: Reject(4, promised=6)', PEAR].flatMap((part) => part.split(' | '));
    const [possible, chosen] = answerLines(text);
    expect(possible!.summary).toBe('Yes. The replies show a late arrival for line 2.');
    expect(chosen!.findings.map(({ outcome }) => outcome)).toEqual(['Not chosen', 'Chosen']);
    const { scenario } = possible!.findings[0]!;
    expect(scenario).toMatch(/deliver Prepare n5 -> n2.*deliver Accept n4 -> n2.*deliver Reject n2.*expect chosen 1 v=pear/s);
    expect(loadAndSetUpScenario(scenario!)).toMatchObject({ ok: true, value: { violation: null } });
  });

  it.each([
    ['A2', 'Q -> A: Prepare(6) | A -> Q: Promise(6, none)'],
    ['L5', `${PEAR} | Q -> A: Accept(6, fig)`],
    ['R1', `${PEAR} | plum is chosen`],
  ])('does not excuse a violation of rule %s', (rule, lines) => {
    expect(judge(PLUM, OVERTAKER, 'B -> P: Nack', lines)).toMatchObject({ verdict: 'no', rule });
  });

  it('may follow a server’s own Prepare', () => {
    const text = 'S1 -> S2, S3: Prepare(1) | S1 -> S2: Accept(1, plum) | S2 -> S3: Prepare(2) | S2 -> S1: Nack | S2 -> S3: Accept(2, pear)';
    expect(judge(text)).toMatchObject({ verdict: 'yes', chosen: ['pear in ballot 2'], scenario: expect.any(String) as string });
  });

  it.each([
    ['Nack(4)', []],
    ['Nack(4, slot=2)', ['slot 1 (plum)']],
  ])('applies to the open Accepts that %s may answer', (reject, chosen) => {
    const accepts = 'P -> A, B: Accept(4, slot=1, plum) | P -> A, B: Accept(4, slot=2, fig)';
    const result = judge('P -> A, B: Prepare(4)', accepts, 'Q -> B, C: Prepare(6)', `B -> P: ${reject}`);
    expect(result).toMatchObject({ verdict: 'yes', chosen, scenario: expect.any(String) as string });
  });
});

const EARLY_PREPARE = 'P -> A, B: Prepare(4) | Q -> B, C: Prepare(6) | P -> A, B: Accept(4, plum)';

it.each([
  ['its Promise reports the vote', 'B -> Q: Promise(6, 4, plum)'],
  ['its Promise follows the Accepted', 'B -> P: Accepted(4) | B -> Q: Promise(6)'],
])('delays a Prepare if %s', (_title, replies) => {
  expect(judge(EARLY_PREPARE, replies)).toMatchObject({ verdict: 'yes', chosen: ['plum in ballot 4'] });
});

it('delays a Prepare that only other acceptors answer, if this one grants a lower ballot', () => {
  const text = `${EARLY_PREPARE} | C -> Q: Promise(6) | B -> P: Accepted(4)`;
  expect(judge(text)).toMatchObject({ verdict: 'yes', chosen: ['plum in ballot 4'], scenario: expect.any(String) as string });
  expect(judge(text, PEAR)).toMatchObject({ verdict: 'no', rule: 'L3' });
});

it.each([
  ['an Accept without a reply', `${PLUM} | ${OVERTAKER}`, 'A2'],
  ['a Prepare whose replies are all omitted', `${EARLY_PREPARE} | B -> P: Accepted(4)`, 'A3'],
  ['a Prepare whose Promise comes first', `${EARLY_PREPARE} | B -> Q: Promise(6) | B -> P: Accepted(4)`, 'A3'],
  ['a Prepare whose Promise denies the vote', `${EARLY_PREPARE} | B -> P: Accepted(4) | B -> Q: Promise(6, none)`, 'A3'],
  ['an Accept that is also confirmed', `${PLUM} | B -> P: Accepted(4) | ${OVERTAKER} | B -> P: Nack`, 'A2'],
])('does not delay %s', (_title, text, rule) => {
  expect(judge(text)).toMatchObject({ verdict: 'no', rule });
});

for (const { seeds, label, tags } of seedRangesByTier({ quick: 1, slow: 3, soak: 300 }))
  it(`finds what a run with overtaken requests chooses, with ${label}`, { tags }, () => {
    for (const seed of seeds)
      for (const slots of [[1], [1, 2]]) {
        const { text, chosen } = makeOvertakingRun(makeRandomStream(seed, 'overtaking'), slots);
        const result = judgeDiagram(text);
        const report = `seed ${seed}\n${text}\n${result.reason} ${result.runNotes?.join(' ') ?? ''}`;
        expect(result.verdict, report).toBe('yes');
        expect(new Set(result.chosen.map((subject) => /[a-z]+\d/.exec(subject)![0])), report).toEqual(new Set(chosen.values()));
        if (slots.length === 1) expect(result.scenario, report).not.toBeNull();
        for (const [slot, value] of result.scenario === null ? [] : chosen)
          expect(result.scenario, report).toContain(`chosen ${slot} v=${value}`);
      }
  });
