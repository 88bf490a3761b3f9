import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { setCurrentNotation } from '../../../../base/index.ts';
import { openSteppedScenario } from '../../../../core/steps/testing.ts';
import { answerWhy, type WhyQuestion } from '../../../../core/steps/why/answer-why.ts';
import type { Step } from '../../../../core/view/board/step.ts';

const MAX_STEPS = 20;

beforeAll(() => setCurrentNotation({ values: 'plain' }));
afterAll(() => setCurrentNotation({}));

const stepsOf = (lines: readonly string[]): Step[] => [...openSteppedScenario(lines.join('\n')).index.between(0, 500)];
const textOf = ({ headline, sentences }: Step): string => [headline, ...sentences].join(' ');

describe.each([
  ['automatic delivery', false, []],
  ['delivery by hand', true, []],
  ['delivery by hand with pauses', true, ['run 50ms']],
] as const)('a directed example on five servers, with %s', (_name, byHand, pause) => {
  const deliver = (type: string, from: string, to: string): string[] => (byHand ? [`deliver all ${type} ${from} -> ${to}`, ...pause] : []);
  const othersIn = (nodes: string, node: string): string[] => nodes.split(' ').filter((other) => other !== node);
  const prepare = (node: string, value: string, round: number, to: string): string[] => [
    `propose ${node} ${value} ballot ${round} to ${to}`,
    'run 50ms',
    ...othersIn(to, node).flatMap((other) => deliver('Prepare', node, other)),
    'run 50ms',
    ...othersIn(to, node).flatMap((other) => deliver('Promise', other, node)),
    'run 1ms',
  ];
  const accept = (node: string, to: string): string[] => [
    `send Accept ${node} to ${to}`,
    ...othersIn(to, node).flatMap((other) => deliver('Accept', node, other)),
    'run 50ms',
  ];
  const cluster = `cluster 5 one-value=yes by-hand=${byHand ? 'yes' : 'no'}`;
  const first = [cluster, ...prepare('n1', 'X', 3, 'n1 n2 n3')];
  const second = prepare('n5', 'Y', 4, 'n3 n4 n5');
  const adoption = 'n5 must give up Y and propose X, in case X is already chosen.';

  it.each([
    ['an already chosen value', [...accept('n1', 'n1 n2 n3'), ...second], adoption, 'X was chosen in ballot 3.n1.'],
    ['a value that is seen', [...accept('n1', 'n3'), ...second], adoption, 'X was chosen in ballot 4.n5.'],
    [
      'a value that is not seen',
      [...accept('n1', 'n1'), ...second, ...accept('n1', 'n2 n3')],
      'n5 is free to propose its own value, Y.',
      'Y was chosen in ballot 4.n5.',
    ],
  ])('explains %s', (_case, lines, selection, outcome) => {
    const headlines = stepsOf([...first, ...lines, ...accept('n5', 'n3 n4 n5')]).map(({ headline }) => headline);
    expect(headlines).toContain(selection);
    expect(headlines.at(-1)).toBe(outcome);
    expect(headlines.length).toBeLessThanOrEqual(MAX_STEPS);
  });

  it('explains two rounds of a livelock', () => {
    const retries = [...prepare('n1', 'X', 5, 'n1 n2 n3'), ...accept('n5', 'n3 n4 n5'), ...prepare('n5', 'Y', 6, 'n3 n4 n5')];
    const steps = stepsOf([...first, ...second, ...accept('n1', 'n1 n2 n3'), ...retries, ...accept('n1', 'n1 n2 n3')]);
    expect(steps.filter(({ kind }) => kind === 'requests-rejected' || kind === 'votes-cast')).toHaveLength(3);
    expect(steps.at(-1)!.headline).toBe('Nothing is chosen yet.');
    expect(steps.length).toBeLessThanOrEqual(MAX_STEPS);
  });
});

it('shows the delay of a whole broadcast as one step', () => {
  const steps = stepsOf(['cluster 3 exact one-value=yes', 'propose n1 tea', 'run until sent Accept', 'delay all Accept by 40ms']);
  expect(steps.filter(({ kind }) => kind === 'deliveries-changed').map(textOf)).toEqual([
    'The Accept messages from n1 to n2 and n3 are delayed by 40 ms.',
  ]);
});

