// Exports lesson questions as a question bank in Moodle XML format.
import { rightAnswerOf, type Lesson, type LessonStop, type LessonQuestion } from '../../lessons/model/lesson.ts';
import { listDisplayedOptions } from '../../lessons/model/option-order.ts';
import {
  makeMoodleIdAllocator,
  MOODLE_XML_END,
  MOODLE_XML_START,
  renderMoodleCategory,
  renderMoodleQuestion,
  type MoodleIdAllocator,
  type MoodleQuestion,
} from '../../../../core/print/moodle-xml.ts';
import { toSvg } from '../../../../core/view/drawing/to-svg.ts';
import type { Frame } from '../../../../core/view/frame.ts';
import { renderInlineHtml, renderBlocksHtml, renderFigureHtml, renderHtmlWithInlineStart, toBase64 } from './markup.ts';
import { captionBlocksOf, drawQuestionFigure, generateLessonFrames, listWorksheetQuestions } from './worksheet.ts';

export function* generateMoodleXml(lessons: readonly Lesson[]): Generator<string> {
  yield MOODLE_XML_START;
  const allocateId = makeMoodleIdAllocator();
  for (const lesson of lessons) {
    yield renderMoodleCategory([lesson.title], renderHtmlWithInlineStart(lesson.intro));
    const preparedTexts = new Map(
      listWorksheetQuestions(lesson).flatMap(({ step, text, isPrepared }) => (isPrepared ? [[step, text]] : [])),
    );
    let index = 0;
    for (const frame of generateLessonFrames(lesson)) {
      const step = lesson.stops[index++]!;
      yield renderStepQuestion(lesson, step, frame, preparedTexts.get(step), allocateId);
    }
    yield (lesson.reviewQuestions ?? []).map((question, i) => renderRecallQuestion(lesson, question, i + 1, allocateId)).join('');
  }
  yield MOODLE_XML_END;
}

/**
 * A question that is prepared for the worksheet has the same text here. Any other question has its step's text, because a quiz may ask it
 * alone. That text may answer another question, so the name, which only teachers see, has a warning.
 */
function renderStepQuestion(
  lesson: Lesson,
  step: LessonStop,
  frame: Frame,
  preparedText: readonly string[] | undefined,
  allocateId: MoodleIdAllocator,
): string {
  const { question } = step;
  if (question === null) return '';
  const text = preparedText ?? [...captionBlocksOf(step), ...step.prose];
  const figure = drawQuestionFigure(lesson, { step, text, ask: question.ask }, frame, 'both');
  const fileName = `${lesson.id}-${step.id}.svg`;
  const parts = [
    renderBlocksHtml(text),
    figure === null ? '' : `<p>${renderFigureHtml(figure, `@@PLUGINFILE@@/${fileName}`)}</p>`,
    `<p><strong>${renderInlineHtml(question.ask)}</strong></p>`,
  ];
  return renderMoodleQuestion({
    id: allocateId(`${lesson.id}-${step.id}`),
    name: `${lesson.title}: ${step.title}${preparedText === undefined ? ' (ask separately)' : ''}`,
    html: parts.filter((part) => part !== '').join('\n'),
    ...(figure !== null && { file: { name: fileName, base64: toBase64(toSvg(figure)) } }),
    ...renderAnswers(question),
  });
}

/** Renders a review question, which has no figure. */
const renderRecallQuestion = (lesson: Lesson, question: LessonQuestion, number: number, allocateId: MoodleIdAllocator): string =>
  renderMoodleQuestion({
    id: allocateId(`${lesson.id}-recall-${number}`),
    name: `${lesson.title}: recall ${number}`,
    html: `<p>${renderInlineHtml(question.ask)}</p>`,
    ...renderAnswers(question),
  });

const renderAnswers = (question: LessonQuestion): Pick<MoodleQuestion, 'feedbackHtml' | 'options'> => ({
  feedbackHtml: renderBlocksHtml([rightAnswerOf(question).reason]),
  options: listDisplayedOptions(question).map(({ text, feedback, right }) => ({
    html: `<p>${renderInlineHtml(text)}</p>`,
    feedbackHtml: renderBlocksHtml([feedback]),
    right,
  })),
});
