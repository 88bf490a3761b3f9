// Draws one cell of the board's log, and the block of a checkpoint. Both start at the origin. The legend uses the same functions.
import { ballotColor, mixColors, type ThemeColors } from '../drawing/colors.ts';
import { rectShape, textShape, type ImageShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, truncateToWidth } from '../drawing/text-width.ts';
import type { CheckpointContents, LogCellViewModel } from '../frame.ts';
import { formatCheckpointValues, isKnownChosen, spellOutCell } from '../labels.ts';

export interface CellBox {
  readonly w: number;
  readonly h: number;
  readonly text: number;
  readonly minText?: number;
  readonly colors: ThemeColors;
  /** A faded cell has a pale fill and keeps its text legible. */
  readonly isFaded?: boolean;
}

/** A cell of at least this height, in multiples of the text size, has two lines. */
export const TWO_LINE_HEIGHT = 2.1;

const cellRadius = ({ text, h }: CellBox): number => Math.min(text * 0.45, h / 4);
const dashOf = (text: number): { dash: number[] } => ({ dash: [text * 0.4, text * 0.25] });

/** Returns `size`, or less if `content` would be wider than `room`. */
export const shrinkToFit = (content: string, size: number, room: number): number =>
  Math.min(size, (size * room) / estimateTextWidth(content, size));

/** `emptyText` is shown if the cell has no entry. */
export function drawCell(box: CellBox, cell: LogCellViewModel, hidesBallot = false, emptyText = ''): ImageShape[] {
  const { w, h, text, colors: c, isFaded = false } = box;
  if (cell.text === '') {
    const isGap = cell.state === 'gap';
    const size = Math.min(text * 0.92, h * 0.62, w / 4.2);
    return [
      rectShape(0, 0, w, h, cellRadius(box), { stroke: isGap ? c.warn : c.lineStrong, dash: [4, 4], opacity: isGap ? 1 : 0.55 }),
      textShape(w / 2, h / 2 + size * 0.35, isGap ? 'gap' : emptyText, size, isGap ? c.warn : c.ink2, { anchor: 'middle' }),
    ];
  }
  const isFilled = isKnownChosen(cell);
  const strong = ballotColor(c, cell.ballot);
  const color = isFaded ? mixColors(strong, isFilled ? 0.24 : 0.45, c.surface) : strong;
  const [ink, ballotInk] = isFaded ? [c.ink2, c.ink2] : isFilled ? [c.onNode, c.onNode] : [c.ink, strong];
  const value = cell.text.startsWith('{') ? 'members' : spellOutCell(cell);
  const ballot = hidesBallot ? '' : (cell.ballot?.text ?? '');
  const isStacked = ballot !== '' && h >= text * TWO_LINE_HEIGHT;
  const isInline = ballot !== '' && !isStacked;
  const pad = text * 0.25;
  const ballotSize = Math.max(Math.min(box.minText ?? 0, text), Math.min(text * 0.82, h * 0.55));
  const room = (w - 2 * pad - (isInline ? estimateTextWidth(ballot, ballotSize) : 0)) / BOLD_WIDTH_FACTOR;
  const largest = Math.min(text * (isStacked ? 1.08 : 1.15), h * 0.7);
  const size = Math.max(largest * 0.62, shrinkToFit(value, largest, room));
  const baseline = h / 2 + (isStacked ? -text * 0.04 : size * 0.35);
  const outline = { fill: c.surface, stroke: color, width: text * 0.13, ...(cell.state === 'written' && dashOf(text)) };
  return [
    rectShape(0, 0, w, h, cellRadius(box), isFilled ? { fill: color } : outline),
    textShape(isInline ? pad : w / 2, baseline, cell.noop ? value : truncateToWidth(value, size, room + 1), size, ink, {
      weight: 700,
      anchor: isInline ? 'start' : 'middle',
    }),
    textShape(isInline ? w - pad : w / 2, baseline + (isStacked ? text * 0.86 : 0), ballot, ballotSize, ballotInk, {
      weight: 500,
      anchor: isInline ? 'end' : 'middle',
    }),
    ...(cell.state === 'chosen' && !isFaded ? [rectShape(w - pad * 2, pad * 0.6, pad * 1.3, pad * 1.3, pad * 0.65, { fill: ink })] : []),
  ];
}

/** Lists as many of a checkpoint's values as fit `room`, and counts the others. */
export function fitValues(checkpoint: CheckpointContents, size: number, room: number): string {
  const lists = checkpoint.values.map((_, i) => formatCheckpointValues(checkpoint, i + 1));
  return lists.findLast((text) => estimateTextWidth(text, size) <= room) ?? formatCheckpointValues(checkpoint, 0);
}

/** Draws the frame behind the cells that a checkpoint covers, but that the log still has. */
export const drawCheckpointFrame = (box: CellBox): ImageShape =>
  rectShape(0, 0, box.w, box.h, cellRadius(box) + box.text * 0.1, {
    fill: box.colors.lineStrong,
    stroke: box.colors.ink2,
    width: box.text * 0.12,
  });

/** Draws a checkpoint. `titles` are ordered from long to short, and the first one that fits is shown with the contents. */
export function drawCheckpointBlock(box: CellBox, titles: readonly string[], checkpoint?: CheckpointContents): ImageShape[] {
  const { w, h, text, colors: c, isFaded = false } = box;
  const [size, room] = [Math.min(text * 0.95, h * 0.62), w - text * 0.4];
  const contents = checkpoint === undefined ? '' : fitValues(checkpoint, size * BOLD_WIDTH_FACTOR, room);
  const line = (content: string, y: number, isTitle: boolean): ImageShape =>
    textShape(w / 2, h / 2 + y, content, shrinkToFit(content, size * (isTitle ? 0.88 : 1), room), isTitle || isFaded ? c.ink2 : c.ink, {
      weight: isTitle ? 500 : 700,
      anchor: 'middle',
    });
  const firstFitting = (texts: readonly string[], scale: number): string =>
    texts.find((candidate) => estimateTextWidth(candidate, size * scale) <= room) ?? texts.at(-1)!;
  const stroke = { stroke: isFaded ? c.line : c.ink2, width: text * 0.09, ...(checkpoint?.isUnsynced && dashOf(text)) };
  const block = rectShape(0, 0, w, h, cellRadius(box), { fill: c.cell, ...stroke });
  if (contents === '') return [block, line(firstFitting(titles, 0.88), size * 0.33, true)];
  if (h >= text * TWO_LINE_HEIGHT) return [block, line(firstFitting(titles, 0.88), -text * 0.2, true), line(contents, text * 0.78, false)];
  return [block, line(firstFitting([...titles.map((title) => `${title}: ${contents}`), contents], BOLD_WIDTH_FACTOR), size * 0.35, false)];
}
