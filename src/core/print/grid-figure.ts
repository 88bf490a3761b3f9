// Draws logs, or a table of logs, as a grid for print: a row for each node and a column for each slot. Slots that do not fit continue below.
import { nodeName } from '../../base/index.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { formatBallot, type Ballot } from '../../consensus/index.ts';
import { slotNumberOfColumn, type LogTable, type TableEntry, type TableRow } from '../table/log-table.ts';
import {
  lineShape,
  makeGroupShape,
  rectShape,
  textShape,
  type ImageShape,
  type ShapeStyle,
  type VectorImage,
} from '../view/drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, wrapToWidth } from '../view/drawing/text-width.ts';
import { drawFigureBrackets, type FigureBrackets } from './bracket-figure.ts';
import { drawFigureNote, FIGURE_WIDTH, MIN_FIGURE_TEXT_SIZE, PRINT_COLORS, type FigurePart } from './figure-style.ts';

export interface GridCell {
  readonly text: string;
  /** A smaller second line, such as the ballot. */
  readonly detail: string;
  /** Marked cells are shaded and have a thick border. */
  readonly marked: boolean;
  readonly dashed?: boolean;
}

export interface GridRow {
  /** The row's name, then a value for each further label heading. A name without values may use their columns. */
  readonly labels: readonly string[];
  /** A smaller line below the labels. */
  readonly note?: string;
  readonly cells: readonly (GridCell | null)[];
  /** Draws a line above the row. */
  readonly separated?: boolean;
  /** Drawn below the row. */
  readonly brackets?: FigureBrackets;
}

export interface LogGrid {
  readonly labelHeadings: readonly string[];
  /** The protocol's word for a slot, for the alt text. */
  readonly slotName: string;
  readonly firstSlot: number;
  readonly rows: readonly GridRow[];
  /** The key, printed below the grid. */
  readonly legend: string;
}

const TEXT_SIZES = [10, 9, MIN_FIGURE_TEXT_SIZE];
const SMALL_SIZE = MIN_FIGURE_TEXT_SIZE;
const HEADER_HEIGHT = 14;
const GAP = 3;
/** The space after a row's name. With less, `n1` and term `5` read as `n15`. */
const NAME_GAP = 12;
const MAX_TEXT_WIDTH = 76;
const MAX_CELL_LINES = 4;
const { ink, ink3, line, surface } = PRINT_COLORS;
const HIGHLIGHT_FILL = '#d9d9d9';

interface GridLayout {
  readonly size: number;
  /** The left edge of each label column. */
  readonly labelXs: readonly number[];
  readonly cellHeight: number;
  /** The columns, divided into bands that fit the width. Each band repeats all rows. */
  readonly bands: readonly (readonly Column[])[];
}

interface Column {
  /** The index into a row's cells. */
  readonly offset: number;
  readonly x: number;
  readonly width: number;
}

const widest = (texts: readonly string[], size: number): number =>
  texts.reduce((most, text) => Math.max(most, estimateTextWidth(text, size)), 0);

function layOutGrid({ labelHeadings, firstSlot, rows }: LogGrid, size: number): GridLayout {
  const labelXs = [1];
  for (const [k, heading] of labelHeadings.entries()) {
    const labels = rows.flatMap((row) => (row.labels.length > 1 ? [row.labels[k] ?? ''] : []));
    labelXs.push(labelXs[k]! + Math.max(estimateTextWidth(heading, SMALL_SIZE), widest(labels, size)) + (k === 0 ? NAME_GAP : 6));
  }
  const names = rows.map((row) => row.labels[0]!);
  const notes = rows.map((row) => row.note ?? '');
  const left = Math.max(labelXs.pop()!, widest(names, size * BOLD_WIDTH_FACTOR) + 5, widest(notes, SMALL_SIZE) + 5);
  const slots = rows.reduce((most, row) => Math.max(most, row.cells.length), 1);
  const cellsAt = (offset: number): GridCell[] => rows.flatMap((row) => row.cells[offset] ?? []);
  const widths = Array.from({ length: slots }, (_, offset) => {
    const texts = cellsAt(offset).map((cell) => cell.text);
    const details = cellsAt(offset).map((cell) => cell.detail);
    const textWidth = Math.max(Math.min(MAX_TEXT_WIDTH, widest(texts, size)), widest([...details, String(firstSlot + offset)], SMALL_SIZE));
    return Math.max(2 * size, textWidth + size * 0.7);
  });
  const cells = widths.flatMap((_, offset) => cellsAt(offset));
  const lines = cells.reduce((most, cell) => Math.max(most, wrapCellText(cell, size).length), 1);
  const hasSecondLine = cells.some((cell) => cell.detail !== '') || notes.some((note) => note !== '');
  const equal = splitIntoBands(Array<number>(slots).fill(widths.reduce((a, b) => Math.max(a, b))), left);
  const bands = equal.length === 1 ? equal : splitIntoBands(widths, left);
  return { size, labelXs: [...labelXs, left], cellHeight: lines * (size + 1) + (hasSecondLine ? 13 : 6), bands };
}

