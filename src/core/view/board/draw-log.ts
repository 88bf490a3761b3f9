// Draws the board's log. A row is a node's disk, beside the state in its memory. At a takeover, the rows show what each promise reported,
// and the last row shows what the new leader proposes.
import { capitalize, currentNotation, nameRange, nodeName } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import {
  lineShape,
  makeGroupShape,
  pathShape,
  rectShape,
  segmentShapes,
  textShape,
  type GroupShape,
  type ImageShape,
  type Point,
} from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import { listMoveTargets } from './arrivals.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { drawBrackets } from './draw-brackets.ts';
import { detailSize, drawLabel, type CellBox, type Label } from './draw-cell.ts';
import { drawLogMoves } from './draw-log-moves.ts';
import { cellBoxOf, drawChosenRow, drawNodeRow, drawProposalRow, drawRowFsync } from './draw-log-rows.ts';
import { findSlotMarks, withoutOutdatedTakeover, type SlotMark } from './log-content.ts';
import { countHiddenSlots, layOutLog, rowTop, slotColumn, type Column, type LogLayout } from './log-layout.ts';
import { drawLogKey, wordLogNote } from './log-note.ts';
import { findLogSubject } from './log-subject.ts';
import { lastSlotOfColumn } from './no-op-range.ts';
import { listShownHarms } from './shown-harms.ts';

/** The layout of a drawn log, and the position of its top left corner on the board. */
export type PlacedLog = LogLayout & Point;

interface CachedLogDrawing {
  /** Everything besides the frame on which the drawing depends. */
  readonly inputs: readonly unknown[];
  readonly layout: PlacedLog;
  readonly shape: GroupShape;
}

/** While the clock runs, one frame is drawn many times, and only its fsyncs and its moving values change. */
const stillLogs = new WeakMap<BoardScene['frame'], CachedLogDrawing>();

/** Draws the log in an area whose top left corner is at `x` and `y`. */
export function drawBoardLog(given: BoardScene, area: BoardArea, x = 0, y = 0): { readonly shapes: GroupShape[]; readonly log: PlacedLog } {
  const { frame, step, colors, timeMicros: _time, traffic: _traffic, moves: _moves, ...options } = given;
  const scene = withoutOutdatedTakeover(given);
  const inputs = [step, colors, currentNotation(), JSON.stringify([options, listMoveTargets(scene), area, x, y])];
  let still = stillLogs.get(frame);
  if (still === undefined || still.inputs.some((input, i) => input !== inputs[i])) {
    const layout = layOutLog(scene, area);
    still = { inputs, layout: { ...layout, x, y }, shape: makeGroupShape(x, y, drawStillLayers(scene, layout)) };
    stillLogs.set(frame, still);
  }
  const { layout, shape } = still;
  const fsyncs = frame.nodes.map((_, row) => makeGroupShape(0, rowTop(layout, row), drawRowFsync(scene, layout, row)));
  return { shapes: [shape, makeGroupShape(x, y, fsyncs), makeGroupShape(x, y, drawLogMoves(scene, layout))], log: layout };
}

