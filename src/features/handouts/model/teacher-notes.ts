// Teacher notes for a lesson: aim, duration, things to show at each lesson step, and common student mistakes.
import { pluralize } from '../../../base/format.ts';
import { rightAnswerOf, type Lesson, type LessonStop, type LessonQuestion } from '../../lessons/model/lesson.ts';
import { estimateLessonMinutes } from '../../lessons/model/duration.ts';
import { COURSE_QUESTIONS } from '../../lessons/model/questions.ts';
import { escapeXml } from '../../../core/view/drawing/to-svg.ts';
import { renderInlineHtml, renderHtmlWithInlineStart } from './markup.ts';
import { generateHandoutPage } from './handout-page.ts';

export const generateTeacherNotes = (lessons: readonly Lesson[]): Generator<string> =>
  generateHandoutPage(
    lessons.length === 1 ? `${lessons[0]!.title}: notes for the teacher` : 'Synod: notes for the teacher',
    notes(lessons),
  );

function* notes(lessons: readonly Lesson[]): Generator<string> {
  for (const lesson of lessons)
    yield `<section class="lesson">
<h1>${escapeXml(lesson.title)}</h1>
<dl class="facts">
<dt>Learning goal</dt><dd>${renderHtmlWithInlineStart(lesson.intro)}</dd>
<dt>Duration</dt><dd>about ${pluralize(estimateLessonMinutes(lesson), 'minute')} of self-study</dd>
${renderTopics(lesson)}</dl>
${lesson.stops.map(renderStop).join('')}</section>
`;
}

function renderTopics({ teaches }: Lesson): string {
  const topics = COURSE_QUESTIONS.filter((q) => teaches.includes(q.id));
  return topics.length === 0 ? '' : `<dt>Questions covered</dt><dd>${topics.map((q) => escapeXml(q.ask)).join('<br>')}</dd>\n`;
}

function renderStop({ title, look, question, task }: LessonStop, i: number): string {
  const highlights = look.map((l) => l.label).filter((label) => label !== '');
  const lines = [
    `<h2>${i + 1}. ${escapeXml(title)}</h2>`,
    highlights.length === 0 ? '' : `<p><strong>Show:</strong> ${highlights.map(renderInlineHtml).join('; ')}.</p>`,
    question === null ? '' : renderQuestion(question),
    task === null ? '' : `<p><strong>Task:</strong> ${renderInlineHtml(task.ask)}</p>`,
  ];
  return `${lines.filter((line) => line !== '').join('\n')}\n`;
}

function renderQuestion(question: LessonQuestion): string {
  const { text, reason } = rightAnswerOf(question);
  const wrong = question.options.filter((o) => !o.right);
  return `<p><strong>Ask:</strong> ${renderInlineHtml(question.ask)}</p>
<div><strong>Correct answer:</strong> ${renderInlineHtml(text)} – ${renderHtmlWithInlineStart([reason])}</div>
<h3>Common mistakes</h3>
<ul>
${wrong.map((o) => `<li>“${renderInlineHtml(o.text)}”${o.reply === '' ? '' : ` – ${renderHtmlWithInlineStart([o.reply])}`}</li>`).join('\n')}
</ul>`;
}
