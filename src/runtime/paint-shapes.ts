// Draws shapes on a canvas for raster exports and the space-time panel, matching the SVG output. Fonts must be loaded first.
import {
  splitByColor,
  type GroupShape,
  type ImageShape,
  type PathShape,
  type RectShape,
  type TextShape,
  type VectorImage,
} from '../core/view/drawing/shapes.ts';
import { IMAGE_FONT_FAMILY, shapePathData } from '../core/view/drawing/to-svg.ts';
import { ANCHOR_SHARES } from '../core/view/drawing/text-width.ts';

/** What the contexts of a page's canvas and of an offscreen canvas have in common. */
type Context = Omit<OffscreenCanvasRenderingContext2D, 'canvas'>;

/** Creates an offscreen canvas and its 2D context. Throws if the browser does not support them. */
export function makeCanvas(width: number, height: number): { readonly canvas: OffscreenCanvas; readonly context: Context } {
  if (typeof OffscreenCanvas === 'undefined')
    throw new Error('This browser lacks OffscreenCanvas. Export the picture as SVG, or use another browser.');
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) throw new Error('This browser could not create a canvas. Export the picture as SVG, or use another browser.');
  return { canvas, context };
}

export function paintImage(context: Context, { shapes }: VectorImage, scale: number): void {
  context.setTransform(scale, 0, 0, scale, 0, 0);
  paintShapes(context, shapes);
}

export function paintShapes(context: Context, shapes: readonly ImageShape[]): void {
  for (const shape of shapes)
    if (shape.kind === 'path' || shape.kind === 'rect') paintPath(context, shape);
    else if (shape.kind === 'text') paintText(context, shape);
    else paintGroup(context, shape);
}

function paintGroup(context: Context, { x, y, scale = 1, clip, opacity, shapes }: GroupShape): void {
  context.save();
  context.translate(x, y);
  context.scale(scale, scale);
  if (clip !== undefined) {
    context.beginPath();
    context.rect(clip.x, clip.y, clip.w, clip.h);
    context.clip();
  }
  if (opacity !== undefined) context.globalAlpha *= opacity;
  paintShapes(context, shapes);
  context.restore();
}

function paintPath(context: Context, p: PathShape | RectShape): void {
  const path = new Path2D(shapePathData(p));
  const alpha = context.globalAlpha;
  context.globalAlpha *= p.opacity ?? 1;
  if (p.fill !== undefined) {
    context.fillStyle = p.fill;
    context.fill(path);
  }
  if (p.stroke !== undefined) {
    context.strokeStyle = p.stroke;
    context.lineWidth = p.width ?? 1;
    context.setLineDash([...(p.dash ?? [])]);
    context.lineCap = p.round === true ? 'round' : 'butt';
    context.lineJoin = p.round === true ? 'round' : 'miter';
    context.stroke(path);
  }
  context.globalAlpha = alpha;
}

function paintText(context: Context, t: TextShape): void {
  context.font = `${t.weight ?? 400} ${t.size}px ${IMAGE_FONT_FAMILY}`;
  context.textAlign = t.anchor === 'middle' ? 'center' : t.anchor === 'end' ? 'right' : 'left';
  if (t.halo !== undefined) {
    context.strokeStyle = t.halo;
    context.lineWidth = t.size * 0.36;
    context.lineJoin = 'round';
    context.setLineDash([]);
    context.strokeText(t.text, t.x, t.y);
  }
  if (t.coloredRanges !== undefined) return paintColoredText(context, t);
  context.fillStyle = t.fill;
  context.fillText(t.text, t.x, t.y, t.maxWidth);
}

function paintColoredText(context: Context, t: TextShape): void {
  context.textAlign = 'left';
  const { width } = context.measureText(t.text);
  const stretch = Math.min(1, (t.maxWidth ?? Infinity) / width);
  let left = t.x - width * ANCHOR_SHARES[t.anchor ?? 'start'];
  for (const { text, fill } of splitByColor(t)) {
    const partWidth = context.measureText(text).width * stretch;
    context.fillStyle = fill;
    context.fillText(text, left, t.y, partWidth);
    left += partWidth;
  }
}
