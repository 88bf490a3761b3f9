// Draws runs of Paxos for one value at each screen size, and checks that the picture is complete, readable and true.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { nodeName, withNotation } from '../../../base/index.ts';
import { BOARD_VIEWS } from '../../history/run-annotations.ts';
import { drawRunFigure } from '../../print/run-figure.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import { coversNodeOrClients, overlapArea } from '../board/cluster-layout.ts';
import { listTexts, sceneAtEnd, scenesOfSteps, SCREENS } from '../board/cluster-testing.ts';
import { describeBoardView, drawBoardView } from '../board/draw-view.ts';
import { buildLegend } from '../board/legend.ts';
import { listLabels } from '../board/message-tokens.ts';
import { withoutAnswers } from '../board/without-answers.ts';
import { describeNodeFrame } from '../describe-cluster.ts';
import { findOvertakingRow } from '../row-diagram/row-order.ts';
import { describeDiagramRow, listDiagramRows } from '../row-diagram/rows.ts';
import { imageColorsOf, nodeColor, THEME_COLORS } from '../drawing/colors.ts';

const MIN_TEXT_PIXELS = 9;

/** Two proposers compete. Without separate proposers, they are the first and the last acceptor. */
const duel = (acceptors: number, proposers: number, learners: number): string => `
cluster ${acceptors} one-value=yes proposers=${proposers} learners=${learners}
propose n${proposers === 0 ? 1 : acceptors + 1} tea
run 15ms
propose n${acceptors + proposers} milk
run 100ms
crash n1
run 1ms`;

const listNames = (prefix: string, count: number): string[] => Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`);

/** Returns everything that is drawn or read aloud, in every view. */
const allTextOf = (scene: BoardScene): string =>
  BOARD_VIEWS.flatMap((view) => [
    ...listTexts(drawBoardView(scene, view, SCREENS['1920×1080']!).shapes).map(({ text }) => text),
    ...describeBoardView(scene, view),
  ]).join('\n');

function findProblems(scene: BoardScene, area: BoardArea): string[] {
  const { shapes, cluster } = drawBoardView(scene, 'both', area);
  const texts = listTexts(shapes).filter(({ text }) => text.length > 1);
  const problems: string[] = [];
  for (const drawn of texts) {
    const { text, size, x, y, w } = drawn;
    if (text.includes('…') || x < w / 2 - 1 || x + w / 2 > area.width + 1 || y < 0 || y > area.height) problems.push(`${text} is cut`);
    if (size < (area.minFontSize ?? MIN_TEXT_PIXELS)) problems.push(`${text} is too small`);
    if (texts.some((other) => other !== drawn && overlapArea(other, drawn) > 0)) problems.push(`${text} overlaps other text`);
  }
  for (const { box, lines } of listLabels(cluster!.tokens))
    if (coversNodeOrClients(cluster!.layout, box)) problems.push(`${lines[0]} covers a node`);
  const ofCluster = listTexts(cluster!.shapes)
    .map(({ text }) => text)
    .join(' ');
  for (const { id, oneValue, promised, disk } of scene.frame.nodes) {
    const { role, wanted, decision } = oneValue!;
    const isStatusFree = disk.sync === null && decision === null;
    const facts = [nodeName(id), role === 'acceptor' && promised?.text, isStatusFree && wanted && `wants ${wanted}`];
    for (const fact of facts) if (fact && !ofCluster.includes(fact)) problems.push(`${fact} is missing`);
  }
  return problems;
}

eachByTier(describe, { quick: 1, slow: 2 }, [
  [1, 1, 0],
  [9, 2, 1],
  [3, 0, 0],
  [3, 2, 1],
  [5, 0, 1],
  [5, 3, 0],
  [9, 0, 0],
])('%i acceptors, %i proposers and %i learners', (acceptors, proposers, learners) => {
  it.each([
    ['A', 'P', 'L'],
    ['Acceptor_', 'Proposer_', 'Learner'],
  ])('are readable on every screen with names such as %s1', (a, p, l) => {
    const names = [...listNames(a, acceptors), ...listNames(p, proposers), ...listNames(l, learners)].join();
    const problems = withNotation({ names, values: 'plain' }, () => {
      const scenes = scenesOfSteps(openSteppedScenario(duel(acceptors, proposers, learners)));
      expect(scenes.length).toBeGreaterThan(4);
      return Object.entries(SCREENS).flatMap(([screen, area]) =>
        scenes.flatMap((scene) => findProblems(scene, area)).map((problem) => `${screen}: ${problem}`),
      );
    });
    expect([...new Set(problems)]).toEqual([]);
  });
});

it.each([0, 2])('uses no word of Multi-Paxos with %i separate proposers', { tags: ['slow'] }, (proposers) => {
  for (const scene of scenesOfSteps(openSteppedScenario(`${duel(3, proposers, 1)}\nisolate n2\nrestart n1\nrun 1s`))) {
    const { frame, colors } = scene;
    const legend = Object.values(buildLegend(frame, colors)).flatMap((marks) => marks.map(([, meaning]) => meaning));
    const figures = BOARD_VIEWS.map((view) => drawRunFigure(frame, { view, answers: 'all' }));
    const printed = figures.flatMap(({ title, description, shapes }) => [title, description, ...listTexts(shapes).map(({ text }) => text)]);
    const text = [allTextOf(scene), ...legend, ...printed, ...frame.nodes.map((node) => describeNodeFrame(node, frame.at))].join('\n');
    expect(text).not.toMatch(/\b(lead|follower|candidate|elect|heartbeat|client|slot|logs?\b|no-op)/i);
  }
});

it('hides the chosen value and the decisions during a question', () => {
  const scene = sceneAtEnd(duel(3, 2, 1));
  expect(allTextOf(scene)).toMatch(/Chosen: v=milk[^]*learned v=milk[^]*v=milk is chosen/);
  expect(allTextOf(withoutAnswers(scene))).not.toMatch(/Chosen: [^?]|learned|is chosen/);
});

it('shows both values after a violation, although the first votes have been replaced', () => {
  const scene = sceneAtEnd(`cluster 3 exact one-value=yes proposers=2 break=own-value
