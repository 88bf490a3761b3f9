import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { findPrintFaults, findTextCollisions } from '../../print/figure-testing.ts';
import { drawRunFigure } from '../../print/run-figure.ts';
import type { BoardScene } from '../board/board-scene.ts';
import { listTexts, SCREENS } from '../board/cluster-testing.ts';
import { drawBoard } from '../board/draw-board.ts';
import { describeBoardView, drawBoardView } from '../board/draw-view.ts';
import { withoutAnswers } from '../board/without-answers.ts';
import { THEME_COLORS } from '../drawing/colors.ts';
import { makeGroupShape, type ImageShape } from '../drawing/shapes.ts';
import { placeDots } from './draw-streams.ts';
import { loadScenesAt, overloadAndCure } from './load-testing.ts';

const LAPTOP = SCREENS['1366×650']!;
const textsOf = (scene: BoardScene): string[] => listTexts(drawBoardView(scene, 'both', LAPTOP).shapes).map(({ text }) => text);
const countShapes = (shapes: readonly ImageShape[]): number =>
  shapes.reduce((sum, shape) => sum + (shape.kind === 'group' ? countShapes(shape.shapes) : 1), 0);

function findLayoutFaults(scene: BoardScene): string[] {
  return Object.entries(SCREENS).flatMap(([screen, area]) => {
    const { shapes } = drawBoardView(scene, 'chart', area);
    // The page has a margin around the board.
    const image = { width: area.width + 4, height: area.height + 4, title: '', description: '', shapes: [makeGroupShape(2, 2, shapes)] };
    const truncated = listTexts(shapes).flatMap(({ text }) => (text.includes('…') ? `truncated: ${text}` : []));
    return [...findTextCollisions(image), ...truncated].map((fault) => `${screen} at ${scene.timeMicros}, ${fault}`);
  });
}

describe('the texts neither overlap nor leave the board', () => {
  eachByTier(
    it,
    { slow: (nodes) => nodes === 2 || nodes === 9 },
    [1, 2, 3, 4, 5, 6, 7, 8, 9],
  )('with %i nodes', (nodes) => {
    const scenes = loadScenesAt(overloadAndCure(nodes, nodes % 2 === 0 ? 'protocol=raft' : ''), [10, 2990, 5300]);
    expect([...scenes, { ...scenes[1]!, showsRatesOnly: true }].flatMap(findLayoutFaults)).toEqual([]);
    expect(scenes.flatMap(({ frame }) => findPrintFaults(drawRunFigure(frame, { view: 'chart', answers: 'all' })))).toEqual([]);
  });

  it.each([
    ['no load', 'cluster 3 clients=0'],
    ['a limited CPU', 'leader-busy'],
    ['a limited network card', 'card-full'],
    ['15 nodes', `cluster 9 clients=6\n${'add-node\n'.repeat(6)}`],
    [
      'crowded actions',
      `cluster 5 clients=8\n${['crash n2', 'set sync=20ms', 'restart n2', 'partition n1 n2 | n3 n4 n5', 'set window=2'].map((line) => `run 250ms\n${line}`).join('\n')}`,
    ],
  ])('with %s', { tags: ['slow'] }, (_, scenario) => {
    expect(loadScenesAt(scenario, [1600]).flatMap(findLayoutFaults)).toEqual([]);
  });
});

it('a phone draws the synced slots as one range once the checkpoint’s number no longer fits', { tags: ['slow'] }, () => {
  const [scene] = loadScenesAt('cluster 3 window=64 alpha=64 load=open clients=3 rate=200\ntimeout n1', [2500]);
  const texts = listTexts(drawBoardView(scene!, 'both', SCREENS['390×664']!).shapes).map(({ text }) => text);
  expect(scene!.frame.nodes[0]!.checkpoint!.index).toBeGreaterThan(1000);
  expect(texts.filter((text) => /^(slots )?1–\d{4}$/.test(text))).toHaveLength(3);
});

describe('an overload', () => {
  const [before, overloaded, cured] = loadScenesAt(overloadAndCure(5), [2740, 2760, 3990]);

  it('shows the queues, the size of an fsync, and the actions', () => {
    expect(textsOf(overloaded!)).toEqual(
      expect.arrayContaining([
        '180/s offered',
        `${overloaded!.load.waiting} waiting`,
        '1 record in 8 ms',
        'open, in a window of 64',
        'load 180/s',
      ]),
    );
    expect(textsOf(cured!).join()).toMatch(/\d records in/);
  });

  it('keeps the nodes in their places, and needs few shapes', () => {
    for (const area of Object.values(SCREENS))
      expect(drawBoardView(overloaded!, 'both', area).cluster!.layout.nodes).toEqual(
        drawBoard(overloaded!, 'both', area).cluster!.layout.nodes,
      );
    expect(countShapes(drawBoardView(overloaded!, 'both', LAPTOP).shapes)).toBeLessThan(180);
  });

  it('draws one dot for the stated number of messages, and moves it evenly from one bin to the next', () => {
    const [earlier, later] = [before!, overloaded!].map(({ load, timeMicros }) => placeDots(load.streams[0]!, load, timeMicros));
    // The clients send 180 requests per second, and a dot is under way for 750 ms.
    expect(later!.length * overloaded!.load.messagesPerDot).toBeCloseTo(135, -2);
    for (const share of earlier!.map((old) => old + 20 / 750).filter((moved) => moved < 1))
      expect(later).toContainEqual(expect.closeTo(share, 6));
  });

  it('shows rates instead of dots if nothing may move', () => {
    const still = { ...overloaded!, showsRatesOnly: true };
    expect(textsOf(still).filter((text) => /^\d+\/s$/.test(text)).length).toBeGreaterThanOrEqual(8);
    expect(textsOf(still)).toContain('messages per second');
  });

  it('cuts off the burst of the draining queue, and labels its peak', () => {
    expect(textsOf(cured!)).toContain(`↑ ${Math.max(...cured!.load.points.map(({ done }) => done))}`);
  });

  it('names the limit and the chosen slots, except during a question', () => {
    const reveals = (scene: BoardScene): boolean[] => [
      JSON.stringify(drawBoardView(scene, 'both', LAPTOP).shapes).includes(THEME_COLORS.light.warnSoft),
      describeBoardView(scene, 'both').includes('The disks are the limit.'),
      [...textsOf(scene), ...describeBoardView(scene, 'both')].some((text) => /^Chosen:? slots/.test(text)),
    ];
    expect(reveals(overloaded!)).toEqual([true, true, true]);
    expect(reveals(withoutAnswers(overloaded!))).toEqual([false, false, false]);
  });

  it('does not zoom out the cluster of All panels', () => {
    expect(drawBoardView({ ...overloaded!, traffic: { showsCounts: true } }, 'cluster', LAPTOP).disks).toBeUndefined();
  });
});

it('marks a follower that falls behind', () => {
  const slowFollower = 'cluster 3 load=open rate=50 clients=2 sync=2ms sync-policy=each sync.n3=50ms checkpoint=0\ntimeout n1';
  const scene = loadScenesAt(slowFollower, [3000])[0]!;
  expect(textsOf(scene)).toContain('falling behind');
  expect(describeBoardView(scene, 'chart')).toContain('Falling behind: n3.');
});
