import { describe, expect, it } from 'vitest';
import type { BranchViewModel } from '../../../runtime/host/protocol.ts';
import {
  defaultComparisonBranch,
  countDescendants,
  layoutBranchTree,
  describeBranchRange,
  findRowForNavigationKey,
} from './tree-layout.ts';

const branch = (id: number, parent: number | null, forkAt: number, tipAt: number, current = false): BranchViewModel => ({
  ...{ id, name: `b${id}`, parent, forkAt, tipAt, current, did: '', acts: 0, stops: null },
  ...{ forkEvent: forkAt / 1000, tipEvent: tipAt / 1000 },
});

/** Branches 2 and 3 fork from branch 1, in that order. Branch 4 forks from branch 2. */
const BRANCHES = [
  branch(1, null, 0, 100_000),
  branch(2, 1, 20_000, 50_000),
  branch(3, 1, 60_000, 200_000, true),
  branch(4, 2, 30_000, 40_000),
];

describe('branch tree', () => {
  const rows = layoutBranchTree(BRANCHES);
  it('puts parents above children, with the latest fork first', () => {
    expect(rows.map((r) => [r.branch.id, r.depth, r.parentRow])).toEqual([
      [1, 0, null],
      [3, 1, 0],
      [2, 1, 0],
      [4, 2, 2],
    ]);
    expect(rows.map((r) => [r.forkFraction, r.tipFraction])).toEqual([
      [0, 0.5],
      [0.3, 1],
      [0.1, 0.25],
      [0.15, 0.2],
    ]);
  });
  it('has no crossing lines: no row between a branch and its parent starts earlier', () => {
    for (const { row, parentRow, forkFraction } of rows)
      for (const between of rows.slice((parentRow ?? row) + 1, row)) expect(between.forkFraction).toBeGreaterThanOrEqual(forkFraction);
  });
  it('supports arrow key navigation', () => {
    const targetId = (from: number, key: string): number | undefined => findRowForNavigationKey(rows, from, key)?.branch.id;
    expect([targetId(0, 'ArrowDown'), targetId(1, 'ArrowUp'), targetId(0, 'ArrowRight'), targetId(3, 'ArrowLeft')]).toEqual([3, 1, 3, 2]);
    expect([
      targetId(0, 'ArrowUp'),
      targetId(0, 'ArrowLeft'),
      targetId(3, 'ArrowRight'),
      targetId(3, 'ArrowDown'),
      targetId(1, 'x'),
    ]).toEqual(Array(5).fill(undefined));
    expect([targetId(1, 'Home'), targetId(1, 'End')]).toEqual([1, 4]);
  });
  it("gives a branch's range, descendant count and default comparison target", () => {
    expect(describeBranchRange(rows[2]!, rows)).toBe('From event 20 of “b1” to 50: 20.000 to 50.000 ms.');
    expect(describeBranchRange(rows[0]!, rows)).toBe('From the start to 100.000 ms: 100 events.');
    expect([countDescendants(BRANCHES, 1), countDescendants(BRANCHES, 2), countDescendants(BRANCHES, 4)]).toEqual([3, 1, 0]);
    expect([
      defaultComparisonBranch(BRANCHES, 2),
      defaultComparisonBranch(BRANCHES, 3),
      defaultComparisonBranch([BRANCHES[0]!], 1),
    ]).toEqual([3, 1, null]);
  });
  it('compares the displayed branch with the relative that shares the most events, or else the newest', () => {
    const branches = [...BRANCHES, branch(5, 1, 10_000, 40_000)];
    const targetOf = (shown: number): number | null =>
      defaultComparisonBranch(
        branches.map((b) => ({ ...b, current: b.id === shown })),
        shown,
      );
    expect([1, 2, 3, 4, 5].map(targetOf)).toEqual([3, 4, 1, 2, 3]);
  });
});
