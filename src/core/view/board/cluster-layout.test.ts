import { expect, it } from 'vitest';
import { distanceBetween, layOutCluster, overlapArea } from './cluster-layout.ts';

const AREAS = [
  { name: 'a printed figure', width: 360, height: 290, fontSize: 7.3 },
  { name: 'a phone', width: 374, height: 170, fontSize: 14 },
  { name: 'half a slide', width: 534, height: 585, fontSize: 18.4 },
  { name: 'a slide with a question', width: 780, height: 275, fontSize: 18.4 },
];

it.each(AREAS)('keeps 1 to 15 nodes clear of each other and of the clients in $name', (area) => {
  for (let count = 1; count <= 15; count++) {
    const { nodes, clients, radius } = layOutCluster(area, count);
    for (const [id, node] of nodes) {
      expect(overlapArea(node, clients), `n${id} of ${count}`).toBe(0);
      const touching = [...nodes.values()].filter((other) => distanceBetween(node, other) < 2 * radius);
      expect(touching, `n${id} of ${count}`).toEqual([node]);
    }
  }
});
