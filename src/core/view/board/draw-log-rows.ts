// Draws the rows of the board's log: each node's disk, the global view, and a new leader's proposals. A row's top is at the origin.
import { capitalize, nameRange, nodeName, type Slot } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { DiskCell } from '../disk-contents.ts';
import { ballotColor, nodeColor } from '../drawing/colors.ts';
import { lineShape, makeGroupShape, rectShape, type ImageShape } from '../drawing/shapes.ts';
import type { NodeViewModel } from '../frame.ts';
import { isNodeDown, type BoardScene } from './board-scene.ts';
import { hides } from './conclusions.ts';
import {
  detailSize,
  drawCell,
  drawCheckpointBand,
  drawCheckpointBlock,
  drawEmptyCell,
  drawGlobalCell,
  drawLabel,
  drawLabels,
  drawPlaceholder,
  drawPromise,
  drawRing,
  fitsBox,
  hasTwoLines,
  type CellBox,
  type Label,
  type CellOptions,
} from './draw-cell.ts';
import { findLanding, isMovingInto, listArrivals } from './arrivals.ts';
import { drawFsync, drawStateMachineValues } from './draw-disk-status.ts';
import { drawWrongStateOutline, drawExecution, drawTwoValues } from './draw-harm-cells.ts';
import { chosenCellAt, shownCellAt } from './log-content.ts';
import { measureNodeName, slotColumn, type Column, type LogLayout } from './log-layout.ts';
import { findLogSubject, isFadedSlot, isRingedCell } from './log-subject.ts';
import { findNodeHarm, listShownHarms } from './shown-harms.ts';
import type { Takeover } from './step.ts';

export const cellBoxOf = ({ colors }: BoardScene, { fontSize, minFontSize, cellHeight }: LogLayout, w: number): CellBox => ({
  w,
  h: cellHeight,
  fontSize,
  minFontSize,
  colors,
});

/** Places what `draw` returns in a column of the row, unless the layout leaves that column out. */
function inColumn(scene: BoardScene, layout: LogLayout, column: Column, draw: (box: CellBox) => ImageShape[]): ImageShape[] {
  const { cellGap, rowHeight, cellHeight } = layout;
  const shapes = column.width <= 0 ? [] : draw(cellBoxOf(scene, layout, column.width - cellGap));
  return shapes.length === 0 ? [] : [makeGroupShape(column.left + cellGap / 2, (rowHeight - cellHeight) / 2, shapes)];
}

function drawEmptyCells(scene: BoardScene, layout: LogLayout, slots: readonly Slot[]): ImageShape {
  return makeGroupShape(
    0,
    0,
    slots.flatMap((slot) => inColumn(scene, layout, slotColumn(layout, slot), (box) => [drawEmptyCell(box)])),
  );
}

/** A checkpoint's block also spans the first columns, if their entries have been truncated. */
function checkpointSpan({ columns: { checkpoint }, slotWidth }: LogLayout, cells: readonly DiskCell[]): Column {
  const firstKept = cells.findIndex(({ state, replaced }) => state !== 'folded' || replaced !== undefined);
  return { left: checkpoint.left, width: checkpoint.width + slotWidth * (firstKept < 0 ? cells.length : firstKept) };
}

/** Draws a band from an unsynced checkpoint to the last slot that it covers, behind the entries that are still on disk. */
function drawCoveredSlots(scene: BoardScene, layout: LogLayout, index: Slot): ImageShape {
  const { columns, slots, slotWidth, rowHeight } = layout;
  const width = columns.checkpoint.width + slotWidth * slots.filter((slot) => slot <= index).length;
  return makeGroupShape(columns.checkpoint.left, 0, [drawCheckpointBand({ ...cellBoxOf(scene, layout, width), h: rowHeight })]);
}

function drawDiskRing(scene: BoardScene, layout: LogLayout): ImageShape[] {
  const { promise, memory } = layout.columns;
  const disk = { left: promise.left - layout.cellGap * 0.2, width: memory.left - promise.left + layout.cellGap * 0.4 };
  return inColumn(scene, layout, disk, (box) => [drawRing(box, scene.colors.ink2)]);
}

