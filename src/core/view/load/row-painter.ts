// The parts of which the rows of the zoomed-out board consist, and the styles that mark a row.
import { formatInteger } from '../../../base/index.ts';
import { drawLabel, tintOf, type CellBox, type Label } from '../board/draw-cell.ts';
import type { Column } from '../board/log-layout.ts';
import { mixColors, type ThemeColors } from '../drawing/colors.ts';
import { lineShape, makeGroupShape, pathShape, rectShape, roundCoordinate, type ImageShape, type ShapeStyle } from '../drawing/shapes.ts';
import type { QueueLayout } from './queue-layout.ts';

/** A queue is drawn up to this length, unless its bars would be narrower than `MIN_BAR_PITCH` times the text size. */
const MAX_BARS = 64;
const MIN_BAR_PITCH = 0.17;

/** The outline still shows in forced colors, which have no fill. */
export const limitStyle = (c: ThemeColors, fontSize: number): ShapeStyle => ({
  fill: c.warnSoft,
  stroke: tintOf(c, c.warn, 'ring'),
  width: fontSize * 0.07,
});

/** Clients that ask for less than the cluster can do are no fault. */
export const clientLimitStyle = (c: ThemeColors, fontSize: number): ShapeStyle => ({
  fill: c.sunken,
  stroke: c.ink2,
  width: fontSize * 0.09,
});

export const laggingStyle = (c: ThemeColors, fontSize: number): ShapeStyle => ({ stroke: c.warn, dash: [fontSize * 0.3, fontSize * 0.25] });

type RowSizes = Pick<QueueLayout, 'fontSize' | 'minFontSize' | 'rowHeight'>;

/** Draws the parts of one row, whose top left corner is at the origin. */
export class RowPainter {
  private readonly sizes: RowSizes;
  private readonly colors: ThemeColors;
  private readonly cellHeight: number;

  constructor(sizes: RowSizes, colors: ThemeColors) {
    this.sizes = sizes;
    this.colors = colors;
    this.cellHeight = Math.min(sizes.rowHeight * 0.74, sizes.fontSize * 1.7);
  }

  /** Draws the thin line above the row. */
  rule(width: number): ImageShape {
    return lineShape(0, 0, width, 0, { stroke: this.colors.lineSoft });
  }

  background(left: number, right: number, style: ShapeStyle): ImageShape {
    const { rowHeight, fontSize } = this.sizes;
    return rectShape(left, rowHeight * 0.05, right - left, rowHeight * 0.9, fontSize * 0.4, style);
  }

  label({ left, width }: Column, label: Label, anchor: 'start' | 'middle' = 'middle'): ImageShape[] {
    const { fontSize, minFontSize, rowHeight } = this.sizes;
    const box: CellBox = { w: width, h: rowHeight, fontSize, minFontSize, colors: this.colors };
    return width <= 0 ? [] : drawLabel(box, rowHeight / 2, fontSize * 0.9, label, anchor).map((shape) => shiftRight(shape, left));
  }

  /** Draws a labeled block, such as a range of slots. */
  block({ left, width }: Column, style: ShapeStyle, label: Label): ImageShape[] {
    const { fontSize, rowHeight } = this.sizes;
    const inner = { left: left + fontSize * 0.15, width: width - fontSize * 0.3 };
    const shape = rectShape(inner.left, (rowHeight - this.cellHeight) / 2, inner.width, this.cellHeight, fontSize * 0.3, style);
    return width <= 0 ? [] : [shape, ...this.label(inner, label)];
  }

  /** Whether a block of this width has room for one of the label's wordings. */
  fitsInBlock(width: number, label: Label): boolean {
    const shapes = this.block({ left: 0, width }, {}, { ...label, wordings: [...label.wordings, ''] });
    return shapes.some((shape) => shape.kind === 'text' && shape.text !== '');
  }

  /**
   * Draws one bar for each item. The first `active` bars are solid. An arrow ends a queue that is too long to draw. With a `capacity`, the
   * free places are drawn too, and a capacity that is too large is drawn to scale.
   */
  bars(column: Column, queue: { readonly length: number; readonly active?: number; readonly capacity?: number }): ImageShape[] {
    const { fontSize, rowHeight } = this.sizes;
    const { capacity = 0 } = queue;
    const [left, width] = [column.left + fontSize * 0.4, column.width - fontSize * 1.1];
    const places = Math.max(1, Math.min(MAX_BARS, Math.floor(width / (fontSize * MIN_BAR_PITCH))));
    const pitch = width / places;
    const toBars = (count: number): number => Math.min(places, capacity > places ? Math.ceil((count * places) / capacity) : count);
    const [active, length] = [toBars(queue.active ?? 0), toBars(queue.length)];
    const [top, bottom] = [-1, 1].map((sign) => roundCoordinate(rowHeight / 2 + sign * this.cellHeight * 0.44));
    const draw = (from: number, to: number, stroke: string, share: number): ImageShape => {
      let d = '';
      for (let i = from; i < to; i++) d += `M${roundCoordinate(left + (i + 0.5) * pitch)} ${top}V${bottom}`;
      return pathShape(d, { stroke, width: pitch * share });
    };
    const [end, middle, size] = [left + width + fontSize * 0.15, rowHeight / 2, fontSize * 0.36];
    const arrow = `M${roundCoordinate(end)} ${roundCoordinate(middle - size)}L${roundCoordinate(end + size * 1.3)} ${roundCoordinate(middle)}L${roundCoordinate(end)} ${roundCoordinate(middle + size)}Z`;
    // Without colors, the widths tell the three kinds of bars apart.
    return [
      ...(toBars(capacity) > length
        ? [draw(length, toBars(capacity), mixColors(this.colors.lineStrong, 0.45, this.colors.surface), 0.22)]
        : []),
      ...(length > active ? [draw(active, length, mixColors(this.colors.warn, 0.7, this.colors.surface), 0.55)] : []),
      ...(active > 0 ? [draw(0, active, this.colors.warn, 0.86)] : []),
      ...(capacity === 0 && queue.length > places ? [pathShape(arrow, { fill: this.colors.warn })] : []),
    ];
  }

  count(column: Column, count: number, isAlarming: boolean): ImageShape[] {
    const { colors: c } = this;
    const wordings = [formatInteger(count), `${Math.round(count / 1000)}k`];
    return this.label(column, { wordings, color: isAlarming ? c.warn : count === 0 ? c.ink3 : c.ink, isBold: true });
  }
}

const shiftRight = (shape: ImageShape, distance: number): ImageShape =>
  shape.kind === 'text' ? { ...shape, x: shape.x + distance } : makeGroupShape(distance, 0, [shape]);
