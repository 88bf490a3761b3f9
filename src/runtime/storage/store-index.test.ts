import { expect, it } from 'vitest';
import type { StorageCommit } from './run-database.ts';
import { makeRunStoreIndex, planCommit } from './store-index.ts';

it('truncates a disk that has more rows than a call can have arguments', () => {
  const ROWS = 200_000;
  const index = makeRunStoreIndex();
  index.lsns = [Array.from({ length: ROWS }, (_, i) => i + 1)];
  const commit: StorageCommit = {
    rows: [{ node: 0, truncate: ROWS, remove: [], add: [] }],
    journal: [],
    branches: [],
    cut: { branch: 0, event: 0, at: 0 },
  };
  const plan = planCommit(index, commit, { commits: 1, changes: 1 });
  plan.settle();
  expect(plan.deleteRows).toEqual([{ node: 0, from: ROWS, to: ROWS }]);
  expect(index.lsns[0]).toHaveLength(ROWS - 1);
});