/** Draws a node's name. As in the cluster, a leader is filled. The name of a node that is down is struck through. */
export function drawNameBadge(box: CellBox, node: NodeViewModel): ImageShape[] {
  const { colors: c } = box;
  const [middle, height] = [box.h / 2, Math.min(box.h, box.w, box.minFontSize * 3.3)];
  const name = (color: string): ImageShape[] =>
    drawLabel(box, middle, box.fontSize * 0.875, { wordings: [nodeName(node.id)], color, isBold: true });
  if (isNodeDown(node)) return [...name(c.bad), lineShape(box.w * 0.1, middle + 1, box.w * 0.9, middle + 1, { stroke: c.bad })];
  if (node.role !== 'leader') return name(c.ink);
  return [rectShape(0, middle - height / 2, box.w, height, height / 2, { fill: ballotColor(c, node.ballot) }), ...name(c.onNode)];
}

function drawNodeName(scene: BoardScene, layout: LogLayout, node: NodeViewModel): ImageShape {
  const width = Math.max(layout.minFontSize * 3.3, measureNodeName(layout, node.id));
  const box = cellBoxOf(scene, layout, Math.min(layout.columns.name.width, width) - layout.cellGap * 0.8);
  return makeGroupShape(0, (layout.rowHeight - box.h) / 2, drawNameBadge(box, node));
}

/** A missing vote matters only up to the last slot that any promise reports. */
const isInReportedRange = ({ firstSlot, reports }: Takeover, slot: Slot): boolean =>
  slot >= firstSlot && reports.some(({ votes }) => votes.some((vote) => vote.slot >= slot));

export function drawNodeRow(scene: BoardScene, layout: LogLayout, row: number): ImageShape[] {
  const { columns, slots, log, cellGap } = layout;
  const terms = termsOf(scene.frame.config);
  const [node, disk] = [scene.frame.nodes[row]!, layout.disks[row]!];
  const place = (column: Column, draw: (box: CellBox) => ImageShape[]): ImageShape[] => inColumn(scene, layout, column, draw);
  const subject = findLogSubject(scene);
  const takeover = scene.step?.takeover;
  const hasReported = takeover?.reports.some((report) => report.node === node.id) === true;
  const cells = slots.map((slot) => shownCellAt(scene, log, node.id, slot));
  const hasArrival = listArrivals(scene).some((arrival) => arrival.node === node.id);

  const drawnCells = slots.map((slot, i) =>
    place(slotColumn(layout, slot), (box) => {
      const cell = cells[i]!;
      if (isMovingInto(scene, node.id, slot)) return [];
      if (hasReported && cell.state === 'empty' && isInReportedRange(takeover, slot))
        return drawPlaceholder(box, [`no ${terms.vote.singular}`, 'none']);
      const isFaded = takeover === undefined ? isFadedSlot(subject, slot) : !hasReported || slot < takeover.firstSlot;
      const isSource = takeover?.proposals.some((proposal) => proposal.slot === slot && proposal.sources.includes(node.id)) === true;
      // A reported vote shares the ring of the proposal that it decides.
      const isRinged = isRingedCell(subject, node.id, slot) || (isSource && isRingedCell(subject, null, slot));
      const landing = findLanding(scene, node.id, slot);
      // The ring around the whole row takes the place of the cell's.
      const hasRing = isRinged && !(hasArrival && landing !== undefined);
      return drawCell(box, cell, { hidesBallot: scene.hidesBallots === true, hidesKnowledge: isNodeDown(node), isFaded, hasRing, landing });
    }),
  );
  const entries = drawnCells.flat();
  const endsEarlier = (disk.firstSlot ?? Infinity) < slots[0]! && entries.length === 0 && cells[0]!.state === 'empty';
  const endLabel = { wordings: ['‹ ends earlier', '‹'], color: scene.colors.ink2 };
  const index = disk.checkpoint?.index ?? 0;
  const titles = [
    `${terms.checkpoint.singular} up to ${terms.slot.singular} ${index}`,
    `${terms.checkpoint.singular} ${index}`,
    `up to ${index}`,
    `≤${index}`,
  ];
  const isStateWrong = [findNodeHarm(scene, 'diverged', node.id), findNodeHarm(scene, 'ran-twice', node.id)].some(
    (mark) => mark !== undefined && mark.isCorrect !== true,
  );
  const hasNewPromise = subject.promises.includes(node.id) && disk.unsyncedPromise !== null;
  return [
    drawNodeName(scene, layout, node),
    ...(subject.disks.includes(node.id) ? drawDiskRing(scene, layout) : []),
    ...(disk.checkpoint?.isUnsynced === true ? [drawCoveredSlots(scene, layout, index)] : []),
    drawEmptyCells(scene, layout, endsEarlier ? [] : slots.filter((slot, i) => slot > index && drawnCells[i]!.length === 0)),
    makeGroupShape(0, 0, entries),
    ...place({ ...columns.memory, width: columns.memory.width && columns.memory.width + cellGap }, (box) => [
      ...(isStateWrong ? [drawWrongStateOutline({ ...box, w: box.w - cellGap })] : []),
      ...drawStateMachineValues(box, scene, node, disk, log.first),
    ]),
    ...place(columns.promise, (box) => drawPromise(box, disk.syncedPromise, disk.unsyncedPromise, hasNewPromise)),
    ...(index === 0
      ? []
      : place(checkpointSpan(layout, cells), (box) =>
          drawCheckpointBlock(box, titles, disk.checkpoint, subject.checkpoints.includes(node.id)),
        )),
    ...(endsEarlier ? place(columns.slots, (box) => drawLabel(box, box.h / 2, detailSize(box), endLabel, 'start')) : []),
  ];
}