const wrapCellText = (cell: GridCell, size: number): string[] => wrapToWidth(cell.text, size, MAX_TEXT_WIDTH, MAX_CELL_LINES);

function splitIntoBands(widths: readonly number[], left: number): Column[][] {
  const bands: Column[][] = [];
  let x = Infinity;
  for (const [offset, width] of widths.entries()) {
    if (x + width > FIGURE_WIDTH - 1) {
      bands.push([]);
      x = left;
    }
    bands.at(-1)!.push({ offset, x, width });
    x += width;
  }
  return bands;
}

export function drawLogGridFigure(grid: LogGrid): FigurePart {
  const { labelHeadings, firstSlot, rows, legend } = grid;
  // Smaller text is used only if it saves a band.
  const layout = TEXT_SIZES.map((size) => layOutGrid(grid, size)).reduce((best, other) =>
    other.bands.length < best.bands.length ? other : best,
  );
  const { labelXs, cellHeight, bands } = layout;
  const right = bands.flat().reduce((most, { x, width }) => Math.max(most, x + width), 0);
  const shapes: ImageShape[] = [];
  let y = 0;
  let bracketsRight = 0;
  for (const columns of bands) {
    for (const [k, heading] of labelHeadings.entries())
      if (heading !== '') shapes.push(textShape(labelXs[k]!, y + 10, heading, SMALL_SIZE, ink3));
    for (const { offset, x, width } of columns)
      shapes.push(textShape(x + width / 2, y + 10, String(firstSlot + offset), SMALL_SIZE, ink3, { anchor: 'middle' }));
    y += HEADER_HEIGHT;
    for (const row of rows) {
      if (row.separated === true) {
        shapes.push(lineShape(1, y + 1, right, y + 1, { stroke: ink, width: 0.5 }));
        y += GAP + 2;
      }
      shapes.push(makeGroupShape(0, y, [...drawLabels(row, layout), ...drawCells(row, columns, layout)]));
      y += cellHeight + GAP;
      if (row.brackets === undefined) continue;
      const slotColumns = columns.map(({ offset, x, width }) => ({ slot: firstSlot + offset, x, width }));
      const brackets = drawFigureBrackets(row.brackets, slotColumns, columns === bands.at(-1));
      if (brackets.shapes.length > 0) shapes.push(makeGroupShape(0, y, brackets.shapes));
      y += brackets.height;
      bracketsRight = Math.max(bracketsRight, brackets.width);
    }
    y += GAP;
  }
  const width = Math.min(
    FIGURE_WIDTH,
    Math.ceil(Math.max(right + 1, bracketsRight, Math.min(200, estimateTextWidth(legend, SMALL_SIZE) + 3))),
  );
  const note = drawFigureNote(legend, y - 1, width);
  return { width, height: y + note.height, shapes: [...shapes, ...note.shapes], description: describeGrid(grid) };
}

function drawLabels({ labels, note = '' }: GridRow, { size, labelXs, cellHeight }: GridLayout): ImageShape[] {
  const baseline = cellHeight / 2 + (note === '' ? size * 0.35 : -1);
  return [
    ...labels.flatMap((label, k) =>
      label === '' ? [] : [textShape(labelXs[k]!, baseline, label, size, ink, k === 0 ? { weight: 700 } : {})],
    ),
    ...(note === '' ? [] : [textShape(1, baseline + 9, note, SMALL_SIZE, ink3)]),
  ];
}

function cellStyle(cell: GridCell | null): ShapeStyle {
  if (cell === null) return { stroke: line, width: 0.4, dash: [1, 2] };
  if (cell.marked) return { stroke: ink, width: 1.5, fill: HIGHLIGHT_FILL };
  return { stroke: ink, width: 0.6, fill: surface, ...(cell.dashed === true && { dash: [3, 2] }) };
}

