// The measures of a slide, and the layout of its caption and footer.
import type { ThemeColors } from '../drawing/colors.ts';
import { drawProse, fitProse, toProseLine, wrapProse } from '../drawing/prose.ts';
import { textShape, type ColoredRange, type ImageShape, type RectShape, type TextShape } from '../drawing/shapes.ts';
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

export function drawFooter({ title, page }: SlideFooter, c: ThemeColors): ImageShape[] {
  const fitted = fitProse(title, SMALL_TEXT, { w: FOOTER_TITLE_WIDTH, h: SMALL_TEXT * 1.5 }, { lineHeight: 1.1 });
  const baseline = height - SMALL_TEXT * 0.65;
  return [
    ...drawProse(fitted, MARGIN, baseline - (fitted.height - fitted.step) * 0.65, c.ink3),
    textShape(width - MARGIN, baseline, page, SMALL_TEXT, c.ink3, { anchor: 'end' }),
  ];
}

const LINE_HEIGHT = 1.25;
const HEADLINE_STYLE = { lineHeight: LINE_HEIGHT, isBold: true };
const SENTENCE_BOX = makeWideBox(CARD_SPACE, HEADER_HEIGHT - 2 * CARD_SPACE);
const HEADLINE_BOX = makeWideBox(SMALL_TEXT * 0.9, SMALL_TEXT * 3.7);
const REASON_BOX = makeWideBox(SMALL_TEXT * 4.7, SMALL_TEXT * 4.5);

export function layOutCaption(headline: string, reason: string, names: NameColors, c: ThemeColors): SlideText[] {
  const layOut = (name: SlideText['name'], typed: string, box: SlideBox, lines: readonly TextShape[]): SlideText => {
    const text = toProseLine(typed);
    // Parts of a line are drawn from left to right, which would reorder the words of a right-to-left script.
    const coloredRanges = RIGHT_TO_LEFT.test(text) ? [] : findColoredRanges(text, names);
    const { size = SMALL_TEXT, fill: color = c.ink } = lines[0] ?? {};
    return { name, text, box, size, color, isBold: name === 'Title', coloredRanges, shapes: colorLines(lines, text, coloredRanges) };
  };
  if (reason === '') return [layOut('Title', headline, SENTENCE_BOX, drawSentence(headline, c))];
  return [
    layOut('Title', headline, HEADLINE_BOX, drawHeadline(headline, c)),
    layOut('Explanation', reason, REASON_BOX, drawReason(reason, c)),
  ];
}

/** Colors the names in the lines into which `text` has been wrapped. A name can continue on the next line. */
function colorLines(lines: readonly TextShape[], text: string, ranges: readonly ColoredRange[]): TextShape[] {
  let lineEnd = 0;
  return lines.map((line) => {
    const lineStart = text.indexOf(line.text, lineEnd);
    lineEnd = lineStart + line.text.length;
    const coloredRanges = ranges
      .filter(({ start, end }) => start < lineEnd && end > lineStart)
      .map(({ start, end, color }) => ({ start: Math.max(start, lineStart) - lineStart, end: Math.min(end, lineEnd) - lineStart, color }));
    return coloredRanges.length === 0 ? line : { ...line, coloredRanges };
  });
}

function drawSentence(sentence: string, c: ThemeColors): TextShape[] {
  const oneLine = wrapProse(sentence, SMALL_TEXT * 1.9, TEXT_WIDTH, HEADLINE_STYLE);
  const fitted = oneLine.lines.length <= 1 ? oneLine : fitProse(sentence, SMALL_TEXT * 1.6, SENTENCE_BOX, HEADLINE_STYLE);
  return drawProse(fitted, MARGIN, (HEADER_HEIGHT - fitted.height) / 2 + fitted.size * 0.95, c.ink, 600);
}

/** The last line has the same baseline on every slide. */
function drawHeadline(headline: string, c: ThemeColors): TextShape[] {
  const fitted = fitProse(headline, SMALL_TEXT * 2.1, HEADLINE_BOX, HEADLINE_STYLE);
  return drawProse(fitted, MARGIN, SMALL_TEXT * 3.9 - (fitted.height - fitted.step), c.ink, 600);
}

/** The reason below the headline has two lines, or more lines of smaller text if it is longer. */
function drawReason(reason: string, c: ThemeColors): TextShape[] {
  const large = wrapProse(reason, SMALL_TEXT * 1.25, TEXT_WIDTH, { lineHeight: 1.28 });
  if (large.lines.length <= 2) return drawProse(large, MARGIN, SMALL_TEXT * 6, c.ink2);
  const small = fitProse(reason, SMALL_TEXT, REASON_BOX, { lineHeight: LINE_HEIGHT });
  return drawProse(small, MARGIN, REASON_BOX.y + small.size * 0.8, c.ink2);
}
