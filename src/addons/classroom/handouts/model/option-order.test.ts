// A question has one order of options and one key in every output, whatever is edited elsewhere in its lesson.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { toLatex } from '../../../../core/print/to-latex.ts';
import { lessonToBookmarks } from '../../lessons/model/lesson-to-bookmarks.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';
import { listDisplayedOptions } from '../../lessons/model/option-order.ts';
import { parseLesson } from '../../lessons/model/parse-lesson.ts';
import { toStudentLesson } from '../../lessons/model/student-lesson.ts';
import { generateMoodleXml } from './moodle.ts';
import { generateTeacherNotes } from './teacher-notes.ts';
import { buildWorksheetDocument } from './worksheet-document.ts';
import { generateWorksheetHtml } from './worksheet-html.ts';

interface StepDraft {
  /** The question's options are `Q1O0`, `Q1O1` and so on. */
  readonly id: number;
  readonly title: string;
  readonly optionCount: number;
  readonly right: number;
  readonly field: string;
}

interface LessonDraft {
  readonly title: string;
  readonly field: string;
  readonly steps: readonly StepDraft[];
}

function writeStep({ id, title, optionCount, right, field }: StepDraft, index: number): string {
  const scenario = `${index === 0 ? 'cluster 3\n' : ''}command x=${index}`;
  const options = Array.from({ length: optionCount }, (_, i) => (i === right ? `- [x] Q${id}O${i}\n  > Right.` : `- [ ] Q${id}O${i}`));
  return `## ${title} ${index}\n\n\`\`\`scenario\n${scenario}\n\`\`\`\n\n- Worksheet: no figure\n${field}\n\n### Question: ${title}?\n\n${options.join('\n')}`;
}

const writeLesson = ({ title, field, steps }: LessonDraft): string => [`# ${title}`, field, ...steps.map(writeStep)].join('\n\n');

function lessonOf(text: string): Lesson {
  const { lesson, errors } = parseLesson(text);
  expect(errors).toEqual([]);
  return lesson!;
}

const optionsIn = (text: string): string[] => text.match(/Q\d+O\d/g) ?? [];
const playerOptionsOf = ({ stops }: Lesson): string[] =>
  stops.flatMap(({ question }) => listDisplayedOptions(question!).map((o) => o.text));

/** Returns the entries of the key without their numbers, such as `(b) Q1O0`. */
function keyOf(lesson: Lesson): string[] {
  const key = /Handout key<\/dt><dd>(.*)<\/dd>/.exec([...generateTeacherNotes([lesson])].join(''))![1]!;
  return key.split('<br>').map((entry) => entry.replace(/^\d+&nbsp;/, ''));
}

function renderLatex(lesson: Lesson): string {
  const work = buildWorksheetDocument([lesson], { onePerPage: false });
  let next = work.next();
  while (next.done !== true) next = work.next();
  return toLatex(next.value);
}

const titles = fc.constantFrom('Week 3', 'Week 4', 'Leader crash', 'Wahl');
const fields = fc.constantFrom('', '- Option order: shuffled', '- Option order: as written');
const stepWithId = (id: number): fc.Arbitrary<StepDraft> =>
  fc
    .record({ title: titles, optionCount: fc.integer({ min: 2, max: 5 }), right: fc.nat(4), field: fields })
    .map((step) => ({ ...step, id, right: step.right % step.optionCount }));

const lessons = fc.record({ title: titles, field: fields, steps: fc.tuple(...[1, 2, 3, 4].map(stepWithId)) });

/** Renames the lesson, rewords, moves and removes steps, and inserts one. */
const editsOf = (draft: LessonDraft): fc.Arbitrary<LessonDraft> =>
  fc
    .tuple(titles, fc.shuffledSubarray([...draft.steps], { minLength: 1 }), titles, stepWithId(9), fc.nat(4))
    .map(([title, kept, stepTitle, added, at]) => ({
      ...draft,
      title: `${title} {#own-${at}}`,
      steps: kept.map((step, i) => (i === at ? { ...step, title: stepTitle } : step)).toSpliced(at, 0, added),
    }));

it('keeps the order and the key of every untouched question, in all outputs', async () => {
  const versions = lessons.chain((draft) => fc.tuple(fc.constant(draft), editsOf(draft)));
  const property = fc.property(versions, ([draft, edited]) => {
    const [before, after] = [lessonOf(writeLesson(draft)), lessonOf(writeLesson(edited))];
    const [shown, key] = [playerOptionsOf(after), keyOf(after)];
    for (const [i, { id, right }] of edited.steps.entries()) {
      const own = (texts: readonly string[]): string[] => texts.filter((text) => text.includes(`Q${id}O`));
      expect(key[i]).toBe(`(${'abcde'[own(shown).indexOf(`Q${id}O${right}`)]}) Q${id}O${right}`);
      if (id !== 9) expect([own(shown), own(key)]).toEqual([own(playerOptionsOf(before)), own(keyOf(before))]);
    }
    const outputs = {
      studentCopy: playerOptionsOf(lessonOf(toStudentLesson(writeLesson(edited)))).join(),
      projector: JSON.stringify(drainGenerator(lessonToBookmarks(after, 0)).bookmarks.map(({ question }) => question!.answers)),
      html: [...generateWorksheetHtml([after], { onePerPage: false })].join(''),
      latex: renderLatex(after),
      moodle: [...generateMoodleXml([after])].join(''),
    };
    for (const [name, text] of Object.entries(outputs)) expect(optionsIn(text), name).toEqual(shown);
  });
  await fc.assert(property, { numRuns: 10 });
});

const STEP: StepDraft = { id: 1, title: 'Who', optionCount: 5, right: 0, field: '' };
const WRITTEN = ['Q1O0', 'Q1O1', 'Q1O2', 'Q1O3', 'Q1O4'];

it.each([
  ['', '', false],
  ['- Option order: as written', '', true],
  ['- Option order: shuffled', '', false],
  ['- Option order: shuffled', '- Option order: as written', true],
  ['- Option order: as written', '- Option order: Shuffled', false],
])('with the lesson’s field “%s” and the step’s field “%s”, the written order is kept: %s', (field, stepField, isKept) => {
  const shown = playerOptionsOf(lessonOf(writeLesson({ title: 'Lecture 4', field, steps: [{ ...STEP, field: stepField }] })));
  expect(shown.toSorted()).toEqual(WRITTEN);
  expect(shown.join() === WRITTEN.join()).toBe(isKept);
});

it('rejects an unknown order', () => {
  const { errors } = parseLesson(writeLesson({ title: 'Quiz', field: '- Option order: random', steps: [STEP] }));
  expect(errors).toEqual([{ line: 3, message: 'Found “random”; expected “as written” or “shuffled”.' }]);
});