function drawCells({ cells }: GridRow, columns: readonly Column[], { size, cellHeight }: GridLayout): ImageShape[] {
  // Neighbors share a border, so the strongest borders are drawn last.
  const boxes = columns
    .map(({ offset, x, width }) => rectShape(x, 0, width, cellHeight, 0, cellStyle(cells[offset] ?? null)))
    .sort((a, b) => a.width! - b.width!);
  const texts = columns.flatMap(({ offset, x, width }) => {
    const cell = cells[offset] ?? null;
    if (cell === null) return [];
    const lines = wrapCellText(cell, size);
    const top = (cellHeight - lines.length * (size + 1) - (cell.detail === '' ? 0 : 9)) / 2;
    const centered = (y: number, text: string, textSize: number): ImageShape =>
      textShape(x + width / 2, top + y, text, textSize, ink, { anchor: 'middle' });
    return [
      ...lines.map((text, i) => centered(size - 1 + i * (size + 1), text, size)),
      ...(cell.detail === '' ? [] : [centered(lines.length * (size + 1) + 7, cell.detail, SMALL_SIZE)]),
    ];
  });
  return [...boxes, ...texts];
}

function describeGrid({ labelHeadings, slotName, firstSlot, rows, legend }: LogGrid): string {
  const sentences = rows.map(({ labels: [name = '', ...labels], note = '', cells, brackets }) => {
    const state = labels.map((label, k) => (label === '' ? '' : `${labelHeadings[k + 1]!.toLowerCase()} ${label}`));
    const entries = cells.flatMap((cell, k) => {
      if (cell === null) return [];
      const details = [cell.detail, cell.marked ? 'shaded' : '', cell.dashed === true ? 'dashed' : ''].filter(Boolean).join(', ');
      return [`${slotName} ${firstSlot + k}: ${cell.text}${details === '' ? '' : ` (${details})`}`];
    });
    const contents = [note, ...state, ...(entries.length === 0 ? ['no entries'] : entries)].filter(Boolean);
    return [`${name}: ${contents.join('; ')}.`, ...(brackets?.sentences ?? [])].join(' ');
  });
  return [legend, ...sentences].join(' ');
}

/** A term, or a ballot whose owner is unknown, is a bare number. */
const formatRound = (ballot: Ballot): string => (ballot.node === 0 && ballot.round > 0 ? String(ballot.round) : formatBallot(ballot));

/** A column of promises, terms or votes is omitted if every value in it is unknown. */
export function drawLogTableFigure(table: LogTable): VectorImage {
  const words = termsOf(table);
  const hasTerms = words.ballot.singular === 'term';
  const hasValues = table.rows.some((row) => row.entries.some((entry) => entry !== null && entry.value !== null));
  const columns = [
    { heading: hasTerms ? 'Term' : 'Promised', read: ({ promised }: TableRow) => (promised === null ? '?' : formatRound(promised)) },
    {
      heading: 'Voted for',
      read: ({ votedFor }: TableRow) => (votedFor === undefined ? '?' : votedFor === null ? 'none' : nodeName(votedFor)),
    },
  ].filter(({ read }) => table.rows.some((row) => read(row) !== '?'));
  const entryLines = ({ ballot, value }: TableEntry): { readonly text: string; readonly detail: string } =>
    hasValues
      ? { text: value ?? '?', detail: hasTerms ? formatBallot(ballot) : formatRound(ballot) }
      : { text: formatRound(ballot), detail: '' };
  const rows = table.rows.map((row, i) => ({
    labels: [nodeName(i + 1), ...columns.map(({ read }) => read(row))],
    cells: row.entries.slice(table.chosenPrefix).map((entry) => entry && { ...entryLines(entry), marked: false }),
  }));
  const legend = `Columns: ${words.slot.singular}. Cells: ${hasValues ? `value above ${words.ballot.singular}` : words.ballot.singular}.`;
  const labelHeadings = ['', ...columns.map(({ heading }) => heading)];
  const figure = drawLogGridFigure({ labelHeadings, slotName: words.slot.singular, firstSlot: slotNumberOfColumn(table, 0), rows, legend });
  return { ...figure, title: 'Table of logs' };
}
