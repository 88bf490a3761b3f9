import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { nodeNameIn, notateProse } from '../../../../base/index.ts';
import { initialNodeCount } from '../../../../consensus/index.ts';
import { loadAndSetUpScenario, type LoadedScenario } from '../../../../core/scenario/open-scenario.ts';
import { openSteppedScenario } from '../../../../core/steps/testing.ts';
import type { MessageAnswer } from './message-answer.ts';
import { answerLines, answerRows, multicast, replies } from './testing.ts';

const MAX_STEPS = 20;
const scenarioOf = (answers: readonly MessageAnswer[]): string => answers[0]!.findings[0]!.scenario!;
const countSteps = (scenario: string): number => [...openSteppedScenario(scenario).index.between(0, 2_000)].length;

function load(scenario: string): LoadedScenario {
  const loaded = loadAndSetUpScenario(scenario);
  if (!loaded.ok) throw new Error(`${loaded.error}\n${scenario}`);
  return loaded.value;
}

function actorsOf(scenario: string): string {
  const { header, notation } = load(scenario);
  return Array.from({ length: initialNodeCount(header.config) }, (_, i) => nodeNameIn(notation, i + 1)).join(' ');
}

/** Lists the attempts as they are displayed, such as `P1 3`. */
function attemptsOf(scenario: string): string[] {
  const { journal, notation } = load(scenario);
  return journal.flatMap(({ input }) =>
    input.kind === 'propose' ? notateProse(`n${input.node} ${input.round!}.n${input.node}`, notation) : [],
  );
}

type Phase = readonly [request: string, receivers: string, rejecter?: string];
const [LEFT, RIGHT] = ['S1 S2 S3', 'S3 S4 S5'];

const STANDARD_CASES: readonly (readonly [title: string, chosen: string, phases: readonly Phase[]])[] = [
  [
    'a value that is already chosen',
    'Chosen: X in ballot 3.1.',
    [
      ['Prepare(3.1)', LEFT],
      ['Accept(3.1, X)', LEFT],
      ['Prepare(4.5)', RIGHT],
      ['Accept(4.5, X)', RIGHT],
    ],
  ],
  [
    'a value that is not chosen but seen',
    'Chosen: X in ballot 3.1.',
    [
      ['Prepare(3.1)', LEFT],
      ['Accept(3.1, X)', 'S3'],
      ['Prepare(4.5)', RIGHT],
      ['Accept(3.1, X)', 'S1 S2'],
      ['Accept(4.5, X)', RIGHT],
    ],
  ],
  [
    'a value that is not chosen and not seen',
    'Chosen: Y in ballot 4.5.',
    [
      ['Prepare(3.1)', LEFT],
      ['Accept(3.1, X)', 'S1'],
      ['Prepare(4.5)', RIGHT],
      ['Accept(3.1, X)', 'S2 S3', 'S3'],
      ['Accept(4.5, Y)', RIGHT],
    ],
  ],
  [
    'two rounds of a livelock',
    'None.',
    [
      ['Prepare(3.1)', LEFT],
      ['Prepare(3.5)', RIGHT],
      ['Accept(3.1, X)', LEFT, 'S3'],
      ['Prepare(4.1)', LEFT],
      ['Accept(3.5, Y)', RIGHT, 'S3'],
      ['Prepare(5.5)', RIGHT],
      ['Accept(4.1, X)', LEFT, 'S3'],
    ],
  ],
];

const toRows = (phases: readonly Phase[], width: number): string[] =>
  [1, 2, 3, 4, 5].map((server) =>
    phases.map(([request, receivers]) => (receivers.includes(`S${server}`) ? `${request} ` : '').padEnd(width)).join(''),
  );

const toDiagram = (phases: readonly Phase[], prefix: string, hasReplies: boolean): string[] =>
  phases.flatMap(([request, receivers, rejecter]) => {
    const proposer = `${prefix}${/\.(\d)/.exec(request)![1]!}`;
    const reply = request.replace('Prepare', 'Promise').replace('Accept', 'Accepted');
    const answers = receivers.split(' ').flatMap((from) => replies(from, proposer, from === rejecter ? 'Reject' : reply));
    return [...multicast(proposer, receivers, request), ...(hasReplies ? answers : [])];
  });

