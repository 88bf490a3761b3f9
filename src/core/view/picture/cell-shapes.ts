// Draws log cells in an exported image: small cells on node cards and labeled cells in the log grid. As on the page, the border and fill
// show the slot's state and the color shows the ballot's owner.
import type { CellFrame, CellState } from '../frame.ts';
import { isConfigurationText, abbreviateEntry } from '../describe-log.ts';
import { mixColors, nodeHexColor, type ThemeColors } from './colors.ts';
import { groupShape, lineShape, rectShape, textShape, estimateTextWidth, type ShapeStyle, type ImageShape } from './shapes.ts';

const GAP_SHARE = 0.14;
/** Positions of the fold lines in a checkpointed range, as fractions of its height. */
const FOLD_LINE_POSITIONS = [0.36, 0.64] as const;

/** Draws a card's strip of slots around the commit index. */
export function drawLogStrip(cells: readonly CellFrame[], width: number, h: number, c: ThemeColors): ImageShape[] {
  const pitch = width / Math.max(1, cells.length);
  const w = pitch * (1 - GAP_SHARE);
  const r = Math.min(w, h) * 0.24;
  const folded = countFoldedCells(cells);
  const marks: ImageShape[] = folded === 0 ? [] : drawFoldedCells(0, 0, (folded - 1) * pitch + w, h, r, c);
  cells.slice(folded).forEach((cell, i) => {
    const x = (folded + i) * pitch;
    const color = cellColor(cell, c);
    marks.push(rectShape(x, 0, w, h, r, logCellStyle(cell.state, color, c, 0.28)));
    if (cell.noop)
      marks.push(
        textShape(x + w / 2, h * 0.76, '∅', Math.min(w, h) * 0.86, cell.state === 'applied' ? c.onNode : color, {
          weight: 600,
          anchor: 'middle',
        }),
      );
  });
  return marks;
}

/** Counts the leading cells that are covered by a checkpoint. */
export function countFoldedCells(cells: readonly CellFrame[]): number {
  const first = cells.findIndex((cell) => cell.state !== 'folded');
  return first < 0 ? cells.length : first;
}

export function drawFoldedCells(x: number, y: number, w: number, h: number, r: number, c: ThemeColors): ImageShape[] {
  return [
    rectShape(x, y, w, h, r, { fill: mixColors(c.ink3, 0.14, c.surface), stroke: c.ink3, width: 1 }),
    ...FOLD_LINE_POSITIONS.map((at) => lineShape(x + r, y + h * at, x + w - r, y + h * at, { stroke: c.ink3, width: 1, opacity: 0.7 })),
  ];
}

const cellColor = (cell: CellFrame, c: ThemeColors): string => (cell.ballot === null ? c.ink3 : nodeHexColor(c, cell.ballot.node));

/** `tint` is the fraction of the ballot color in a chosen cell's fill. */
export function logCellStyle(state: CellState, color: string, c: ThemeColors, tint: number): ShapeStyle {
  switch (state) {
    case 'empty':
      return { fill: c.cell };
    case 'written':
      return { fill: c.surface, stroke: color, width: 1.4, dash: [2.5, 2] };
    case 'voted':
      return { fill: c.surface, stroke: color, width: 1.4 };
    case 'chosen':
      return { fill: mixColors(color, tint, c.surface), stroke: color, width: 1.4 };
    case 'applied':
      return { fill: color, stroke: color, width: 1.4 };
    case 'gap':
      return { fill: c.badSoft, stroke: c.bad, width: 1.4, dash: [2.5, 2] };
    case 'folded':
      return { fill: mixColors(c.ink3, 0.14, c.surface), stroke: c.ink3, width: 1 };
  }
}

/** Draws a log grid cell. `faded` is for a node that is down. `showBallot` adds the ballot below the entry. */
export function drawGridCell(
  cell: CellFrame,
  x: number,
  y: number,
  w: number,
  h: number,
  size: number,
  faded: boolean,
  c: ThemeColors,
  showBallot = false,
): ImageShape[] {
  const color = cell.ballot === null ? c.ink2 : nodeHexColor(c, cell.ballot.node);
  const r = Math.min(w, h) * 0.18;
  const style = logCellStyle(cell.state, color, c, 0.2);
  const background = rectShape(x, y, w, h, r, faded && cell.state !== 'empty' ? fadedStyle(style, color, c) : style);
  const label = cell.state === 'gap' ? 'none' : cell.noop ? '∅' : cell.state === 'folded' ? '' : abbreviateEntry(cell.text);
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

/** Draws the legend swatch for a cell state. */
export const drawCellSwatch = (state: CellState, size: number, c: ThemeColors): ImageShape =>
  groupShape(0, 0, [rectShape(0, 0, size, size, size * 0.22, logCellStyle(state, c.ink2, c, 0.22))]);
