// Exports lesson questions as a question bank in Moodle XML format. The requirements come from Moodle's importer
// (question/format/xml/format.php, question/format.php) and are checked in moodle.test.ts.
import type { Lesson, LessonStop, Option, Question } from '../../lessons/model/lesson.ts';
import { rightOf } from '../../lessons/model/right-answer.ts';
import { escape } from '../../../core/view/picture/to-svg.ts';
import { framesOf } from './frames.ts';
import { htmlOf, paragraphs, pictureAt, runInParagraphs, type Picture } from './markup.ts';
import { makeIdNumbers, type IdNumberOf } from './moodle-ids.ts';

/** Yields the Moodle XML file in chunks. */
export function* moodleOf(lessons: readonly Lesson[], frames = framesOf): Generator<string> {
  yield '<?xml version="1.0" encoding="UTF-8"?>\n<quiz>\n';
  const idNumberOf = makeIdNumbers();
  for (const lesson of lessons) {
    yield category(lesson);
    let stop = 0;
    for (const frame of frames(lesson)) {
      const at = lesson.stops[stop++]!;
      yield at.question === null ? '' : askedAt(lesson, at, at.question, pictureAt(frame, lesson.title), idNumberOf);
    }
    yield (lesson.recall ?? []).map((question, i) => recalled(lesson, question, i + 1, idNumberOf)).join('');
  }
  yield '</quiz>\n';
}

/** Starts a category for the questions that follow. Moodle escapes a slash in a name by doubling it. */
function category({ title, intro }: Lesson): string {
  return `<question type="category">
<category>${text(`$course$/top/Synod/${title.replaceAll('/', '//')}`)}</category>
<info format="html">${text(runInParagraphs(intro))}</info>
</question>
`;
}

function askedAt(lesson: Lesson, stop: LessonStop, question: Question, picture: Picture, idNumberOf: IdNumberOf): string {
  const file = escape(`${lesson.id}-${stop.id}.svg`);
  const asked = [
    paragraphs(stop.prose),
    `<p><img src="@@PLUGINFILE@@/${file}" alt="${escape(picture.says)}" width="1280" height="720" style="max-width:100%;height:auto" /></p>`,
    `<p><strong>${htmlOf(question.ask)}</strong></p>`,
  ];
  return questionOf({
    id: idNumberOf(`${lesson.id}-${stop.id}`),
    name: `${lesson.title}: ${stop.title}`,
    asked: `${text(asked.join('\n'))}
<file name="${file}" path="/" encoding="base64">${picture.data}</file>
`,
    question,
  });
}

/** Renders a recall question, which has no cluster image. */
const recalled = (lesson: Lesson, question: Question, number: number, idNumberOf: IdNumberOf): string =>
  questionOf({
    id: idNumberOf(`${lesson.id}-recall-${number}`),
    name: `${lesson.title}: recall ${number}`,
    asked: text(`<p>${htmlOf(question.ask)}</p>`),
    question,
  });

interface Asked {
  readonly id: string;
  readonly name: string;
  /** Contents of `<questiontext>`: the text and its embedded files. */
  readonly asked: string;
  readonly question: Question;
}

const questionOf = ({ id, name, asked, question }: Asked): string => `<question type="multichoice">
<name>${text(name)}</name>
<questiontext format="html">${asked}</questiontext>
<generalfeedback format="html">${text(paragraphs([rightOf(question).reason]))}</generalfeedback>
<defaultgrade>1</defaultgrade>
<penalty>0.3333333</penalty>
<hidden>0</hidden>
<idnumber>${escape(id)}</idnumber>
<single>true</single>
<shuffleanswers>true</shuffleanswers>
<answernumbering>abc</answernumbering>
${question.options.map(answerOf).join('\n')}
</question>
`;

const answerOf = (o: Option): string =>
  `<answer fraction="${o.right ? 100 : 0}" format="html">${text(`<p>${htmlOf(o.text)}</p>`)}<feedback format="html">${text(paragraphs([o.reply]))}</feedback></answer>`;

/** Wraps a value in `<text>`, escaped so that the importer does not parse it as elements. */
const text = (value: string): string => `<text>${escape(value)}</text>`;
