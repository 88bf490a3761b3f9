// Draws a value's way from the cells of several nodes into one box, and the ring of a row. The log and the table of acceptors share these.
import { ballotColor, type ThemeColors } from '../drawing/colors.ts';
import { makeGroupShape, pathShape, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import type { LogCellViewModel } from '../frame.ts';
import type { Arrival } from './arrivals.ts';
import { drawChip } from './chip.ts';
import { boxShape, distanceToBox, pointBetween, toPath } from './cluster-layout.ts';
import { drawRing, fitsBox, listCellWordings, type CellBox } from './draw-cell.ts';
import { HIGHLIGHT_OPACITY } from './draw-node.ts';
import { easeBetween } from './value-moves.ts';

export interface Transfer {
  readonly cell: LogCellViewModel;
  /** The center of that cell. */
  readonly from: Point;
  /** How far the chip swings to the right, so that it does not seem to land in the rows that it passes. */
  readonly swing: number;
}

/** Shares of a move's time. A chip appears on each source and travels, and then the target takes its place. */
const DEPARTS = 0.12;
const ARRIVES = 0.78;
const TRAILS_FADE = 0.9;
const TRAIL_SEGMENTS = 24;
/** More chips would cover each other, so only the outer sources get one. */
const MAX_CHIPS = 3;

/** A value without a source, which is a proposed no-op, fades in. */
export function opacityOfTarget(transfers: readonly Transfer[], progress: number): number {
  return transfers.length === 0 ? easeBetween(DEPARTS, ARRIVES, progress) : Number(progress >= ARRIVES);
}

/** It has the style of the ring around its node. */
export function drawRowRing(colors: ThemeColors, row: CenteredBox, fontSize: number, { ballot, opacity }: Arrival): ImageShape {
  const style = { stroke: ballotColor(colors, ballot), width: fontSize * 0.24, opacity: opacity * HIGHLIGHT_OPACITY };
  return boxShape(row, Math.min(fontSize, row.h * 0.3), style);
}

function pointOnWay({ from, swing }: Transfer, to: Point, share: number): Point {
  const { x, y } = pointBetween(from, to, share);
  return { x: x + swing * 4 * share * (1 - share), y };
}

/** A ring around the source and a line from there show where a chip comes from. */
function drawTrail(box: CellBox, transfer: Transfer, target: CenteredBox, share: number): ImageShape[] {
  const { from, cell } = transfer;
  const color = ballotColor(box.colors, cell.ballot);
  const ends = [{ ...from, w: box.w, h: box.h }, target];
  const points = Array.from({ length: TRAIL_SEGMENTS + 1 }, (_, i) => pointOnWay(transfer, target, (share * i) / TRAIL_SEGMENTS));
  const between = points.filter((point) => ends.every((end) => distanceToBox(point, end) > 0));
  return [
    makeGroupShape(from.x - box.w / 2, from.y - box.h / 2, [drawRing(box, color)]),
    pathShape(toPath(...between), { stroke: color, width: box.minFontSize * 0.16, round: true }),
  ];
}

function drawMovingChip(box: CellBox, { cell }: Transfer, center: Point): ImageShape {
  const { colors: c } = box;
  const wordings = listCellWordings(cell);
  const text = wordings.find((wording) => fitsBox(box, wording)) ?? wordings.at(-1)!;
  const size = Math.max(box.minFontSize, box.fontSize * 0.92);
  return drawChip(center, text, size, c.onNode, { fill: ballotColor(c, cell.ballot), stroke: c.surface, width: size * 0.1 });
}

/** `box` has the size of a source. */
export function drawTransfers(box: CellBox, transfers: readonly Transfer[], target: CenteredBox, progress: number): ImageShape[] {
  const share = easeBetween(DEPARTS, ARRIVES, progress);
  const withChips = transfers.length > MAX_CHIPS ? [transfers[0]!, transfers.at(-1)!] : transfers;
  const trails = transfers.flatMap((transfer) => drawTrail(box, transfer, target, share));
  const chips = progress < ARRIVES ? withChips.map((transfer) => drawMovingChip(box, transfer, pointOnWay(transfer, target, share))) : [];
  return [makeGroupShape(0, 0, trails, { opacity: 1 - easeBetween(TRAILS_FADE, 1, progress) }), ...chips];
}
