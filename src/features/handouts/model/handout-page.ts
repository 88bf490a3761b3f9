// Renders worksheets and notes for the teacher, each as a self-contained HTML file that is laid out for A4 and Letter.
import { pluralize } from '../../../base/index.ts';
import { optionLabel } from '../../../core/print/document.ts';
import { escapeXml, toSvg } from '../../../core/view/drawing/to-svg.ts';
import { estimateLessonMinutes } from '../../lessons/model/duration.ts';
import { rightAnswerOf, type Lesson, type LessonQuestion, type LessonStop } from '../../lessons/model/lesson.ts';
import { COURSE_QUESTIONS } from '../../lessons/model/questions.ts';
import { renderBlocksHtml, renderFigureHtml, renderHtmlWithInlineStart, renderInlineHtml, toBase64 } from './markup.ts';
import {
  illustrateQuestions,
  listWorksheetQuestions,
  worksheetInstructions,
  worksheetTitle,
  type IllustratedQuestion,
  type WorksheetOptions,
  type WorksheetQuestion,
} from './worksheet.ts';

const STYLE = `
@page { margin: 16mm; }
* { box-sizing: border-box; }
body { max-width: 180mm; margin: 0 auto; padding: 8mm; overflow-wrap: break-word; color: #141922; background: #fff; font: 11pt/1.45 Inter, system-ui, 'Segoe UI', Roboto, 'DejaVu Sans', sans-serif; }
h1 { margin: 0 0 2mm; font-size: 18pt; line-height: 1.2; }
h2 { margin: 7mm 0 2mm; font-size: 13pt; break-after: avoid; }
h3, h4 { margin: 4mm 0 1mm; font-size: 11pt; break-after: avoid; }
p { margin: 0 0 2mm; }
ul, ol { margin: 0 0 3mm; padding-left: 6mm; }
li { margin-bottom: 1mm; break-inside: avoid; }
code { font: 0.95em 'JetBrains Mono', Consolas, Menlo, 'DejaVu Sans Mono', monospace; }
img { display: block; }
.worksheet { font-size: 9.5pt; line-height: 1.3; }
.worksheet h2 { margin: 5mm 0 1mm; font-size: 10pt; }
.question { break-inside: avoid; }
.prompt { display: flex; flex-flow: row-reverse wrap; gap: 2mm 5mm; align-items: flex-start; justify-content: center; }
.prompt > div { flex: 1 1 60mm; min-width: 0; }
.lesson + .lesson, .one-per-page .question + .question { break-before: page; }
.blanks { display: flex; align-items: flex-end; gap: 2mm; height: 7mm; margin: 0; }
.blanks span { flex: 1; border-bottom: 0.2mm solid #5a6473; }
.blanks + .note { margin-top: 3mm; }
.ask { font-weight: 600; }
.options { margin: 0; padding: 0; list-style: none; }
.options li { display: flex; gap: 2mm; }
.options span { min-width: 0; }
.options li::before { content: ''; flex: none; width: 3mm; height: 3mm; margin-top: 0.6mm; border: 0.25mm solid #141922; }
.facts { display: grid; grid-template-columns: 32mm 1fr; gap: 1mm 4mm; margin: 3mm 0; }
.facts dt { color: #5a6473; }
.facts dd { margin: 0; }
.note { color: #5a6473; }
@media print { body { padding: 0; } a::after { content: ' (' attr(href) ')'; overflow-wrap: anywhere; } }
@media screen { .lesson + .lesson { margin-top: 12mm; padding-top: 8mm; border-top: 0.3mm solid #d8dde4; } }
`;

function* generateHandoutPage(title: string, body: Iterable<string>): Generator<string> {
  yield `<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<meta name="viewport" content="width=device-width, initial-scale=1">\n<title>${escapeXml(title)}</title>\n<style>${STYLE}</style>\n</head>\n<body>\n`;
  yield* body;
  yield '</body>\n</html>\n';
}

export const generateWorksheetHtml = (lessons: readonly Lesson[], options: WorksheetOptions): Generator<string> =>
  generateHandoutPage(worksheetTitle(lessons), generateSheets(lessons, options));

function* generateSheets(lessons: readonly Lesson[], { frames, onePerPage }: WorksheetOptions): Generator<string> {
  for (const lesson of lessons) {
    const questions = yield* illustrateQuestions(lesson, frames);
    yield `<section class="lesson worksheet${onePerPage ? ' one-per-page' : ''}">
<h1>${escapeXml(lesson.title)}</h1>
<p class="blanks">Name <span></span> Date <span></span></p>
<p class="note">${worksheetInstructions(lesson)}</p>
${questions.map(renderQuestion).join('')}</section>
`;
  }
}

function renderQuestion({ number, text, ask, options, figure }: IllustratedQuestion): string {
  return `<div class="question">
<h2>Question ${number}</h2>
${renderBlocksHtml(text)}
<div class="prompt">
${figure === null ? '' : renderFigureHtml(figure, `data:image/svg+xml;base64,${toBase64(toSvg(figure))}`)}
<div>
<p class="ask">${renderInlineHtml(ask)}</p>
<ul class="options">
${options.map((option, i) => `<li>${optionLabel(i)} <span>${renderInlineHtml(option.text)}</span></li>`).join('\n')}
</ul>
<p class="blanks">Reason: <span></span></p>
<p class="blanks"><span></span></p>
</div>
</div>
</div>
`;
}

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
    ['Worksheet key', worksheet.map(formatKeyEntry).join(', ')],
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

const formatKeyEntry = ({ number, options }: WorksheetQuestion): string =>
  `${number}&nbsp;${optionLabel(options.findIndex((option) => option.right))}`;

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
  const place = worksheetNumber === undefined ? 'not on the worksheet' : `worksheet question ${worksheetNumber}`;
  const mistakes = question.options.filter(({ right }) => !right);
  return `<p><strong>Ask</strong> (${place}): ${renderInlineHtml(question.ask)}</p>
<div><strong>Correct answer:</strong> ${renderOption(text, reason)}</div>
<h3>Common mistakes</h3>
<ul>
${mistakes.map((option) => `<li>${renderOption(option.text, option.feedback)}</li>`).join('\n')}
</ul>`;
}

const renderOption = (text: string, explanation: string): string =>
  `“${renderInlineHtml(text)}”${explanation === '' ? '' : ` – ${renderHtmlWithInlineStart([explanation])}`}`;
