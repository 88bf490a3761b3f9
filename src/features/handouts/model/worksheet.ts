// The content of a lesson's worksheet, which worksheet-html.ts and worksheet-document.ts render.
//
// A step's title and text usually state the answer to the previous question, and the introduction summarizes the answers. A worksheet
// therefore prints none of them, except for the text that the lesson player shows before the first question.
import { optionDisplayOrder, type Lesson, type LessonQuestion, type LessonStop } from '../../lessons/model/lesson.ts';
import { drawQuestionFigure } from './question-figure.ts';
import type { LessonFrameSource } from './step-frames.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';

export interface WorksheetOptions {
  readonly onePerPage: boolean;
  readonly frames: LessonFrameSource;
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
const NO_QUESTIONS = 'This lesson has no questions for a worksheet.';

export const worksheetTitle = (lessons: readonly Lesson[]): string =>
  lessons.length === 1 ? `${lessons[0]!.title}: worksheet` : 'Synod: worksheets';

export function listWorksheetQuestions(lesson: Lesson): WorksheetQuestion[] {
  const firstIndex = lesson.stops.findIndex((step) => step.question !== null);
  const openingText = lesson.stops.slice(0, firstIndex + 1).flatMap((step) => step.prose);
  const questions = lesson.stops.flatMap((step, index) => {
    const { question, worksheet } = step;
    if (question === null || worksheet?.mode === 'omit') return [];
    const details = worksheet?.details ?? [];
    const defaultText = index === firstIndex ? openingText : details;
    const text = worksheet?.text === undefined ? defaultText : [worksheet.text, ...details];
    const options = optionDisplayOrder(lesson, index).map((i) => question.options[i]!);
    const isPrepared = index === firstIndex || worksheet?.text !== undefined || worksheet?.mode !== undefined;
    return [{ step, text, ask: question.ask, options, isPrepared }];
  });
  return questions.map((question, i) => ({ ...question, number: i + 1 }));
}

/** Returns the questions with their figures. Yields after each lesson step, because simulation can be slow. */
export function* illustrateQuestions(lesson: Lesson, frames: LessonFrameSource): Generator<string, IllustratedQuestion[]> {
  const questions = listWorksheetQuestions(lesson);
  const illustrated: IllustratedQuestion[] = [];
  let index = 0;
  for (const frame of frames(lesson)) {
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
    'The worksheet leaves out the text of these steps, because it may answer an earlier question:',
    `${titles.slice(0, MAX_LISTED_STEPS).join(', ')}${more}.`,
    'If a question needs more than its figure, add “- Worksheet text: …” to its step.',
    'If a figure shows an earlier answer, add “- Worksheet: no figure”.',
  ].join(' ');
}
