// The log as pictures need it: a stretch of slots, in fact and as each node knows it, and the few slots on the stage's cards.
// Costs as much as the slots shown, never as much as the log is long.
import type { Slot } from '../../base/units.ts';
import type { AnyWorld } from '../sim/world.ts';
import type { LogFrame, StripFrame } from './frame.ts';
import { viewOf } from './protocol-view.ts';
import type { ChoicesSeen } from './truth.ts';

/** Slots shown at once, at most. */
export const MAX_SLOTS = 200;

/** Slots on a card of the stage. */
export const STRIP_SLOTS = 9;

/** Which slots to show: from `firstSlot`, or, where it is null, the end of the log. */
export interface LogView {
  readonly firstSlot: Slot | null;
  readonly slots: number;
}

const slotsFrom = (first: Slot, count: number): readonly Slot[] => Array.from({ length: count }, (_, i) => first + i);

const rowsOf = (world: AnyWorld, slots: readonly Slot[]): LogFrame['rows'] =>
  world.nodes.map((n) => ({ node: n.id, cells: viewOf(world).row(n, slots) }));

export function projectLog(
  world: AnyWorld,
  view: LogView,
  checks: ChoicesSeen | null,
): { readonly log: LogFrame; readonly strip: StripFrame } {
  const extent = viewOf(world).extent(world);
  const { last, commitIndex } = extent;
  const count = Math.min(MAX_SLOTS, Math.max(1, Math.floor(view.slots)));
  const first = Math.max(1, view.firstSlot === null ? tipFirst(last, count) : Math.floor(view.firstSlot));
  const slots = slotsFrom(first, count);
  const log: LogFrame = {
    first,
    count,
    truth: viewOf(world).truth(world, slots, checks),
    rows: rowsOf(world, slots),
    ...extent,
    windowEnd: commitIndex + world.config.window,
    ...membersShown(world, first, first + count - 1),
  };
  const onCards = Math.max(1, Math.min(commitIndex - 2, last + 3 - STRIP_SLOTS));
  return { log, strip: { first: onCards, rows: rowsOf(world, slotsFrom(onCards, STRIP_SLOTS)) } };
}

// M1: only where the members have ever changed.
function membersShown(world: AnyWorld, first: Slot, last: Slot): Pick<LogFrame, 'members'> {
  const all = viewOf(world).configurations(world);
  if (all.length === 1 && all[0]!.slot === 0) return {};
  const shown = all.filter((c, i) => c.from <= last && (all[i + 1]?.from ?? Infinity) > first);
  return { members: shown.map((c) => ({ from: c.from, members: c.members })) };
}

// The end of the log, moved on in steps, so that the columns stand still for a while; two free slots are always in sight.
function tipFirst(last: Slot, count: number): Slot {
  const step = Math.max(1, count >> 2);
  const least = Math.max(1, last + 3 - count);
  return Math.ceil((least - 1) / step) * step + 1;
}
