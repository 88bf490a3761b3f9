// Decides which slots the board's log shows, and where its rows and columns are. When room is short, words and the applied state give way
// before a ballot, slot or value does. The layout depends neither on the time nor on what a question hides.
import { nodeName, type NodeId, type Slot } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { DiskContents } from '../disk-contents.ts';
import type { LogViewModel } from '../frame.ts';
import { firstBoardSlot, MAX_BOARD_COLUMNS, slotsToShow, type BoardLog, type ColumnChoice } from './board-frame.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { reserveBracketRoom, type BracketRoom } from './bracket-layout.ts';
import { cellValueOf, formatPromise, listCellWordings, minCellWidth } from './draw-cell.ts';
import { boardLogOf, diskContentsOf, foldedLogOf } from './log-content.ts';
import { lastSlotOfColumn, toColumnNumber, toColumnNumbers, toColumnSlot } from './no-op-range.ts';

export interface Column {
  readonly left: number;
  /** 0 if the column is left out. */
  readonly width: number;
}

interface RowLayout {
  readonly fontSize: number;
  readonly minFontSize: number;
  /** The heights of the line that says “On disk”, which may be 0, and of both lines above the rows. */
  readonly titleHeight: number;
  readonly headerHeight: number;
  /** The room that the page's switch takes before the title. */
  readonly titleIndent: number;
  readonly rowHeight: number;
  readonly cellHeight: number;
  /** The space between two cells of a row. */
  readonly cellGap: number;
  readonly lastRowTop: number;
  readonly brackets: BracketRoom;
  readonly noteHeight: number;
  readonly height: number;
}

type ColumnName = 'name' | 'promise' | 'checkpoint' | 'slots' | 'fsync' | 'memory';

export interface LogLayout extends RowLayout {
  readonly width: number;
  readonly log: BoardLog;
  /** One for each row of `log`. */
  readonly disks: readonly DiskContents[];
  readonly columns: Readonly<Record<ColumnName, Column>>;
  /** The first slot of each column. */
  readonly slots: readonly Slot[];
  readonly slotWidth: number;
  /** The first slot that can have a column. Earlier slots exist only in checkpoints. */
  readonly startSlot: Slot;
}

/** Widths as multiples of the smallest text. The first layout that has room for `minSlots` and for the step's slots is used. */
const COLUMN_LAYOUTS = [
  { name: 3.5, promise: 6.4, checkpoint: 8.6, fsync: 8.2, memory: 9.2, minSlots: 8 },
  { name: 3.4, promise: 6, checkpoint: 8.2, fsync: 6.8, memory: 7, minSlots: 6 },
  { name: 2.4, promise: 0, checkpoint: 6.1, fsync: 4.8, memory: 5.6, minSlots: 3 },
  { name: 2.4, promise: 0, checkpoint: 6.1, fsync: 4.8, memory: 0, minSlots: 3 },
  { name: 2.4, promise: 0, checkpoint: 3.2, fsync: 4.6, memory: 0, minSlots: 1 },
] as const;

/** Slots become narrower than this multiple of the smallest text only to show `PREFERRED_SLOTS` of them. */
const COMFORTABLE_SLOT_WIDTH = 6.2;
const PREFERRED_SLOTS = 6;

function layOutRows(nodeCount: number, area: BoardArea): RowLayout {
  const { width, height, fontSize: preferred, minFontSize: limit = 0, controls } = area;
  const rowCount = nodeCount + 1;
  // The header and the note need about as much height as two crowded rows.
  const largestFitting = Math.min(height / (rowCount + 2) / 1.5, width / 24);
  // Many rows get smaller text, so that a cell keeps its ballot below its value.
  const comfortable = Math.max(10, Math.min(width / 57, largestFitting / 2));
  const minFontSize = Math.min(largestFitting, Math.max(limit, Math.min(preferred * 0.78, comfortable)));
  const hasTitle = height >= minFontSize * (rowCount * 2.1 + 6);
  const lineHeight = minFontSize * (height >= minFontSize * (rowCount * 3.4 + 8) ? 2.2 : hasTitle ? 1.7 : 1.35);
  const titleHeight = Math.max(hasTitle ? lineHeight : 0, controls?.switchHeight ?? 0);
  const headerHeight = titleHeight + lineHeight;
  const ruleSpace = lineHeight * 0.3;
  const roomForRows = height - headerHeight - ruleSpace - lineHeight;
  const brackets = reserveBracketRoom(roomForRows, rowCount, minFontSize, lineHeight);
  const rowHeight = Math.min(minFontSize * 8, (roomForRows - brackets.height) / rowCount);
  const lastRowTop = headerHeight + nodeCount * rowHeight + ruleSpace;
  return {
    fontSize: Math.max(minFontSize, Math.min((preferred * 8) / 7, minFontSize * 1.5, rowHeight * 0.46)),
    minFontSize,
    titleHeight,
    headerHeight,
    titleIndent: controls?.switchWidth ?? 0,
    rowHeight,
    cellHeight: Math.min(rowHeight * 0.82, minFontSize * 4.6),
    cellGap: minFontSize * 0.6,
    lastRowTop,
    brackets,
    noteHeight: lineHeight,
    height: lastRowTop + rowHeight + brackets.height + lineHeight,
  };
}

