// The content of a lesson's worksheet: its questions, and their figures from a simulation of the lesson.
//
// A step's title and text usually state the answer to the previous question, and the introduction summarizes the answers. A worksheet
// therefore prints none of them, except for the text that the lesson player shows before the first question. A lecture step,
// which has a `Board` field, is printed as the projector shows it: its title is its caption.
import { endSentence, withNotation, currentNotation, type Notation } from '../../../../base/index.ts';
import type { BoardView } from '../../../../core/history/run-annotations.ts';
import { defaultFigureSlots, drawRunFigure, hasFigureData } from '../../../../core/print/run-figure.ts';
import { escapeParagraph } from '../../../../core/markdown/escape-markdown.ts';
import { QUESTION_CAPTION } from '../../../../core/view/board/sequence.ts';
import { hiddenAtLessonStop } from '../../lessons/model/stop-question.ts';
import { boardLogOf } from '../../../../core/view/board/log-content.ts';
import type { VectorImage } from '../../../../core/view/drawing/shapes.ts';
import type { Frame } from '../../../../core/view/frame.ts';
import { declaredNotation } from '../../lessons/model/lesson-scenarios.ts';
import type { Lesson, LessonQuestion, LessonStop } from '../../lessons/model/lesson.ts';
import { listDisplayedOptions } from '../../lessons/model/option-order.ts';
import { lastLessonStopPerRun, visitLessonStops } from '../../lessons/model/stop-scenario.ts';
import { refersToGlobalView } from '../../../../core/view/board/conclusions.ts';
import { FIGURE_SLOTS, highlightedSlots, highlightedView, isLectureStep, StopFrameBuilder } from './stop-frames.ts';

export interface WorksheetOptions {
  readonly onePerPage: boolean;
}

export interface WorksheetQuestion {
  /** Counts the printed questions from 1. */
  readonly number: number;
  readonly step: LessonStop;
  /** Markdown blocks that describe the situation. */
  readonly text: readonly string[];
  /** Inline Markdown. */
  readonly ask: string;
  /** The answer options in the printed order. */
  readonly options: LessonQuestion['options'];
  /** False if the step's text is left out and the step has no worksheet field. The figure may then show an earlier answer. */
  readonly isPrepared: boolean;
}

export interface IllustratedQuestion extends WorksheetQuestion {
  readonly figure: VectorImage | null;
}

const MAX_LISTED_STEPS = 5;
const NO_QUESTIONS = 'This lesson has no questions for a handout.';

export const worksheetTitle = (lessons: readonly Lesson[]): string =>
  lessons.length === 1 ? `${lessons[0]!.title}: handout` : 'Synod: handouts';

/** Returns a lecture step's caption as Markdown blocks. */
export const captionBlocksOf = (step: LessonStop): string[] =>
  isLectureStep(step) && step.title !== QUESTION_CAPTION ? [escapeParagraph(step.title)] : [];

/** `steps` end at the first question. A lecture can have dozens of steps before it, so their captions form one paragraph. */
function listOpeningText(steps: readonly LessonStop[]): string[] {
  const blocks: string[] = [];
  let captions: string[] = [];
  for (const step of steps) {
    if (isLectureStep(step) && step !== steps.at(-1)) captions.push(...captionBlocksOf(step).map(endSentence));
    else {
      blocks.push(captions.join(' '), ...captionBlocksOf(step), ...step.prose);
      captions = [];
    }
  }
  return blocks.filter((block) => block !== '');
}

export function listWorksheetQuestions(lesson: Lesson): WorksheetQuestion[] {
  const firstIndex = lesson.stops.findIndex((step) => step.question !== null);
  const openingText = listOpeningText(lesson.stops.slice(0, firstIndex + 1));
  const questions = lesson.stops.flatMap((step, index) => {
    const { question, worksheet } = step;
    if (question === null || worksheet?.mode === 'omit') return [];
    const details = worksheet?.details ?? [];
    const defaultText = index === firstIndex ? openingText : [...captionBlocksOf(step), ...details];
    const text = worksheet?.text === undefined ? defaultText : [worksheet.text, ...details];
    const options = listDisplayedOptions(question);
    const isPrepared = index === firstIndex || worksheet?.text !== undefined || worksheet?.mode !== undefined;
    return [{ step, text, ask: question.ask, options, isPrepared }];
  });
  return questions.map((question, i) => ({ ...question, number: i + 1 }));
}