/** Draws the only part of a node's row that changes between two events. */
export const drawRowFsync = (scene: BoardScene, layout: LogLayout, row: number): ImageShape[] =>
  inColumn(scene, layout, layout.columns.fsync, (box) => drawFsync(box, scene, scene.frame.nodes[row]!, layout.disks[row]!));

function drawLastRowTitle(scene: BoardScene, layout: LogLayout, wordings: readonly string[], color: string, detail?: string): ImageShape {
  const box = {
    ...cellBoxOf(scene, layout, layout.columns.checkpoint.left),
    fontSize: Math.max(layout.minFontSize, layout.fontSize * 0.875),
  };
  const subtitle = detail === undefined ? null : { wordings: [detail, ''], color: scene.colors.ink3 };
  return makeGroupShape(0, (layout.rowHeight - box.h) / 2, drawLabels(box, { wordings, color, isBold: true }, subtitle, 'start'));
}

export function drawChosenRow(scene: BoardScene, layout: LogLayout): ImageShape[] {
  const { colors: c, hidesBallots = false } = scene;
  const { slots, log, columns, startSlot } = layout;
  const terms = termsOf(scene.frame.config);
  const title = [capitalize(terms.choose.participle)];
  if (hides(scene, 'chosen')) {
    const mark = inColumn(scene, layout, columns.slots, (box) => drawLabels(box, { wordings: ['?'], color: c.ink3 }, null));
    return [drawLastRowTitle(scene, layout, title, c.ink3, ''), ...mark];
  }
  const cells = slots.map((slot) => chosenCellAt(scene, log, slot));
  // The block under the checkpoints stands for all chosen slots before the first column.
  const truncated = Math.max(
    Math.min(Math.max(startSlot - 1, log.commitIndex), slots[0]! - 1),
    ...slots.filter((_, i) => cells.slice(0, i + 1).every(({ state }) => state === 'folded')),
  );
  const titles = [nameRange(terms.slot, 1, truncated), truncated === 1 ? '1' : `1–${truncated}`, `≤${truncated}`];
  const subject = findLogSubject(scene);
  const harms = listShownHarms(scene);
  const optionsOf = (slot: Slot): CellOptions => ({
    hidesBallot: hidesBallots,
    isFaded: isFadedSlot(subject, slot),
    hasRing: isRingedCell(subject, null, slot),
  });
  const drawnCells = slots.map((slot, i) =>
    inColumn(scene, layout, slotColumn(layout, slot), (box) => {
      const values = harms.find((harm) => harm.kind === 'two-chosen' && harm.slots.includes(slot))?.cells;
      if (values !== undefined) return drawTwoValues(box, values);
      const run = harms.find((harm) => harm.kind === 'ran-twice' && harm.slots.includes(slot))?.slots.indexOf(slot);
      if (run !== undefined && cells[i]!.text !== '') return drawExecution(box, cells[i]!, run === 0);
      return isMovingInto(scene, null, slot) ? [] : drawGlobalCell(box, cells[i]!, optionsOf(slot));
    }),
  );
  return [
    drawLastRowTitle(scene, layout, title, c.ink, 'global view'),
    drawEmptyCells(
      scene,
      layout,
      slots.filter((slot, i) => slot > truncated && drawnCells[i]!.length === 0),
    ),
    ...drawnCells.flat(),
    ...(truncated === 0 ? [] : inColumn(scene, layout, checkpointSpan(layout, cells), (box) => drawCheckpointBlock(box, titles, null))),
  ];
}

