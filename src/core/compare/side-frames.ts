// Builds the two boards of a stop, with the same columns, and lists the parts to outline.
import type { Slot } from '../../base/index.ts';
import type { Moment } from '../history/moment.ts';
import { buildBoardFrame } from '../steps/display/project-board.ts';
import { slotsToShow, type ColumnChoice } from '../view/board/board-frame.ts';
import type { Frame } from '../view/frame.ts';
import { findLastLostSlot } from '../view/project-disk.ts';
import { buildPictureFrame } from '../view/project-frame.ts';
import { frameBuilderOf } from '../view/protocol-view.ts';
import { mapPair, type BoardPart, type Pair } from './comparison.ts';
import { hasOutline, listHarmedCommands, listParts, slotOf, type Difference } from './difference.ts';
import type { ReplayedRuns } from './replay-runs.ts';
import type { Stop } from './stops.ts';

/** Half a phone's screen has room for this many columns. */
const MAX_WANTED_COLUMNS = 4;

/** `differences` are in the order of the caption. Their slots come first, and then those of the steps, as far as they fit. */
function chooseColumns({ steps }: Stop, moments: Pair<Moment>, differences: readonly Difference[]): ColumnChoice {
  const extents = moments.map(({ world }) => frameBuilderOf(world).extent(world));
  const slots: Slot[] = [];
  for (const slot of new Set([...differences.flatMap((difference) => slotOf(difference) ?? []), ...steps.flatMap(slotsToShow)]))
    if (slots.every((other) => Math.abs(other - slot) < MAX_WANTED_COLUMNS)) slots.push(slot);
  return {
    last: Math.max(...extents.map(({ last }) => last), ...moments.map(({ world }) => findLastLostSlot(world))),
    commitIndex: Math.max(...extents.map(({ commitIndex }) => commitIndex)),
    slots,
  };
}

export function buildSideFrames(runs: ReplayedRuns, stop: Stop, moments: Pair<Moment>, differences: readonly Difference[]): Pair<Frame> {
  const columns = chooseColumns(stop, moments, differences);
  return mapPair(moments, (moment, side) => {
    const { world, checks, violation } = moment;
    const step = stop.steps[side];
    const request = { view: 'both', position: step ?? undefined, columns, isPicture: true, zoom: 'in' } as const;
    const { foldedLog: _, ...board } = buildBoardFrame(moment, runs.replays[side], step && runs.indexes[side], request);
    return { ...buildPictureFrame(world, board.log, checks, { violation, moment }), board };
  });
}

export function listOutlines(differences: readonly Difference[]): Pair<BoardPart[]> {
  const harmed = differences.flatMap((difference) => (difference.kind === 'harm' ? listHarmedCommands(difference, differences) : []));
  const outlined = [...differences.filter(hasOutline), ...harmed];
  return mapPair([0, 1] as const, (side) => [
    ...new Map(outlined.flatMap((difference) => listParts(difference, side)).map((part) => [JSON.stringify(part), part])).values(),
  ]);
}

/** Returns the IDs of the messages that each side must draw with a label, because an outline or the caption refers to them. */
export function listNamedMessages(differences: readonly Difference[], captioned: readonly Difference[]): Pair<number[]> {
  const named = differences.filter((difference) => hasOutline(difference) || captioned.includes(difference));
  return mapPair([0, 1] as const, (side) =>
    named.flatMap((difference) => listParts(difference, side)).flatMap((part) => (part.kind === 'message' ? part.id : [])),
  );
}
