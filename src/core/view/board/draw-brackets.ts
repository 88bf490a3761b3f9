// Draws the brackets below the global view. Each spans the slots that one leader has proposed after a single Phase 1.
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { wordBracket } from '../bracket.ts';
import { ballotColor } from '../drawing/colors.ts';
import { makeGroupShape, segmentShapes, textShape, type ImageShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import type { BoardScene } from './board-scene.ts';
import { placeBrackets, type PlacedBracket } from './bracket-layout.ts';
import { detailSize, drawLabel } from './draw-cell.ts';
import { cellBoxOf } from './draw-log-rows.ts';
import type { LogLayout } from './log-layout.ts';
import { findLogSubject } from './log-subject.ts';
import { toColumnNumber } from './no-op-range.ts';

interface BracketStyle {
  readonly width: number;
  readonly height: number;
  readonly textSize: number;
  readonly color: string;
  /** From long to short. If none fits, the bracket has no label. */
  readonly wordings: readonly string[];
  /** An end without a hook continues out of view. */
  readonly start: 'hook' | 'none';
  readonly end: 'hook' | 'arrow' | 'none';
  readonly isDashed: boolean;
  readonly isFaded?: boolean;
}

/** A lower bracket has its label in a gap of its line. In multiples of the text's size. */
const MIN_HEIGHT_FOR_LABEL_BELOW = 1.8;

const hasLabelBelow = (height: number, textSize: number): boolean => height >= textSize * MIN_HEIGHT_FOR_LABEL_BELOW;
const lineYOf = (height: number, textSize: number): number => (hasLabelBelow(height, textSize) ? textSize * 0.45 : height / 2);

/** Draws a bracket whose top left corner is at the origin. */
export function drawBracket({
  width,
  height,
  textSize,
  color,
  wordings,
  start,
  end,
  isDashed,
  isFaded = false,
}: BracketStyle): ImageShape[] {
  const isBelow = hasLabelBelow(height, textSize);
  const [y, hook] = [lineYOf(height, textSize), textSize * 0.4];
  const widthOf = (text: string): number => estimateTextWidth(text, textSize) * (isDashed ? 1 : BOLD_WIDTH_FACTOR);
  const room = isBelow ? width + hook : width - hook * (end === 'arrow' ? 5 : 2.5);
  const label = wordings.find((wording) => widthOf(wording) <= room);
  const labelWidth = label === undefined ? 0 : widthOf(label);
  const labelLeft = isBelow ? 0 : Math.min(hook * 2.5, (width - labelWidth) / 2);
  const lines =
    isBelow || label === undefined
      ? [[0, y, width, y]]
      : [
          [0, y, labelLeft - hook / 2, y],
          [labelLeft + labelWidth + hook / 2, y, width, y],
        ];
  const ends = [
    ...(start === 'hook' ? [[0, y - hook, 0, y]] : []),
    ...(end === 'hook' ? [[width, y - hook, width, y]] : []),
    ...(end === 'arrow' ? [-1, 1].map((side) => [width - hook * 1.3, y + side * hook * 0.8, width, y]) : []),
  ];
  const stroke = { stroke: color, width: textSize * (isFaded ? 0.08 : 0.14), round: true };
  const baseline = isBelow ? y + textSize * 1.15 : y + textSize * 0.36;
  // The label's width is an estimate, so it is centered in its gap.
  const [x, anchor] = isBelow ? ([0, 'start'] as const) : ([labelLeft + labelWidth / 2, 'middle'] as const);
  return [
    ...segmentShapes(lines, { ...stroke, ...(isDashed && { dash: [textSize * 0.15, textSize * 0.3] }) }),
    ...segmentShapes(ends, stroke),
    ...(label === undefined ? [] : [textShape(x, baseline, label, textSize, color, { weight: isDashed || isFaded ? 400 : 600, anchor })]),
  ];
}

const bracketTextSize = (layout: LogLayout): number => Math.min(detailSize(layout), layout.minFontSize * 1.1);

/**
 * A first bracket is faded until it has a second slot, because only then does it save anything. A step about some slots also fades the
 * brackets, unless it is a further proposal under the open one.
 */
function areBracketsFaded(scene: BoardScene): boolean {
  const { frame, step, isPrinted } = scene;
  if (isPrinted === true) return false;
  const [only, ...others] = frame.brackets ?? [];
  if (only?.kind === 'open' && others.length === 0 && frame.log.last <= only.first) return true;
  const [slot] = findLogSubject(scene).slots;
  const open = frame.brackets?.find(({ kind }) => kind === 'open');
  return slot !== undefined && !(step?.kind === 'propose' && open !== undefined && open.first < slot);
}

function drawInView(scene: BoardScene, layout: LogLayout, { bracket, line, from, to, isCut }: PlacedBracket): ImageShape[] {
  const { columns, slots, slotWidth, cellGap, brackets: room } = layout;
  const firstColumn = toColumnNumber(layout.log, slots[0]!);
  const lastColumn = firstColumn + slots.length - 1;
  const isOpen = bracket.kind === 'open' && !isCut;
  // An open bracket extends below the fsyncs, so it is in view even before the log has a column for its first slot.
  if (to < firstColumn || from > lastColumn + (isOpen ? 1 : 0)) return [];
  const edgeOf = (column: number): number => columns.slots.left + (column - firstColumn) * slotWidth;
  const [hasStart, hasEnd] = [from >= firstColumn, to <= lastColumn && !isCut];
  const left = hasStart ? edgeOf(from) + cellGap / 2 : edgeOf(firstColumn) - cellGap / 2;
  const right = isOpen ? columns.memory.left - cellGap / 2 : edgeOf(Math.min(to, lastColumn) + 1) - cellGap / 2;
  const isShared = bracket.kind === 'unused' && bracket.count > 1;
  const isFaded = areBracketsFaded(scene);
  const shapes = drawBracket({
    width: right - left,
    height: room.lineHeight,
    textSize: bracketTextSize(layout),
    color: isFaded ? scene.colors.ink3 : ballotColor(scene.colors, isShared ? null : bracket.ballot),
    wordings: wordBracket(bracket, scene.frame, scene.hidesBallots === true, isFaded),
    isFaded,
    start: hasStart ? 'hook' : 'none',
    end: isOpen ? 'arrow' : hasEnd ? 'hook' : 'none',
    isDashed: bracket.kind === 'unused',
  });
  return [makeGroupShape(left, line * room.lineHeight, shapes)];
}

/** Draws the brackets that are in view, with their title. Returns nothing if there are none. */
export function drawBrackets(scene: BoardScene, layout: LogLayout): ImageShape[] {
  const { brackets: room, columns, cellGap } = layout;
  const isFaded = areBracketsFaded(scene);
  // Overlapping brackets would compete with the step's subject, so it leaves them one line.
  const placed = placeBrackets(scene.frame.brackets ?? [], layout.log, isFaded ? Math.min(1, room.lineCount) : room.lineCount);
  const shapes = placed.flatMap((bracket) => drawInView(scene, layout, bracket));
  if (shapes.length === 0) return [];
  const size = bracketTextSize(layout);
  const isBold = !isFaded;
  const label = { wordings: [termsOf(scene.frame.config).phase1, ''], color: isBold ? scene.colors.ink2 : scene.colors.ink3, isBold };
  const title = drawLabel(cellBoxOf(scene, layout, columns.slots.left - cellGap / 2), lineYOf(room.lineHeight, size), size, label, 'start');
  return [makeGroupShape(0, layout.lastRowTop + layout.rowHeight, [...title, ...shapes])];
}
