// Lays out the branch tree as rows. Parents precede children, and later forks come first so that no lines cross.
import { pluralize, formatInteger, formatTime } from '../../../base/index.ts';
import type { BranchViewModel } from '../../../runtime/host/protocol.ts';

export interface BranchTreeRow {
  readonly branch: BranchViewModel;
  readonly depth: number;
  readonly row: number;
  /** Row of the parent branch, or null for the root. */
  readonly parentRow: number | null;
  /** Fork time and tip time, as fractions of the longest branch's duration. */
  readonly forkFraction: number;
  readonly tipFraction: number;
}

export function layoutBranchTree(branches: readonly BranchViewModel[]): readonly BranchTreeRow[] {
  const end = Math.max(1, ...branches.map((b) => b.tipAt));
  const rows: BranchTreeRow[] = [];
  const add = (branch: BranchViewModel, depth: number, parentRow: number | null): void => {
    const row = rows.length;
    rows.push({ branch, depth, row, parentRow, forkFraction: branch.forkAt / end, tipFraction: branch.tipAt / end });
    const children = branches.filter((b) => b.parent === branch.id);
    for (const child of children.sort((a, b) => b.forkAt - a.forkAt || b.id - a.id)) add(child, depth + 1, row);
  };
  for (const root of branches.filter((b) => b.parent === null)) add(root, 0, null);
  return rows;
}

/** Returns the row that a navigation key moves to, or null. Left moves to the parent and Right to the first child. */
export function findRowForNavigationKey(rows: readonly BranchTreeRow[], from: number, key: string): BranchTreeRow | null {
  const currentRow = rows[from];
  if (currentRow === undefined) return rows[0] ?? null;
  if (key === 'ArrowUp') return rows[from - 1] ?? null;
  if (key === 'ArrowDown') return rows[from + 1] ?? null;
  if (key === 'ArrowLeft') return currentRow.parentRow === null ? null : rows[currentRow.parentRow]!;
  if (key === 'ArrowRight') return rows.find((r) => r.parentRow === from) ?? null;
  if (key === 'Home') return rows[0]!;
  if (key === 'End') return rows.at(-1)!;
  return null;
}

/** Describes a branch's extent, such as `From event 75 of "First run" to 190: 181.564 to 767.815 ms.` */
export function describeBranchRange({ branch, parentRow }: BranchTreeRow, rows: readonly BranchTreeRow[]): string {
  const { forkEvent, forkAt, tipEvent, tipAt } = branch;
  if (parentRow === null) return `From the start to ${formatTime(tipAt)} ms: ${pluralize(tipEvent, 'event')}.`;
  const from = `From event ${formatInteger(forkEvent)} of “${rows[parentRow]!.branch.name}”`;
  return `${from} to ${formatInteger(tipEvent)}: ${formatTime(forkAt)} to ${formatTime(tipAt)} ms.`;
}

/** Counts the descendants of a branch, which are deleted with it. */
export function countDescendants(branches: readonly BranchViewModel[], id: number): number {
  return branches.filter((b) => b.parent === id).reduce((sum, b) => sum + 1 + countDescendants(branches, b.id), 0);
}

/**
 * Returns the default branch to compare with: the displayed one, or for that branch, the parent, sibling or child that shares the most
 * events with it. The newest wins a tie, because a user who goes back and tries something else wants to see the previous attempt.
 */
export function defaultComparisonBranch(branches: readonly BranchViewModel[], id: number): number | null {
  const shown = branches.find((b) => b.current);
  if (shown === undefined) return null;
  if (shown.id !== id) return shown.id;
  const countSharedEvents = (b: BranchViewModel): number =>
    b.parent === id ? b.forkEvent : b.id === shown.parent ? shown.forkEvent : Math.min(b.forkEvent, shown.forkEvent);
  const relatives = branches.filter((b) => b !== shown && (b.id === shown.parent || b.parent === shown.parent || b.parent === id));
  return relatives.toSorted((a, b) => countSharedEvents(b) - countSharedEvents(a) || b.id - a.id)[0]?.id ?? null;
}
