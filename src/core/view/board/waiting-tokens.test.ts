import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { boxesOf, coversNodeOrClients, overlapsAny } from './cluster-layout.ts';
import { sceneAtEnd, SCREENS } from './cluster-testing.ts';
import { drawBoardView } from './draw-view.ts';

eachByTier(it, { quick: 1, slow: 'all' }, [
  ['3 clients=0 pre-vote=no', ['timeout n1', 'timeout n2', 'timeout n3']],
  ['5 clients=0 pre-vote=no protocol=raft', ['timeout n1', 'timeout n2', 'timeout n3']],
  ['9 clients=0 pre-vote=no', ['timeout n1', 'timeout n2']],
  ['3 one-value=yes proposers=2', ['propose n4 a', 'propose n5 b', 'propose n4 a', 'propose n4 a']],
  ['5 one-value=yes', ['propose n1 a', 'propose n5 b', 'propose n1 a']],
  ['9 one-value=yes proposers=3', ['propose n10 a', 'propose n11 b', 'propose n12 c']],
])('gives every waiting message its own place in cluster %s', (cluster, inputs) => {
  const scene = sceneAtEnd(`cluster ${cluster} by-hand=yes\n${inputs.map((input) => `${input}\nrun 5ms\n`).join('')}`);
  expect(scene.frame.flightCount).toBeGreaterThanOrEqual(6);
  for (const [screen, area] of Object.entries(SCREENS)) {
    const { tokens, layout } = drawBoardView(scene, 'both', area).cluster!;
    const boxes = boxesOf(tokens.filter(({ flight }) => flight?.waits !== undefined));
    expect(boxes, screen).toHaveLength(scene.frame.flightCount);
    expect(
      boxes.filter((box, i) => coversNodeOrClients(layout, box) || overlapsAny(box, boxes.slice(0, i))),
      screen,
    ).toEqual([]);
  }
});
