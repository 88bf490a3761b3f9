import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import type { ClaimKind } from '../../../core/claims/claim.ts';
import { buildBoardFrame } from '../../../core/steps/display/project-board.ts';
import { openSteppedScenario } from '../../../core/steps/testing.ts';
import { findColoredRanges, type NameColors } from '../../../core/view/board/caption-colors.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { buildViewFrame } from '../../../core/view/project-frame.ts';
import { explainFrame } from './explain-frame.ts';

function framesOf(scenario: string): Frame[] {
  const { index, source, start } = openSteppedScenario(scenario);
  return [...index.between(start, start + 300)].map((step) => {
    const moment = source.momentAt(step.event);
    return {
      ...buildViewFrame(moment.world, { firstSlot: null, slots: 16 }, moment.checks, 'An event.', { violation: null }),
      board: buildBoardFrame(moment, source, index, { view: 'both', position: step }),
    };
  });
}

const failover = framesOf('failover');
const frameAt = (kind: ClaimKind): Frame => failover.find(({ board }) => board!.step!.kind === kind)!;

const listColored = (text: string, colors: NameColors): string[] =>
  findColoredRanges(text, colors).map(({ start, end, color }) => `${text.slice(start, end)}: ${color}`);

it.each([
  ['crash', 'n5: var(--bad)'],
  ['campaign', 'ballot 2.n1: var(--n1)'],
  ['election-request', 'Prepare: var(--n1)'],
  ['fill', 'gap: var(--warn)'],
  ['fill', 'no-op: var(--n1)'],
] as const)('colors a step of the kind %s with “%s”', (kind, expected) => {
  const { headline, sentences, colors } = explainFrame(frameAt(kind), false);
  expect(listColored([headline, ...sentences].join(' '), colors!)).toContain(expected);
});

it('colors only whole names, and none that a notation makes look like other words', () => {
  const text = 'A vote of n1 for v=1 in slot 1 has ballot 2.n1, unlike v=12 on n12.';
  const colors = new Map(Object.entries({ n1: 'red', 'v=1': 'blue', '2.n1': 'green', 'ballot 2.n1': 'green' }));
  expect(listColored(text, colors)).toEqual(['n1: red', 'v=1: blue', 'ballot 2.n1: green']);
  const lettered = new Map(Object.entries({ A: 'red', B: 'red', 1: 'blue', '2.1': 'green', 'ballot 2.1': 'green' }));
  expect(listColored('A vote of B for 1 in slot 1 has ballot 2.1, after 2.1 ms.', lettered)).toEqual(['B: red', 'ballot 2.1: green']);
});

it('keeps a step’s caption after the step, and adds the last event only while paused', () => {
  const atStep = frameAt('campaign');
  const later = { ...atStep, event: atStep.event + 1, board: { ...atStep.board!, step: null } };
  expect(explainFrame(later, true)).toEqual(explainFrame(atStep, false));
  expect(explainFrame(later, false)).toEqual({ ...explainFrame(atStep, false), lastEvent: 'An event.' });
});

eachByTier(it, { quick: 1, slow: 'all' }, ['failover', 'raft-figure-7'])('names no ballot or term for beginners in %s', (scenario) => {
  const frames = framesOf(scenario);
  const headlines = (hidesBallots: boolean): string => frames.map((frame) => explainFrame(frame, false, { hidesBallots }).headline).join();
  expect(headlines(false)).toMatch(/(ballot|term) \d/);
  expect(headlines(true)).not.toMatch(/(ballot|term) \d|(higher|earlier) a /);
});

it('names the leader once during fast playback, and says how to get the steps back', () => {
  const frame = frameAt('fill');
  const fast = { ...frame, board: { ...frame.board!, step: null, recentStep: null } };
  const { headline, sentences } = explainFrame(fast, true, { suggestsAutoSpeed: true });
  expect([headline.match(/n1 leads/g), sentences]).toEqual([['n1 leads'], [expect.stringContaining('auto')]]);
});

it.each([
  ['eager', 'n1 | n2 n3', 'After the election, write to each side.'],
  ['eager', 'n1 n2 | n3', 'Try a write on each side: click a node.'],
  ['lazy', 'n1 | n2 n3', 'Try a write on each side: click a node.'],
])('suggests waiting only for an election that starts by itself: %s, %s', { tags: ['slow'] }, (election, groups, suggestion) => {
  const frames = framesOf(`cluster 3 clients=0 election=${election}\ntimeout n1\nrun 100ms\npartition ${groups}`);
  expect(explainFrame(frames[0]!, false, { suggestsExperiment: true }).sentences.at(-1)).toBe(suggestion);
});

it('suggests no experiment with a rule off', { tags: ['slow'] }, () => {
  const [frame] = framesOf('cluster 3 clients=0 break=own-value\ntimeout n1\nrun 100ms\npartition n1 | n2 n3');
  expect(explainFrame(frame!, false, { suggestsExperiment: true })).toEqual(explainFrame(frame!, false));
});

it('says that a caption is about an earlier moment if it is no longer true in a paused run', () => {
  const atStep = frameAt('campaign');
  const { headline } = atStep.board!.step!;
  const later = (isCaptionPast: boolean): Frame => ({
    ...atStep,
    event: atStep.event + 1,
    board: { ...atStep.board!, step: null, ...(isCaptionPast && { isCaptionPast }) },
  });
  expect(explainFrame(later(true), false).headline).toBe(`Earlier: ${headline}`);
  expect(explainFrame(later(false), false).headline).toBe(headline);
});