propose n4 tea
run 1s
propose n5 milk
run until violation
go on
run 1s`);
  expect(allTextOf(scene)).toMatch(/Chosen: v=tea and v=milk[^]*v=tea is chosen[^]*v=milk is chosen/);
});

it('marks an Accept as sent before the promise that it did not wait for', () => {
  const scene = sceneAtEnd('cluster 3 exact one-value=yes proposers=1\npropose n4 tea\nrun 25ms');
  const rows = listDiagramRows(scene);
  const describeRow = (index: number): string => describeDiagramRow(scene, rows[index]!);
  expect(describeRow(6)).toBe('Accept 1.n4: v=tea from n4 to n1 is in flight');
  expect(describeRow(findOvertakingRow(rows, 6))).toBe('Promise 1.n4 from n3 to n4 arrived');
  expect(findOvertakingRow(rows, 5)).toBe(-1);
});

it.each([1, 3, 9])('gives the first colors to the proposers of %i acceptors', (nodes) => {
  const colors = imageColorsOf('light', { oneValue: true, nodes, proposers: 2, learners: 0 });
  expect([nodeColor(colors, nodes + 1), nodeColor(colors, nodes + 2)]).toEqual(THEME_COLORS.light.nodes.slice(0, 2));
});

it('says which replies have yet to reach a proposer', () => {
  const start = 'cluster 3 exact one-value=yes proposers=2\npropose n4 tea\n';
  expect(allTextOf(sceneAtEnd(`${start}run 15ms`))).toContain('awaits 2 promises');
  expect(allTextOf(sceneAtEnd(`${start}run 30ms`))).toContain('awaits 2 votes');
  expect(allTextOf(sceneAtEnd(`${start}crash n1\ncrash n2\nrun 30ms`))).toContain('awaits 1 promise');
  expect(allTextOf(sceneAtEnd(`${start}run 100ms`))).not.toContain('awaits');
});

it('calls no value chosen that only a quorum of the rule switch small-quorum has', () => {
  const text = allTextOf(sceneAtEnd('cluster 3 exact one-value=yes break=small-quorum\nisolate n1\npropose n1 tea\nrun until violation'));
  expect(text).toContain('Chosen: nothing yet');
});
