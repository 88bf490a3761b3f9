// Draws the part of the log that changes while a value moves: its chips, the cell that it moves into, and the ring of a row that it reaches.
import type { NodeId, Slot } from '../../../base/index.ts';
import { makeGroupShape, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import type { LogCellViewModel } from '../frame.ts';
import { LOG_GAP_CELL } from '../labels.ts';
import { findLanding, listArrivals, listCellMoves, type CellMove } from './arrivals.ts';
import type { BoardScene } from './board-scene.ts';
import { drawCell, drawGlobalCell, type CellBox, type CellOptions } from './draw-cell.ts';
import { cellBoxOf } from './draw-log-rows.ts';
import { drawConnector, drawRowRing, drawValueMove, opacityOfTarget } from './draw-value-move.ts';
import { chosenCellAt, shownCellAt, wouldBeGap } from './log-content.ts';
import { rowTop, slotColumn, type LogLayout } from './log-layout.ts';
import { findLogSubject, isFadedSlot, isRingedCell } from './log-subject.ts';

const boxOfCell = (scene: BoardScene, layout: LogLayout): CellBox => cellBoxOf(scene, layout, layout.slotWidth - layout.cellGap);

/** A `node` of null is the last row. */
function centerOfCell(layout: LogLayout, node: NodeId | null, slot: Slot): Point {
  const row = node === null ? layout.disks.length : node - 1;
  return { x: slotColumn(layout, slot).left + layout.slotWidth / 2, y: rowTop(layout, row) + layout.rowHeight / 2 };
}

const placeCell = (box: CellBox, { x, y }: Point, shapes: ImageShape[], opacity = 1): ImageShape =>
  makeGroupShape(x - box.w / 2, y - box.h / 2, shapes, { opacity });

function boxOfRow(layout: LogLayout, node: NodeId): CenteredBox {
  const { width, rowHeight, cellHeight, cellGap } = layout;
  return {
    x: width / 2,
    y: rowTop(layout, node - 1) + rowHeight / 2,
    w: width + cellGap * 1.2,
    h: Math.min(rowHeight, cellHeight + 2 * cellGap),
  };
}

function drawLanding(scene: BoardScene, layout: LogLayout, node: NodeId, slot: Slot): ImageShape {
  const box = boxOfCell(scene, layout);
  const options = { hidesBallot: scene.hidesBallots === true, landing: findLanding(scene, node, slot) };
  return placeCell(box, centerOfCell(layout, node, slot), drawCell(box, shownCellAt(scene, layout.log, node, slot), options));
}

function drawMoveToLastRow(scene: BoardScene, layout: LogLayout, move: Extract<CellMove, { readonly sources: unknown }>): ImageShape[] {
  const { kind, slot, sources, progress } = move;
  const box = boxOfCell(scene, layout);
  const subject = findLogSubject(scene);
  const options: CellOptions = { hidesBallot: scene.hidesBallots === true, hasRing: isRingedCell(subject, null, slot) };
  const proposal = (): LogCellViewModel => scene.step!.takeover!.proposals.find((each) => each.slot === slot)!.cell;
  const cell =
    kind === 'chosen'
      ? drawGlobalCell(box, chosenCellAt(scene, layout.log, slot), { ...options, isFaded: isFadedSlot(subject, slot) })
      : drawCell(box, proposal(), options);
  const target = centerOfCell(layout, null, slot);
  const sourceCells = sources.map((node) => ({
    cell: shownCellAt(scene, layout.log, node, slot),
    from: centerOfCell(layout, node, slot),
  }));
  const otherCells = scene.frame.nodes.flatMap(({ id }) => (sources.includes(id) ? [] : centerOfCell(layout, id, slot)));
  const opacity = opacityOfTarget(sourceCells, progress);
  const keepsGap = kind === 'chosen' && opacity < 1 && wouldBeGap(scene, layout.log, slot);
  return [
    placeCell(box, target, keepsGap ? drawGlobalCell(box, LOG_GAP_CELL) : cell, keepsGap ? 1 : opacity),
    ...drawConnector(box, sourceCells, target, progress, layout.cellGap),
    ...drawValueMove(box, sourceCells, target, progress, { hidesBallots: scene.hidesBallots === true, otherCells }),
  ];
}

export function drawLogMoves(scene: BoardScene, layout: LogLayout): ImageShape[] {
  const moves = listCellMoves(scene).filter(({ slot }) => layout.slots.includes(slot));
  return [
    ...listArrivals(scene).map((arrival) => drawRowRing(scene.colors, boxOfRow(layout, arrival.node), layout.minFontSize, arrival)),
    ...moves.flatMap((move) =>
      move.kind === 'written' ? drawLanding(scene, layout, move.node, move.slot) : drawMoveToLastRow(scene, layout, move),
    ),
  ];
}
