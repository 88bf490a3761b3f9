// Draws a slide in large type: a headline with its reason, the board, a question and, once revealed, the answer. The page, the workers and
// the CLI produce the same image.
import { formatTime, notate, pluralize, verbatim, type Micros } from '../../../base/index.ts';
import type { BoardView, Bookmark, BookmarkQuestion } from '../../history/run-annotations.ts';
import { describeLeadership } from '../describe-cluster.ts';
import { THEME_COLORS, type ImageTheme, type ThemeColors } from '../drawing/colors.ts';
import { lineShape, makeGroupShape, pathShape, rectShape, textShape } from '../drawing/shapes.ts';
import type { ImageShape, ShapesWithHeight, VectorImage } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, truncateToWidth, wrapToWidth } from '../drawing/text-width.ts';
import type { Frame } from '../frame.ts';
import { answerOptionLetter } from '../labels.ts';
import { refersToGlobalView, withoutAnswers, type BoardScene } from './board-scene.ts';
import { describeBoard, drawBoard } from './draw-board.ts';
import type { Step } from './step.ts';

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
  /** Returns the scene to draw instead of the step's, during the motion that leads to it. */
  readonly animate?: (destination: BoardScene) => BoardScene;
  /** The run's title and the slide's number, for a slide in a deck. */
  readonly footer?: { readonly title: string; readonly page: string };
  /** Leaves out all text around the board, for a deck that has its own titles. The image is then shorter than `height`. */
  readonly isBoardOnly?: boolean;
}

/** Returns the content for a position of the sequence. A bookmark's title is the headline, and the step's explanation follows it. */
export function composeSlide(
  step: Step | null,
  bookmark: Pick<Bookmark, 'title' | 'question'> | null,
  revealed: boolean,
): LectureSlideContent {
  const sentence = bookmark === null ? (step?.headline ?? '') : verbatim(bookmark.title);
  const isRepeated = (text: string): boolean => text === bookmark?.title || notate(text) === notate(sentence);
  const reasons = step === null ? [] : [step.headline, ...step.sentences].filter((text) => !isRepeated(text));
  return { sentence, reason: reasons.join(' '), question: verbatimQuestion(bookmark?.question) ?? null, revealed };
}

/** Protects the texts of a bookmark's question from the notation. */
export const verbatimQuestion = (question: BookmarkQuestion | undefined): BookmarkQuestion | undefined =>
  question && {
    ask: verbatim(question.ask),
    answers: question.answers.map(({ text, right }) => ({ text: verbatim(text), right })),
    why: verbatim(question.why),
  };

export const isQuestionSlide = ({ question, revealed }: LectureSlideContent): boolean => question !== null && !revealed;

/** Returns the texts above the board, without those that could state the answer of an open question. */
export function slideTexts(shown: LectureSlideContent, frame: Frame): { readonly headline: string; readonly reason: string } {
  const { sentence, reason = '' } = shown;
  if (!isQuestionSlide(shown)) return { headline: sentence, reason };
  return { headline: isGeneratedCaption(notate(sentence), frame) ? 'Question' : sentence, reason: '' };
}

/** Smallest text size as a fraction of the width: 24 px at a width of 1920 px. */
const MIN_TEXT_FRACTION = 1 / 80;
/** The footer's height, as a multiple of the smallest text size. */
const FOOTER_HEIGHT = 0.8;
/** The share of a slide's height that the board alone takes. The rest is for the title and footer of the deck. */
const BOARD_ONLY_HEIGHT = 0.8;

