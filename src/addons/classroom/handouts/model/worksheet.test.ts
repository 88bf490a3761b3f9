// Checks that worksheets print their questions in order and print no answers.
import { describe, expect, it } from 'vitest';
import { toLatex } from '../../../../core/print/to-latex.ts';
import { getBuiltInLesson } from '../../lessons/model/built-in-lessons.ts';
import { inlineToPlainText, listBuiltInLessons, type Lesson } from '../../lessons/model/index.ts';
import { parseLesson } from '../../lessons/model/parse-lesson.ts';
import { generateMoodleXml } from './moodle.ts';
import { generateTeacherNotes } from './teacher-notes.ts';
import { generateWorksheetHtml } from './worksheet-html.ts';
import { findWorksheetWarning, listWorksheetQuestions, type WorksheetQuestion } from './worksheet.ts';
import { buildWorksheetDocument } from './worksheet-document.ts';

function lessonOf(text: string): Lesson {
  const { lesson, errors, warnings } = parseLesson(text);
  expect([errors, warnings]).toEqual([[], []]);
  return lesson!;
}

// Each word in capitals marks one part of the lesson.
const questionStep = (n: number, fields = '', details = ''): string =>
  `## TITLE${n}\n\nTEXT${n}\n\n- Look at log: CAPTION${n}\n${fields}\n\n### Predict: ASK${n}?\n\n${details}\n\n- [x] Yes\n  > Right. FEEDBACK${n}\n- [ ] No\n\n`;

const START = '# Election\n\nINTRO0\n\n## TITLE0\n\n```scenario\ncluster 3\n```\n\nTEXT0\n\n';
const OWN_LESSON = lessonOf(
  START +
    questionStep(1, '- Try: TASK1\n- Goal: leader n1\n- Done: DONE1', 'DETAILS1') +
    questionStep(2) +
    questionStep(3, '- Worksheet: omit') +
    questionStep(4, '- Worksheet text: *SITUATION4*\n- Worksheet: no figure') +
    questionStep(5, '', '    DETAILS5') +
    '## TITLE6\n\nTEXT6\n',
);

const markersIn = (text: string): string => text.match(/\b[A-Z]{3,}\d\b/g)!.join(' ');

function renderLatex(lesson: Lesson, onePerPage: boolean): string {
  const work = buildWorksheetDocument([lesson], { onePerPage });
  let next = work.next();
  while (next.done !== true) next = work.next();
  return toLatex(next.value);
}

const renderHtml = (lesson: Lesson, onePerPage: boolean): string => [...generateWorksheetHtml([lesson], { onePerPage })].join('');

