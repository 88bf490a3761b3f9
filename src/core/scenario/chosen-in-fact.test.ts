import { expect, it } from 'vitest';
import { loadAndSetUpScenario } from './open-scenario.ts';

const LOST_VOTE = `cluster 3 exact
timeout n1
run until leader n1
isolate n3
command x=1 to n1
run until synced 1 on n2
crash n2
lose-disk n2
expect chosen 1 x=1 in fact`;

it('[R1] a slot stays chosen in fact after a voter loses its disk, except on engine 4', () => {
  expect([5, 4].map((engine) => loadAndSetUpScenario(`engine ${engine}\n${LOST_VOTE}`).ok)).toEqual([true, false]);
});
