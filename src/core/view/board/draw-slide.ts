// Draws a lecture slide in large type: a headline with its reason, the board, the question and, once revealed, the answer.
import type { Micros } from '../../../base/units.ts';
import type { BoardView, BookmarkQuestion } from '../../history/run-annotations.ts';
import type { Frame } from '../frame.ts';
import { answerOptionLetter } from '../labels.ts';
import { THEME_COLORS, type ImageTheme } from '../drawing/image-themes.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { estimateTextWidth, truncateToWidth, wrapToWidth } from '../drawing/text-width.ts';
import { makeGroupShape, lineShape, pathShape, rectShape, textShape, type ImageShape, type ShapesWithHeight } from '../drawing/shapes.ts';
import { describeBoard, drawBoard } from './draw-board.ts';
import { withoutAnswers } from './without-answers.ts';
import type { VectorImage } from '../drawing/to-svg.ts';

export interface LectureSlideContent {
  readonly sentence: string;
  /** Smaller text below the sentence. */
  readonly reason?: string;
  readonly question: BookmarkQuestion | null;
  readonly revealed: boolean;
}

export interface LectureSlideOptions {
  readonly theme: ImageTheme;
  readonly width: number;
  readonly height: number;
  /** Virtual time to draw, between the current event and the next. Defaults to the time of the current event. */
  readonly t?: Micros;
  readonly view: BoardView;
  /** Progress of the step's animation. Defaults to 1, its end. */
  readonly progress?: number;
  /** The run's title and the slide's number, for a slide in a deck. */
  readonly footer?: { readonly title: string; readonly page: string };
}

export const isQuestionSlide = ({ question, revealed }: LectureSlideContent): boolean => question !== null && !revealed;

/** Smallest text size as a fraction of the width: 24 px at a width of 1920 px. */
const MIN_TEXT_FRACTION = 1 / 80;
const QUESTION_WIDTH_FRACTION = 0.36;
/** The footer's height, as a multiple of the smallest text size. */
const FOOTER_HEIGHT = 1.2;

export function drawLectureSlide(
  frame: Frame,
  shown: LectureSlideContent,
  { theme, width, height, view, t = frame.at, progress = 1, footer }: LectureSlideOptions,
): VectorImage {
  const c = THEME_COLORS[theme];
  const size = width * MIN_TEXT_FRACTION;
  const { reason = '', question, revealed } = shown;
  const sentence = isQuestionSlide(shown) && isGeneratedCaption(shown.sentence, frame) ? 'Question' : shown.sentence;
  const headerHeight = size * (reason === '' ? 5.2 : 7.6);
  const side = question === null ? 0 : width * QUESTION_WIDTH_FRACTION;
  const margin = size * 1.2;
  const complete = { frame, step: frame.board?.step ?? null, t, progress, colors: c };
  const scene = isQuestionSlide(shown) ? withoutAnswers(complete) : complete;
  const bodyHeight = height - headerHeight - (footer === undefined ? 0 : size * FOOTER_HEIGHT);
  const board = drawBoard(scene, view, { width: width - side - 2 * margin, height: bodyHeight - 2 * margin, text: size * 1.15 });
  const shapes: ImageShape[] = [
    rectShape(0, 0, width, height, 0, { fill: c.surface }),
    ...(reason === '' ? drawSentence(sentence, width, headerHeight, size, c) : drawExplanation(sentence, reason, width, size, c)),
    lineShape(0, headerHeight, width, headerHeight, { stroke: c.line, width: 1.25 }),
    makeGroupShape(margin, headerHeight + margin, board.shapes),
  ];
  if (question !== null)
    shapes.push(
      rectShape(width - side, headerHeight, side, height - headerHeight, 0, { fill: c.sunken }),
      makeGroupShape(width - side, headerHeight, drawQuestion({ ...question, revealed }, side, bodyHeight, size, c)),
    );
  if (footer !== undefined) shapes.push(...drawFooter(footer, width, height, size, c));
  const questionTexts = question === null ? [] : [question.ask, ...question.answers.map((a, i) => `${answerOptionLetter(i)}: ${a.text}`)];
  const answer = question === null || !revealed ? [] : [...question.answers.filter((a) => a.right).map((a) => a.text), question.why];
  const altText = [sentence, reason, ...questionTexts, ...answer, ...describeBoard({ ...scene, frame: { ...scene.frame, at: t } }, view)]
    .filter(Boolean)
    .join(' ');
  return { width, height, title: sentence, description: altText, shapes };
}

/** A title shorter than this is not taken for the start of a caption. */
const MIN_CAPTION_PREFIX = 20;

/** A new bookmark's title is the caption of its step or event, or the start of that caption, which often states the answer. */
function isGeneratedCaption(title: string, { board, sentence }: Frame): boolean {
  const start = title.replace(/…$/, '');
  return [board?.step?.headline, sentence].some(
    (caption) => caption === title || (start.length >= MIN_CAPTION_PREFIX && caption?.startsWith(start) === true),
  );
}

