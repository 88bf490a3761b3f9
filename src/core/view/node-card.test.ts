import { expect, it } from 'vitest';
import { sceneAtEnd } from './board/cluster-testing.ts';
import { describeIsolation } from './node-card.ts';

it.each([
  ['isolate n1', 'isolated'],
  ['cut n1 -> n2\ncut n1 -> n3', 'cannot send'],
  ['cut n1 -> n2', undefined],
])('labels n1 after %j as %s', (cuts, label) => {
  const { nodes } = sceneAtEnd(`cluster 3\n${cuts}`).frame;
  expect(describeIsolation(nodes[0]!, nodes)).toBe(label);
});
