// Draws a value's way from the cells of several nodes into one box, and the ring of a row. The log and the table of acceptors share these.
import { ballotColor, type ThemeColors } from '../drawing/colors.ts';
import { makeGroupShape, segmentShapes, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import type { LogCellViewModel } from '../frame.ts';
import type { Arrival } from './arrivals.ts';
import { drawChip } from './chip.ts';
import { boxShape, pointBetween } from './cluster-layout.ts';
import { drawRing, fitsBox, listCellWordings, offsetOfValue, type CellBox } from './draw-cell.ts';
import { HIGHLIGHT_OPACITY } from './draw-node.ts';
import { easeBetween } from './value-moves.ts';

export interface MoveSource {
  readonly cell: LogCellViewModel;
  /** The center of that cell. */
  readonly from: Point;
  /** How far the chip swings to the right, so that it does not seem to land in the rows that it passes. */
  readonly swing?: number;
}

/** Shares of a move's time. A chip appears on each source and travels, and then the target takes its place. */
const DEPARTS = 0.12;
const ARRIVES = 0.78;
const MARKS_FADE = 0.85;
/** More chips would cover each other, so only the outer sources get one. */
const MAX_CHIPS = 3;

/** The destination cell appears when the chips arrive. A proposed no-op has no source and no chip, so its cell fades in. */
export function opacityOfTarget(sources: readonly MoveSource[], progress: number): number {
  return sources.length === 0 ? easeBetween(DEPARTS, ARRIVES, progress) : Number(progress >= ARRIVES);
}

/** The marks that accompany a move fade at its end. */
const visibilityOfMove = (progress: number): number => 1 - easeBetween(MARKS_FADE, 1, progress);

/** It has the style of the ring around its node. */
export function drawRowRing(colors: ThemeColors, row: CenteredBox, fontSize: number, { ballot, opacity }: Arrival): ImageShape {
  const style = { stroke: ballotColor(colors, ballot), width: fontSize * 0.24, opacity: opacity * HIGHLIGHT_OPACITY };
  return boxShape(row, Math.min(fontSize, row.h * 0.3), style);
}

/** The chip starts on the value of its source, and so covers it. */
function chipPositionAt(box: CellBox, { from, swing = 0, cell }: MoveSource, to: Point, share: number, hidesBallots: boolean): Point {
  const { x, y } = pointBetween(from, to, share);
  const offset = offsetOfValue(box, cell, hidesBallots);
  return { x: x + offset.x + swing * 4 * share * (1 - share), y: y + offset.y };
}

const drawSourceRing = (box: CellBox, { from, cell }: MoveSource): ImageShape =>
  makeGroupShape(from.x - box.w / 2, from.y - box.h / 2, [drawRing(box, ballotColor(box.colors, cell.ballot))]);

function drawMovingChip(box: CellBox, { cell }: MoveSource, center: Point): ImageShape {
  const { colors: c } = box;
  const wordings = listCellWordings(cell);
  const text = wordings.find((wording) => fitsBox(box, wording)) ?? wordings.at(-1)!;
  const size = Math.max(box.minFontSize, box.fontSize * 0.92);
  return drawChip(center, text, size, c.onNode, { fill: ballotColor(c, cell.ballot), stroke: c.surface, width: size * 0.1 });
}

interface MoveOptions {
  readonly hidesBallots: boolean;
  /** The centers of the other cells on the way. A chip disappears behind each, so that it does not seem to land there. */
  readonly otherCells?: readonly Point[];
}

/** `box` has the size of a source. Rings show where the chips come from. */
export function drawValueMove(
  box: CellBox,
  sources: readonly MoveSource[],
  target: Point,
  progress: number,
  { hidesBallots, otherCells = [] }: MoveOptions,
): ImageShape[] {
  const share = easeBetween(DEPARTS, ARRIVES, progress);
  const withChips = sources.length > MAX_CHIPS ? [sources[0]!, sources.at(-1)!] : sources;
  const rings = sources.map((source) => drawSourceRing(box, source));
  const chips = withChips.map((source) => {
    const center = chipPositionAt(box, source, target, share, hidesBallots);
    const distance = Math.min(...otherCells.map(({ y }) => Math.abs(y - center.y)));
    return makeGroupShape(0, 0, [drawMovingChip(box, source, center)], { opacity: easeBetween(box.h * 0.7, box.h * 0.95, distance) });
  });
  return [makeGroupShape(0, 0, rings, { opacity: visibilityOfMove(progress) }), ...(progress < ARRIVES ? chips : [])];
}

/** Joins the sources to their target with a line in the `gap` beside their column. It shows the whole move in each picture. */
export function drawConnector(box: CellBox, sources: readonly MoveSource[], target: Point, progress: number, gap: number): ImageShape[] {
  const [first] = sources;
  if (first === undefined) return [];
  const edge = target.x + box.w / 2;
  const x = edge + gap * 0.7;
  const branches = [...sources.map(({ from }) => from.y), target.y].map((y) => [edge, y, x, y]);
  const head = [-1, 1].map((side) => [edge - gap * 0.5, target.y, edge + gap * 0.2, target.y + side * gap * 0.6]);
  const style = { stroke: ballotColor(box.colors, first.cell.ballot), width: box.minFontSize * 0.16, round: true };
  const lines = segmentShapes([[x, Math.min(...sources.map(({ from }) => from.y)), x, target.y], ...branches, ...head], style);
  return [makeGroupShape(0, 0, lines, { opacity: visibilityOfMove(progress) })];
}