/** The board's own part of the log surrounds the step. The frame's part follows the user's scrolling. */
function chooseLog(scene: BoardScene): BoardLog {
  const { firstLogSlot, frame } = scene;
  if (firstLogSlot === undefined) return foldedLogOf(scene);
  const log = boardLogOf(scene);
  if (firstLogSlot === 'end') return frame.log;
  return firstLogSlot >= log.first && Math.min(log.last + 1, firstLogSlot + MAX_BOARD_COLUMNS) <= log.first + log.count ? log : frame.log;
}

function chooseColumns({ frame, step, highlight, firstLogSlot }: BoardScene, { last, commitIndex }: LogViewModel): ColumnChoice {
  if (firstLogSlot === 'end' || (firstLogSlot !== undefined && frame.board === undefined)) return { last, commitIndex: last, slots: [] };
  return frame.board?.columns ?? { last, commitIndex, slots: highlight?.slots.length ? highlight.slots : slotsToShow(step) };
}

/** Returns the widths that a promise and a slot need. A slot has room for a no-op in the longest ballot, and for every wanted entry. */
function measureContents(
  scene: BoardScene,
  rows: RowLayout,
  log: LogViewModel,
  wanted: readonly Slot[],
): Record<'promise' | 'slot', number> {
  const { config, nodes } = scene.frame;
  const widthOf = (value: string, ballot = ''): number =>
    rows.cellGap + minCellWidth({ h: rows.cellHeight, minFontSize: rows.minFontSize }, value, scene.hidesBallots === true ? '' : ballot);
  const ballots = nodes.map(({ promised }) => promised ?? { round: 1, node: 1, text: termsOf(config).exampleBallot });
  const longest = ballots.reduce((a, b) => (b.text.length > a.text.length ? b : a));
  const cells = wanted.flatMap((slot) => log.rows.flatMap((row) => row.disk.cells[slot - log.first] ?? []));
  const reported =
    scene.step?.takeover?.reports.flatMap(({ votes }) => votes.flatMap(({ slot, cell }) => (wanted.includes(slot) ? cell : []))) ?? [];
  const promise = formatPromise({ ballot: longest, ...(nodes[0]!.votedFor !== undefined && { votedFor: nodes.length }) });
  return {
    promise: widthOf(promise) + rows.cellHeight * 0.2,
    slot: Math.max(
      widthOf('no-op', longest.text),
      widthOf(String(log.last)),
      ...[...cells, ...reported].map((cell) => widthOf(cellValueOf(cell), cell.ballot?.text)),
    ),
  };
}

/** Returns the slot width at which no entry of these slots is truncated. */
function measureShortestValues({ cellGap, cellHeight, minFontSize }: RowLayout, log: LogViewModel, slots: readonly Slot[]): number {
  const cells = slots.flatMap((slot) => log.rows.flatMap((row) => row.disk.cells[slot - log.first] ?? []));
  const widths = cells.map((cell) => minCellWidth({ h: cellHeight, minFontSize }, listCellWordings(cell).at(-1)!, cell.ballot?.text ?? ''));
  return cellGap + Math.max(0, ...widths);
}

/** Names such as n1 and n15 fit every column layout. */
const SHORT_NAME_LENGTH = 3;
const MAX_NAME_SHARE = 0.25;

/** Returns the width that a node's name needs in the current notation, or 0 for a short name. */
export function measureNodeName(
  { cellHeight, minFontSize, cellGap }: Pick<RowLayout, 'cellHeight' | 'minFontSize' | 'cellGap'>,
  node: NodeId,
): number {
  const name = nodeName(node);
  return name.length <= SHORT_NAME_LENGTH ? 0 : minCellWidth({ h: cellHeight, minFontSize }, name, '') + cellGap;
}

