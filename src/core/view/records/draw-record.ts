// Draws one record, starting at the origin. Its outline shows its state without color: dashed before fsync, jagged if torn, cracked if
// damaged, and struck through if it is void or has left the disk.
import { drawEntryBox, drawRing, tintOf, type CellBox } from '../board/draw-cell.ts';
import { ballotColor, type ThemeColors } from '../drawing/colors.ts';
import { lineShape, pathShape, rectShape, roundCoordinate, textShape, type ImageShape, type ShapeStyle } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, truncateToWidth } from '../drawing/text-width.ts';
import { isOnDisk, type LogRecord } from './model.ts';
import { ballotOfRecord, type RecordForm, type RecordText } from './record-text.ts';

export interface RecordStyle extends RecordForm {
  /** The size of a value, and of all other text. */
  readonly fontSize: number;
  readonly minFontSize: number;
  readonly recordHeight: number;
}

export interface FittedRecordText extends Omit<RecordText, 'values'> {
  readonly value: string;
  readonly width: number;
}

/** Multiples of the smallest text. */
const MAX_VALUE_WIDTHS = { narrow: 6.4, wide: 9.5 } as const;
const PADDING = 0.7;
const WORD_SPACE = 0.3;

type Part = 'title' | 'value' | 'detail' | 'mark';

const LINES: Readonly<Record<RecordForm['lines'], readonly (readonly Part[])[]>> = {
  1: [['title', 'value', 'detail', 'mark']],
  2: [
    ['title', 'mark'],
    ['value', 'detail'],
  ],
  3: [['title'], ['value'], ['detail', 'mark']],
  4: [['title'], ['value'], ['detail'], ['mark']],
};

const measurePart = (text: Readonly<Record<Part, string>>, part: Part, { fontSize, minFontSize }: RecordStyle): number =>
  estimateTextWidth(text[part], part === 'value' ? fontSize * BOLD_WIDTH_FACTOR : minFontSize);

function measureLine(text: Readonly<Record<Part, string>>, parts: readonly Part[], style: RecordStyle): number {
  const space = style.minFontSize * WORD_SPACE;
  return parts.reduce((sum, part) => (text[part] === '' ? sum : sum + space + measurePart(text, part, style)), -space);
}

/** Chooses the value's wording, and returns it with the width of the record. */
export function fitRecordText({ title, values, detail, mark }: RecordText, style: RecordStyle): FittedRecordText {
  const { fontSize, minFontSize, lines, isNarrow } = style;
  const [bold, room] = [fontSize * BOLD_WIDTH_FACTOR, minFontSize * MAX_VALUE_WIDTHS[isNarrow ? 'narrow' : 'wide']];
  const value = values.find((wording) => estimateTextWidth(wording, bold) <= room) ?? truncateToWidth(values.at(-1) ?? '', bold, room);
  const text = { title, value, detail, mark };
  return { ...text, width: Math.max(...LINES[lines].map((parts) => measureLine(text, parts, style))) + minFontSize * PADDING };
}

export interface RecordEmphasis {
  readonly isFaded?: boolean;
  readonly hasRing?: boolean;
}

export function drawRecord(
  record: LogRecord,
  text: FittedRecordText,
  style: RecordStyle,
  c: ThemeColors,
  emphasis: RecordEmphasis = {},
): ImageShape[] {
  const { fontSize, minFontSize, recordHeight: h } = style;
  const box = { w: text.width, h, fontSize, minFontSize, colors: c };
  const isFault = !['synced', 'unsynced', 'kept', 'truncated'].includes(record.state);
  const isVoid = record.voidCause !== undefined;
  const isFaded = isVoid || record.state === 'truncated' || (emphasis.isFaded === true && !isFault);
  const color = isFault ? c.bad : isVoid ? c.ink3 : ballotColor(c, ballotOfRecord(record));
  const inks: Record<Part, string> = isFaded
    ? { title: c.ink3, value: c.ink3, detail: c.ink3, mark: c.ink3 }
    : {
        title: isFault ? color : c.ink2,
        value: isFault || 'promise' in record ? color : c.ink,
        detail: color,
        mark: isFault ? color : c.ok,
      };
  return [
    ...(emphasis.hasRing === true ? [drawRing(box, color)] : []),
    ...drawOutline(record, box, color, isFaded),
    ...drawText(text, style, inks, !isFaded && isOnDisk(record), isVoid || !isOnDisk(record)),
  ];
}

