import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { findPrintFaults, findTextCollisions } from '../../print/figure-testing.ts';
import { drawRunFigure } from '../../print/run-figure.ts';
import { openSteppedScenario, type SteppedRun } from '../../steps/testing.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import { sceneAtPosition, SCREENS } from '../board/cluster-testing.ts';
import { splitBoard } from '../board/draw-board.ts';
import { listWithSubsteps } from '../board/step.ts';
import { drawBoardRecords } from './draw.ts';
import { openCrashingRun } from './testing.ts';

const CONTROLS = { switchWidth: 130, switchHeight: 28, footerHeight: 24 };

const addNodes = (count: number): string => 'add-node\n'.repeat(count);
const LONG_WRITES =
  'command temperature=twenty-two\ncommand humidity=fifty-five\nrun 200ms\ncheckpoint n2\nrun 50ms\ncommand x=1\nrun 12ms';

const RUNS: Readonly<Record<string, () => SteppedRun>> = {
  '3 nodes': () => openCrashingRun('multi-paxos', 3, 1, 5),
  '1 node': () => openSteppedScenario('cluster 1 clients=0\ntimeout n1\nrun 50ms\ncommand x=1\ncrash n1 after-write\nrestart n1'),
  '5 nodes of Raft': () => openCrashingRun('raft', 5, 1, 5),
  '9 nodes': () => openCrashingRun('multi-paxos', 9, 2, 3),
  '15 nodes with long values': () =>
    openSteppedScenario(`cluster 9 clients=0\n${addNodes(6)}timeout n1\nrun 99ms\n${LONG_WRITES}\npower failure`),
  'one value': () => openSteppedScenario('cluster 3 one-value=yes proposers=2\npropose n4 tea\ncrash n2 after-write\nrestart n2\nrun 99ms'),
};

const scenesOf = (run: SteppedRun): BoardScene[] =>
  [...run.index.between(0, run.start)]
    .filter(({ kind }) => /start|crash|checkpoint|input|vote/.test(kind))
    .flatMap(listWithSubsteps)
    .slice(-24)
    .map((step) => sceneAtPosition(run, step, { view: 'records' }));

function findFaults(scene: BoardScene, area: BoardArea): string[] {
  const { shapes, records: layout } = drawBoardRecords(scene, area);
  const height = area.height - (area.controls?.footerHeight ?? 0);
  const misplaced = layout.rows.flatMap(({ node, top, height: rowHeight, records, earlierBox, laterBox }) => {
    const boxes = [earlierBox, ...records.map(({ box }) => box), laterBox].filter((box) => box !== null);
    const edges = [layout.left, ...boxes.flatMap(({ x, w }) => [x - w / 2, x + w / 2]), layout.memoryLeft];
    const isInRow = boxes.every(({ y, h }) => y - h / 2 >= top && y + h / 2 <= top + rowHeight && top + rowHeight <= height + 0.01);
    return isInRow && edges.every((edge, i) => i === 0 || edge >= edges[i - 1]! - 0.01) ? [] : [`the records of n${node} overlap`];
  });
  return [...misplaced, ...findTextCollisions({ width: area.width, height, title: '', description: '', shapes })];
}

eachByTier(
  it,
  { slow: 'all' },
  Object.keys(RUNS),
)('fits the records of %s into the card, and into a printed figure', (name) => {
  for (const scene of scenesOf(RUNS[name]!())) {
    for (const [screen, board] of Object.entries(SCREENS)) {
      const card = splitBoard({ ...board, ...(board.minFontSize === undefined && { controls: CONTROLS }) }, scene.frame.nodes.length).log;
      expect(findFaults(scene, card), `${screen}: ${scene.step?.headline}`).toEqual([]);
    }
    expect(findPrintFaults(drawRunFigure(scene.frame, { view: 'records', answers: 'all' }))).toEqual([]);
  }
});

it('keeps the headings apart on a phone with the large text of the audience view', () => {
  const [scene] = scenesOf(RUNS['3 nodes']!());
  const controls = { switchWidth: 209, switchHeight: 39, footerHeight: 44 };
  for (const width of [310, 330, 350, 380])
    expect(findFaults(scene!, { width, height: 195, fontSize: 19, controls }), `${width} px`).toEqual([]);
});
