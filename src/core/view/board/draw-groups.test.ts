import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import type { BoardScene } from './board-scene.ts';
import { layOutCluster } from './cluster-layout.ts';
import { sceneAtPosition } from './cluster-testing.ts';
import { placeGroupCaptions } from './draw-groups.ts';
import { withoutAnswers } from './without-answers.ts';

function sceneOf(scenario: string): BoardScene {
  const run = openSteppedScenario(scenario);
  return sceneAtPosition(run, { event: run.start, index: 0 });
}

function captionsOf(scene: BoardScene): string[] {
  const layout = layOutCluster({ width: 575, height: 390, fontSize: 14 }, scene.frame.nodes.length);
  return placeGroupCaptions(scene, layout, []).map(({ lines }) => lines.join(' / '));
}

eachByTier(it, { quick: 1, slow: 'all' }, [
  ['cluster 3\nisolate n1', '2 of 3 nodes / enough for writes'],
  ['cluster 3 protocol=raft\nisolate n1', '2 of 3 nodes / enough for writes'],
  ['cluster 3\nisolate n1\ncrash n2', '1 of 3 running here / too few for writes'],
  ['cluster 3\nisolate n1\ncut n2 -> n3', '2 of 3 nodes / too few links for writes'],
  ['cluster 3 quorum1=3 quorum2=2\nisolate n1', '2 of 3 nodes / enough for writes / too few for elections'],
  ['cluster 3 quorum1=2 quorum2=3\nisolate n1', '2 of 3 nodes / too few for writes / enough for elections'],
])('says what each side of %j can do', (scenario, caption) => {
  expect(captionsOf(sceneOf(scenario))).toEqual([caption]);
});

it('says that a minority is too few', () => {
  expect(captionsOf(sceneOf('cluster 5\npartition n1 n2 | n3 n4 n5'))).toContain('2 of 5 nodes / too few for writes');
});

it('only counts the nodes of each side during a question', { tags: ['slow'] }, () => {
  expect(captionsOf(withoutAnswers(sceneOf('cluster 3\nisolate n1')))).toEqual(['1 of 3 nodes', '2 of 3 nodes']);
});