function drawOutline({ kind, state, voidCause }: LogRecord, box: CellBox, color: string, isFaded: boolean): ImageShape[] {
  const { w, h, minFontSize, colors: c } = box;
  const width = minFontSize * 0.11;
  const outline = (style: ShapeStyle): ImageShape => rectShape(0, 0, w, h, Math.min(box.fontSize * 0.45, h * 0.28), { width, ...style });
  const dots = { dash: [width, width * 2.4], round: true };
  switch (state) {
    case 'unsynced':
    case 'unwritten':
      return [drawEntryBox(box, isFaded ? c.lineStrong : color, true)];
    case 'torn':
      return [pathShape(traceTornOutline(box), { fill: c.badSoft, stroke: color, width: width * 1.2, round: true })];
    case 'cut':
      return [pathShape(traceTornOutline(box), { stroke: color, width, ...dots })];
    case 'damaged':
      return [outline({ fill: c.badSoft, stroke: color, width: width * 1.6 }), pathShape(traceCrack(box), { fill: color })];
    case 'lost':
    case 'truncated':
      return [outline({ stroke: isFaded ? c.lineStrong : color, ...dots })];
    case 'synced':
    case 'kept':
      if (voidCause !== undefined) return [outline({ fill: c.surface, stroke: c.lineStrong, width: width * 0.7 })];
      if (kind === 'promise' || kind === 'ballot')
        return [outline({ fill: c.surface, stroke: isFaded ? tintOf(c, color, 'ring') : color })];
      return [
        outline({
          fill: tintOf(c, color, isFaded ? 'faded' : 'synced'),
          stroke: tintOf(c, color, isFaded ? 'strong' : 'ring'),
          width: width * 0.7,
        }),
      ];
  }
}

const tracePolygon = (points: readonly (readonly [number, number])[]): string =>
  `M${points.map(([x, y]) => `${roundCoordinate(x)} ${roundCoordinate(y)}`).join('L')}Z`;

/** The teeth reach into the gap after the record, so that they stay clear of its text. */
function traceTornOutline({ w, h, minFontSize }: CellBox): string {
  const corners = 2 * Math.max(2, Math.round(h / minFontSize / 1.1));
  const edge = Array.from({ length: corners + 1 }, (_, i) => [w + minFontSize * (i % 2 === 0 ? -0.1 : 0.4), (h * i) / corners] as const);
  return tracePolygon([[0, 0], ...edge, [0, h]]);
}

/** A notch in each side. */
function traceCrack({ w, h, minFontSize }: CellBox): string {
  const size = minFontSize * 0.38;
  const notch = (x: number, depth: number): string =>
    tracePolygon([
      [x, h / 2 - size],
      [x + depth, h / 2],
      [x, h / 2 + size],
    ]);
  return notch(0, size) + notch(w, -size);
}

function drawText(
  text: FittedRecordText,
  style: RecordStyle,
  inks: Record<Part, string>,
  isBold: boolean,
  isStruck: boolean,
): ImageShape[] {
  const { fontSize, minFontSize, recordHeight: h } = style;
  const hasText = (part: Part): boolean => text[part] !== '';
  const pitch = Math.min((h / style.lines) * (style.lines === 1 ? 1 : 0.92), fontSize * 1.3);
  return LINES[style.lines].flatMap((parts, line) => {
    const middle = h / 2 + (line - (style.lines - 1) / 2) * pitch;
    let left = (text.width - measureLine(text, parts, style)) / 2;
    const baseline = middle + (parts.includes('value') ? fontSize : minFontSize) * 0.36;
    return parts.filter(hasText).flatMap((part) => {
      const [start, width, isValue] = [left, measurePart(text, part, style), part === 'value'];
      left += width + minFontSize * WORD_SPACE;
      const label = textShape(start + width / 2, baseline, text[part], isValue ? fontSize : minFontSize, inks[part], {
        anchor: 'middle',
        weight: isValue && isBold ? 600 : 400,
      });
      return isStruck && isValue ? [label, lineShape(start, middle, start + width, middle, { stroke: inks.value })] : [label];
    });
  });
}
