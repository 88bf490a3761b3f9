// Checks that an image is readable in print.
import type { TextShape, VectorImage } from '../view/drawing/shapes.ts';
import { ANCHOR_SHARES, BOLD_WIDTH_FACTOR, boxesOverlap, estimateTextWidth, type TextBox } from '../view/drawing/text-width.ts';
import { FIGURE_WIDTH, MIN_FIGURE_TEXT_SIZE } from './figure-style.ts';
import { flattenShapes } from './flatten-shapes.ts';

export const textsOf = ({ shapes }: VectorImage): string[] =>
  flattenShapes(shapes).flatMap(({ shape }) => (shape.kind === 'text' ? [shape.text] : []));

/** The box reaches from the top of capitals to the bottom of descenders. */
function textBox({ x, y, text, size, weight = 400, anchor = 'start' }: TextShape): TextBox {
  const width = estimateTextWidth(text, size) * (weight >= 600 ? BOLD_WIDTH_FACTOR : 1);
  const left = x - width * ANCHOR_SHARES[anchor];
  // The margin absorbs rounding errors.
  return { left: left + 0.01, right: left + width - 0.01, top: y - size * 0.76, bottom: y + size * 0.2 };
}

/** Lists the texts that overlap another text or cross an edge of the image. */
export function findTextCollisions(image: VectorImage): string[] {
  const texts = flattenShapes(image.shapes).flatMap(({ shape, x, y, scale, clip }) => {
    if (shape.kind !== 'text' || shape.text.trim() === '') return [];
    const box = textBox({ ...shape, x: x + shape.x * scale, y: y + shape.y * scale, size: shape.size * scale });
    return [{ text: shape.text, box, area: clip ?? { x: 0, y: 0, w: image.width, h: image.height } }];
  });
  return texts.flatMap(({ text, box, area }, i) => {
    const isCut = box.left < area.x || box.right > area.x + area.w || box.top < area.y || box.bottom > area.y + area.h;
    const covered = texts.slice(0, i).filter((other) => boxesOverlap(box, other.box));
    return [...(isCut ? [`cut off: ${text}`] : []), ...covered.map((other) => `overlap: ${text} | ${other.text}`)];
  });
}

/** Lists text collisions, colors other than gray, and text that is smaller than 8 pt at text width. */
export function findPrintFaults(image: VectorImage): string[] {
  const shrink = Math.min(1, FIGURE_WIDTH / image.width);
  const faults = flattenShapes(image.shapes, shrink).flatMap(({ shape, scale }) => {
    const colors = [shape.fill, shape.kind === 'text' ? shape.halo : shape.stroke];
    return [
      ...colors.flatMap((color) => (color === undefined || /^#(..)\1\1$/.test(color) ? [] : [`color: ${color}`])),
      ...(shape.kind === 'text' && shape.size * scale < MIN_FIGURE_TEXT_SIZE - 0.001 ? [`small: ${shape.text}`] : []),
    ];
  });
  return [...faults, ...findTextCollisions(image)];
}
