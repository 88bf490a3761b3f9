// @module-tag slow
import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { findTextCollisions } from '../../print/figure-testing.ts';
import { buildBoardFrame } from '../../steps/display/project-board.ts';
import { openFailover, sceneAtPosition, SCREENS } from '../board/cluster-testing.ts';
import { drawBoardView } from '../board/draw-view.ts';
import { RowLayout } from './layout.ts';

eachByTier(it, { slow: ([protocol]) => protocol === 'multi-paxos' }, [
  ['multi-paxos', 5],
  ['raft', 9],
] as const)('fits each step of a failover of %s with %i nodes on every screen, in lanes that never move', (protocol, nodes) => {
  const run = openFailover(protocol, nodes);
  const { source, index } = run;
  const scenes = [...index.between(0, run.start)].map((step) => {
    const scene = sceneAtPosition(run, step);
    const board = buildBoardFrame(source.momentAt(step.event), source, index, { view: 'space-time', position: step });
    return { ...scene, frame: { ...scene.frame, board } };
  });
  for (const [title, area] of Object.entries(SCREENS)) {
    const images = scenes.map((scene) => ({ ...area, title, description: '', shapes: drawBoardView(scene, 'space-time', area).shapes }));
    expect(images.flatMap(findTextCollisions), title).toEqual([]);
    expect(new Set(scenes.map((scene) => [...new RowLayout(scene, area).lanes].join())).size, title).toBe(1);
  }
});
