// Draws the log grid in an exported image: the chosen entries, each node's row, the commit index, the proposal window and configuration
// changes. Shows as many slots as fit.
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import type { LogCellViewModel, Frame, NodeViewModel } from '../frame.ts';
import {
  configurationStartSlots,
  isConfigurationText,
  logCellLabel,
  groundTruthRowLabel,
  logRowRoleLabel,
  findAmbiguousBallotSlots,
} from '../describe-log.ts';
import { countCheckpointedCells, drawCheckpointedCells, logCellStyle } from './cell-shapes.ts';
import { ballotColor, mixColors, nodeColor, type ThemeColors } from './colors.ts';
import { estimateTextWidth } from './text-width.ts';
import {
  makeGroupShape,
  lineShape,
  pathShape,
  rectShape,
  textShape,
  type ImageShape,
  type RectShape,
  type ShapesWithHeight,
  type ShapeStyle,
} from './shapes.ts';

export interface LogGridSize {
  readonly width: number;
  readonly height: number;
  readonly text: number;
}

interface Grid {
  readonly frame: Frame;
  readonly c: ThemeColors;
  readonly text: number;
  readonly label: number;
  readonly column: number;
  readonly row: number;
  readonly offset: number;
  readonly count: number;
}

/** Column width, row height range and slot number header height, as multiples of the font size. */
const COLUMN_WIDTH = 3;
const ROW_HEIGHT = { min: 1.3, max: 3.3 } as const;
const HEADER_HEIGHT = 1.9;
/** Number of empty slots shown after the last known slot. */
const TRAILING_SLOTS = 2;

/**
 * Draws the log grid. If not all slots fit, shows the first slots when `fromStart` is set, and otherwise those around the last known slot.
 */
export function drawLogGrid(frame: Frame, size: LogGridSize, fromStart: boolean, c: ThemeColors): ShapesWithHeight {
  const { log, nodes } = frame;
  const truthLabelWidth = estimateTextWidth(groundTruthRowLabel(protocolUiTextsOf(frame.config)), size.text);
  const label = Math.max(...nodes.map((n) => labelWidth(n, size.text)), truthLabelWidth) + size.text * 1.2;
  const room = Math.max(1, Math.floor((size.width - label) / (COLUMN_WIDTH * size.text)));
  const count = Math.min(log.count, room);
  const rows = nodes.length + 1;
  const row = Math.max(ROW_HEIGHT.min * size.text, Math.min(ROW_HEIGHT.max * size.text, (size.height - HEADER_HEIGHT * size.text) / rows));
  const preferredOffset = log.last + TRAILING_SLOTS - log.first + 1 - count;
  const offset = fromStart ? 0 : Math.max(0, Math.min(log.count - count, preferredOffset));
  const grid: Grid = { frame, c, text: size.text, label, column: (size.width - label) / count, row, offset, count };
  const top = HEADER_HEIGHT * size.text;
  const height = top + rows * row;
  return {
    height,
    shapes: [
      ...drawWindowBand(grid, height),
      ...drawSlotNumbers(grid),
      drawRow(grid, log.truth, top, null),
      ...nodes.map((n, i) => drawRow(grid, log.rows[i]?.cells ?? [], top + (i + 1) * row, n)),
      ...drawBoundaries(grid, height),
    ],
  };
}

const labelWidth = (n: NodeViewModel, size: number): number =>
  estimateTextWidth(`n${n.id} ${logRowRoleLabel(n, false)}`, size) + size * 0.3;

const xOf = ({ frame, label, column, offset }: Grid, slot: number): number => label + (slot - frame.log.first - offset) * column;

const isShown = ({ frame, offset, count }: Grid, slot: number): boolean =>
  slot >= frame.log.first + offset && slot <= frame.log.first + offset + count;

/** Shades the slots in the leader's proposal window, behind the cells. */
function drawWindowBand(grid: Grid, height: number): ImageShape[] {
  const { frame, c, offset, count } = grid;
  const { commitIndex, windowEnd, first } = frame.log;
  const from = Math.max(first + offset, commitIndex + 1);
  const to = Math.min(first + offset + count - 1, windowEnd);
  if (to < from) return [];
  const top = grid.text * 1.35;
  return [rectShape(xOf(grid, from), top, (to - from + 1) * grid.column, height - top, grid.text * 0.3, { fill: c.sunken })];
}

function drawSlotNumbers(grid: Grid): ImageShape[] {
  const { frame, c, offset, count, column, text: size } = grid;
  const { first, commitIndex, windowEnd } = frame.log;
  const y = size * 1.42;
  return Array.from({ length: count }, (_, i) => first + offset + i).flatMap((slot) => {
    const x = xOf(grid, slot);
    const committed = slot <= commitIndex;
    const shapes: ImageShape[] = [
      textShape(x + column / 2, size * 0.95, String(slot), size * 0.92, committed ? c.ink : c.ink3, { anchor: 'middle' }),
    ];
    if (committed) shapes.push(lineShape(x, y, x + column, y, { stroke: c.ink2, width: 3 }));
    else if (slot <= windowEnd)
      shapes.push(
        lineShape(x, y - 1, x + column, y - 1, { stroke: c.lineStrong, width: 1 }),
        lineShape(x, y + 1.5, x + column, y + 1.5, { stroke: c.lineStrong, width: 1 }),
      );
    return shapes;
  });
}

