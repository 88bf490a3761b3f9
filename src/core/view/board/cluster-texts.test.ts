import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import type { BoardScene } from './board-scene.ts';
import { boxesOf, coversNodeOrClients, distanceToBox, overlapsAny } from './cluster-layout.ts';
import { listTexts, sceneAtEnd, SCREENS } from './cluster-testing.ts';
import { drawBoardCluster } from './draw-cluster.ts';
import { drawBoardView } from './draw-view.ts';
import { listLabels } from './message-tokens.ts';
import { pointOnTrack } from './message-track.ts';

const ALL = { canRestart: true, canHeal: true };
const clusterOf = (scene: BoardScene, screen = '1366×650') => drawBoardView(scene, 'both', SCREENS[screen]!).cluster!;

eachByTier(it, { quick: 1, slow: 2 }, [
  ['3 clients=0', 'partition n1 | n2 n3'],
  ['3 one-value=yes proposers=2', 'partition n1 n4 | n2 n3 n5'],
  ['5 clients=0 protocol=raft', 'cut n1 -> n4'],
  ['7 clients=0', 'drop every Accept from n1 to n4'],
  ['9 clients=0', 'partition n1 n2 n3 n4 | n5 n6 n7 n8 n9'],
  ['5 one-value=yes', 'isolate n1'],
])('offers Restart at each crashed node, and Heal, in cluster %s after %s', (cluster, fault) => {
  const scene = { ...sceneAtEnd(`cluster ${cluster}\n${fault}\ncrash n2\ncrash n3`), repairs: ALL };
  for (const screen of Object.keys(SCREENS)) {
    const { repairs, layout } = clusterOf(scene, screen);
    expect(
      repairs.map(({ command, node }) => node ?? command),
      screen,
    ).toEqual([2, 3, 'heal']);
    for (const [i, { box, node }] of repairs.entries()) {
      expect(coversNodeOrClients(layout, box) || overlapsAny(box, boxesOf(repairs.slice(0, i))), `${screen}, ${node}`).toBe(false);
      if (node !== undefined) expect(distanceToBox(layout.nodes.get(node)!, box), screen).toBeLessThan(layout.radius + layout.fontSize * 6);
    }
  }
});

it('offers a repair only where it works', () => {
  const scene = sceneAtEnd('cluster 3 clients=0\nisolate n1\ncrash n2');
  const wordsOf = (repairs: BoardScene['repairs']): string[] =>
    listTexts(clusterOf({ ...scene, repairs }).shapes).flatMap(({ text }) => (['crashed', 'Restart', 'Heal'].includes(text) ? text : []));
  expect(wordsOf(ALL)).toEqual(['crashed', 'Restart', 'Heal']);
  expect(wordsOf({ ...ALL, canRestart: false })).toEqual(['crashed', 'Heal']);
  expect(wordsOf(undefined)).toEqual(['crashed']);
});

it('gives a leader that is cut off and deposed one line of status', () => {
  const { shapes, layout } = clusterOf(
    sceneAtEnd('cluster 3 clients=0 pre-vote=no\ntimeout n1\nrun 100ms\nisolate n1\ntimeout n2\nrun 60ms'),
  );
  const near = listTexts(shapes).filter((text) => distanceToBox(layout.nodes.get(1)!, text) < layout.radius * 2.5 && text.text !== 'n1');
  expect(near.map(({ text }) => text).join(' ')).toBe('leader, ballot 1.n1 · deposed, unaware');
  expect(new Set(near.map(({ y }) => y)).size).toBe(1);
});

const PHONE = { width: 374, height: 190, fontSize: 14 };
const electionIn = (nodes: number, sides: string, candidate: string, until: string): BoardScene =>
  sceneAtEnd(`cluster ${nodes} exact clients=0 pre-vote=no\ntimeout n1\nrun 100ms\npartition ${sides}\ntimeout ${candidate}\nrun ${until}`);

it.each([
  [9, 'n1 n2 n3 n4 | n5 n6 n7 n8 n9', 'n6', { width: 620, height: 385, fontSize: 14 }, 'Promise waits'],
  [9, 'n1 n9 | n2 n3 n4 n5 n6 n7 n8', 'n2', PHONE, 'leader 1.n1'],
  [5, 'n1 n2 | n3 n4 n5', 'n4', PHONE, 'no writes'],
])('keeps the texts of %i nodes in sides %s off the arrows', (nodes, sides, candidate, area, expected) => {
  const { shapes, tokens } = drawBoardCluster(electionIn(nodes, sides, candidate, '11500us'), area);
  const scene = electionIn(nodes, sides, candidate, '5ms');
  const points = drawBoardCluster(scene, area)
    .tokens.filter(({ mark }) => mark === 'arrow')
    .flatMap(({ track }) => Array.from({ length: 21 }, (_, i) => pointOnTrack(track, i / 20)));
  const texts = listTexts(shapes).filter((text) => !overlapsAny(text, boxesOf(listLabels(tokens))));
  expect(points).not.toEqual([]);
  expect(texts.map(({ text }) => text).join()).toContain(expected);
  expect(texts.filter((text) => points.some((point) => distanceToBox(point, text) === 0))).toEqual([]);
});

it('does not put the label of a broadcast beside a receiver', () => {
  const { layout, tokens } = drawBoardCluster({ ...electionIn(5, 'n1 n2 | n3 n4 n5', 'n4', '2ms'), repairs: ALL }, PHONE);
  const { box } = listLabels(tokens).find(({ lines }) => lines[0] === 'Prepare 2.n4')!;
  for (const id of [1, 2, 3, 5]) expect(distanceToBox(layout.nodes.get(id)!, box)).toBeGreaterThan(layout.radius + layout.fontSize);
});
