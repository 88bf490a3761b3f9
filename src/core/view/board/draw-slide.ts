// Draws a slide in large type: a headline with its reason, the board, a question and, once revealed, the answer. The page, the workers and
// the CLI produce the same image.
import { formatTime, notateProse, pluralize, type Micros } from '../../../base/index.ts';
import type { BoardView, Bookmark, BookmarkQuestion } from '../../history/run-annotations.ts';
import { describeLeadership } from '../describe-cluster.ts';
import { imageColorsOf, type ImageTheme, type ThemeColors } from '../drawing/colors.ts';
import {
  lineShape,
  makeGroupShape,
  pathShape,
  rectShape,
  textShape,
  type ImageShape,
  type ShapesWithHeight,
  type TextShape,
  type VectorImage,
  type GroupShape,
} from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, truncateToWidth, wrapToWidth } from '../drawing/text-width.ts';
import type { Frame } from '../frame.ts';
import { answerOptionLetter } from '../labels.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { splitBoard, type BoardDrawing } from './draw-board.ts';
import { describeBoardView, drawBoardView } from './draw-view.ts';
import { findColoredRanges, findNameColors, type NameColors } from './caption-colors.ts';
import type { Step } from './step.ts';
import { withoutAnswers } from './without-answers.ts';
import { hiddenByQuestion } from './conclusions.ts';
import { captionOf, QUESTION_CAPTION } from './sequence.ts';

export interface LectureSlideContent {
  readonly sentence: string;
  readonly isSentenceGenerated?: boolean;
  /** Smaller text below the sentence. */
  readonly reason?: string;
  readonly isReasonEdited?: boolean;
  readonly question: BookmarkQuestion | null;
  readonly revealed: boolean;
}

export interface LectureSlideOptions {
  readonly theme: ImageTheme;
  /** Virtual time to draw, between the current event and the next. Defaults to the time of the current event. */
  readonly timeMicros?: Micros;
  readonly view: BoardView;
  /** Returns the scene to draw instead of the step's, during the motion that leads to it. */
  readonly animate?: (destination: BoardScene) => BoardScene;
  /** The frame that the caption describes, if it is an earlier one. The caption keeps its colors. */
  readonly captionFrame?: Frame;
  /** The run's title and the slide's number, for a slide in a deck. */
  readonly footer?: { readonly title: string; readonly page: string };
  /** How much of the deck or video has been shown, from 0 to 1. It is a thin bar below the caption. */
  readonly progress?: number;
  /** Leaves out all text around the board, for a deck that has its own titles. The image is then shorter than a slide. */
  readonly isBoardOnly?: boolean;
}

/** Returns the content for a position of the sequence. A bookmark's title is the headline, and the step's explanation follows it. */
export function composeSlide(
  step: Step | null,
  bookmark: Pick<Bookmark, 'title' | 'generatedTitle' | 'explanation' | 'question'> | null,
  revealed: boolean,
): LectureSlideContent {
  const sentence = captionOf(step, bookmark);
  const isRepeated = (text: string): boolean => text === bookmark?.title || text === sentence;
  const reasons = step === null ? [] : [step.headline, ...step.sentences].filter((text) => !isRepeated(text));
  const reason = bookmark?.explanation ?? reasons.join(' ');
  const isReasonEdited = bookmark?.explanation !== undefined;
  const isSentenceGenerated = bookmark?.generatedTitle === true;
  return { sentence, isSentenceGenerated, reason, isReasonEdited, question: bookmark?.question ?? null, revealed };
}

/**
 * Returns the text that follows the answer. Questions of lessons and of earlier releases have a `why` of their own, which leaves no room
 * for a generated explanation.
 */
export function explainAnswer({ question, reason = '', isReasonEdited = false }: LectureSlideContent): string {
  const why = question?.why ?? '';
  return isReasonEdited ? [why, reason].filter(Boolean).join(' ') : why || reason;
}

const isQuestionSlide = ({ question, revealed }: LectureSlideContent): boolean => question !== null && !revealed;

/** The parts of a frame from which Synod makes its own captions. */
export type CaptionSource = Pick<Frame, 'board' | 'sentence'>;

export interface SlideTexts {
  readonly headline: string;
  readonly reason: string;
}

/** Returns the texts above the board, in every output. An open question keeps only a caption that the teacher has written. */
export function slideTexts(shown: LectureSlideContent, frame: CaptionSource): SlideTexts {
  const { sentence, reason = '' } = shown;
  if (!isQuestionSlide(shown)) return { headline: sentence, reason };
  return { headline: hasGeneratedCaption(shown, frame) ? QUESTION_CAPTION : sentence, reason: '' };
}

