// Builds the board's log in which the no-ops of a membership change share one column.
import type { Slot } from '../../base/index.ts';
import type { AnyWorld, ChosenValueLookup } from '../sim/types.ts';
import { firstBoardSlot, MAX_BOARD_COLUMNS, type BoardLog, type ColumnChoice } from './board/board-frame.ts';
import { toColumnNumbers } from './board/no-op-range.ts';
import type { DiskCell } from './disk-contents.ts';
import type { LogViewModel } from './frame.ts';
import { isKnownChosen } from './labels.ts';
import { buildLogFrame } from './project-log.ts';
import { frameBuilderOf } from './protocol-view.ts';

type SlotRange = NonNullable<BoardLog['noOpRange']>;

/** A command, and a record that is lost or damaged, needs a cell of its own. */
const fitsRange = ({ noop, text, lost, isDamaged, replaced }: DiskCell): boolean =>
  (noop || text === '') && lost === undefined && isDamaged !== true && replaced?.noop !== false;

/** Returns the longest run of slots that hold only no-ops, with one ballot in each row. */
function findLongestRange(log: LogViewModel, within: SlotRange): SlotRange | undefined {
  const rows: (readonly DiskCell[])[] = [log.truth, ...log.rows.map((row) => row.disk.cells)];
  const ranges: { first: Slot; last: Slot; readonly ballots: Map<number, string> }[] = [];
  for (let slot = within.first; slot <= within.last; slot++) {
    const cells = rows.map((row) => row[slot - log.first]!);
    const ballots = cells.flatMap(({ noop, ballot }, row) => (noop ? [[row, ballot?.text ?? ''] as const] : []));
    if (ballots.length === 0 || !cells.every(fitsRange)) continue;
    const range = ranges.at(-1);
    if (range?.last === slot - 1 && ballots.every(([row, ballot]) => (range.ballots.get(row) ?? ballot) === ballot)) {
      range.last = slot;
      for (const [row, ballot] of ballots) range.ballots.set(row, ballot);
    } else ranges.push({ first: slot, last: slot, ballots: new Map(ballots) });
  }
  const [longest] = ranges.sort((a, b) => b.last - b.first - (a.last - a.first));
  return longest && { first: longest.first, last: longest.last };
}

/** The range counts as synced, or as known to be chosen, only if each of its no-ops does. */
function summarizeCells(cells: readonly DiskCell[]): DiskCell {
  const noOps = cells.filter(({ noop }) => noop);
  const unsynced = noOps.find(({ isUnsynced }) => isUnsynced);
  const weakest = noOps.find(({ state }) => state === 'written') ?? noOps.find((cell) => !isKnownChosen(cell)) ?? noOps[0];
  const replaced = cells.flatMap((cell) => cell.replaced ?? []);
  return {
    ...(weakest === undefined ? cells.at(-1)! : { ...weakest, noOpCount: noOps.length }),
    ...(unsynced && { isUnsynced: true }),
    ...(replaced[0] && { replaced: { ...replaced[0], noOpCount: replaced.length } }),
  };
}

/** Returns undefined unless a range that is wider than the board is in view. A step about a few of its slots needs their own cells. */
export function buildFoldedLog(world: AnyWorld, columns: ColumnChoice, checks: ChosenValueLookup | null): BoardLog | undefined {
  const firstShown = firstBoardSlot(columns, MAX_BOARD_COLUMNS);
  const change = frameBuilderOf(world)
    .configurations(world)
    .findLast(({ slot, from }) => from - slot > MAX_BOARD_COLUMNS && slot < firstShown + MAX_BOARD_COLUMNS && firstShown < from);
  if (change === undefined) return undefined;
  const firstSlot = Math.max(1, change.slot - MAX_BOARD_COLUMNS);
  const log = buildLogFrame(world, { firstSlot, slots: change.from + MAX_BOARD_COLUMNS - firstSlot }, checks);
  const noOpRange = findLongestRange(log, { first: change.slot + 1, last: change.from - 1 });
  if (noOpRange === undefined || noOpRange.last - noOpRange.first < MAX_BOARD_COLUMNS) return undefined;
  const { first, last } = noOpRange;
  const wanted = columns.slots.filter((slot) => first <= slot && slot <= last).length;
  const firstColumn = firstBoardSlot(toColumnNumbers({ noOpRange }, columns), MAX_BOARD_COLUMNS);
  if ((wanted > 0 && wanted <= MAX_BOARD_COLUMNS) || firstColumn > first || firstColumn + MAX_BOARD_COLUMNS <= first) return undefined;
  const fold = (cells: readonly DiskCell[]): DiskCell[] =>
    cells.with(first - log.first, summarizeCells(cells.slice(first - log.first, last + 1 - log.first)));
  return {
    ...log,
    noOpRange,
    truth: fold(log.truth),
    rows: log.rows.map((row) => ({
      ...row,
      cells: fold(row.cells),
      disk: { ...row.disk, cells: fold(row.disk.cells) },
    })),
  };
}