function drawFadedKey(box: CellBox): ImageShape[] {
  const label = (text: string): Label => ({ wordings: [text], color: box.colors.ink3 });
  const small = { ...box, fontSize: detailSize(box) };
  if (fitsBox(box, 'Faded: not reported')) return drawLabels(small, label('Faded: not reported'), null);
  return hasTwoLines(box) && fitsBox(box, 'not reported') ? drawLabels(small, label('Faded:'), label('not reported')) : [];
}

/** Takes the place of the global view. The reasons for the proposals take the place of the note. */
export function drawProposalRow(scene: BoardScene, layout: LogLayout, { leader, proposals, reports, firstSlot }: Takeover): ImageShape[] {
  const { colors: c, hidesBallots = false } = scene;
  const { rowHeight, cellHeight, noteHeight, slotWidth, cellGap, columns } = layout;
  const subject = findLogSubject(scene);
  const focus = subject.slots;
  const visible = proposals.filter(({ slot }) => layout.slots.includes(slot));
  const cells = visible.flatMap(({ slot, cell }) =>
    inColumn(scene, layout, slotColumn(layout, slot), (box) =>
      isMovingInto(scene, null, slot)
        ? [drawEmptyCell(box)]
        : drawCell(box, cell, { hidesBallot: hidesBallots, hasRing: isRingedCell(subject, null, slot) }),
    ),
  );
  const drawReason = (slot: Slot, reason: string, width: number): ImageShape[] => {
    const label = { wordings: [reason, ''], color: focus.includes(slot) ? c.ink : c.ink3 };
    // The reason keeps its room while its proposal is on the way.
    const style = isMovingInto(scene, null, slot) ? { opacity: 0 } : {};
    const shapes = drawLabel(cellBoxOf(scene, layout, width), noteHeight / 2, detailSize(layout), label);
    return shapes.map((shape) =>
      makeGroupShape(slotColumn(layout, slot).left + (slotWidth - width) / 2, (rowHeight + cellHeight) / 2 + cellGap * 0.3, [shape], style),
    );
  };
  const reasons = visible.flatMap(({ slot, reason }) => drawReason(slot, reason, slotWidth + cellGap / 2));
  // If the reasons do not fit side by side, only the step's own is shown.
  const main = reasons.length === visible.length ? undefined : (visible.find(({ slot }) => focus.includes(slot)) ?? visible[0]);
  const hasFadedCells = reports.length < layout.disks.length || firstSlot > 1;
  const keyColumn = { left: columns.fsync.left, width: layout.width - columns.fsync.left };
  return [
    ...(hasFadedCells ? inColumn(scene, layout, keyColumn, drawFadedKey) : []),
    drawLastRowTitle(scene, layout, [`${nodeName(leader)} proposes`, 'Proposes'], nodeColor(c, leader)),
    ...cells,
    ...(main === undefined ? reasons : drawReason(main.slot, main.reason, slotWidth + 2 * layout.columns.fsync.width)),
  ];
}
