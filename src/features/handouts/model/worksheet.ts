// Printable worksheet. Each question gets its own page, because later text reveals the answers to earlier questions.
import { optionDisplayOrder } from '../../lessons/model/option-order.ts';
import type { Lesson, LessonStop, LessonQuestion } from '../../lessons/model/lesson.ts';
import { escapeXml } from '../../../core/view/drawing/to-svg.ts';
import { generateLessonSnapshots } from './stop-frames.ts';
import { renderInlineHtml, renderBlocksHtml, renderHandoutImage } from './markup.ts';
import { generateHandoutPage } from './handout-page.ts';

export const generateWorksheet = (lessons: readonly Lesson[], frames = generateLessonSnapshots): Generator<string> =>
  generateHandoutPage(lessons.length === 1 ? `${lessons[0]!.title}: worksheet` : 'Synod: worksheets', sheets(lessons, frames));

function* sheets(lessons: readonly Lesson[], frames: typeof generateLessonSnapshots): Generator<string> {
  for (const lesson of lessons) {
    yield `<section class="lesson">
<h1>${escapeXml(lesson.title)}</h1>
<p class="who">Name <span></span> Date <span></span></p>
${renderBlocksHtml(lesson.intro)}
<p class="note">Each question has a page of its own. Answer it, and say why, before you turn the page: the next one tells what happened.</p>
`;
    yield* questions(lesson, frames);
    yield '</section>\n';
  }
}

function* questions(lesson: Lesson, frames: typeof generateLessonSnapshots): Generator<string> {
  let stop = 0;
  let number = 0;
  const before: string[] = [];
  for (const frame of frames(lesson)) {
    const at = lesson.stops[stop]!;
    before.push(`<h2>${escapeXml(at.title)}</h2>`, renderBlocksHtml(at.prose));
    if (at.question !== null || at.task !== null) {
      const { data, says } = renderHandoutImage(frame, lesson.title);
      const picture = `<img src="data:image/svg+xml;base64,${data}" alt="${escapeXml(says)}">`;
      yield `<div${number === 0 ? '' : ' class="page"'}>\n${before.splice(0).join('\n')}\n${picture}\n`;
      if (at.question !== null) yield renderQuestion(at.question, optionDisplayOrder(lesson, stop), ++number);
      yield `${renderTask(at)}</div>\n`;
    } else yield '';
    stop++;
  }
  if (before.length > 0) yield `<div class="page">\n${before.join('\n')}\n</div>\n`;
}

const renderQuestion = ({ ask: questionText, options }: LessonQuestion, order: readonly number[], number: number): string =>
  `<p class="ask">${number}. ${renderInlineHtml(questionText)}</p>
<ul class="options">
${order.map((i) => `<li><span>${renderInlineHtml(options[i]!.text)}</span></li>`).join('\n')}
</ul>
<p class="why">Why?</p>
`;

const renderTask = ({ task }: LessonStop): string =>
  task === null ? '' : `<p class="ask">At the computer: ${renderInlineHtml(task.ask)}</p>\n<p class="why">What did you see?</p>\n`;
