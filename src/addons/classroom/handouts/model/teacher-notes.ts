// Teacher notes for a lesson: the learning goal, the duration, the worksheet's answer key, and each step's answer and common mistakes.
import { pluralize } from '../../../../base/index.ts';
import { optionLabel } from '../../../../core/print/document.ts';
import { escapeXml } from '../../../../core/view/drawing/to-svg.ts';
import { estimateLessonMinutes } from '../../lessons/model/duration.ts';
import { rightAnswerOf, type Lesson, type LessonQuestion, type LessonStop } from '../../lessons/model/lesson.ts';
import { listDisplayedOptions } from '../../lessons/model/option-order.ts';
import { COURSE_QUESTIONS } from '../../lessons/model/questions.ts';
import { generateHandoutPage } from './handout-page.ts';
import { renderHtmlWithInlineStart, renderInlineHtml } from './markup.ts';
import { listWorksheetQuestions, type WorksheetQuestion } from './worksheet.ts';

/** The notes have the learning goal, the duration, the worksheet's answer key, and each step's answer and common mistakes. */
export const generateTeacherNotes = (lessons: readonly Lesson[]): Generator<string> =>
  generateHandoutPage(`${lessons.length === 1 ? lessons[0]!.title : 'Synod'}: notes for the teacher`, lessons.map(renderLesson));

function renderLesson(lesson: Lesson): string {
  const worksheet = listWorksheetQuestions(lesson);
  const topics = COURSE_QUESTIONS.filter(({ id }) => lesson.teaches.includes(id));
  const facts = [
    ['Learning goal', renderHtmlWithInlineStart(lesson.intro)],
    ['Duration', `About ${pluralize(estimateLessonMinutes(lesson), 'minute')} of self-study`],
    ['Questions covered', topics.map(({ ask }) => escapeXml(ask)).join('<br>')],
    ['Handout key', worksheet.map(formatKeyEntry).join('<br>')],
  ] as const;
  const steps = lesson.stops.map((step, i) => renderStep(step, i + 1, worksheet.find((question) => question.step === step)?.number));
  return `<section class="lesson">
<h1>${escapeXml(lesson.title)}</h1>
<dl class="facts">
${facts.flatMap(([name, html]) => (html === '' ? [] : [`<dt>${name}</dt><dd>${html}</dd>`])).join('\n')}
</dl>
${steps.join('')}</section>
`;
}

function formatKeyEntry({ number, options }: WorksheetQuestion): string {
  const index = options.findIndex((option) => option.right);
  return `${number}&nbsp;${optionLabel(index)} ${renderInlineHtml(options[index]!.text)}`;
}

function renderStep({ title, highlights, question, task }: LessonStop, number: number, worksheetNumber: number | undefined): string {
  const labels = highlights.map(({ label }) => label).filter((label) => label !== '');
  const lines = [
    `<h2>Step ${number}: ${escapeXml(title)}</h2>`,
    labels.length === 0 ? '' : `<p><strong>Show:</strong> ${labels.map(renderInlineHtml).join('; ')}.</p>`,
    task === null ? '' : `<p><strong>Task:</strong> ${renderInlineHtml(task.ask)}</p>`,
    question === null ? '' : renderAnswer(question, worksheetNumber),
  ];
  return `${lines.filter((line) => line !== '').join('\n')}\n`;
}

function renderAnswer(question: LessonQuestion, worksheetNumber: number | undefined): string {
  const { text, reason } = rightAnswerOf(question);
  const place = worksheetNumber === undefined ? 'not on the handout' : `handout question ${worksheetNumber}`;
  const options = listDisplayedOptions(question).map((option, i) => ({ ...option, label: optionLabel(i) }));
  const mistakes = options.filter(({ right }) => !right);
  return `<p><strong>Ask</strong> (${place}): ${renderInlineHtml(question.ask)}</p>
<div><strong>Correct answer:</strong> ${options.find(({ right }) => right)!.label} ${renderOption(text, reason)}</div>
<h3>Common mistakes</h3>
<ul>
${mistakes.map((option) => `<li>${option.label} ${renderOption(option.text, option.feedback)}</li>`).join('\n')}
</ul>`;
}

const renderOption = (text: string, explanation: string): string =>
  `“${renderInlineHtml(text)}”${explanation === '' ? '' : ` – ${renderHtmlWithInlineStart([explanation])}`}`;
