// Resolves nested groups, for output formats that draw one shape at a time.
import type { GroupShape, ImageShape, PathShape, RectShape, TextShape, Point } from '../view/drawing/shapes.ts';

/** The shape's point (px, py) is at (x + px * scale, y + py * scale) in the image. */
export interface PlacedShape extends Point {
  readonly shape: PathShape | RectShape | TextShape;
  readonly scale: number;
  /** The combined opacity of the enclosing groups. */
  readonly opacity: number;
  /** The innermost clipping rectangle, in image coordinates. */
  readonly clip: GroupShape['clip'];
}

type Placement = Omit<PlacedShape, 'shape'>;

/** Lists the shapes in drawing order. */
export const flattenShapes = (shapes: readonly ImageShape[], scale = 1): PlacedShape[] =>
  place(shapes, { x: 0, y: 0, scale, opacity: 1, clip: undefined });

function place(shapes: readonly ImageShape[], outer: Placement): PlacedShape[] {
  return shapes.flatMap((shape) => {
    if (shape.kind !== 'group') return [{ ...outer, shape }];
    const x = outer.x + shape.x * outer.scale;
    const y = outer.y + shape.y * outer.scale;
    const scale = outer.scale * (shape.scale ?? 1);
    const box = shape.clip;
    const clip = box === undefined ? outer.clip : { x: x + box.x * scale, y: y + box.y * scale, w: box.w * scale, h: box.h * scale };
    return place(shape.shapes, { x, y, scale, opacity: outer.opacity * (shape.opacity ?? 1), clip });
  });
}
