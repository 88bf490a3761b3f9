// Converts the texts of a slide to text boxes of PptxGenJS.
import type PptxGenJS from 'pptxgenjs';
import { NON_LF_LINE_ENDINGS } from '../../../../core/scenario/clean-text.ts';
import { RIGHT_TO_LEFT, type SlideBox, type SlideText } from '../../../../core/view/board/slide-text.ts';
import { fitProse } from '../../../../core/view/drawing/prose.ts';
import { splitByColor, textShape, type RectShape } from '../../../../core/view/drawing/shapes.ts';

/** A wide slide measures 13⅓ by 7½ inches, so one unit of a slide is a CSS pixel. */
const UNITS_PER_INCH = 96;
export const toPoints = (units: number): number => (units * 72) / UNITS_PER_INCH;
/** The line height of single spacing in presentation programs. */
const LINE_HEIGHT = 1.2;

/** XML cannot represent most control characters, lone surrogates, U+FFFE and U+FFFF. PptxGenJS writes them unchanged. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\ufffe\uffff]/gu;

/** Replaces each such character with a space, which keeps the offsets of colored ranges. */
export const toPrintableLine = (text: string): string => text.replaceAll(UNPRINTABLE, ' ');

export const toPrintableLines = (text: string): string =>
  text.replace(NON_LF_LINE_ENDINGS, '\n').split('\n').map(toPrintableLine).join('\n');

export const toInches = ({ x, y, w, h }: SlideBox): SlideBox => ({
  x: x / UNITS_PER_INCH,
  y: y / UNITS_PER_INCH,
  w: w / UNITS_PER_INCH,
  h: h / UNITS_PER_INCH,
});

/** As in Unicode's bidirectional algorithm, the first letter decides the direction of a paragraph. */
const isRightToLeft = (text: string): boolean => RIGHT_TO_LEFT.test(/\p{L}/u.exec(text)?.[0] ?? '');

export type TextContent = Omit<SlideText, 'name' | 'shapes'>;

/** Returns one run for each color. PowerPoint shrinks overflowing text only after an edit, so the size is reduced here until it fits. */
export function toTextRuns({ text, box, size, color, isBold = false, coloredRanges = [], option }: TextContent): PptxGenJS.TextProps[] {
  const line = toPrintableLine(text);
  const room = { w: box.w - (option === undefined ? 0 : option.indent + size * 0.3), h: box.h };
  // An option has the same size before and after it is marked as right.
  const fontSize =
    Math.floor(2 * toPoints(fitProse(line, size, room, { lineHeight: LINE_HEIGHT, isBold: isBold || option !== undefined }).size)) / 2;
  const bullet = option && {
    characterCode: option.mark.charCodeAt(0).toString(16).padStart(4, '0'),
    indent: toPoints(option.indent - optionPaddingOf(size)),
  };
  const direction = isRightToLeft(line) ? ({ rtlMode: true, align: 'right' } as const) : ({ align: 'left' } as const);
  return splitByColor(textShape(0, 0, line, size, color, { coloredRanges })).map((run) => ({
    text: run.text,
    options: { fontSize, color: run.fill, bold: isBold, ...direction, ...(bullet && { bullet }) },
  }));
}

const optionPaddingOf = (size: number): number => size * 0.5;

export function toTextBox({ name, box, size, option }: SlideText): PptxGenJS.TextPropsOptions {
  const common = { ...toInches(box), objectName: name, fit: 'shrink' } as const;
  if (option === undefined) return { ...common, isTextBox: true, valign: 'top', margin: 0 };
  return {
    ...toCard(option.outline),
    ...common,
    valign: 'middle',
    // PptxGenJS reads the margins as left, right, bottom and top.
    margin: [toPoints(optionPaddingOf(size)), 0, 0, 0],
  };
}

export const toCard = ({ fill, stroke, r, ...box }: RectShape): PptxGenJS.TextPropsOptions => ({
  ...toInches(box),
  shape: 'roundRect',
  rectRadius: r / UNITS_PER_INCH,
  fill: { color: fill! },
  line: { color: stroke!, width: toPoints(box.width ?? 1) },
});