function drawFooter(
  { title, page }: NonNullable<LectureSlideOptions['footer']>,
  width: number,
  height: number,
  size: number,
  c: ThemeColors,
): ImageShape[] {
  const [margin, baseline] = [size * 1.2, height - size * 0.8];
  const room = width * (1 - QUESTION_WIDTH_FRACTION) - 2 * margin;
  return [
    textShape(margin, baseline, truncateToWidth(title, size, room), size, c.ink3),
    textShape(width - margin, baseline, page, size, c.ink3, { anchor: 'end' }),
  ];
}

function drawSentence(sentence: string, width: number, height: number, size: number, c: ThemeColors): ImageShape[] {
  const room = width - size * 2.4;
  // Use the largest font size at which the text fits without truncation.
  const [fontSize, lines] = [1.9, 1.5, 1.25]
    .map((scale, i) => [size * scale, wrapToWidth(sentence, size * scale, room, i + 2)] as const)
    .find(([, found], i) => i === 2 || !found.at(-1)?.endsWith('…'))!;
  const step = fontSize * 1.25;
  const top = (height - lines.length * step) / 2 + fontSize * 0.95;
  return lines.map((line, i) => textShape(size * 1.2, top + i * step, line, fontSize, c.ink, { weight: 600 }));
}

function drawExplanation(headline: string, reason: string, width: number, size: number, c: ThemeColors): ImageShape[] {
  const room = width - size * 2.4;
  const fontSize = Math.max(size * 1.1, Math.min(size * 2.1, (size * room) / estimateTextWidth(headline, size)));
  return [
    textShape(size * 1.2, size * 2.9, truncateToWidth(headline, fontSize, room + 1), fontSize, c.ink, { weight: 700 }),
    ...wrapToWidth(reason, size * 1.25, room, 2).map((line, i) => textShape(size * 1.2, size * (5 + i * 1.6), line, size * 1.25, c.ink2)),
  ];
}

type QuestionContent = BookmarkQuestion & Pick<LectureSlideContent, 'revealed'>;

/** Font sizes to try, largest first, as multiples of the smallest text size. */
const FONT_SCALES = [1.7, 1.45, 1.25, 1.1, 1];

function drawQuestion(content: QuestionContent, width: number, height: number, size: number, c: ThemeColors): ImageShape[] {
  const drawn = FONT_SCALES.map((scale) => layoutQuestion(content, width, size * scale, c));
  const best = drawn.find((d) => d.height <= height - size * 2) ?? drawn.at(-1)!;
  return [makeGroupShape(0, Math.max(size, (height - best.height) / 2), best.shapes)];
}

const MAX_LINES = 8;

function layoutQuestion({ ask, answers, why, revealed }: QuestionContent, width: number, size: number, c: ThemeColors): ShapesWithHeight {
  const shapes: ImageShape[] = [];
  const pad = size * 0.9;
  const step = size * 1.28;
  let y = 0;
  for (const line of wrapToWidth(ask, size * 1.15, width - 2 * pad, MAX_LINES)) {
    y += step * 1.15;
    shapes.push(textShape(pad, y - size * 0.35, line, size * 1.15, c.ink, { weight: 700 }));
  }
  y += size * 0.7;
  answers.forEach((answer, i) => {
    const right = revealed && answer.right;
    const lines = wrapToWidth(answer.text, size * (right ? 1.04 : 1), width - 2 * pad - size * 2.8, MAX_LINES);
    const height = lines.length * step + size * 0.75;
    const ink = revealed && !right ? c.ink3 : c.ink;
    shapes.push(
      rectShape(pad, y, width - 2 * pad, height, size * 0.4, { fill: c.surface, stroke: right ? c.ok : c.line, width: right ? 3 : 1.5 }),
    );
    const middle = y + size * 0.37 + step * 0.72;
    shapes.push(
      right
        ? pathShape(checkPath(pad + size * 0.6, middle - size * 0.72, size * 0.8), { stroke: c.ok, width: size * 0.16, round: true })
        : textShape(pad + size, middle, answerOptionLetter(i), size, revealed ? c.ink3 : c.ink2, { weight: 700, anchor: 'middle' }),
    );
    lines.forEach((line, k) => shapes.push(textShape(pad + size * 2, middle + k * step, line, size, ink, { weight: right ? 700 : 400 })));
    y += height + size * 0.5;
  });
  if (revealed && why !== '')
    for (const line of wrapToWidth(why, size * 0.95, width - 2 * pad, MAX_LINES)) {
      y += step * 0.95;
      shapes.push(textShape(pad, y, line, size * 0.95, c.ink));
    }
  return { shapes, height: y + size * 0.4 };
}

const checkPath = (x: number, y: number, w: number): string =>
  `M${x.toFixed(1)} ${(y + w * 0.5).toFixed(1)}L${(x + w * 0.36).toFixed(1)} ${(y + w * 0.86).toFixed(1)}L${(x + w).toFixed(1)} ${(y + w * 0.14).toFixed(1)}`;