/** The size of a 16:9 slide. */
export const SLIDE_SIZE = { width: 1280, height: 720 } as const;
const { width, height } = SLIDE_SIZE;
/** The smallest text size: 24 px at a width of 1920 px. */
const SMALL_TEXT = width / 80;
/** The space above and below a card, and between its edge and its contents. */
const CARD_SPACE = SMALL_TEXT * 0.75;
const MARGIN = SMALL_TEXT + CARD_SPACE;
const TEXT_WIDTH = width - 2 * MARGIN;
/** All slides have the same header, so that the board stays still from one to the next. */
const HEADER_HEIGHT = SMALL_TEXT * 9.6;
const FOOTER_HEIGHT = SMALL_TEXT * 1.2;
const BAR_HEIGHT = SMALL_TEXT / 4;
/** The rest of a slide's height is for the title and footer of the deck. */
const BOARD_ONLY_HEIGHT = height * 0.8;

const RIGHT_TO_LEFT = /[\u0590-\u08ff]/;

export function drawLectureSlide(
  frame: Frame,
  shown: LectureSlideContent,
  { theme, view, timeMicros = frame.at, animate, captionFrame = frame, footer, progress, isBoardOnly = false }: LectureSlideOptions,
): VectorImage {
  const c = imageColorsOf(theme, frame.config);
  const { question, revealed } = shown;
  const { headline: sentence, reason } = slideTexts(shown, frame);
  const still = { frame, step: frame.board?.step ?? null, timeMicros, progress: 1, colors: c };
  const complete = animate?.(still) ?? still;
  const scene = isQuestionSlide(shown) ? withoutAnswers(complete, hiddenByQuestion(question!)) : complete;
  const boardText = describeBoardView({ ...scene, frame: { ...scene.frame, at: timeMicros } }, view);
  const background = (h: number): ImageShape => rectShape(0, 0, width, h, 0, { fill: c.surface });
  // The log shows fewer slots instead of tiny text, unless the teacher has chosen the slots.
  const textLimit = frame.board?.columns?.fixed ? {} : { minFontSize: SMALL_TEXT };
  if (isBoardOnly) {
    const area = { width: width - 2 * SMALL_TEXT, height: BOARD_ONLY_HEIGHT - 2 * SMALL_TEXT, fontSize: SMALL_TEXT * 1.25, ...textLimit };
    const shapes = [background(BOARD_ONLY_HEIGHT), makeGroupShape(SMALL_TEXT, SMALL_TEXT, drawBoardView(scene, view, area).shapes)];
    return { width, height: BOARD_ONLY_HEIGHT, title: sentence, description: boardText.join(' '), shapes };
  }
  const bodyHeight = height - HEADER_HEIGHT - (footer === undefined ? 0 : FOOTER_HEIGHT);
  const inHeader = question && drawQuestionHeader(sentence, { ...question, why: explainAnswer(shown) }, revealed, c);
  const panel = question === null || inHeader !== null ? null : drawQuestionPanel(question, revealed, bodyHeight, c);
  // A color could give away the answer to an open question.
  const nameColors: NameColors = isQuestionSlide(shown)
    ? new Map()
    : findNameColors(captionFrame.board?.step?.claims ?? [], captionFrame, c);
  const side = panel?.width ?? 0;
  const cardHeight = bodyHeight - 2 * CARD_SPACE;
  const area = {
    width: TEXT_WIDTH - side,
    height: cardHeight - 2 * CARD_SPACE,
    fontSize: SMALL_TEXT * 1.15,
    ...(panel === null && textLimit),
  };
  const board = drawBoardView(scene, view, area);
  const shapes: ImageShape[] = [
    rectShape(0, 0, width, height, 0, { fill: c.bg }),
    background(HEADER_HEIGHT),
    ...(inHeader ?? drawCaption({ headline: sentence, reason }, nameColors, c)),
    lineShape(0, HEADER_HEIGHT, width, HEADER_HEIGHT, { stroke: c.line }),
    ...(progress === undefined ? [] : [rectShape(0, HEADER_HEIGHT - BAR_HEIGHT / 2, width * progress, BAR_HEIGHT, 0, { fill: c.ink3 })]),
    makeGroupShape(MARGIN, HEADER_HEIGHT + 2 * CARD_SPACE, [...drawBoardCards(board, area, frame.nodes.length, c), ...board.shapes]),
  ];
  if (panel !== null) {
    const card = drawCard(0, CARD_SPACE, side - CARD_SPACE / 2, cardHeight, c);
    shapes.push(makeGroupShape(width - side, HEADER_HEIGHT, [card, ...panel.shapes]));
  }
  if (footer !== undefined) shapes.push(...drawFooter(footer, c));
  const questionTexts = question === null ? [] : [question.ask, ...question.answers.map((a, i) => `${answerOptionLetter(i)}: ${a.text}`)];
  const answer = question === null || !revealed ? [] : [...question.answers.filter((a) => a.right).map((a) => a.text), question.why];
  const altText = [sentence, reason, ...questionTexts, ...answer, ...boardText].filter(Boolean).join(' ');
  return { width, height, title: sentence, description: altText, shapes };
}