function drawRow(grid: Grid, cells: readonly LogCellViewModel[], y: number, node: NodeViewModel | null): ImageShape {
  const { c, offset, count, column, row, text: size, label } = grid;
  const shown = cells.slice(offset, offset + count);
  const down = node !== null && (node.status === 'crashed' || node.status === 'damaged');
  const gap = Math.min(3, column * 0.05);
  const [w, h] = [column - 2 * gap, row - 2 * gap];
  const folded = countCheckpointedCells(shown);
  const ambiguousSlots = node === null ? new Set<number>() : findAmbiguousBallotSlots(grid.frame.log);
  const shapes: ImageShape[] = rowLabel(node, label - size * 0.6, row / 2 + size * 0.36, grid);
  if (folded > 0) shapes.push(...drawCheckpointedCells(label + gap, gap, folded * column - 2 * gap, h, size * 0.35, c));
  shown.slice(folded).forEach((cell, i) => {
    const x = label + (folded + i) * column + gap;
    const showBallot = ambiguousSlots.has(grid.frame.log.first + offset + folded + i) && h > size * 2;
    shapes.push(...drawGridCell(grid, cell, { x, y: gap, w, h }, down, showBallot));
  });
  return makeGroupShape(0, y, shapes);
}

type CellRect = Pick<RectShape, 'x' | 'y' | 'w' | 'h'>;

/** Draws a log grid cell. `faded` is for a node that is down. `showBallot` adds the ballot below the entry. */
function drawGridCell(
  { c, text }: Grid,
  cell: LogCellViewModel,
  { x, y, w, h }: CellRect,
  faded: boolean,
  showBallot: boolean,
): ImageShape[] {
  const size = text * 0.9;
  const color = ballotColor(c, cell.ballot);
  const r = Math.min(w, h) * 0.18;
  const style = logCellStyle(cell.state, color, c, 0.2);
  const background = rectShape(x, y, w, h, r, faded && cell.state !== 'empty' ? fadedStyle(style, color, c) : style);
  const label = logCellLabel(cell);
  if (label === '') return [background];
  const fill = faded ? c.ink3 : cell.state === 'applied' ? c.onNode : cell.state === 'gap' ? c.bad : color;
  const bold = cell.noop || isConfigurationText(cell.text);
  const fontSize = Math.min(size, (w * 0.9 * size) / estimateTextWidth(label, size));
  const ballot = showBallot ? cell.ballot?.text : undefined;
  const middle = y + h / 2 + fontSize * 0.36;
  const entry = textShape(x + w / 2, ballot === undefined ? middle : middle - size * 0.5, label, fontSize, fill, {
    weight: bold ? 700 : 600,
    anchor: 'middle',
  });
  if (ballot === undefined) return [background, entry];
  return [background, entry, textShape(x + w / 2, middle + size * 0.55, ballot, size * 0.8, fill, { anchor: 'middle' })];
}

const fadedStyle = (style: ShapeStyle, color: string, c: ThemeColors): ShapeStyle => ({
  ...style,
  fill: mixColors(c.cell, 0.55, c.surface),
  stroke: mixColors(color, 0.38, c.surface),
});

function rowLabel(node: NodeViewModel | null, right: number, y: number, { frame, text: size, c }: Grid): ImageShape[] {
  if (node === null)
    return [textShape(right, y, groundTruthRowLabel(protocolUiTextsOf(frame.config)), size, c.ink, { weight: 700, anchor: 'end' })];
  const role = logRowRoleLabel(node, false);
  const down = node.status === 'crashed' || node.status === 'damaged';
  const name = node.status === 'crashed' ? mixColors(nodeColor(c, node.id), 0.65, c.ink3) : nodeColor(c, node.id);
  const width = role === '' ? 0 : estimateTextWidth(role, size) + size * 0.35;
  const shapes: ImageShape[] = [textShape(right - width, y, `n${node.id}`, size, name, { weight: 700, anchor: 'end' })];
  if (role !== '') shapes.push(textShape(right, y, role, size, down ? c.ink3 : c.ink2, { anchor: 'end' }));
  return shapes;
}

/** Draws the commit boundary and configuration boundaries over the cells. */
function drawBoundaries(grid: Grid, height: number): ImageShape[] {
  const { frame, c, text: size, offset, count } = grid;
  const { commitIndex, first } = frame.log;
  const shapes: ImageShape[] = [];
  const edge = commitIndex + 1;
  if (isShown(grid, edge) && edge > first + offset)
    shapes.push(lineShape(xOf(grid, edge), size * 1.3, xOf(grid, edge), height, { stroke: c.ink2, width: 2 }));
  for (const slot of configurationStartSlots({ ...frame.log, first: first + offset, count })) {
    const x = xOf(grid, slot);
    shapes.push(
      lineShape(x, 0, x, height, { stroke: c.ink, width: 2, dash: [2, 3] }),
      pathShape(`M${x} 0l${size * 0.5} ${size * 0.25}l${-size * 0.5} ${size * 0.25}z`, { fill: c.ink }),
    );
  }
  return shapes;
}
