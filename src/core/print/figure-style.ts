// The size, colors and small print of figures for print. One unit is one point.
import { NODE_COLOR_COUNT, type ThemeColors } from '../view/drawing/colors.ts';
import { textShape, type ImageShape, type ShapesWithHeight } from '../view/drawing/shapes.ts';
import { wrapToWidth } from '../view/drawing/text-width.ts';
import type { Slot } from '../../base/index.ts';

export interface FigurePart {
  readonly width: number;
  readonly height: number;
  readonly shapes: readonly ImageShape[];
  /** Alt text. It says no more than the shapes show. */
  readonly description: string;
}

export interface SlotRange {
  readonly first: Slot;
  readonly last: Slot;
}

/** The text width of an 11 pt LaTeX article. No figure is wider, so scaling a figure to the text width never shrinks its text. */
export const FIGURE_WIDTH = 360;
/** The text height of that article, and of a letter or A4 page with margins of half an inch. */
export const PAGE_HEIGHT = { article: 540, sheet: 720 } as const;
export const MIN_FIGURE_TEXT_SIZE = 8;
/** More slots than this do not fit on a page. */
export const MAX_FIGURE_SLOTS = 32;

export const PRINT_COLORS: ThemeColors = {
  bg: '#ffffff',
  surface: '#ffffff',
  raised: '#ffffff',
  sunken: '#f2f2f2',
  line: '#a0a0a0',
  lineSoft: '#cccccc',
  lineStrong: '#606060',
  cell: '#f2f2f2',
  ink: '#000000',
  ink2: '#000000',
  ink3: '#404040',
  ok: '#000000',
  warn: '#000000',
  bad: '#000000',
  warnSoft: '#f2f2f2',
  badSoft: '#e6e6e6',
  nodes: Array.from({ length: NODE_COLOR_COUNT }, () => '#000000'),
  onNode: '#ffffff',
};

const NOTE_LINE_HEIGHT = 10;

/** Draws wrapped small text that starts at `top`, such as a key. */
export function drawFigureNote(text: string, top: number, width: number): ShapesWithHeight {
  const lines = wrapToWidth(text, MIN_FIGURE_TEXT_SIZE, width - 2, Infinity);
  const shapes = lines.map((line, i) => textShape(1, top + 7.5 + i * NOTE_LINE_HEIGHT, line, MIN_FIGURE_TEXT_SIZE, PRINT_COLORS.ink3));
  return { shapes, height: lines.length * NOTE_LINE_HEIGHT };
}
