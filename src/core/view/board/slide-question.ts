// The layout of a question on a slide: in the header, or in a panel beside the board.
import type { BookmarkQuestion } from '../../history/run-annotations.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { drawProse, fitProse, wrapProse } from '../drawing/prose.ts';
import { makeGroupShape, pathShape, rectShape, textShape } from '../drawing/shapes.ts';
import { answerOptionLetter } from '../labels.ts';
import { HEADER_HEIGHT, makeWideBox, MARGIN, SLIDE_SIZE, SMALL_TEXT, TEXT_WIDTH, type SlideBox, type SlideText } from './slide-text.ts';

/**
 * The layouts to try, in order: the panel's share of the slide's width, and the font size as a multiple of the slide's small text. The last
 * layout fits the longest question that a bookmark can hold.
 */
const LAYOUTS = [
  [0.36, 1.7],
  [0.36, 1.45],
  [0.36, 1.25],
  [0.36, 1.1],
  [0.36, 1],
  [0.46, 1],
  [0.56, 1],
  [0.56, 0.85],
  [0.56, 0.7],
  [0.64, 0.7],
] as const;

const QUESTION_LINE_HEIGHT = 1.28;

/** The top left corner and the width of a text. Its lines decide its height. */
type Place = Omit<SlideBox, 'h'>;

const bottomOf = ({ box }: SlideText): number => box.y + box.h;

function layOutParagraph(name: 'Question' | 'Answer', text: string, place: Place, size: number, c: ThemeColors): SlideText {
  const isBold = name === 'Question';
  const wrapped = wrapProse(text, size, place.w, { lineHeight: QUESTION_LINE_HEIGHT, isBold });
  const shapes = drawProse(wrapped, place.x, place.y + size, c.ink, isBold ? 700 : 400);
  return { name, text, box: { ...place, h: wrapped.height }, size, color: c.ink, isBold, shapes };
}

function layOutOption({ answers }: BookmarkQuestion, i: number, revealed: boolean, place: Place, size: number, c: ThemeColors): SlideText {
  const { text, right } = answers[i]!;
  const isMarked = revealed && right;
  const indent = size * 2;
  // Every option is wrapped as if it were bold, so that its line breaks do not reveal the answer.
  const wrapped = wrapProse(text, size, place.w - size * 2.3, { lineHeight: QUESTION_LINE_HEIGHT, isBold: true });
  const box = { ...place, h: wrapped.height + size * 0.75 };
  const color = revealed && !isMarked ? c.ink3 : c.ink;
  const baseline = size * 0.37 + wrapped.step * 0.72;
  const outline = rectShape(0, 0, box.w, box.h, size * 0.4, {
    fill: c.surface,
    stroke: isMarked ? c.ok : c.line,
    width: isMarked ? 3 : 1.5,
  });
  const shapes = [
    outline,
    isMarked
      ? pathShape(checkPath(size * 0.6, baseline - size * 0.72, size * 0.8), { stroke: c.ok, width: size * 0.16, round: true })
      : textShape(size, baseline, answerOptionLetter(i), size, revealed ? c.ink3 : c.ink2, { weight: 700, anchor: 'middle' }),
    ...drawProse(wrapped, indent, baseline, color, isMarked ? 700 : 400),
  ];
  const option = { outline, mark: isMarked ? '✓' : answerOptionLetter(i), indent };
  return { name: 'Option', text, box, size, color, isBold: isMarked, option, shapes: [makeGroupShape(box.x, box.y, shapes)] };
}

const checkPath = (x: number, y: number, w: number): string =>
  `M${x.toFixed(1)} ${(y + w * 0.5).toFixed(1)}L${(x + w * 0.36).toFixed(1)} ${(y + w * 0.86).toFixed(1)}L${(x + w).toFixed(1)} ${(y + w * 0.14).toFixed(1)}`;

/** Puts a question in the caption's place, with its options in a row. Returns null if it does not fit there with its explanation. */
export function layOutQuestionHeader(title: string, question: BookmarkQuestion, revealed: boolean, c: ThemeColors): SlideText[] | null {
  const gap = SMALL_TEXT * 0.4;
  const pitch = (TEXT_WIDTH + gap) / question.answers.length;
  // The title always has the height of one line, because the question slide may hide it.
  const titleBox = makeWideBox(gap, SMALL_TEXT * QUESTION_LINE_HEIGHT);
  const fitted = fitProse(title, SMALL_TEXT, titleBox, { lineHeight: QUESTION_LINE_HEIGHT });
  const heading: SlideText = {
    name: 'Title',
    text: title,
    box: titleBox,
    size: SMALL_TEXT,
    color: c.ink2,
    shapes: drawProse(fitted, MARGIN, gap + fitted.size, c.ink2),
  };
  for (const size of [1.4, 1.2, 1].map((scale) => SMALL_TEXT * scale)) {
    const ask = layOutParagraph('Question', question.ask, { x: MARGIN, y: bottomOf(heading), w: TEXT_WIDTH }, size * 1.15, c);
    const top = bottomOf(ask) + gap;
    const options = question.answers.map((_, i) =>
      layOutOption(question, i, revealed, { x: MARGIN + i * pitch, y: top, w: pitch - gap }, size, c),
    );
    const place = { x: MARGIN, y: Math.max(top, ...options.map(bottomOf)) + gap, w: TEXT_WIDTH };
    const answer = layOutParagraph('Answer', question.why, place, Math.max(SMALL_TEXT, size * 0.85), c);
    if (bottomOf(answer) <= HEADER_HEIGHT) return [heading, ask, ...options, ...(revealed ? [answer] : [])];
  }
  return null;
}

interface QuestionPanel {
  readonly width: number;
  readonly height: number;
  readonly texts: readonly SlideText[];
}

/** A long question gets a panel beside the board. The layout always has room for the answer, so that revealing it moves nothing. */
export function layOutQuestionPanel(question: BookmarkQuestion, revealed: boolean, bodyHeight: number, c: ThemeColors): QuestionPanel {
  function layOut([share, scale]: (typeof LAYOUTS)[number], top: number): QuestionPanel {
    const [width, size] = [SLIDE_SIZE.width * share, SMALL_TEXT * scale];
    const pad = size * 0.9;
    const placeAt = (y: number): Place => ({ x: SLIDE_SIZE.width - width + pad, y, w: width - 2 * pad });
    const texts = [layOutParagraph('Question', question.ask, placeAt(top), size * 1.15, c)];
    const placeNext = (): Place => placeAt(bottomOf(texts.at(-1)!) + size * (texts.length === 1 ? 0.7 : 0.5));
    for (const i of question.answers.keys()) texts.push(layOutOption(question, i, revealed, placeNext(), size, c));
    const answer = layOutParagraph('Answer', question.why, placeNext(), size * 0.95, c);
    return { width, height: bottomOf(answer) - top + size * 0.4, texts: revealed ? [...texts, answer] : texts };
  }
  const layout = LAYOUTS.find((candidate) => layOut(candidate, 0).height <= bodyHeight - SMALL_TEXT * 2) ?? LAYOUTS.at(-1)!;
  return layOut(layout, HEADER_HEIGHT + (bodyHeight - layOut(layout, 0).height) / 2);
}
