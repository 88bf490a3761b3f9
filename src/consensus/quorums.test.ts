import { expect, it } from 'vitest';
import { isWitness } from './quorums.ts';

it('[W1] the witnesses are the last initial members, and never include n1', () => {
  const witnessIds = (witnesses: number): number[] =>
    [1, 2, 3, 4].filter((id) => isWitness({ nodes: 3, quorum1: 0, quorum2: 0, witnesses }, id));
  expect([0, 1, 2, 3, 8].map(witnessIds)).toEqual([[], [3], [2, 3], [2, 3], [2, 3]]);
});
