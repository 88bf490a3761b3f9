// Scene graph of paths, rectangles, text and groups as plain data. `SvgShapes` renders it on the page, `toSvg` writes it to a file and
// `paintImage` draws it on a canvas. Coordinates are relative to the enclosing group.

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A rectangle whose `x` and `y` are its center. */
export interface CenteredBox extends Point {
  readonly w: number;
  readonly h: number;
}

export interface ShapeStyle {
  readonly fill?: string;
  readonly stroke?: string;
  /** Stroke width. Defaults to 1. */
  readonly width?: number;
  readonly dash?: readonly number[];
  readonly opacity?: number;
  /** Use round line caps and joins. */
  readonly round?: boolean;
}

export interface PathShape extends ShapeStyle {
  readonly kind: 'path';
  readonly d: string;
}

export interface RectShape extends ShapeStyle, Point {
  readonly kind: 'rect';
  readonly w: number;
  readonly h: number;
  /** Corner radius. */
  readonly r: number;
}

/** A part of a text, from the offset `start` up to `end`. */
export interface ColoredRange {
  readonly start: number;
  readonly end: number;
  readonly color: string;
}

export interface TextShape {
  readonly kind: 'text';
  readonly x: number;
  /** Vertical position of the text baseline. */
  readonly y: number;
  readonly text: string;
  readonly size: number;
  readonly fill: string;
  readonly weight?: 400 | 500 | 600 | 700;
  readonly anchor?: 'start' | 'middle' | 'end';
  /** A renderer that can measure the text condenses it to this width if it is wider. Only for text that is anchored at its start. */
  readonly maxWidth?: number;
  /** Color of an outline around the glyphs, usually the background color, which separates the text from lines behind it. */
  readonly halo?: string;
  /** The parts that have another color than `fill`, in order. TikZ figures are black and white, and ignore them. */
  readonly coloredRanges?: readonly ColoredRange[];
}

export interface GroupShape extends Point {
  readonly kind: 'group';
  /** Scale factor for the group's contents, including stroke widths. */
  readonly scale?: number;
  readonly clip?: { readonly x: number; readonly y: number; readonly w: number; readonly h: number };
  readonly opacity?: number;
  readonly shapes: readonly ImageShape[];
}

export type ImageShape = PathShape | RectShape | TextShape | GroupShape;

export interface VectorImage {
  readonly width: number;
  readonly height: number;
  readonly title: string;
  /** Alt text for the image. */
  readonly description: string;
  readonly shapes: readonly ImageShape[];
}

export interface ShapesWithHeight {
  readonly shapes: ImageShape[];
  readonly height: number;
}

export const pathShape = (d: string, style: ShapeStyle): PathShape => ({ kind: 'path', d, ...style });

type GroupOptions = Omit<GroupShape, 'kind' | 'x' | 'y' | 'shapes'>;

export function makeGroupShape(x: number, y: number, shapes: readonly ImageShape[], more: GroupOptions = {}): GroupShape {
  return { kind: 'group', x, y, shapes, ...more };
}

export function textShape(x: number, y: number, text: string, size: number, fill: string, more: Partial<TextShape> = {}): TextShape {
  return { ...more, kind: 'text', x, y, text: text, size, fill };
}

/** Splits a text into consecutive parts of one color. */
export function splitByColor({ text, fill, coloredRanges = [] }: TextShape): Pick<TextShape, 'text' | 'fill'>[] {
  const starts = [...new Set([0, ...coloredRanges.flatMap(({ start, end }) => [start, end])])].filter((start) => start < text.length);
  return starts.map((start, i) => ({
    text: text.slice(start, starts[i + 1]),
    fill: coloredRanges.find((range) => range.start === start)?.color ?? fill,
  }));
}

const segmentPath = (segment: readonly number[]): string => {
  const [x0, y0, x1, y1] = segment.map(roundCoordinate);
  return `M${x0} ${y0}L${x1} ${y1}`;
};

export const lineShape = (x0: number, y0: number, x1: number, y1: number, style: ShapeStyle): PathShape =>
  pathShape(segmentPath([x0, y0, x1, y1]), style);

/** Returns one path for all the segments, or no shape if there are none. Each segment is x0, y0, x1, y1. */
export const segmentShapes = (segments: readonly (readonly number[])[], style: ShapeStyle): PathShape[] =>
  segments.length === 0 ? [] : [pathShape(segments.map(segmentPath).join(''), style)];

export function rectShape(x: number, y: number, w: number, h: number, r: number, style: ShapeStyle): RectShape {
  return { kind: 'rect', x, y, w, h, r, ...style };
}

export const roundCoordinate = (n: number): number => Math.round(n * 100) / 100;

/** Avoids `Math.hypot`, whose result can differ between browsers. */
export const vectorLength = (dx: number, dy: number): number => Math.sqrt(dx * dx + dy * dy);