export function drawLectureSlide(
  frame: Frame,
  shown: LectureSlideContent,
  { theme, width, height, view, t = frame.at, animate, footer, isBoardOnly = false }: LectureSlideOptions,
): VectorImage {
  const c = THEME_COLORS[theme];
  const size = width * MIN_TEXT_FRACTION;
  const { question, revealed } = shown;
  const { headline: sentence, reason } = slideTexts(shown, frame);
  // A question slide keeps the space of its hidden reason, so that nothing moves for the answer.
  const headerHeight = size * ((shown.reason ?? '') === '' ? 5.2 : 7.6);
  const margin = size * 1.2;
  const still = { frame, step: frame.board?.step ?? null, t, progress: 1, colors: c };
  const complete = animate?.(still) ?? still;
  const scene = isQuestionSlide(shown) && !refersToGlobalView(question!.ask) ? withoutAnswers(complete) : complete;
  const boardText = describeBoard({ ...scene, frame: { ...scene.frame, at: t } }, view);
  if (isBoardOnly)
    return { ...drawBoardAlone(scene, view, width, height * BOARD_ONLY_HEIGHT), title: sentence, description: boardText.join(' ') };
  const bodyHeight = height - headerHeight - (footer === undefined ? 0 : size * FOOTER_HEIGHT);
  const panel = question && drawQuestionPanel(question, revealed, { width, height: bodyHeight, text: size }, c);
  const side = panel?.width ?? 0;
  const board = drawBoard(scene, view, { width: width - side - 2 * margin, height: bodyHeight - 2 * margin, text: size * 1.15 });
  const shapes: ImageShape[] = [
    rectShape(0, 0, width, height, 0, { fill: c.surface }),
    ...(reason === '' ? drawSentence(sentence, width, headerHeight, size, c) : drawExplanation(sentence, reason, width, size, c)),
    lineShape(0, headerHeight, width, headerHeight, { stroke: c.line, width: 1.25 }),
    makeGroupShape(margin, headerHeight + margin, board.shapes),
  ];
  if (panel !== null)
    shapes.push(
      makeGroupShape(width - side, headerHeight, [rectShape(0, 0, side, height - headerHeight, 0, { fill: c.sunken }), ...panel.shapes]),
    );
  if (footer !== undefined) shapes.push(...drawFooter(footer, width, height, size, c));
  const questionTexts = question === null ? [] : [question.ask, ...question.answers.map((a, i) => `${answerOptionLetter(i)}: ${a.text}`)];
  const answer = question === null || !revealed ? [] : [...question.answers.filter((a) => a.right).map((a) => a.text), question.why];
  const altText = [sentence, reason, ...questionTexts, ...answer, ...boardText].filter(Boolean).join(' ');
  return { width, height, title: notate(sentence), description: notate(altText), shapes };
}

function drawBoardAlone(scene: BoardScene, view: BoardView, width: number, height: number): Omit<VectorImage, 'title' | 'description'> {
  const margin = width * MIN_TEXT_FRACTION;
  const { shapes } = drawBoard(scene, view, { width: width - 2 * margin, height: height - 2 * margin, text: margin * 1.25 });
  return {
    width,
    height,
    shapes: [rectShape(0, 0, width, height, 0, { fill: scene.colors.surface }), makeGroupShape(margin, margin, shapes)],
  };
}

/** A title shorter than this is not taken for the start of a caption. */
const MIN_CAPTION_PREFIX = 20;

/** A new bookmark's title is the caption of its step or event, or the start of that caption, which often states the answer. */
function isGeneratedCaption(title: string, { board, sentence }: Frame): boolean {
  const start = title.replace(/…$/, '');
  return [board?.step?.headline ?? sentence, sentence]
    .flatMap((caption) => [caption, notate(caption)])
    .some((caption) => caption === title || (start.length >= MIN_CAPTION_PREFIX && caption.startsWith(start)));
}

function drawFooter(
  { title, page }: NonNullable<LectureSlideOptions['footer']>,
  width: number,
  height: number,
  size: number,
  c: ThemeColors,
): ImageShape[] {
  const [margin, baseline] = [size * 1.2, height - size * 0.8];
  const room = width - 2 * margin - size * 8;
  return [
    textShape(margin, baseline, truncateToWidth(verbatim(title), size, room), size, c.ink3),
    textShape(width - margin, baseline, page, size, c.ink3, { anchor: 'end' }),
  ];
}

function drawSentence(sentence: string, width: number, height: number, size: number, c: ThemeColors): ImageShape[] {
  const room = width - size * 2.4;
  // The largest font size at which the text fits is used. More lines need a smaller size.
  const layouts = [1.9, 1.6, 1.2].map(
    (scale, i) => [size * scale, wrapToWidth(sentence, size * scale * BOLD_WIDTH_FACTOR, room, i + 1)] as const,
  );
  const [fontSize, lines] = layouts.find(([, wrapped]) => wrapped.at(-1)?.endsWith('…') !== true) ?? layouts.at(-1)!;
  const step = fontSize * 1.25;
  const top = (height - lines.length * step) / 2 + fontSize * 0.95;
  return lines.map((line, i) => textShape(size * 1.2, top + i * step, line, fontSize, c.ink, { weight: 600 }));
}

function drawExplanation(headline: string, reason: string, width: number, size: number, c: ThemeColors): ImageShape[] {
  const room = width - size * 2.4;
  const fontSize = Math.max(size * 1.1, Math.min(size * 2.1, room / estimateTextWidth(headline, BOLD_WIDTH_FACTOR)));
  return [
    textShape(size * 1.2, size * 2.9, truncateToWidth(headline, fontSize * BOLD_WIDTH_FACTOR, room + 1), fontSize, c.ink, { weight: 700 }),
    ...drawReason(reason, room, size, c),
  ];
}

/** Draws the explanation below a slide's headline in two lines, or in up to three lines of smaller text if it is longer. */
function drawReason(reason: string, room: number, size: number, c: ThemeColors): ImageShape[] {
  const fitsTwoLines = wrapToWidth(reason, size * 1.25, room, Infinity).length <= 2;
  const [fontSize, top, step] = fitsTwoLines ? [size * 1.25, size * 5, size * 1.6] : [size, size * 4.5, size * 1.25];
  return wrapToWidth(reason, fontSize, room, 3).map((line, i) => textShape(size * 1.2, top + i * step, line, fontSize, c.ink2));
}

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
] as const;