it('says when a broken rule lets a second value be chosen, and again in the summary', () => {
  const steps = stepsOf(['one-phase']).filter(({ headline }) => headline === 'Both tea and milk are chosen.');
  expect(steps.map(({ kind }) => kind)).toEqual(['conflicting-choice', 'summary']);
});

it('has a caption for each message that is delivered by hand, and no summary while others wait', () => {
  const lines = ['cluster 3 one-value=yes proposers=1 by-hand=yes', 'propose n4 tea', 'run 5ms'];
  const clicks = ['Prepare n4 -> n1', 'Promise n1 -> n4', 'Prepare n4 -> n2', 'Prepare n4 -> n3', 'Promise n2 -> n4', 'Promise n3 -> n4'];
  const captions = clicks.map((click) => {
    lines.push(`deliver ${click}`, 'run 5ms');
    return stepsOf(lines).at(-1)!;
  });
  expect(captions.map(textOf)).toMatchInlineSnapshot(`
    [
      "n1 promises to reject anything below ballot 1.n4. It reports no vote. n1 waits 929 µs for fsync before sending Promise. fsync makes a write safe on disk. Until it ends, a crash could erase the write, so the reply must wait.",
      "n4 counts the Promise from n1. It has counted 1 promise for ballot 1.n4, and it needs 2.",
      "n1 and n2 promise to reject anything below ballot 1.n4. They report no vote. n1 has waited 929 µs, and n2 waits 1.08 ms for fsync before sending Promise. fsync makes a write safe on disk. Until it ends, a crash could erase the write, so the reply must wait.",
      "n1, n2 and n3 promise to reject anything below ballot 1.n4. They report no vote. n1 and n2 have waited 929 µs to 1.08 ms, and n3 waits 1.05 ms for fsync before sending Promise. fsync makes a write safe on disk. Until it ends, a crash could erase the write, so the reply must wait.",
      "n4 is free to propose its own value, tea. It has promises from n1 and n2, and none of them reports a vote. n4 sends Accept for tea in ballot 1.n4 to n1, n2 and n3.",
      "n4 ignores the Promise from n3. It is no longer collecting promises for ballot 1.n4.",
    ]
  `);
  const { index } = openSteppedScenario(lines.join('\n'));
  expect(captions.map((step) => index.upTo(step, 1, Infinity, 'all')[0]!.headline)).toEqual(captions.map(({ headline }) => headline));
});

const DUEL = [
  'cluster 3 exact one-value=yes proposers=2',
  'propose n4 tea',
  'run until sent Promise',
  'propose n5 milk',
  'drop next Decided to n4',
  'run 2s',
];