export function layOutLog(scene: BoardScene, area: BoardArea): LogLayout {
  const log = chooseLog(scene);
  const disks = scene.frame.nodes.map((node) => diskContentsOf(log, node));
  const rows = layOutRows(disks.length, area);
  const choice = chooseColumns(scene, log);
  const { fixed, slots: wanted } = choice;
  const needed = measureContents(scene, rows, log, log.noOpRange === undefined ? wanted : [...wanted, log.noOpRange.first]);
  const columnOf = (slot: Slot): number => toColumnNumber(log, slot);
  const span = wanted.length === 0 ? 1 : columnOf(Math.max(...wanted)) - columnOf(Math.min(...wanted)) + 1;
  const required = fixed ? log.count : Math.min(span, MAX_BOARD_COLUMNS);
  const checkpointed = Math.max(...disks.map(({ checkpoint }) => checkpoint?.index ?? 0));
  const nameWidth = Math.min(area.width * MAX_NAME_SHARE, Math.max(...scene.frame.nodes.map(({ id }) => measureNodeName(rows, id))));
  const hasDiverged = scene.frame.harms?.some(({ kind, nodes }) => kind === 'diverged' && nodes.length > 0) === true;

  const options = COLUMN_LAYOUTS.map((option) => {
    const sides = {
      // The title of the last row also takes the room of the promises.
      name: Math.max(nameWidth, rows.minFontSize * (scene.hidesBallots === true ? 6.4 : option.name)),
      promise: scene.hidesBallots === true ? 0 : Math.max(needed.promise, rows.minFontSize * option.promise),
      checkpoint: checkpointed === 0 ? 0 : Math.max(option.checkpoint, String(checkpointed).length * 0.65 + 1.8) * rows.minFontSize,
      fsync: rows.minFontSize * option.fsync,
      memory: rows.minFontSize * option.memory,
    };
    const slots = area.width - Object.values(sides).reduce((sum, width) => sum + width);
    // Different states matter more than a third slot.
    const minSlots = hasDiverged && option.minSlots <= 3 ? 1 : option.minSlots;
    return { widths: { ...sides, slots }, capacity: Math.floor(slots / needed.slot), minSlots };
  });
  const { widths, capacity } = options.find((option) => option.capacity >= Math.max(option.minSlots, required)) ?? options.at(-1)!;
  const comfortable = Math.floor(widths.slots / (rows.minFontSize * COMFORTABLE_SLOT_WIDTH));
  const count = fixed ? log.count : Math.max(1, Math.min(MAX_BOARD_COLUMNS, capacity, Math.max(comfortable, PREFERRED_SLOTS, required)));

  const startSlot = Math.min(checkpointed + 1, ...disks.map(({ firstSlot }) => firstSlot ?? Infinity), ...wanted);
  const preferred =
    typeof scene.firstLogSlot === 'number'
      ? Math.min(scene.firstLogSlot, log.last - count + 1)
      : firstBoardSlot(toColumnNumbers(log, choice), count);
  // A column that the frame lacks would look empty, which is right only after the end of the log.
  const lastPossible = log.first + log.count > log.last ? Infinity : columnOf(log.first + log.count) - count;
  const first = fixed ? log.first : Math.max(log.first, Math.min(lastPossible, Math.max(columnOf(startSlot), preferred)));
  const slots = Array.from({ length: count }, (_, i) => toColumnSlot(log, first + i));
  // Empty columns give way to long values, except for the column of the next entry.
  const used = Math.max(required, slots.filter((slot) => slot <= Math.max(log.last + 1, ...wanted)).length);
  const uncut = Math.floor(widths.slots / measureShortestValues(rows, log, slots));
  const shownCount = fixed ? count : Math.min(count, Math.max(used, uncut));
  return {
    ...rows,
    width: area.width,
    log,
    disks,
    columns: placeColumns(widths),
    slots: slots.slice(0, shownCount),
    slotWidth: widths.slots / shownCount,
    startSlot,
  };
}

function placeColumns(widths: Readonly<Record<ColumnName, number>>): LogLayout['columns'] {
  const after = (previous: Column, width: number): Column => ({ left: previous.left + previous.width, width });
  const name = { left: 0, width: widths.name };
  const promise = after(name, widths.promise);
  const checkpoint = after(promise, widths.checkpoint);
  const slots = after(checkpoint, widths.slots);
  const fsync = after(slots, widths.fsync);
  return { name, promise, checkpoint, slots, fsync, memory: after(fsync, widths.memory) };
}

export const slotColumn = ({ columns, slots, slotWidth, log }: LogLayout, slot: Slot): Column => ({
  left: columns.slots.left + (toColumnNumber(log, slot) - toColumnNumber(log, slots[0]!)) * slotWidth,
  width: slotWidth,
});

/** Returns the top of a node's row. The row after the nodes is the global view. */
export const rowTop = ({ disks, headerHeight, rowHeight, lastRowTop }: LogLayout, row: number): number =>
  row < disks.length ? headerHeight + row * rowHeight : lastRowTop;

/** Returns how many slots of the log are out of view on each side. */
export const countHiddenSlots = ({ slots, startSlot, log }: LogLayout): Readonly<Record<'earlier' | 'later', number>> => ({
  earlier: Math.max(0, slots[0]! - startSlot),
  later: Math.max(0, log.last - lastSlotOfColumn(log, slots.at(-1)!)),
});
