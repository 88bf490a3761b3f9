// Draws log cells in an exported image: small cells on node cards and labeled cells in the log grid. As on the page, the border and fill
// show the slot's state and the color shows the ballot's owner.
import type { CellFrame, CellState } from '../frame.ts';
import { isConfiguration, shortEntry } from '../log-words.ts';
import { mix, nodeColour, type Colours } from './colours.ts';
import { group, line, rect, text, textWidth, type Look, type Mark } from './marks.ts';

const GAP_SHARE = 0.14;
/** Positions of the fold lines in a checkpointed range, as fractions of its height. */
const FOLDS = [0.36, 0.64] as const;

/** Draws a card's strip of slots around the commit index. */
export function miniLog(cells: readonly CellFrame[], width: number, h: number, c: Colours): Mark[] {
  const pitch = width / Math.max(1, cells.length);
  const w = pitch * (1 - GAP_SHARE);
  const r = Math.min(w, h) * 0.24;
  const folded = foldedCells(cells);
  const marks: Mark[] = folded === 0 ? [] : foldedMarks(0, 0, (folded - 1) * pitch + w, h, r, c);
  cells.slice(folded).forEach((cell, i) => {
    const x = (folded + i) * pitch;
    const mark = markColour(cell, c);
    marks.push(rect(x, 0, w, h, r, cellLook(cell.state, mark, c, 0.28)));
    if (cell.noop)
      marks.push(
        text(x + w / 2, h * 0.76, '∅', Math.min(w, h) * 0.86, cell.state === 'applied' ? c.onNode : mark, {
          weight: 600,
          anchor: 'middle',
        }),
      );
  });
  return marks;
}

/** Counts the leading cells that are covered by a checkpoint. */
export function foldedCells(cells: readonly CellFrame[]): number {
  const first = cells.findIndex((cell) => cell.state !== 'folded');
  return first < 0 ? cells.length : first;
}

export function foldedMarks(x: number, y: number, w: number, h: number, r: number, c: Colours): Mark[] {
  return [
    rect(x, y, w, h, r, { fill: mix(c.ink3, 0.14, c.surface), stroke: c.ink3, width: 1 }),
    ...FOLDS.map((at) => line(x + r, y + h * at, x + w - r, y + h * at, { stroke: c.ink3, width: 1, opacity: 0.7 })),
  ];
}

const markColour = (cell: CellFrame, c: Colours): string => (cell.ballot === null ? c.ink3 : nodeColour(c, cell.ballot.node));

/** `tint` is the fraction of the ballot color in a chosen cell's fill. */
export function cellLook(state: CellState, mark: string, c: Colours, tint: number): Look {
  switch (state) {
    case 'empty':
      return { fill: c.cell };
    case 'written':
      return { fill: c.surface, stroke: mark, width: 1.4, dash: [2.5, 2] };
    case 'voted':
      return { fill: c.surface, stroke: mark, width: 1.4 };
    case 'chosen':
      return { fill: mix(mark, tint, c.surface), stroke: mark, width: 1.4 };
    case 'applied':
      return { fill: mark, stroke: mark, width: 1.4 };
    case 'gap':
      return { fill: c.badSoft, stroke: c.bad, width: 1.4, dash: [2.5, 2] };
    case 'folded':
      return { fill: mix(c.ink3, 0.14, c.surface), stroke: c.ink3, width: 1 };
  }
}

/** Draws a log grid cell. `faded` is for a node that is down. `showBallot` adds the ballot below the entry. */
export function gridCell(
  cell: CellFrame,
  x: number,
  y: number,
  w: number,
  h: number,
  size: number,
  faded: boolean,
  c: Colours,
  names = false,
): Mark[] {
  const mark = cell.ballot === null ? c.ink2 : nodeColour(c, cell.ballot.node);
  const r = Math.min(w, h) * 0.18;
  const look = cellLook(cell.state, mark, c, 0.2);
  const ground = rect(x, y, w, h, r, faded && cell.state !== 'empty' ? fadedLook(look, mark, c) : look);
  const words = cell.state === 'gap' ? 'none' : cell.noop ? '∅' : cell.state === 'folded' ? '' : shortEntry(cell.text);
  if (words === '') return [ground];
  const fill = faded ? c.ink3 : cell.state === 'applied' ? c.onNode : cell.state === 'gap' ? c.bad : mark;
  const bold = cell.noop || isConfiguration(cell.text);
  const fits = Math.min(size, (w * 0.9 * size) / textWidth(words, size));
  const ballot = names ? cell.ballot?.text : undefined;
  const middle = y + h / 2 + fits * 0.36;
  const entry = text(x + w / 2, ballot === undefined ? middle : middle - size * 0.5, words, fits, fill, {
    weight: bold ? 700 : 600,
    anchor: 'middle',
  });
  if (ballot === undefined) return [ground, entry];
  return [ground, entry, text(x + w / 2, middle + size * 0.55, ballot, size * 0.8, fill, { anchor: 'middle' })];
}

const fadedLook = (look: Look, mark: string, c: Colours): Look => ({
  ...look,
  fill: mix(c.cell, 0.55, c.surface),
  stroke: mix(mark, 0.38, c.surface),
});

/** Draws the legend swatch for a cell state. */
export const signOf = (state: CellState, size: number, c: Colours): Mark =>
  group(0, 0, [rect(0, 0, size, size, size * 0.22, cellLook(state, c.ink2, c, 0.22))]);