/** Returns the questions with their figures. Yields after each lesson step, because simulation can be slow. */
export function* illustrateQuestions(lesson: Lesson): Generator<string, IllustratedQuestion[]> {
  const questions = listWorksheetQuestions(lesson);
  const illustrated: IllustratedQuestion[] = [];
  let index = 0;
  for (const frame of generateLessonFrames(lesson)) {
    const step = lesson.stops[index++]!;
    const question = questions.find((each) => each.step === step);
    if (question !== undefined) illustrated.push({ ...question, figure: drawQuestionFigure(lesson, question, frame, 'log') });
    yield '';
  }
  return illustrated;
}

export function worksheetInstructions(lesson: Lesson): string {
  const questions = listWorksheetQuestions(lesson);
  if (questions.length === 0) return NO_QUESTIONS;
  const instructions = 'Mark one answer for each question, and give your reason.';
  if (questions.every((question) => question.isPrepared)) return instructions;
  return `${instructions} The figures follow the run, so cover the later questions until you reach them.`;
}

/** Returns a message for the teacher if the lesson's worksheet needs attention, and otherwise null. */
export function findWorksheetWarning(lesson: Lesson): string | null {
  const questions = listWorksheetQuestions(lesson);
  if (questions.length === 0) return NO_QUESTIONS;
  const titles = questions.filter((question) => !question.isPrepared).map(({ step }) => `“${step.title}”`);
  if (titles.length === 0) return null;
  const more = titles.length > MAX_LISTED_STEPS ? ` and ${titles.length - MAX_LISTED_STEPS} more` : '';
  return [
    'The handout leaves out the text of these steps, because it may answer an earlier question:',
    `${titles.slice(0, MAX_LISTED_STEPS).join(', ')}${more}.`,
    'If a question needs more than its figure, add “- Worksheet text: …” to its step.',
    'If a figure shows an earlier answer, add “- Worksheet: no figure”.',
  ].join(' ');
}

interface PrintedQuestion {
  readonly step: LessonStop;
  /** The Markdown blocks that are printed with the question. */
  readonly text: readonly string[];
  readonly ask: string;
}

/**
 * Returns null if the step asks for no figure. A lecture step has the projector's board. Any other step has `defaultView` unless it names a
 * view, and has the global view only if the printed text refers to it, because that row may answer another question on the sheet.
 */
export function drawQuestionFigure(
  lesson: Lesson,
  { step, text, ask }: PrintedQuestion,
  frame: Frame,
  defaultView: BoardView,
): VectorImage | null {
  if (step.worksheet?.mode === 'no figure') return null;
  const namedView = highlightedView(step);
  const log = boardLogOf({ frame });
  const worksheetView = log.last === 0 ? 'cluster' : defaultView;
  const fallbackView = isLectureStep(step) ? 'both' : worksheetView;
  const focus = highlightedSlots(step);
  const count = focus.length === 0 ? FIGURE_SLOTS : Math.max(FIGURE_SLOTS, Math.max(...focus) - Math.min(...focus) + 1);
  const options = {
    view: namedView !== undefined && hasFigureData(frame, namedView) ? namedView : fallbackView,
    answers: isLectureStep(step) || refersToGlobalView([...text, ask].join('\n')) ? 'all' : 'known',
    hidden: hiddenAtLessonStop(isLectureStep(step) ? step : { ...step, prose: [...step.prose, ...text] }),
    ...(!isLectureStep(step) && { slots: defaultFigureSlots(log, focus, count) }),
    hidesBallots: lesson.hidesBallots === true,
  } as const;
  return withNotation(figureNotationOf(lesson), () => drawRunFigure(frame, options));
}

/** A lesson's text is printed as it was written, so a text with default node names needs figures in the default notation. */
function figureNotationOf(lesson: Lesson): Notation {
  const hasDefaultNames = lesson.stops.some((step) =>
    /\bn[1-9]\b/.test([...captionBlocksOf(step), ...step.prose, step.question?.ask].join(' ')),
  );
  return { ...(hasDefaultNames ? {} : currentNotation()), ...declaredNotation(lesson.scenario.split('\n')) };
}

/** Yields a frame for each step of a lesson, in order. */
export function* generateLessonFrames(lesson: Lesson): Generator<Frame> {
  const notation = figureNotationOf(lesson);
  let index = 0;
  for (const last of lastLessonStopPerRun(lesson)) {
    let builder: StopFrameBuilder | undefined;
    for (const { runner } of visitLessonStops(lesson, index, last))
      yield withNotation(notation, () => (builder ??= new StopFrameBuilder(runner)).build(lesson.stops[index++]!));
  }
}
