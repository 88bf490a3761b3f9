// Lesson export formats for printing and for other tools.
import type { Lesson, LessonStop, LessonQuestion } from '../../lessons/model/lesson.ts';
import { generateLessonSnapshots } from './stop-frames.ts';
import { generateMoodleXml } from './moodle.ts';
import { generateTeacherNotes } from './teacher-notes.ts';
import { optionDisplayOrder } from '../../lessons/model/option-order.ts';
import { escapeXml } from '../../../core/view/drawing/to-svg.ts';
import { renderInlineHtml, renderBlocksHtml, renderHandoutImage } from './markup.ts';
import { generateHandoutPage } from './handout-page.ts';

/** Printable worksheet. Each question gets its own page, because later text reveals the answers to earlier questions. */
const generateWorksheet = (lessons: readonly Lesson[], frames = generateLessonSnapshots): Generator<string> =>
  generateHandoutPage(lessons.length === 1 ? `${lessons[0]!.title}: worksheet` : 'Synod: worksheets', sheets(lessons, frames));

function* sheets(lessons: readonly Lesson[], frames: typeof generateLessonSnapshots): Generator<string> {
  for (const lesson of lessons) {
    yield `<section class="lesson">
<h1>${escapeXml(lesson.title)}</h1>
<p class="who">Name <span></span> Date <span></span></p>
${renderBlocksHtml(lesson.intro)}
<p class="note">Each question is on its own page. Answer it and give your reason before you turn the page, because the next page shows what happens.</p>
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

export interface HandoutFormat {
  readonly id: 'moodle' | 'worksheet' | 'notes';
  readonly title: string;
  readonly sentence: string;
  readonly type: string;
  readonly extension: string;
  /**
   * Yields the file in chunks, one per lesson step, because simulation can be slow. Pass `frames` to simulate on another engine version.
   */
  readonly make: (lessons: readonly Lesson[], frames?: typeof generateLessonSnapshots) => Generator<string>;
}

export const HANDOUT_FORMATS: readonly HandoutFormat[] = [
  {
    id: 'moodle',
    title: 'Questions for Moodle',
    sentence: 'Every question with its picture. Import the file into Moodle’s question bank as “Moodle XML format”.',
    type: 'application/xml',
    extension: 'xml',
    make: generateMoodleXml,
  },
  {
    id: 'worksheet',
    title: 'Worksheet',
    sentence: 'Printable questions, one per page, each with a picture and space for an explanation.',
    type: 'text/html',
    extension: 'html',
    make: generateWorksheet,
  },
  {
    id: 'notes',
    title: 'Notes for the teacher',
    sentence: 'Learning goal, duration, what to show at each step, correct answers and common mistakes.',
    type: 'text/html',
    extension: 'html',
    make: generateTeacherNotes,
  },
];