describe('a teacher’s own lesson', () => {
  it.each([
    ['HTML', renderHtml, /<img /g],
    ['LaTeX', renderLatex, /\\begin\{tikzpicture\}/g],
  ])('as %s has the questions in order, and no text that follows a question in the lesson', (_, render, figure) => {
    const sheet = render(OWN_LESSON, false);
    expect(markersIn(sheet.replaceAll(/base64,[^"]*/g, ''))).toBe('TEXT0 TEXT1 DETAILS1 ASK1 ASK2 SITUATION4 ASK4 DETAILS5 ASK5');
    expect(sheet.match(/(?<=Question )\d/g)).toEqual(['1', '2', '3', '4']);
    expect(sheet.match(figure)).toHaveLength(3);
    expect(sheet).toContain('cover the later questions');
  });

  it('can have one question per page', () => {
    const countPageBreaks = (onePerPage: boolean): number => renderLatex(OWN_LESSON, onePerPage).split('\\clearpage').length;
    expect(countPageBreaks(true) - countPageBreaks(false)).toBe(3);
    expect([true, false].map((onePerPage) => renderHtml(OWN_LESSON, onePerPage).includes('worksheet one-per-page'))).toEqual([true, false]);
  });

  it('replaces the opening text with the worksheet text of the first question', () =>
    expect(listWorksheetQuestions(lessonOf(START + questionStep(1, '- Worksheet text: TEXT1')))[0]!.text).toEqual(['TEXT1']));

  it('has a warning that names the steps without a worksheet field', () => {
    expect(markersIn(findWorksheetWarning(OWN_LESSON)!)).toBe('TITLE2 TITLE5');
    expect(findWorksheetWarning(lessonOf(START + [1, 2, 3, 4, 5, 6, 7, 8].map((n) => questionStep(n)).join('')))).toContain(
      '“TITLE6” and 2 more.',
    );
    expect(findWorksheetWarning(lessonOf(START))).toContain('no questions');
  });

  it('keeps a step’s text in Moodle only if the question is marked to be asked separately', () => {
    const questions = [...generateMoodleXml([OWN_LESSON])].join('').split('<question type="multichoice">').slice(1);
    const summaries = questions.map((xml) => [markersIn(/<questiontext[^]*?<\/text>/.exec(xml)![0]), xml.includes('(ask separately)')]);
    expect(summaries).toEqual([
      ['TEXT0 TEXT1 DETAILS1 ASK1', false],
      ['TEXT2 ASK2', true],
      ['TEXT3 ASK3', true],
      ['SITUATION4 ASK4', false],
      ['TEXT5 DETAILS5 ASK5', true],
    ]);
  });
});

const statementsOf = ({ text, ask }: WorksheetQuestion): string => [...text, ask].map(inlineToPlainText).join(' ');

describe.each(listBuiltInLessons().map((lesson) => [lesson.id, lesson] as const))('the worksheet of %s', (_, lesson) => {
  const questions = listWorksheetQuestions(lesson);

  it('has a worksheet field for every question, and omits at most two questions', () => {
    const steps = lesson.stops.filter((step) => step.question !== null);
    expect(steps.filter((step) => step.worksheet === undefined)).toEqual([]);
    expect(steps.length - questions.length).toBeLessThanOrEqual(2);
  });

  it('does not quote a right option in the text of another question', () => {
    for (const question of questions) {
      const answer = inlineToPlainText(question.options.find((option) => option.right)!.text).toLowerCase();
      const others = questions.filter((other) => other !== question).map(statementsOf);
      // A single word, such as a ballot, can occur without being an answer.
      if (answer.includes(' ')) expect(others.join(' ').toLowerCase()).not.toContain(answer);
    }
  });

  // Each lesson's own test checks its text against the run.
  it('names only commands, ballots and quantities that the lesson names', () => {
    const lessonText = lesson.stops.flatMap(({ prose, question }) => [...prose, question?.ask ?? '']).join(' ');
    const facts = questions.flatMap(({ text }) => text.join(' ').match(/\b[a-z]=\d+|\d+\.n\d|\b\d{2,}\b/g) ?? []);
    expect(facts.filter((fact) => !lessonText.includes(fact))).toEqual([]);
  });

  it('has its answer key in the teacher notes', () => {
    const key = /Handout key<\/dt><dd>(.*)<\/dd>/.exec([...generateTeacherNotes([lesson])].join(''))![1]!;
    const answers = Array.from(
      key.matchAll(/(\d+)&nbsp;\((\w)\)/g),
      ([, n, letter]) => questions[Number(n) - 1]!.options['abcd'.indexOf(letter!)]!,
    );
    expect(answers.map((option) => option.right)).toEqual(questions.map(() => true));
  });
});

it.each([
  ['leader-dies', 'promises', /no-op/],
  ['one-value', 'roles', /promise/i],
  ['gaps', 'pairs', /no-op\b/],
  ['sync-bottleneck', 'one', /\b56\b|18 ms/],
  ['sync-bottleneck', 'one-by-one', /(?<!About )125/],
  ['checkpoints', 'open', /session/],
  ['membership', 'open', /catch|up to date/],
  ['stale-checkpoint', 'chosen', /x=1 and y=2/],
])('in %s, only the question of the step %s mentions %s', (lessonId, stepId, answer) => {
  const mentions = listWorksheetQuestions(getBuiltInLesson(lessonId)).filter((question) =>
    answer.test([statementsOf(question), ...question.options.map((option) => option.text)].join(' ')),
  );
  expect(mentions.map(({ step }) => step.id)).toEqual([stepId]);
});
