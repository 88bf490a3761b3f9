// The measures of a slide, and the layout of its caption and footer.
import type { ThemeColors } from '../drawing/colors.ts';
import { textShape, type ColoredRange, type ImageShape, type RectShape, type TextShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, truncateToWidth, wrapToWidth } from '../drawing/text-width.ts';
import { findColoredRanges, type NameColors } from './caption-colors.ts';

/** The size of a 16:9 slide. */
export const SLIDE_SIZE = { width: 1280, height: 720 } as const;
const { width, height } = SLIDE_SIZE;
/** The smallest text size: 24 px at a width of 1920 px. */
export const SMALL_TEXT = width / 80;
/** The space above and below a card, and between its edge and its contents. */
export const CARD_SPACE = SMALL_TEXT * 0.75;
export const MARGIN = SMALL_TEXT + CARD_SPACE;
export const TEXT_WIDTH = width - 2 * MARGIN;
/** All slides have the same header, so that the board stays still from one to the next. */
export const HEADER_HEIGHT = SMALL_TEXT * 9.6;

export const RIGHT_TO_LEFT = /[\u0590-\u08ff]/;

export type SlideBox = Pick<RectShape, 'x' | 'y' | 'w' | 'h'>;

/** A box between the slide's margins. */
export const makeWideBox = (y: number, h: number): SlideBox => ({ x: MARGIN, y, w: TEXT_WIDTH, h });

/** One text of a slide. An image draws its `shapes`. A presentation program wraps `text` itself, in `box`. */
export interface SlideText {
  readonly name: 'Title' | 'Subtitle' | 'Explanation' | 'Question' | 'Option' | 'Answer';
  readonly text: string;
  readonly box: SlideBox;
  readonly size: number;
  readonly color: string;
  readonly isBold?: boolean;
  readonly coloredRanges?: readonly ColoredRange[];
  /** An option has an outline, and a mark before its text, which starts at `indent`. */
  readonly option?: { readonly outline: RectShape; readonly mark: string; readonly indent: number };
  readonly shapes: readonly ImageShape[];
}

export interface SlideFooter {
  readonly title: string;
  readonly page: string;
}

/** The footer's width without the room for the slide's number. */
export const FOOTER_TITLE_WIDTH = TEXT_WIDTH - SMALL_TEXT * 8;

export const drawFooter = ({ title, page }: SlideFooter, c: ThemeColors): ImageShape[] => [
  textShape(MARGIN, height - SMALL_TEXT * 0.65, truncateToWidth(title, SMALL_TEXT, FOOTER_TITLE_WIDTH), SMALL_TEXT, c.ink3),
  textShape(width - MARGIN, height - SMALL_TEXT * 0.65, page, SMALL_TEXT, c.ink3, { anchor: 'end' }),
];

const SENTENCE_BOX = makeWideBox(CARD_SPACE, HEADER_HEIGHT - 2 * CARD_SPACE);
const HEADLINE_BOX = makeWideBox(SMALL_TEXT * 1.7, SMALL_TEXT * 2.9);
const REASON_BOX = makeWideBox(SMALL_TEXT * 4.7, SMALL_TEXT * 4.5);

export function layOutCaption(headline: string, reason: string, names: NameColors, c: ThemeColors): SlideText[] {
  const layOut = (name: SlideText['name'], text: string, box: SlideBox, lines: readonly TextShape[]): SlideText => {
    // Parts of a line are drawn from left to right, which would reorder the words of a right-to-left script.
    const coloredRanges = RIGHT_TO_LEFT.test(text) ? [] : findColoredRanges(text, names);
    const { size = SMALL_TEXT, fill: color = c.ink } = lines[0] ?? {};
    return { name, text, box, size, color, isBold: name === 'Title', coloredRanges, shapes: colorLines(lines, text, coloredRanges) };
  };
  if (reason === '') return [layOut('Title', headline, SENTENCE_BOX, drawSentence(headline, c))];
  return [
    layOut('Title', headline, HEADLINE_BOX, [drawHeadline(headline, c)]),
    layOut('Explanation', reason, REASON_BOX, drawReason(reason, c)),
  ];
}

/** Colors the names in the lines into which `text` has been wrapped. A name can continue on the next line. */
function colorLines(lines: readonly TextShape[], text: string, ranges: readonly ColoredRange[]): TextShape[] {
  let lineEnd = 0;
  return lines.map((line) => {
    const content = line.text.replace(/…$/, '');
    const lineStart = text.indexOf(content, lineEnd);
    if (lineStart < 0) return line;
    lineEnd = lineStart + content.length;
    const coloredRanges = ranges
      .filter(({ start, end }) => start < lineEnd && end > lineStart)
      .map(({ start, end, color }) => ({ start: Math.max(start, lineStart) - lineStart, end: Math.min(end, lineEnd) - lineStart, color }));
    return coloredRanges.length === 0 ? line : { ...line, coloredRanges };
  });
}

function drawSentence(sentence: string, c: ThemeColors): TextShape[] {
  // The largest font size at which the text fits is used. More lines need a smaller size.
  const sizes = [1.9, 1.6, 1.2].map((scale) => SMALL_TEXT * scale);
  const layouts = sizes.map((size, i) => [size, wrapToWidth(sentence, size * BOLD_WIDTH_FACTOR, TEXT_WIDTH, i + 1)] as const);
  const [size, lines] = layouts.find(([, wrapped]) => wrapped.at(-1)?.endsWith('…') !== true) ?? layouts.at(-1)!;
  const step = size * 1.25;
  const top = (HEADER_HEIGHT - lines.length * step) / 2 + size * 0.95;
  return lines.map((line, i) => textShape(MARGIN, top + i * step, line, size, c.ink, { weight: 600 }));
}

function drawHeadline(headline: string, c: ThemeColors): TextShape {
  const size = Math.max(SMALL_TEXT * 1.1, Math.min(SMALL_TEXT * 2.1, TEXT_WIDTH / estimateTextWidth(headline, BOLD_WIDTH_FACTOR)));
  return textShape(MARGIN, SMALL_TEXT * 3.9, truncateToWidth(headline, size * BOLD_WIDTH_FACTOR, TEXT_WIDTH + 1), size, c.ink, {
    weight: 600,
  });
}

/** The reason below the headline has two lines, or up to three lines of smaller text if it is longer. */
function drawReason(reason: string, c: ThemeColors): TextShape[] {
  const fitsTwoLines = wrapToWidth(reason, SMALL_TEXT * 1.25, TEXT_WIDTH, Infinity).length <= 2;
  const [scale, top, step] = fitsTwoLines ? [1.25, 6, 1.6] : [1, 5.5, 1.25];
  const lines = wrapToWidth(reason, SMALL_TEXT * scale, TEXT_WIDTH, 3);
  return lines.map((line, i) => textShape(MARGIN, SMALL_TEXT * (top + i * step), line, SMALL_TEXT * scale, c.ink2));
}