interface SlideBody {
  readonly width: number;
  readonly height: number;
  /** The size of small text. */
  readonly text: number;
}

/** The layout always has room for the answer, so that revealing it moves nothing. */
function drawQuestionPanel(
  question: BookmarkQuestion,
  revealed: boolean,
  { width, height, text }: SlideBody,
  colors: ThemeColors,
): { readonly width: number; readonly shapes: readonly ImageShape[] } {
  const draw = ([share, scale]: (typeof LAYOUTS)[number]): ShapesWithHeight =>
    drawQuestion(question, revealed, width * share, text * scale, colors);
  const layout = LAYOUTS.find((candidate) => draw(candidate).height <= height - text * 2) ?? LAYOUTS.at(-1)!;
  const panel = draw(layout);
  return { width: width * layout[0], shapes: [makeGroupShape(0, (height - panel.height) / 2, panel.shapes)] };
}

function drawQuestion(
  { ask, answers, why }: BookmarkQuestion,
  revealed: boolean,
  width: number,
  size: number,
  c: ThemeColors,
): ShapesWithHeight {
  const shapes: ImageShape[] = [];
  const pad = size * 0.9;
  const room = width - 2 * pad;
  const step = size * 1.28;
  let y = 0;
  for (const line of wrapToWidth(ask, size * 1.15 * BOLD_WIDTH_FACTOR, room, Infinity)) {
    y += step * 1.15;
    shapes.push(textShape(pad, y - size * 0.35, line, size * 1.15, c.ink, { weight: 700 }));
  }
  y += size * 0.7;
  for (const [i, answer] of answers.entries()) {
    const isMarked = revealed && answer.right;
    // Every option is wrapped as if it were bold, so that its line breaks do not reveal the answer.
    const lines = wrapToWidth(answer.text, size * BOLD_WIDTH_FACTOR, room - size * 2.3, Infinity);
    const height = lines.length * step + size * 0.75;
    const ink = revealed && !isMarked ? c.ink3 : c.ink;
    const baseline = y + size * 0.37 + step * 0.72;
    shapes.push(
      rectShape(pad, y, room, height, size * 0.4, { fill: c.surface, stroke: isMarked ? c.ok : c.line, width: isMarked ? 3 : 1.5 }),
      isMarked
        ? pathShape(checkPath(pad + size * 0.6, baseline - size * 0.72, size * 0.8), { stroke: c.ok, width: size * 0.16, round: true })
        : textShape(pad + size, baseline, answerOptionLetter(i), size, revealed ? c.ink3 : c.ink2, { weight: 700, anchor: 'middle' }),
      ...lines.map((line, k) => textShape(pad + size * 2, baseline + k * step, line, size, ink, { weight: isMarked ? 700 : 400 })),
    );
    y += height + size * 0.5;
  }
  for (const line of wrapToWidth(why, size * 0.95, room, Infinity)) {
    y += step * 0.95;
    if (revealed) shapes.push(textShape(pad, y, line, size * 0.95, c.ink));
  }
  return { shapes, height: y + size * 0.4 };
}

const checkPath = (x: number, y: number, w: number): string =>
  `M${x.toFixed(1)} ${(y + w * 0.5).toFixed(1)}L${(x + w * 0.36).toFixed(1)} ${(y + w * 0.86).toFixed(1)}L${(x + w).toFixed(1)} ${(y + w * 0.14).toFixed(1)}`;

/** The size of a 16:9 slide. */
export const SLIDE_SIZE = { width: 1280, height: 720 } as const;

export interface PictureOptions {
  /** The run's title, for the image's metadata. */
  readonly title: string;
  readonly theme: ImageTheme;
  readonly view: BoardView;
}

/** Returns the headline and reason of the frame's step. Between steps, returns the leadership and the last event. */
export function explainMoment(frame: Frame): { readonly headline: string; readonly reason: string } {
  const step = frame.board?.step ?? null;
  return step === null
    ? { headline: `${describeLeadership(frame)}.`, reason: frame.sentence }
    : { headline: step.headline, reason: step.sentences.join(' ') };
}

const nameMoment = (frame: Frame, title: string): string =>
  `${title === '' ? 'Synod' : title}, ${formatTime(frame.at)} ms, ${pluralize(frame.event, 'event')}`;

export function drawPicture(frame: Frame, { title, theme, view }: PictureOptions): VectorImage {
  const { headline, reason } = explainMoment(frame);
  const slide = drawLectureSlide(frame, { sentence: headline, reason, question: null, revealed: false }, { ...SLIDE_SIZE, theme, view });
  return { ...slide, title: nameMoment(frame, title) };
}