describe.each(STANDARD_CASES)('%s', (_title, chosen, phases) => {
  eachByTier(it, { quick: 1, slow: 'all' }, [
    ['rows', '', () => answerRows(toRows(phases, 0))],
    ['rows that are indented to show time', '', () => answerRows(toRows(phases, 16))],
    ['a diagram of five servers', '', () => answerLines(toDiagram(phases, 'S', true))],
    ['a diagram without replies', '', () => answerLines(toDiagram(phases, 'S', false))],
    ['a diagram with separate proposers', ' P1 P5', () => answerLines(toDiagram(phases, 'P', true))],
  ])('plays as %s with its own actors in at most 20 steps', (_form, proposers, answer) => {
    const answers = answer();
    expect(answers.slice(0, 2).map(({ summary }) => summary)).toEqual([expect.stringMatching(/^Yes\.( S3 must reject [^.]+\.)?$/), chosen]);
    expect(actorsOf(scenarioOf(answers)).split(' ').sort()).toEqual(`S1 S2 S3 S4 S5${proposers}`.split(' ').sort());
    expect(countSteps(scenarioOf(answers))).toBeLessThanOrEqual(MAX_STEPS);
  });
});

describe('the run of an example', () => {
  it('has two proposers in a duel, with the ballots as typed', () => {
    const scenario = scenarioOf(answerRows(['P6.2 A6.2 K P7.2', 'P6.2 P6.3 A6.2 K P7.2 A6.3 L P8.3', 'P6.3 A6.3 L P8.3']));
    // S2 rejects the Accept of 6.2, which it could not do with its own.
    expect(attemptsOf(scenario)).toEqual(['P2 6.2', 'S3 6.3', 'P2 7.2', 'S3 8.3']);
  });

  it.each([
    ['0', '3'],
    ['n', 'n+1'],
    ['6.2', '6.3'],
  ])('shows the ballots %s and %s', (low, high) => {
    const lines = [...multicast('P', 'A B C', `Prepare(${low})`), ...multicast('P', 'A B C', `Prepare(${high})`)];
    expect(attemptsOf(scenarioOf(answerLines(lines)))).toEqual([`P ${low}`, `P ${high}`]);
  });

  it('keeps the names that fit, and states the others', () => {
    const answers = answerLines(multicast('Constantinople', 'Acceptor1 Acceptor2 Acceptor3', 'Prepare(1)'));
    expect(actorsOf(scenarioOf(answers))).toBe('Acceptor1 Acceptor2 Acceptor3 P1');
    expect(answers[0]!.findings[0]!.runNotes![0]).toContain('Constantinople is P1');
  });

  it('keeps default names beside other names', () => {
    expect(actorsOf(scenarioOf(answerLines(multicast('P', 'n1 n2 n3', 'Prepare(1)'))))).toBe('n1 n2 n3 P');
  });

  it('sends only the requests of the text', () => {
    const lines = [...multicast('P', 'A B', 'Prepare(1)'), 'P -> C: Accept(1, X)'];
    const inputs = load(scenarioOf(answerLines(lines))).journal.map(({ input }) => input);
    expect(inputs.filter(({ kind }) => kind !== 'deliver')).toMatchObject([
      { kind: 'propose', to: [1, 2] },
      { message: 'Accept', to: [3] },
    ]);
  });
});

it.each([
  ['own-value', ['p1 a1A', 'p1 a1A p2 a2B', 'p2 a2B']],
  ['ignore-promise', ['p1 a1A', 'p1 p2 a2B a1A(ok)', 'p2 a2B']],
  ['amnesia', ['p1 a1A', 'p1 a1A reboot p2 a2B', 'p2 a2B']],
  ['vote-keeps-promise', ['p1 a2B a1A p3 a3A', 'p1 p2 p3 a3A', 'p2 a2B']],
  ['adopt-any-vote', ['p1 a1A p3 a3A', 'p1 p2 a2B p3 a3A', 'p2 a2B']],
  ['small-quorum', ['p1 a1A', 'p2 a2B', '-']],
  ['skip-phase-1', ['p1 a1A', 'p1 a1A a2B', 'a2B']],
])('offers %s first for %j, and the run violates an invariant', (ruleSwitch, rows) => {
  const [offer] = answerRows(rows)[0]!.findings[0]!.switchOffers!;
  expect(offer).toMatchObject({ ruleSwitch, description: expect.stringMatching(/\.$/) as string });
  expect(load(offer!.scenario).violation).not.toBeNull();
});