const drawCard = (x: number, y: number, w: number, h: number, c: ThemeColors): ImageShape =>
  rectShape(x, y, w, h, CARD_SPACE, { fill: c.surface, stroke: c.line });

/** The cluster and the disks get a card each if they stand side by side. Any other picture has one card. */
function drawBoardCards({ cluster, log, disks }: BoardDrawing, area: BoardArea, nodeCount: number, c: ThemeColors): ImageShape[] {
  const around = (x: number, part: BoardArea): ImageShape =>
    drawCard(x - CARD_SPACE, -CARD_SPACE, part.width + 2 * CARD_SPACE, area.height + 2 * CARD_SPACE, c);
  const parts = splitBoard(area, nodeCount);
  const isSplit = cluster !== null && (log ?? disks) !== undefined && parts.x > 0;
  return isSplit ? [around(0, parts.cluster), around(parts.x, parts.log)] : [around(0, area)];
}

/** A title shorter than this is not taken for the start of a caption. */
const MIN_CAPTION_PREFIX = 20;

/**
 * A new bookmark's title is the caption of its step or event, or the start of that caption, which often states the answer. Bookmarks before
 * trace version 7 do not record who wrote their titles, so only the text can tell.
 */
export function hasGeneratedCaption(shown: LectureSlideContent, { board, sentence }: CaptionSource): boolean {
  if (shown.isSentenceGenerated === true) return true;
  // Those releases had another headline for an election.
  if (board?.step?.kind === 'elected' && /^\S+ (becomes the leader: |wins the next election, )/.test(shown.sentence)) return true;
  const captions = [board?.step?.headline ?? sentence, board?.headlineInOtherVocabulary ?? sentence, sentence];
  const isCaption = (title: string): boolean => {
    const start = title.replace(/…$/, '');
    return captions.some((caption) => caption === title || (start.length >= MIN_CAPTION_PREFIX && caption.startsWith(start)));
  };
  // The title may have been stored before the notation was chosen.
  return isCaption(shown.sentence) || isCaption(notateProse(shown.sentence));
}

const drawFooter = ({ title, page }: NonNullable<LectureSlideOptions['footer']>, c: ThemeColors): ImageShape[] => [
  textShape(MARGIN, height - SMALL_TEXT * 0.65, truncateToWidth(title, SMALL_TEXT, TEXT_WIDTH - SMALL_TEXT * 8), SMALL_TEXT, c.ink3),
  textShape(width - MARGIN, height - SMALL_TEXT * 0.65, page, SMALL_TEXT, c.ink3, { anchor: 'end' }),
];

function drawCaption({ headline, reason }: SlideTexts, names: NameColors, c: ThemeColors): TextShape[] {
  if (reason === '') return colorLines(drawSentence(headline, c), headline, names);
  return [...colorLines([drawHeadline(headline, c)], headline, names), ...colorLines(drawReason(reason, c), reason, names)];
}

