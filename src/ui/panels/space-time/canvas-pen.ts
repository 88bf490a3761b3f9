// Implements `DrawingPen` on a 2D canvas. Lines that share a style are drawn together, because style changes are costly.
import type { PenFillStyle, PenLineStyle, DrawingPen, PenTextStyle } from '../../../core/view/pen.ts';

const SOLID: readonly number[] = [];

export class CanvasPen implements DrawingPen {
  #context: CanvasRenderingContext2D;
  #family: string;
  /** Cache of parsed outline paths. There are only a few. */
  #outlines: Map<string, Path2D>;

  constructor(context: CanvasRenderingContext2D, family: string, outlines: Map<string, Path2D>) {
    this.#context = context;
    this.#family = family;
    this.#outlines = outlines;
  }

  lines(points: readonly number[], { stroke, width, dash = SOLID, alpha = 1 }: PenLineStyle): void {
    const c = this.#context;
    c.globalAlpha = alpha;
    c.strokeStyle = stroke;
    c.lineWidth = width;
    c.setLineDash(dash as number[]);
    c.beginPath();
    for (let i = 0; i + 3 < points.length; i += 4) {
      c.moveTo(points[i]!, points[i + 1]!);
      c.lineTo(points[i + 2]!, points[i + 3]!);
    }
    c.stroke();
  }

  rect(x: number, y: number, w: number, h: number, r: number, style: PenFillStyle): void {
    const c = this.#context;
    c.beginPath();
    if (r > 0) c.roundRect(x, y, w, h, r);
    else c.rect(x, y, w, h);
    this.#paint(style, null);
  }

  sign(outline: string, x: number, y: number, scale: number, style: PenFillStyle): void {
    const c = this.#context;
    let path = this.#outlines.get(outline);
    if (path === undefined) {
      path = new Path2D(outline);
      this.#outlines.set(outline, path);
    }
    c.save();
    c.translate(x, y);
    c.scale(scale, scale);
    this.#paint({ ...style, width: (style.width ?? 1) / scale }, path);
    c.restore();
  }

  text(x: number, y: number, content: string, { size, fill, weight = 400, anchor = 'start', halo, alpha = 1 }: PenTextStyle): void {
    const c = this.#context;
    c.font = `${weight} ${size}px ${this.#family}`;
    c.textAlign = anchor === 'middle' ? 'center' : anchor === 'end' ? 'right' : 'left';
    c.globalAlpha = alpha;
    if (halo !== undefined) {
      c.strokeStyle = halo;
      c.lineWidth = size * 0.32;
      c.lineJoin = 'round';
      c.setLineDash(SOLID as number[]);
      c.strokeText(content, x, y);
    }
    c.fillStyle = fill;
    c.fillText(content, x, y);
  }

  within(x: number, y: number, w: number, h: number, draw: () => void): void {
    const c = this.#context;
    c.save();
    c.beginPath();
    c.rect(x, y, w, h);
    c.clip();
    draw();
    c.restore();
  }

  #paint({ fill, stroke, width = 1, dash = SOLID, alpha = 1 }: PenFillStyle, path: Path2D | null): void {
    const c = this.#context;
    c.globalAlpha = alpha;
    if (fill !== undefined) {
      c.fillStyle = fill;
      if (path === null) c.fill();
      else c.fill(path);
    }
    if (stroke === undefined) return;
    c.strokeStyle = stroke;
    c.lineWidth = width;
    c.setLineDash(dash as number[]);
    if (path === null) c.stroke();
    else c.stroke(path);
  }
}