function drawStillLayers(scene: BoardScene, layout: LogLayout): GroupShape[] {
  const { frame, colors: c } = scene;
  const { lastRowTop, rowHeight, titleHeight } = layout;
  const takeover = scene.step?.takeover;
  const hasProposals = takeover !== undefined && takeover.proposals.length > 0;
  const marks = findSlotMarks(scene, layout.slots, layout.log);
  const ruleY = (layout.headerHeight + frame.nodes.length * rowHeight + lastRowTop) / 2;
  const columnBox = { ...cellBoxOf(scene, layout, layout.slotWidth), h: lastRowTop + rowHeight - titleHeight };
  const harms = listShownHarms(scene);
  const harmedSlots = harms.flatMap(({ slots }) => slots).filter((slot) => !marks.some((mark) => mark.slot === slot));
  const hasNote = harms.length > 0 || marks.length > 0 || wordLogNote(scene, layout) !== null;
  // Brackets without their own room take the place of the key, but not that of a note.
  const sharesLine = layout.brackets.height === 0;
  const brackets = hasProposals || (sharesLine && hasNote) ? [] : drawBrackets(scene, layout);
  const layers = [
    segmentShapes(
      frame.nodes.map((_, row) => [0, rowTop(layout, row), layout.width, rowTop(layout, row)]),
      { stroke: c.lineSoft },
    ),
    [...marks, ...harmedSlots.map((slot) => ({ slot, kind: 'conflict' as const }))]
      .filter(({ slot }) => layout.slots.includes(slot))
      .map(({ slot, kind }) => makeGroupShape(slotColumn(layout, slot).left, titleHeight, drawColumnMark(columnBox, kind))),
    drawHeader(scene, layout),
    frame.nodes.map((_, row) => makeGroupShape(0, rowTop(layout, row), drawNodeRow(scene, layout, row))),
    [
      lineShape(0, ruleY, layout.width, ruleY, { stroke: c.line, width: 1.5 }),
      makeGroupShape(0, lastRowTop, hasProposals ? drawProposalRow(scene, layout, takeover) : drawChosenRow(scene, layout)),
    ],
    brackets,
    hasProposals || (sharesLine && brackets.length > 0) ? [] : drawNote(scene, layout, marks[0]),
  ];
  // Separate groups let the page keep the elements of one layer when another changes.
  return layers.map((shapes) => makeGroupShape(0, 0, shapes));
}

/** Draws the background of a column that starts at the origin. */
export function drawColumnMark({ w, h, fontSize, colors: c }: CellBox, kind: SlotMark['kind']): ImageShape[] {
  if (kind === 'members')
    return [
      lineShape(0, 0, 0, h, { stroke: c.ink, width: fontSize * 0.14, dash: [fontSize * 0.14, fontSize * 0.2] }),
      pathShape(`M0 0l${Math.round(fontSize * 0.6)} ${Math.round(fontSize * 0.3)}L0 ${Math.round(fontSize * 0.6)}Z`, { fill: c.ink }),
    ];
  return [rectShape(0, 0, w, h, fontSize * 0.5, { fill: c.badSoft, stroke: c.bad, width: 1.5 })];
}

function wordTitle({ frame, step }: BoardScene): string[] {
  if (step?.takeover === undefined) return ['On disk'];
  const { leader, firstSlot, reports } = step.takeover;
  const terms = termsOf(frame.config);
  const hasVotes = reports.some(({ votes }) => votes.length > 0);
  if (!hasVotes && frame.log.last === 0) return ['On disk'];
  const reported = `${hasVotes ? capitalize(terms.vote.plural) : `No ${terms.vote.plural}`} reported to ${nodeName(leader)}`;
  const range = `from ${nameRange(terms.slot, firstSlot)}`;
  return firstSlot > 1
    ? [`${reported}, ${range}`, `Reported to ${nodeName(leader)}, ${range}`, `Reported to ${nodeName(leader)}`]
    : [reported, `Reported to ${nodeName(leader)}`];
}