/** Colors the names in the lines into which `text` has been wrapped. A name can continue on the next line. */
function colorLines(lines: readonly TextShape[], text: string, names: NameColors): TextShape[] {
  // Parts of a line are drawn from left to right, which would reorder the words of a right-to-left script.
  const ranges = RIGHT_TO_LEFT.test(text) ? [] : findColoredRanges(text, names);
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

/** Draws a question in the caption's place, with its options in a row. Returns null if it does not fit there with its explanation. */
function drawQuestionHeader(title: string, question: BookmarkQuestion, revealed: boolean, c: ThemeColors): ImageShape[] | null {
  const gap = SMALL_TEXT * 0.4;
  const pitch = (TEXT_WIDTH + gap) / question.answers.length;
  for (const size of [1.4, 1.2, 1].map((scale) => SMALL_TEXT * scale)) {
    const shapes: ImageShape[] = [];
    let y = gap;
    const write = (content: string, textSize: number, weight: 400 | 700, isVisible = true): void => {
      for (const line of wrapToWidth(content, textSize * BOLD_WIDTH_FACTOR, TEXT_WIDTH, Infinity)) {
        if (isVisible) shapes.push(textShape(MARGIN, y + textSize, line, textSize, c.ink, { weight }));
        y += textSize * QUESTION_LINE_HEIGHT;
      }
    };
    // The title always has one line, because the question slide may hide it.
    shapes.push(textShape(MARGIN, y + SMALL_TEXT, truncateToWidth(title, SMALL_TEXT, TEXT_WIDTH), SMALL_TEXT, c.ink2));
    y += SMALL_TEXT * QUESTION_LINE_HEIGHT;
    write(question.ask, size * 1.15, 700);
    const options = question.answers.map((_, i) => drawOption(question, i, revealed, pitch - gap, size, c));
    for (const [i, option] of options.entries()) shapes.push(makeGroupShape(MARGIN + i * pitch, y + gap, option.shapes));
    y += Math.max(0, ...options.map((option) => option.height)) + 2 * gap;
    write(question.why, Math.max(SMALL_TEXT, size * 0.85), 400, revealed);
    if (y <= HEADER_HEIGHT) return shapes;
  }
  return null;
}

function drawOption(
  { answers }: BookmarkQuestion,
  i: number,
  revealed: boolean,
  room: number,
  size: number,
  c: ThemeColors,
): ShapesWithHeight {
  const { text, right } = answers[i]!;
  const isMarked = revealed && right;
  const step = size * QUESTION_LINE_HEIGHT;
  // Every option is wrapped as if it were bold, so that its line breaks do not reveal the answer.
  const lines = wrapToWidth(text, size * BOLD_WIDTH_FACTOR, room - size * 2.3, Infinity);
  const boxHeight = lines.length * step + size * 0.75;
  const ink = revealed && !isMarked ? c.ink3 : c.ink;
  const baseline = size * 0.37 + step * 0.72;
  const shapes = [
    rectShape(0, 0, room, boxHeight, size * 0.4, { fill: c.surface, stroke: isMarked ? c.ok : c.line, width: isMarked ? 3 : 1.5 }),
    isMarked
      ? pathShape(checkPath(size * 0.6, baseline - size * 0.72, size * 0.8), { stroke: c.ok, width: size * 0.16, round: true })
      : textShape(size, baseline, answerOptionLetter(i), size, revealed ? c.ink3 : c.ink2, { weight: 700, anchor: 'middle' }),
    ...lines.map((line, k) => textShape(size * 2, baseline + k * step, line, size, ink, { weight: isMarked ? 700 : 400 })),
  ];
  return { shapes, height: boxHeight };
}

/** A long question gets a panel beside the board. The layout always has room for the answer, so that revealing it moves nothing. */
function drawQuestionPanel(
  question: BookmarkQuestion,
  revealed: boolean,
  bodyHeight: number,
  c: ThemeColors,
): { readonly width: number; readonly shapes: GroupShape[] } {
  const draw = ([share, scale]: (typeof LAYOUTS)[number]) => drawQuestion(question, revealed, width * share, SMALL_TEXT * scale, c);
  const layout = LAYOUTS.find((candidate) => draw(candidate).height <= bodyHeight - SMALL_TEXT * 2) ?? LAYOUTS.at(-1)!;
  const panel = draw(layout);
  return { width: width * layout[0], shapes: [makeGroupShape(0, (bodyHeight - panel.height) / 2, panel.shapes)] };
}

function drawQuestion(question: BookmarkQuestion, revealed: boolean, panelWidth: number, size: number, c: ThemeColors): ShapesWithHeight {
  const { ask, answers, why } = question;
  const shapes: ImageShape[] = [];
  const pad = size * 0.9;
  const room = panelWidth - 2 * pad;
  const step = size * QUESTION_LINE_HEIGHT;
  let y = 0;
  for (const line of wrapToWidth(ask, size * 1.15 * BOLD_WIDTH_FACTOR, room, Infinity)) {
    y += step * 1.15;
    shapes.push(textShape(pad, y - size * 0.35, line, size * 1.15, c.ink, { weight: 700 }));
  }
  y += size * 0.7;
  for (const i of answers.keys()) {
    const option = drawOption(question, i, revealed, room, size, c);
    shapes.push(makeGroupShape(pad, y, option.shapes));
    y += option.height + size * 0.5;
  }
  for (const line of wrapToWidth(why, size * 0.95, room, Infinity)) {
    y += step * 0.95;
    if (revealed) shapes.push(textShape(pad, y, line, size * 0.95, c.ink));
  }
  return { shapes, height: y + size * 0.4 };
}

const checkPath = (x: number, y: number, w: number): string =>
  `M${x.toFixed(1)} ${(y + w * 0.5).toFixed(1)}L${(x + w * 0.36).toFixed(1)} ${(y + w * 0.86).toFixed(1)}L${(x + w).toFixed(1)} ${(y + w * 0.14).toFixed(1)}`;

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

export function drawPicture(frame: Frame, { title, theme, view }: PictureOptions): VectorImage {
  const { headline, reason } = explainMoment(frame);
  const slide = drawLectureSlide(frame, { sentence: headline, reason, question: null, revealed: false }, { theme, view });
  return { ...slide, title: `${title === '' ? 'Synod' : title}, ${formatTime(frame.at)} ms, ${pluralize(frame.event, 'event')}` };
}
