import type { FillLook, LineLook, Pen, TextLook } from '../pen.ts';
import { group, path, rect, short, text, type Look, type Mark } from './marks.ts';

const lookOf = ({ alpha, ...look }: FillLook): Look => ({ ...look, ...(alpha === undefined || alpha === 1 ? {} : { opacity: alpha }) });

/** A pen that records shapes, so that canvas drawing code can also produce image files. Mutable; do not share. */
export class MarksPen implements Pen {
  #marks: Mark[] = [];

  get marks(): readonly Mark[] {
    return this.#marks;
  }

  lines(points: readonly number[], look: LineLook): void {
    let d = '';
    for (let i = 0; i + 3 < points.length; i += 4)
      d += `M${short(points[i]!)} ${short(points[i + 1]!)}L${short(points[i + 2]!)} ${short(points[i + 3]!)}`;
    if (d !== '') this.#marks.push(path(d, lookOf(look)));
  }

  rect(x: number, y: number, w: number, h: number, r: number, look: FillLook): void {
    this.#marks.push(rect(x, y, w, h, r, lookOf(look)));
  }

  sign(outline: string, x: number, y: number, scale: number, look: FillLook): void {
    const drawn = path(outline, lookOf({ ...look, ...(look.stroke === undefined ? {} : { width: (look.width ?? 1) / scale }) }));
    this.#marks.push(group(x, y, [drawn], { scale }));
  }

  text(x: number, y: number, words: string, { size, fill, alpha = 1, ...more }: TextLook): void {
    const mark = text(x, y, words, size, fill, more);
    this.#marks.push(alpha === 1 ? mark : group(0, 0, [mark], { opacity: alpha }));
  }

  within(x: number, y: number, w: number, h: number, draw: () => void): void {
    const before = this.#marks;
    this.#marks = [];
    draw();
    before.push(group(0, 0, this.#marks, { clip: { x, y, w, h } }));
    this.#marks = before;
  }
}