function drawHeader(scene: BoardScene, layout: LogLayout): ImageShape[] {
  const { frame, colors: c } = scene;
  const { columns, slots, titleHeight, headerHeight, cellGap, startSlot } = layout;
  const terms = termsOf(frame.config);
  const middle = (titleHeight + headerHeight) / 2;
  const draw = (column: Column, y: number, size: number, label: Label, anchor?: 'start'): ImageShape[] =>
    column.width <= 0 ? [] : [makeGroupShape(column.left, 0, drawLabel(cellBoxOf(scene, layout, column.width), y, size, label, anchor))];
  const heading = (column: Column, wordings: readonly string[], anchor?: 'start'): ImageShape[] =>
    draw(column, middle, detailSize(layout), { wordings, color: c.ink3 }, anchor);
  const title = (column: Column, wordings: readonly string[]): ImageShape[] =>
    titleHeight === 0 ? [] : draw(column, titleHeight / 2, layout.fontSize * 0.875, { wordings, color: c.ink, isBold: true }, 'start');

  const focus = findLogSubject(scene).slots;
  const hidden = countHiddenSlots(layout);
  // In narrow columns, at most the first has the word.
  const hasWord =
    estimateTextWidth(`‹ ${terms.slot.singular} ${slots.at(-1)}`, layout.minFontSize) * BOLD_WIDTH_FACTOR + cellGap <= layout.slotWidth;
  const slotHeadings = slots.flatMap((slot, i) => {
    const [column, isFocused] = [slotColumn(layout, slot), focus.includes(slot)];
    const before = i === 0 && hidden.earlier > 0 ? '‹ ' : '';
    const after = i === slots.length - 1 && hidden.later > 0 ? ' ›' : '';
    const last = lastSlotOfColumn(layout.log, slot);
    const numbers = last === slot ? String(slot) : `${slot}–${last}`;
    const wordings = [
      `${before}${hasWord || i === 0 ? nameRange(terms.slot, slot, last) : numbers}${after}`,
      `${before}${numbers}${after}`,
      numbers,
    ];
    const underline = [column.left + column.width * 0.25, headerHeight, column.left + column.width * 0.75, headerHeight];
    return [
      ...draw(column, middle, detailSize(layout), { wordings, color: isFocused ? c.ink : c.ink3, isBold: isFocused }),
      ...segmentShapes(isFocused ? [underline] : [], { stroke: c.ink, width: 1.5 }),
    ];
  });

  const disk = { left: layout.titleIndent, width: columns.memory.left - layout.titleIndent };
  const memory = { left: columns.memory.left + cellGap / 2, width: columns.memory.width };
  const promised = termsOf(frame.config).promised.label;
  const promiseWordings = frame.nodes[0]!.votedFor === undefined ? [promised] : [`${promised}, ${terms.promise.singular}`, promised];
  // The heading of a narrow column of promises extends over the names.
  const promiseWidth = Math.max(columns.promise.width, layout.minFontSize * 5.6);
  const sharesCheckpoint = layout.disks.every(({ checkpoint }) => checkpoint === null || checkpoint.index === startSlot - 1);
  // The global view's block below also counts the chosen slots that are out of view.
  const checkpointRange = sharesCheckpoint && hidden.earlier === 0 ? [nameRange(terms.slot, 1, startSlot - 1)] : [];
  return [
    ...title(disk, wordTitle(scene)),
    ...title(memory, ['In memory', 'Memory']),
    ...heading({ left: columns.checkpoint.left - promiseWidth, width: columns.promise.width && promiseWidth }, promiseWordings),
    ...heading(columns.checkpoint, [...checkpointRange, terms.checkpoint.singular, '']),
    ...slotHeadings,
    ...heading(columns.fsync, ['fsync']),
    ...heading(memory, [titleHeight === 0 ? 'memory' : 'state'], 'start'),
  ];
}

/** The line below the rows names the latest harm, a conflict or a membership change, or else has a note or the key. */
function drawNote(scene: BoardScene, layout: LogLayout, mark: SlotMark | undefined): ImageShape[] {
  const { colors: c } = scene;
  const middle = layout.height - layout.noteHeight * 0.45;
  const harm = listShownHarms(scene).at(-1);
  if (harm !== undefined) {
    const label = { wordings: harm.wordings, color: c.bad, isBold: true };
    return drawLabel(cellBoxOf(scene, layout, layout.width), middle, layout.fontSize * 0.875, label, 'start');
  }
  if (mark === undefined) {
    const wordings = wordLogNote(scene, layout);
    if (wordings === null) return drawLogKey(scene, layout, middle);
    const label = { wordings, color: c.ink3 };
    return drawLabel(cellBoxOf(scene, layout, layout.width), middle, detailSize(layout), label, 'start');
  }
  const size = Math.min(detailSize(layout), layout.width / estimateTextWidth(mark.text, BOLD_WIDTH_FACTOR));
  return [textShape(0, middle + size * 0.36, mark.text, size, mark.kind === 'conflict' ? c.bad : c.ink, { weight: 600 })];
}
