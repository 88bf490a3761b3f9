// Scene graph for exported images: paths, text and groups as plain data. to-svg.ts writes it as SVG and the video renderer draws it on a
// canvas. Colors are resolved, and coordinates are relative to the enclosing group.

export interface PathShape {
  readonly kind: 'path';
  readonly d: string;
  readonly fill?: string;
  readonly stroke?: string;
  readonly width?: number;
  readonly dash?: readonly number[];
  readonly opacity?: number;
  /** Use round line caps and joins. */
  readonly round?: boolean;
}

export interface TextShape {
  readonly kind: 'text';
  readonly x: number;
  /** Baseline position. */
  readonly y: number;
  readonly text: string;
  readonly size: number;
  readonly fill: string;
  readonly weight?: 400 | 500 | 600 | 700;
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly mono?: boolean;
  /** Color of an outline around the glyphs, usually the background color, which separates the text from lines behind it. */
  readonly halo?: string;
}

export interface GroupShape {
  readonly kind: 'group';
  readonly x: number;
  readonly y: number;
  /** Scale factor for the group's contents, including stroke widths. */
  readonly scale?: number;
  /** Clipping rectangle. */
  readonly clip?: { readonly x: number; readonly y: number; readonly w: number; readonly h: number };
  readonly opacity?: number;
  /** Description used as alt text and as the tooltip. */
  readonly says?: string;
  readonly marks: readonly ImageShape[];
}

export type ImageShape = PathShape | TextShape | GroupShape;

/** Fill and stroke attributes of a path. */
export type ShapeStyle = Omit<PathShape, 'kind' | 'd'>;

export const pathShape = (d: string, style: ShapeStyle): PathShape => ({ kind: 'path', d, ...style });
export const groupShape = (
  x: number,
  y: number,
  marks: readonly ImageShape[],
  more: Partial<Omit<GroupShape, 'kind' | 'x' | 'y' | 'marks'>> = {},
): GroupShape => ({
  kind: 'group',
  x,
  y,
  marks,
  ...more,
});
export const textShape = (x: number, y: number, content: string, size: number, fill: string, more: Partial<TextShape> = {}): TextShape => ({
  ...more,
  kind: 'text',
  x,
  y,
  text: content,
  size,
  fill,
});

export const lineShape = (x0: number, y0: number, x1: number, y1: number, style: ShapeStyle): PathShape =>
  pathShape(`M${roundCoordinate(x0)} ${roundCoordinate(y0)}L${roundCoordinate(x1)} ${roundCoordinate(y1)}`, style);

/** Creates a rectangle with corner radius `r`. */
export function rectShape(x: number, y: number, w: number, h: number, r: number, style: ShapeStyle): PathShape {
  return pathShape(roundedRectPath(x, y, w, h, r), style);
}

export function roundedRectPath(x: number, y: number, w: number, h: number, r: number): string {
  const c = Math.max(0, Math.min(r, w / 2, h / 2));
  if (c === 0)
    return `M${roundCoordinate(x)} ${roundCoordinate(y)}H${roundCoordinate(x + w)}V${roundCoordinate(y + h)}H${roundCoordinate(x)}Z`;
  const [a, left, right, top, bottom] = [c, x, x + w, y, y + h].map(roundCoordinate);
  const [l, r1, t, b] = [x + c, x + w - c, y + c, y + h - c].map(roundCoordinate);
  const arc = (to: string): string => `A${a} ${a} 0 0 1 ${to}`;
  return `M${l} ${top}H${r1}${arc(`${right} ${t}`)}V${b}${arc(`${r1} ${bottom}`)}H${l}${arc(`${left} ${b}`)}V${t}${arc(`${l} ${top}`)}Z`;
}

/** Rounds a coordinate to two decimal places for output. */
export const roundCoordinate = (n: number): number => Math.round(n * 100) / 100;

/** Character classes for a conservative estimate of text width. Text cannot be measured before the image is rendered. */
const NARROW_CHARACTERS = /[iljtfrI.,:;'’|!()[\]/ ]/;
const WIDE_CHARACTERS = /[mwMWQOGD@—…]/;

export function estimateTextWidth(content: string, size: number): number {
  let width = 0;
  for (const c of content) width += NARROW_CHARACTERS.test(c) ? 0.33 : WIDE_CHARACTERS.test(c) ? 0.84 : c >= 'A' && c <= 'Z' ? 0.67 : 0.6;
  return width * size;
}

/** Wraps text to `width`. Text that does not fit in `lines` lines is truncated with an ellipsis. */
export function wrapToWidth(content: string, size: number, width: number, lines: number): string[] {
  const wrapped: string[] = [];
  let currentLine = '';
  for (const word of content.split(' ')) {
    const longer = currentLine === '' ? word : `${currentLine} ${word}`;
    if (currentLine === '' || estimateTextWidth(longer, size) <= width) currentLine = longer;
    else {
      wrapped.push(currentLine);
      currentLine = word;
    }
  }
  if (currentLine !== '') wrapped.push(currentLine);
  if (wrapped.length <= lines) return wrapped.map((l) => truncateToWidth(l, size, width));
  return [...wrapped.slice(0, lines - 1), truncateToWidth(wrapped.slice(lines - 1).join(' '), size, width)];
}

/** Truncates text with an ellipsis so that it fits `width`. */
export function truncateToWidth(content: string, size: number, width: number): string {
  if (estimateTextWidth(content, size) <= width) return content;
  let end = content.length - 1;
  while (end > 1 && estimateTextWidth(`${content.slice(0, end)}…`, size) > width) end--;
  return `${content.slice(0, end).trimEnd()}…`;
}
