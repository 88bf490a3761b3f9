// Teacher notes for a lesson: aim, duration, things to show at each stop, and common student mistakes.
import type { Lesson, LessonStop, Question } from '../../lessons/model/lesson.ts';
import { minutesOf } from '../../lessons/model/minutes.ts';
import { QUESTIONS } from '../../lessons/model/questions.ts';
import { rightOf } from '../../lessons/model/right-answer.ts';
import { escape } from '../../../core/view/picture/to-svg.ts';
import { htmlOf, runInParagraphs } from './markup.ts';
import { pageOf } from './page.ts';

export const teacherNotesOf = (lessons: readonly Lesson[]): Generator<string> =>
  pageOf(lessons.length === 1 ? `${lessons[0]!.title}: notes for the teacher` : 'Synod: notes for the teacher', notes(lessons));

function* notes(lessons: readonly Lesson[]): Generator<string> {
  for (const lesson of lessons)
    yield `<section class="lesson">
<h1>${escape(lesson.title)}</h1>
<dl class="facts">
<dt>Aim</dt><dd>${runInParagraphs(lesson.intro)}</dd>
<dt>Time</dt><dd>about ${minutesOf(lesson)} minutes for one who reads alone</dd>
${answers(lesson)}</dl>
${lesson.stops.map(stopOf).join('')}</section>
`;
}

function answers({ teaches }: Lesson): string {
  const asked = QUESTIONS.filter((q) => teaches.includes(q.id));
  return asked.length === 0 ? '' : `<dt>It answers</dt><dd>${asked.map((q) => escape(q.ask)).join('<br>')}</dd>\n`;
}

function stopOf({ title, look, question, task }: LessonStop, i: number): string {
  const shows = look.map((l) => l.label).filter((label) => label !== '');
  return [
    `<h2>${i + 1}. ${escape(title)}</h2>`,
    shows.length === 0 ? '' : `<p><strong>Show:</strong> ${shows.map(htmlOf).join('; ')}.</p>`,
    question === null ? '' : questionOf(question),
    task === null ? '' : `<p><strong>To do:</strong> ${htmlOf(task.ask)}</p>`,
    '',
  ]
    .filter((line, at, all) => line !== '' || at === all.length - 1)
    .join('\n');
}

function questionOf(question: Question): string {
  const { text, reason } = rightOf(question);
  const wrong = question.options.filter((o) => !o.right);
  return `<p><strong>Ask:</strong> ${htmlOf(question.ask)}</p>
<div><strong>Right:</strong> ${htmlOf(text)} – ${runInParagraphs([reason])}</div>
<h3>What students get wrong</h3>
<ul>
${wrong.map((o) => `<li>“${htmlOf(o.text)}”${o.reply === '' ? '' : ` – ${runInParagraphs([o.reply])}`}</li>`).join('\n')}
</ul>`;
}
