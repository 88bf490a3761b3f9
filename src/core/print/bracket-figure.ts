// Draws the brackets below the global view of a printed log.
import type { Slot } from '../../base/index.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import type { BoardScene } from '../view/board/board-scene.ts';
import { placeBrackets, type PlacedBracket } from '../view/board/bracket-layout.ts';
import { drawBracket } from '../view/board/draw-brackets.ts';
import { describeBrackets, wordBracket } from '../view/bracket.ts';
import { makeGroupShape, textShape } from '../view/drawing/shapes.ts';
import { FIGURE_WIDTH, MIN_FIGURE_TEXT_SIZE, PRINT_COLORS, type FigurePart, type SlotRange } from './figure-style.ts';

export interface FigureBrackets {
  readonly title: string;
  readonly placed: readonly (PlacedBracket & { readonly wordings: readonly string[] })[];
  readonly hasUnused: boolean;
  /** The alt text. */
  readonly sentences: readonly string[];
}

interface SlotColumn {
  readonly slot: Slot;
  readonly x: number;
  readonly width: number;
}

const LINE_COUNT = 2;
const LINE_HEIGHT = 17;
/** Keeps neighboring brackets apart, because their cells share a border. */
const INSET = 1.5;
/** How far an open bracket extends beyond the last column, if the figure has that room. */
const OPEN_EXTENT = 60;
const MIN_WIDTH = 8;

export function listFigureBrackets({ frame, hidesBallots = false }: BoardScene, { first, last }: SlotRange): FigureBrackets {
  const placed = placeBrackets(frame.brackets ?? [], {}, LINE_COUNT);
  return {
    title: termsOf(frame.config).phase1,
    placed: placed.map((each) => ({ ...each, wordings: wordBracket(each.bracket, frame, hidesBallots) })),
    hasUnused: placed.some(({ bracket, from }) => bracket.kind === 'unused' && from >= first && from <= last),
    sentences: describeBrackets(frame, first, last),
  };
}

/** Draws the parts of the brackets that lie below one band of columns. */
export function drawFigureBrackets(
  { title, placed }: FigureBrackets,
  columns: readonly SlotColumn[],
  isLastBand: boolean,
): Omit<FigurePart, 'description'> {
  const [first, last] = [columns[0]!, columns.at(-1)!];
  const edgeOf = (slot: Slot): number => columns.find((column) => column.slot === slot)?.x ?? last.x + last.width;
  const parts = placed.flatMap(({ bracket, line, from, to, isCut, wordings }) => {
    const isOpen = bracket.kind === 'open' && isLastBand;
    if (to < first.slot || from > last.slot + (isOpen ? 1 : 0)) return [];
    const left = edgeOf(Math.max(from, first.slot)) + INSET;
    const right = Math.min(FIGURE_WIDTH - 1, edgeOf(to + 1) + (isOpen ? OPEN_EXTENT : 0)) - INSET;
    if (right - left < MIN_WIDTH) return [];
    const shapes = drawBracket({
      width: right - left,
      height: LINE_HEIGHT,
      textSize: MIN_FIGURE_TEXT_SIZE,
      color: PRINT_COLORS.ink,
      wordings,
      start: from >= first.slot ? 'hook' : 'none',
      end: isOpen ? 'arrow' : to <= last.slot && !isCut ? 'hook' : 'none',
      isDashed: bracket.kind === 'unused',
    });
    return { line, right, left, shapes };
  });
  if (parts.length === 0) return { width: 0, height: 0, shapes: [] };
  // Unlike the board, a figure keeps no room for an empty line.
  const lines = [...new Set(parts.map(({ line }) => line))].sort((a, b) => a - b);
  return {
    width: Math.max(...parts.map(({ right }) => right)) + INSET,
    height: lines.length * LINE_HEIGHT,
    shapes: [
      textShape(1, MIN_FIGURE_TEXT_SIZE, title, MIN_FIGURE_TEXT_SIZE, PRINT_COLORS.ink3),
      ...parts.map(({ left, line, shapes }) => makeGroupShape(left, lines.indexOf(line) * LINE_HEIGHT, shapes)),
    ],
  };
}
