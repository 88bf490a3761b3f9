// Builds display data for a range of log slots (ground truth and per node). Cost is proportional to the visible slots, not to the log
// length.
import type { Slot } from '../../base/index.ts';
import type { AnySimNode, AnyWorld, ChosenValueLookup } from '../sim/types.ts';
import type { CheckpointContents, LogCellViewModel, LogViewModel } from './frame.ts';
import { frameBuilderOf } from './protocol-view.ts';
import { findChosenByQuorum } from '../sim/protocol/reader.ts';
import { toBallotViewModel, CHECKPOINTED_CELL, EMPTY_CELL, makeLogCell } from './labels.ts';
import { projectDiskContents, toCheckpointContents } from './project-disk.ts';
import { modeOf } from '../sim/protocol/protocol-catalog.ts';

const MAX_VISIBLE_SLOTS = 200;

/** The range of slots to show. A null `firstSlot` follows the end of the log. */
export interface LogViewport {
  readonly firstSlot: Slot | null;
  readonly slots: number;
}

const slotsFrom = (first: Slot, count: number): readonly Slot[] => Array.from({ length: count }, (_, i) => first + i);

function checkpointShown(world: AnyWorld, node: AnySimNode): { checkpoint?: CheckpointContents } {
  const found = frameBuilderOf(world).checkpoint?.(node) ?? null;
  return found === null ? {} : { checkpoint: toCheckpointContents(found, found.isUnsynced) };
}

export function buildLogFrame(world: AnyWorld, view: LogViewport, checks: ChosenValueLookup | null): LogViewModel {
  const extent = frameBuilderOf(world).extent(world);
  const { last, commitIndex } = extent;
  const count = Math.min(MAX_VISIBLE_SLOTS, Math.max(1, Math.floor(view.slots)));
  const first = modeOf(world.config).hasLog ? Math.max(1, Math.floor(view.firstSlot ?? firstSlotWhenFollowing(world, last, count))) : 1;
  const slots = slotsFrom(first, count);
  return {
    first,
    count,
    truth: slots.map((slot) => truthCell(world, slot, checks)),
    rows: world.nodes.map((n) => {
      const cells = frameBuilderOf(world).row(n, slots);
      return {
        node: n.id,
        cells,
        ...checkpointShown(world, n),
        disk: projectDiskContents(world, n, first, cells),
        ...(endsEarlier(world, n, cells) && { endsEarlier: true }),
      };
    }),
    ...extent,
    windowEnd: commitIndex + world.config.window,
    ...membersShown(world, first, first + count - 1),
  };
}

/** Returns the cell that all disks together imply. */
function truthCell(world: AnyWorld, slot: Slot, checks: ChosenValueLookup | null): LogCellViewModel {
  const chosen = findChosenByQuorum(world, slot, checks);
  if (chosen === null) return world.nodes.some((n) => slot <= n.node.log.floor) ? CHECKPOINTED_CELL : EMPTY_CELL;
  const state = world.nodes.some((n) => n.node.appliedIndex >= slot) ? 'applied' : 'chosen';
  return makeLogCell(state, chosen.entry, toBallotViewModel(chosen.ballot));
}

// Rule M1: returns the cluster memberships for slots `first` to `last`, or nothing if membership has never changed.
function membersShown(world: AnyWorld, first: Slot, last: Slot): Pick<LogViewModel, 'members'> {
  const all = frameBuilderOf(world).configurations(world);
  if (all.length === 1 && all[0]!.slot === 0) return {};
  const shown = all.filter((c, i) => c.from <= last && (all[i + 1]?.from ?? Infinity) >= first);
  return { members: shown.map((c) => ({ from: c.from, members: c.members })) };
}

const isOccupied = (cell: LogCellViewModel): boolean => cell.state !== 'empty';

const endsEarlier = (world: AnyWorld, node: AnySimNode, visible: readonly LogCellViewModel[]): boolean =>
  !visible.some(isOccupied) && frameBuilderOf(world).row(node, [1]).some(isOccupied);

// Starts before the usual position if that brings the end of a running node's short log into view and keeps slot `last` visible.
function firstSlotWhenFollowing(world: AnyWorld, last: Slot, count: number): Slot {
  const atTail = firstSlotAtTail(last, count);
  const earliest = Math.max(1, last + 1 - count);
  if (earliest >= atTail) return atTail;
  const slots = slotsFrom(earliest, count);
  const logEnds = world.nodes
    .filter((n) => n.status !== 'crashed' && n.node.appliedIndex < atTail)
    .map((n) => frameBuilderOf(world).row(n, slots).findLastIndex(isOccupied))
    .filter((offset) => offset >= 0);
  return Math.min(atTail, ...logEnds.map((offset) => earliest + offset));
}

// Returns the first visible slot that shows the end of the log. Scrolls in steps so that columns stay still, and keeps two empty slots
// visible.
function firstSlotAtTail(last: Slot, count: number): Slot {
  const step = Math.max(1, count >> 2);
  const minFirst = Math.max(1, last + 3 - count);
  return Math.ceil((minFirst - 1) / step) * step + 1;
}
