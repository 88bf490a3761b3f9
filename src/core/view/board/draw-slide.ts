// Draws a slide in large type: a headline with its reason, the board, a question and, once revealed, the answer. The page, the workers and
// the CLI produce the same image.
import { formatTime, notateProse, pluralize, type Micros } from '../../../base/index.ts';
import type { BoardView, Bookmark, BookmarkQuestion } from '../../history/run-annotations.ts';
import { describeLeadership } from '../describe-cluster.ts';
import { imageColorsOf, THEME_COLORS, type ImageTheme, type ThemeColors } from '../drawing/colors.ts';
import { lineShape, makeGroupShape, rectShape, type ImageShape, type RectShape, type VectorImage } from '../drawing/shapes.ts';
import type { Frame } from '../frame.ts';
import { answerOptionLetter } from '../labels.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { splitBoard, type BoardDrawing } from './draw-board.ts';
import { describeBoardView, drawBoardView } from './draw-view.ts';
import { findNameColors, type NameColors } from './caption-colors.ts';
import type { Step } from './step.ts';
import { withoutAnswers } from './without-answers.ts';
import { hiddenByQuestion } from './conclusions.ts';
import { captionOf, QUESTION_CAPTION } from './sequence.ts';
import { layOutQuestionHeader, layOutQuestionPanel } from './slide-question.ts';
import {
  CARD_SPACE,
  drawFooter,
  HEADER_HEIGHT,
  layOutCaption,
  MARGIN,
  SLIDE_SIZE,
  SMALL_TEXT,
  TEXT_WIDTH,
  type SlideFooter,
  type SlideText,
} from './slide-text.ts';

export { SLIDE_SIZE };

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
  readonly footer?: SlideFooter;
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

const { width, height } = SLIDE_SIZE;
const FOOTER_HEIGHT = SMALL_TEXT * 1.2;
const BAR_HEIGHT = SMALL_TEXT / 4;
/** The rest of a slide's height is for the title and footer of the deck. */
const BOARD_ONLY_HEIGHT = height * 0.8;

/** The contents of a slide. A presentation program gets the board as a picture, and the texts as text. */
export interface SlideLayout {
  readonly colors: ThemeColors;
  /** The first is the slide's title. */
  readonly texts: readonly SlideText[];
  /** The board on its cards, which starts at the left edge below the header. */
  readonly board: VectorImage;
  /** The card behind a question that is too long for the header. */
  readonly questionCard: RectShape | null;
}

interface SlideScene {
  readonly scene: BoardScene;
  readonly description: string;
  readonly textLimit: Pick<BoardArea, 'minFontSize'>;
}

function prepareScene(
  frame: Frame,
  shown: LectureSlideContent,
  { theme, view, timeMicros = frame.at, animate }: LectureSlideOptions,
): SlideScene {
  const still = { frame, step: frame.board?.step ?? null, timeMicros, colors: imageColorsOf(theme, frame.config) };
  const complete = animate?.(still) ?? still;
  const scene = isQuestionSlide(shown) ? withoutAnswers(complete, hiddenByQuestion(shown.question!)) : complete;
  return {
    scene,
    description: describeBoardView({ ...scene, frame: { ...scene.frame, at: timeMicros } }, view).join(' '),
    // The log shows fewer slots instead of tiny text, unless the teacher has chosen the slots.
    textLimit: frame.board?.columns?.fixed ? {} : { minFontSize: SMALL_TEXT },
  };
}

export function layOutLectureSlide(frame: Frame, shown: LectureSlideContent, options: LectureSlideOptions): SlideLayout {
  const { theme, view, captionFrame = frame, footer } = options;
  const c = imageColorsOf(theme, frame.config);
  const { question, revealed } = shown;
  const { headline, reason } = slideTexts(shown, frame);
  const { scene, description, textLimit } = prepareScene(frame, shown, options);
  const bodyHeight = height - HEADER_HEIGHT - (footer === undefined ? 0 : FOOTER_HEIGHT);
  const inHeader = question && layOutQuestionHeader(headline, { ...question, why: explainAnswer(shown) }, revealed, c);
  const panel = question === null || inHeader !== null ? null : layOutQuestionPanel(question, revealed, bodyHeight, c);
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
  const shapes = [makeGroupShape(MARGIN, 2 * CARD_SPACE, [...drawBoardCards(board, area, frame.nodes.length, c), ...board.shapes])];
  return {
    colors: c,
    texts: [...(inHeader ?? layOutCaption(headline, reason, nameColors, c)), ...(panel?.texts ?? [])],
    board: { width: width - side, height: bodyHeight, title: headline, description, shapes },
    questionCard: panel && drawCard(width - side, HEADER_HEIGHT + CARD_SPACE, side - CARD_SPACE / 2, cardHeight, c),
  };
}

function drawBoardOnly(frame: Frame, shown: LectureSlideContent, options: LectureSlideOptions): VectorImage {
  const { scene, description, textLimit } = prepareScene(frame, shown, options);
  const area = { width: width - 2 * SMALL_TEXT, height: BOARD_ONLY_HEIGHT - 2 * SMALL_TEXT, fontSize: SMALL_TEXT * 1.25, ...textLimit };
  const shapes = [
    rectShape(0, 0, width, BOARD_ONLY_HEIGHT, 0, { fill: THEME_COLORS[options.theme].surface }),
    makeGroupShape(SMALL_TEXT, SMALL_TEXT, drawBoardView(scene, options.view, area).shapes),
  ];
  return { width, height: BOARD_ONLY_HEIGHT, title: slideTexts(shown, frame).headline, description, shapes };
}

export function drawLectureSlide(frame: Frame, shown: LectureSlideContent, options: LectureSlideOptions): VectorImage {
  if (options.isBoardOnly === true) return drawBoardOnly(frame, shown, options);
  const { footer, progress } = options;
  const { question, revealed } = shown;
  const { colors: c, texts, board, questionCard } = layOutLectureSlide(frame, shown, options);
  const shapes: ImageShape[] = [
    rectShape(0, 0, width, height, 0, { fill: c.bg }),
    rectShape(0, 0, width, HEADER_HEIGHT, 0, { fill: c.surface }),
    ...(questionCard === null ? [] : [questionCard]),
    ...texts.flatMap((text) => text.shapes),
    lineShape(0, HEADER_HEIGHT, width, HEADER_HEIGHT, { stroke: c.line }),
    ...(progress === undefined ? [] : [rectShape(0, HEADER_HEIGHT - BAR_HEIGHT / 2, width * progress, BAR_HEIGHT, 0, { fill: c.ink3 })]),
    makeGroupShape(0, HEADER_HEIGHT, board.shapes),
    ...(footer === undefined ? [] : drawFooter(footer, c)),
  ];
  const { headline, reason } = slideTexts(shown, frame);
  const questionTexts = question === null ? [] : [question.ask, ...question.answers.map((a, i) => `${answerOptionLetter(i)}: ${a.text}`)];
  const answer = question === null || !revealed ? [] : [...question.answers.filter((a) => a.right).map((a) => a.text), question.why];
  const altText = [headline, reason, ...questionTexts, ...answer, board.description].filter(Boolean).join(' ');
  return { width, height, title: headline, description: altText, shapes };
}

const drawCard = (x: number, y: number, w: number, h: number, c: ThemeColors): RectShape =>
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
