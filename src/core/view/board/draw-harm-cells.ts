// Draws the cells of the log that show a harm. Each starts at the origin. Their words or outlines show the harm without its color.
import { makeGroupShape, rectShape, type ImageShape } from '../drawing/shapes.ts';
import type { LogCellViewModel } from '../frame.ts';
import { drawLabel, drawLabels, hasTwoLines, listCellWordings, type CellBox } from './draw-cell.ts';

const drawFill = ({ w, h, fontSize, colors }: CellBox): ImageShape => rectShape(0, 0, w, h, fontSize * 0.3, { fill: colors.bad });

/** Divides a cell of the global view between both values: above each other, or side by side in a low cell. */
export function drawTwoValues(box: CellBox, values: readonly LogCellViewModel[]): ImageShape[] {
  const gap = box.minFontSize * 0.15;
  const isStacked = hasTwoLines(box);
  const half = isStacked ? { ...box, h: (box.h - gap) / 2 } : { ...box, w: (box.w - gap) / 2 };
  return values.map((cell, i) => {
    const label = { wordings: listCellWordings(cell), color: box.colors.onNode, isBold: true };
    const shapes = [drawFill(half), ...drawLabel(half, half.h / 2, Math.min(box.fontSize, half.h * 0.75), label)];
    return isStacked ? makeGroupShape(0, i * (half.h + gap), shapes) : makeGroupShape(i * (half.w + gap), 0, shapes);
  });
}

/** Draws a cell of the global view whose command has run twice. */
export function drawExecution(box: CellBox, cell: LogCellViewModel, isFirst: boolean): ImageShape[] {
  const color = box.colors.onNode;
  const detail = { wordings: isFirst ? ['1st run', '1st'] : ['2nd run', '2nd'], color };
  return [drawFill(box), ...drawLabels(box, { wordings: listCellWordings(cell), color, isBold: true }, detail)];
}

/** Outlines a state in which a replica differs, or that a second execution wrote. The outline starts left of the state's text. */
export const drawWrongStateOutline = ({ w, h, fontSize, colors: c }: CellBox): ImageShape =>
  rectShape(-fontSize * 0.22, 0, w + fontSize * 0.1, h, fontSize * 0.3, { fill: c.badSoft, stroke: c.bad, width: fontSize * 0.11 });
