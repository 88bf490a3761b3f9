// A chip is a value on its way to a disk. It has the same shape on a link, in an unsynced cell and between two rows of the log.
import { makeGroupShape, rectShape, textShape, type CenteredBox, type GroupShape, type Point, type ShapeStyle } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';

/** In multiples of the chip's text size. */
export const CHIP_HEIGHT = 1.5;
const PADDING = 0.5;

export const measureChip = (text: string, size: number): Pick<CenteredBox, 'w' | 'h'> => ({
  w: estimateTextWidth(text, size) * BOLD_WIDTH_FACTOR + 2 * PADDING * size,
  h: CHIP_HEIGHT * size,
});

/** Draws a chip around a point. `ink` is the color of its text. */
export function drawChip({ x, y }: Point, text: string, size: number, ink: string, style: ShapeStyle): GroupShape {
  const { w, h } = measureChip(text, size);
  return makeGroupShape(x, y, [
    rectShape(-w / 2, -h / 2, w, h, h / 2, style),
    textShape(0, size * 0.35, text, size, ink, { weight: 600, anchor: 'middle' }),
  ]);
}
