// @module-tag slow
import { expect, it } from 'vitest';
import { propertySeeds } from '../../../base/seed-testing.ts';
import { findTableHistory } from './table-history.ts';
import { buildTableModel } from './table-model.ts';
import { randomPossibleTable } from './testing.ts';

it('never rules out a table that a run has reached, when it widens the ranges of unlisted ballots', () => {
  const ruledOut = propertySeeds(200).filter((seed) => {
    const table = randomPossibleTable(seed, { nodes: 3 + 2 * (seed % 3), slots: 3, ballots: 8, hasOwners: seed % 2 === 0 });
    const budget = { steps: 5000 };
    return findTableHistory(buildTableModel(table), { widensRanges: true, accept: () => true }, budget) === null && budget.steps > 0;
  });
  expect(ruledOut).toEqual([]);
});
