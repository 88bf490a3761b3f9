// Scene graph for exported images: paths, text and groups as plain data. to-svg.ts writes it as SVG and the video renderer draws it on a
// canvas. Colors are resolved, and coordinates are relative to the enclosing group.

export interface PathMark {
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

export interface TextMark {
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

export interface GroupMark {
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
  readonly marks: readonly Mark[];
}

export type Mark = PathMark | TextMark | GroupMark;

/** Fill and stroke attributes of a path. */
export type Look = Omit<PathMark, 'kind' | 'd'>;

export const path = (d: string, look: Look): PathMark => ({ kind: 'path', d, ...look });
export const group = (
  x: number,
  y: number,
  marks: readonly Mark[],
  more: Partial<Omit<GroupMark, 'kind' | 'x' | 'y' | 'marks'>> = {},
): GroupMark => ({
  kind: 'group',
  x,
  y,
  marks,
  ...more,
});
export const text = (x: number, y: number, words: string, size: number, fill: string, more: Partial<TextMark> = {}): TextMark => ({
  ...more,
  kind: 'text',
  x,
  y,
  text: words,
  size,
  fill,
});

export const line = (x0: number, y0: number, x1: number, y1: number, look: Look): PathMark =>
  path(`M${short(x0)} ${short(y0)}L${short(x1)} ${short(y1)}`, look);

/** Creates a rectangle with corner radius `r`. */
export function rect(x: number, y: number, w: number, h: number, r: number, look: Look): PathMark {
  return path(rectPath(x, y, w, h, r), look);
}

export function rectPath(x: number, y: number, w: number, h: number, r: number): string {
  const c = Math.max(0, Math.min(r, w / 2, h / 2));
  if (c === 0) return `M${short(x)} ${short(y)}H${short(x + w)}V${short(y + h)}H${short(x)}Z`;
  const [a, left, right, top, foot] = [c, x, x + w, y, y + h].map(short);
  const [l, r1, t, b] = [x + c, x + w - c, y + c, y + h - c].map(short);
  const arc = (to: string): string => `A${a} ${a} 0 0 1 ${to}`;
  return `M${l} ${top}H${r1}${arc(`${right} ${t}`)}V${b}${arc(`${r1} ${foot}`)}H${l}${arc(`${left} ${b}`)}V${t}${arc(`${l} ${top}`)}Z`;
}

/** Rounds a coordinate to two decimal places for output. */
export const short = (n: number): number => Math.round(n * 100) / 100;

/** Character classes for a conservative estimate of text width. Text cannot be measured before the image is rendered. */
const NARROW = /[iljtfrI.,:;'’|!()[\]/ ]/;
const WIDE = /[mwMWQOGD@—…]/;

export function textWidth(words: string, size: number): number {
  let width = 0;
  for (const c of words) width += NARROW.test(c) ? 0.33 : WIDE.test(c) ? 0.84 : c >= 'A' && c <= 'Z' ? 0.67 : 0.6;
  return width * size;
}

/** Wraps text to `width`. Text that does not fit in `lines` lines is truncated with an ellipsis. */
export function wrap(words: string, size: number, width: number, lines: number): string[] {
  const done: string[] = [];
  let now = '';
  for (const word of words.split(' ')) {
    const longer = now === '' ? word : `${now} ${word}`;
    if (now === '' || textWidth(longer, size) <= width) now = longer;
    else {
      done.push(now);
      now = word;
    }
  }
  if (now !== '') done.push(now);
  if (done.length <= lines) return done.map((l) => cut(l, size, width));
  return [...done.slice(0, lines - 1), cut(done.slice(lines - 1).join(' '), size, width)];
}

/** Truncates text with an ellipsis so that it fits `width`. */
export function cut(words: string, size: number, width: number): string {
  if (textWidth(words, size) <= width) return words;
  let end = words.length - 1;
  while (end > 1 && textWidth(`${words.slice(0, end)}…`, size) > width) end--;
  return `${words.slice(0, end).trimEnd()}…`;
}