it('explains a rejection, the backoff and the retry', () => {
  expect(stepsOf(DUEL).map((step) => `${step.episode}: ${textOf(step)}`)).toMatchInlineSnapshot(`
    [
      "Start: 5 nodes use Paxos to choose one value. That takes promises and then votes from a quorum: 2 of 3 acceptors. n4 and n5 are the proposers, and n1, n2 and n3 are the acceptors.",
      "n4 prepares: n4 wants tea, and starts an attempt with ballot 1.n4. n4 sends Prepare for ballot 1.n4 to n1, n2 and n3. A ballot is a round and a node. The round is higher than any that the node has seen.",
      "n4 prepares: n1, n2 and n3 promise to reject anything below ballot 1.n4. They report no vote. n1, n2 and n3 wait 1 ms for fsync before sending Promise. fsync makes a write safe on disk. Until it ends, a crash could erase the write, so the reply must wait.",
      "n5 prepares: n5 wants milk, and starts an attempt with ballot 1.n5. n5 sends Prepare for ballot 1.n5 to n1, n2 and n3. This is Phase 1: each of them is asked to promise to reject lower ballots, and to report its vote.",
      "n4 proposes: n4 is free to propose its own value, tea. It has promises from n1 and n2, and none of them reports a vote. n4 sends Accept for tea in ballot 1.n4 to n1, n2 and n3.",
      "n4 proposes: n1, n2 and n3 promise to reject anything below ballot 1.n5. They report no vote.",
      "n4 proposes: n1, n2 and n3 reject tea in ballot 1.n4, because they have promised the higher ballot 1.n5. Nothing is chosen yet: no acceptor holds tea in ballot 1.n4, and a quorum is 2.",
      "n5 proposes: n5 is free to propose its own value, milk. It has promises from n1 and n2, and none of them reports a vote. n5 sends Accept for milk in ballot 1.n5 to n1, n2 and n3.",
      "n5 proposes: n4 abandons ballot 1.n4, because the Reject from n1 reports the higher ballot 1.n5. It backs off for a random time, here 375 ms, so that any other proposer can finish. Competing proposers can delay progress, but cannot get two different values chosen.",
      "n5 proposes: n1, n2 and n3 vote for milk in ballot 1.n5. n1, n2 and n3 wait 1 ms for fsync before sending Accepted. milk will be chosen once 2 acceptors have it on disk in ballot 1.n5. This is Phase 2: a node votes unless it has promised a higher ballot.",
      "n5 proposes: milk is now chosen. n1 and n2, a majority of the 3 acceptors, have voted for it in ballot 1.n5 and completed fsync. No running node knows that a value is chosen. The quorum of any later proposer includes one of these acceptors, so a chosen value never changes.",
      "Decision: n5 learns that milk is chosen. It has Accepted for ballot 1.n5 from n1 and n2. n5 sends Decided for milk to n1, n2, n3 and n4.",
      "Decision: n1, n2 and n3 learn that milk is chosen. They have Decided from n5. The Decided from n5 to n4 is lost. A sender cannot tell a lost message from a slow one.",
      "n4 prepares: n4 knows of no decision, so it tries again with ballot 2.n4. n4 sends Prepare for ballot 2.n4 to n1, n2 and n3.",
      "n4 prepares: n1, n2 and n3 promise to reject anything below ballot 2.n4. They report a vote for milk in ballot 1.n5.",
      "n4 proposes: n4 must give up tea and propose milk, in case milk is already chosen. It has promises from n1 and n2, which report a vote for milk in ballot 1.n5. n4 sends Accept for milk in ballot 2.n4 to n1, n2 and n3.",
      "n4 proposes: n1, n2 and n3 vote for milk in ballot 2.n4. milk was chosen in ballot 1.n5.",
      "Decision: n4 learns that milk is chosen. It has Accepted for ballot 2.n4 from n1 and n2. n4 sends Decided for milk to n1, n2, n3 and n5.",
      "Summary: milk was chosen in ballot 1.n5. n1, n2, n3, n4 and n5 know that milk is chosen.",
    ]
  `);
});

it('answers "Why?" about a proposer, a vote and the chosen value', () => {
  const { source, index, start } = openSteppedScenario(DUEL.join('\n'));
  const ask = (question: WhyQuestion): string[] => {
    const { state, causes } = answerWhy({ moment: source.momentAt(start), source, steps: index }, question);
    return [textOf(state), ...causes.map(({ claims }) => claims[0]!.kind)];
  };
  expect([ask({ kind: 'node', node: 4 }), ask({ kind: 'slot', slot: 1, node: 1 }), ask({ kind: 'slot', slot: 1, node: null })])
    .toMatchInlineSnapshot(`
    [
      [
        "n4 is a proposer. n4 wants tea, and has no attempt in progress. n4 knows that milk is chosen.",
        "attempt",
        "value-selected",
        "decision-learned",
      ],
      [
        "n1 holds a promise for ballot 2.n4, and a vote for milk in ballot 2.n4. milk was chosen in ballot 1.n5.",
        "promises-made",
        "value-selected",
        "votes-cast",
      ],
      [
        "milk was chosen in ballot 1.n5. n1, n2, n3, n4 and n5 know that milk is chosen.",
        "value-selected",
        "value-chosen",
      ],
    ]
  `);
});
